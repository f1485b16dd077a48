// Built of src by: npm run build
var ys=Object.defineProperty;var a=(t,e)=>ys(t,"name",{value:e,configurable:!0});var tc=(t,e)=>{for(var n in e)ys(t,n,{get:e[n],enumerable:!0})};var nc=a(t=>t/2**32|0,"fromNumH"),rc=a(t=>t>>>0,"fromNumL");function ws(t,e,n,r){let o=nc(n),s=rc(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(ws,"setU64FromNum");function On(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(On,"isBytes");var An=a(t=>t?`"${t}" `:"","at\
itle");function Ce(t,e=""){if(typeof t!="number")throw new TypeError(An(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(An(e)+"expected integer >= 0, got "+t);return t}
a(Ce,"anumber");function bs(t,e=""){if(typeof t!="boolean")throw new TypeError(An(e)+"expected boolean, got type="+typeof t);
return t}a(bs,"abool");function Re(t,e,n=""){if(On(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ce(e,"length");let r=On(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=An(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Re,"abytes");function Mr(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(Mr,"aexists");function vs(t,e){Re(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(vs,"aoutput");function Tn(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(Tn,"clean");function Hr(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Hr,"createView");var Es=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",oc=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function M(t){if(Re(t),Es)return t.toHex();
let e=[],n="";for(let r of t)e.push(oc[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(M,"bytesToHex");function xs(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(xs,"asciiToBase16");function Ge(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(Es)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=xs(t.charCodeAt(s)),c=xs(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Ge,"hexToBytes");function k(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Re(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(k,"concatBytes");function jr(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||u.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>e?t(d,l):n(d,d.
length),"oneShot"),t))}a(jr,"_wrapShortHash");function sc(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(sc,"_initHasher");function Dr(t,e){return sc(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(Dr,"_createHasher");function Os(t=32){Ce(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(Os,"rando\
mBytes");var Lr=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var It=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ce(e,"blockLen"),Ce(n,"outputLen"),Ce(r,"padOffset"),bs(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Hr(this.buffer)}update(e){Mr(this),Re(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=Hr(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){Mr(this),vs(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),ws(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<u;d++,l+=4){
let p=f[d];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function qr(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(qr,"_primeRoots");var Fr=qr(
new Uint32Array(8),Math.sqrt,-1516613119);var Gr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var As=qr(new Int32Array(64),Math.cbrt,-366505483),Rn=new Int32Array(new ArrayBuffer(64)),Kr=!1;function ks(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(ks,"setBig32");var ic=new Int32Array(8);function Ss(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],d=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
x=e[m];if(p>=16){let T=e[m+1&15],y=e[m+14&15];x=(x+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[m+9&15]+
((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[m]=x}d=((f+As[p]|0)+x|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let g=p+1&15,w=e[g];if(p>=16){let T=e[g+1&15],y=e[g+14&15];w=
(w+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[g+9&15]+((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[g]=
w}d=((f+As[p+1]|0)+w|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(Ss,"sha256Compress");function ac(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let m=c+f;o[f>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=f>>>
2;m<16;m++)o[m]=0;let d=0,l=24;for(;f<u;f++,l-=8)d|=t[c+f]<<l;e>=c&&u<64&&(o[f>>>2]=d|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),Ss(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)ks(i,c,s[c>>>2]);
return i}a(ac,"sha256OneShotCore");function cc(t,e,n,r){let o=!Kr,s=o?Rn:new Int32Array(16),i=o?ic:new Int32Array(
8);o&&(Kr=!0);try{return ac(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(Kr=!1)}}a(cc,"sha256HashOneShot");function uc(t,e){let n=t.outputLen;return jr(t,119,(r,o)=>cc(
r,o,e,n))}a(uc,"sha256Wrap");var Wr=class extends It{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)Rn[r]=e.getInt32(
n,!1);Ss(this.S,Rn)}roundClean(){for(let e=0;e<16;e++)Rn[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},Vr=class extends Wr{static{a(this,"_SHA256")}constructor(){
super(32,Fr)}};var Ts=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),d;
do d=f,f=(n*d+u/(d*d))/r;while(f<d);t[i++]=Number(d/o),t[i++]=Number(d%o)}return t})(),kn=new Uint32Array(
16),Sn=new Uint32Array(16),fc=new Int32Array(16),zr=!1;function $s(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,d=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,x=t[11]|0,g=t[12]|0,w=t[13]|
0,T=t[14]|0,y=t[15]|0;for(let E=0;E<80;E++){let v=E&15;if(E>=16){let A=e[v+1&15],_=n[v+1&15],H=e[v+14&
15],j=n[v+14&15],re=A>>>1^_<<31^A>>>8^_<<24^A>>>7,ae=A<<31^_>>>1^A<<24^_>>>8^A<<25^_>>>7,fe=H>>>19^j<<
13^H<<3^j>>>29^H>>>6,ge=H<<13^j>>>19^H>>>29^j<<3^H<<26^j>>>6,me=n[v+9&15]+n[v]+(ae>>>0)+(ge>>>0);e[v]=
e[v+9&15]+e[v]+re+fe+(me/2**32|0),n[v]=me}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,S=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,U=(y>>>0)+Ts[2*E+1]+n[v]+((w^p&(x^w))>>>0)+(S>>>0),D=T+Ts[2*E]+e[v]+(g^l&(m^
g))+b,P=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,G=r&s^c&(r^s),q=o&
i^u&(o^i);T=g,y=w,g=m,w=x,m=l,x=p;let N=(d>>>0)+U;l=f+D+(N/2**32|0)|0,p=N|0,f=c,d=u,c=s,u=i,s=r,i=o;
let R=U+(I>>>0)+(q>>>0);r=D+P+G+(R/2**32|0)|0,o=R|0}let O=(t[1]>>>0)+(o>>>0);t[0]+=r+(O/2**32|0),t[1]=
O,O=(t[3]>>>0)+(i>>>0),t[2]+=s+(O/2**32|0),t[3]=O,O=(t[5]>>>0)+(u>>>0),t[4]+=c+(O/2**32|0),t[5]=O,O=
(t[7]>>>0)+(d>>>0),t[6]+=f+(O/2**32|0),t[7]=O,O=(t[9]>>>0)+(p>>>0),t[8]+=l+(O/2**32|0),t[9]=O,O=(t[11]>>>
0)+(x>>>0),t[10]+=m+(O/2**32|0),t[11]=O,O=(t[13]>>>0)+(w>>>0),t[12]+=g+(O/2**32|0),t[13]=O,O=(t[15]>>>
0)+(y>>>0),t[14]+=T+(O/2**32|0),t[15]=O}a($s,"sha512Compress");function Rs(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(Rs,"sha512PaddedWord");function dc(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let d=0;d<16;d++)s[d]=Rs(t,e,f+d*8),i[d]=Rs(t,e,f+d*8+4);f+128===c&&(i[15]=e*8),$s(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)ks(u,f,o[f>>>2]);return u}a(dc,"sha512OneShotCore");function hc(t,e,n,r){let o=!zr,
s=o?fc:new Int32Array(16),i=o?kn:new Uint32Array(16),c=o?Sn:new Uint32Array(16);o&&(zr=!0);try{return dc(
t,e,n,r,s,i,c)}finally{Tn(s,i,c),o&&(zr=!1)}}a(hc,"sha512HashOneShot");function lc(t,e){let n=t.outputLen;
return jr(t,239,(r,o)=>hc(r,o,e,n))}a(lc,"sha512Wrap");var Yr=class extends It{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)kn[r]=e.getUint32(n),Sn[r]=e.getUint32(n+4);$s(this.S,kn,Sn)}roundClean(){Tn(kn,Sn)}destroy(){this.
destroyed=!0,Tn(this.buffer,this.S)}},Zr=class extends Yr{static{a(this,"_SHA512")}constructor(){super(
64,Gr)}};var Ct=uc(Dr(()=>new Vr,Lr(1)),Fr);var Xr=lc(Dr(()=>new Zr,Lr(3)),Gr);var z=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&ke(e),n)}},Ue=class extends z{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function Et(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Ue(
`the format "${t}"`)}a(Et,"refuseNewerFormat");var pc=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
Bs="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",gc=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
mc=new RegExp(`[A-Za-z${Bs}]+|[^${pc}]`,"g"),yc=new RegExp(`^[${Bs}]+$`);function ke(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(mc,n=>yc.test(n)&&gc.test(
n)?n:n.replace(/[^ -~]/g,e))}a(ke,"visible");function h(t,e){if(!t)throw new z(e)}a(h,"want");function B(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return h(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),Ge(t)}a(B,"unhex");var C=a(t=>new TextEncoder().encode(t),"utf8"),wc=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function Jr(t){try{return wc.decode(t)}catch{throw new z("a text th\
at is not UTF-8")}}a(Jr,"fromUTF8");function L(t,...e){let n=e.map(r=>typeof r=="string"?Ge(r):r);return M(
Ct(k(C(t),...n)))}a(L,"hash");function K(t,e){return Ge(BigInt(t).toString(16).padStart(2*e,"0"))}a(
K,"fixed");function W(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(W,"uvarint");var de=a(t=>k(W(t.length),t),"sized"),le=2n**64n-1n,Ut=2n**63n-
1n,he=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),Ke=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return h(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return M(this.bytes(e))}u64(e=le){
let n=BigInt("0x"+this.hex(8));return h(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return h(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Ue(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=le){let n=0n;for(let r=0n;;r+=
7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(
n<=e,`${n} at ${this.at}, at most ${e}`),h(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return Jr(this.sized(e))}line(){
let e=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return h(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function $(t,e){let n=new Ke(t),r=e(n);return h(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a($,"whole");function $n(t){let e=t.map(n=>M(C(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a($n,"ascend");var xc=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var _s=a((t,e)=>e?_s(e,t%e):t,"gcd");function Me(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&xc.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",_s(i,c)];[i,c]=[i/f,c/f];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return u+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${u}${i}%${c}`}a(Me,
"amountText");var bc=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Qr={day:86400,hour:3600,minute:60,second:1};function vc(t){let[,e,n,r="",o="+00",s="00"]=bc.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(vc,"parseTime");function Ot(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?vc(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(Ot,"untilText");function Bn(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Qr[e[2]];if(n===0||n>36500*Qr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Qr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(Bn,"durationText");var st="##CODE",Ec=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
to=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
Oc=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function Se(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(st);if(to.test(e)&&(!n||Ns(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&Ns(e,!0))return 2;if(Ec.
test(e))return 0;let r=[...e.matchAll(Oc)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(Se,"languageOf");var Ac=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
Tc=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function _n(t){let e=Se(t),[n,r]=[t.indexOf(st),t.lastIndexOf(st)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+st.length));if(e===1&&!o&&Rc(t.slice(0,n))||(e!==1||r>n)&&kc(t.slice(r+st.length)))throw new TypeError(
`the text has two readings: ${st} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(_n,"onlyLanguageOf");function Rc(t){let e=Ac.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=eo(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!eo(t,1/0).closed}a(Rc,"opensC\
ode");function kc(t){let e=Tc.exec(t);return e!==null&&(!e[1]||eo(t,-1/0).closed)}a(kc,"isWhole");function eo(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(eo,"o\
penAtEnd");function Ns(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(st,s))return!1}}return!r&&n===0}a(Ns,"marksAr\
eText");var Sc=/^[ \t\r\n]*(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
Mt=a(t=>Sc.test(t)&&Se(t)===3,"isIdempotent");var F=class extends Error{static{a(this,"Problem")}status=0;details={};retryAfter=0},At=class extends F{constructor(n){
super(`${n.code} ${n.message??n.title??""}`);this.details=n;this.code=String(n.code)}details;static{
a(this,"Declined")}code},oe=class extends F{static{a(this,"Unavailable")}},He=class extends F{static{
a(this,"NumberUsed")}status=409},$e=class extends F{static{a(this,"NumberTooOld")}status=409},Ht=class extends F{static{
a(this,"PendingReference")}status=409},je=class extends Error{constructor(n,r,o){let i=`call again w\
ith the same reference, or if it has none, ${o?`repeat the call with the idempotency key ${JSON.stringify(
o)}`:"submit the same payload again"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.
payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{a(this,"Unknown")}};function Ps(t,e){let n=[
408,429].includes(t)||t>=500?oe:F,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}
return r}a(Ps,"problemOf");function jt(t,e,n){return Object.assign(new F(`${t}: ${n}`),{status:t,details:{
title:n,code:e}})}a(jt,"codedProblem");function De(t){return t instanceof DOMException&&t.name==="Ti\
meoutError"||t instanceof TypeError||t instanceof oe}a(De,"isLost");var Is=3,Cs=4,no=5,ze=6,$c=ze;async function Us(t){let e=[];try{({rows:e}=await t.run("SELECT value \
FROM settings WHERE name = 'rules_version'",[]))}catch(n){if(!(n instanceof F)||n.status!==400)return}
return Number(e?.[0]?.[0]??0)}a(Us,"rulesOf");async function Ms(t,e){let n=await Us(t);if(n&&n>$c)throw new Ue(
`entry ${e} cannot be checked: rules version ${n}`)}a(Ms,"refuseNewerRules");async function Hs(t,e,n){
let r=await Us(t);if(r===void 0||r>=n)return r!==void 0;throw jt(422,"E-LANG",`${e} needs rules vers\
ion ${n}: run juno upgrade`)}a(Hs,"requireRules");var Dt="[A-Z][A-Z0-9]{0,31}",Pn="asset|liability|equity|income|expense",In="open|blocked|frozen|clos\
ed",Bc={'"':'\\"',"\\":"\\\\","\n":"\\n"};function J(t){if(typeof t!="string")throw new TypeError(`w\
ant a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired su\
rrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>Bc[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(J,"quote");var ro=a(t=>t.startsWith("Group")&&Se(t)===3,"isGroup"),oo=a(t=>Se(t)===3?t:`Do ${J(
t)}`,"asStatement");function so(t,e){return ro(e)?t+e.slice(5):`${t} { ${oo(e)} }`}a(so,"inGroup");var Cn=a(
(t,e)=>so(`Group key ${J(e)}`,t),"withKey");function Ve(t,e){if(Object.prototype.toString.call(t)!==
"[object Object]")throw new TypeError(`want an object of options, not ${t}`);for(let n of Object.keys(
t))if(!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(Ve,"checkNames");var it=a((t,e)=>Ve(
t,[...e,"idempotencyKey"]),"checkOptions");function Lt(t,e){let n=t.idempotencyKey,r="an idempotency\
 key: 1 to 200 visible ASCII characters";if(n!==void 0)return pe(n,"[!-~]{1,200}",r);let o=e.find(i=>i.
paysAgain&&(i.unsetReference||"idempotencyKey"in t));if(!o)return;let s=o.unsetReference?"reference":
"idempotencyKey";console.warn(`juno: ${s} is undefined, so a retry would pay again: set it, or leave\
 it out`)}a(Lt,"keyOf");var js=256;function We(t,e){let n=J(t);if(t==="")throw new RangeError(`${e} \
is empty`);if(C(t).length>js)throw new RangeError(`${e} has more than ${js} bytes`);if(/\p{Cc}/u.test(
t))throw new RangeError(`${e} has a control character`);return n}a(We,"quoteName");function pe(t,e,n){
if(typeof t=="string"&&new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(
0,80)}" is not ${n}`)}a(pe,"bareWord");function qt(t){if(pe(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date\
 such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`there is no\
 day ${t}`)}a(qt,"dateText");function Ds(t){if(Object.prototype.toString.call(t)!=="[object Object]")
throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>M(C(e))<
M(C(n))?-1:1)}a(Ds,"sorted");var Le=class{static{a(this,"Clauses")}words;body={};needs;rules;constructor(e,n,r){
this.words=[e],it(n,r)}write(e,n){let{words:r,body:o,needs:s,rules:i}=this;return{text:r.join(" "),method:e,
path:n,body:o,needs:s,rules:i}}payment(e,n){let r=n.reference===void 0&&n.id===void 0,o="reference"in
n&&n.reference===void 0;return{...this.write("POST",e),paysAgain:r,unsetReference:o}}laterFlag(e,n,r,o){
this.flag(e,n,r),r&&([this.needs,this.rules]=[e,o])}force(e,n=no){this.laterFlag("force","force",e,n)}index(e){
if(typeof e!="number"||"payment_id"in this.body)throw new TypeError("index is a number, and goes wit\
h the entry's reference");this.words.push("index",pe(String(e),"[1-9]\\d{0,14}","a log index")),this.
body.index=e,[this.needs,this.rules]=["naming an entry by its index",ze]}reversal(e,n,r){let[o,s]=[typeof n==
"object",r.of!==void 0];if(o&&s)throw new TypeError("a payment id names an entry without of");(o||s)&&
([this.needs,this.rules]=["Reverse with of or a payment id",no]),typeof n=="object"?(Ve(n,["paymentI\
d"]),this.name("id","payment_id",n.paymentId)):this.name("",e,n),this.amendment(r)}name(e,n,r){this.
words.push(`${e} ${We(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&(this.words.push(
e,pe(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Me(e);return this.words.push(r,pe(n,Dt,"a \
currency such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(e,n,r);let o={};
for(let[s,i]of Ds(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[n,r]of Ds(
e))this.words.push("tag",We(n,"the key of a tag"),J(r)),this.body.tags={...e}}header({id:e,reference:n,
date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("ref","reference",n),
r!==void 0&&this.words.push("date",this.body.date=qt(r)),o!==void 0&&o!==""&&this.words.push("memo",
J(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("an entry has no pos\
tings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.push(`${this.
words.pop()},`),this.words.push(pe(r,"debit|credit","debit or credit")),this.words.push(We(n,"accoun\
t"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(`${c}\
: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",Ot(e)),n!==void 0&&this.
words.push("for",this.body.for=Bn(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),e.index!==void 0&&this.index(e.index),this.header(e)}part({amount:e,currency:n,postings:r}){
if(e===void 0&&n===void 0)return r!==void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||
r!==void 0)throw new RangeError("want an amount with its currency, or else postings");this.words.push(
"amount");let o=this.money(e,n);if(o[0]==="-")throw new RangeError(`${o}: the amount has no sign`);return Object.
assign(this.body,{amount:o,currency:n}),!0}currencies(e){if(e===void 0)return;if(this.needs="the set\
ting currencies",e==="any")return this.choice("currencies",e,"any");if(!Array.isArray(e)||!e.length||
new Set(e).size<e.length)throw new RangeError('currencies: want "any", or a list of one or more diff\
erent currencies');let n=e.map(r=>pe(r,Dt,"a currency such as USD")).sort();this.words.push("currenc\
ies",n.join(", ")),this.body.currencies=n}settings({kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.
choice("kind",e,Pn),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.currencies(o),
this.tags(s)}},Un=["id","reference","date","memo","tags"],Ls=["kind","floor","ceiling","currencies",
"tags"],io=["of","reference","memo"],Nn=["amount","currency","postings"],qs=["until","duration"];function Mn(t,e){
let n=new Le("Post",e,[...Un,"force"]);return n.header(e),n.force(e.force),n.postings(t),n.payment("\
/v1/journal",e)}a(Mn,"post");function ao(t){let e=!Mt(t);return{text:t,method:"POST",path:"/v1/comma\
nds",body:{text:t},paysAgain:e}}a(ao,"command");function Fs(t,e){let n=new Le("Reverse",e,[...Un,"of",
"index","force"]);return n.reversal("reverses",t,e),n.force(e.force,ze),n.write("POST","/v1/journal/\
reversals")}a(Fs,"reverse");function Hn(t,e,n,r){let o=new Le(t,n,r);return o.name("","entry",e),o.needs=
t,o}a(Hn,"about");function Gs(t,e){let n=new Le("Reverse",e,[...Un,...Nn,"of","index","force"]);if(n.
needs="reversing a part of an entry",n.reversal("entry",t,e),!n.part(e))throw new RangeError("a refu\
nd has an amount or postings; reverse takes back all");return n.force(e.force,ze),n.payment("/v1/jou\
rnal/refunds",e)}a(Gs,"refund");function Ks(t,e,n,r){let o=Hn("Tag",t,r,io);return o.name("","key",e),
o.word(J(o.body.value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(Ks,"tag");function zs(t,e){
if(e?.reference===void 0)throw new RangeError("a pending entry needs a reference");let n=["reference",
"memo","tags",...qs,"holder","scheduled"],r=new Le("Post",e,n);if(r.needs="a pending entry",r.header(
e),r.word("pending"),!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs unt\
il or duration");return e.holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture",
"scheduled",e.scheduled),r.postings(t),r.write("POST","/v1/pending")}a(zs,"postPending");function Ws(t,e){
let n=Hn("Capture",t,e,[...Un,...Nn,"of","keep","force"]);n.amendment(e);let r=!n.part(e),o=Nn.find(
i=>i in e);if(r&&o)throw new TypeError(`${o} is undefined: set it, or leave it out to capture everyt\
hing. For an optional amount, write { ...(amount !== undefined && { amount, currency }) }`);if(r&&e.
keep)throw new RangeError("keep needs an amount or postings: without them nothing is left");n.flag("\
keep","keep",e.keep),n.force(e.force);let s="/v1/pending/captures";return e.keep||e.force?n.payment(
s,e):n.write("POST",s)}a(Ws,"capture");function Vs(t,e){let n=Hn("Adjust",t,e,[...io,...Nn,...qs]);n.
amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError("adjust needs an amount, pos\
tings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(Vs,"adjust");function Ys(t,e){
let n=Hn("Void",t,e,[...io,"index"]);return n.amendment(e),n.write("POST","/v1/pending/voids")}a(Ys,
"voidEntry");function Zs(t,e){let n=new Le("Open",e,[...Ls,"owner","ifNotExists"]);return n.name("",
"name",t),e.owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.laterFlag("if not exists",
"if_not_exists",e.ifNotExists,ze),n.write("POST","/v1/accounts")}a(Zs,"openAccount");function Xs(t,e){
let n=`SetAccount ${We(t,"name")}`,r=new Le(n,e,[...Ls,"status"]);if(r.choice("status",e.status,In),
e.status==="blocked"&&(r.needs="the status blocked"),r.settings(e),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(t)}`);return t!=="."&&
t!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(Xs,"setAccount");var _c=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,Nc=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
Pc=["id","ref","date","memo","kind","owner","status","of","holder","until"],Ic={"\n":"\\n","#":"\\u{2\
3}"},co=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),uo=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return _c.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(co(r)){let o=this.value(
r),s=Pc.includes(e.at(-1))&&e.at(-2)!=="Reverse";if(o===null&&s){e.pop(),n.pop();continue}e.push(Cc(
n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(r))e.push(r==="run"?`run ${this.
program()}`:r);else throw new RangeError(`syntax error near ${r.slice(0,80)}; a parameter is ?`);n.push(
co(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(o)?"":" ")+o)}program(){if(this.peek()!==
"("){let r=this.argument();if(r[0]!=="(")throw new RangeError("want a call such as module.function!(\
?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,index:o}of e.matchAll(Nc))if(n+=+(r===
"(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);throw new RangeError("a parenthesis \
is not closed")}argument(){let e=this.take();if(co(e))return Uc(this.value(e));if(/^-?\d/.test(e))return Me(
e);if(pe(e,"[A-Za-z_][\\w.!?>-]*","a function, a number, a 'text' or a parameter ?"),this.peek()!=="\
(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().replace("null","none"):e;this.take();let n=[
e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==",")throw new RangeError(`want a comma or )\
 after an argument of ${e}`);n.push(this.argument())}return this.take(),`(${n.join(" ")})`}};function Qs(t,e){
let n=new uo(t,[...e]),r=to.test(n.peek())?n.journal():n.program();if(n.peek())throw new RangeError(
`syntax error near ${n.peek().slice(0,80)}`);if(n.args.length)throw new RangeError("there are more a\
rguments than parameters; none is inside (\u2026) or quotes");return r}a(Qs,"bindCommand");function fo(t){
if(Number.isSafeInteger(t))return String(t);let e=typeof t=="object"&&t&&"type"in t&&t.type==="amoun\
t";return Me(e?t.value:t)}a(fo,"numberText");function Cc(t,e){let n=a(o=>new RegExp(`(^| )(${o.source}\
)$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?qt(r):n(/until/)?J(Ot(r)):n(/kind/)?
pe(r,Pn,`one of ${Pn}`):n(/status/)?pe(r,In,`one of ${In}`):n(/floor|ceiling|batch|SetQuota \?/)&&e===
"none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?fo(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?pe(r,
Dt,"a currency such as USD"):n(/floor|ceiling|batch|version|since|index|amount|for|(SetQuota|debit|credit) \?/)?
fo(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?pe(r,Dt,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?pe(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):J(r)}a(Cc,"fieldTex\
t");function Uc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${M(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?fo(t):(J(t),`"${t.replace(/["\\\n#]/g,
e=>Ic[e]??`\\${e}`)}"`)}a(Uc,"programText");var at=class{static{a(this,"Commands")}post(e,n={}){return this.write(n,()=>Mn(e,n))}call(e,...n){let r=typeof e==
"string"?{text:e}:e;return this.write(r,()=>(it(r,["text"]),ao(Qs(r.text,n))))}command(e,n={}){return this.
write(n,()=>(it(n,[]),J(e),ao(_n(e)===3?e.trimStart():e)))}reverse(e,n={}){return this.write(n,()=>Fs(
e,n))}refund(e,n){return this.write(n,()=>Gs(e,n))}tag(e,n,r,o={}){return this.write(o,()=>Ks(e,n,r,
o))}postPending(e,n){return this.write(n,()=>zs(e,n))}capture(e,n={}){return this.write(n,()=>Ws(e,n))}adjust(e,n){
return this.write(n,()=>Vs(e,n))}void(e,n={}){return this.write(n,()=>Ys(e,n))}openAccount(e,n={}){return this.
write(n,()=>Zs(e,n))}setAccount(e,n){return this.write(n,()=>Xs(e,n))}},jn=class extends at{constructor(n){
super();this.write=n}write;static{a(this,"ForwardedCommands")}};var ei=11e4,ho=1e4,Mc=15<<20,Hc=65e3;function jc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return Mn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(jc,"entryWrite");var Dn=class{static{a(this,"WriteList")}all=[];size=0;add(e){let n=this.size+C(
e.text).length;if(this.all.length===ei||n>Mc)throw new RangeError(`a batch holds at most ${ei} entri\
es, 15 MiB of text`);this.all.push(e),this.size=n}},Ln=class extends at{static{a(this,"Batch")}list=new Dn;get length(){
return this.list.all.length}write(e,n){let r=n();if("idempotencyKey"in e)throw new TypeError("only t\
he batch has an idempotencyKey");this.list.add(r)}};function Ft(t){if(!(t instanceof Ln))throw new TypeError(
"want a Batch");return[...t.list.all]}a(Ft,"writesOf");function ti(t){let e=new Dn;for(let[n,r]of t.
entries())e.add(jc(r,n));return e.all}a(ti,"entryWrites");var ni=a(t=>t.map(e=>oo(e.text)).join("; "),
"statements"),qn=a(t=>!t.some(e=>ro(e.text))&&C(ni(t)).length<=Hc,"fitsGroup"),lo=a(t=>({entries:t.map(
e=>e.path==="/v1/journal"?e.body:{type:"command",text:e.text})}),"batchBody");function Gt(t){return{
text:`Group { ${ni(t)} }`,method:"POST",path:"/v1/batches",body:lo(t)}}a(Gt,"batchWrite");function ri(t,e){
let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refuse\
d"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(ri,"nameRefusedEntry");var Dc=ArrayBuffer,Q=Uint8Array,Fn=Uint16Array,Lc=Int16Array;var Gn=Int32Array,po=a(function(t,e,n){if(Q.prototype.slice)return Q.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new Q(n-e);return r.set(t.subarray(e,n)),
r},"slc"),zt=a(function(t,e,n,r){if(Q.prototype.fill)return Q.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),qc=a(function(t,e,n,r){
if(Q.prototype.copyWithin)return Q.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Fc=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],Z=a(function(t,e,n){var r=new Error(e||Fc[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,Z),!n)throw r;return r},"err"),oi=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),Gc=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),Kc=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&Z(0);var u=6-o,f=i==3?4:i,d=oi(t,u,f);u+=f;var l=c?1<<
c:o,p=oi(t,u,l)+(c==1&&256),m=p;if(!o){var x=1<<10+(t[5]>>3);m=x+(x>>3)*(t[5]&7)}m>2145386496&&Z(1);
var g=new Q((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d,w:e&&e!=1?e:g.subarray(
12),e:m,o:new Gn(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return Gc(
t,4)+8;Z(0)},"rzfh"),ct=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),Wt=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&Z(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,d=s,l=new Dc(512+(s<<2)),p=new Lc(
l,0,256),m=new Fn(l,0,256),x=new Fn(l,512,s),g=512+(s<<1),w=new Q(l,g,s),T=new Q(l,g+s);c<255&&i>0;){
var y=ct(i+1),O=r>>3,E=(1<<y+1)-1,v=(t[O]|t[O+1]<<8|t[O+2]<<16)>>(r&7)&E,b=(1<<y)-1,S=E-i-1,U=v&b;if(U<
S?(r+=y,v=U):(r+=y+1,v>b&&(v-=S)),p[++c]=--v,v==-1?(i+=v,w[--d]=c):i-=v,!v)do{var D=r>>3;u=(t[D]|t[D+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&Z(0);for(var P=0,I=(s>>1)+(s>>3)+3,G=s-1,q=0;q<=c;++q){
var N=p[q];if(N<1){m[q]=-N;continue}for(f=0;f<N;++f){w[P]=q;do P=P+I&G;while(P>=d)}}for(P&&Z(0),f=0;f<
s;++f){var R=m[w[f]]++,A=T[f]=o-ct(R);x[f]=(R<<A)-s}return[r+7>>3,{b:o,s:w,n:T,t:x}]},"rfse"),zc=a(function(t,e){
var n=0,r=-1,o=new Q(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new Fn(o.buffer,268);if(s<
128){var f=Wt(t,e+1,6),d=f[0],l=f[1];e+=s;var p=d<<3,m=t[e];m||Z(0);for(var x=0,g=0,w=l.b,T=w,y=(++e<<
3)-8+ct(m);y-=w,!(y<p);){var O=y>>3;if(x+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<w)-1,i[++r]=l.s[x],y-=T,y<p)break;
O=y>>3,g+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<T)-1,i[++r]=l.s[g],w=l.n[x],x=l.t[x],T=l.n[g],g=l.t[g]}++r>255&&
Z(0)}else{for(r=s-127;n<r;n+=2){var E=t[++e];i[n]=E>>4,i[n+1]=E&15}++e}var v=0;for(n=0;n<r;++n){var b=i[n];
b>11&&Z(0),v+=b&&1<<b-1}var S=ct(v)+1,U=1<<S,D=U-v;for(D&D-1&&Z(0),i[r++]=ct(D)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&S+1-b]}var P=new Q(U<<1),I=P.subarray(0,U),G=P.subarray(U);for(u[S]=0,n=S;n>0;--n){var q=u[n];
zt(G,n,q,u[n-1]=q+c[n]*(1<<S-n))}for(u[0]!=U&&Z(0),n=0;n<r;++n){var N=i[n];if(N){var R=u[N];zt(I,n,R,
u[N]=R+(1<<S-N))}}return[e,{n:G,b:S,s:I}]},"rhu"),Wc=Wt(new Q([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Vc=Wt(new Q([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Yc=Wt(new Q([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
ii=a(function(t,e){for(var n=t.length,r=new Gn(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),go=new Q(
new Gn([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Zc=ii(go,0),mo=new Q(
new Gn([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Xc=ii(mo,3),
Kt=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||Z(0);for(var u=0,f=n.
b,d=(r<<3)-8+ct(s)-f,l=-1;d>c&&l<o;){var p=d>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(d&7);u=(u<<f|m)&i,e[++l]=
n.s[u],d-=f=n.n[u]}(d!=c||l+1!=o)&&Z(0)},"dhu"),Jc=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;Kt(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),Kt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),Kt(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),Kt(t.subarray(r),e.subarray(c),n)},"dhu4"),
Qc=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(zt(n,t[o],e.y,e.y+=c),n):zt(new Q(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):po(t,o,u);if(i==2){var f=t[o],d=f&3,l=f>>
2&3,p=f>>4,m=0,x=0;d<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=f>>3:(x=l,l<2?(p|=(t[++o]&63)<<4,m=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,m=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new Q(e.m),w=g.length-p;if(d==0)g.
set(t.subarray(o,o+=p),w);else if(d==1)zt(g,t[o++],w);else{var T=e.h;if(d==2){var y=zc(t,o);m+=o-(o=
y[0]),e.h=T=y[1]}else T||Z(0);(x?Jc:Kt)(t.subarray(o,o+=m),g.subarray(w),T)}var O=t[o++];if(O){O==255?
O=(t[o++]|t[o++]<<8)+32512:O>127&&(O=O-128<<8|t[o++]);var E=t[o++];E&3&&Z(0);for(var v=[Vc,Yc,Wc],b=2;b>
-1;--b){var S=E>>(b<<1)+2&3;if(S==1){var U=new Q([0,0,t[o++]]);v[b]={s:U.subarray(2,3),n:U.subarray(
0,1),t:new Fn(U.buffer,0,1),b:0}}else S==2?(r=Wt(t,o,9-(b&1)),o=r[0],v[b]=r[1]):S==3&&(e.t||Z(0),v[b]=
e.t[b])}var D=e.t=v,P=D[0],I=D[1],G=D[2],q=t[u-1];q||Z(0);var N=(u<<3)-8+ct(q)-G.b,R=N>>3,A=0,_=(t[R]|
t[R+1]<<8)>>(N&7)&(1<<G.b)-1;R=(N-=I.b)>>3;var H=(t[R]|t[R+1]<<8)>>(N&7)&(1<<I.b)-1;R=(N-=P.b)>>3;var j=(t[R]|
t[R+1]<<8)>>(N&7)&(1<<P.b)-1;for(++O;--O;){var re=G.s[_],ae=G.n[_],fe=P.s[j],ge=P.n[j],me=I.s[H],Ie=I.
n[H];R=(N-=me)>>3;var rt=1<<me,ye=rt+((t[R]|t[R+1]<<8|t[R+2]<<16|t[R+3]<<24)>>>(N&7)&rt-1);R=(N-=mo[fe])>>
3;var Fe=Xc[fe]+((t[R]|t[R+1]<<8|t[R+2]<<16)>>(N&7)&(1<<mo[fe])-1);R=(N-=go[re])>>3;var ot=Zc[re]+((t[R]|
t[R+1]<<8|t[R+2]<<16)>>(N&7)&(1<<go[re])-1);if(R=(N-=ae)>>3,_=G.t[_]+((t[R]|t[R+1]<<8)>>(N&7)&(1<<ae)-
1),R=(N-=ge)>>3,j=P.t[j]+((t[R]|t[R+1]<<8)>>(N&7)&(1<<ge)-1),R=(N-=Ie)>>3,H=I.t[H]+((t[R]|t[R+1]<<8)>>
(N&7)&(1<<Ie)-1),ye>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=ye-=3;else{var xt=ye-(ot!=0);xt?(ye=xt==3?e.
o[0]-1:e.o[xt],xt>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=ye):ye=e.o[0]}for(var b=0;b<ot;++b)g[A+b]=
g[w+b];A+=ot,w+=ot;var bt=A-ye;if(bt<0){var vt=-bt,ec=e.e+bt;vt>Fe&&(vt=Fe);for(var b=0;b<vt;++b)g[A+
b]=e.w[ec+b];A+=vt,Fe-=vt,bt=0}for(var b=0;b<Fe;++b)g[A+b]=g[bt+b];A+=Fe}if(A!=w)for(;w<g.length;)g[A++]=
g[w++];else A=g.length;n?e.y+=A:g=po(g,0,A)}else if(n){if(e.y+=p,w)for(var b=0;b<p;++b)g[b]=g[w+b]}else
w&&(g=po(g,w));return e.b=u,g}Z(2)}},"rzb"),si=a(function(t,e){if(t.length==1)return t[0];for(var n=new Q(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var ai=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Q(0),!0);return}s<5&&
Z(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=si(this.c,s),this.c=[],
this.l=0),typeof(this.s=Kc(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&Z(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=si(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&Z(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=Qc(e,this.s);if(i)this.ondata(i,!1),qc(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&Z(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&Z(5)},t})();var ar={};tc(ar,{CONFIG:()=>Ae,TYPES:()=>Oe,chainHash:()=>ee,readAnswer:()=>Mo,readBatchHead:()=>Je,
readCertificate:()=>qe,readChange:()=>on,readCommand:()=>ue,readEntry:()=>_e,readGenesis:()=>Te,readHeader:()=>pt,
readKeyChange:()=>sn,readMembership:()=>or,readModeChange:()=>Uo,readProof:()=>sr,readResult:()=>ir});var Tt=5n<<48n,Vt=a(t=>t>Tt&&t-Tt<253402300800000n,"isDealTag");function Yt(t,e,n,r){return k(K(258,
2),B(t),W(e),W(n),r)}a(Yt,"cosignedBody");function zn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(zn,"aarray");var ce=a((t,e,n)=>Re(t,e,n),
"abytes"),Rt=Ce;function Ye(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(Ye,"aobject");var ci=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function Y(t,e){let n=t;if(ci(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(ci(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(Y,"_getOwnOption");function ut(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(ut,"afunction");var fi=M,yo=a((...t)=>k(...t),"con\
catBytes"),di=a(t=>Ge(t),"hexToBytes"),Zt=On,wo=a(t=>Os(t),"randomBytes"),Kn=BigInt(0),ui=BigInt(1),
eu=a(t=>t?`"${t}" `:"","atitle");function ve(t,e=""){if(typeof t!="boolean")throw new TypeError(eu(e)+
"expected boolean, got type="+typeof t);return t}a(ve,"abool");function tu(t){if(typeof t=="bigint"){
if(!Ze(t))throw new RangeError("positive bigint expected, got "+t)}else Rt(t);return t}a(tu,"abignum\
ber");function Xt(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(Xt,"asafenumber");function hi(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?Kn:BigInt("0x"+t)}a(hi,"hexToNumber");function Wn(t){return hi(M(t))}a(Wn,"bytesToNumberBE");function kt(t){
return hi(M(Xe(Re(t)).reverse()))}a(kt,"bytesToNumberLE");function xo(t,e){if(Ce(e),e===0)throw new Error(
"zero output length is invalid");t=tu(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ge(r.padStart(n,"0"))}a(xo,"numberToBytesBE");function li(t,e){return xo(
t,e).reverse()}a(li,"numberToBytesLE");function Xe(t){return Uint8Array.from(ce(t))}a(Xe,"copyBytes");function Ze(t){return typeof t=="bigint"&&Kn<=t}a(Ze,"isPosBig");function bo(t,e,n){return Ze(t)&&Ze(
e)&&Ze(n)&&e<=t&&t<n}a(bo,"inRange");function vo(t,e,n,r){if(!bo(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(vo,"aInRange");function Eo(t){if(t<Kn)throw new Error(
"expected non-negative bigint, got "+t);return t===Kn?0:t.toString(2).length}a(Eo,"bitLen");var pi=a(t=>(Rt(t,"n"),(ui<<BigInt(t))-ui),"bitMask");function Be(t,e={},n={},r="object"){Ye(t,r),Ye(e,"fields"),Ye(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!u&&c==="function")d=t[i];else try{d=Y(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a(Be,"validateOb\
ject");var ie=BigInt(0),X=BigInt(1),ft=BigInt(2),yi=BigInt(3),Oo=BigInt(4),wi=BigInt(5),nu=BigInt(7),xi=BigInt(
8),ru=BigInt(9),ou=BigInt(15),bi=BigInt(16),su=BigInt("0x10000000000000000");function ne(t,e){if(e<=
ie)throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=ie?n:e+n}a(ne,"mod");
function iu(t,e,n){if(n<=X)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")
throw new TypeError("invalid exponent: expected bigint, got "+typeof e);if(e<ie)throw new Error("inv\
alid exponent, negatives unsupported");if(e===ie)return X;if(e===X)return t;let r=t%n;if(r<ie&&(r+=n),
e<su){let c=X;for(;e>ie;)e&X&&(c=c*r%n),r=r*r%n,e>>=X;return c}let o=[];for(;e>ie;)o.push(Number(e&ou)),
e>>=Oo;let s=new Array(16);s[0]=X,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];
for(let c=o.length-2;c>=0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}
a(iu,"pow");function Ee(t,e,n){if(n<=X)throw new Error("pow2: expected modulus > 1, got "+n);if(e<ie)
throw new Error("pow2: expected non-negative exponent, got "+e);let r=t;for(;e-- >ie;)r*=r,r%=n;return r}
a(Ee,"pow2");function gi(t,e){if(t===ie)throw new Error("invert: expected non-zero number");if(e<=X)
throw new Error("invert: expected modulus > 1, got "+e);let n=ne(t,e),r=e,o=ie,s=X;for(;n!==ie;){let c=r/
n,u=r-n*c,f=o-s*c;r=n,n=u,o=s,s=f}if(r!==X)throw new Error("invert: does not exist");return ne(o,e)}
a(gi,"invert");function Ao(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(Ao,"as\
sertIsSquare");function To(t,e){if((t&X)===ie)throw new Error(e+": expected odd modulus, got "+t)}a(
To,"aoddModulus");function vi(t,e){let n=t,r=(n.ORDER+X)/Oo,o=n.pow(e,r);return Ao(n,o,e),o}a(vi,"sq\
rt3mod4");function au(t,e){let n=t,r=(n.ORDER-wi)/xi,o=n.mul(e,ft),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,ft),s),u=n.mul(i,n.sub(c,n.ONE));return Ao(n,u,e),u}a(au,"sqrt5mod8");function cu(t){let e=Zn(
t),n=Ei(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+nu)/bi;return((c,u)=>{let f=c,d=f.pow(u,
i),l=f.mul(d,r),p=f.mul(d,o),m=f.mul(d,s),x=f.eql(f.sqr(l),u),g=f.eql(f.sqr(p),u);d=f.cmov(d,l,x),l=
f.cmov(m,p,g);let w=f.eql(f.sqr(l),u),T=f.cmov(d,l,w);return Ao(f,T,u),T})}a(cu,"sqrt9mod16");function Ei(t){
if(t<yi)throw new Error("sqrt is not defined for small field");To(t,"tonelliShanks");let e=t-X,n=0;for(;e%
ft===ie;)e/=ft,n++;let r=ft,o=Zn(t);for(;Jt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return vi;let s=o.pow(r,e),i=(e+X)/ft;return a(function(u,f){
let d=u;if(d.is0(f))return f;if(Jt(d,f)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),m=d.pow(f,e),x=d.pow(f,i);for(;!d.eql(m,d.ONE);){if(d.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,w=d.sqr(m);for(;!d.eql(w,d.ONE);)if(g++,w=d.sqr(w),g===l)
throw new Error("Cannot find square root");let T=X<<BigInt(l-g-1),y=d.pow(p,T);l=g,p=d.sqr(y),m=d.mul(
m,p),x=d.mul(x,y)}return x},"tonelliSlow")}a(Ei,"tonelliShanks");function uu(t){return To(t,"Fp.sqrt"),
t%Oo===yi?vi:t%xi===wi?au:t%bi===ru?cu(t):Ei(t)}a(uu,"FpSqrt");var Oi=a((t,e)=>(ne(t,e)&X)===X,"isNe\
gativeLE"),fu=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function St(t){if(Ye(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);Xt(t.BYTES,"BYTES"),Xt(t.BITS,"BIT\
S");for(let e of fu)ut(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=X)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(St,"validateField");function Yn(t,e,n=!1){St(t),zn(e,"nums"),ve(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(Yn,"FpInvertBatch");function Jt(t,e){St(t);let n=t;To(n.ORDER,"FpLegendre");let r=(n.ORDER-X)/ft,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Jt,"FpLegendre");function du(t,e){if(e!==void 0&&Rt(e),t<=ie)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=Eo(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(du,"nLengt\
h");var mi=new WeakMap,Vn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ie;ONE=X;_lengths;_mod;constructor(e,n={}){
if(e<=X)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,Be(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=Y(n,"B\
ITS"),s=Y(n,"sqrt"),i=Y(n,"isLE"),c=Y(n,"allowedLengths"),u=Y(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:d}=du(e,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=d,Object.freeze(this)}create(e){return ne(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return ie<=e&&e<this.ORDER}is0(e){return e===ie}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&X)===X}neg(e){return ne(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return ne(e*e,this.ORDER)}add(e,n){return ne(e+n,this.ORDER)}sub(e,n){return ne(e-n,this.ORDER)}mul(e,n){
return ne(e*n,this.ORDER)}pow(e,n){return iu(e,n,this.ORDER)}div(e,n){return ne(e*gi(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return gi(
e,this.ORDER)}sqrt(e){let n=mi.get(this);return n||mi.set(this,n=uu(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?li(e,this.BYTES):xo(e,this.BYTES)}fromBytes(e,n=!1){ce(e),ve(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?kt(e):Wn(e);if(c&&(u=ne(u,i)),!n&&!this.isValid(u))throw new Error("inv\
alid field element: outside of range 0..ORDER");return u}invertBatch(e){return Yn(this,e,!0)}cmov(e,n,r){
return ve(r,"condition"),r?n:e}};function Zn(t,e={}){return Object.freeze(Vn.prototype),new Vn(t,e)}
a(Zn,"Field");var So=BigInt(0),Qt=BigInt(1),hu=BigInt(4),Ro=16,Ai=128,lu=5,Ti=2**31;function en(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);ut(e.fromAffine,"\
Point.fromAffine"),ut(e.fromBytes,"Point.fromBytes"),ut(e.fromHex,"Point.fromHex"),Ye(e.BASE,"Point.\
BASE"),Ye(e.ZERO,"Point.ZERO"),St(e.Fp),St(e.Fn)}a(en,"validatePointCons");function ki(t,e){en(t),Si(
e,t);let n=Yn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(ki,"normaliz\
eZ");function pu(t,e,n=1){if(Rt(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(pu,"validateW");function gu(t,e){let n=t*(4*e+128);if(n>Ti)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Ti/2**20+" MiB")}a(gu,"val\
idateTableBytes");function mu(t,e){if(t!==void 0){ut(t,"randomBytes");try{let n=t(e);if(!Zt(n)||n.length!==
e)return}catch{return}return t}}a(mu,"probeRandomBytes");function Si(t,e){zn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(Si,"validateMSMPoints");function yu(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):Ze(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(yu,"validateMSMScalars");
var $i=new WeakMap;function ko(t){return $i.get(t)||1}a(ko,"getWindowSize");function wu(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(wu,"oddMultiples");function xu(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>So;){let i=0;t&Qt&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=Qt}return s}a(xu,"wnafDigits");function bu(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=Qt),c.push(f)}if(t!==So)throw new Error(
"invalid wnaf");return c}a(bu,"signedWindowDigits");function vu(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(vu,"wnafWalk");
var Xn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
en(e),this.randomBytes=mu(n,Ro),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let d=0;d<s;d++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=bu(n,r,o),u=this.ZERO,f=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,m=Math.
abs(l)-1,x=s[p];for(let w=1;w<i;w++)x=w===m?s[p+w]:x;let g=x.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?g:x)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!bo(n,Qt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=ko(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+Ai,s=this.randomBytes(Ro);if(!Zt(s)||s.length!==Ro)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Wn(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=lu,s=1<<o,i=pi(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let d=u-1;d>=0;d--){if(d!==u-1)for(let m=0;m<o;m++)f=f.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;f=f.add(p)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===Qt?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!Ze(n))throw new Error("invalid scalar");let o=ko(e);if(o===1||n>=this.Point.Fn.ORDER)return Eu(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),pu(n,this.bits);let r=Math.ceil((this.bits+Ai)/n)+1;gu(r*2**(n-1),this.Point.Fp.
BYTES),$i.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return ko(e)!==1}};function Eu(t,e,n,r=!1){
if(en(t),Si(e,t),ve(r,"allowOversized"),yu(n,t.Fn,r?t.Fn.ORDER**hu:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>wu(i,4)),s=n.map(i=>xu(i,4));return vu(
t.ZERO,o,s)}a(Eu,"mulAddUnsafe");function Ri(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return St(e),e}else return Zn(t,{isLE:n})}a(Ri,"createField");function Bi(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
Be(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=Y(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(Ze(f)&&f!==So))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=Ri(s.p,Y(n,"Fp"),r),c=Ri(s.n,Y(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(Bi,"createCurveFields");function _i(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(_i,"createKeygen");var Jn=BigInt(0),tn=BigInt(1),Qn=BigInt(2),Ou=BigInt(4),Ni=BigInt(8);function Au(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(Au,"i\
sEdValidXY");function Pi(t,e={}){Be(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=Bi("edwards",t,n,
Y(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Jt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Jt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Be(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=Y(n,"randomBytes")??wo,f=Y(n,"uvRatio"),d=Qn<<BigInt(o.BYTES*8)-tn;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>tn)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(O){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(O)}a(l,"isOdd");let p=f===void 0?(O,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(O,E))}}catch{return{isValid:!1,value:Jn}}}:f;if(!Au(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.
mul(i.a,O);function x(O,E,v=!1){let b=v?tn:Jn;return vo("coordinate "+O,E,b,o.ORDER),E}a(x,"acoord");
function g(O){if(!(O instanceof w))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class w{static{
a(this,"Point")}static BASE=new w(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new w(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,v,b,S){this.X=x("x",E),this.Y=x("y",v),this.
Z=x("z",b,!0),this.T=x("t",S),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
w)throw new Error("extended point not allowed");let{x:v,y:b}=E||{};return x("x",v),x("y",b),new w(v,
b,o.ONE,o.mul(v,b))}static fromBytes(E,v=!1){let b=o.BYTES,{a:S,d:U}=i;E=Xe(ce(E,b,"point")),ve(v,"z\
ip215");let D=Xe(E),P=E[b-1];D[b-1]=P&-129;let I=kt(D),G=v?d:o.ORDER;vo("point.y",I,Jn,G);let q=o.sqr(
I),N=o.sub(q,o.ONE),R=o.sub(o.mulN(U,q),S),{isValid:A,value:_}=p(N,R);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let H=l(_),j=(P&128)!==0;if(!v&&o.is0(_)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==H&&(_=o.neg(_)),w.fromAffine({x:_,y:v?o.create(I):I})}static fromHex(E,v=!1){
return w.fromBytes(di(E),v)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,v=!0){
return ve(v,"isLazy"),y.setWindowSize(this,E),v||this.multiply(Qn),this}assertValidity(){let E=this,
{a:v,d:b}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:S,Y:U,Z:D,T:P}=E,I=o.sqr(S),G=o.
sqr(U),q=o.sqr(D),N=o.sqr(q),R=o.mul(I,v),A=o.mul(o.add(R,G),q),_=o.add(N,o.mul(b,o.mul(I,G)));if(!o.
eql(A,_))throw new RangeError("bad point: equation left != right (1)");let H=o.mul(S,U),j=o.mul(D,P);
if(!o.eql(H,j))throw new RangeError("bad point: equation left != right (2)")}equals(E){g(E);let{X:v,
Y:b,Z:S}=this,{X:U,Y:D,Z:P}=E,I=o.mul(v,P),G=o.mul(U,S),q=o.mul(b,P),N=o.mul(D,S);return o.eql(I,G)&&
o.eql(q,N)}is0(){return this.equals(w.ZERO)}negate(){return new w(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:v,Z:b}=this,S=o.sqr(E),U=o.sqr(v),D=o.mul(o.sqr(b),Qn),P=m(S),I=o.addN(E,
v),G=o.sub(o.subN(o.sqr(I),S),U),q=o.addN(P,U),N=o.subN(q,D),R=o.subN(P,U),A=o.mul(G,N),_=o.mul(q,R),
H=o.mul(G,R),j=o.mul(N,q);return new w(A,_,j,H)}add(E){g(E);let{d:v}=i,{X:b,Y:S,Z:U,T:D}=this,{X:P,Y:I,
Z:G,T:q}=E,N=o.mul(b,P),R=o.mul(S,I),A=o.mul(o.mulN(D,v),q),_=o.mul(U,G),H=o.sub(o.subN(o.mulN(o.addN(
b,S),o.addN(P,I)),N),R),j=o.subN(_,A),re=o.addN(_,A),ae=o.sub(R,m(N)),fe=o.mul(H,j),ge=o.mul(re,ae),
me=o.mul(H,ae),Ie=o.mul(j,re);return new w(fe,ge,Ie,me)}subtract(E){return g(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:v,f:b}=y.
mulSecret(this,E,c,T);return T([v,b])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Jn?w.ZERO:this.is0()||E===tn?this:y.mulUnsafe(
this,E,T)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return y.mulUnsafe(this,i.
n).is0()}toAffine(E){let v=this,b=E;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:S,Y:U,Z:D}=v,P=v.is0();b==null&&(b=P?o.create(Ni):o.inv(
D));let I=o.mul(S,b),G=o.mul(U,b),q=o.mul(D,b);if(P)return{x:o.ZERO,y:o.ONE};if(!o.eql(q,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:G}}clearCofactor(){return c===tn?this:c===Qn?this.double():c===Ou?this.
double().double():c===Ni?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:v}=this.
toAffine(),b=o.toBytes(v);return b[b.length-1]|=l(E)?128:0,b}toHex(){return fi(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let T=a(O=>ki(w,O),"normalize"),y=new Xn(w,u);return y.
bits>=6&&w.BASE.precompute(6),Object.freeze(w.prototype),Object.freeze(w),w}a(Pi,"edwards");function Ii(t,e,n={}){if(en(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;Be(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=Y(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,d=2*c.BYTES;if(f!==void 0&&(Xt(f,"hash.outputLen"),f!==d))throw new Error(
`hash.outputLen must be ${d}, got ${f}`);let l=Y(o,"randomBytes")??wo,p=Y(o,"toMontgomery"),m=Y(o,"t\
oMontgomerySecret"),x=Y(o,"adjustScalarBytes"),g=x===void 0?A=>A:x,w=Y(o,"domain"),T=w===void 0?(A,_,H)=>{
if(ve(H,"phflag"),_.length||H)throw new Error("Contexts/pre-hash are not supported");return A}:w;function y(A){
return u.create(kt(A))}a(y,"modN_LE");function O(A){let _=I.secretKey;ce(A,I.secretKey,"secretKey");
let H=ce(r(A),2*_,"hashedSecretKey"),j=g(H.slice(0,_)),re=H.slice(_,2*_),ae=y(j);return{head:j,prefix:re,
scalar:ae}}a(O,"getPrivateScalar");function E(A){let{head:_,prefix:H,scalar:j}=O(A),re=i.multiply(j),
ae=re.toBytes();return{head:_,prefix:H,scalar:j,point:re,pointBytes:ae}}a(E,"getExtendedPublicKey");
function v(A){return E(A).pointBytes}a(v,"getPublicKey");function b(A=Uint8Array.of(),..._){let H=yo(
..._);return y(r(T(H,ce(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function S(A,_,H={}){Be(
H,{},{},"options"),A=Xe(ce(A,void 0,"message"));let j=Y(H,"context");j!==void 0&&(j=Xe(ce(j,void 0,"\
context"))),s&&(A=s(A));let{prefix:re,scalar:ae,pointBytes:fe}=E(_),ge=b(j,re,A),me=i.multiply(ge).toBytes(),
Ie=b(j,me,fe,A),rt=u.create(ge+Ie*ae);if(!u.isValid(rt))throw new Error("sign failed: invalid s");let ye=yo(
me,u.toBytes(rt));return ce(ye,I.signature,"result")}a(S,"sign");let U={zip215:Y(o,"zip215")};function D(A,_,H,j=U){
Be(j);let re=Y(j,"context"),ae=Y(j,"zip215"),fe=ae===void 0?!!U.zip215:ae,ge=I.signature;A=Xe(ce(A,ge,
"signature")),_=ce(_,void 0,"message"),H=Xe(ce(H,I.publicKey,"publicKey")),fe!==void 0&&ve(fe,"zip21\
5"),T(Uint8Array.of(),re===void 0?Uint8Array.of():ce(re,void 0,"context"),!!s),s&&(_=s(_));let me=ge/
2,Ie=A.subarray(0,me),rt=kt(A.subarray(me,ge)),ye,Fe,ot;try{ye=t.fromBytes(H,fe),Fe=t.fromBytes(Ie,fe),
ot=i.multiplyUnsafe(rt)}catch{return!1}if(!fe&&ye.isSmallOrder())return!1;let xt=b(re,Ie,H,_);return Fe.
add(ye.multiplyUnsafe(xt)).subtract(ot).clearCofactor().is0()}a(D,"verify");let P=c.BYTES,I={secretKey:P,
publicKey:P,signature:2*P,seed:P};function G(A){return A=A===void 0?l(I.seed):A,ce(A,I.seed,"seed")}
a(G,"randomSecretKey");function q(A){return Zt(A)&&A.length===I.secretKey}a(q,"isValidSecretKey");function N(A,_){
_!==void 0&&ve(_,"zip215");try{return!!t.fromBytes(A,_===void 0?U.zip215:_)}catch{return!1}}a(N,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:G,isValidSecretKey:q,isValidPublicKey:N,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(I),Object.freeze(R),Object.freeze(
{keygen:_i(G,v),getPublicKey:v,sign:S,verify:D,utils:R,Point:t,lengths:I})}a(Ii,"eddsa");var $o=BigInt(1),Ci=BigInt(2);var Tu=BigInt(5),Ru=BigInt(8),Bo=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),ku={p:Bo,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Ru,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function Su(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Bo,c=t*t%
s*t%s,u=Ee(c,Ci,s)*c%s,f=Ee(u,$o,s)*t%s,d=Ee(f,Tu,s)*f%s,l=Ee(d,e,s)*d%s,p=Ee(l,n,s)*l%s,m=Ee(p,r,s)*
p%s,x=Ee(m,o,s)*m%s,g=Ee(x,o,s)*m%s,w=Ee(g,e,s)*d%s;return{pow_p_5_8:Ee(w,Ci,s)*t%s,b2:c}}a(Su,"ed25\
519_pow_2_252_3");function Hi(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(Hi,"adjustScalarBytes");var Ui=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function $u(t,e){let n=Bo,
r=ne(e*e*e,n),o=ne(r*r*e,n),s=Su(t*o).pow_p_5_8,i=ne(t*r*s,n),c=ne(e*i*i,n),u=i,f=ne(i*Ui,n),d=c===t,
l=c===ne(-t,n),p=c===ne(-t*Ui,n);return d&&(i=u),(l||p)&&(i=f),Oi(i,n)&&(i=ne(-i,n)),{isValid:d||l,value:i}}
a($u,"uvRatio");var _o=Pi(ku,{uvRatio:$u}),Mi=_o.Fp;function Bu(t){let{y:e}=t;return Mi.toBytes(Mi.div(
$o+e,$o-e))}a(Bu,"toMontgomery");function _u(t){let e=_o.Fp.BYTES;return Re(t,e),Hi(Xr(t.subarray(0,
e))).slice(0,e)}a(_u,"toMontgomerySecret");function Nu(t){return Ii(_o,Xr,Object.assign({adjustScalarBytes:Hi,toMontgomery:Bu,toMontgomerySecret:_u,
zip215:!0},t))}a(Nu,"ed");var nn=Nu({});var dt=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Po=a(t=>dt?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function $t(t,e,n){if(dt){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=dt.createPublicKey({key:o,
format:"jwk"});if(dt.verify(null,e,s,n))return!0}catch{}}return nn.verify(n,e,B(t,32),{zip215:!0})}a(
$t,"goodSignature");function we(t){let e=!1;try{e=!nn.Point.fromHex(t,!1).isSmallOrder()}catch{}h(e,
`${t} is no public key, or a weak one`)}a(we,"checkKey");var V=a(t=>L("",t).slice(0,16),"keyID"),er="\
0".repeat(16),te=1,ht=2,ji=3,Di=7,tr=9,Li=10,rn=11,nr=15;function rr(t,e,n){return k(C("juno1"),K(t,
1),B(e),n)}a(rr,"toBeSigned");function xe(t,e,n,r,o,s){let i=$t(t,rr(e,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${V(t)}`)}a(xe,"checkSignature");function Io(t){let e="this client reads pla\
in key files only";h(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),h(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);h(n,"this is no key fil\
e");let r=B(n[2]),o=M(nn.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:V(o)}}a(Io,"readKey");var Pu="302e020100300506032b657004220420",No=new WeakMap;
function lt(t,e,n,r){let o=rr(e,n,r);if(!dt)return nn.sign(o,t.secret);if(!No.has(t.secret)){let s=Buffer.
from(Pu+M(t.secret),"hex");No.set(t.secret,dt.createPrivateKey({key:s,format:"der",type:"pkcs8"}))}return new Uint8Array(
dt.sign(null,o,No.get(t.secret)))}a(lt,"sign");var Oe=["","term-start","command","batch","config","key","mode","noop"],Ae=4;function pt(t){let[e,n,
r]=[t.u64(),t.u64(Ut),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
pt,"readHeader");function _e(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(Ut)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return h(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:L("",s)}}
a(_e,"readEntry");function ee(t,e,n){let r=k(K(e,8),K(n.term,8),K(n.time,8),K(n.type,1));return L("j\
uno1/entry",t,r,n.payloadHash)}a(ee,"chainHash");function or(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(y=>({node:y.u32(),address:y.line(),key:y.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,y=>({name:y.name(),key:y.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];h(t.uvarint(),
"no checkpoints");let f=[...o,...s,...i].map(y=>y.key),d=new Map(f.map(y=>[V(y),y])),l=new Map(o.map(
y=>[y.node,y.key])),p=[...o,...s].map(y=>y.node);for(let y of[o,s]){let O=y.every((E,v)=>v===0||y[v-
1].node<E.node);h(O,"nodes that are not in order")}h($n(i.map(y=>y.name)),"administrators that are n\
ot in order"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===f.length&&
!d.has(er),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administ\
rators"),h(l.has(u),"a first leader who does not vote");let m=new Map(i.map(y=>[V(y.key),y.key])),x=new Map(
i.map(y=>[V(y.key),y.name])),g=Math.floor((o.length-1)/3),w=Math.ceil((o.length+g+1)/2),T=L("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:x,keys:d,threshold:c,faulty:g,quorum:w,hash:T}}
a(or,"readMembership");function Te(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(Ut);let o=t.bytes(32),s=t.byte(0,1)===1,i=or(t),c=qi(t),u=r===2?t.byte(1,2):0,f=a((y,O)=>String.
fromCharCode(...o.subarray(y,O)),"tag"),d=u===2&&f(0,11)==="juno1/rules"&&o[11]>=3,l=d?o[11]:0,p=d&&
f(12,20)==="/protect";h(!p||i.threshold,"client protection without administrators"),h(i.epoch===0,"a\
 genesis of a later epoch");let m=new Set(c.map(y=>V(y.key)));h(m.size===c.length&&!m.has(er),"a cli\
ent's key that is there twice");for(let y of i.keys.values())we(y);let x=L("juno1/genesis",t.since(n)),
g=e===3?t.list(64,Iu):[];h(e!==3||g.length,"a recovered ledger without a recovery");let[w,T]=[x,0];for(let{
ends:y,predecessor:O,term:E,next:v,at:b}of g)T+=y.length+1,h(O===w,"a recovery of another ledger"),h(
Number(E>>32n)+1===T&&v.epoch===T,"a recovery of another epoch"),w=b.hash;return{ledger:w,open:s,membership:i,
clients:c,upgraded:d,rules:l,protects:p,origin:x,recoveries:g}}a(Te,"readGenesis");function qi(t){let e=t.
list(1e4,n=>({name:n.name(),role:n.byte(1,2),key:n.hex(32)}));h(new Set(e.map(n=>n.name)).size===e.length,
"a client twice");for(let{key:n}of e)we(n);return e}a(qi,"readClients");function Iu(t){let e=a(y=>({
before:y.hex(32),entry:_e(y),certificate:Co(y)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(Ut),
t.sized(524288)],i=t.byte(0,1)?Co(t):void 0,[c,u]=[Bt(t,100),Bt(t,100)],f=$(s,y=>{let O=y.version(2,
3)===3,[E,v]=[y.hex(32),or(y)],[b,S]=[y.hex(32),y.position()],U=O?y.byte(...Array.from({length:15},(G,q)=>q+
1)):0,[D,P,I]=[!!(U&1),!!(U&4),!!(U&8)];return I&&qi(y),{previous:E,next:v,predecessor:b,head:S,halted:D,
rewound:P,sandbox:I}}),{head:d,next:l}=f;h(d.index<2n**63n-1n,"a recovery after too many entries");for(let y of l.
keys.values())we(y);let[p,m]=[d.index+1n,L("",s)],x={index:p,hash:ee(d.hash,p,{term:r,time:o,type:Ae,
payloadHash:m})},g=a(y=>M(K(y,8)),"u64"),w=`${g(r)}${g(o)}04${m}`,T=`010201${g(r)}${g(p)}${x.hash}00${d.
hash}${w}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,...f,at:x,end:T}}a(Iu,"re\
adRecovery");function Cu(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),t.byte(0,1,2,3)],s=o&
1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();h(r,"a vote of node 0");let u=t.since(
e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),signature:t.bytes(64)}}
a(Cu,"readVote");function qe(t){let e=sr(t);return h(e.before&&e.first,"a certificate that does not \
stand alone"),{...e,before:e.before,first:e.first}}a(qe,"readCertificate");function sr(t){let e=Co(t);
return h(!e.prepare,"no commit certificate"),e}a(sr,"readProof");function Co(t){let e=t.at;t.version(
1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,Cu)];if(!r)return{
term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),pt(t)],f=[u,...t.list(
65536,pt)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.since(e)}}a(Co,"r\
eadAny");function Bt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return h($n(
n.map(r=>r.id)),"approvals that are not in order"),n}a(Bt,"readApprovals");function on(t){t.version(
1);let[e,n]=[t.hex(32),or(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:Bt(t),approvals:Bt(
t)}}a(on,"readChange");function Uo(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(3,4,
5,6):0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let f=t.
since(0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:f,approvals:Bt(t,100)}}a(
Uo,"readModeChange");function ue(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.
uvarint()],[s,i,c]=[t.at,t.bytes(1)[0],t.text(65536)],u=e===2?t.uvarint():0n,f=e===2?t.list(63,y=>y.
hex(8)):[];h(e!==2||u||f.length,"a long form without a reason"),h($n(f)&&!f.includes(n),"cosigners t\
hat are not in order"),h(r,"request 0");let[d,l]=[t.since(0),t.since(s)],p=f.length>0&&Vt(o),m=p?Yt(
n,o,1n,l):d,x=e===1?new Uint8Array:t.bytes(64),g=f.map(()=>t.bytes(64)),w=k(d,...g);return{kind:te,...{
form:e,key:n,request:r,expires:o,language:i,text:c,gas:u,cosigners:f},cosigned:m,cosignatures:g,body:w,
signature:x,terms:l,deal:p}}a(ue,"readCommand");function Je(t){let e=t.version(1,2)===2,[n,r,o]=[t.hex(
8),t.uvarint(),t.uvarint(e?110000n:4095n)];h(o&&r&&r+o<=le,"a batch without commands or numbers");let[
s,i]=[t.hex(32),t.since(0)];return{kind:ht,atomic:e,key:n,first:r,count:o,root:s,body:i,signature:t.
bytes(64)}}a(Je,"readBatchHead");function sn(t){let e=t.version(1,2),[n,r,o]=[t.byte(1,3,e===1?2:4),
t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],f=k(C("juno1/request"),t.since(
s),K(0,1)),d=t.hex(8),l=k(C("juno1/key-approval"),K(n,1),t.since(s)),p=t.since(0),m=t.bytes(64),x=e===
2?Bt(t,100):[];h(o,"request 0"),h(/[^0]/.test(u)===(n!==3),"with or without a new key"),h(m.some(Boolean)===
(n!==3),"with or without a proof of possession"),h(d!==er==(n!==1),"with or without a key that ends");
let g=t.since(0);return{kind:Li,key:r,request:o,...{action:n,client:i,role:c,fresh:u,ends:d,unsigned:p,
possessed:m},...{version:e,requested:f,approved:l,approvals:x},body:g,signature:t.bytes(64)}}a(sn,"r\
eadKeyChange");function ir(t){let e=t.at,n=t.version(1,2),[r,o,s]=[t.byte(1,2),t.text(32),t.text(65536)];
n===2&&(h(t.uvarint(),"a program that cost nothing"),t.text(128),t.bytes(32));let i=L("juno1/result",
t.since(e)),c=t.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),
{code:o,value:s,message:c,hash:i}}a(ir,"readResult");function Mo(t){t.version(1);let[e,n,r,o]=[t.u32(),
t.name(),t.u64(),t.hex(32)],s=t.position();h(e&&r&&s.index,"an answer of nobody or to nothing");let i=t.
since(0),c=ir(t),u={node:e,client:n,request:r,command:o,at:s,result:c},f=k(i,B(c.hash));return{...u,
body:f,key:t.hex(8),signature:t.bytes(64)}}a(Mo,"readAnswer");var cr="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",be=a(t=>Number(
t>>32n),"epochOf");function an(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=be(r.term)+(r.type===Ae?1:
0);h(be(e.term)===o,"an entry of another epoch"),h(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(an,"checkOrder");function ur(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(ee(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.
hash,"a certificate of another entry than it brings"),an(n.headers);let o=n.first.type===Ae&&be(n.first.
term)===be(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(be(n.
term)===e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`n\
ode${i.node}`,e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${c} th\
at does not count`),s.push(i.node);let d=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.
prepared)||n.prepare&&d(i.accepted),`a vote of ${c} for something else`),h(i.key===V(u),`a vote unde\
r a key that is not that of ${c}`),xe(u,ji,t,i.body,i.signature,c)}return h(s.length>=e.quorum,`${s.
length} votes, ${e.quorum} are a quorum`),s}a(ur,"checkCertificate");function Fi(t){return{members:t.
membership,begin:{index:0n,hash:t.origin},time:0n}}a(Fi,"firstEpoch");function cn(t,e,n){let{entry:r,
before:o,certificate:s}=n,i=e.members,c={index:r.index,hash:ee(o,r.index,r)};h(r.type===Ae&&he(c,s.at),
"an epoch that ends with another entry");let u=r.index>e.begin.index&&r.time>=e.time;h(u,"an epoch t\
hat ends too early"),h(r.index>1n||o===e.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,
"an epoch whose end is not committed"),ur(t,i,s);let f=$(r.payload,on);return Ho(t,i,f),{members:f.next,
begin:c,time:r.time}}a(cn,"nextEpoch");function Ho(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;
h(n.previous===e.hash,"a change of other members"),h(r.epoch===e.epoch+1,"an epoch that is not the n\
ext one"),Qe(t,e,tr,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));h(c.length===s.length,"n\
ot one proof of possession for each new key");for(let{id:u,signature:f}of s){let d=r.keys.get(u);h(d&&
c.includes(u),"a proof of possession of a key that is not new"),we(d),xe(d,nr,t,i,f,"a proof of poss\
ession")}}a(Ho,"checkChange");function Qe(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;h(s,
"a change that too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);h(u,`an appro\
val by ${i}, who is no administrator`),xe(u,n,t,r,c,"an approval")}}a(Qe,"checkApprovals");function fr(t,e,n){
let r=et(e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{
members:r.members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger\
 was recovered from")}let s=ur(t,r.members,n),i=!o||n.first.type!==Ae||he(n.at,o.begin);return h(i,"\
an epoch with two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,
voted:s}}a(fr,"checkFinal");function et(t,e,n){let r=be(e),[o,s]=[t[r],t[r+1]];h(o,`epoch ${r}, whos\
e members are not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||
n.index<s.begin.index||he(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(et,"inF\
orce");function dr(t,e,n,r){let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];
h(i!==void 0,"a path that is too short"),o=e%2n===0n?L("",o,i):L("",i,o)}return h(s===r.length,"a \
path that is too long"),o}a(dr,"merkleRoot");function Ne(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(Ne,"timeText");var gt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function jo(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[V(n),n]));return{
...t,admins:e,threshold:e.size}}a(jo,"adminsOrVoters");function un(t,e){return t.recoveries.find(r=>be(
e)<=be(r.term))?.predecessor??t.ledger}a(un,"idOf");function mt(t,e=[]){let n=[Fi(t)],r=a(s=>ee(s.before,
s.entry.index,s.entry)+M(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){h(u.before&&u.first,"a certificate that does not stand alone");let f={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(cn(s.predecessor,n.at(-1),
f)),o.push(r(f))}n.push(Uu(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
cn(t.ledger,n.at(-1),s)):h(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(mt,"pro\
veEpochs");function Uu(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:x,first:g}=s;h(x&&g,"a certificate that does not stand alone"),et(
t,s.term,s.at),ur(e.predecessor,n,{...s,before:x,first:g}),i=g.type===Ae?{index:s.at.index-1n,hash:x}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}h(he(e.head,i),"a recovery after another entry than the certif\
ied one"),h(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),h(e.previous===n.
hash,"a recovery of other members");let f=e.rewound?jo(n):n,d=k(B("0101"),W(le),de(C(`superseded by \
ledger ${e.at.hash}`)));e.sandbox||(Qe(e.predecessor,f,tr,B("02"+e.at.hash),e.approvals),Qe(e.predecessor,
f,rn,d,e.halts));let l=i.index;if(s?.prepare){let x=s.votes.map(w=>w.committed.index).sort((w,T)=>w>
T?-1:+(w<T)),g=x[n.faulty]>r.index?x[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([x])=>e.
approvals.some(g=>g.id===x)),m={...e,committed:l,names:p.map(([,x])=>x)};return{members:e.next,begin:e.
at,time:e.time,recovery:m}}a(Uu,"recoveredEpoch");function Gi(t){let e=t.flatMap(n=>n.recovery??[]);
return e.slice(e.map(n=>n.sandbox).lastIndexOf(!0)+1)}a(Gi,"recoveriesOf");function Mu(t){let e=t.filter(
n=>n.recovery?.sandbox).at(-1)?.recovery;return e?[`proven: ledger ${e.at.hash} is a SANDBOX, which \
anybody can make: a copy for tests of ledger ${e.predecessor} up to entry ${e.head.index}, and not i\
ts successor`]:[]}a(Mu,"sandboxSentences");function hr(t){let e=Gi(t).map(r=>`proven: ledger ${r.at.
hash} continues ledger ${r.predecessor} after entry ${r.head.index}/${r.head.hash}, by a recovery da\
ted ${Ne(r.time)} that `+(r.names.length?`these administrators of epoch ${be(r.term)} approved: ${ke(
r.names.join(", "))}`:"every voter approved")+(r.rewound?"; a point-in-time restore left any later e\
ntries behind":""));return e.length&&e.push("not proven: that a recovery lost no entries, or that no\
 other ledger continues the same one"),[...Mu(t),...e]}a(hr,"recoverySentences");function lr(t,e,n){
let r=e&&$(e,Te),o=[void 0,t.ledger,r?.ledger].includes(n);return h(o,`it is of ledger ${t.ledger}`),
r}a(lr,"readSuccessor");function pr(t,e,n){if(!e)return hr(t.epochs);let r=mt(e);if(e.ledger!==t.ledger){
let s=Gi(r).find(u=>u.predecessor===t.ledger);h(s,`it is of ledger ${t.ledger}, which the successor \
does not continue`);let c=t.epochs.slice(0,be(s.term)+1).every((u,f)=>he(u.begin,r[f].begin));h(c,"t\
wo histories: an epoch with two ends"),Hu(t,s)}let o=[`proven: entry ${t.index} is in the history of\
 ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the successor you mean; \
compare its hash"),[...o,...hr(r)]}a(pr,"lineage");function Hu(t,e){let n=t.chain[Number(e.head.index-
t.index)];n!==e.head.hash&&(h(t.index<e.head.index&&t.term<=e.term,`lost in the recovery: the receip\
t proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have it: that one \
continues after entry ${e.head.index}/${e.head.hash}`),h(t.index<=e.committed||!n&&t.committedIn<=e.
term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} wer\
e only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export wi\
th --known ${t.index}/${t.chain[0]}`))}a(Hu,"checkInherited");function ju(t,e){let n=new TextDecoder().decode(t.subarray(0,16));Et(n.split(`
`)[0],"juno carrier",3);let r=/^juno carrier ([123])\n\0$/.exec(n);h(r,"this is no export");let o=qu(
Lu(t.subarray(16)),r[1]!=="1",e),{ledger:s,tip:i}=o;o.settle(!0),h(he(o.proven,i),`nothing proves th\
e entries behind ${o.proven.index}`);let c=[`proven: entries 1 to ${i.index} are in ledger ${s}, and\
 none is missing`,`proven: the chain hash of the last one is ${i.hash}`,`proven: clients signed ${o.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...hr(o.epochs),cr];return e||c.push("not proven: that this is the ledger you m\
ean; compare its hash"),c}a(ju,"verifyExport");var Du=1<<29;function Lu(t){let e=[],n=0,r=new ai(o=>{
n+=o.length,h(n<=Du,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),k(...e)}catch(o){throw o instanceof z?o:new z(`this export is damaged: ${o}`)}}a(Lu,"unpa\
ck");var[gr,Do,Lo,qo,Ki]=[1,4,5,6,7];function qu(t,e,n){let r=new Ke(t),o=e?[gr,Ki,Do,qo]:[gr,Do,Lo,
qo],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let f=new Ke(r.bytes(r.u32()));r.bytes(4);let d=o.indexOf(e&&u===Lo?
Do:u),l=d>i||d===i&&u!==gr;if(h(f.data.length&&l,`a frame of type ${u} in the wrong place`),i=d,u===
gr){let p=$(f.data,Te);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new Go(p);continue}
if(h(s,"an export without a genesis"),u===qo){let[p,m,x]=[f.u64(),f.u64(),f.hex(32)],g=!p&&m===s.tip.
index&&f.at===f.data.length;return h(g&&x===L("",t.subarray(0,c)),"an export that was changed"),h(r.
at===t.length,"something behind the end"),s}if(u===Ki)s.end($(f.data,Fu));else if(u===Lo)s.record(f,
e);else for(;f.at<f.data.length;)s.append(_e(f))}}a(qu,"readFrames");function Fu(t){let[e,n]=[t.hex(
32),_e(t)];return{before:e,entry:n,certificate:qe(t)}}a(Fu,"readEnd");var Fo=2,zi=4096n,Go=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=mt(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(V(o),{client:n,role:r,key:o}),this.lines.set(n,[V(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(cn(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:ee(e.before,o,e.entry)};h(he(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(h(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=$(s,sr);h(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=$(
s,l=>(l.version(1),[l.sized(524288),qe(l)])),{first:u,before:f}=c,d=u.type===Ae&&u.payloadHash===L("",
i);h(d&&c.at.index===o,"a record that speaks of another entry"),this.end({before:f,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],f=this.headers.slice(i,Number(o)+1),d=n.first?n.headers:f;fr(un(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:d}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
h(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
h(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&an([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:ee(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){h(!this.batch,"a batch that is not complete"),
h(ee(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),h(!n.sandbox,"a sandbox\
, whose exports only juno verify checks"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===
le&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.mode={halted:!0,nonce:this.mode.
nonce||1n})}judge(e){let n=Oe[e.type];if(n==="command")return this.command(e);if(h(!this.batch,"a ba\
tch that is not complete"),n==="batch"){let r=$(e.payload,Je);h(!this.mode.halted,"a batch while the\
 ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=$(e.payload,on);Ho(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=$(e.payload,Uo);if(r.protects!==void 0){h(this.upgraded,"client protection before rules ve\
rsion 3"),h(r.nonce>this.protection.nonce,"a change of protection that was there before"),Qe(this.signing,
this.members,rn,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}h(r.nonce>this.
mode.nonce,"a halt or resume that was there before"),h(this.rules>=5||!r.holds,"held deadlines befor\
e rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?jo(this.members):this.members;Qe(this.
signing,s,rn,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,
r.rules)}else h(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=$(
e.payload,ue);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);
if(h(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),h(n.
form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a co\
mmand that is not the next one of its batch"),h(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(L("\0",e.payload)),!(s.length<o.count)&&(h(Gu(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return h(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){xe(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%zi),
s=r.highest-n<zi&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=$(e.payload,sn),r=this.
signer(n.key,e);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;h(d&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=V(n.fresh);we(n.fresh),
h(!this.keys.has(c),"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];xe(n.fresh,nr,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(h(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)Qe(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)h(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){h(n.role===Fo,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===Fo:r||e.role===Fo;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Gu(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:L("",r,o))}t=e}return t[0]}a(Gu,"rootOf");function Ku(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(Ku,"debit");function zu(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(zu,"credit");function Wi(t){let e=typeof t.debit==
"string"?"debit":"credit";return{account:t.account,side:e,amount:t[e],currency:t.currency}}a(Wi,"pos\
tingOf");function Ko(t){return t?{life:t.map(e=>({...e,postings:e.postings.map(Wi)}))}:{}}a(Ko,"life\
Of");function Vi({life:t,...e}){return{...e,tags:e.tags??{},postings:e.postings.map(Wi),...Ko(t)}}a(
Vi,"postedEntry");var zo=class{static{a(this,"Health")}answeredAt=-1/0;probedAt=-1/0;downAt=-1/0;cancellations=0;countedAt=-1/0;answered(){
this.answeredAt=performance.now(),this.cancellations=0}},mr=class{static{a(this,"Addresses")}urls;current;identities=new Map;healths;ledger;signer;constructor(e){
if(this.urls=Array.isArray(e)?[...new Set(e)]:[e],!this.urls.length||this.urls.some(n=>n==null))throw new TypeError(
"want the URL of a gateway, or a list of them");this.current=this.urls[0],this.healths=new Map(this.
urls.map(n=>[n,new zo]))}health(e){return this.healths.get(e)}after(e){let n=this.urls.indexOf(e);return[
...this.urls.slice(n+1),...this.urls.slice(0,n)]}failed(e){this.health(e).cancellations=0,this.identities.
delete(e),this.current===e&&(this.current=this.urls[(this.urls.indexOf(e)+1)%this.urls.length])}check(e,n,r){
let o=n.get("Juno-Ledger")??"";if(this.ledger??=o,o!==this.ledger)throw new oe(`${e} serves another \
ledger, ${o}`);if(!r)return;let s=n.get("Juno-Signer")??`the unnamed signer of ${e}`;if(this.signer??=
s,s!==this.signer)throw new oe(`${e} could pay again: it signs as ${s}, not as ${this.signer}`)}};var Wu=8,Vu=864e5,Wo=6e4;function Xi(t){if(t===null)return 0;let e=/^\d+$/.test(t)?Number(t)*1e3:Date.
parse(t)-Date.now();return e>0?e:0}a(Xi,"retryAfterOf");var _t=a(t=>t instanceof F&&t.status===429,"\
isOverload");function Nt(t){return _t(t)?t.retryAfter:t instanceof Error?Nt(t.cause):0}a(Nt,"request\
edPause");var Yi=a(()=>new DOMException("the call has timed out","TimeoutError"),"timedOut"),Zi=new WeakMap;
function Yu(t){let e=Zi.get(t);if(e)return e;let n=new Set;return t.addEventListener("abort",()=>n.forEach(
r=>r())),Zi.set(t,n),n}a(Yu,"waitersOf");var yt=class t{constructor(e,n,r=1/0){this.timeout=e;this.signal=
n;this.deadline=r;if(e!==void 0&&(typeof e!="number"||!(e>0&&e<=Vu)))throw new RangeError(`timeout i\
s ${e}: want more than 0 ms, and at most a day`)}timeout;signal;deadline;static{a(this,"Limit")}started(){
let e=performance.now()+(this.timeout??1/0);return new t(this.timeout,this.signal,Math.min(this.deadline,
e))}get left(){return this.deadline-performance.now()}check(){if(this.signal?.throwIfAborted(),this.
left<=0)throw Yi()}async wait(e,n=1/0,r){let o=a(()=>{},"fail"),s=new Promise((d,l)=>o=l),i=a(()=>o(
this.signal?.reason),"aborted"),c=Math.max(Math.min(n,this.left),0),u=c<1/0?setTimeout(()=>o(Yi()),c):
void 0,f=this.signal&&Yu(this.signal).add(i);this.signal?.aborted&&i();try{return await Promise.race(
[s,e])}catch(d){throw r?.(),d}finally{clearTimeout(u),f?.delete(i)}}async pause(e){let n,r=new Promise(
o=>n=setTimeout(o,e));await this.wait(r,1/0,()=>clearTimeout(n))}async backOff(e,n,r){let{left:o}=this,
s=o===1/0;if(n>=(r??(s?Wu:1/0)))return!1;let i=Math.max(50*2**Math.min(n,s?7:5),Nt(e));if(i>(s?Wo:o))
return!1;let c=Math.min(i/4,(o-i)/2)*Math.random();return this.pause(i+c).then(()=>!0,()=>!1)}};var yr=500,Ji=2e3,Zu=45e3,Xu=3,ea=6e4,fn=class{constructor(e,n,r){this.url=e;this.patience=r.started().
left/2;let[o,s]=[n(e,this.controller.signal),r.timeout];this.result=r.wait(o,s??ea,()=>this.controller.
abort()),this.ended=this.result.then(()=>({attempt:this}),i=>({attempt:this,error:i}))}url;static{a(
this,"Attempt")}began=performance.now();controller=new AbortController;patience;result;ended},wr=class{constructor(e,n,r){
this.addresses=e;this.livez=n;this.limit=r}addresses;livez;limit;static{a(this,"Failover")}async send(e,n){
let{addresses:r,limit:o}=this;o.check();let s=new fn(r.current,e,o);if(r.urls.length===1)return s.result;
let{attempt:i,error:c,repeated:u}=await this.race(s,e);if(r.health(i.url).answered(),i!==s&&r.failed(
s.url),u&&(r.current=i.url),u&&n&&c instanceof F){let f=`${i.url} refuses a write that another may e\
xecute`;throw new oe(f,{cause:c})}return i.result}async race(e,n){let{addresses:r,limit:o}=this,s=r.
after(e.url).map(u=>({url:u,freeAt:0})),[i,c]=[[e],!1];try{for(;;){let u=Math.max(...i.map(g=>this.trust(
g.url,g.patience,g.began))),f=s.findIndex(({freeAt:g})=>g<=performance.now());!u&&i.includes(e)&&f>=
0&&(o.check(),i.push(new fn(s.splice(f,1)[0].url,n,o)),c=!0);let d=Promise.race(i.map(g=>g.ended)),l=await Qi(
d,Math.min(u||1/0,yr));if(!l)continue;let{attempt:p,error:m}=l;if(i=i.filter(g=>g!==p),"error"in l&&
o.signal?.throwIfAborted(),!De(m))return{attempt:p,error:m,repeated:c};if(!i.length)throw m;_t(m)||r.
failed(p.url);let x=Math.max(Nt(m),yr);s.push({url:p.url,freeAt:performance.now()+x})}}catch(u){throw De(
u)?_t(u)||r.failed(e.url):this.countCancellation(e.url,e.began),u}finally{for(let u of i)u.controller.
abort()}}async readFeed(e,n){let r=this.limit.wait(n,ea);if(this.addresses.urls.length===1)return r;
let o=performance.now();do{let s=await Qi(r,yr);if(s)return s}while(this.trust(e,Zu,o));throw this.addresses.
failed(e),new oe(`the feed of ${e} is silent`)}trust(e,n,r){let o=performance.now()-r;return o>=yr&&
this.probe(e),this.addresses.health(e).downAt>r?0:Math.max(n-o,0)}countCancellation(e,n){let r=this.
addresses.health(e);n>=r.countedAt&&(r.cancellations++,r.countedAt=performance.now()),r.cancellations>=
Xu&&this.addresses.failed(e),this.probe(e)}async probe(e){let[n,r]=[this.addresses.health(e),performance.
now()];if(r<n.probedAt+Ji)return;n.probedAt=r;let{error:o}=await new fn(e,this.livez,new yt(Ji)).ended;
(o instanceof F?![502,504].includes(o.status):!o)||n.answeredAt>=r||(this.addresses.failed(e),n.downAt=
performance.now())}};function Qi(t,e){let n,r=new Promise(o=>{n=setTimeout(()=>o(void 0),e+1)});return Promise.
race([t,r]).finally(()=>clearTimeout(n))}a(Qi,"within");var Pt=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase64"),dn=a(t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),"fromBase64"),xr=class t{constructor(e,n,r){this.addresses=e;this.token=
n;this.limit=r}addresses;token;limit;static{a(this,"Gateway")}withLimit(e){return new t(this.addresses,
this.token,e)}get failover(){let e=a(async(n,r)=>(await this.request(n,"/livez",{signal:r})).text(),
"livez");return new wr(this.addresses,e,this.limit)}open(e){return this.attempt({signs:!1,writes:!1},
async(n,r)=>({url:n,response:await this.request(n,e,{signal:r})}))}async send(e,n,r="POST",o){let s=n?
{method:r,body:JSON.stringify(n)}:{},i=!!n&&!e.startsWith("/v1/query");return this.attempt({signs:o!==
void 0,writes:i},async(c,u)=>{let f=await this.request(c,e,{...s,signal:u},o);return{headers:f.headers,
text:await f.text()}})}async ask(e,n,r="POST",o){return JSON.parse((await this.send(e,n,r,o)).text)}attempt(e,n){
let{addresses:r}=this,o=r.urls.length>1;return this.failover.send(async(s,i)=>(o&&r.check(s,await this.
identity(s,i),e.signs),n(s,i)),e.writes)}async identity(e,n){let r=this.addresses.identities.get(e);
if(r)return r;let o=await this.request(e,"/v1/genesis",{signal:n});return await o.text(),this.addresses.
identities.set(e,o.headers),o.headers}async request(e,n,r,o){let s={"Content-Type":"application/json"};
this.token&&(s.Authorization=`Bearer ${this.token}`),o&&(s["Idempotency-Key"]=o);let i=await fetch(String(
e).replace(/\/+$/,"")+n,{headers:s,...r});if(i.ok)return i;let c=Ps(i.status,await i.text());throw c.
retryAfter=Xi(i.headers.get("Retry-After")),c}async retryRead(e){let n=this.limit.started();for(let r=0,
o=0;;)try{return await e(this.withLimit(n))}catch(s){if(!De(s))throw s;let i=n.timeout&&!(s instanceof
F&&s.status===500),c=_t(s)?await n.backOff(s,++r):++o<this.addresses.urls.length+ +(s instanceof TypeError)||
i&&await n.backOff(s,o);if(n.check(),!c)throw s}}get(e,n={}){let o=Object.entries(n).filter(([,s])=>s!==
void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`).join("&");return this.read(o?`${e}?${o}`:e)}async run(e,n){
return this.read("/v1/query",hn(e,n))}async read(e,n){let r=await this.retryRead(i=>i.ask(e,n)),{warnings:o=[],
lacks:s}=r;for(let i of o)console.warn(`juno: ${i}`);return s&&console.warn(`juno: the result lacks \
entries 1 to ${s}, which are not held there`),r}};function hn(t,e){let n=e.map(o=>typeof o=="bigint"?
Ju(o):o),r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(hn,"questionBody");var Ju=a(
t=>({type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");var ta=4,Qu=100,ef=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function tf(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?Jr(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(tf,"decode");function nf(t){h(t.length<=Qu,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);h(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=le,`${t} is not an integer from\
 0 to 2^64-1`),c}a(nf,"exactInteger");function ln(t,e=!1){let n=tf(t);JSON.parse(n);let r=n.matchAll(
ef),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return nf(i);if(h(
c<ta,`nested more than ${ta} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);h(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(ln,"parseJSON");function se(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(se)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${se(n)}:${se(t[n])}`)}}`}
a(se,"canonical");var na="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",ra=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Vo(t){let e="";try{e=atob(t??"")}catch{}return h(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Vo,"unbase64");function br({checkpoint:t,path:e}){h(C(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
h(e.length<=64,"a path that is too long"),e.forEach(f=>B(f,32));let n=t.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Vo(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[d,l,...p]=f.split(" ");h(d==="\u2014"&&l&&!ra.test(l),"a signature of nob\
ody");let m=Vo(p.join(" "));return h(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:e}}a(br,"readSeen");function vr(t){
let[e,n,...r]=t.split("+"),o=Vo(r.join("+"));h(e&&!ra.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return we(s),h(L(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(vr,"readWitness");function Er(t,e,n,r,o){
if(t){h(t.origin==="juno/"+e,"a checkpoint of another ledger"),h(n.index<=t.size,"an entry that witn\
esses have not seen");let c=dr(L("\0",n.hash),n.index-1n,t.size,t.path);h(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];h(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(x=>x.name===
c&&x.id===M(u.subarray(0,4)));if(!f||s.has(f.key))continue;let d=BigInt("0x"+M(u.subarray(4,12)).padStart(
1,"0")),l=C(`cosignature/v1
time ${d}
${t.text}`),p=u.length===76&&d<=253402300799n;h(p&&$t(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(d)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Er,"checkSeen");function Or(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);h(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;h(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return h(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(Or,"checkKnown");var rf=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
of=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,sf=`
  account_changes account_statement accounts accounts_history assertions balance
  balance_sheet balance_sheet_by balances commands currencies diffs entry_references events
  guards import_links imports income_statement income_statement_by journal journal_tags keys
  log modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g);function af(t){let e=a(u=>t[u]??"","at"),n=[],r=[],o=[{owner:"",
selects:!1}],[s,i]=[0,0];t.forEach((u,f)=>{let[d,l]=[o.at(-1),e(f-1)];if([".",":","@","#"].includes(
l)&&u!=="("&&u!==")")return;let p=u==="from"&&d.selects&&l!=="distinct";if(u==="as")i=l===")"?s-1:f-
1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),selects:!1});let m=e(i).replace(
/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(m)}else u==="("?(o.push({owner:d.
owner,selects:!1}),s=f):u===")"&&o.length>1?o.pop():u==="select"?d.selects=!0:u==="balance"&&e(f+1)===
"("&&["select",","].includes(l)?r.push([d.owner,"balance("]):(p||u==="join"||u==="table")&&r.push([d.
owner,e(f+1)+(e(f+2)==="("?"(":"")])});let c=new Set([""]);for(let[u,f]of r.reverse())c.has(u)&&c.add(
f);return{own:n,used:c}}a(af,"outline");function cf(t,e){let n=a(r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(
o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&sf.some(n)}a(cf,"readsLedger");function oa(t,e){
let n=t.match(rf)??[],r=n.filter(d=>!/^(?:--|\/\*|[`[\]])/.test(d)).map(d=>d.toLowerCase()),o=r[0]===
"explain"||n.some(d=>of.test(d)),{scope:s,timezone:i="UTC"}=e,{own:c,used:u}=af(r),f=[];return s&&f.
push(`not proven: anything about accounts outside the scope ${JSON.stringify(s)}; the statement was \
answered as if they did not exist`),(o||!cf(c,u))&&f.push("not proven: that the rows say anything ab\
out the ledger; the statement does not plainly read one of its tables"),c.length&&f.push(`not proven\
: that these are tables of the ledger, since the statement defines them itself: ${JSON.stringify(c.join(
", "))}`),i!=="UTC"&&!i.includes("@")&&f.push("not proven: which version of the time zone data the n\
odes used"),f}a(oa,"queryLimits");var Yo=["any","integer","text","amount","real","bytes","boolean","index","time"],uf=Yo.slice(1,6),ff={
any:"text",index:"integer",time:"text"};function Ar(t){return h(Yo.includes(t),"an unknown type"),Uint8Array.
of(Yo.indexOf(t))}a(Ar,"typeByte");function pn(t){return h(typeof t=="string","a text that is not a \
string"),de(C(t))}a(pn,"textBytes");function df(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(df,"realText");function hf(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(B(t.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),h(t!=="NaN"&&df(Number(t))===t,"a value th\
at is not of type real")),e}a(hf,"realBytes");function lf(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return h(n,`a value that is not of type ${t}`),BigInt(e)}a(lf,"integerOf");function sa(t){return h(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(sa,"truth");function Zo(t,e){
h(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Ar(t);return t===
"text"||t==="amount"?k(n,pn(e)):t==="bytes"?k(n,de(B(e))):t==="real"?k(n,hf(e)):t==="boolean"?k(n,K(
sa(e),1)):k(n,K(BigInt.asUintN(64,lf(t,e)),8))}a(Zo,"valueBytes");var Xo=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function ia(t){if(Xo(t)==='["type","value"]')return Zo(t.type,t.value);h(
Xo(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=B(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return h(M(C(n))!==t.hex,"UTF-8 in hexadecimal digits"),k(Ar(t.type),
de(e))}a(ia,"typedBytes");function aa({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);h(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Xo(e)==='["type"\
]';return k(pn(t??""),r?Uint8Array.of(0):ia(e))}a(aa,"argumentBytes");function ca(t,e){let n=ff[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Zo("integer",String(
sa(e))):Zo(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return h(uf.includes(e.type)&&!o,"a cell with a type that it cannot have"),ia(e)}a(ca,"cellBy\
tes");var Tr="juno query receipt 1",pf=18,gf=1e6,ua=["dialect","timezone","quotients","parameters","user",
"database","scope"],Jo=/^[ \t\r\n]*set/i,mf="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Qo(t){try{let e=typeof t=="string"?C(t):t;return e.length>32<<20?!1:ln(e,!0).format.
startsWith(Tr.slice(0,-1))}catch{return!1}}a(Qo,"isQueryReceipt");function yf(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return h(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(yf,"readReadin\
g");function wf({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>ua.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);h(s&&Object.entries(e).every(o),"a bad setting"),h(typeof t=="string"&&!Jo.
test(t),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=ua.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=Ct.create().update(C("juno1/typed-query"));return c.update(pn(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(W(0)).update(K(r,8)).update(W(n.length)),n.forEach(u=>c.update(aa(u))),M(c.digest())}a(
wf,"questionHash");function xf({columns:t,rows:e}){h(t.length&&e.length*t.length<=gf,"no columns, or\
 too many cells");let n=Ct.create().update(C("juno1/rows")).update(W(t.length));return t.forEach(({name:r,
type:o})=>n.update(pn(r)).update(Ar(o))),e.forEach(r=>{h(Array.isArray(r)&&r.length===t.length,"a ro\
w of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(ca(t[s].type,o)))}),M(n.update(
Uint8Array.of(0)).update(K(e.length,8)).digest())}a(xf,"rowsHash");function bf(t){Et(t.format,"juno \
query receipt",1),h(t.format===Tr,`this program knows the format "${Tr}"`),h(t.epochs.length<=4096&&
t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;h(typeof e==
"bigint","an index that is no number");let r=$(B(t.position.header),pt);return{words:t,genesis:$(B(t.
genesis),Te),ends:t.epochs.map(o=>({before:M(B(o.previous_hash,32)),entry:$(B(o.entry),_e),certificate:$(
B(o.certificate),qe)})),header:r,asked:wf(t.query),at:{index:e,hash:ee(M(B(n,32)),e,r)},answer:xf(t),
readings:t.readings.map(o=>$(B(o.bytes),yf)),seen:t.witnessed===void 0?void 0:br(t.witnessed)}}a(bf,
"readParts");function vf(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,f]=[gt(t.header.term),Ne(t.header.time)];return{format:Tr,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:e.rows,
position:{...t.at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((d,l)=>({node:`nod\
e${d.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:d,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:d,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(vf,"inWords");function Ef(t){h(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=ln(t,!0),n=bf(e);return h(se(e)===se(vf(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof z?e:new z(`this is no query receipt\
: ${e}`)}}a(Ef,"readQueryReceipt");function Of(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
h(be(o.term)===e.epoch,`${s} signed in another epoch`),h(o.key===V(i),`a signature under a key that \
is not that of ${s}`),xe(i,pf,t.genesis.ledger,o.body,o.signature,s),h(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),h(he(o.at,t.at),`${s} signed another position`),h(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return h(n.length>e.faulty,`the result has ${r} that it needs`),n}a(Of,"checkRe\
adings");function gn(t,e,n=[],r=n.length,o,s){let i=Ef(typeof t=="string"?C(t):t),{query:c,columns:u,
rows:f,position:d}=i.words,[l,{index:p,hash:m}]=[i.genesis.ledger,i.at],x=lr(i.genesis,o,e),g=mt(i.genesis,
i.ends);h(p>=c.at,"a position before the entry that was asked for");let w=p>1n||d.previous_hash===i.
genesis.origin;h(w,"a first entry that follows no genesis"),h(i.header.time>=et(g,i.header.term,i.at).
time,"an entry older than its epoch");let[T,y]=[g.at(-1).members,Ne(i.header.time)],O=Of(i,T),E=Er(i.
seen,l,i.at,n.map(vr),r),v={ledger:l,epochs:g,index:p,term:i.header.term,chain:[m],committedIn:le},b=[
`proven: that is the result at entry ${p} of ${y} in ledger ${l}`,`because ${O.length} of the ${T.voters.
size} voters of epoch ${T.epoch} signed that, and it takes ${T.faulty+1}: ${O.join(", ")}`,`proven: \
the chain hash of entry ${p} is ${m}`,...oa(c.sql,c.settings),...Or(v,s),...E.map(S=>`${S}; witnesse\
s check the entry, and not the rows`),...pr(v,x,e),`assumed: at most ${T.faulty} of those ${T.voters.
size} voters lie`,mf,"not proven: that later entries have not changed the result"];return e||b.push(
"not proven: that this is the ledger you mean; compare its hash"),{ledger:l,...c,index:p,hash:m,time:y,
columns:u,rows:f,proven:b.map(ke)}}a(gn,"verifyQuery");function fa(t){let e=a(r=>ke(se(r)),"json"),n={
dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settin\
gs ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length}\
 ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(fa,"querySentenc\
es");var tt=class extends z{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function Af(t){let{status:e,code:n,value:r,message:o}=t,s=k(K(["ok","refused"].indexOf(e)+1,1),Rr(
n),Rr(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(h(c>0n&&c<=le,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=k(s,W(c),Rr(t.at??""),B(t.effects,
32))),s=k(K(c?2:1,1),s,Rr(o)),{...$(s,ir),status:e,words:i}}a(Af,"readClaimed");function Rr(t){return h(
typeof t=="string","a field of the result that is not a string"),de(C(t))}a(Rr,"text");function Tf(t,e){
switch(Oe[t]){case"command":return $(e,ue);case"batch":return $(e,Je);case"key":return $(e,sn)}}a(Tf,
"readSigned");function Rf(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=$(B(t.entry.bytes),_e),
i=a(c=>({before:mn(c.previous_hash),entry:$(B(c.entry),_e),certificate:$(B(c.certificate),qe)}),"rea\
dEnd");return h(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:mn(
t.entry.previous_hash),signed:Tf(s.type,s.payload),signer:t.signer===void 0?void 0:mn(t.signer),cosigners:(t.
cosigners??[]).map(mn),head:e&&$(B(e.head),Je),path:(e?.path??[]).map(mn),result:t.result&&Af(t.result),
answers:n.map(c=>$(B(c.bytes),Mo)),links:r.map(c=>$(B(c),pt)),certificate:$(B(o.bytes),qe),ends:t.epochs.
map(i),genesis:$(B(t.genesis),Te),seen:t.witnessed===void 0?void 0:br(t.witnessed)}}a(Rf,"readParts");
function mn(t){return B(t,32),t}a(mn,"hex32");var da=a(t=>t.length?t:void 0,"unlessEmpty");function kf(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===te){let{key:d,request:l,expires:p,language:m,
text:x}=o;i={key:d,request:l,expires:p,language:m,text:x},i={...i,gas:o.gas||void 0,cosigners:da(o.cosigners)}}
let c=s&&o?.kind===te?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(d=>`node${d.node}`);return{format:`juno receipt ${o?.kind===te&&o.deal?3:t.seen?
2:1}`,cluster:t.genesis.ledger,entry:{index:n.index,hash:ee(t.before,n.index,n),term:gt(n.term),time:Ne(
n.time),type:Oe[n.type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.
signer,cosigners:da(t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((d,l)=>({node:`\
node${d.node}`,bytes:e.answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:gt(r.term),
nodes:f,bytes:e.certificate.bytes},epochs:t.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:m,certificate:x}=e.
epochs[l];return{index:d.index,previous_hash:p,entry:m,certificate:x}}),genesis:e.genesis,witnessed:t.
seen&&{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(kf,"inWords");function es(t){h(t.
length<=32<<20,"a receipt of more than 32 MiB");try{let e=ln(t);Et(e.format,"juno receipt",3);let n=Rf(
e);return h(se(e)===se(kf(n,e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof
z?e:new z(`this is no receipt: ${e}`)}}a(es,"readReceipt");function nt(t,e,n=[],r=n.length,o,s){if(Qo(
t))return fa(gn(t,e,n,r,o,s));let i=es(typeof t=="string"?C(t):t),{entry:c,certificate:u,links:f}=i,
d=i.genesis.ledger,l=lr(i.genesis,o,e),p=mt(i.genesis,i.ends),{members:m,voted:x}=fr(un(i.genesis,u.
term),p,u);h(c.index>1n||i.before===i.genesis.origin,"a first entry that follows no genesis");let g={
index:c.index,hash:ee(i.before,c.index,c)};et(p,c.term,g);let w=[g.hash];if(he(g,u.at))h(!f.length,"\
links that lead nowhere");else{let S=g;for(let D of f){let P=S.index+1n;S={index:P,hash:ee(S.hash,P,
D)},et(p,D.term,S),w.push(S.hash)}let U=S.index+1n===u.at.index&&S.hash===u.before;h(U,"a chain that\
 does not lead to the certificate"),an([c,...f,u.first]),w.push(u.at.hash)}let T=`entry ${c.index} (${Oe[c.
type]}) of ${Ne(c.time)}`,y=Sf(i),{result:O,problem:E}=$f(i,g,p.at(-1).members),v={ledger:d,epochs:p,
index:c.index,term:c.term,chain:w,committedIn:u.term},b=[`proven: ${T} is in ledger ${d}`,`proven: i\
ts chain hash is ${g.hash}, and with it everything before it`,x.length?`because ${x.length} of the ${m.
voters.size} voters of epoch ${m.epoch} signed that entry ${u.at.index} is final: ${x.map(S=>`node${S}`).
join(", ")}`:`because the chain leads to the recovery at index ${u.at.index}, which the ledger's id \
covers; no voter attests that entry`,...y,...O,...Er(i.seen,d,g,n.map(vr),r),...Or(v,s),...pr(v,l,e),
`assumed: at most ${m.faulty} of those ${m.voters.size} voters lie`,n.length?na:cr];if(e||b.push("no\
t proven: that this is the ledger you mean; compare its hash"),E)throw new tt(E,b.map(ke));return b.
map(ke)}a(nt,"verify");function ha(t,e){let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`p\
roven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that i\
s; the genesis does not know it, the voters accepted it"}a(ha,"owner");function Sf(t){let{signed:e,signer:n,
head:r}=t,o=un(t.genesis,t.entry.term);if(!e)return h(!n&&!t.cosigners.length&&!r,"a signer, of an e\
ntry that has none"),[];let s=e;if(e.kind===te&&e.form===1){h(r&&r.key===e.key,"a command of a batch\
, without the head of its batch");let f=e.request-r.first;h(f>=0n&&f<r.count,"a command that is not \
in its batch");let d=dr(L("\0",t.entry.payload),f,r.count,t.path);h(d===r.root,"a command that is no\
t in its batch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&V(n)===s.key,"the key of\
 somebody who did not sign"),we(n),xe(n,s.kind,o,s.body,s.signature,"the client");let i=e.kind===te?
`request ${e.request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,ha(t,n)],
u=[...t.cosigners];return e.kind===te&&e.cosigners.forEach((f,d)=>{let l=u[0];if(!l||V(l)!==f){c.push(
`not proven: that key ${f} signed it, which it names`);return}we(l),xe(l,te,o,e.cosigned,e.cosignatures[d],
"a cosigner"),c.push(`proven: key ${f} signed it too`,ha(t,l)),u.shift()}),h(!u.length,"a key of no \
cosigner"),c}a(Sf,"checkSigner");function $f(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return h(
!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===te?"; the \
receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","term-start"].
includes(Oe[t.entry.type]??"")&&o.words.gas;h(i||r&&r.kind!==ht,"a result of an entry that has none");
let c=r&&r.kind!==ht?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.name??s[0]?.
client,f=new Set;for(let g of s){let[w,T]=[`node${g.node}`,n.voters.get(g.node)],y=g.client===u&&g.request===
c&&he(g.at,e);h(y&&g.command===t.entry.payloadHash,"an answer about something else"),h(g.result.hash===
o.hash,"an answer with another result"),h(T&&!f.has(g.node),`an answer of ${w}, who is no voter or a\
nswered twice`),h(g.key===V(T),`an answer under a key that is not that of ${w}`),xe(T,Di,t.genesis.ledger,
g.body,g.signature,w),f.add(g.node)}let d=s.some(g=>g.result.message===o.message);if(h(d||!s.length,
"a message that is not that of any answer"),f.size<=n.faulty){let g=`it has ${f.size} of the ${n.faulty+
1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${g}; the ent\
ry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].filter(Boolean).join(
" "),m=`${f.size}, it takes ${n.faulty+1}`,x=`voters of epoch ${n.epoch} who signed that`;return{result:[
`proven: its result is ${p}; ${x}: ${m}`]}}a($f,"checkResult");var ts=2n**52n,yn=a(()=>BigInt("0x"+M(Po(8))),"random64"),kr=a(()=>ts+yn()%ts,"newCallTag"),Sr=a(()=>M(
Po(16)),"newIdempotencyKey");function wn(t){try{let{expires:e,request:n}=$(t,ue);return e/ts===1n?n:
void 0}catch(e){if(e instanceof z)return;throw e}}a(wn,"taggedRequest");async function $r(t,e,n){let o=hn(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new oe(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a($r,"findRequest");async function Bf(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===L("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await $r(t,
e.client,n))}a(Bf,"isOwn");var _f=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).
includes("too old"),"isTooOld");async function la(t,e,n){let[r,o]=[Pt(e),wn(e)],s=await t.ask("/v1/c\
ommands?confirm=1",{command:r}).catch(c=>{if(!o||!(c instanceof F)||c.status!==409)throw c;if(!_f(c))
return;let u=new $e(`409: the gateway says that request ${o} is too old, which cannot be verified: c\
heck that the command is not in the log before you send it again`);throw u.details=c.details,u}),i=s?.
payload_hash===L("",e);delete s?.payload_hash;try{if(s&&(!o||i||await Bf(t,s,o,e)))return{...s,command:r};
await n()}catch(c){let u=`the outcome of request ${o} cannot be confirmed: ${c}`;throw new oe(u,{cause:c})}
throw new He(`409: request ${o} is that of another command`)}a(la,"submitOnce");async function Br(t,e,n,r){
for(let o=0;;)try{return await t()}catch(s){let i=s instanceof F&&!(s instanceof oe);if(s instanceof
He||s instanceof $e||i&&!o)throw s;if(i||!await e.backOff(s,++o,r))throw n(s)}}a(Br,"untilKnown");async function wt(t,e,n){let{text:r}=await t.send(`/v1/entries/${n}/receipt`),o=es(C(r));return h(o.
genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`the \
receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(wt,"fetchReceipt");function pa({entry:t,
signed:e},n){if(wn(n)||e?.kind!==te)return t.payloadHash===L("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=$(n,ue);return r(e)===r(o)&&e.text===o.text}a(pa,
"isOfPayload");async function Nf(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===te&&s.request-
o.first===BigInt(r);h(c,`entry ${i.index} is not command ${r} of a batch`);let u=await wt(t,e,Number(
i.index)-r);return nt(u.text,e),u.r}a(Nf,"firstOfBatch");async function Pf(t,e,n,r){let[o,s]=[dn(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!pa(n,o)){h(r.replayed,i);let c=await $r(
t,r.client,$(o,ue).request),{text:u,r:f}=await wt(t,e,c);nt(u,e),h(pa(f,o)&&f.result&&!f.result.words.
gas,i),h(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a(Pf,"checkSent");async function ga(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&$(dn(r.command),ue).form===1?await Nf(t,e,n,s):n;if(await Pf(t,
e,c,r),!n.result)return;let{status:u,code:f,value:d}=n.result,l=f===(r.code??"")&&d===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");h(l&&p,`entry ${o} has another result`)}a(ga,"checkOutco\
me");async function ma(t,e,n){let r=$(n,ue),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await $r(t,
o,r.request),{text:i,r:c}=await wt(t,e,s),{answers:u}=c;try{nt(i,e)}catch(p){if(!(p instanceof tt))throw p;
u=[]}let{signed:f}=c;if(h(f?.kind===te,`entry ${s} is not a command`),h(f.request===r.request,`entry\
 ${s} has another request number`),h(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let d=a(p=>c.genesis.clients.find(m=>V(m.key)===p)?.name,"owner"),l=u[0]?.client??
d(f.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(ma,"proveTaken");var ya=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,If=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Cf={n:`
`,r:"\r",t:"	"},Uf=["Do","Post","Reverse","Capture","Adjust","Void"],bn={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Pe=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Cf[r]??r),"unquote");function wa(t){let e=t.match(ya)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(wa,"hasIdempotencyKey");function xa(t){let[,e,n=t]=If.exec(t)??[];
return e?Pe(e):n}a(xa,"withoutIdempotencyKey");function ba(t,e,n,r){let o=0;for(let s of Nr(t,r)){if(s.
verb==="Do")return!0;if(bn[s.verb])continue;let i=e[o++];if(!i||!Aa(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(ba,"journalMatches");function va(t,e,n){let r=0;for(let o of Nr(t,n)){let{verb:s,
target:i,header:c,runs:u}=o;if(u)return!0;let f=bn[s],d=_r(o,e[r]?.actor),l={event:f,reference:i??c.
reference,actor:d};if(f&&se({...e[r++]})!==se(l))return!1}return r===e.length}a(va,"pendingMatches");
function _r(t,e){return(t.verb==="Reverse"||t.hasIndex)&&!t.hasOf?e:t.of}a(_r,"expectedActor");function Ea(t,e){
let n={...t[0],memo:void 0,postings:void 0};return t.length===1&&se(n)===se({date:e})}a(Ea,"isPlainE\
ntry");function Oa({journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[
r]=t;if(e||t.length!==1||!r?.captures||!r.captures_actor)return!1;let o=Ta("Capture",r.captures,r.captures_actor);
o.header.reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return xn(s("debit"),
s("credit"),"currency")&&Aa(o,r,n)}a(Oa,"isDeadlineStep");function Aa(t,e,n){let r={date:n,...t.header},
{tags:o}=t;return t.verb==="Reverse"&&(r.reverses=t.target??e.reverses),t.verb==="Capture"&&([r.captures,
r.captures_actor]=[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].
filter(([,i])=>i)),o.length&&(r.tags=Object.fromEntries(o)),se({...e,postings:void 0})===se(r)&&Mf(t,
e.postings)}a(Aa,"entryMatches");function Mf({verb:t,amount:e,postings:n},r){if(e){let s=["debit","c\
redit"].map(i=>({...e,side:i,account:""}));return xn(r,s,"side","currency")}if(!n.length)return!0;if(t!==
"Post")return xn(r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Me(s.amount)}));return se(
o)===se(n)}a(Mf,"postingsMatch");function xn(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){
let i=JSON.stringify(n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[f="",d="1"]=Me(s.amount).split("%"),[l="",
p=""]=f.split("."),[m,x]=[BigInt(l+p),BigInt(d)*10n**BigInt(p.length)];r.set(i,[c*x+(o<t.length?m:-m)*
u,u*x])}return[...r.values()].every(([o])=>o===0n)}a(xn,"sameTotals");function Ta(t,e,n){return{verb:t,
target:e,of:n,header:{},tags:[],postings:[]}}a(Ta,"newStatement");function*Nr(t,e){let n=t.matchAll(
ya),r=a(()=>n.next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!Uf.includes(o))continue;let s=o===
"Do"||o==="Post"?"":r(),i=s.startsWith('"')?Pe(s):void 0,c=Ta(o,i,e);for(let u=r();!c.runs&&!["",";",
"}"].includes(u);u=r())Hf(c,u,r);yield c}}a(Nr,"readStatements");function Hf(t,e,n){if(e==="run"&&(t.
runs=!0),e==="force"&&(t.force=!0),e==="pending"&&(t.verb=e),e==="of"&&([t.of,t.hasOf]=[Pe(n()),!0]),
e==="index"&&(t.hasIndex=!0),e==="date"&&(t.header.date=n()),e==="ref"&&(t.header.reference=Pe(n())),
e==="memo"&&(t.header.memo=Pe(n())||void 0),e==="tag"&&t.tags.push([Pe(n()),Pe(n())]),e==="amount"&&
(t.amount={amount:n(),currency:n()}),e==="debit"||e==="credit"){let[r,o,s]=[Pe(n()),Me(n()),n()];t.postings.
push({account:r,side:e,amount:o,currency:s})}}a(Hf,"readClause");var vn=63,os="the deal's deadline has passed, but it can execute while deadlines are held";function ss(t){
if(typeof t=="string")return t;let e=Ft(t);if(e.length===1)return e[0].text;if(!qn(e))throw new RangeError(
"a deal is one Group: at most 65,000 bytes, no groups");return Gt(e).text}a(ss,"dealText");function Sa(t){
let e=[{}],n=/"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]/gs,r=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;for(let o=0,
s=0,i="";;){let c=Object.assign(s?r:n,{lastIndex:o}),u=c.exec(t)?.[0];if(!u)return e;let f=e.at(-1),
d="Do"in f&&i!=="id"?"Do":i;!s&&"{;".includes(u)?e.push({}):u[0]!=='"'?f[u]??="":/^[a-z]/i.test(d)&&
(f[d]=Pe(u)),[o,i]=[c.lastIndex,i==="Reverse"?"":u],s+=+(u==="(")-+(u===")")}}a(Sa,"statementsOf");var is=a(
(t,e)=>Sa(t).find(n=>n[e])?.[e],"firstClause");function ns(t){let e=Se(t)===3&&is(t,"ref");if(e)return e;
throw new RangeError('a deal needs a reference: write Post ref "NAME" \u2026, or Group ref "NAME" { \u2026 }')}
a(ns,"dealReference");var Ir=a(t=>console.warn(`juno: ${t}`),"warn"),$a=a(t=>t-Tt<Date.now(),"isLate");
function*Ra(t,e){for(let n of Sa(t))n.Open&&!n.owner?yield`the sender will own the account ${J(n.Open)}`:
n.Do?.trimStart().startsWith("CreateAccount")?yield`the sender will own the account of ${J(n.Do)}`:"\
pending"in n&&!n.holder&&(yield`the sender will be the holder of ${J(n.ref??"")}, and can capture an\
y part of it, also after the deal's deadline`);is(t,"id")||(yield"the deal has no id: no cosigner ca\
n withdraw it, and it executes twice if two parties propose it"),Vt(e+1n)?$a(e)&&(yield os):yield"th\
e deal has no deadline"}a(Ra,"dealWarnings");function Ba(t){/^\s*Group\s+ref\s*"(?:[^"\\]|\\.)*"\s*\{\s*\}/.
test(t)&&Ir("an empty group ends no deal that another client has proposed; a cosigner uses withdrawD\
eal")}a(Ba,"warnOfEmptyGroup");var _a=a((t="")=>({reference:`withdrawn:${L("",C(t)).slice(0,40)}`,body:`\
{ Do id ${J(t)} "(do unit)" }`}),"idWithdrawal");async function jf(t,e){let n=a(async(x,...g)=>(await t.
run(`SELECT ${x} LIMIT 1`,g)).rows[0]?.[0],"cell"),[r,o]=["subject FROM keys WHERE key_id = ?","vali\
d_to_index IS NULL"],s="1 FROM entry_references WHERE reference = ?",i="1 FROM settings WHERE name =\
 'deadlines_held_at'",c="item FROM trial WHERE command = ? AND signers = ? AND what = 'code'",u=`min\
(subject) FROM keys WHERE role IN ('client', 'operator') AND ${o}`,f=await n(r,e.sender.key);if(!f&&
!e.id)return"unknown";let d=e.warnings.includes(os)&&!await n(i)?"expired":"open";for(let x of[e.sender,
...e.cosigners])await n(`${r} AND NOT (${o})`,x.key)&&(d="revoked");let{reference:l,body:p}=_a(e.id);
if(e.id&&await n(c,`Group ${p}`,await n(u))==="E-ID"&&(await n("1 FROM transfers WHERE payment_id = \
?",e.id)?d="paid":await n(s,l)?d="withdrawn":d=f?"superseded":"unknown"),!f||!await n(`${s} AND acto\
r = ?`,e.reference,f))return d;if(!await n(c,e.text,f))return"executed";let m=await n(c,`Group ref ${J(
e.reference)} { }`,f);return d==="paid"?d:m?"superseded":"withdrawn"}a(jf,"dealState");function as(t){
try{let e=$(t,ue);return e.cosigners.length&&e.expires===1n&&Vt(e.request)?e:void 0}catch(e){if(e instanceof
z)return;throw e}}a(as,"readProposal");function Pr(t){if(!(t instanceof Uint8Array))throw new TypeError(
"want the bytes of a deal's file");let e=as(t);return h(e,"the file holds no deal: it is damaged, or\
 a command with a request number"),e}a(Pr,"wantProposal");var rs=a(t=>k(t,C("deal")),"proposed"),ka=a(
t=>t.some(Boolean),"isSigned"),Cr=class{constructor(e,n,r){this.gateway=e;this.genesis=n;this.key=r}gateway;genesis;key;static{
a(this,"Dealer")}get signer(){if(!this.key)throw new TypeError("a deal has to be signed: open the le\
dger with a key");return this.key}sign(e){return lt(this.signer,te,this.genesis.ledger,e)}async findKey(e,n){
let r=`SELECT subject, public_key FROM keys WHERE role IN ('client', 'operator') AND ${e} = ? ORDER \
BY valid_to_index IS NOT NULL, key_id LIMIT 1`,[o]=(await this.gateway.run(r,[n])).rows;return o?{name:String(
o[0]),key:String(o[1])}:this.genesis.clients.find(s=>n===(e==="subject"?s.name:V(s.key)))}async keyOf(e){
if(/^[0-9a-f]{16}$/.test(e))return e;let n=await this.findKey("subject",e);if(n)return V(n.key);throw new RangeError(
`no client "${e}" is visible; a limited sender gives the key id`)}altered(e){let{ledger:n}=this.genesis;
return`bad signature of key ${e}: the deal was altered, or is for another ledger than ${n}`}async party(e,n,r){
let o=await this.findKey("key_id",e);if(o&&r){let s=rr(te,this.genesis.ledger,n);h($t(o.key,s,r),this.
altered(e))}return{key:e,client:o?.name,signed:!!r}}async own(e){let[n,{id:r}]=[Pr(e),this.signer];if(n.
key!==r){let o=`the deal's state is ${(await this.read(e)).state}`;throw new z(`the sender of the de\
al is key ${n.key}, not ${r}; ${o}`)}return h(M(n.signature)===M(this.sign(rs(n.cosigned))),this.altered(
r)),n}async propose(e,{cosigners:n,until:r}){if(!Array.isArray(n)||n.some(f=>typeof f!="string"))throw new TypeError(
"cosigners is a list of client names or key ids");if(ns(e),C(e).length>65536)throw new RangeError("t\
he text of a deal has at most 64 KiB");let[o,{id:s}]=[Tt+BigInt(Date.parse(Ot(r))),this.signer],i=(await Promise.
all(n.map(f=>this.keyOf(f)))).sort();if(!i.length||i.length>vn||new Set([s,...i]).size<=i.length)throw new RangeError(
`want 1 to ${vn} different cosigners besides the sender`);let c=k(W(i.length),B(i.join(""))),u=Yt(s,
o,1n,k(W(3),de(C(e)),W(0),c));for(let f of Ra(e,o))Ir(f);return k(u,this.sign(rs(u)),new Uint8Array(
64*i.length))}async read(e){let n=await this.terms(e);try{n.state=await jf(this.gateway,n)}catch(r){
if(!(r instanceof F)||r instanceof oe)throw r}return n}async terms(e){let n=Pr(e),r=a((o,s)=>this.party(
n.cosigners[s],n.cosigned,ka(o)?o:void 0),"cosigner");return{ledger:this.genesis.ledger,sender:await this.
party(n.key,rs(n.cosigned),n.signature),cosigners:await Promise.all(n.cosignatures.map(r)),text:n.text,
reference:ns(n.text),until:new Date(Number(n.request-Tt)),gas:Number(n.gas),id:is(n.text,"id"),warnings:[
...Ra(n.text,n.request)],state:"unknown"}}async cosign(e,n){let[r,{id:o}]=[Pr(e),this.signer],{text:s,
warnings:i}=await this.terms(e);return h(s===n,`the deal has another text than the agreed one: ${s}`),
h(r.cosigners.includes(o),`the sender has not named key ${o} as a cosigner`),i.forEach(Ir),r.cosignatures[r.
cosigners.indexOf(o)]=this.sign(r.cosigned),k(r.cosigned,r.signature,...r.cosignatures)}async numbered(e,n){
let r=await this.own(e),o=r.cosigners.filter((i,c)=>!ka(r.cosignatures[c]));h(!o.length,`the deal is\
 not signed yet by ${o.join(", ")}`),$a(r.request)&&Ir(os);let s=Yt(r.key,n,r.request,r.terms);return k(
s,this.sign(k(s,...r.cosignatures)),...r.cosignatures)}async withdrawal(e){if(!Pr(e).cosigners.includes(
this.signer.id))return`Group ref ${J(ns((await this.own(e)).text))} { }`;let{id:n,sender:r}=await this.
terms(e);h(n,`not withdrawn: the sender of the deal is key ${r.key}, and without an id only the send\
er can withdraw it; ask for that, or rotate your key`);let{reference:s,body:i}=_a(n);return`Group re\
f ${J(s)} ${i}`}};var Na={...bn,Capture:"captured"};function Pa(t){let e=t.time.slice(0,10),n=t.journal?.map(r=>{let o=!t.
command&&r.date<e?e:r.date;return{...r,date:o,force:void 0,reverses_actor:void 0}});return{...t,journal:n,
pending_changes:void 0}}a(Pa,"withoutAdditions");function Ia(t,e){let[n,r]=[t.journal??[],t.pending_changes??
[]];if(e?.language!==3){let c=(t.pending??[]).map(f=>["expired",f.reference,f.actor]);return e||c.push(
...n.map(f=>["captured",f.captures,f.captures_actor])),n.every(f=>!("force"in f||"reverses_actor"in f))&&
Ca(r.map(Ua),c)}if(!n.length&&!t.pending)return!r.length;let{client:o}=t.command,[s,i]=[0,0];for(let c of Nr(
e.text,o)){if(c.runs||c.verb==="Do")return!0;if(!bn[c.verb]&&!Df(c,n[s++],o)||Na[c.verb]&&!Lf(c,r[i++]))
return!1}return i===r.length}a(Ia,"additionsMatch");var Ca=a((t,e)=>JSON.stringify(t)===JSON.stringify(
e),"same"),Ua=a(t=>[t.event.replace("failed","expired"),t.reference,t.actor],"nameOf");function Df(t,e,n){
let r=e?.reverses_actor??n,o=t.verb==="Reverse"?_r(t,r):n;return e?.force===t.force&&r===o}a(Df,"add\
edFieldsMatch");function Lf(t,e){let{verb:n,target:r=t.header.reference,postings:o}=t,s=_r(t,e?.actor);
return!e||!Ca(Ua(e),[Na[n],r,s])?!1:n!=="pending"?!0:e.postings.every(c=>c.delta===c.amount)&&xn(e.postings,
o,"account","side","currency")}a(Lf,"changeMatches");async function*Ma(t,e,n,r,o){let s=Number(n),i=`follow=1&payload=1${r?"&journal=all":""}${o?"&pendin\
g=all":""}`;for(let c=s===1?e:void 0;;){let u=1e3;try{let{url:f,response:d}=await t.open(`/v1/entrie\
s?from=${s}&${i}`);if(r&&d.headers.get("Juno-Journal")!=="all")throw await d.body.cancel(),new z("th\
e gateway has postings of journal commands only: upgrade it");if(o&&d.headers.get("Juno-Pending")!==
"all")throw await d.body.cancel(),new z("the gateway has no pending_changes: upgrade it and the node\
s");for await(let l of Kf(d,t,f)){let p=cs(s,()=>qf(JSON.parse(l),s,c)),x=p.payload===void 0&&p.type===
"command"?(await wt(t,e,s)).r:void 0,g=cs(s,()=>Ff(p,x?.entry.payload));try{cs(s,()=>{Gf(o?Pa(p):p,r,
g);let w=o?Ia(p,g):!p.pending_changes;h(w,`the content of entry ${s} was altered`)})}catch(w){throw await Ms(
t,s),w}[c,s]=[p.hash,s+1],yield p}}catch(f){if(!De(f))throw f;u=Math.min(Math.max(Nt(f),u),Wo)}await t.
limit.pause(u)}}a(Ma,"followLog");function cs(t,e){try{return e()}catch(n){throw n instanceof z?n:new z(
`entry ${t} is malformed: ${n}`)}}a(cs,"refuseMalformed");function qf(t,e,n=t.prev_hash){h(t.index===
e,`entry ${e} was left out`);let r=(t.prev_hash??(e===1&&n))===n;h(r,`entry ${e} does not follow the\
 one before it`),B(n,32),B(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,
BigInt(Date.parse(t.time))],u={term:i,time:c,type:Oe.indexOf(t.type),payloadHash:t.payload_hash};for(let l=Oe.
length;u.type<0&&l<256;l++)if(t.hash===ee(n,BigInt(e),{...u,type:l}))throw new Ue(`the type of entry\
 ${e}`);let f=t.term===gt(i)&&t.time===Ne(c),d=t.hash===ee(n,BigInt(e),u);return h(f&&d,`entry ${e} \
was altered`),t}a(qf,"checkLink");function Ff(t,e){let n=`the content of entry ${t.index} was altere\
d`,r=t.payload===void 0?e:B(t.payload);if(h(!r||L("",r)===t.payload_hash,n),t.type==="key"&&delete t.
command,t.type!=="command"){h(!t.command,n);return}let[o,s]=[$(r,ue),t.command];return h(s.key===o.key&&
BigInt(s.request)===o.request,n),(s.text??"")!==o.text&&(h(o.language===3&&wa(o.text),n),s.text=xa(o.
text)),o}a(Ff,"checkContent");function Gf(t,e,n){let r=`the content of entry ${t.index} was altered`,
o=t.time.slice(0,10);if(t.type==="noop"||t.type==="term-start")return h(Oa(t,o),r);if(!n)return h(!t.
journal&&!t.pending,r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="applied";h(c&&
va(n.text,t.pending,s.client),r)}if(!t.journal)return;let i=n.language===3?ba(n.text,t.journal,o,s.client):
e&&Ea(t.journal,o);h(i&&s.status==="applied",r)}a(Gf,"checkMovements");async function*Kf(t,e,n){let[
r,o]=[t.body.getReader(),new TextDecoder];try{for(let s="";;){let{done:i,value:c}=await e.failover.readFeed(
n,r.read());if(i)return;let u=(s+o.decode(c,{stream:!0})).split(`
`);s=u.pop(),yield*u.filter(Boolean)}}finally{await r.cancel()}}a(Kf,"lines");var Ha=1e3,us="SELECT kind FROM accounts WHERE name = ? LIMIT 1",ja={sql:a(t=>`SELECT log_index, op,\
 side, amount, currency, balance_after, actor, reference, date, memo, committed_at FROM postings WHE\
RE account = ? AND log_index >= ? ${t}`,"sql"),key:["log_index","op"],fields:"index _ side amount cu\
rrency balance_after client reference date memo committed_at"},Da={sql:a(t=>`SELECT log_index, refer\
ence, side, p.currency, sum(p.amount), p.actor, holder, expires_at FROM pending_postings p JOIN pend\
ing_entries USING (reference, log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= \
? ${t} GROUP BY 1, 2, 3, 4, 6, 7, 8`,"sql"),key:["log_index","reference","side","p.currency"],fields:"\
index reference side currency amount client holder expires_at"};async function fs(t,e,n){let r=await t.
run({sql:us,at:n},[e]);if(r.rows.length)return r;throw jt(404,"E-NOACCT",`there is no account ${JSON.
stringify(e)}`)}a(fs,"requireAccount");async function La(t,e,n){let{rows:r}=await t.run({sql:"SELECT\
 1 FROM currencies WHERE name = ?",at:n},[e]);if(!r.length)throw jt(404,"E-CURRENCY",`there is no cu\
rrency ${JSON.stringify(e)}`)}a(La,"requireCurrency");async function*ds(t,{sql:e,key:n,fields:r},o,s){
We(o,"account");let i=(await fs(t,o,s.at)).head.index,c=r.split(" ");for(let u=[];;){let f=u.length?
`AND (${n}) > (${n.map(()=>"?")})`:"",d={sql:`${e(f)} ORDER BY ${n} LIMIT ${Ha}`,at:i},{rows:l}=await t.
run(d,[o,u[0]??s.start??1,...u]);for(let p of l){let m=Object.fromEntries(c.map((x,g)=>[x,p[g]]));delete m.
_,yield{...m,side:m.side==="D"?"debit":"credit"}}if(l.length<Ha)return;u=l.at(-1).slice(0,n.length)}}
a(ds,"accountRows");function zf(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(zf,"typed");function qa(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(qa,"ratio");
function Wf(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[qa(n),qa(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Wf,"sameArgument");async function Fa(t,e,n,r){
if(Jo.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let{headers:o,text:s}=await t.send("/v1/query/receipt",n),i=o.get("Juno-Warning");i&&console.warn(
`juno: ${i}`);let c=gn(s,e),u=a(w=>w.replace(/^[ \t\r\n]+/,""),"trimmed");h(u(c.sql)===u(n.sql),"the\
 receipt is of another statement");let{dialect:f="juno",timezone:d="",scope:l,...p}=c.settings;h(r||
!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=f===(n.dialect||
"juno")&&d===(n.timezone??"");h(m&&!Object.keys(p).length,"the receipt has other settings"),h(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let x=JSON.parse(JSON.stringify(n.args)).
map(zf),g=x.length===c.args.length&&c.args.every((w,T)=>w.name===void 0&&Wf(x[T],w));return h(g,"the\
 receipt has other arguments"),s}a(Fa,"fetchQueryReceipt");var hs=2,ls=1,Vf=524288,ps=1025,Ga=1n<<22n,Ka=a(t=>t+Ga+yn()%Ga,"farAhead");function za(t,e){let n=L(
"juno1/client-batch",C(t.join(`
`))).slice(0,32);return[so(`Group key ${J(e)} digest "${n}"`,t[0]),...t.slice(1)]}a(za,"keyedTexts");
function Yf(t){let e=t.map(n=>L("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)n.push(
r+1<e.length?L("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(Yf,"rootOf");function Zf(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(Zf,"joinAll");function gs(t,e,n,r,o=hs){
let s=B(t.id),i=k(K(257,2),s),c=W(kr()),u=r.map((p,m)=>k(i,W(n+BigInt(m)),c,K(Se(p),1),de(C(p)))),f=k(
W(n),W(u.length)),d=k(K(o,1),s,f,B(Yf(u))),l=new Uint8Array(o===ls?1:0);return Zf([l,d,lt(t,ht,e,d),
...u.map(de)])}a(gs,"signBatch");function Wa(t,e){let n=[],r=0;for(let o of t.slice(0,Math.min(e,ps-
1))){if(r>Vf||r&&/\b(Do|run)\s*"[^A-Za-z]/.test(o))break;n.push(o),r+=C(o).length}return n}a(Wa,"fir\
stTexts");function Va(t,e){let n=new Ke(t[0]?t:t.subarray(1));return Je(n),Array.from({length:e},()=>n.
sized(524288))}a(Va,"firstCommands");var Ya=a(t=>Va(t,1)[0],"firstCommand");async function Za(t,e){return{
...await Ja(t,"/v1/batches",e),command:Pt(Ya(e))}}a(Za,"submitBatchOnce");async function Xa(t,e,n){let r="\
/v1/batches/each",{outcomes:o}=await Ja(t,r,e);if(o.length!==n)throw new oe(`the gateway has ${o.length}\
 outcomes for ${n} commands`);let s=o.findIndex(({code:c},u)=>u>0&&c==="E-BATCH");return Va(e,s<0?n:
s).map((c,u)=>({...o[u],command:Pt(c)}))}a(Xa,"submitEachOnce");async function Ja(t,e,n){try{return await t.
ask(e,{batch:Pt(n)})}catch(r){if(!(r instanceof F)||r.status!==409)throw r;let o=wn(Ya(n));if(!o)throw r;
let s=new $e(`409: the gateway says that the requests from ${o} on are used or too old, which cannot\
 be verified: check that the batch is not in the log before you send it again`);throw s.details=r.details,
s}}a(Ja,"postBatch");var Xf="SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?";async function Jf(t,e){
let n=a(async({id:o})=>(await t.ask(`/v1/keys/${o}`)).client,"owner");if(e.length)return Promise.all(
e.map(n));let r=(await t.send("/v1/genesis")).headers.get("Juno-Signer");if(r)return new URLSearchParams(
r).getAll("client");throw new F("the gateway names no client that it signs as: open the ledger with \
a key")}a(Jf,"signerNames");async function Qa(t,e,n){let r=await t.retryRead(c=>Jf(c,e)),{rows:o}=await t.
run(Xf,[n,r.join(",")]),s=["status","code","message","value"].flatMap(c=>{let u=o.filter(([f])=>f===
c).map(([,f])=>f);return u.length?[[c,u.join(`
`)]]:[]}),i=o.filter(([c])=>c==="change").map(([,c,u,f])=>({item:c,before:u,after:f}));return{...Object.
fromEntries(s),changes:i}}a(Qa,"tryCommand");var Ur=class{static{a(this,"Turns")}waiting=new Set;running=new Set;async take(e,n,r){let o={alone:e,
begin:a(()=>{},"begin")},s=new Promise(i=>o.begin=i);this.waiting.add(o),this.admit();try{return await n.
wait(s),await r()}finally{this.waiting.delete(o),this.running.delete(o),this.admit()}}admit(){for(let e of this.
waiting){let[n]=this.running;if(n&&(n.alone||e.alone||this.running.size===256))return;this.waiting.delete(
e),this.running.add(e),e.begin()}}};var Qf=64,ed=256n,td=2048n,nd=1024,En=class t extends at{constructor(n,r,o,s){super();this.gateway=n;
this.key=r;this.hash=o;this.genesis=s}gateway;key;hash;genesis;static{a(this,"Ledger")}numbers={next:1n};rules=new Set;outcomes=[];turns=new Ur;cosigners=[];raises=!1;static async open(n,r={}){
let o=new xr(new mr(n),r.token,new yt(r.timeout)),s=o.withLimit(o.limit.started()),{genesis:i}=await s.
get("/v1/genesis"),c=$(dn(i),Te),u=c.ledger,f=new t(o,r.key,u,c);if(h((r.ledger??u)===u,`${f.url} se\
rves ledger ${u}`),f.raises=!!r.raiseOnRefusal,!r.key)return f;let d=await s.get(`/v1/keys/${r.key.id}`);
return f.numbers.next=BigInt(d.next_request),f}get url(){return this.gateway.addresses.current}withOptions(n){
Ve(n,["timeout","signal","cosigners"]);let{limit:r}=this.gateway,{timeout:o=r.timeout,signal:s=r.signal,
cosigners:i}=n,c=this.withLimit(new yt(o,s));if(i===void 0)return c;if(!this.key)throw new TypeError(
"cosigners need a ledger that is opened with a key");if(!i.every(f=>f?.id))throw new TypeError("a co\
signer is a key from readKey");if(new Set([this.key,...i].map(f=>f.id)).size<=i.length||i.length>vn)
throw new RangeError(`want at most ${vn} different cosigners besides the sender`);return c.cosigners=
[...i].sort((f,d)=>f.id<d.id?-1:1),c}withLimit(n){let r=this.gateway.withLimit(n);return Object.assign(
Object.create(Object.getPrototypeOf(this)),this,{gateway:r})}started(){let n=this.withLimit(this.gateway.
limit.started());return n.raises=!1,n}async declinable(n){if(!this.raises)return n;let r=await n.catch(
o=>{throw o instanceof F&&o.details.code?.startsWith("E-")&&!De(o)?new At(o.details):o});if(r.status!==
"applied")throw new At(r);return r}async skipUsedNumbers(n){let{numbers:r}=this,o=await this.gateway.
ask(`/v1/keys/${this.key.id}`),s=BigInt(o.highest_request??o.next_request-1);s-r.next>=n&&(r.next=s+
1n+yn()%ed)}sign(n,r=_n(n),o=0){let{key:s,cosigners:i}=this;if(!s)throw new Error("a command has to \
be signed: open the ledger with a key");let c=k(W(this.numbers.next++),W(o||kr())),u=i.map(({id:m})=>B(
m)),f=k(K(u.length?258:256,2),B(s.id),c),d=u.length?[W(0),W(u.length),...u]:[],l=k(f,K(r,1),de(C(n)),
...d),p=i.map(m=>lt(m,te,this.hash,l));return k(l,lt(s,te,this.hash,k(l,...p)),...p)}async submit(n,r){
if(this.raises)return this.declinable(this.started().submit(n,r));if(as(n))return this.started().submitDeal(
n,r);let{gateway:o}=this.started(),s=a(f=>new je(n,f),"unknown"),i=a(()=>ma(o,this.hash,n),"taken"),
c=n[0]===hs?Za:la,u=a(()=>c(o,n,i),"attempt");return this.remember(await Br(u,o.limit,s,r))}remember(n){
return this.outcomes.push({...n})>nd&&this.outcomes.shift(),n}async send(n,r){return Ba(n),this.declinable(
this.sendText(n,r))}sendText(n,r){let o=this.started(),s=a(()=>o.submit(o.sign(n),r),"attempt"),i=!Mt(
n);return this.turns.take(!1,o.gateway.limit,()=>o.renumbering(n,s,i))}async renumbering(n,r,o=!0){for(let s=1;;s++){
let i=s===1?td:0n;this.key&&(o||s>1)&&await this.skipUsedNumbers(i).catch(()=>{});try{return await r()}catch(c){
if(!(c instanceof He||c instanceof $e&&Mt(n))||s===Qf)throw c}}}sendBatch(n,r,o){let{numbers:s}=this,
i=za(r,o??Sr()),c=i.length>=ps,u=a(async()=>{let f=c?Ka(s.next):s.next,d=f+BigInt(i.length);c||(s.next=
d);let l=await this.submit(gs(n,this.hash,f,i));return s.next<d&&(s.next=d),l},"attempt");return this.
turns.take(c,this.gateway.limit,()=>this.renumbering(i[0],u))}get dealer(){return new Cr(this.gateway,
this.genesis,this.key)}async propose(n,r){Ve(r,["cosigners","until"]);let o=this.started();return await o.
requireRules([{needs:"a deal",rules:ze}]),o.dealer.propose(ss(n),r)}async readDeal(n){return this.started().
dealer.read(n)}async cosign(n,r){return this.started().dealer.cosign(n,ss(r))}async withdrawDeal(n){
let r=this.started();return this.declinable(r.sendText(await r.dealer.withdrawal(n)))}submitDeal(n,r){
let o=a(async()=>this.submit(await this.dealer.numbered(n,this.numbers.next++),r).catch(s=>{throw s instanceof
F&&s.status===409?new He(s.message):s}),"attempt");return this.turns.take(!1,this.gateway.limit,()=>this.
renumbering("",o))}sendFirst(n,r){let{gateway:o,numbers:s}=this,i=a(()=>{let c=gs(n,this.hash,s.next,
r,ls);return s.next+=BigInt(r.length),Br(a(()=>Xa(o,c,r.length),"once"),o.limit,f=>new je(new Uint8Array,
f))},"attempt");return this.turns.take(!1,o.limit,()=>this.renumbering(r[0],i))}async sendEach(n,r){
let o=this.cosigners.length?void 0:this.key,s=n.length;try{for(;o&&r.length<n.length;){let i=await this.
sendFirst(o,Wa(n.slice(r.length),s));r.push(...i.map(c=>this.remember(c))),s=2*i.length}}catch(i){if(!(i instanceof
F&&[400,403,404].includes(i.status)))throw i}for(let i of n.slice(r.length))r.push(await this.send(i))}async requireRules(n){
let r=new Map(n.filter(o=>o.needs).map(o=>[o.rules,o.needs]));for(let[o=Cs,s]of r)this.rules.has(o)||
await Hs(this.gateway,s,o)&&this.rules.add(o)}async write(n,r){let o=r();return this.declinable(this.
started().sendWrite(o,Lt(n,[o])))}async sendWrite(n,r){return await this.requireRules([n]),this.key?
this.send(r?Cn(n.text,r):n.text):this.haveSigned(n,r??Sr())}async haveSigned({method:n,path:r,body:o},s){
let{gateway:i}=this;i.addresses.urls.length>1&&await this.requireRules([{needs:"an unsigned write th\
rough several gateways",rules:Is}]);let c=a(u=>new je(new Uint8Array,u,s),"unknown");return Br(()=>i.
ask(r,o,n,s),i.limit,c)}get dryRun(){return new jn(async(n,r)=>{let[o,s]=[r(),this.started()];if(Lt(
n,[o]))throw new TypeError("a dry run takes no idempotencyKey");return await s.requireRules([o]),Qa(
s.gateway,this.key?[this.key,...this.cosigners]:[],o.text)})}async postAll(n,r={}){return this.declinable(
this.started().sendAll(ti(n),r,!0))}async applyAll(n,r={}){let o=this.cosigners.length>0;return this.
declinable(this.started().sendAll(Ft(n),r,o))}async sendAll(n,r,o){it(r,[]);let s=Lt(r,n);if(!n.length)
throw new RangeError("a batch has no entries");if(await this.requireRules(n),!this.key)return this.sendWrite(
Gt(n),s);if(o&&qn(n))return ri(await this.sendWrite(Gt(n),s),n.length);if(this.cosigners.length)throw new RangeError(
"a cosigned batch is one Group: at most 65,000 bytes, no groups");let i=n.map(c=>c.text);return this.
sendBatch(this.key,i,s)}async applyEach(n,r={}){it(r,[]);let[o,s]=[Ft(n),this.started()],i=Lt(r,o)??
Sr();if(o.length>ho)throw new RangeError(`applyEach takes at most ${ho} commands`);if(await s.requireRules(
o),o.length&&!this.key){let u={method:"POST",path:"/v1/batches/each",body:lo(o)};return(await s.haveSigned(
u,i)).outcomes}let c=[];try{if(o.length){let f=await s.send(Cn("(now)",i));if(f.code==="E-IDEMPOTENC\
Y")return o.map(()=>f)}let u=o.map(({text:f},d)=>Cn(f,`${i} ${d}`));await s.sendEach(u,c)}catch(u){throw!c.
length&&!(u instanceof je)?u:new je(new Uint8Array,u,i)}return c}async balance(n,r,o={}){Ve(o,["at"]),
We(n,"account");let{gateway:s}=this.started(),i=await s.get("/v1/balances",{account:n,...o}),c=i.balances.
find(d=>d.currency===r);if(c)return c;let u=(await fs(s,n,i.index)).rows[0][0];return await La(s,r,i.
index),{account:n,kind:u,currency:r,balance:"0",book_balance:"0",...{pending_debits:"0",pending_credits:"\
0",available:"0"}}}async balances(n,r={}){if(n==="")throw new RangeError("account is empty");n===void 0&&
arguments.length===1&&console.warn("juno: account is undefined, so these are the balances of all acc\
ounts");let{gateway:o}=this.started(),s=r.date===void 0?void 0:qt(r.date),i=[];for(let c=r.at,u;;){let f=await o.
get("/v1/balances",{account:n,date:s,at:c,after:u});if(i.push(...f.balances),f.next===null)break;[c,
u]=[f.index,f.next]}return n&&!i.length&&!(await o.run(us,[n])).rows.length&&console.warn(`juno: the\
re is no account ${JSON.stringify(n)}`),i}postings(n,r={}){return Ve(r,["start","at"]),ds(this.gateway,
ja,n,r)}openHolds(n,r={}){return Ve(r,["at"]),ds(this.gateway,Da,n,r)}async lookup(n,{client:r,at:o}={}){
try{let{entries:s}=await this.gateway.get("/v1/journal",{reference:n,client:r,at:o});return s.map(Vi)}catch(s){
if(!(s instanceof F)||s.status!==409)throw s;let i=`409: ${JSON.stringify(n)} is a pending entry: se\
e lookupPending`;throw Object.assign(new Ht(i),{details:s.details})}}async lookupPending(n,{client:r,
at:o}={}){let s=this.started();await s.requireRules([{needs:"a pending entry"}]);let{entries:i}=await s.
gateway.get("/v1/pending",{reference:n,client:r,at:o});return i.map(({life:c,...u})=>({...u,tags:u.tags??
{},...Ko(c)}))}async query(n,...r){return(await this.gateway.run(n,r)).rows}async rows(n,...r){let{columns:o,
rows:s}=await this.gateway.run(n,r),i=o.map(({name:u})=>u),c=i.find((u,f)=>i.indexOf(u)<f);if(c!==void 0)
throw new RangeError(`two columns are named ${JSON.stringify(c)}: rename one with AS`);return s.map(
u=>Object.fromEntries(i.map((f,d)=>[f,u[d]])))}async queryReceipt(n,...r){let o=typeof n!="string"&&
n.limited===!0,s=hn(n,r);return this.gateway.retryRead(i=>Fa(i,this.hash,s,o))}async receipt(n){let r=this.
outcomes.filter(o=>Number(o.index)===Number(n));return(await this.agreeingReceipt(n,r)).text}agreeingReceipt(n,r){
return this.gateway.retryRead(async o=>{let s=await wt(o,this.hash,n);for(let i of r)await ga(o,this.
hash,s.r,i);return s})}async prove(n,r=[],o){if(!n.command)throw new RangeError("the gateway signed \
this command: verify its receipt instead");let{text:s,r:i}=await this.agreeingReceipt(n.index,[n]),c=nt(
s,this.hash,r,o);if(!i.result)throw new tt("the receipt holds no result",c);return c}follow(n=1,{journal:r,
pending:o}={}){if(r!==void 0&&r!=="all")throw new TypeError('journal: want "all"');if(o!==void 0&&o!==
"all")throw new TypeError('pending: want "all"');return Ma(this.gateway,this.hash,n,!!(r??o),!!o)}async proveEntry(n,r=[],o){
let{text:s,r:i}=await this.agreeingReceipt(n.index,[]),c=ee(i.before,i.entry.index,i.entry)===n.hash;
return h(c,`entry ${n.index} of the feed is not the ledger's`),nt(s,this.hash,r,o)}};function rd(t,e){if(!globalThis.process?.getBuiltinModule)throw new Error("Scratch needs Node 20.16 \
or later");let n=process.getBuiltinModule("node:child_process").spawn(t,e),{createInterface:r}=process.
getBuiltinModule("node:readline"),o=r({input:n.stdout})[Symbol.asyncIterator](),s="",i=a(u=>s=(s+u).
slice(-2e3),"note");n.on("error",i),n.stdin.on("error",i),n.stderr.on("data",i);let c=new Promise(u=>n.
on("close",u));return{send:a(u=>{n.stdin.write(u+`
`)},"send"),async reply(){let{done:u,value:f}=await o.next();if(!u)return JSON.parse(f);throw await c,
new Error(`the scratch ledger has stopped: ${s}`)},async stop(){n.stdin.end(),await c}}}a(rd,"spawnG\
ateway");var ms=class t{constructor(e,n,r){this.gateway=e;this.clients=n;this.newest=r}gateway;clients;newest;static{
a(this,"Scratch")}static async start(e=["operator"],{program:n="juno"}={}){if(!Array.isArray(e)||!e.
length)throw new TypeError("want a list of clients");let r=["gateway","--scratch",e.join(","),"--sig\
n-as",e[0]],o=rd(n,r);return new t(o,e,await o.reply())}get url(){return this.newest.url}get now(){return new Date(
this.newest.time)}key(e){if(!this.clients.includes(e))throw new RangeError(`there is no client ${e}:\
 want one of ${this.clients.join(", ")}`);let{readFileSync:n}=process.getBuiltinModule("node:fs");return Io(
n(`${this.newest.directory}/keys/${e}.key`,"utf8"))}async ledger(e,n={}){return En.open(this.url,{...n,
key:this.key(e)})}async advance(e){this.gateway.send(`advance ${Bn(e)}`),this.newest=await this.gateway.
reply()}close(){return this.gateway.stop()}};export{Ln as Batch,At as Declined,En as Ledger,Ue as Newer,$e as NumberTooOld,He as NumberUsed,Ht as PendingReference,
F as Problem,z as Refused,ms as Scratch,oe as Unavailable,je as Unknown,tt as UnprovenResult,zu as credit,
Ku as debit,ar as formats,$t as goodSignature,Qo as isQueryReceipt,Se as languageOf,Io as readKey,nt as verify,
ju as verifyExport,gn as verifyQuery,ke as visible,$ as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
