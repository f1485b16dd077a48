// Built of src by: npm run build
var ws=Object.defineProperty;var a=(t,e)=>ws(t,"name",{value:e,configurable:!0});var ac=(t,e)=>{for(var n in e)ws(t,n,{get:e[n],enumerable:!0})};var cc=a(t=>t/2**32|0,"fromNumH"),uc=a(t=>t>>>0,"fromNumL");function xs(t,e,n,r){let o=cc(n),s=uc(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(xs,"setU64FromNum");function Rn(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(Rn,"isBytes");var Sn=a(t=>t?`"${t}" `:"","at\
itle");function Ce(t,e=""){if(typeof t!="number")throw new TypeError(Sn(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(Sn(e)+"expected integer >= 0, got "+t);return t}
a(Ce,"anumber");function vs(t,e=""){if(typeof t!="boolean")throw new TypeError(Sn(e)+"expected boolean, got type="+typeof t);
return t}a(vs,"abool");function Re(t,e,n=""){if(Rn(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ce(e,"length");let r=Rn(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=Sn(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Re,"abytes");function jr(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(jr,"aexists");function Es(t,e){Re(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(Es,"aoutput");function kn(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(kn,"clean");function Dr(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Dr,"createView");var Os=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",dc=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function M(t){if(Re(t),Os)return t.toHex();
let e=[],n="";for(let r of t)e.push(dc[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(M,"bytesToHex");function bs(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(bs,"asciiToBase16");function Ge(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(Os)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=bs(t.charCodeAt(s)),c=bs(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Ge,"hexToBytes");function S(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Re(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(S,"concatBytes");function Lr(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((h,l)=>r&&l!==void 0||!i(h)||s(h)!==o||u.call(h)!=="Uint8Array"||c.call(h,"le\
ngth")||c.call(h,"buffer")||c.call(h,"byteOffset")||c.call(h,"byteLength")||h.length>e?t(h,l):n(h,h.
length),"oneShot"),t))}a(Lr,"_wrapShortHash");function fc(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(fc,"_initHasher");function qr(t,e){return fc(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(qr,"_createHasher");function As(t=32){Ce(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(As,"rando\
mBytes");var Fr=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var Ct=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ce(e,"blockLen"),Ce(n,"outputLen"),Ce(r,"padOffset"),vs(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Dr(this.buffer)}update(e){jr(this),Re(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let d=Dr(e);for(;o<=s-c;c+=o)this.process(d,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){jr(this),Es(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),xs(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,d=this.get();if(c%4||u>d.length)throw new Error("invalid outputLen");for(let h=0,l=0;h<u;h++,l+=4){
let p=d[h];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function Gr(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(Gr,"_primeRoots");var Kr=Gr(
new Uint32Array(8),Math.sqrt,-1516613119);var zr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Ts=Gr(new Int32Array(64),Math.cbrt,-366505483),$n=new Int32Array(new ArrayBuffer(64)),Wr=!1;function ks(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(ks,"setBig32");var hc=new Int32Array(8);function $s(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],d=t[7],h=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
x=e[m];if(p>=16){let T=e[m+1&15],y=e[m+14&15];x=(x+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[m+9&15]+
((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[m]=x}h=((d+Ts[p]|0)+x|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
d=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0;let g=p+1&15,w=e[g];if(p>=16){let T=e[g+1&15],y=e[g+14&15];w=
(w+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[g+9&15]+((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[g]=
w}h=((d+Ts[p+1]|0)+w|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,d=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=d+t[7]|0}
a($s,"sha256Compress");function lc(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),d=0;for(;d+4<=u;d+=4){let m=c+d;o[d>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=d>>>
2;m<16;m++)o[m]=0;let h=0,l=24;for(;d<u;d++,l-=8)h|=t[c+d]<<l;e>=c&&u<64&&(o[d>>>2]=h|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),$s(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)ks(i,c,s[c>>>2]);
return i}a(lc,"sha256OneShotCore");function pc(t,e,n,r){let o=!Wr,s=o?$n:new Int32Array(16),i=o?hc:new Int32Array(
8);o&&(Wr=!0);try{return lc(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(Wr=!1)}}a(pc,"sha256HashOneShot");function gc(t,e){let n=t.outputLen;return Lr(t,119,(r,o)=>pc(
r,o,e,n))}a(gc,"sha256Wrap");var Yr=class extends Ct{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)$n[r]=e.getInt32(
n,!1);$s(this.S,$n)}roundClean(){for(let e=0;e<16;e++)$n[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},Zr=class extends Yr{static{a(this,"_SHA256")}constructor(){
super(32,Kr)}};var Rs=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),d=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),h;
do h=d,d=(n*h+u/(h*h))/r;while(d<h);t[i++]=Number(h/o),t[i++]=Number(h%o)}return t})(),Bn=new Uint32Array(
16),_n=new Uint32Array(16),mc=new Int32Array(16),Vr=!1;function Bs(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,d=t[6]|0,h=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,x=t[11]|0,g=t[12]|0,w=t[13]|
0,T=t[14]|0,y=t[15]|0;for(let E=0;E<80;E++){let v=E&15;if(E>=16){let A=e[v+1&15],_=n[v+1&15],H=e[v+14&
15],j=n[v+14&15],re=A>>>1^_<<31^A>>>8^_<<24^A>>>7,ae=A<<31^_>>>1^A<<24^_>>>8^A<<25^_>>>7,de=H>>>19^j<<
13^H<<3^j>>>29^H>>>6,ge=H<<13^j>>>19^H>>>29^j<<3^H<<26^j>>>6,me=n[v+9&15]+n[v]+(ae>>>0)+(ge>>>0);e[v]=
e[v+9&15]+e[v]+re+de+(me/2**32|0),n[v]=me}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,k=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,U=(y>>>0)+Rs[2*E+1]+n[v]+((w^p&(x^w))>>>0)+(k>>>0),D=T+Rs[2*E]+e[v]+(g^l&(m^
g))+b,P=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,G=r&s^c&(r^s),q=o&
i^u&(o^i);T=g,y=w,g=m,w=x,m=l,x=p;let N=(h>>>0)+U;l=d+D+(N/2**32|0)|0,p=N|0,d=c,h=u,c=s,u=i,s=r,i=o;
let R=U+(I>>>0)+(q>>>0);r=D+P+G+(R/2**32|0)|0,o=R|0}let O=(t[1]>>>0)+(o>>>0);t[0]+=r+(O/2**32|0),t[1]=
O,O=(t[3]>>>0)+(i>>>0),t[2]+=s+(O/2**32|0),t[3]=O,O=(t[5]>>>0)+(u>>>0),t[4]+=c+(O/2**32|0),t[5]=O,O=
(t[7]>>>0)+(h>>>0),t[6]+=d+(O/2**32|0),t[7]=O,O=(t[9]>>>0)+(p>>>0),t[8]+=l+(O/2**32|0),t[9]=O,O=(t[11]>>>
0)+(x>>>0),t[10]+=m+(O/2**32|0),t[11]=O,O=(t[13]>>>0)+(w>>>0),t[12]+=g+(O/2**32|0),t[13]=O,O=(t[15]>>>
0)+(y>>>0),t[14]+=T+(O/2**32|0),t[15]=O}a(Bs,"sha512Compress");function Ss(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(Ss,"sha512PaddedWord");function yc(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let d=0;d<c;d+=
128){for(let h=0;h<16;h++)s[h]=Ss(t,e,d+h*8),i[h]=Ss(t,e,d+h*8+4);d+128===c&&(i[15]=e*8),Bs(o,s,i)}let u=new Uint8Array(
r);for(let d=0;d<r;d+=4)ks(u,d,o[d>>>2]);return u}a(yc,"sha512OneShotCore");function wc(t,e,n,r){let o=!Vr,
s=o?mc:new Int32Array(16),i=o?Bn:new Uint32Array(16),c=o?_n:new Uint32Array(16);o&&(Vr=!0);try{return yc(
t,e,n,r,s,i,c)}finally{kn(s,i,c),o&&(Vr=!1)}}a(wc,"sha512HashOneShot");function xc(t,e){let n=t.outputLen;
return Lr(t,239,(r,o)=>wc(r,o,e,n))}a(xc,"sha512Wrap");var Xr=class extends Ct{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)Bn[r]=e.getUint32(n),_n[r]=e.getUint32(n+4);Bs(this.S,Bn,_n)}roundClean(){kn(Bn,_n)}destroy(){this.
destroyed=!0,kn(this.buffer,this.S)}},Jr=class extends Xr{static{a(this,"_SHA512")}constructor(){super(
64,zr)}};var Ut=gc(qr(()=>new Zr,Fr(1)),Kr);var Qr=xc(qr(()=>new Jr,Fr(3)),zr);var z=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&Se(e),n)}},Ue=class extends z{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function Et(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Ue(
`the format "${t}"`)}a(Et,"refuseNewerFormat");var bc=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
_s="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",vc=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
Ec=new RegExp(`[A-Za-z${_s}]+|[^${bc}]`,"g"),Oc=new RegExp(`^[${_s}]+$`);function Se(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(Ec,n=>Oc.test(n)&&vc.test(
n)?n:n.replace(/[^ -~]/g,e))}a(Se,"visible");function f(t,e){if(!t)throw new z(e)}a(f,"want");function B(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return f(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),Ge(t)}a(B,"unhex");var C=a(t=>new TextEncoder().encode(t),"utf8"),Ac=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function eo(t){try{return Ac.decode(t)}catch{throw new z("a text th\
at is not UTF-8")}}a(eo,"fromUTF8");function L(t,...e){let n=e.map(r=>typeof r=="string"?Ge(r):r);return M(
Ut(S(C(t),...n)))}a(L,"hash");function K(t,e){return Ge(BigInt(t).toString(16).padStart(2*e,"0"))}a(
K,"fixed");function W(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(W,"uvarint");var fe=a(t=>S(W(t.length),t),"sized"),le=2n**64n-1n,Mt=2n**63n-
1n,he=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),Ke=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return f(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return M(this.bytes(e))}u64(e=le){
let n=BigInt("0x"+this.hex(8));return f(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return f(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Ue(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=le){let n=0n;for(let r=0n;;r+=
7n){f(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return f(
n<=e,`${n} at ${this.at}, at most ${e}`),f(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return eo(this.sized(e))}line(){
let e=this.text(256);return f(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return f(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function $(t,e){let n=new Ke(t),r=e(n);return f(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a($,"whole");function Nn(t){let e=t.map(n=>M(C(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(Nn,"ascend");var Tc=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var Ns=a((t,e)=>e?Ns(e,t%e):t,"gcd");function Me(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&Tc.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,d]=[i&&e[0]==="-"?"-":
"",Ns(i,c)];[i,c]=[i/d,c/d];for(let h=0,l=1n;1n<<BigInt(h)<=c;h++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(h+1,"0");return u+(h?`${p.slice(0,-h)}.${p.slice(-h)}`:p)}return`${u}${i}%${c}`}a(Me,
"amountText");var Rc=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var to={day:86400,hour:3600,minute:60,second:1};function Sc(t){let[,e,n,r="",o="+00",s="00"]=Rc.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(Sc,"parseTime");function Ot(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?Sc(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(Ot,"untilText");function Pn(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*to[e[2]];if(n===0||n>36500*to.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(to).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(Pn,"durationText");var st="##CODE",kc=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
ro=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
$c=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function ke(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(st);if(ro.test(e)&&(!n||Ps(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&Ps(e,!0))return 2;if(kc.
test(e))return 0;let r=[...e.matchAll($c)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(ke,"languageOf");var Bc=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
_c=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function In(t){let e=ke(t),[n,r]=[t.indexOf(st),t.lastIndexOf(st)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+st.length));if(e===1&&!o&&Nc(t.slice(0,n))||(e!==1||r>n)&&Pc(t.slice(r+st.length)))throw new TypeError(
`the text has two readings: ${st} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(In,"onlyLanguageOf");function Nc(t){let e=Bc.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=no(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!no(t,1/0).closed}a(Nc,"opensC\
ode");function Pc(t){let e=_c.exec(t);return e!==null&&(!e[1]||no(t,-1/0).closed)}a(Pc,"isWhole");function no(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(no,"o\
penAtEnd");function Ps(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(st,s))return!1}}return!r&&n===0}a(Ps,"marksAr\
eText");var Ic=/^[ \t\r\n]*(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
Ht=a(t=>Ic.test(t)&&ke(t)===3,"isIdempotent");var F=class extends Error{static{a(this,"Problem")}status=0;details={};retryAfter=0},At=class extends F{constructor(n){
super(`${n.code} ${n.message??n.title??""}`);this.details=n;this.code=String(n.code)}details;static{
a(this,"Declined")}code},oe=class extends F{static{a(this,"Unavailable")}},He=class extends F{static{
a(this,"NumberUsed")}status=409},$e=class extends F{static{a(this,"NumberTooOld")}status=409},jt=class extends F{static{
a(this,"PendingReference")}status=409},je=class extends Error{constructor(n,r,o){let i=`call again w\
ith the same reference, or if it has none, ${o?`repeat the call with the idempotency key ${JSON.stringify(
o)}`:"submit the same payload again"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.
payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{a(this,"Unknown")}};function Is(t,e){let n=[
408,429].includes(t)||t>=500?oe:F,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}
return r}a(Is,"problemOf");function Dt(t,e,n){return Object.assign(new F(`${t}: ${n}`),{status:t,details:{
title:n,code:e}})}a(Dt,"codedProblem");function De(t){return t instanceof DOMException&&t.name==="Ti\
meoutError"||t instanceof TypeError||t instanceof oe}a(De,"isLost");var Cs=3,Us=4,oo=5,ze=6,Cc=ze;async function Ms(t){let e=[];try{({rows:e}=await t.run("SELECT value \
FROM settings WHERE name = 'rules_version'",[]))}catch(n){if(!(n instanceof F)||n.status!==400)return}
return Number(e?.[0]?.[0]??0)}a(Ms,"rulesOf");async function Hs(t,e){let n=await Ms(t);if(n&&n>Cc)throw new Ue(
`entry ${e} cannot be checked: rules version ${n}`)}a(Hs,"refuseNewerRules");async function js(t,e,n){
let r=await Ms(t);if(r===void 0||r>=n)return r!==void 0;throw Dt(422,"E-LANG",`${e} needs rules vers\
ion ${n}: run juno upgrade`)}a(js,"requireRules");var Lt="[A-Z][A-Z0-9]{0,31}",Un="asset|liability|equity|income|expense",Mn="open|blocked|frozen|clos\
ed",Uc={'"':'\\"',"\\":"\\\\","\n":"\\n"};function J(t){if(typeof t!="string")throw new TypeError(`w\
ant a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired su\
rrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>Uc[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(J,"quote");var so=a(t=>t.startsWith("Group")&&ke(t)===3,"isGroup"),io=a(t=>ke(t)===3?t:`Do ${J(
t)}`,"asStatement");function ao(t,e){return so(e)?t+e.slice(5):`${t} { ${io(e)} }`}a(ao,"inGroup");var Hn=a(
(t,e)=>ao(`Group key ${J(e)}`,t),"withKey");function Ve(t,e){if(Object.prototype.toString.call(t)!==
"[object Object]")throw new TypeError(`want an object of options, not ${t}`);for(let n of Object.keys(
t))if(!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(Ve,"checkNames");var it=a((t,e)=>Ve(
t,[...e,"idempotencyKey"]),"checkOptions");function qt(t,e){let n=t.idempotencyKey,r="an idempotency\
 key: 1 to 200 visible ASCII characters";if(n!==void 0)return pe(n,"[!-~]{1,200}",r);let o=e.find(i=>i.
paysAgain&&(i.unsetReference||"idempotencyKey"in t));if(!o)return;let s=o.unsetReference?"reference":
"idempotencyKey";console.warn(`juno: ${s} is undefined, so a retry would pay again: set it, or leave\
 it out`)}a(qt,"keyOf");var Ds=256;function We(t,e){let n=J(t);if(t==="")throw new RangeError(`${e} \
is empty`);if(C(t).length>Ds)throw new RangeError(`${e} has more than ${Ds} bytes`);if(/\p{Cc}/u.test(
t))throw new RangeError(`${e} has a control character`);return n}a(We,"quoteName");function pe(t,e,n){
if(typeof t=="string"&&new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(
0,80)}" is not ${n}`)}a(pe,"bareWord");function Ft(t){if(pe(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date\
 such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`there is no\
 day ${t}`)}a(Ft,"dateText");function Ls(t){if(Object.prototype.toString.call(t)!=="[object Object]")
throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>M(C(e))<
M(C(n))?-1:1)}a(Ls,"sorted");var Le=class{static{a(this,"Clauses")}words;body={};needs;rules;constructor(e,n,r){
this.words=[e],it(n,r)}write(e,n){let{words:r,body:o,needs:s,rules:i}=this;return{text:r.join(" "),method:e,
path:n,body:o,needs:s,rules:i}}payment(e,n){let r=n.reference===void 0&&n.id===void 0,o="reference"in
n&&n.reference===void 0;return{...this.write("POST",e),paysAgain:r,unsetReference:o}}laterFlag(e,n,r,o){
this.flag(e,n,r),r&&([this.needs,this.rules]=[e,o])}force(e,n=oo){this.laterFlag("force","force",e,n)}index(e){
if(typeof e!="number"||"payment_id"in this.body)throw new TypeError("index is a number, and goes wit\
h the entry's reference");this.words.push("index",pe(String(e),"[1-9]\\d{0,14}","a log index")),this.
body.index=e,[this.needs,this.rules]=["naming an entry by its index",ze]}reversal(e,n,r){let[o,s]=[typeof n==
"object",r.of!==void 0];if(o&&s)throw new TypeError("a payment id names an entry without of");(o||s)&&
([this.needs,this.rules]=["Reverse with of or a payment id",oo]),typeof n=="object"?(Ve(n,["paymentI\
d"]),this.name("id","payment_id",n.paymentId)):this.name("",e,n),this.amendment(r)}name(e,n,r){this.
words.push(`${e} ${We(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&(this.words.push(
e,pe(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Me(e);return this.words.push(r,pe(n,Lt,"a \
currency such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(e,n,r);let o={};
for(let[s,i]of Ls(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[n,r]of Ls(
e))this.words.push("tag",We(n,"the key of a tag"),J(r)),this.body.tags={...e}}header({id:e,reference:n,
date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("ref","reference",n),
r!==void 0&&this.words.push("date",this.body.date=Ft(r)),o!==void 0&&o!==""&&this.words.push("memo",
J(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("an entry has no pos\
tings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.push(`${this.
words.pop()},`),this.words.push(pe(r,"debit|credit","debit or credit")),this.words.push(We(n,"accoun\
t"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(`${c}\
: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",Ot(e)),n!==void 0&&this.
words.push("for",this.body.for=Pn(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),e.index!==void 0&&this.index(e.index),this.header(e)}part({amount:e,currency:n,postings:r}){
if(e===void 0&&n===void 0)return r!==void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||
r!==void 0)throw new RangeError("want an amount with its currency, or else postings");this.words.push(
"amount");let o=this.money(e,n);if(o[0]==="-")throw new RangeError(`${o}: the amount has no sign`);return Object.
assign(this.body,{amount:o,currency:n}),!0}currencies(e){if(e===void 0)return;if(this.needs="the set\
ting currencies",e==="any")return this.choice("currencies",e,"any");if(!Array.isArray(e)||!e.length||
new Set(e).size<e.length)throw new RangeError('currencies: want "any", or a list of one or more diff\
erent currencies');let n=e.map(r=>pe(r,Lt,"a currency such as USD")).sort();this.words.push("currenc\
ies",n.join(", ")),this.body.currencies=n}settings({kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.
choice("kind",e,Un),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.currencies(o),
this.tags(s)}},jn=["id","reference","date","memo","tags"],qs=["kind","floor","ceiling","currencies",
"tags"],co=["of","reference","memo"],Cn=["amount","currency","postings"],Fs=["until","duration"];function Dn(t,e){
let n=new Le("Post",e,[...jn,"force"]);return n.header(e),n.force(e.force),n.postings(t),n.payment("\
/v1/journal",e)}a(Dn,"post");function uo(t){let e=!Ht(t);return{text:t,method:"POST",path:"/v1/comma\
nds",body:{text:t},paysAgain:e}}a(uo,"command");function Gs(t,e){let n=new Le("Reverse",e,[...jn,"of",
"index","force"]);return n.reversal("reverses",t,e),n.force(e.force,ze),n.write("POST","/v1/journal/\
reversals")}a(Gs,"reverse");function Ln(t,e,n,r){let o=new Le(t,n,r);return o.name("","entry",e),o.needs=
t,o}a(Ln,"about");function Ks(t,e){let n=new Le("Reverse",e,[...jn,...Cn,"of","index","force"]);if(n.
needs="reversing a part of an entry",n.reversal("entry",t,e),!n.part(e))throw new RangeError("a refu\
nd has an amount or postings; reverse takes back all");return n.force(e.force,ze),n.payment("/v1/jou\
rnal/refunds",e)}a(Ks,"refund");function zs(t,e,n,r){let o=Ln("Tag",t,r,co);return o.name("","key",e),
o.word(J(o.body.value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(zs,"tag");function Ws(t,e){
if(e?.reference===void 0)throw new RangeError("a pending entry needs a reference");let n=["reference",
"memo","tags",...Fs,"holder","scheduled"],r=new Le("Post",e,n);if(r.needs="a pending entry",r.header(
e),r.word("pending"),!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs unt\
il or duration");return e.holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture",
"scheduled",e.scheduled),r.postings(t),r.write("POST","/v1/pending")}a(Ws,"postPending");function Vs(t,e){
let n=Ln("Capture",t,e,[...jn,...Cn,"of","keep","force"]);n.amendment(e);let r=!n.part(e),o=Cn.find(
i=>i in e);if(r&&o)throw new TypeError(`${o} is undefined: set it, or leave it out to capture everyt\
hing. For an optional amount, write { ...(amount !== undefined && { amount, currency }) }`);if(r&&e.
keep)throw new RangeError("keep needs an amount or postings: without them nothing is left");n.flag("\
keep","keep",e.keep),n.force(e.force);let s="/v1/pending/captures";return e.keep||e.force?n.payment(
s,e):n.write("POST",s)}a(Vs,"capture");function Ys(t,e){let n=Ln("Adjust",t,e,[...co,...Cn,...Fs]);n.
amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError("adjust needs an amount, pos\
tings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(Ys,"adjust");function Zs(t,e){
let n=Ln("Void",t,e,[...co,"index"]);return n.amendment(e),n.write("POST","/v1/pending/voids")}a(Zs,
"voidEntry");function Xs(t,e){let n=new Le("Open",e,[...qs,"owner","ifNotExists"]);return n.name("",
"name",t),e.owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.laterFlag("if not exists",
"if_not_exists",e.ifNotExists,ze),n.write("POST","/v1/accounts")}a(Xs,"openAccount");function Js(t,e){
let n=`SetAccount ${We(t,"name")}`,r=new Le(n,e,[...qs,"status"]);if(r.choice("status",e.status,Mn),
e.status==="blocked"&&(r.needs="the status blocked"),r.settings(e),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(t)}`);return t!=="."&&
t!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(Js,"setAccount");var Mc=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,Hc=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
jc=["id","ref","date","memo","kind","owner","status","of","holder","until"],Dc={"\n":"\\n","#":"\\u{2\
3}"},fo=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),ho=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return Mc.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(fo(r)){let o=this.value(
r),s=jc.includes(e.at(-1))&&e.at(-2)!=="Reverse";if(o===null&&s){e.pop(),n.pop();continue}e.push(Lc(
n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(r))e.push(r==="run"?`run ${this.
program()}`:r);else throw new RangeError(`syntax error near ${r.slice(0,80)}; a parameter is ?`);n.push(
fo(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(o)?"":" ")+o)}program(){if(this.peek()!==
"("){let r=this.argument();if(r[0]!=="(")throw new RangeError("want a call such as module.function!(\
?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,index:o}of e.matchAll(Hc))if(n+=+(r===
"(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);throw new RangeError("a parenthesis \
is not closed")}argument(){let e=this.take();if(fo(e))return qc(this.value(e));if(/^-?\d/.test(e))return Me(
e);if(pe(e,"[A-Za-z_][\\w.!?>-]*","a function, a number, a 'text' or a parameter ?"),this.peek()!=="\
(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().replace("null","none"):e;this.take();let n=[
e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==",")throw new RangeError(`want a comma or )\
 after an argument of ${e}`);n.push(this.argument())}return this.take(),`(${n.join(" ")})`}};function ei(t,e){
let n=new ho(t,[...e]),r=ro.test(n.peek())?n.journal():n.program();if(n.peek())throw new RangeError(
`syntax error near ${n.peek().slice(0,80)}`);if(n.args.length)throw new RangeError("there are more a\
rguments than parameters; none is inside (\u2026) or quotes");return r}a(ei,"bindCommand");function lo(t){
if(Number.isSafeInteger(t))return String(t);let e=typeof t=="object"&&t&&"type"in t&&t.type==="amoun\
t";return Me(e?t.value:t)}a(lo,"numberText");function Lc(t,e){let n=a(o=>new RegExp(`(^| )(${o.source}\
)$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?Ft(r):n(/until/)?J(Ot(r)):n(/kind/)?
pe(r,Un,`one of ${Un}`):n(/status/)?pe(r,Mn,`one of ${Mn}`):n(/floor|ceiling|batch|SetQuota \?/)&&e===
"none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?lo(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?pe(r,
Lt,"a currency such as USD"):n(/floor|ceiling|batch|version|since|index|amount|for|(SetQuota|debit|credit) \?/)?
lo(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?pe(r,Lt,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?pe(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):J(r)}a(Lc,"fieldTex\
t");function qc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${M(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?lo(t):(J(t),`"${t.replace(/["\\\n#]/g,
e=>Dc[e]??`\\${e}`)}"`)}a(qc,"programText");var at=class{static{a(this,"Commands")}post(e,n={}){return this.write(n,()=>Dn(e,n))}call(e,...n){let r=typeof e==
"string"?{text:e}:e;return this.write(r,()=>(it(r,["text"]),uo(ei(r.text,n))))}command(e,n={}){return this.
write(n,()=>(it(n,[]),J(e),uo(In(e)===3?e.trimStart():e)))}reverse(e,n={}){return this.write(n,()=>Gs(
e,n))}refund(e,n){return this.write(n,()=>Ks(e,n))}tag(e,n,r,o={}){return this.write(o,()=>zs(e,n,r,
o))}postPending(e,n){return this.write(n,()=>Ws(e,n))}capture(e,n={}){return this.write(n,()=>Vs(e,n))}adjust(e,n){
return this.write(n,()=>Ys(e,n))}void(e,n={}){return this.write(n,()=>Zs(e,n))}openAccount(e,n={}){return this.
write(n,()=>Xs(e,n))}setAccount(e,n){return this.write(n,()=>Js(e,n))}},qn=class extends at{constructor(n){
super();this.write=n}write;static{a(this,"ForwardedCommands")}};var ti=11e4,po=1e4,Fc=15<<20,Gc=65e3;function Kc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return Dn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(Kc,"entryWrite");var Fn=class{static{a(this,"WriteList")}all=[];size=0;add(e){let n=this.size+C(
e.text).length;if(this.all.length===ti||n>Fc)throw new RangeError(`a batch holds at most ${ti} entri\
es, 15 MiB of text`);this.all.push(e),this.size=n}},Gn=class extends at{static{a(this,"Batch")}list=new Fn;get length(){
return this.list.all.length}write(e,n){let r=n();if("idempotencyKey"in e)throw new TypeError("only t\
he batch has an idempotencyKey");this.list.add(r)}};function Gt(t){if(!(t instanceof Gn))throw new TypeError(
"want a Batch");return[...t.list.all]}a(Gt,"writesOf");function ni(t){let e=new Fn;for(let[n,r]of t.
entries())e.add(Kc(r,n));return e.all}a(ni,"entryWrites");var ri=a(t=>t.map(e=>io(e.text)).join("; "),
"statements"),Kn=a(t=>!t.some(e=>so(e.text))&&C(ri(t)).length<=Gc,"fitsGroup"),go=a(t=>({entries:t.map(
e=>e.path==="/v1/journal"?e.body:{type:"command",text:e.text})}),"batchBody");function Kt(t){return{
text:`Group { ${ri(t)} }`,method:"POST",path:"/v1/batches",body:go(t)}}a(Kt,"batchWrite");function oi(t,e){
let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refuse\
d"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(oi,"nameRefusedEntry");var zc=ArrayBuffer,Q=Uint8Array,zn=Uint16Array,Wc=Int16Array;var Wn=Int32Array,mo=a(function(t,e,n){if(Q.prototype.slice)return Q.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new Q(n-e);return r.set(t.subarray(e,n)),
r},"slc"),Wt=a(function(t,e,n,r){if(Q.prototype.fill)return Q.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),Vc=a(function(t,e,n,r){
if(Q.prototype.copyWithin)return Q.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Yc=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],Z=a(function(t,e,n){var r=new Error(e||Yc[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,Z),!n)throw r;return r},"err"),si=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),Zc=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),Xc=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&Z(0);var u=6-o,d=i==3?4:i,h=si(t,u,d);u+=d;var l=c?1<<
c:o,p=si(t,u,l)+(c==1&&256),m=p;if(!o){var x=1<<10+(t[5]>>3);m=x+(x>>3)*(t[5]&7)}m>2145386496&&Z(1);
var g=new Q((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d:h,w:e&&e!=1?e:g.subarray(
12),e:m,o:new Wn(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return Zc(
t,4)+8;Z(0)},"rzfh"),ct=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),Vt=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&Z(3);for(var s=1<<o,i=s,c=-1,u=-1,d=-1,h=s,l=new zc(512+(s<<2)),p=new Wc(
l,0,256),m=new zn(l,0,256),x=new zn(l,512,s),g=512+(s<<1),w=new Q(l,g,s),T=new Q(l,g+s);c<255&&i>0;){
var y=ct(i+1),O=r>>3,E=(1<<y+1)-1,v=(t[O]|t[O+1]<<8|t[O+2]<<16)>>(r&7)&E,b=(1<<y)-1,k=E-i-1,U=v&b;if(U<
k?(r+=y,v=U):(r+=y+1,v>b&&(v-=k)),p[++c]=--v,v==-1?(i+=v,w[--h]=c):i-=v,!v)do{var D=r>>3;u=(t[D]|t[D+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&Z(0);for(var P=0,I=(s>>1)+(s>>3)+3,G=s-1,q=0;q<=c;++q){
var N=p[q];if(N<1){m[q]=-N;continue}for(d=0;d<N;++d){w[P]=q;do P=P+I&G;while(P>=h)}}for(P&&Z(0),d=0;d<
s;++d){var R=m[w[d]]++,A=T[d]=o-ct(R);x[d]=(R<<A)-s}return[r+7>>3,{b:o,s:w,n:T,t:x}]},"rfse"),Jc=a(function(t,e){
var n=0,r=-1,o=new Q(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new zn(o.buffer,268);if(s<
128){var d=Vt(t,e+1,6),h=d[0],l=d[1];e+=s;var p=h<<3,m=t[e];m||Z(0);for(var x=0,g=0,w=l.b,T=w,y=(++e<<
3)-8+ct(m);y-=w,!(y<p);){var O=y>>3;if(x+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<w)-1,i[++r]=l.s[x],y-=T,y<p)break;
O=y>>3,g+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<T)-1,i[++r]=l.s[g],w=l.n[x],x=l.t[x],T=l.n[g],g=l.t[g]}++r>255&&
Z(0)}else{for(r=s-127;n<r;n+=2){var E=t[++e];i[n]=E>>4,i[n+1]=E&15}++e}var v=0;for(n=0;n<r;++n){var b=i[n];
b>11&&Z(0),v+=b&&1<<b-1}var k=ct(v)+1,U=1<<k,D=U-v;for(D&D-1&&Z(0),i[r++]=ct(D)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&k+1-b]}var P=new Q(U<<1),I=P.subarray(0,U),G=P.subarray(U);for(u[k]=0,n=k;n>0;--n){var q=u[n];
Wt(G,n,q,u[n-1]=q+c[n]*(1<<k-n))}for(u[0]!=U&&Z(0),n=0;n<r;++n){var N=i[n];if(N){var R=u[N];Wt(I,n,R,
u[N]=R+(1<<k-N))}}return[e,{n:G,b:k,s:I}]},"rhu"),Qc=Vt(new Q([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],eu=Vt(new Q([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],tu=Vt(new Q([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
ai=a(function(t,e){for(var n=t.length,r=new Wn(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),yo=new Q(
new Wn([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),nu=ai(yo,0),wo=new Q(
new Wn([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),ru=ai(wo,3),
zt=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||Z(0);for(var u=0,d=n.
b,h=(r<<3)-8+ct(s)-d,l=-1;h>c&&l<o;){var p=h>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(h&7);u=(u<<d|m)&i,e[++l]=
n.s[u],h-=d=n.n[u]}(h!=c||l+1!=o)&&Z(0)},"dhu"),ou=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;zt(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),zt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),zt(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),zt(t.subarray(r),e.subarray(c),n)},"dhu4"),
su=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(Wt(n,t[o],e.y,e.y+=c),n):Wt(new Q(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):mo(t,o,u);if(i==2){var d=t[o],h=d&3,l=d>>
2&3,p=d>>4,m=0,x=0;h<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=d>>3:(x=l,l<2?(p|=(t[++o]&63)<<4,m=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,m=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new Q(e.m),w=g.length-p;if(h==0)g.
set(t.subarray(o,o+=p),w);else if(h==1)Wt(g,t[o++],w);else{var T=e.h;if(h==2){var y=Jc(t,o);m+=o-(o=
y[0]),e.h=T=y[1]}else T||Z(0);(x?ou:zt)(t.subarray(o,o+=m),g.subarray(w),T)}var O=t[o++];if(O){O==255?
O=(t[o++]|t[o++]<<8)+32512:O>127&&(O=O-128<<8|t[o++]);var E=t[o++];E&3&&Z(0);for(var v=[eu,tu,Qc],b=2;b>
-1;--b){var k=E>>(b<<1)+2&3;if(k==1){var U=new Q([0,0,t[o++]]);v[b]={s:U.subarray(2,3),n:U.subarray(
0,1),t:new zn(U.buffer,0,1),b:0}}else k==2?(r=Vt(t,o,9-(b&1)),o=r[0],v[b]=r[1]):k==3&&(e.t||Z(0),v[b]=
e.t[b])}var D=e.t=v,P=D[0],I=D[1],G=D[2],q=t[u-1];q||Z(0);var N=(u<<3)-8+ct(q)-G.b,R=N>>3,A=0,_=(t[R]|
t[R+1]<<8)>>(N&7)&(1<<G.b)-1;R=(N-=I.b)>>3;var H=(t[R]|t[R+1]<<8)>>(N&7)&(1<<I.b)-1;R=(N-=P.b)>>3;var j=(t[R]|
t[R+1]<<8)>>(N&7)&(1<<P.b)-1;for(++O;--O;){var re=G.s[_],ae=G.n[_],de=P.s[j],ge=P.n[j],me=I.s[H],Ie=I.
n[H];R=(N-=me)>>3;var rt=1<<me,ye=rt+((t[R]|t[R+1]<<8|t[R+2]<<16|t[R+3]<<24)>>>(N&7)&rt-1);R=(N-=wo[de])>>
3;var Fe=ru[de]+((t[R]|t[R+1]<<8|t[R+2]<<16)>>(N&7)&(1<<wo[de])-1);R=(N-=yo[re])>>3;var ot=nu[re]+((t[R]|
t[R+1]<<8|t[R+2]<<16)>>(N&7)&(1<<yo[re])-1);if(R=(N-=ae)>>3,_=G.t[_]+((t[R]|t[R+1]<<8)>>(N&7)&(1<<ae)-
1),R=(N-=ge)>>3,j=P.t[j]+((t[R]|t[R+1]<<8)>>(N&7)&(1<<ge)-1),R=(N-=Ie)>>3,H=I.t[H]+((t[R]|t[R+1]<<8)>>
(N&7)&(1<<Ie)-1),ye>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=ye-=3;else{var xt=ye-(ot!=0);xt?(ye=xt==3?e.
o[0]-1:e.o[xt],xt>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=ye):ye=e.o[0]}for(var b=0;b<ot;++b)g[A+b]=
g[w+b];A+=ot,w+=ot;var bt=A-ye;if(bt<0){var vt=-bt,ic=e.e+bt;vt>Fe&&(vt=Fe);for(var b=0;b<vt;++b)g[A+
b]=e.w[ic+b];A+=vt,Fe-=vt,bt=0}for(var b=0;b<Fe;++b)g[A+b]=g[bt+b];A+=Fe}if(A!=w)for(;w<g.length;)g[A++]=
g[w++];else A=g.length;n?e.y+=A:g=mo(g,0,A)}else if(n){if(e.y+=p,w)for(var b=0;b<p;++b)g[b]=g[w+b]}else
w&&(g=mo(g,w));return e.b=u,g}Z(2)}},"rzb"),ii=a(function(t,e){if(t.length==1)return t[0];for(var n=new Q(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var ci=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Q(0),!0);return}s<5&&
Z(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=ii(this.c,s),this.c=[],
this.l=0),typeof(this.s=Xc(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&Z(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=ii(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&Z(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=su(e,this.s);if(i)this.ondata(i,!1),Vc(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&Z(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&Z(5)},t})();var dr={};ac(dr,{CONFIG:()=>Ae,TYPES:()=>Oe,chainHash:()=>ee,readAnswer:()=>jo,readBatchHead:()=>Je,
readCertificate:()=>qe,readChange:()=>sn,readCommand:()=>ue,readEntry:()=>_e,readGenesis:()=>Te,readHeader:()=>pt,
readKeyChange:()=>an,readMembership:()=>ar,readModeChange:()=>Ho,readProof:()=>cr,readResult:()=>ur});var Tt=5n<<48n,Yt=a(t=>t>Tt&&t-Tt<253402300800000n,"isDealTag");function Zt(t,e,n,r){return S(K(258,
2),B(t),W(e),W(n),r)}a(Zt,"cosignedBody");function Yn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(Yn,"aarray");var ce=a((t,e,n)=>Re(t,e,n),
"abytes"),Rt=Ce;function Ye(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(Ye,"aobject");var ui=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function Y(t,e){let n=t;if(ui(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(ui(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(Y,"_getOwnOption");function ut(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(ut,"afunction");var fi=M,xo=a((...t)=>S(...t),"con\
catBytes"),hi=a(t=>Ge(t),"hexToBytes"),Xt=Rn,bo=a(t=>As(t),"randomBytes"),Vn=BigInt(0),di=BigInt(1),
iu=a(t=>t?`"${t}" `:"","atitle");function ve(t,e=""){if(typeof t!="boolean")throw new TypeError(iu(e)+
"expected boolean, got type="+typeof t);return t}a(ve,"abool");function au(t){if(typeof t=="bigint"){
if(!Ze(t))throw new RangeError("positive bigint expected, got "+t)}else Rt(t);return t}a(au,"abignum\
ber");function Jt(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(Jt,"asafenumber");function li(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?Vn:BigInt("0x"+t)}a(li,"hexToNumber");function Zn(t){return li(M(t))}a(Zn,"bytesToNumberBE");function St(t){
return li(M(Xe(Re(t)).reverse()))}a(St,"bytesToNumberLE");function vo(t,e){if(Ce(e),e===0)throw new Error(
"zero output length is invalid");t=au(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ge(r.padStart(n,"0"))}a(vo,"numberToBytesBE");function pi(t,e){return vo(
t,e).reverse()}a(pi,"numberToBytesLE");function Xe(t){return Uint8Array.from(ce(t))}a(Xe,"copyBytes");function Ze(t){return typeof t=="bigint"&&Vn<=t}a(Ze,"isPosBig");function Eo(t,e,n){return Ze(t)&&Ze(
e)&&Ze(n)&&e<=t&&t<n}a(Eo,"inRange");function Oo(t,e,n,r){if(!Eo(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(Oo,"aInRange");function Ao(t){if(t<Vn)throw new Error(
"expected non-negative bigint, got "+t);return t===Vn?0:t.toString(2).length}a(Ao,"bitLen");var gi=a(t=>(Rt(t,"n"),(di<<BigInt(t))-di),"bitMask");function Be(t,e={},n={},r="object"){Ye(t,r),Ye(e,"fields"),Ye(n,"optFields");function o(i,c,u){let d=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,h;if(!u&&c==="function")h=t[i];else try{h=Y(t,
i)}catch{throw new TypeError(`${d} is invalid: expected own property`)}if(u&&h===void 0)return;let l=typeof h;
if(l!==c||h===null)throw new TypeError(`${d} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,d])=>o(u,d,c)),"iter");s(e,!1),s(n,!0)}a(Be,"validateOb\
ject");var ie=BigInt(0),X=BigInt(1),dt=BigInt(2),wi=BigInt(3),To=BigInt(4),xi=BigInt(5),cu=BigInt(7),bi=BigInt(
8),uu=BigInt(9),du=BigInt(15),vi=BigInt(16),fu=BigInt("0x10000000000000000");function ne(t,e){if(e<=
ie)throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=ie?n:e+n}a(ne,"mod");
function hu(t,e,n){if(n<=X)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")
throw new TypeError("invalid exponent: expected bigint, got "+typeof e);if(e<ie)throw new Error("inv\
alid exponent, negatives unsupported");if(e===ie)return X;if(e===X)return t;let r=t%n;if(r<ie&&(r+=n),
e<fu){let c=X;for(;e>ie;)e&X&&(c=c*r%n),r=r*r%n,e>>=X;return c}let o=[];for(;e>ie;)o.push(Number(e&du)),
e>>=To;let s=new Array(16);s[0]=X,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];
for(let c=o.length-2;c>=0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}
a(hu,"pow");function Ee(t,e,n){if(n<=X)throw new Error("pow2: expected modulus > 1, got "+n);if(e<ie)
throw new Error("pow2: expected non-negative exponent, got "+e);let r=t;for(;e-- >ie;)r*=r,r%=n;return r}
a(Ee,"pow2");function mi(t,e){if(t===ie)throw new Error("invert: expected non-zero number");if(e<=X)
throw new Error("invert: expected modulus > 1, got "+e);let n=ne(t,e),r=e,o=ie,s=X;for(;n!==ie;){let c=r/
n,u=r-n*c,d=o-s*c;r=n,n=u,o=s,s=d}if(r!==X)throw new Error("invert: does not exist");return ne(o,e)}
a(mi,"invert");function Ro(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(Ro,"as\
sertIsSquare");function So(t,e){if((t&X)===ie)throw new Error(e+": expected odd modulus, got "+t)}a(
So,"aoddModulus");function Ei(t,e){let n=t,r=(n.ORDER+X)/To,o=n.pow(e,r);return Ro(n,o,e),o}a(Ei,"sq\
rt3mod4");function lu(t,e){let n=t,r=(n.ORDER-xi)/bi,o=n.mul(e,dt),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,dt),s),u=n.mul(i,n.sub(c,n.ONE));return Ro(n,u,e),u}a(lu,"sqrt5mod8");function pu(t){let e=Qn(
t),n=Oi(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+cu)/vi;return((c,u)=>{let d=c,h=d.pow(u,
i),l=d.mul(h,r),p=d.mul(h,o),m=d.mul(h,s),x=d.eql(d.sqr(l),u),g=d.eql(d.sqr(p),u);h=d.cmov(h,l,x),l=
d.cmov(m,p,g);let w=d.eql(d.sqr(l),u),T=d.cmov(h,l,w);return Ro(d,T,u),T})}a(pu,"sqrt9mod16");function Oi(t){
if(t<wi)throw new Error("sqrt is not defined for small field");So(t,"tonelliShanks");let e=t-X,n=0;for(;e%
dt===ie;)e/=dt,n++;let r=dt,o=Qn(t);for(;Qt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Ei;let s=o.pow(r,e),i=(e+X)/dt;return a(function(u,d){
let h=u;if(h.is0(d))return d;if(Qt(h,d)!==1)throw new Error("Cannot find square root");let l=n,p=h.mul(
h.ONE,s),m=h.pow(d,e),x=h.pow(d,i);for(;!h.eql(m,h.ONE);){if(h.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,w=h.sqr(m);for(;!h.eql(w,h.ONE);)if(g++,w=h.sqr(w),g===l)
throw new Error("Cannot find square root");let T=X<<BigInt(l-g-1),y=h.pow(p,T);l=g,p=h.sqr(y),m=h.mul(
m,p),x=h.mul(x,y)}return x},"tonelliSlow")}a(Oi,"tonelliShanks");function gu(t){return So(t,"Fp.sqrt"),
t%To===wi?Ei:t%bi===xi?lu:t%vi===uu?pu(t):Oi(t)}a(gu,"FpSqrt");var Ai=a((t,e)=>(ne(t,e)&X)===X,"isNe\
gativeLE"),mu=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function kt(t){if(Ye(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);Jt(t.BYTES,"BYTES"),Jt(t.BITS,"BIT\
S");for(let e of mu)ut(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=X)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(kt,"validateField");function Jn(t,e,n=!1){kt(t),Yn(e,"nums"),ve(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,d)=>r.is0(u)?c:(o[d]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,d)=>r.
is0(u)?c:(o[d]=r.mul(c,o[d]),r.mul(c,u)),i),o}a(Jn,"FpInvertBatch");function Qt(t,e){kt(t);let n=t;So(n.ORDER,"FpLegendre");let r=(n.ORDER-X)/dt,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Qt,"FpLegendre");function yu(t,e){if(e!==void 0&&Rt(e),t<=ie)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=Ao(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(yu,"nLengt\
h");var yi=new WeakMap,Xn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ie;ONE=X;_lengths;_mod;constructor(e,n={}){
if(e<=X)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,Be(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=Y(n,"B\
ITS"),s=Y(n,"sqrt"),i=Y(n,"isLE"),c=Y(n,"allowedLengths"),u=Y(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:d,nByteLength:h}=yu(e,r);if(h>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=d,this.BYTES=h,Object.freeze(this)}create(e){return ne(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return ie<=e&&e<this.ORDER}is0(e){return e===ie}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&X)===X}neg(e){return ne(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return ne(e*e,this.ORDER)}add(e,n){return ne(e+n,this.ORDER)}sub(e,n){return ne(e-n,this.ORDER)}mul(e,n){
return ne(e*n,this.ORDER)}pow(e,n){return hu(e,n,this.ORDER)}div(e,n){return ne(e*mi(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return mi(
e,this.ORDER)}sqrt(e){let n=yi.get(this);return n||yi.set(this,n=gu(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?pi(e,this.BYTES):vo(e,this.BYTES)}fromBytes(e,n=!1){ce(e),ve(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let d=new Uint8Array(o);d.
set(e,s?0:d.length-e.length),e=d}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?St(e):Zn(e);if(c&&(u=ne(u,i)),!n&&!this.isValid(u))throw new Error("inv\
alid field element: outside of range 0..ORDER");return u}invertBatch(e){return Jn(this,e,!0)}cmov(e,n,r){
return ve(r,"condition"),r?n:e}};function Qn(t,e={}){return Object.freeze(Xn.prototype),new Xn(t,e)}
a(Qn,"Field");var Bo=BigInt(0),en=BigInt(1),wu=BigInt(4),ko=16,Ti=128,xu=5,Ri=2**31;function tn(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);ut(e.fromAffine,"\
Point.fromAffine"),ut(e.fromBytes,"Point.fromBytes"),ut(e.fromHex,"Point.fromHex"),Ye(e.BASE,"Point.\
BASE"),Ye(e.ZERO,"Point.ZERO"),kt(e.Fp),kt(e.Fn)}a(tn,"validatePointCons");function ki(t,e){tn(t),$i(
e,t);let n=Jn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(ki,"normaliz\
eZ");function bu(t,e,n=1){if(Rt(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(bu,"validateW");function vu(t,e){let n=t*(4*e+128);if(n>Ri)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Ri/2**20+" MiB")}a(vu,"val\
idateTableBytes");function Eu(t,e){if(t!==void 0){ut(t,"randomBytes");try{let n=t(e);if(!Xt(n)||n.length!==
e)return}catch{return}return t}}a(Eu,"probeRandomBytes");function $i(t,e){Yn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a($i,"validateMSMPoints");function Ou(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):Ze(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(Ou,"validateMSMScalars");
var Bi=new WeakMap;function $o(t){return Bi.get(t)||1}a($o,"getWindowSize");function Au(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(Au,"oddMultiples");function Tu(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>Bo;){let i=0;t&en&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=en}return s}a(Tu,"wnafDigits");function Ru(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let d=Number(t&s);t>>=i,d>o&&(d-=r,t+=en),c.push(d)}if(t!==Bo)throw new Error(
"invalid wnaf");return c}a(Ru,"signedWindowDigits");function Su(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(Su,"wnafWalk");
var er=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
tn(e),this.randomBytes=Eu(n,ko),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let d=c;for(let h=0;h<s;h++)i.push(d),
d=d.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=Ru(n,r,o),u=this.ZERO,d=this.BASE;for(let h=0;h<o;h++){let l=c[h],p=h*i,m=Math.
abs(l)-1,x=s[p];for(let w=1;w<i;w++)x=w===m?s[p+w]:x;let g=x.negate();l===0?d=d.add(s[p]):u=u.add(l<
0?g:x)}return{p:u,f:d}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.
W===e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!Eo(n,en,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=$o(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+Ti,s=this.randomBytes(ko);if(!Xt(s)||s.length!==ko)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Zn(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=xu,s=1<<o,i=gi(o),c=new Array(s);c[0]=this.ZERO;for(let h=1;h<s;h++)c[h]=c[h-1].add(e);let u=Math.
ceil(r/o),d=this.ZERO;for(let h=u-1;h>=0;h--){if(h!==u-1)for(let m=0;m<o;m++)d=d.double();let l=Number(
n>>BigInt(h*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;d=d.add(p)}return{p:d,f:d}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===en?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!Ze(n))throw new Error("invalid scalar");let o=$o(e);if(o===1||n>=this.Point.Fn.ORDER)return ku(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),bu(n,this.bits);let r=Math.ceil((this.bits+Ti)/n)+1;vu(r*2**(n-1),this.Point.Fp.
BYTES),Bi.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return $o(e)!==1}};function ku(t,e,n,r=!1){
if(tn(t),$i(e,t),ve(r,"allowOversized"),Ou(n,t.Fn,r?t.Fn.ORDER**wu:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>Au(i,4)),s=n.map(i=>Tu(i,4));return Su(
t.ZERO,o,s)}a(ku,"mulAddUnsafe");function Si(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return kt(e),e}else return Qn(t,{isLE:n})}a(Si,"createField");function _i(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
Be(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let d=Y(e,u);d!==
void 0&&(s[u]=d)}for(let u of["p","n","h"]){let d=s[u];if(!(Ze(d)&&d!==Bo))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=Si(s.p,Y(n,"Fp"),r),c=Si(s.n,Y(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(_i,"createCurveFields");function Ni(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(Ni,"createKeygen");var tr=BigInt(0),nn=BigInt(1),nr=BigInt(2),$u=BigInt(4),Pi=BigInt(8);function Bu(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(Bu,"i\
sEdValidXY");function Ii(t,e={}){Be(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=_i("edwards",t,n,
Y(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Qt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Qt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Be(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=Y(n,"randomBytes")??bo,d=Y(n,"uvRatio"),h=nr<<BigInt(o.BYTES*8)-nn;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=h>>nn)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(O){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(O)}a(l,"isOdd");let p=d===void 0?(O,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(O,E))}}catch{return{isValid:!1,value:tr}}}:d;if(!Bu(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.
mul(i.a,O);function x(O,E,v=!1){let b=v?nn:tr;return Oo("coordinate "+O,E,b,o.ORDER),E}a(x,"acoord");
function g(O){if(!(O instanceof w))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class w{static{
a(this,"Point")}static BASE=new w(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new w(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,v,b,k){this.X=x("x",E),this.Y=x("y",v),this.
Z=x("z",b,!0),this.T=x("t",k),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
w)throw new Error("extended point not allowed");let{x:v,y:b}=E||{};return x("x",v),x("y",b),new w(v,
b,o.ONE,o.mul(v,b))}static fromBytes(E,v=!1){let b=o.BYTES,{a:k,d:U}=i;E=Xe(ce(E,b,"point")),ve(v,"z\
ip215");let D=Xe(E),P=E[b-1];D[b-1]=P&-129;let I=St(D),G=v?h:o.ORDER;Oo("point.y",I,tr,G);let q=o.sqr(
I),N=o.sub(q,o.ONE),R=o.sub(o.mulN(U,q),k),{isValid:A,value:_}=p(N,R);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let H=l(_),j=(P&128)!==0;if(!v&&o.is0(_)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==H&&(_=o.neg(_)),w.fromAffine({x:_,y:v?o.create(I):I})}static fromHex(E,v=!1){
return w.fromBytes(hi(E),v)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,v=!0){
return ve(v,"isLazy"),y.setWindowSize(this,E),v||this.multiply(nr),this}assertValidity(){let E=this,
{a:v,d:b}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:k,Y:U,Z:D,T:P}=E,I=o.sqr(k),G=o.
sqr(U),q=o.sqr(D),N=o.sqr(q),R=o.mul(I,v),A=o.mul(o.add(R,G),q),_=o.add(N,o.mul(b,o.mul(I,G)));if(!o.
eql(A,_))throw new RangeError("bad point: equation left != right (1)");let H=o.mul(k,U),j=o.mul(D,P);
if(!o.eql(H,j))throw new RangeError("bad point: equation left != right (2)")}equals(E){g(E);let{X:v,
Y:b,Z:k}=this,{X:U,Y:D,Z:P}=E,I=o.mul(v,P),G=o.mul(U,k),q=o.mul(b,P),N=o.mul(D,k);return o.eql(I,G)&&
o.eql(q,N)}is0(){return this.equals(w.ZERO)}negate(){return new w(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:v,Z:b}=this,k=o.sqr(E),U=o.sqr(v),D=o.mul(o.sqr(b),nr),P=m(k),I=o.addN(E,
v),G=o.sub(o.subN(o.sqr(I),k),U),q=o.addN(P,U),N=o.subN(q,D),R=o.subN(P,U),A=o.mul(G,N),_=o.mul(q,R),
H=o.mul(G,R),j=o.mul(N,q);return new w(A,_,j,H)}add(E){g(E);let{d:v}=i,{X:b,Y:k,Z:U,T:D}=this,{X:P,Y:I,
Z:G,T:q}=E,N=o.mul(b,P),R=o.mul(k,I),A=o.mul(o.mulN(D,v),q),_=o.mul(U,G),H=o.sub(o.subN(o.mulN(o.addN(
b,k),o.addN(P,I)),N),R),j=o.subN(_,A),re=o.addN(_,A),ae=o.sub(R,m(N)),de=o.mul(H,j),ge=o.mul(re,ae),
me=o.mul(H,ae),Ie=o.mul(j,re);return new w(de,ge,Ie,me)}subtract(E){return g(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:v,f:b}=y.
mulSecret(this,E,c,T);return T([v,b])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===tr?w.ZERO:this.is0()||E===nn?this:y.mulUnsafe(
this,E,T)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return y.mulUnsafe(this,i.
n).is0()}toAffine(E){let v=this,b=E;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:k,Y:U,Z:D}=v,P=v.is0();b==null&&(b=P?o.create(Pi):o.inv(
D));let I=o.mul(k,b),G=o.mul(U,b),q=o.mul(D,b);if(P)return{x:o.ZERO,y:o.ONE};if(!o.eql(q,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:G}}clearCofactor(){return c===nn?this:c===nr?this.double():c===$u?this.
double().double():c===Pi?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:v}=this.
toAffine(),b=o.toBytes(v);return b[b.length-1]|=l(E)?128:0,b}toHex(){return fi(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let T=a(O=>ki(w,O),"normalize"),y=new er(w,u);return y.
bits>=6&&w.BASE.precompute(6),Object.freeze(w.prototype),Object.freeze(w),w}a(Ii,"edwards");function Ci(t,e,n={}){if(tn(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;Be(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=Y(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let d=r.outputLen,h=2*c.BYTES;if(d!==void 0&&(Jt(d,"hash.outputLen"),d!==h))throw new Error(
`hash.outputLen must be ${h}, got ${d}`);let l=Y(o,"randomBytes")??bo,p=Y(o,"toMontgomery"),m=Y(o,"t\
oMontgomerySecret"),x=Y(o,"adjustScalarBytes"),g=x===void 0?A=>A:x,w=Y(o,"domain"),T=w===void 0?(A,_,H)=>{
if(ve(H,"phflag"),_.length||H)throw new Error("Contexts/pre-hash are not supported");return A}:w;function y(A){
return u.create(St(A))}a(y,"modN_LE");function O(A){let _=I.secretKey;ce(A,I.secretKey,"secretKey");
let H=ce(r(A),2*_,"hashedSecretKey"),j=g(H.slice(0,_)),re=H.slice(_,2*_),ae=y(j);return{head:j,prefix:re,
scalar:ae}}a(O,"getPrivateScalar");function E(A){let{head:_,prefix:H,scalar:j}=O(A),re=i.multiply(j),
ae=re.toBytes();return{head:_,prefix:H,scalar:j,point:re,pointBytes:ae}}a(E,"getExtendedPublicKey");
function v(A){return E(A).pointBytes}a(v,"getPublicKey");function b(A=Uint8Array.of(),..._){let H=xo(
..._);return y(r(T(H,ce(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function k(A,_,H={}){Be(
H,{},{},"options"),A=Xe(ce(A,void 0,"message"));let j=Y(H,"context");j!==void 0&&(j=Xe(ce(j,void 0,"\
context"))),s&&(A=s(A));let{prefix:re,scalar:ae,pointBytes:de}=E(_),ge=b(j,re,A),me=i.multiply(ge).toBytes(),
Ie=b(j,me,de,A),rt=u.create(ge+Ie*ae);if(!u.isValid(rt))throw new Error("sign failed: invalid s");let ye=xo(
me,u.toBytes(rt));return ce(ye,I.signature,"result")}a(k,"sign");let U={zip215:Y(o,"zip215")};function D(A,_,H,j=U){
Be(j);let re=Y(j,"context"),ae=Y(j,"zip215"),de=ae===void 0?!!U.zip215:ae,ge=I.signature;A=Xe(ce(A,ge,
"signature")),_=ce(_,void 0,"message"),H=Xe(ce(H,I.publicKey,"publicKey")),de!==void 0&&ve(de,"zip21\
5"),T(Uint8Array.of(),re===void 0?Uint8Array.of():ce(re,void 0,"context"),!!s),s&&(_=s(_));let me=ge/
2,Ie=A.subarray(0,me),rt=St(A.subarray(me,ge)),ye,Fe,ot;try{ye=t.fromBytes(H,de),Fe=t.fromBytes(Ie,de),
ot=i.multiplyUnsafe(rt)}catch{return!1}if(!de&&ye.isSmallOrder())return!1;let xt=b(re,Ie,H,_);return Fe.
add(ye.multiplyUnsafe(xt)).subtract(ot).clearCofactor().is0()}a(D,"verify");let P=c.BYTES,I={secretKey:P,
publicKey:P,signature:2*P,seed:P};function G(A){return A=A===void 0?l(I.seed):A,ce(A,I.seed,"seed")}
a(G,"randomSecretKey");function q(A){return Xt(A)&&A.length===I.secretKey}a(q,"isValidSecretKey");function N(A,_){
_!==void 0&&ve(_,"zip215");try{return!!t.fromBytes(A,_===void 0?U.zip215:_)}catch{return!1}}a(N,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:G,isValidSecretKey:q,isValidPublicKey:N,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(I),Object.freeze(R),Object.freeze(
{keygen:Ni(G,v),getPublicKey:v,sign:k,verify:D,utils:R,Point:t,lengths:I})}a(Ci,"eddsa");var _o=BigInt(1),Ui=BigInt(2);var _u=BigInt(5),Nu=BigInt(8),No=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Pu={p:No,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Nu,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function Iu(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=No,c=t*t%
s*t%s,u=Ee(c,Ui,s)*c%s,d=Ee(u,_o,s)*t%s,h=Ee(d,_u,s)*d%s,l=Ee(h,e,s)*h%s,p=Ee(l,n,s)*l%s,m=Ee(p,r,s)*
p%s,x=Ee(m,o,s)*m%s,g=Ee(x,o,s)*m%s,w=Ee(g,e,s)*h%s;return{pow_p_5_8:Ee(w,Ui,s)*t%s,b2:c}}a(Iu,"ed25\
519_pow_2_252_3");function ji(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(ji,"adjustScalarBytes");var Mi=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function Cu(t,e){let n=No,
r=ne(e*e*e,n),o=ne(r*r*e,n),s=Iu(t*o).pow_p_5_8,i=ne(t*r*s,n),c=ne(e*i*i,n),u=i,d=ne(i*Mi,n),h=c===t,
l=c===ne(-t,n),p=c===ne(-t*Mi,n);return h&&(i=u),(l||p)&&(i=d),Ai(i,n)&&(i=ne(-i,n)),{isValid:h||l,value:i}}
a(Cu,"uvRatio");var Po=Ii(Pu,{uvRatio:Cu}),Hi=Po.Fp;function Uu(t){let{y:e}=t;return Hi.toBytes(Hi.div(
_o+e,_o-e))}a(Uu,"toMontgomery");function Mu(t){let e=Po.Fp.BYTES;return Re(t,e),ji(Qr(t.subarray(0,
e))).slice(0,e)}a(Mu,"toMontgomerySecret");function Hu(t){return Ci(Po,Qr,Object.assign({adjustScalarBytes:ji,toMontgomery:Uu,toMontgomerySecret:Mu,
zip215:!0},t))}a(Hu,"ed");var rn=Hu({});var ft=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Co=a(t=>ft?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function $t(t,e,n){if(ft){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=ft.createPublicKey({key:o,
format:"jwk"});if(ft.verify(null,e,s,n))return!0}catch{}}return rn.verify(n,e,B(t,32),{zip215:!0})}a(
$t,"goodSignature");function we(t){let e=!1;try{e=!rn.Point.fromHex(t,!1).isSmallOrder()}catch{}f(e,
`${t} is no public key, or a weak one`)}a(we,"checkKey");var V=a(t=>L("",t).slice(0,16),"keyID"),rr="\
0".repeat(16),te=1,ht=2,Di=3,Li=7,or=9,qi=10,on=11,sr=15;function ir(t,e,n){return S(C("juno1"),K(t,
1),B(e),n)}a(ir,"toBeSigned");function xe(t,e,n,r,o,s){let i=$t(t,ir(e,n,r),o);f(i,`the signature of\
 ${s} is not one of key ${V(t)}`)}a(xe,"checkSignature");function Uo(t){let e="this client reads pla\
in key files only";f(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),f(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);f(n,"this is no key fil\
e");let r=B(n[2]),o=M(rn.getPublicKey(r));return f(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:V(o)}}a(Uo,"readKey");var ju="302e020100300506032b657004220420",Io=new WeakMap;
function lt(t,e,n,r){let o=ir(e,n,r);if(!ft)return rn.sign(o,t.secret);if(!Io.has(t.secret)){let s=Buffer.
from(ju+M(t.secret),"hex");Io.set(t.secret,ft.createPrivateKey({key:s,format:"der",type:"pkcs8"}))}return new Uint8Array(
ft.sign(null,o,Io.get(t.secret)))}a(lt,"sign");var Oe=["","term-start","command","batch","config","key","mode","noop"],Ae=4;function pt(t){let[e,n,
r]=[t.u64(),t.u64(Mt),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
pt,"readHeader");function _e(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(Mt)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return f(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:L("",s)}}
a(_e,"readEntry");function ee(t,e,n){let r=S(K(e,8),K(n.term,8),K(n.time,8),K(n.type,1));return L("j\
uno1/entry",t,r,n.payloadHash)}a(ee,"chainHash");function ar(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(y=>({node:y.u32(),address:y.line(),key:y.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,y=>({name:y.name(),key:y.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];f(t.uvarint(),
"no checkpoints");let d=[...o,...s,...i].map(y=>y.key),h=new Map(d.map(y=>[V(y),y])),l=new Map(o.map(
y=>[y.node,y.key])),p=[...o,...s].map(y=>y.node);for(let y of[o,s]){let O=y.every((E,v)=>v===0||y[v-
1].node<E.node);f(O,"nodes that are not in order")}f(Nn(i.map(y=>y.name)),"administrators that are n\
ot in order"),f(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),f(h.size===d.length&&
!h.has(rr),"a key that is there twice"),f(c<=i.length,"more approvals wanted than there are administ\
rators"),f(l.has(u),"a first leader who does not vote");let m=new Map(i.map(y=>[V(y.key),y.key])),x=new Map(
i.map(y=>[V(y.key),y.name])),g=Math.floor((o.length-1)/3),w=Math.ceil((o.length+g+1)/2),T=L("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:x,keys:h,threshold:c,faulty:g,quorum:w,hash:T}}
a(ar,"readMembership");function Te(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(Mt);let o=t.bytes(32),s=t.byte(0,1)===1,i=ar(t),c=Fi(t),u=r===2?t.byte(1,2):0,d=a((y,O)=>String.
fromCharCode(...o.subarray(y,O)),"tag"),h=u===2&&d(0,11)==="juno1/rules"&&o[11]>=3,l=h?o[11]:0,p=h&&
d(12,20)==="/protect";f(!p||i.threshold,"client protection without administrators"),f(i.epoch===0,"a\
 genesis of a later epoch");let m=new Set(c.map(y=>V(y.key)));f(m.size===c.length&&!m.has(rr),"a cli\
ent's key that is there twice");for(let y of i.keys.values())we(y);let x=L("juno1/genesis",t.since(n)),
g=e===3?t.list(64,Du):[];f(e!==3||g.length,"a recovered ledger without a recovery");let[w,T]=[x,0];for(let{
ends:y,predecessor:O,term:E,next:v,at:b}of g)T+=y.length+1,f(O===w,"a recovery of another ledger"),f(
Number(E>>32n)+1===T&&v.epoch===T,"a recovery of another epoch"),w=b.hash;return{ledger:w,open:s,membership:i,
clients:c,upgraded:h,rules:l,protects:p,origin:x,recoveries:g}}a(Te,"readGenesis");function Fi(t){let e=t.
list(1e4,n=>({name:n.name(),role:n.byte(1,2),key:n.hex(32)}));f(new Set(e.map(n=>n.name)).size===e.length,
"a client twice");for(let{key:n}of e)we(n);return e}a(Fi,"readClients");function Du(t){let e=a(y=>({
before:y.hex(32),entry:_e(y),certificate:Mo(y)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(Mt),
t.sized(524288)],i=t.byte(0,1)?Mo(t):void 0,[c,u]=[Bt(t,100),Bt(t,100)],d=$(s,y=>{let O=y.version(2,
3)===3,[E,v]=[y.hex(32),ar(y)],[b,k]=[y.hex(32),y.position()],U=O?y.byte(...Array.from({length:15},(G,q)=>q+
1)):0,[D,P,I]=[!!(U&1),!!(U&4),!!(U&8)];return I&&Fi(y),{previous:E,next:v,predecessor:b,head:k,halted:D,
rewound:P,sandbox:I}}),{head:h,next:l}=d;f(h.index<2n**63n-1n,"a recovery after too many entries");for(let y of l.
keys.values())we(y);let[p,m]=[h.index+1n,L("",s)],x={index:p,hash:ee(h.hash,p,{term:r,time:o,type:Ae,
payloadHash:m})},g=a(y=>M(K(y,8)),"u64"),w=`${g(r)}${g(o)}04${m}`,T=`010201${g(r)}${g(p)}${x.hash}00${h.
hash}${w}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,...d,at:x,end:T}}a(Du,"re\
adRecovery");function Lu(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),t.byte(0,1,2,3)],s=o&
1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();f(r,"a vote of node 0");let u=t.since(
e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),signature:t.bytes(64)}}
a(Lu,"readVote");function qe(t){let e=cr(t);return f(e.before&&e.first,"a certificate that does not \
stand alone"),{...e,before:e.before,first:e.first}}a(qe,"readCertificate");function cr(t){let e=Mo(t);
return f(!e.prepare,"no commit certificate"),e}a(cr,"readProof");function Mo(t){let e=t.at;t.version(
1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,Lu)];if(!r)return{
term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),pt(t)],d=[u,...t.list(
65536,pt)];return{term:o,at:s,votes:i,before:c,first:u,headers:d,prepare:n,bytes:t.since(e)}}a(Mo,"r\
eadAny");function Bt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return f(Nn(
n.map(r=>r.id)),"approvals that are not in order"),n}a(Bt,"readApprovals");function sn(t){t.version(
1);let[e,n]=[t.hex(32),ar(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:Bt(t),approvals:Bt(
t)}}a(sn,"readChange");function Ho(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(3,4,
5,6):0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let d=t.
since(0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:d,approvals:Bt(t,100)}}a(
Ho,"readModeChange");function ue(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.
uvarint()],[s,i,c]=[t.at,t.bytes(1)[0],t.text(65536)],u=e===2?t.uvarint():0n,d=e===2?t.list(63,y=>y.
hex(8)):[];f(e!==2||u||d.length,"a long form without a reason"),f(Nn(d)&&!d.includes(n),"cosigners t\
hat are not in order"),f(r,"request 0");let[h,l]=[t.since(0),t.since(s)],p=d.length>0&&Yt(o),m=p?Zt(
n,o,1n,l):h,x=e===1?new Uint8Array:t.bytes(64),g=d.map(()=>t.bytes(64)),w=S(h,...g);return{kind:te,...{
form:e,key:n,request:r,expires:o,language:i,text:c,gas:u,cosigners:d},cosigned:m,cosignatures:g,body:w,
signature:x,terms:l,deal:p}}a(ue,"readCommand");function Je(t){let e=t.version(1,2)===2,[n,r,o]=[t.hex(
8),t.uvarint(),t.uvarint(e?110000n:4095n)];f(o&&r&&r+o<=le,"a batch without commands or numbers");let[
s,i]=[t.hex(32),t.since(0)];return{kind:ht,atomic:e,key:n,first:r,count:o,root:s,body:i,signature:t.
bytes(64)}}a(Je,"readBatchHead");function an(t){let e=t.version(1,2),[n,r,o]=[t.byte(1,3,e===1?2:4),
t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],d=S(C("juno1/request"),t.since(
s),K(0,1)),h=t.hex(8),l=S(C("juno1/key-approval"),K(n,1),t.since(s)),p=t.since(0),m=t.bytes(64),x=e===
2?Bt(t,100):[];f(o,"request 0"),f(/[^0]/.test(u)===(n!==3),"with or without a new key"),f(m.some(Boolean)===
(n!==3),"with or without a proof of possession"),f(h!==rr==(n!==1),"with or without a key that ends");
let g=t.since(0);return{kind:qi,key:r,request:o,...{action:n,client:i,role:c,fresh:u,ends:h,unsigned:p,
possessed:m},...{version:e,requested:d,approved:l,approvals:x},body:g,signature:t.bytes(64)}}a(an,"r\
eadKeyChange");function ur(t){let e=t.at,n=t.version(1,2),[r,o,s]=[t.byte(1,2),t.text(32),t.text(65536)];
n===2&&(f(t.uvarint(),"a program that cost nothing"),t.text(128),t.bytes(32));let i=L("juno1/result",
t.since(e)),c=t.text(65536);return f((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),
{code:o,value:s,message:c,hash:i}}a(ur,"readResult");function jo(t){t.version(1);let[e,n,r,o]=[t.u32(),
t.name(),t.u64(),t.hex(32)],s=t.position();f(e&&r&&s.index,"an answer of nobody or to nothing");let i=t.
since(0),c=ur(t),u={node:e,client:n,request:r,command:o,at:s,result:c},d=S(i,B(c.hash));return{...u,
body:d,key:t.hex(8),signature:t.bytes(64)}}a(jo,"readAnswer");var fr="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",be=a(t=>Number(
t>>32n),"epochOf");function cn(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=be(r.term)+(r.type===Ae?1:
0);f(be(e.term)===o,"an entry of another epoch"),f(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(cn,"checkOrder");function hr(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(ee(r.at(-1)??n.before,c,i))}f(n.at.index&&r[0]===n.at.
hash,"a certificate of another entry than it brings"),cn(n.headers);let o=n.first.type===Ae&&be(n.first.
term)===be(n.term);f(n.first.term===n.term||o,"a certificate of another term than its entry"),f(be(n.
term)===e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`n\
ode${i.node}`,e.voters.get(i.node)],d=u&&!s.includes(i.node)&&i.term===n.term;f(d,`a vote of ${c} th\
at does not count`),s.push(i.node);let h=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");f(h(i.
prepared)||n.prepare&&h(i.accepted),`a vote of ${c} for something else`),f(i.key===V(u),`a vote unde\
r a key that is not that of ${c}`),xe(u,Di,t,i.body,i.signature,c)}return f(s.length>=e.quorum,`${s.
length} votes, ${e.quorum} are a quorum`),s}a(hr,"checkCertificate");function Gi(t){return{members:t.
membership,begin:{index:0n,hash:t.origin},time:0n}}a(Gi,"firstEpoch");function un(t,e,n){let{entry:r,
before:o,certificate:s}=n,i=e.members,c={index:r.index,hash:ee(o,r.index,r)};f(r.type===Ae&&he(c,s.at),
"an epoch that ends with another entry");let u=r.index>e.begin.index&&r.time>=e.time;f(u,"an epoch t\
hat ends too early"),f(r.index>1n||o===e.begin.hash,"a first entry that follows no genesis"),f(!s.prepare,
"an epoch whose end is not committed"),hr(t,i,s);let d=$(r.payload,sn);return Do(t,i,d),{members:d.next,
begin:c,time:r.time}}a(un,"nextEpoch");function Do(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;
f(n.previous===e.hash,"a change of other members"),f(r.epoch===e.epoch+1,"an epoch that is not the n\
ext one"),Qe(t,e,or,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));f(c.length===s.length,"n\
ot one proof of possession for each new key");for(let{id:u,signature:d}of s){let h=r.keys.get(u);f(h&&
c.includes(u),"a proof of possession of a key that is not new"),we(h),xe(h,sr,t,i,d,"a proof of poss\
ession")}}a(Do,"checkChange");function Qe(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;f(s,
"a change that too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);f(u,`an appro\
val by ${i}, who is no administrator`),xe(u,n,t,r,c,"an approval")}}a(Qe,"checkApprovals");function lr(t,e,n){
let r=et(e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{
members:r.members,voted:[]};f(n.term<=o.recovery.term,"a certificate of a later term than the ledger\
 was recovered from")}let s=hr(t,r.members,n),i=!o||n.first.type!==Ae||he(n.at,o.begin);return f(i,"\
an epoch with two ends"),f(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,
voted:s}}a(lr,"checkFinal");function et(t,e,n){let r=be(e),[o,s]=[t[r],t[r+1]];f(o,`epoch ${r}, whos\
e members are not proven`),f(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||
n.index<s.begin.index||he(n,s.begin);return f(i,`an entry of epoch ${r} after it ended`),o}a(et,"inF\
orce");function pr(t,e,n,r){let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];
f(i!==void 0,"a path that is too short"),o=e%2n===0n?L("",o,i):L("",i,o)}return f(s===r.length,"a \
path that is too long"),o}a(pr,"merkleRoot");function Ne(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(Ne,"timeText");var gt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function Lo(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[V(n),n]));return{
...t,admins:e,threshold:e.size}}a(Lo,"adminsOrVoters");function dn(t,e){return t.recoveries.find(r=>be(
e)<=be(r.term))?.predecessor??t.ledger}a(dn,"idOf");function mt(t,e=[]){let n=[Gi(t)],r=a(s=>ee(s.before,
s.entry.index,s.entry)+M(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){f(u.before&&u.first,"a certificate that does not stand alone");let d={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(un(s.predecessor,n.at(-1),
d)),o.push(r(d))}n.push(qu(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
un(t.ledger,n.at(-1),s)):f(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(mt,"pro\
veEpochs");function qu(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:x,first:g}=s;f(x&&g,"a certificate that does not stand alone"),et(
t,s.term,s.at),hr(e.predecessor,n,{...s,before:x,first:g}),i=g.type===Ae?{index:s.at.index-1n,hash:x}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}f(he(e.head,i),"a recovery after another entry than the certif\
ied one"),f(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),f(e.previous===n.
hash,"a recovery of other members");let d=e.rewound?Lo(n):n,h=S(B("0101"),W(le),fe(C(`superseded by \
ledger ${e.at.hash}`)));e.sandbox||(Qe(e.predecessor,d,or,B("02"+e.at.hash),e.approvals),Qe(e.predecessor,
d,on,h,e.halts));let l=i.index;if(s?.prepare){let x=s.votes.map(w=>w.committed.index).sort((w,T)=>w>
T?-1:+(w<T)),g=x[n.faulty]>r.index?x[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([x])=>e.
approvals.some(g=>g.id===x)),m={...e,committed:l,names:p.map(([,x])=>x)};return{members:e.next,begin:e.
at,time:e.time,recovery:m}}a(qu,"recoveredEpoch");function Ki(t){let e=t.flatMap(n=>n.recovery??[]);
return e.slice(e.map(n=>n.sandbox).lastIndexOf(!0)+1)}a(Ki,"recoveriesOf");function Fu(t){let e=t.filter(
n=>n.recovery?.sandbox).at(-1)?.recovery;return e?[`proven: ledger ${e.at.hash} is a SANDBOX, which \
anybody can make: a copy for tests of ledger ${e.predecessor} up to entry ${e.head.index}, and not i\
ts successor`]:[]}a(Fu,"sandboxSentences");function gr(t){let e=Ki(t).map(r=>`proven: ledger ${r.at.
hash} continues ledger ${r.predecessor} after entry ${r.head.index}/${r.head.hash}, by a recovery da\
ted ${Ne(r.time)} that `+(r.names.length?`these administrators of epoch ${be(r.term)} approved: ${Se(
r.names.join(", "))}`:"every voter approved")+(r.rewound?"; a point-in-time restore left any later e\
ntries behind":""));return e.length&&e.push("not proven: that a recovery lost no entries, or that no\
 other ledger continues the same one"),[...Fu(t),...e]}a(gr,"recoverySentences");function mr(t,e,n){
let r=e&&$(e,Te),o=[void 0,t.ledger,r?.ledger].includes(n);return f(o,`it is of ledger ${t.ledger}`),
r}a(mr,"readSuccessor");function yr(t,e,n){if(!e)return gr(t.epochs);let r=mt(e);if(e.ledger!==t.ledger){
let s=Ki(r).find(u=>u.predecessor===t.ledger);f(s,`it is of ledger ${t.ledger}, which the successor \
does not continue`);let c=t.epochs.slice(0,be(s.term)+1).every((u,d)=>he(u.begin,r[d].begin));f(c,"t\
wo histories: an epoch with two ends"),Gu(t,s)}let o=[`proven: entry ${t.index} is in the history of\
 ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the successor you mean; \
compare its hash"),[...o,...gr(r)]}a(yr,"lineage");function Gu(t,e){let n=t.chain[Number(e.head.index-
t.index)];n!==e.head.hash&&(f(t.index<e.head.index&&t.term<=e.term,`lost in the recovery: the receip\
t proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have it: that one \
continues after entry ${e.head.index}/${e.head.hash}`),f(t.index<=e.committed||!n&&t.committedIn<=e.
term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} wer\
e only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export wi\
th --known ${t.index}/${t.chain[0]}`))}a(Gu,"checkInherited");function Ku(t,e){let n=new TextDecoder().decode(t.subarray(0,16));Et(n.split(`
`)[0],"juno carrier",3);let r=/^juno carrier ([123])\n\0$/.exec(n);f(r,"this is no export");let o=Vu(
Wu(t.subarray(16)),r[1]!=="1",e),{ledger:s,tip:i}=o;o.settle(!0),f(he(o.proven,i),`nothing proves th\
e entries behind ${o.proven.index}`);let c=[`proven: entries 1 to ${i.index} are in ledger ${s}, and\
 none is missing`,`proven: the chain hash of the last one is ${i.hash}`,`proven: clients signed ${o.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...gr(o.epochs),fr];return e||c.push("not proven: that this is the ledger you m\
ean; compare its hash"),c}a(Ku,"verifyExport");var zu=1<<29;function Wu(t){let e=[],n=0,r=new ci(o=>{
n+=o.length,f(n<=zu,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),S(...e)}catch(o){throw o instanceof z?o:new z(`this export is damaged: ${o}`)}}a(Wu,"unpa\
ck");var[wr,qo,Fo,Go,zi]=[1,4,5,6,7];function Vu(t,e,n){let r=new Ke(t),o=e?[wr,zi,qo,Go]:[wr,qo,Fo,
Go],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);f(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let d=new Ke(r.bytes(r.u32()));r.bytes(4);let h=o.indexOf(e&&u===Fo?
qo:u),l=h>i||h===i&&u!==wr;if(f(d.data.length&&l,`a frame of type ${u} in the wrong place`),i=h,u===
wr){let p=$(d.data,Te);f((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new zo(p);continue}
if(f(s,"an export without a genesis"),u===Go){let[p,m,x]=[d.u64(),d.u64(),d.hex(32)],g=!p&&m===s.tip.
index&&d.at===d.data.length;return f(g&&x===L("",t.subarray(0,c)),"an export that was changed"),f(r.
at===t.length,"something behind the end"),s}if(u===zi)s.end($(d.data,Yu));else if(u===Fo)s.record(d,
e);else for(;d.at<d.data.length;)s.append(_e(d))}}a(Vu,"readFrames");function Yu(t){let[e,n]=[t.hex(
32),_e(t)];return{before:e,entry:n,certificate:qe(t)}}a(Yu,"readEnd");var Ko=2,Wi=4096n,zo=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=mt(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(V(o),{client:n,role:r,key:o}),this.lines.set(n,[V(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(un(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:ee(e.before,o,e.entry)};f(he(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(f(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=$(s,cr);f(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=$(
s,l=>(l.version(1),[l.sized(524288),qe(l)])),{first:u,before:d}=c,h=u.type===Ae&&u.payloadHash===L("",
i);f(h&&c.at.index===o,"a record that speaks of another entry"),this.end({before:d,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);f(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],d=this.headers.slice(i,Number(o)+1),h=n.first?n.headers:d;lr(dn(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:h}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
f(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];f((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
f(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&cn([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:ee(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){f(!this.batch,"a batch that is not complete"),
f(ee(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),f(!n.sandbox,"a sandbox\
, whose exports only juno verify checks"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===
le&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.mode={halted:!0,nonce:this.mode.
nonce||1n})}judge(e){let n=Oe[e.type];if(n==="command")return this.command(e);if(f(!this.batch,"a ba\
tch that is not complete"),n==="batch"){let r=$(e.payload,Je);f(!this.mode.halted,"a batch while the\
 ledger is halted"),f(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=$(e.payload,sn);Do(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=$(e.payload,Ho);if(r.protects!==void 0){f(this.upgraded,"client protection before rules ve\
rsion 3"),f(r.nonce>this.protection.nonce,"a change of protection that was there before"),Qe(this.signing,
this.members,on,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}f(r.nonce>this.
mode.nonce,"a halt or resume that was there before"),f(this.rules>=5||!r.holds,"held deadlines befor\
e rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?Lo(this.members):this.members;Qe(this.
signing,s,on,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,
r.rules)}else f(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=$(
e.payload,ue);f(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);
if(f(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),f(n.
form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);f(i,"a co\
mmand that is not the next one of its batch"),f(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(L("\0",e.payload)),!(s.length<o.count)&&(f(Zu(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return f(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){xe(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%Wi),
s=r.highest-n<Wi&&r.used[o]!==n;f(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=$(e.payload,an),r=this.
signer(n.key,e);this.check(r,n),f(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)f(!s||n.version===1&&!i,"a name that is taken");else{let h=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;f(h&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=V(n.fresh);we(n.fresh),
f(!this.keys.has(c),"a new key that is not new");let[u,d]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];xe(n.fresh,sr,u,d,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(f(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)Qe(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)f(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){f(n.role===Ko,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===Ko:r||e.role===Ko;f(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Zu(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:L("",r,o))}t=e}return t[0]}a(Zu,"rootOf");function Xu(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(Xu,"debit");function Ju(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(Ju,"credit");function Vi(t){let e=typeof t.debit==
"string"?"debit":"credit";return{account:t.account,side:e,amount:t[e],currency:t.currency}}a(Vi,"pos\
tingOf");function Wo(t){return t?{life:t.map(e=>({...e,postings:e.postings.map(Vi)}))}:{}}a(Wo,"life\
Of");function Yi({life:t,...e}){return{...e,tags:e.tags??{},postings:e.postings.map(Vi),...Wo(t)}}a(
Yi,"postedEntry");var Vo=class{static{a(this,"Health")}answeredAt=-1/0;probedAt=-1/0;downAt=-1/0;cancellations=0;countedAt=-1/0;answered(){
this.answeredAt=performance.now(),this.cancellations=0}},xr=class{static{a(this,"Addresses")}urls;current;identities=new Map;healths;ledger;signer;constructor(e){
if(this.urls=Array.isArray(e)?[...new Set(e)]:[e],!this.urls.length||this.urls.some(n=>n==null))throw new TypeError(
"want the URL of a gateway, or a list of them");this.current=this.urls[0],this.healths=new Map(this.
urls.map(n=>[n,new Vo]))}health(e){return this.healths.get(e)}after(e){let n=this.urls.indexOf(e);return[
...this.urls.slice(n+1),...this.urls.slice(0,n)]}failed(e){this.health(e).cancellations=0,this.identities.
delete(e),this.current===e&&(this.current=this.urls[(this.urls.indexOf(e)+1)%this.urls.length])}check(e,n,r){
let o=n.get("Juno-Ledger")??"";if(this.ledger??=o,o!==this.ledger)throw new oe(`${e} serves another \
ledger, ${o}`);if(!r)return;let s=n.get("Juno-Signer")??`the unnamed signer of ${e}`;if(this.signer??=
s,s!==this.signer)throw new oe(`${e} could pay again: it signs as ${s}, not as ${this.signer}`)}};var Qu=8,ed=864e5,Yo=6e4;function Ji(t){if(t===null)return 0;let e=/^\d+$/.test(t)?Number(t)*1e3:Date.
parse(t)-Date.now();return e>0?e:0}a(Ji,"retryAfterOf");var _t=a(t=>t instanceof F&&t.status===429,"\
isOverload");function Nt(t){return _t(t)?t.retryAfter:t instanceof Error?Nt(t.cause):0}a(Nt,"request\
edPause");var Zi=a(()=>new DOMException("the call has timed out","TimeoutError"),"timedOut"),Xi=new WeakMap;
function td(t){let e=Xi.get(t);if(e)return e;let n=new Set;return t.addEventListener("abort",()=>n.forEach(
r=>r())),Xi.set(t,n),n}a(td,"waitersOf");var yt=class t{constructor(e,n,r=1/0){this.timeout=e;this.signal=
n;this.deadline=r;if(e!==void 0&&(typeof e!="number"||!(e>0&&e<=ed)))throw new RangeError(`timeout i\
s ${e}: want more than 0 ms, and at most a day`)}timeout;signal;deadline;static{a(this,"Limit")}started(){
let e=performance.now()+(this.timeout??1/0);return new t(this.timeout,this.signal,Math.min(this.deadline,
e))}get left(){return this.deadline-performance.now()}check(){if(this.signal?.throwIfAborted(),this.
left<=0)throw Zi()}async wait(e,n=1/0,r){let o=a(()=>{},"fail"),s=new Promise((h,l)=>o=l),i=a(()=>o(
this.signal?.reason),"aborted"),c=Math.max(Math.min(n,this.left),0),u=c<1/0?setTimeout(()=>o(Zi()),c):
void 0,d=this.signal&&td(this.signal).add(i);this.signal?.aborted&&i();try{return await Promise.race(
[s,e])}catch(h){throw r?.(),h}finally{clearTimeout(u),d?.delete(i)}}async pause(e){let n,r=new Promise(
o=>n=setTimeout(o,e));await this.wait(r,1/0,()=>clearTimeout(n))}async backOff(e,n,r){let{left:o}=this,
s=o===1/0;if(n>=(r??(s?Qu:1/0)))return!1;let i=Math.max(50*2**Math.min(n,s?7:5),Nt(e));if(i>(s?Yo:o))
return!1;let c=Math.min(i/4,(o-i)/2)*Math.random();return this.pause(i+c).then(()=>!0,()=>!1)}};var br=500,Qi=2e3,nd=45e3,rd=3,ta=6e4,fn=class{constructor(e,n,r){this.url=e;this.patience=r.started().
left/2;let[o,s]=[n(e,this.controller.signal),r.timeout];this.result=r.wait(o,s??ta,()=>this.controller.
abort()),this.ended=this.result.then(()=>({attempt:this}),i=>({attempt:this,error:i}))}url;static{a(
this,"Attempt")}began=performance.now();controller=new AbortController;patience;result;ended},vr=class{constructor(e,n,r){
this.addresses=e;this.livez=n;this.limit=r}addresses;livez;limit;static{a(this,"Failover")}async send(e,n){
let{addresses:r,limit:o}=this;o.check();let s=new fn(r.current,e,o);if(r.urls.length===1)return s.result;
let{attempt:i,error:c,repeated:u}=await this.race(s,e);if(r.health(i.url).answered(),i!==s&&r.failed(
s.url),u&&(r.current=i.url),u&&n&&c instanceof F){let d=`${i.url} refuses a write that another may e\
xecute`;throw new oe(d,{cause:c})}return i.result}async race(e,n){let{addresses:r,limit:o}=this,s=r.
after(e.url).map(u=>({url:u,freeAt:0})),[i,c]=[[e],!1];try{for(;;){let u=Math.max(...i.map(g=>this.trust(
g.url,g.patience,g.began))),d=s.findIndex(({freeAt:g})=>g<=performance.now());!u&&i.includes(e)&&d>=
0&&(o.check(),i.push(new fn(s.splice(d,1)[0].url,n,o)),c=!0);let h=Promise.race(i.map(g=>g.ended)),l=await ea(
h,Math.min(u||1/0,br));if(!l)continue;let{attempt:p,error:m}=l;if(i=i.filter(g=>g!==p),"error"in l&&
o.signal?.throwIfAborted(),!De(m))return{attempt:p,error:m,repeated:c};if(!i.length)throw m;_t(m)||r.
failed(p.url);let x=Math.max(Nt(m),br);s.push({url:p.url,freeAt:performance.now()+x})}}catch(u){throw De(
u)?_t(u)||r.failed(e.url):this.countCancellation(e.url,e.began),u}finally{for(let u of i)u.controller.
abort()}}async readFeed(e,n){let r=this.limit.wait(n,ta);if(this.addresses.urls.length===1)return r;
let o=performance.now();do{let s=await ea(r,br);if(s)return s}while(this.trust(e,nd,o));throw this.addresses.
failed(e),new oe(`the feed of ${e} is silent`)}trust(e,n,r){let o=performance.now()-r;return o>=br&&
this.probe(e),this.addresses.health(e).downAt>r?0:Math.max(n-o,0)}countCancellation(e,n){let r=this.
addresses.health(e);n>=r.countedAt&&(r.cancellations++,r.countedAt=performance.now()),r.cancellations>=
rd&&this.addresses.failed(e),this.probe(e)}async probe(e){let[n,r]=[this.addresses.health(e),performance.
now()];if(r<n.probedAt+Qi)return;n.probedAt=r;let{error:o}=await new fn(e,this.livez,new yt(Qi)).ended;
(o instanceof F?![502,504].includes(o.status):!o)||n.answeredAt>=r||(this.addresses.failed(e),n.downAt=
performance.now())}};function ea(t,e){let n,r=new Promise(o=>{n=setTimeout(()=>o(void 0),e+1)});return Promise.
race([t,r]).finally(()=>clearTimeout(n))}a(ea,"within");var Pt=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase64"),hn=a(t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),"fromBase64"),Er=class t{constructor(e,n,r){this.addresses=e;this.token=
n;this.limit=r}addresses;token;limit;static{a(this,"Gateway")}withLimit(e){return new t(this.addresses,
this.token,e)}get failover(){let e=a(async(n,r)=>(await this.request(n,"/livez",{signal:r})).text(),
"livez");return new vr(this.addresses,e,this.limit)}open(e){return this.attempt({signs:!1,writes:!1},
async(n,r)=>({url:n,response:await this.request(n,e,{signal:r})}))}async send(e,n,r="POST",o){let s=n?
{method:r,body:JSON.stringify(n)}:{},i=!!n&&!e.startsWith("/v1/query");return this.attempt({signs:o!==
void 0,writes:i},async(c,u)=>{let d=await this.request(c,e,{...s,signal:u},o);return{headers:d.headers,
text:await d.text()}})}async ask(e,n,r="POST",o){return JSON.parse((await this.send(e,n,r,o)).text)}attempt(e,n){
let{addresses:r}=this,o=r.urls.length>1;return this.failover.send(async(s,i)=>(o&&r.check(s,await this.
identity(s,i),e.signs),n(s,i)),e.writes)}async identity(e,n){let r=this.addresses.identities.get(e);
if(r)return r;let o=await this.request(e,"/v1/genesis",{signal:n});return await o.text(),this.addresses.
identities.set(e,o.headers),o.headers}async request(e,n,r,o){let s={"Content-Type":"application/json"};
this.token&&(s.Authorization=`Bearer ${this.token}`),o&&(s["Idempotency-Key"]=o);let i=await fetch(String(
e).replace(/\/+$/,"")+n,{headers:s,...r});if(i.ok)return i;let c=Is(i.status,await i.text());throw c.
retryAfter=Ji(i.headers.get("Retry-After")),c}async retryRead(e){let n=this.limit.started();for(let r=0,
o=0;;)try{return await e(this.withLimit(n))}catch(s){if(!De(s))throw s;let i=n.timeout&&!(s instanceof
F&&s.status===500),c=_t(s)?await n.backOff(s,++r):++o<this.addresses.urls.length+ +(s instanceof TypeError)||
i&&await n.backOff(s,o);if(n.check(),!c)throw s}}get(e,n={}){let o=Object.entries(n).filter(([,s])=>s!==
void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`).join("&");return this.read(o?`${e}?${o}`:e)}async run(e,n){
return this.read("/v1/query",ln(e,n))}async read(e,n){let r=await this.retryRead(i=>i.ask(e,n)),{warnings:o=[],
lacks:s}=r;for(let i of o)console.warn(`juno: ${i}`);return s&&console.warn(`juno: the result lacks \
entries 1 to ${s}, which are not held there`),r}};function ln(t,e){let n=e.map(o=>typeof o=="bigint"?
od(o):o),r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(ln,"questionBody");var od=a(
t=>({type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");var na=4,sd=100,id=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function ad(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?eo(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(ad,"decode");function cd(t){f(t.length<=sd,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);f(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return f(c>=0n&&c<=le,`${t} is not an integer from\
 0 to 2^64-1`),c}a(cd,"exactInteger");function pn(t,e=!1){let n=ad(t);JSON.parse(n);let r=n.matchAll(
id),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let d=JSON.parse(i);return f(!/\p{Surrogate}/u.
test(d),"an unpaired surrogate"),d}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return cd(i);if(f(
c<na,`nested more than ${na} levels deep`),i==="["){let d=[];for(;(i=o())!=="]";)d.push(s(i,c+1));return d}
let u=Object.create(null);for(;(i=o())!=="}";){let d=s(i,c);f(!(d in u),`duplicate key ${JSON.stringify(
d.slice(0,40))}`),u[d]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(pn,"parseJSON");function se(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(se)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${se(n)}:${se(t[n])}`)}}`}
a(se,"canonical");var ra="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",oa=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Zo(t){let e="";try{e=atob(t??"")}catch{}return f(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Zo,"unbase64");function Or({checkpoint:t,path:e}){f(C(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),f(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
f(e.length<=64,"a path that is too long"),e.forEach(d=>B(d,32));let n=t.lastIndexOf(`

`);f(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);f(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),f(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),f(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Zo(r[2])];f(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(d=>{let[h,l,...p]=d.split(" ");f(h==="\u2014"&&l&&!oa.test(l),"a signature of nob\
ody");let m=Zo(p.join(" "));return f(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:e}}a(Or,"readSeen");function Ar(t){
let[e,n,...r]=t.split("+"),o=Zo(r.join("+"));f(e&&!oa.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return we(s),f(L(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(Ar,"readWitness");function Tr(t,e,n,r,o){
if(t){f(t.origin==="juno/"+e,"a checkpoint of another ledger"),f(n.index<=t.size,"an entry that witn\
esses have not seen");let c=pr(L("\0",n.hash),n.index-1n,t.size,t.path);f(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return f(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];f(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let d=r.find(x=>x.name===
c&&x.id===M(u.subarray(0,4)));if(!d||s.has(d.key))continue;let h=BigInt("0x"+M(u.subarray(4,12)).padStart(
1,"0")),l=C(`cosignature/v1
time ${h}
${t.text}`),p=u.length===76&&h<=253402300799n;f(p&&$t(d.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(h)*1e3).toISOString();s.set(d.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return f(i,"two witne\
sses with the same key"),f(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),f(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Tr,"checkSeen");function Rr(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);f(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;f(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return f(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(Rr,"checkKnown");var ud=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
dd=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,fd=`
  account_changes account_statement accounts accounts_history assertions balance
  balance_sheet balance_sheet_by balances commands currencies diffs entry_references events
  guards import_links imports income_statement income_statement_by journal journal_tags keys
  log modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g);function hd(t){let e=a(u=>t[u]??"","at"),n=[],r=[],o=[{owner:"",
selects:!1}],[s,i]=[0,0];t.forEach((u,d)=>{let[h,l]=[o.at(-1),e(d-1)];if([".",":","@","#"].includes(
l)&&u!=="("&&u!==")")return;let p=u==="from"&&h.selects&&l!=="distinct";if(u==="as")i=l===")"?s-1:d-
1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),selects:!1});let m=e(i).replace(
/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(m)}else u==="("?(o.push({owner:h.
owner,selects:!1}),s=d):u===")"&&o.length>1?o.pop():u==="select"?h.selects=!0:u==="balance"&&e(d+1)===
"("&&["select",","].includes(l)?r.push([h.owner,"balance("]):(p||u==="join"||u==="table")&&r.push([h.
owner,e(d+1)+(e(d+2)==="("?"(":"")])});let c=new Set([""]);for(let[u,d]of r.reverse())c.has(u)&&c.add(
d);return{own:n,used:c}}a(hd,"outline");function ld(t,e){let n=a(r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(
o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&fd.some(n)}a(ld,"readsLedger");function sa(t,e){
let n=t.match(ud)??[],r=n.filter(h=>!/^(?:--|\/\*|[`[\]])/.test(h)).map(h=>h.toLowerCase()),o=r[0]===
"explain"||n.some(h=>dd.test(h)),{scope:s,timezone:i="UTC"}=e,{own:c,used:u}=hd(r),d=[];return s&&d.
push(`not proven: anything about accounts outside the scope ${JSON.stringify(s)}; the statement was \
answered as if they did not exist`),(o||!ld(c,u))&&d.push("not proven: that the rows say anything ab\
out the ledger; the statement does not plainly read one of its tables"),c.length&&d.push(`not proven\
: that these are tables of the ledger, since the statement defines them itself: ${JSON.stringify(c.join(
", "))}`),i!=="UTC"&&!i.includes("@")&&d.push("not proven: which version of the time zone data the n\
odes used"),d}a(sa,"queryLimits");var Xo=["any","integer","text","amount","real","bytes","boolean","index","time"],pd=Xo.slice(1,6),gd={
any:"text",index:"integer",time:"text"};function Sr(t){return f(Xo.includes(t),"an unknown type"),Uint8Array.
of(Xo.indexOf(t))}a(Sr,"typeByte");function gn(t){return f(typeof t=="string","a text that is not a \
string"),fe(C(t))}a(gn,"textBytes");function md(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(md,"realText");function yd(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(B(t.slice(4),8)),f(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),f(t!=="NaN"&&md(Number(t))===t,"a value th\
at is not of type real")),e}a(yd,"realBytes");function wd(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return f(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return f(n,`a value that is not of type ${t}`),BigInt(e)}a(wd,"integerOf");function ia(t){return f(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(ia,"truth");function Jo(t,e){
f(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Sr(t);return t===
"text"||t==="amount"?S(n,gn(e)):t==="bytes"?S(n,fe(B(e))):t==="real"?S(n,yd(e)):t==="boolean"?S(n,K(
ia(e),1)):S(n,K(BigInt.asUintN(64,wd(t,e)),8))}a(Jo,"valueBytes");var Qo=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function aa(t){if(Qo(t)==='["type","value"]')return Jo(t.type,t.value);f(
Qo(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=B(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return f(M(C(n))!==t.hex,"UTF-8 in hexadecimal digits"),S(Sr(t.type),
fe(e))}a(aa,"typedBytes");function ca({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);f(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Qo(e)==='["type"\
]';return S(gn(t??""),r?Uint8Array.of(0):aa(e))}a(ca,"argumentBytes");function ua(t,e){let n=gd[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Jo("integer",String(
ia(e))):Jo(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return f(pd.includes(e.type)&&!o,"a cell with a type that it cannot have"),aa(e)}a(ua,"cellBy\
tes");var kr="juno query receipt 1",xd=18,bd=1e6,da=["dialect","timezone","quotients","parameters","user",
"database","scope"],es=/^[ \t\r\n]*set/i,vd="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function ts(t){try{let e=typeof t=="string"?C(t):t;return e.length>32<<20?!1:pn(e,!0).format.
startsWith(kr.slice(0,-1))}catch{return!1}}a(ts,"isQueryReceipt");function Ed(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return f(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(Ed,"readReadin\
g");function Od({sql:t,settings:e,args:n,at:r}){let o=a(([u,d])=>da.includes(u)&&d!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);f(s&&Object.entries(e).every(o),"a bad setting"),f(typeof t=="string"&&!es.
test(t),"a statement with settings in its text"),f(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=da.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=Ut.create().update(C("juno1/typed-query"));return c.update(gn(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(W(0)).update(K(r,8)).update(W(n.length)),n.forEach(u=>c.update(ca(u))),M(c.digest())}a(
Od,"questionHash");function Ad({columns:t,rows:e}){f(t.length&&e.length*t.length<=bd,"no columns, or\
 too many cells");let n=Ut.create().update(C("juno1/rows")).update(W(t.length));return t.forEach(({name:r,
type:o})=>n.update(gn(r)).update(Sr(o))),e.forEach(r=>{f(Array.isArray(r)&&r.length===t.length,"a ro\
w of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(ua(t[s].type,o)))}),M(n.update(
Uint8Array.of(0)).update(K(e.length,8)).digest())}a(Ad,"rowsHash");function Td(t){Et(t.format,"juno \
query receipt",1),f(t.format===kr,`this program knows the format "${kr}"`),f(t.epochs.length<=4096&&
t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;f(typeof e==
"bigint","an index that is no number");let r=$(B(t.position.header),pt);return{words:t,genesis:$(B(t.
genesis),Te),ends:t.epochs.map(o=>({before:M(B(o.previous_hash,32)),entry:$(B(o.entry),_e),certificate:$(
B(o.certificate),qe)})),header:r,asked:Od(t.query),at:{index:e,hash:ee(M(B(n,32)),e,r)},answer:Ad(t),
readings:t.readings.map(o=>$(B(o.bytes),Ed)),seen:t.witnessed===void 0?void 0:Or(t.witnessed)}}a(Td,
"readParts");function Rd(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,d]=[gt(t.header.term),Ne(t.header.time)];return{format:kr,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:h,type:l})=>({name:h,type:l})),rows:e.rows,
position:{...t.at,term:u,time:d,previous_hash:i,header:c},readings:t.readings.map((h,l)=>({node:`nod\
e${h.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:h,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:h,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(Rd,"inWords");function Sd(t){f(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=pn(t,!0),n=Td(e);return f(se(e)===se(Rd(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof z?e:new z(`this is no query receipt\
: ${e}`)}}a(Sd,"readQueryReceipt");function kd(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];f(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
f(be(o.term)===e.epoch,`${s} signed in another epoch`),f(o.key===V(i),`a signature under a key that \
is not that of ${s}`),xe(i,xd,t.genesis.ledger,o.body,o.signature,s),f(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),f(he(o.at,t.at),`${s} signed another position`),f(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return f(n.length>e.faulty,`the result has ${r} that it needs`),n}a(kd,"checkRe\
adings");function mn(t,e,n=[],r=n.length,o,s){let i=Sd(typeof t=="string"?C(t):t),{query:c,columns:u,
rows:d,position:h}=i.words,[l,{index:p,hash:m}]=[i.genesis.ledger,i.at],x=mr(i.genesis,o,e),g=mt(i.genesis,
i.ends);f(p>=c.at,"a position before the entry that was asked for");let w=p>1n||h.previous_hash===i.
genesis.origin;f(w,"a first entry that follows no genesis"),f(i.header.time>=et(g,i.header.term,i.at).
time,"an entry older than its epoch");let[T,y]=[g.at(-1).members,Ne(i.header.time)],O=kd(i,T),E=Tr(i.
seen,l,i.at,n.map(Ar),r),v={ledger:l,epochs:g,index:p,term:i.header.term,chain:[m],committedIn:le},b=[
`proven: that is the result at entry ${p} of ${y} in ledger ${l}`,`because ${O.length} of the ${T.voters.
size} voters of epoch ${T.epoch} signed that, and it takes ${T.faulty+1}: ${O.join(", ")}`,`proven: \
the chain hash of entry ${p} is ${m}`,...sa(c.sql,c.settings),...Rr(v,s),...E.map(k=>`${k}; witnesse\
s check the entry, and not the rows`),...yr(v,x,e),`assumed: at most ${T.faulty} of those ${T.voters.
size} voters lie`,vd,"not proven: that later entries have not changed the result"];return e||b.push(
"not proven: that this is the ledger you mean; compare its hash"),{ledger:l,...c,index:p,hash:m,time:y,
columns:u,rows:d,proven:b.map(Se)}}a(mn,"verifyQuery");function fa(t){let e=a(r=>Se(se(r)),"json"),n={
dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settin\
gs ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length}\
 ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(fa,"querySentenc\
es");var tt=class extends z{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function $d(t){let{status:e,code:n,value:r,message:o}=t,s=S(K(["ok","refused"].indexOf(e)+1,1),$r(
n),$r(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(f(c>0n&&c<=le,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=S(s,W(c),$r(t.at??""),B(t.effects,
32))),s=S(K(c?2:1,1),s,$r(o)),{...$(s,ur),status:e,words:i}}a($d,"readClaimed");function $r(t){return f(
typeof t=="string","a field of the result that is not a string"),fe(C(t))}a($r,"text");function Bd(t,e){
switch(Oe[t]){case"command":return $(e,ue);case"batch":return $(e,Je);case"key":return $(e,an)}}a(Bd,
"readSigned");function _d(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=$(B(t.entry.bytes),_e),
i=a(c=>({before:yn(c.previous_hash),entry:$(B(c.entry),_e),certificate:$(B(c.certificate),qe)}),"rea\
dEnd");return f(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:yn(
t.entry.previous_hash),signed:Bd(s.type,s.payload),signer:t.signer===void 0?void 0:yn(t.signer),cosigners:(t.
cosigners??[]).map(yn),head:e&&$(B(e.head),Je),path:(e?.path??[]).map(yn),result:t.result&&$d(t.result),
answers:n.map(c=>$(B(c.bytes),jo)),links:r.map(c=>$(B(c),pt)),certificate:$(B(o.bytes),qe),ends:t.epochs.
map(i),genesis:$(B(t.genesis),Te),seen:t.witnessed===void 0?void 0:Or(t.witnessed)}}a(_d,"readParts");
function yn(t){return B(t,32),t}a(yn,"hex32");var ha=a(t=>t.length?t:void 0,"unlessEmpty");function Nd(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===te){let{key:h,request:l,expires:p,language:m,
text:x}=o;i={key:h,request:l,expires:p,language:m,text:x},i={...i,gas:o.gas||void 0,cosigners:ha(o.cosigners)}}
let c=s&&o?.kind===te?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},d=r.votes.map(h=>`node${h.node}`);return{format:`juno receipt ${o?.kind===te&&o.deal?3:t.seen?
2:1}`,cluster:t.genesis.ledger,entry:{index:n.index,hash:ee(t.before,n.index,n),term:gt(n.term),time:Ne(
n.time),type:Oe[n.type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.
signer,cosigners:ha(t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((h,l)=>({node:`\
node${h.node}`,bytes:e.answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:gt(r.term),
nodes:d,bytes:e.certificate.bytes},epochs:t.ends.map(({entry:h},l)=>{let{previous_hash:p,entry:m,certificate:x}=e.
epochs[l];return{index:h.index,previous_hash:p,entry:m,certificate:x}}),genesis:e.genesis,witnessed:t.
seen&&{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(Nd,"inWords");function ns(t){f(t.
length<=32<<20,"a receipt of more than 32 MiB");try{let e=pn(t);Et(e.format,"juno receipt",3);let n=_d(
e);return f(se(e)===se(Nd(n,e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof
z?e:new z(`this is no receipt: ${e}`)}}a(ns,"readReceipt");function nt(t,e,n=[],r=n.length,o,s){if(ts(
t))return fa(mn(t,e,n,r,o,s));let i=ns(typeof t=="string"?C(t):t),{entry:c,certificate:u,links:d}=i,
h=i.genesis.ledger,l=mr(i.genesis,o,e),p=mt(i.genesis,i.ends),{members:m,voted:x}=lr(dn(i.genesis,u.
term),p,u);f(c.index>1n||i.before===i.genesis.origin,"a first entry that follows no genesis");let g={
index:c.index,hash:ee(i.before,c.index,c)};et(p,c.term,g);let w=[g.hash];if(he(g,u.at))f(!d.length,"\
links that lead nowhere");else{let k=g;for(let D of d){let P=k.index+1n;k={index:P,hash:ee(k.hash,P,
D)},et(p,D.term,k),w.push(k.hash)}let U=k.index+1n===u.at.index&&k.hash===u.before;f(U,"a chain that\
 does not lead to the certificate"),cn([c,...d,u.first]),w.push(u.at.hash)}let T=`entry ${c.index} (${Oe[c.
type]}) of ${Ne(c.time)}`,y=Pd(i),{result:O,problem:E}=Id(i,g,p.at(-1).members),v={ledger:h,epochs:p,
index:c.index,term:c.term,chain:w,committedIn:u.term},b=[`proven: ${T} is in ledger ${h}`,`proven: i\
ts chain hash is ${g.hash}, and with it everything before it`,x.length?`because ${x.length} of the ${m.
voters.size} voters of epoch ${m.epoch} signed that entry ${u.at.index} is final: ${x.map(k=>`node${k}`).
join(", ")}`:`because the chain leads to the recovery at index ${u.at.index}, which the ledger's id \
covers; no voter attests that entry`,...y,...O,...Tr(i.seen,h,g,n.map(Ar),r),...Rr(v,s),...yr(v,l,e),
`assumed: at most ${m.faulty} of those ${m.voters.size} voters lie`,n.length?ra:fr];if(e||b.push("no\
t proven: that this is the ledger you mean; compare its hash"),E)throw new tt(E,b.map(Se));return b.
map(Se)}a(nt,"verify");function la(t,e){let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`p\
roven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that i\
s; the genesis does not know it, the voters accepted it"}a(la,"owner");function Pd(t){let{signed:e,signer:n,
head:r}=t,o=dn(t.genesis,t.entry.term);if(!e)return f(!n&&!t.cosigners.length&&!r,"a signer, of an e\
ntry that has none"),[];let s=e;if(e.kind===te&&e.form===1){f(r&&r.key===e.key,"a command of a batch\
, without the head of its batch");let d=e.request-r.first;f(d>=0n&&d<r.count,"a command that is not \
in its batch");let h=pr(L("\0",t.entry.payload),d,r.count,t.path);f(h===r.root,"a command that is no\
t in its batch"),s=r}else f(!r,"a batch, of an entry that is in none");f(n&&V(n)===s.key,"the key of\
 somebody who did not sign"),we(n),xe(n,s.kind,o,s.body,s.signature,"the client");let i=e.kind===te?
`request ${e.request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,la(t,n)],
u=[...t.cosigners];return e.kind===te&&e.cosigners.forEach((d,h)=>{let l=u[0];if(!l||V(l)!==d){c.push(
`not proven: that key ${d} signed it, which it names`);return}we(l),xe(l,te,o,e.cosigned,e.cosignatures[h],
"a cosigner"),c.push(`proven: key ${d} signed it too`,la(t,l)),u.shift()}),f(!u.length,"a key of no \
cosigner"),c}a(Pd,"checkSigner");function Id(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return f(
!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===te?"; the \
receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","term-start"].
includes(Oe[t.entry.type]??"")&&o.words.gas;f(i||r&&r.kind!==ht,"a result of an entry that has none");
let c=r&&r.kind!==ht?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.name??s[0]?.
client,d=new Set;for(let g of s){let[w,T]=[`node${g.node}`,n.voters.get(g.node)],y=g.client===u&&g.request===
c&&he(g.at,e);f(y&&g.command===t.entry.payloadHash,"an answer about something else"),f(g.result.hash===
o.hash,"an answer with another result"),f(T&&!d.has(g.node),`an answer of ${w}, who is no voter or a\
nswered twice`),f(g.key===V(T),`an answer under a key that is not that of ${w}`),xe(T,Li,t.genesis.ledger,
g.body,g.signature,w),d.add(g.node)}let h=s.some(g=>g.result.message===o.message);if(f(h||!s.length,
"a message that is not that of any answer"),d.size<=n.faulty){let g=`it has ${d.size} of the ${n.faulty+
1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${g}; the ent\
ry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].filter(Boolean).join(
" "),m=`${d.size}, it takes ${n.faulty+1}`,x=`voters of epoch ${n.epoch} who signed that`;return{result:[
`proven: its result is ${p}; ${x}: ${m}`]}}a(Id,"checkResult");var rs=2n**52n,wn=a(()=>BigInt("0x"+M(Co(8))),"random64"),Br=a(()=>rs+wn()%rs,"newCallTag"),_r=a(()=>M(
Co(16)),"newIdempotencyKey");function xn(t){try{let{expires:e,request:n}=$(t,ue);return e/rs===1n?n:
void 0}catch(e){if(e instanceof z)return;throw e}}a(xn,"taggedRequest");async function Nr(t,e,n){let o=ln(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new oe(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a(Nr,"findRequest");async function Cd(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===L("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await Nr(t,
e.client,n))}a(Cd,"isOwn");var Ud=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).
includes("too old"),"isTooOld");async function pa(t,e,n){let[r,o]=[Pt(e),xn(e)],s=await t.ask("/v1/c\
ommands?confirm=1",{command:r}).catch(c=>{if(!o||!(c instanceof F)||c.status!==409)throw c;if(!Ud(c))
return;let u=new $e(`409: the gateway says that request ${o} is too old, which cannot be verified: c\
heck that the command is not in the log before you send it again`);throw u.details=c.details,u}),i=s?.
payload_hash===L("",e);delete s?.payload_hash;try{if(s&&(!o||i||await Cd(t,s,o,e)))return{...s,command:r};
await n()}catch(c){let u=`the outcome of request ${o} cannot be confirmed: ${c}`;throw new oe(u,{cause:c})}
throw new He(`409: request ${o} is that of another command`)}a(pa,"submitOnce");async function Pr(t,e,n,r){
for(let o=0;;)try{return await t()}catch(s){let i=s instanceof F&&!(s instanceof oe);if(s instanceof
He||s instanceof $e||i&&!o)throw s;if(i||!await e.backOff(s,++o,r))throw n(s)}}a(Pr,"untilKnown");async function wt(t,e,n){let{text:r}=await t.send(`/v1/entries/${n}/receipt`),o=ns(C(r));return f(o.
genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),f(o.entry.index===BigInt(n),`the \
receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(wt,"fetchReceipt");function ga({entry:t,
signed:e},n){if(xn(n)||e?.kind!==te)return t.payloadHash===L("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=$(n,ue);return r(e)===r(o)&&e.text===o.text}a(ga,
"isOfPayload");async function Md(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===te&&s.request-
o.first===BigInt(r);f(c,`entry ${i.index} is not command ${r} of a batch`);let u=await wt(t,e,Number(
i.index)-r);return nt(u.text,e),u.r}a(Md,"firstOfBatch");async function Hd(t,e,n,r){let[o,s]=[hn(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!ga(n,o)){f(r.replayed,i);let c=await Nr(
t,r.client,$(o,ue).request),{text:u,r:d}=await wt(t,e,c);nt(u,e),f(ga(d,o)&&d.result&&!d.result.words.
gas,i),f(d.result.value.startsWith(`replay of entry ${s} at `),i)}}a(Hd,"checkSent");async function ma(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&$(hn(r.command),ue).form===1?await Md(t,e,n,s):n;if(await Hd(t,
e,c,r),!n.result)return;let{status:u,code:d,value:h}=n.result,l=d===(r.code??"")&&h===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");f(l&&p,`entry ${o} has another result`)}a(ma,"checkOutco\
me");async function ya(t,e,n){let r=$(n,ue),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await Nr(t,
o,r.request),{text:i,r:c}=await wt(t,e,s),{answers:u}=c;try{nt(i,e)}catch(p){if(!(p instanceof tt))throw p;
u=[]}let{signed:d}=c;if(f(d?.kind===te,`entry ${s} is not a command`),f(d.request===r.request,`entry\
 ${s} has another request number`),f(d.expires!==r.expires,`entry ${s} is the command that was sent`),
d.key===r.key)return;let h=a(p=>c.genesis.clients.find(m=>V(m.key)===p)?.name,"owner"),l=u[0]?.client??
h(d.key);f(l&&l===h(r.key),`entry ${s} is not proven to be this client's`)}a(ya,"proveTaken");var wa=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,jd=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Dd={n:`
`,r:"\r",t:"	"},Ld=["Do","Post","Reverse","Capture","Adjust","Void"],vn={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Pe=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Dd[r]??r),"unquote");function xa(t){let e=t.match(wa)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(xa,"hasIdempotencyKey");function ba(t){let[,e,n=t]=jd.exec(t)??[];
return e?Pe(e):n}a(ba,"withoutIdempotencyKey");function va(t,e,n,r){let o=0;for(let s of Cr(t,r)){if(s.
verb==="Do")return!0;if(vn[s.verb])continue;let i=e[o++];if(!i||!Ta(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(va,"journalMatches");function Ea(t,e,n){let r=0;for(let o of Cr(t,n)){let{verb:s,
target:i,header:c,runs:u}=o;if(u)return!0;let d=vn[s],h=Ir(o,e[r]?.actor),l={event:d,reference:i??c.
reference,actor:h};if(d&&se({...e[r++]})!==se(l))return!1}return r===e.length}a(Ea,"pendingMatches");
function Ir(t,e){return(t.verb==="Reverse"||t.hasIndex)&&!t.hasOf?e:t.of}a(Ir,"expectedActor");function Oa(t,e){
let n={...t[0],memo:void 0,postings:void 0};return t.length===1&&se(n)===se({date:e})}a(Oa,"isPlainE\
ntry");function Aa({journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[
r]=t;if(e||t.length!==1||!r?.captures||!r.captures_actor)return!1;let o=Ra("Capture",r.captures,r.captures_actor);
o.header.reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return bn(s("debit"),
s("credit"),"currency")&&Ta(o,r,n)}a(Aa,"isDeadlineStep");function Ta(t,e,n){let r={date:n,...t.header},
{tags:o}=t;return t.verb==="Reverse"&&(r.reverses=t.target??e.reverses),t.verb==="Capture"&&([r.captures,
r.captures_actor]=[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].
filter(([,i])=>i)),o.length&&(r.tags=Object.fromEntries(o)),se({...e,postings:void 0})===se(r)&&qd(t,
e.postings)}a(Ta,"entryMatches");function qd({verb:t,amount:e,postings:n},r){if(e){let s=["debit","c\
redit"].map(i=>({...e,side:i,account:""}));return bn(r,s,"side","currency")}if(!n.length)return!0;if(t!==
"Post")return bn(r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Me(s.amount)}));return se(
o)===se(n)}a(qd,"postingsMatch");function bn(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){
let i=JSON.stringify(n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[d="",h="1"]=Me(s.amount).split("%"),[l="",
p=""]=d.split("."),[m,x]=[BigInt(l+p),BigInt(h)*10n**BigInt(p.length)];r.set(i,[c*x+(o<t.length?m:-m)*
u,u*x])}return[...r.values()].every(([o])=>o===0n)}a(bn,"sameTotals");function Ra(t,e,n){return{verb:t,
target:e,of:n,header:{},tags:[],postings:[]}}a(Ra,"newStatement");function*Cr(t,e){let n=t.matchAll(
wa),r=a(()=>n.next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!Ld.includes(o))continue;let s=o===
"Do"||o==="Post"?"":r(),i=s.startsWith('"')?Pe(s):void 0,c=Ra(o,i,e);for(let u=r();!c.runs&&!["",";",
"}"].includes(u);u=r())Fd(c,u,r);yield c}}a(Cr,"readStatements");function Fd(t,e,n){if(e==="run"&&(t.
runs=!0),e==="force"&&(t.force=!0),e==="pending"&&(t.verb=e),e==="of"&&([t.of,t.hasOf]=[Pe(n()),!0]),
e==="index"&&(t.hasIndex=!0),e==="date"&&(t.header.date=n()),e==="ref"&&(t.header.reference=Pe(n())),
e==="memo"&&(t.header.memo=Pe(n())||void 0),e==="tag"&&t.tags.push([Pe(n()),Pe(n())]),e==="amount"&&
(t.amount={amount:n(),currency:n()}),e==="debit"||e==="credit"){let[r,o,s]=[Pe(n()),Me(n()),n()];t.postings.
push({account:r,side:e,amount:o,currency:s})}}a(Fd,"readClause");var An=63,is="the deal's deadline has passed, but it can execute while deadlines are held";function as(t){
if(typeof t=="string")return t;let e=Gt(t);if(e.length===1)return e[0].text;if(!Kn(e))throw new RangeError(
"a deal is one Group: at most 65,000 bytes, no groups");return Kt(e).text}a(as,"dealText");function Ba(t){
let e=[{}],n=/"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]/gs,r=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;for(let o=0,
s=0,i="";;){let c=Object.assign(s?r:n,{lastIndex:o}),u=c.exec(t)?.[0];if(!u)return e;let d=e.at(-1),
h="Do"in d&&i!=="id"?"Do":i;!s&&"{;".includes(u)?e.push({}):u[0]!=='"'?d[u]??="":/^[a-z]/i.test(h)&&
(d[h]=Pe(u)),[o,i]=[c.lastIndex,i==="Reverse"?"":u],s+=+(u==="(")-+(u===")")}}a(Ba,"statementsOf");var It=a(
(t,e)=>Ba(t).find(n=>n[e])?.[e],"firstClause");function Ur(t){let e=ke(t)===3&&It(t,"ref");if(e)return e;
throw new RangeError('a deal needs a reference: write Post ref "NAME" \u2026, or Group ref "NAME" { \u2026 }')}
a(Ur,"dealReference");var On=a(t=>console.warn(`juno: ${t}`),"warn"),_a=a(t=>t-Tt<Date.now(),"isLate");
function*Sa(t,e){for(let n of Ba(t))n.Open&&!n.owner?yield`the sender will own the account ${J(n.Open)}`:
n.Do?.trimStart().startsWith("CreateAccount")?yield`the sender will own the account of ${J(n.Do)}`:"\
pending"in n&&!n.holder&&(yield`the sender will be the holder of ${J(n.ref??"")}, and can capture an\
y part of it, also after the deal's deadline`);It(t,"id")||(yield"the deal has no id: no cosigner ca\
n withdraw it, and it executes twice if two parties propose it"),Yt(e+1n)?_a(e)&&(yield is):yield"th\
e deal has no deadline"}a(Sa,"dealWarnings");function Na(t){/^\s*Group\s+ref\s*"(?:[^"\\]|\\.)*"\s*\{\s*\}/.
test(t)&&On("an empty group ends no deal that another client has proposed; a cosigner uses withdrawD\
eal")}a(Na,"warnOfEmptyGroup");var Pa=a((t="")=>({reference:`withdrawn:${L("",C(t)).slice(0,40)}`,body:`\
{ Do id ${J(t)} "(do unit)" }`}),"idWithdrawal"),Gd={open:"another proposal with its id can still ex\
ecute; cancel the deal to end them all",paid:"it is already paid, by another command with its id",superseded:"\
another command has used its id, so the agreement may have executed",unknown:"another proposal with \
its id may have executed, or may still execute"};function ka(t,e){let n=It(t,"id")&&Gd[e];return n?[
`deal ${J(Ur(t))}: ${n}`]:[]}a(ka,"idWarnings");var Ia="1 FROM entry_references WHERE reference = ?",
ss="item FROM trial WHERE command = ? AND signers = ? AND what = 'code'",Ca="valid_to_index IS NULL",
Ua=a(t=>async(e,...n)=>(await t.run(`SELECT ${e} LIMIT 1`,n)).rows[0]?.[0],"cellsOf");async function Ma(t,e){
let n=Ua(t),r=`min(subject) FROM keys WHERE role IN ('client', 'operator') AND ${Ca}`,{reference:o,body:s}=Pa(
e);return!e||await n(ss,`Group ${s}`,await n(r))!=="E-ID"?"open":await n("1 FROM transfers WHERE pay\
ment_id = ?",e)?"paid":await n(Ia,o)?"withdrawn":"superseded"}a(Ma,"stateOfID");async function Kd(t,e){
let n=Ua(t),r="subject FROM keys WHERE key_id = ?",o="1 FROM settings WHERE name = 'deadlines_held_a\
t'",s=await n(r,e.sender.key);if(!s&&!e.id)return["unknown","unknown"];let i=e.warnings.includes(is)&&
!await n(o)?"expired":"open";for(let u of[e.sender,...e.cosigners])await n(`${r} AND NOT (${Ca})`,u.
key)&&(i="revoked");let c=await Ma(t,e.id);return c==="superseded"&&!s?["unknown","unknown"]:(c!=="o\
pen"&&(i=c),s&&await n(`${Ia} AND actor = ?`,e.reference,s)&&(await n(ss,e.text,s)?i!=="paid"&&i!=="\
superseded"&&(i=await n(ss,`Group ref ${J(e.reference)} { }`,s)?"superseded":"withdrawn"):i="execute\
d"),[i,c])}a(Kd,"dealState");function cs(t){try{let e=$(t,ue);return e.cosigners.length&&e.expires===
1n&&Yt(e.request)?e:void 0}catch(e){if(e instanceof z)return;throw e}}a(cs,"readProposal");function En(t){
if(!(t instanceof Uint8Array))throw new TypeError("want the bytes of a deal's file");let e=cs(t);return f(
e,"the file holds no deal: it is damaged, or a command with a request number"),e}a(En,"wantProposal");
var os=a(t=>S(t,C("deal")),"proposed"),$a=a(t=>t.some(Boolean),"isSigned"),Mr=class{constructor(e,n,r){
this.gateway=e;this.genesis=n;this.key=r}gateway;genesis;key;static{a(this,"Dealer")}get signer(){if(!this.
key)throw new TypeError("a deal has to be signed: open the ledger with a key");return this.key}sign(e){
return lt(this.signer,te,this.genesis.ledger,e)}async findKey(e,n){let r=`SELECT subject, public_key\
 FROM keys WHERE role IN ('client', 'operator') AND ${e} = ? ORDER BY valid_to_index IS NOT NULL, ke\
y_id LIMIT 1`,[o]=(await this.gateway.run(r,[n])).rows;return o?{name:String(o[0]),key:String(o[1])}:
this.genesis.clients.find(s=>n===(e==="subject"?s.name:V(s.key)))}async keyOf(e){if(/^[0-9a-f]{16}$/.
test(e))return e;let n=await this.findKey("subject",e);if(n)return V(n.key);throw new RangeError(`no\
 client "${e}" is visible; a limited sender gives the key id`)}altered(e){let{ledger:n}=this.genesis;
return`bad signature of key ${e}: the deal was altered, or is for another ledger than ${n}`}async party(e,n,r){
let o=await this.findKey("key_id",e);if(o&&r){let s=ir(te,this.genesis.ledger,n);f($t(o.key,s,r),this.
altered(e))}return{key:e,client:o?.name,signed:!!r}}async own(e){let[n,{id:r}]=[En(e),this.signer];if(n.
key!==r){let o=`the deal's state is ${(await this.read(e)).state}`;throw new z(`the sender of the de\
al is key ${n.key}, not ${r}; ${o}`)}return f(M(n.signature)===M(this.sign(os(n.cosigned))),this.altered(
r)),n}async propose(e,{cosigners:n,until:r}){if(!Array.isArray(n)||n.some(d=>typeof d!="string"))throw new TypeError(
"cosigners is a list of client names or key ids");if(Ur(e),C(e).length>65536)throw new RangeError("t\
he text of a deal has at most 64 KiB");let[o,{id:s}]=[Tt+BigInt(Date.parse(Ot(r))),this.signer],i=(await Promise.
all(n.map(d=>this.keyOf(d)))).sort();if(!i.length||i.length>An||new Set([s,...i]).size<=i.length)throw new RangeError(
`want 1 to ${An} different cosigners besides the sender`);let c=S(W(i.length),B(i.join(""))),u=Zt(s,
o,1n,S(W(3),fe(C(e)),W(0),c));for(let d of Sa(e,o))On(d);return S(u,this.sign(os(u)),new Uint8Array(
64*i.length))}async read(e){let n=await this.terms(e);try{let[r,o]=await Kd(this.gateway,n);n.state=
r,["open","executed","paid"].includes(r)||n.warnings.push(...ka(n.text,o))}catch(r){if(!(r instanceof
F)||r instanceof oe)throw r}return n}async terms(e){let n=En(e),r=a((o,s)=>this.party(n.cosigners[s],
n.cosigned,$a(o)?o:void 0),"cosigner");return{ledger:this.genesis.ledger,sender:await this.party(n.key,
os(n.cosigned),n.signature),cosigners:await Promise.all(n.cosignatures.map(r)),text:n.text,reference:Ur(
n.text),until:new Date(Number(n.request-Tt)),gas:Number(n.gas),id:It(n.text,"id"),warnings:[...Sa(n.
text,n.request)],state:"unknown"}}async cosign(e,n){let[r,{id:o}]=[En(e),this.signer],{text:s,warnings:i}=await this.
terms(e);return f(s===n,`the deal has another text than the agreed one: ${s}`),f(r.cosigners.includes(
o),`the sender has not named key ${o} as a cosigner`),i.forEach(On),r.cosignatures[r.cosigners.indexOf(
o)]=this.sign(r.cosigned),S(r.cosigned,r.signature,...r.cosignatures)}async numbered(e,n){let r=await this.
own(e),o=r.cosigners.filter((i,c)=>!$a(r.cosignatures[c]));f(!o.length,`the deal is not signed yet b\
y ${o.join(", ")}`),_a(r.request)&&On(is);let s=Zt(r.key,n,r.request,r.terms);return S(s,this.sign(S(
s,...r.cosignatures)),...r.cosignatures)}async warnAfterWithdrawal(e){let{key:n,text:r}=En(e);if(n!==
this.signer.id)return;let o=Ma(this.gateway,It(r,"id")).catch(()=>"unknown");ka(r,await o).forEach(On)}async withdrawal(e,n){
if(!En(e).cosigners.includes(this.signer.id)){let{text:u}=await this.own(e);if(!n)return`Group ref ${J(
Ur(u))} { }`;f(It(u,"id"),"not cancelled: a deal without an id can only be withdrawn")}let{id:r,sender:o}=await this.
terms(e);f(r,`not withdrawn: the sender of the deal is key ${o.key}, and without an id only the send\
er can withdraw it; ask for that, or rotate your key`);let{reference:i,body:c}=Pa(r);return`Group re\
f ${J(i)} ${c}`}};var Ha={...vn,Capture:"captured"};function ja(t){let e=t.time.slice(0,10),n=t.journal?.map(r=>{let o=!t.
command&&r.date<e?e:r.date;return{...r,date:o,force:void 0,reverses_actor:void 0}});return{...t,journal:n,
pending_changes:void 0}}a(ja,"withoutAdditions");function Da(t,e){let[n,r]=[t.journal??[],t.pending_changes??
[]];if(e?.language!==3){let c=(t.pending??[]).map(d=>["expired",d.reference,d.actor]);return e||c.push(
...n.map(d=>["captured",d.captures,d.captures_actor])),n.every(d=>!("force"in d||"reverses_actor"in d))&&
La(r.map(qa),c)}if(!n.length&&!t.pending)return!r.length;let{client:o}=t.command,[s,i]=[0,0];for(let c of Cr(
e.text,o)){if(c.runs||c.verb==="Do")return!0;if(!vn[c.verb]&&!zd(c,n[s++],o)||Ha[c.verb]&&!Wd(c,r[i++]))
return!1}return i===r.length}a(Da,"additionsMatch");var La=a((t,e)=>JSON.stringify(t)===JSON.stringify(
e),"same"),qa=a(t=>[t.event.replace("failed","expired"),t.reference,t.actor],"nameOf");function zd(t,e,n){
let r=e?.reverses_actor??n,o=t.verb==="Reverse"?Ir(t,r):n;return e?.force===t.force&&r===o}a(zd,"add\
edFieldsMatch");function Wd(t,e){let{verb:n,target:r=t.header.reference,postings:o}=t,s=Ir(t,e?.actor);
return!e||!La(qa(e),[Ha[n],r,s])?!1:n!=="pending"?!0:e.postings.every(c=>c.delta===c.amount)&&bn(e.postings,
o,"account","side","currency")}a(Wd,"changeMatches");async function*Fa(t,e,n,r,o){let s=Number(n),i=`follow=1&payload=1${r?"&journal=all":""}${o?"&pendin\
g=all":""}`;for(let c=s===1?e:void 0;;){let u=1e3;try{let{url:d,response:h}=await t.open(`/v1/entrie\
s?from=${s}&${i}`);if(r&&h.headers.get("Juno-Journal")!=="all")throw await h.body.cancel(),new z("th\
e gateway has postings of journal commands only: upgrade it");if(o&&h.headers.get("Juno-Pending")!==
"all")throw await h.body.cancel(),new z("the gateway has no pending_changes: upgrade it and the node\
s");for await(let l of Xd(h,t,d)){let p=us(s,()=>Vd(JSON.parse(l),s,c)),x=p.payload===void 0&&p.type===
"command"?(await wt(t,e,s)).r:void 0,g=us(s,()=>Yd(p,x?.entry.payload));try{us(s,()=>{Zd(o?ja(p):p,r,
g);let w=o?Da(p,g):!p.pending_changes;f(w,`the content of entry ${s} was altered`)})}catch(w){throw await Hs(
t,s),w}[c,s]=[p.hash,s+1],yield p}}catch(d){if(!De(d))throw d;u=Math.min(Math.max(Nt(d),u),Yo)}await t.
limit.pause(u)}}a(Fa,"followLog");function us(t,e){try{return e()}catch(n){throw n instanceof z?n:new z(
`entry ${t} is malformed: ${n}`)}}a(us,"refuseMalformed");function Vd(t,e,n=t.prev_hash){f(t.index===
e,`entry ${e} was left out`);let r=(t.prev_hash??(e===1&&n))===n;f(r,`entry ${e} does not follow the\
 one before it`),B(n,32),B(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,
BigInt(Date.parse(t.time))],u={term:i,time:c,type:Oe.indexOf(t.type),payloadHash:t.payload_hash};for(let l=Oe.
length;u.type<0&&l<256;l++)if(t.hash===ee(n,BigInt(e),{...u,type:l}))throw new Ue(`the type of entry\
 ${e}`);let d=t.term===gt(i)&&t.time===Ne(c),h=t.hash===ee(n,BigInt(e),u);return f(d&&h,`entry ${e} \
was altered`),t}a(Vd,"checkLink");function Yd(t,e){let n=`the content of entry ${t.index} was altere\
d`,r=t.payload===void 0?e:B(t.payload);if(f(!r||L("",r)===t.payload_hash,n),t.type==="key"&&delete t.
command,t.type!=="command"){f(!t.command,n);return}let[o,s]=[$(r,ue),t.command];return f(s.key===o.key&&
BigInt(s.request)===o.request,n),(s.text??"")!==o.text&&(f(o.language===3&&xa(o.text),n),s.text=ba(o.
text)),o}a(Yd,"checkContent");function Zd(t,e,n){let r=`the content of entry ${t.index} was altered`,
o=t.time.slice(0,10);if(t.type==="noop"||t.type==="term-start")return f(Aa(t,o),r);if(!n)return f(!t.
journal&&!t.pending,r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="applied";f(c&&
Ea(n.text,t.pending,s.client),r)}if(!t.journal)return;let i=n.language===3?va(n.text,t.journal,o,s.client):
e&&Oa(t.journal,o);f(i&&s.status==="applied",r)}a(Zd,"checkMovements");async function*Xd(t,e,n){let[
r,o]=[t.body.getReader(),new TextDecoder];try{for(let s="";;){let{done:i,value:c}=await e.failover.readFeed(
n,r.read());if(i)return;let u=(s+o.decode(c,{stream:!0})).split(`
`);s=u.pop(),yield*u.filter(Boolean)}}finally{await r.cancel()}}a(Xd,"lines");var Ga=1e3,ds="SELECT kind FROM accounts WHERE name = ? LIMIT 1",Ka={sql:a(t=>`SELECT log_index, op,\
 side, amount, currency, balance_after, actor, reference, date, memo, committed_at FROM postings WHE\
RE account = ? AND log_index >= ? ${t}`,"sql"),key:["log_index","op"],fields:"index _ side amount cu\
rrency balance_after client reference date memo committed_at"},za={sql:a(t=>`SELECT log_index, refer\
ence, side, p.currency, sum(p.amount), p.actor, holder, expires_at FROM pending_postings p JOIN pend\
ing_entries USING (reference, log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= \
? ${t} GROUP BY 1, 2, 3, 4, 6, 7, 8`,"sql"),key:["log_index","reference","side","p.currency"],fields:"\
index reference side currency amount client holder expires_at"};async function fs(t,e,n){let r=await t.
run({sql:ds,at:n},[e]);if(r.rows.length)return r;throw Dt(404,"E-NOACCT",`there is no account ${JSON.
stringify(e)}`)}a(fs,"requireAccount");async function Wa(t,e,n){let{rows:r}=await t.run({sql:"SELECT\
 1 FROM currencies WHERE name = ?",at:n},[e]);if(!r.length)throw Dt(404,"E-CURRENCY",`there is no cu\
rrency ${JSON.stringify(e)}`)}a(Wa,"requireCurrency");async function*hs(t,{sql:e,key:n,fields:r},o,s){
We(o,"account");let i=(await fs(t,o,s.at)).head.index,c=r.split(" ");for(let u=[];;){let d=u.length?
`AND (${n}) > (${n.map(()=>"?")})`:"",h={sql:`${e(d)} ORDER BY ${n} LIMIT ${Ga}`,at:i},{rows:l}=await t.
run(h,[o,u[0]??s.start??1,...u]);for(let p of l){let m=Object.fromEntries(c.map((x,g)=>[x,p[g]]));delete m.
_,yield{...m,side:m.side==="D"?"debit":"credit"}}if(l.length<Ga)return;u=l.at(-1).slice(0,n.length)}}
a(hs,"accountRows");function Jd(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(Jd,"typed");function Va(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(Va,"ratio");
function Qd(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[Va(n),Va(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Qd,"sameArgument");async function Ya(t,e,n,r){
if(es.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let{headers:o,text:s}=await t.send("/v1/query/receipt",n),i=o.get("Juno-Warning");i&&console.warn(
`juno: ${i}`);let c=mn(s,e),u=a(w=>w.replace(/^[ \t\r\n]+/,""),"trimmed");f(u(c.sql)===u(n.sql),"the\
 receipt is of another statement");let{dialect:d="juno",timezone:h="",scope:l,...p}=c.settings;f(r||
!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=d===(n.dialect||
"juno")&&h===(n.timezone??"");f(m&&!Object.keys(p).length,"the receipt has other settings"),f(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let x=JSON.parse(JSON.stringify(n.args)).
map(Jd),g=x.length===c.args.length&&c.args.every((w,T)=>w.name===void 0&&Qd(x[T],w));return f(g,"the\
 receipt has other arguments"),s}a(Ya,"fetchQueryReceipt");var ls=2,ps=1,ef=524288,gs=1025,Za=1n<<22n,Xa=a(t=>t+Za+wn()%Za,"farAhead");function Ja(t,e){let n=L(
"juno1/client-batch",C(t.join(`
`))).slice(0,32);return[ao(`Group key ${J(e)} digest "${n}"`,t[0]),...t.slice(1)]}a(Ja,"keyedTexts");
function tf(t){let e=t.map(n=>L("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)n.push(
r+1<e.length?L("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(tf,"rootOf");function nf(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(nf,"joinAll");function ms(t,e,n,r,o=ls){
let s=B(t.id),i=S(K(257,2),s),c=W(Br()),u=r.map((p,m)=>S(i,W(n+BigInt(m)),c,K(ke(p),1),fe(C(p)))),d=S(
W(n),W(u.length)),h=S(K(o,1),s,d,B(tf(u))),l=new Uint8Array(o===ps?1:0);return nf([l,h,lt(t,ht,e,h),
...u.map(fe)])}a(ms,"signBatch");function Qa(t,e){let n=[],r=0;for(let o of t.slice(0,Math.min(e,gs-
1))){if(r>ef||r&&/\b(Do|run)\s*"[^A-Za-z]/.test(o))break;n.push(o),r+=C(o).length}return n}a(Qa,"fir\
stTexts");function ec(t,e){let n=new Ke(t[0]?t:t.subarray(1));return Je(n),Array.from({length:e},()=>n.
sized(524288))}a(ec,"firstCommands");var tc=a(t=>ec(t,1)[0],"firstCommand");async function nc(t,e){return{
...await oc(t,"/v1/batches",e),command:Pt(tc(e))}}a(nc,"submitBatchOnce");async function rc(t,e,n){let r="\
/v1/batches/each",{outcomes:o}=await oc(t,r,e);if(o.length!==n)throw new oe(`the gateway has ${o.length}\
 outcomes for ${n} commands`);let s=o.findIndex(({code:c},u)=>u>0&&c==="E-BATCH");return ec(e,s<0?n:
s).map((c,u)=>({...o[u],command:Pt(c)}))}a(rc,"submitEachOnce");async function oc(t,e,n){try{return await t.
ask(e,{batch:Pt(n)})}catch(r){if(!(r instanceof F)||r.status!==409)throw r;let o=xn(tc(n));if(!o)throw r;
let s=new $e(`409: the gateway says that the requests from ${o} on are used or too old, which cannot\
 be verified: check that the batch is not in the log before you send it again`);throw s.details=r.details,
s}}a(oc,"postBatch");var rf="SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?";async function of(t,e){
let n=a(async({id:o})=>(await t.ask(`/v1/keys/${o}`)).client,"owner");if(e.length)return Promise.all(
e.map(n));let r=(await t.send("/v1/genesis")).headers.get("Juno-Signer");if(r)return new URLSearchParams(
r).getAll("client");throw new F("the gateway names no client that it signs as: open the ledger with \
a key")}a(of,"signerNames");async function sc(t,e,n){let r=await t.retryRead(c=>of(c,e)),{rows:o}=await t.
run(rf,[n,r.join(",")]),s=["status","code","message","value"].flatMap(c=>{let u=o.filter(([d])=>d===
c).map(([,d])=>d);return u.length?[[c,u.join(`
`)]]:[]}),i=o.filter(([c])=>c==="change").map(([,c,u,d])=>({item:c,before:u,after:d}));return{...Object.
fromEntries(s),changes:i}}a(sc,"tryCommand");var Hr=class{static{a(this,"Turns")}waiting=new Set;running=new Set;async take(e,n,r){let o={alone:e,
begin:a(()=>{},"begin")},s=new Promise(i=>o.begin=i);this.waiting.add(o),this.admit();try{return await n.
wait(s),await r()}finally{this.waiting.delete(o),this.running.delete(o),this.admit()}}admit(){for(let e of this.
waiting){let[n]=this.running;if(n&&(n.alone||e.alone||this.running.size===256))return;this.waiting.delete(
e),this.running.add(e),e.begin()}}};var sf=64,af=256n,cf=2048n,uf=1024,Tn=class t extends at{constructor(n,r,o,s){super();this.gateway=n;
this.key=r;this.hash=o;this.genesis=s}gateway;key;hash;genesis;static{a(this,"Ledger")}numbers={next:1n};rules=new Set;outcomes=[];turns=new Hr;cosigners=[];raises=!1;static async open(n,r={}){
let o=new Er(new xr(n),r.token,new yt(r.timeout)),s=o.withLimit(o.limit.started()),{genesis:i}=await s.
get("/v1/genesis"),c=$(hn(i),Te),u=c.ledger,d=new t(o,r.key,u,c);if(f((r.ledger??u)===u,`${d.url} se\
rves ledger ${u}`),d.raises=!!r.raiseOnRefusal,!r.key)return d;let h=await s.get(`/v1/keys/${r.key.id}`);
return d.numbers.next=BigInt(h.next_request),d}get url(){return this.gateway.addresses.current}withOptions(n){
Ve(n,["timeout","signal","cosigners"]);let{limit:r}=this.gateway,{timeout:o=r.timeout,signal:s=r.signal,
cosigners:i}=n,c=this.withLimit(new yt(o,s));if(i===void 0)return c;if(!this.key)throw new TypeError(
"cosigners need a ledger that is opened with a key");if(!i.every(d=>d?.id))throw new TypeError("a co\
signer is a key from readKey");if(new Set([this.key,...i].map(d=>d.id)).size<=i.length||i.length>An)
throw new RangeError(`want at most ${An} different cosigners besides the sender`);return c.cosigners=
[...i].sort((d,h)=>d.id<h.id?-1:1),c}withLimit(n){let r=this.gateway.withLimit(n);return Object.assign(
Object.create(Object.getPrototypeOf(this)),this,{gateway:r})}started(){let n=this.withLimit(this.gateway.
limit.started());return n.raises=!1,n}async declinable(n){if(!this.raises)return n;let r=await n.catch(
o=>{throw o instanceof F&&o.details.code?.startsWith("E-")&&!De(o)?new At(o.details):o});if(r.status!==
"applied")throw new At(r);return r}async skipUsedNumbers(n){let{numbers:r}=this,o=await this.gateway.
ask(`/v1/keys/${this.key.id}`),s=BigInt(o.highest_request??o.next_request-1);s-r.next>=n&&(r.next=s+
1n+wn()%af)}sign(n,r=In(n),o=0){let{key:s,cosigners:i}=this;if(!s)throw new Error("a command has to \
be signed: open the ledger with a key");let c=S(W(this.numbers.next++),W(o||Br())),u=i.map(({id:m})=>B(
m)),d=S(K(u.length?258:256,2),B(s.id),c),h=u.length?[W(0),W(u.length),...u]:[],l=S(d,K(r,1),fe(C(n)),
...h),p=i.map(m=>lt(m,te,this.hash,l));return S(l,lt(s,te,this.hash,S(l,...p)),...p)}async submit(n,r){
if(this.raises)return this.declinable(this.started().submit(n,r));if(cs(n))return this.started().submitDeal(
n,r);let{gateway:o}=this.started(),s=a(d=>new je(n,d),"unknown"),i=a(()=>ya(o,this.hash,n),"taken"),
c=n[0]===ls?nc:pa,u=a(()=>c(o,n,i),"attempt");return this.remember(await Pr(u,o.limit,s,r))}remember(n){
return this.outcomes.push({...n})>uf&&this.outcomes.shift(),n}async send(n,r){return Na(n),this.declinable(
this.sendText(n,r))}sendText(n,r){let o=this.started(),s=a(()=>o.submit(o.sign(n),r),"attempt"),i=!Ht(
n);return this.turns.take(!1,o.gateway.limit,()=>o.renumbering(n,s,i))}async renumbering(n,r,o=!0){for(let s=1;;s++){
let i=s===1?cf:0n;this.key&&(o||s>1)&&await this.skipUsedNumbers(i).catch(()=>{});try{return await r()}catch(c){
if(!(c instanceof He||c instanceof $e&&Ht(n))||s===sf)throw c}}}sendBatch(n,r,o){let{numbers:s}=this,
i=Ja(r,o??_r()),c=i.length>=gs,u=a(async()=>{let d=c?Xa(s.next):s.next,h=d+BigInt(i.length);c||(s.next=
h);let l=await this.submit(ms(n,this.hash,d,i));return s.next<h&&(s.next=h),l},"attempt");return this.
turns.take(c,this.gateway.limit,()=>this.renumbering(i[0],u))}get dealer(){return new Mr(this.gateway,
this.genesis,this.key)}async propose(n,r){Ve(r,["cosigners","until"]);let o=this.started();return await o.
requireRules([{needs:"a deal",rules:ze}]),o.dealer.propose(as(n),r)}async readDeal(n){return this.started().
dealer.read(n)}async cosign(n,r){return this.started().dealer.cosign(n,as(r))}async withdrawDeal(n){
let r=this.started(),o=await this.declinable(r.sendText(await r.dealer.withdrawal(n,!1)));return o.status===
"applied"&&await r.dealer.warnAfterWithdrawal(n),o}async cancelDeal(n){let r=this.started();return this.
declinable(r.sendText(await r.dealer.withdrawal(n,!0)))}submitDeal(n,r){let o=a(async()=>this.submit(
await this.dealer.numbered(n,this.numbers.next++),r).catch(s=>{throw s instanceof F&&s.status===409?
new He(s.message):s}),"attempt");return this.turns.take(!1,this.gateway.limit,()=>this.renumbering("",
o))}sendFirst(n,r){let{gateway:o,numbers:s}=this,i=a(()=>{let c=ms(n,this.hash,s.next,r,ps);return s.
next+=BigInt(r.length),Pr(a(()=>rc(o,c,r.length),"once"),o.limit,d=>new je(new Uint8Array,d))},"atte\
mpt");return this.turns.take(!1,o.limit,()=>this.renumbering(r[0],i))}async sendEach(n,r){let o=this.
cosigners.length?void 0:this.key,s=n.length;try{for(;o&&r.length<n.length;){let i=await this.sendFirst(
o,Qa(n.slice(r.length),s));r.push(...i.map(c=>this.remember(c))),s=2*i.length}}catch(i){if(!(i instanceof
F&&[400,403,404].includes(i.status)))throw i}for(let i of n.slice(r.length))r.push(await this.send(i))}async requireRules(n){
let r=new Map(n.filter(o=>o.needs).map(o=>[o.rules,o.needs]));for(let[o=Us,s]of r)this.rules.has(o)||
await js(this.gateway,s,o)&&this.rules.add(o)}async write(n,r){let o=r();return this.declinable(this.
started().sendWrite(o,qt(n,[o])))}async sendWrite(n,r){return await this.requireRules([n]),this.key?
this.send(r?Hn(n.text,r):n.text):this.haveSigned(n,r??_r())}async haveSigned({method:n,path:r,body:o},s){
let{gateway:i}=this;i.addresses.urls.length>1&&await this.requireRules([{needs:"an unsigned write th\
rough several gateways",rules:Cs}]);let c=a(u=>new je(new Uint8Array,u,s),"unknown");return Pr(()=>i.
ask(r,o,n,s),i.limit,c)}get dryRun(){return new qn(async(n,r)=>{let[o,s]=[r(),this.started()];if(qt(
n,[o]))throw new TypeError("a dry run takes no idempotencyKey");return await s.requireRules([o]),sc(
s.gateway,this.key?[this.key,...this.cosigners]:[],o.text)})}async postAll(n,r={}){return this.declinable(
this.started().sendAll(ni(n),r,!0))}async applyAll(n,r={}){let o=this.cosigners.length>0;return this.
declinable(this.started().sendAll(Gt(n),r,o))}async sendAll(n,r,o){it(r,[]);let s=qt(r,n);if(!n.length)
throw new RangeError("a batch has no entries");if(await this.requireRules(n),!this.key)return this.sendWrite(
Kt(n),s);if(o&&Kn(n))return oi(await this.sendWrite(Kt(n),s),n.length);if(this.cosigners.length)throw new RangeError(
"a cosigned batch is one Group: at most 65,000 bytes, no groups");let i=n.map(c=>c.text);return this.
sendBatch(this.key,i,s)}async applyEach(n,r={}){it(r,[]);let[o,s]=[Gt(n),this.started()],i=qt(r,o)??
_r();if(o.length>po)throw new RangeError(`applyEach takes at most ${po} commands`);if(await s.requireRules(
o),o.length&&!this.key){let u={method:"POST",path:"/v1/batches/each",body:go(o)};return(await s.haveSigned(
u,i)).outcomes}let c=[];try{if(o.length){let d=await s.send(Hn("(now)",i));if(d.code==="E-IDEMPOTENC\
Y")return o.map(()=>d)}let u=o.map(({text:d},h)=>Hn(d,`${i} ${h}`));await s.sendEach(u,c)}catch(u){throw!c.
length&&!(u instanceof je)?u:new je(new Uint8Array,u,i)}return c}async balance(n,r,o={}){Ve(o,["at"]),
We(n,"account");let{gateway:s}=this.started(),i=await s.get("/v1/balances",{account:n,...o}),c=i.balances.
find(h=>h.currency===r);if(c)return c;let u=(await fs(s,n,i.index)).rows[0][0];return await Wa(s,r,i.
index),{account:n,kind:u,currency:r,balance:"0",book_balance:"0",...{pending_debits:"0",pending_credits:"\
0",available:"0"}}}async balances(n,r={}){if(n==="")throw new RangeError("account is empty");n===void 0&&
arguments.length===1&&console.warn("juno: account is undefined, so these are the balances of all acc\
ounts");let{gateway:o}=this.started(),s=r.date===void 0?void 0:Ft(r.date),i=[];for(let c=r.at,u;;){let d=await o.
get("/v1/balances",{account:n,date:s,at:c,after:u});if(i.push(...d.balances),d.next===null)break;[c,
u]=[d.index,d.next]}return n&&!i.length&&!(await o.run(ds,[n])).rows.length&&console.warn(`juno: the\
re is no account ${JSON.stringify(n)}`),i}postings(n,r={}){return Ve(r,["start","at"]),hs(this.gateway,
Ka,n,r)}openHolds(n,r={}){return Ve(r,["at"]),hs(this.gateway,za,n,r)}async lookup(n,{client:r,at:o}={}){
try{let{entries:s}=await this.gateway.get("/v1/journal",{reference:n,client:r,at:o});return s.map(Yi)}catch(s){
if(!(s instanceof F)||s.status!==409)throw s;let i=`409: ${JSON.stringify(n)} is a pending entry: se\
e lookupPending`;throw Object.assign(new jt(i),{details:s.details})}}async lookupPending(n,{client:r,
at:o}={}){let s=this.started();await s.requireRules([{needs:"a pending entry"}]);let{entries:i}=await s.
gateway.get("/v1/pending",{reference:n,client:r,at:o});return i.map(({life:c,...u})=>({...u,tags:u.tags??
{},...Wo(c)}))}async query(n,...r){return(await this.gateway.run(n,r)).rows}async rows(n,...r){let{columns:o,
rows:s}=await this.gateway.run(n,r),i=o.map(({name:u})=>u),c=i.find((u,d)=>i.indexOf(u)<d);if(c!==void 0)
throw new RangeError(`two columns are named ${JSON.stringify(c)}: rename one with AS`);return s.map(
u=>Object.fromEntries(i.map((d,h)=>[d,u[h]])))}async queryReceipt(n,...r){let o=typeof n!="string"&&
n.limited===!0,s=ln(n,r);return this.gateway.retryRead(i=>Ya(i,this.hash,s,o))}async receipt(n){let r=this.
outcomes.filter(o=>Number(o.index)===Number(n));return(await this.agreeingReceipt(n,r)).text}agreeingReceipt(n,r){
return this.gateway.retryRead(async o=>{let s=await wt(o,this.hash,n);for(let i of r)await ma(o,this.
hash,s.r,i);return s})}async prove(n,r=[],o){if(!n.command)throw new RangeError("the gateway signed \
this command: verify its receipt instead");let{text:s,r:i}=await this.agreeingReceipt(n.index,[n]),c=nt(
s,this.hash,r,o);if(!i.result)throw new tt("the receipt holds no result",c);return c}follow(n=1,{journal:r,
pending:o}={}){if(r!==void 0&&r!=="all")throw new TypeError('journal: want "all"');if(o!==void 0&&o!==
"all")throw new TypeError('pending: want "all"');return Fa(this.gateway,this.hash,n,!!(r??o),!!o)}async proveEntry(n,r=[],o){
let{text:s,r:i}=await this.agreeingReceipt(n.index,[]),c=ee(i.before,i.entry.index,i.entry)===n.hash;
return f(c,`entry ${n.index} of the feed is not the ledger's`),nt(s,this.hash,r,o)}};function df(t,e){if(!globalThis.process?.getBuiltinModule)throw new Error("Scratch needs Node 20.16 \
or later");let n=process.getBuiltinModule("node:child_process").spawn(t,e),{createInterface:r}=process.
getBuiltinModule("node:readline"),o=r({input:n.stdout})[Symbol.asyncIterator](),s="",i=a(u=>s=(s+u).
slice(-2e3),"note");n.on("error",i),n.stdin.on("error",i),n.stderr.on("data",i);let c=new Promise(u=>n.
on("close",u));return{send:a(u=>{n.stdin.write(u+`
`)},"send"),async reply(){let{done:u,value:d}=await o.next();if(!u)return JSON.parse(d);throw await c,
new Error(`the scratch ledger has stopped: ${s}`)},async stop(){n.stdin.end(),await c}}}a(df,"spawnG\
ateway");var ys=class t{constructor(e,n,r){this.gateway=e;this.clients=n;this.newest=r}gateway;clients;newest;static{
a(this,"Scratch")}static async start(e=["operator"],{program:n="juno"}={}){if(!Array.isArray(e)||!e.
length)throw new TypeError("want a list of clients");let r=["gateway","--scratch",e.join(","),"--sig\
n-as",e[0]],o=df(n,r);return new t(o,e,await o.reply())}get url(){return this.newest.url}get now(){return new Date(
this.newest.time)}key(e){if(!this.clients.includes(e))throw new RangeError(`there is no client ${e}:\
 want one of ${this.clients.join(", ")}`);let{readFileSync:n}=process.getBuiltinModule("node:fs");return Uo(
n(`${this.newest.directory}/keys/${e}.key`,"utf8"))}async ledger(e,n={}){return Tn.open(this.url,{...n,
key:this.key(e)})}async advance(e){this.gateway.send(`advance ${Pn(e)}`),this.newest=await this.gateway.
reply()}close(){return this.gateway.stop()}};export{Gn as Batch,At as Declined,Tn as Ledger,Ue as Newer,$e as NumberTooOld,He as NumberUsed,jt as PendingReference,
F as Problem,z as Refused,ys as Scratch,oe as Unavailable,je as Unknown,tt as UnprovenResult,Ju as credit,
Xu as debit,dr as formats,$t as goodSignature,ts as isQueryReceipt,ke as languageOf,Uo as readKey,nt as verify,
Ku as verifyExport,mn as verifyQuery,Se as visible,$ as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
