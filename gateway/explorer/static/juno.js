// Built of src by: npm run build
var cs=Object.defineProperty;var a=(t,e)=>cs(t,"name",{value:e,configurable:!0});var ja=(t,e)=>{for(var n in e)cs(t,n,{get:e[n],enumerable:!0})};var qa=a(t=>t/2**32|0,"fromNumH"),La=a(t=>t>>>0,"fromNumL");function us(t,e,n,r){let o=qa(n),s=La(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(us,"setU64FromNum");function wn(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(wn,"isBytes");var xn=a(t=>t?`"${t}" `:"","at\
itle");function Ce(t,e=""){if(typeof t!="number")throw new TypeError(xn(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(xn(e)+"expected integer >= 0, got "+t);return t}
a(Ce,"anumber");function ds(t,e=""){if(typeof t!="boolean")throw new TypeError(xn(e)+"expected boolean, got type="+typeof t);
return t}a(ds,"abool");function Re(t,e,n=""){if(wn(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ce(e,"length");let r=wn(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=xn(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Re,"abytes");function _r(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(_r,"aexists");function hs(t,e){Re(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(hs,"aoutput");function bn(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(bn,"clean");function Nr(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Nr,"createView");var ls=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Da=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function H(t){if(Re(t),ls)return t.toHex();
let e=[],n="";for(let r of t)e.push(Da[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(H,"bytesToHex");function fs(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(fs,"asciiToBase16");function De(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(ls)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=fs(t.charCodeAt(s)),c=fs(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(De,"hexToBytes");function S(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Re(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(S,"concatBytes");function Pr(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((h,l)=>r&&l!==void 0||!i(h)||s(h)!==o||u.call(h)!=="Uint8Array"||c.call(h,"le\
ngth")||c.call(h,"buffer")||c.call(h,"byteOffset")||c.call(h,"byteLength")||h.length>e?t(h,l):n(h,h.
length),"oneShot"),t))}a(Pr,"_wrapShortHash");function Fa(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(Fa,"_initHasher");function Ir(t,e){return Fa(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(Ir,"_createHasher");function ps(t=32){Ce(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(ps,"rando\
mBytes");var Cr=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var $t=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ce(e,"blockLen"),Ce(n,"outputLen"),Ce(r,"padOffset"),ds(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Nr(this.buffer)}update(e){_r(this),Re(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=Nr(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){_r(this),hs(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),us(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let h=0,l=0;h<u;h++,l+=4){
let p=f[h];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function Mr(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(Mr,"_primeRoots");var Ur=Mr(
new Uint32Array(8),Math.sqrt,-1516613119);var Hr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var gs=Mr(new Int32Array(64),Math.cbrt,-366505483),vn=new Int32Array(new ArrayBuffer(64)),jr=!1;function ws(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(ws,"setBig32");var Ga=new Int32Array(8);function xs(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],h=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
x=e[m];if(p>=16){let T=e[m+1&15],y=e[m+14&15];x=(x+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[m+9&15]+
((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[m]=x}h=((f+gs[p]|0)+x|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0;let g=p+1&15,w=e[g];if(p>=16){let T=e[g+1&15],y=e[g+14&15];w=
(w+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[g+9&15]+((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[g]=
w}h=((f+gs[p+1]|0)+w|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(xs,"sha256Compress");function Ka(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let m=c+f;o[f>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=f>>>
2;m<16;m++)o[m]=0;let h=0,l=24;for(;f<u;f++,l-=8)h|=t[c+f]<<l;e>=c&&u<64&&(o[f>>>2]=h|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),xs(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)ws(i,c,s[c>>>2]);
return i}a(Ka,"sha256OneShotCore");function za(t,e,n,r){let o=!jr,s=o?vn:new Int32Array(16),i=o?Ga:new Int32Array(
8);o&&(jr=!0);try{return Ka(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(jr=!1)}}a(za,"sha256HashOneShot");function Wa(t,e){let n=t.outputLen;return Pr(t,119,(r,o)=>za(
r,o,e,n))}a(Wa,"sha256Wrap");var Lr=class extends $t{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)vn[r]=e.getInt32(
n,!1);xs(this.S,vn)}roundClean(){for(let e=0;e<16;e++)vn[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},Dr=class extends Lr{static{a(this,"_SHA256")}constructor(){
super(32,Ur)}};var ms=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),h;
do h=f,f=(n*h+u/(h*h))/r;while(f<h);t[i++]=Number(h/o),t[i++]=Number(h%o)}return t})(),En=new Uint32Array(
16),On=new Uint32Array(16),Va=new Int32Array(16),qr=!1;function bs(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,h=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,x=t[11]|0,g=t[12]|0,w=t[13]|
0,T=t[14]|0,y=t[15]|0;for(let E=0;E<80;E++){let v=E&15;if(E>=16){let A=e[v+1&15],_=n[v+1&15],U=e[v+14&
15],j=n[v+14&15],ne=A>>>1^_<<31^A>>>8^_<<24^A>>>7,se=A<<31^_>>>1^A<<24^_>>>8^A<<25^_>>>7,ue=U>>>19^j<<
13^U<<3^j>>>29^U>>>6,pe=U<<13^j>>>19^U>>>29^j<<3^U<<26^j>>>6,ge=n[v+9&15]+n[v]+(se>>>0)+(pe>>>0);e[v]=
e[v+9&15]+e[v]+ne+ue+(ge/2**32|0),n[v]=ge}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,k=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,M=(y>>>0)+ms[2*E+1]+n[v]+((w^p&(x^w))>>>0)+(k>>>0),q=T+ms[2*E]+e[v]+(g^l&(m^
g))+b,P=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),L=o&
i^u&(o^i);T=g,y=w,g=m,w=x,m=l,x=p;let N=(h>>>0)+M;l=f+q+(N/2**32|0)|0,p=N|0,f=c,h=u,c=s,u=i,s=r,i=o;
let R=M+(I>>>0)+(L>>>0);r=q+P+F+(R/2**32|0)|0,o=R|0}let O=(t[1]>>>0)+(o>>>0);t[0]+=r+(O/2**32|0),t[1]=
O,O=(t[3]>>>0)+(i>>>0),t[2]+=s+(O/2**32|0),t[3]=O,O=(t[5]>>>0)+(u>>>0),t[4]+=c+(O/2**32|0),t[5]=O,O=
(t[7]>>>0)+(h>>>0),t[6]+=f+(O/2**32|0),t[7]=O,O=(t[9]>>>0)+(p>>>0),t[8]+=l+(O/2**32|0),t[9]=O,O=(t[11]>>>
0)+(x>>>0),t[10]+=m+(O/2**32|0),t[11]=O,O=(t[13]>>>0)+(w>>>0),t[12]+=g+(O/2**32|0),t[13]=O,O=(t[15]>>>
0)+(y>>>0),t[14]+=T+(O/2**32|0),t[15]=O}a(bs,"sha512Compress");function ys(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(ys,"sha512PaddedWord");function Ya(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let h=0;h<16;h++)s[h]=ys(t,e,f+h*8),i[h]=ys(t,e,f+h*8+4);f+128===c&&(i[15]=e*8),bs(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)ws(u,f,o[f>>>2]);return u}a(Ya,"sha512OneShotCore");function Za(t,e,n,r){let o=!qr,
s=o?Va:new Int32Array(16),i=o?En:new Uint32Array(16),c=o?On:new Uint32Array(16);o&&(qr=!0);try{return Ya(
t,e,n,r,s,i,c)}finally{bn(s,i,c),o&&(qr=!1)}}a(Za,"sha512HashOneShot");function Xa(t,e){let n=t.outputLen;
return Pr(t,239,(r,o)=>Za(r,o,e,n))}a(Xa,"sha512Wrap");var Fr=class extends $t{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)En[r]=e.getUint32(n),On[r]=e.getUint32(n+4);bs(this.S,En,On)}roundClean(){bn(En,On)}destroy(){this.
destroyed=!0,bn(this.buffer,this.S)}},Gr=class extends Fr{static{a(this,"_SHA512")}constructor(){super(
64,Hr)}};var Bt=Wa(Ir(()=>new Dr,Cr(1)),Ur);var Kr=Xa(Ir(()=>new Gr,Cr(3)),Hr);var V=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&Se(e),n)}},Me=class extends V{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function bt(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Me(
`the format "${t}"`)}a(bt,"refuseNewerFormat");var Ja=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
vs="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",Qa=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
ec=new RegExp(`[A-Za-z${vs}]+|[^${Ja}]`,"g"),tc=new RegExp(`^[${vs}]+$`);function Se(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(ec,n=>tc.test(n)&&Qa.test(
n)?n:n.replace(/[^ -~]/g,e))}a(Se,"visible");function d(t,e){if(!t)throw new V(e)}a(d,"want");function B(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return d(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),De(t)}a(B,"unhex");var C=a(t=>new TextEncoder().encode(t),"utf8"),nc=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function zr(t){try{return nc.decode(t)}catch{throw new V("a text th\
at is not UTF-8")}}a(zr,"fromUTF8");function D(t,...e){let n=e.map(r=>typeof r=="string"?De(r):r);return H(
Bt(S(C(t),...n)))}a(D,"hash");function G(t,e){return De(BigInt(t).toString(16).padStart(2*e,"0"))}a(
G,"fixed");function z(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(z,"uvarint");var fe=a(t=>S(z(t.length),t),"sized"),le=2n**64n-1n,_t=2n**63n-
1n,de=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),Fe=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return d(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return H(this.bytes(e))}u64(e=le){
let n=BigInt("0x"+this.hex(8));return d(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return d(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Me(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=le){let n=0n;for(let r=0n;;r+=
7n){d(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return d(
n<=e,`${n} at ${this.at}, at most ${e}`),d(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return zr(this.sized(e))}line(){
let e=this.text(256);return d(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return d(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function $(t,e){let n=new Fe(t),r=e(n);return d(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a($,"whole");function An(t){let e=t.map(n=>H(C(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(An,"ascend");var rc=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var Es=a((t,e)=>e?Es(e,t%e):t,"gcd");function Ue(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&rc.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",Es(i,c)];[i,c]=[i/f,c/f];for(let h=0,l=1n;1n<<BigInt(h)<=c;h++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(h+1,"0");return u+(h?`${p.slice(0,-h)}.${p.slice(-h)}`:p)}return`${u}${i}%${c}`}a(Ue,
"amountText");var oc=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Wr={day:86400,hour:3600,minute:60,second:1};function sc(t){let[,e,n,r="",o="+00",s="00"]=oc.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(sc,"parseTime");function vt(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?sc(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(vt,"untilText");function Tn(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Wr[e[2]];if(n===0||n>36500*Wr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Wr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(Tn,"durationText");var rt="##CODE",ic=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Yr=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
ac=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function ke(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(rt);if(Yr.test(e)&&(!n||Os(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&Os(e,!0))return 2;if(ic.
test(e))return 0;let r=[...e.matchAll(ac)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(ke,"languageOf");var cc=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
uc=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function Rn(t){let e=ke(t),[n,r]=[t.indexOf(rt),t.lastIndexOf(rt)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+rt.length));if(e===1&&!o&&fc(t.slice(0,n))||(e!==1||r>n)&&dc(t.slice(r+rt.length)))throw new TypeError(
`the text has two readings: ${rt} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(Rn,"onlyLanguageOf");function fc(t){let e=cc.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=Vr(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!Vr(t,1/0).closed}a(fc,"opensC\
ode");function dc(t){let e=uc.exec(t);return e!==null&&(!e[1]||Vr(t,-1/0).closed)}a(dc,"isWhole");function Vr(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Vr,"o\
penAtEnd");function Os(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(rt,s))return!1}}return!r&&n===0}a(Os,"marksAr\
eText");var hc=/^[ \t\r\n]*(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
Sn=a(t=>hc.test(t)&&ke(t)===3,"isIdempotent");var K=class extends Error{static{a(this,"Problem")}status=0;details={};retryAfter=0},he=class extends K{static{
a(this,"Unavailable")}},He=class extends K{static{a(this,"NumberUsed")}status=409},$e=class extends K{static{
a(this,"NumberTooOld")}status=409},Nt=class extends K{static{a(this,"PendingReference")}status=409},
Ge=class extends Error{constructor(n,r,o){let i=`call again with the same reference, or if it has no\
ne, ${o?`repeat the call with the idempotency key ${JSON.stringify(o)}`:"submit the same payload aga\
in"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}};function As(t,e){let n=[408,429].includes(t)||t>=500?he:K,r=new n(`${t}: ${e}`);
r.status=t;try{r.details={...JSON.parse(e)}}catch{}return r}a(As,"problemOf");function Pt(t,e,n){return Object.
assign(new K(`${t}: ${n}`),{status:t,details:{title:n,code:e}})}a(Pt,"codedProblem");function ot(t){
return t instanceof DOMException&&t.name==="TimeoutError"||t instanceof TypeError||t instanceof he}a(
ot,"isLost");var Ts=3,Rs=4,Zr=5,Xr=6,lc=Xr;async function Ss(t){let e=[];try{({rows:e}=await t.run("SELECT value \
FROM settings WHERE name = 'rules_version'",[]))}catch(n){if(!(n instanceof K)||n.status!==400)return}
return Number(e?.[0]?.[0]??0)}a(Ss,"rulesOf");async function ks(t,e){let n=await Ss(t);if(n&&n>lc)throw new Me(
`entry ${e} cannot be checked: rules version ${n}`)}a(ks,"refuseNewerRules");async function $s(t,e,n){
let r=await Ss(t);if(r===void 0||r>=n)return r!==void 0;throw Pt(422,"E-LANG",`${e} needs rules vers\
ion ${n}: run juno upgrade`)}a($s,"requireRules");var It="[A-Z][A-Z0-9]{0,31}",$n="asset|liability|equity|income|expense",Bn="open|blocked|frozen|clos\
ed",pc={'"':'\\"',"\\":"\\\\","\n":"\\n"};function ie(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>pc[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(ie,"quote");var Jr=a(t=>t.startsWith("Group")&&ke(t)===3,"isGroup"),Qr=a(t=>ke(t)===3?t:`Do ${ie(
t)}`,"asStatement");function eo(t,e){return Jr(e)?t+e.slice(5):`${t} { ${Qr(e)} }`}a(eo,"inGroup");var _n=a(
(t,e)=>eo(`Group key ${ie(e)}`,t),"withKey");function ze(t,e){if(Object.prototype.toString.call(t)!==
"[object Object]")throw new TypeError(`want an object of options, not ${t}`);for(let n of Object.keys(
t))if(!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(ze,"checkNames");var st=a((t,e)=>ze(
t,[...e,"idempotencyKey"]),"checkOptions");function Ct(t,e){let n=t.idempotencyKey,r="an idempotency\
 key: 1 to 200 visible ASCII characters";if(n!==void 0)return ye(n,"[!-~]{1,200}",r);let o=e.find(i=>i.
paysAgain&&(i.unsetReference||"idempotencyKey"in t));if(!o)return;let s=o.unsetReference?"reference":
"idempotencyKey";console.warn(`juno: ${s} is undefined, so a retry would pay again: set it, or leave\
 it out`)}a(Ct,"keyOf");var Bs=256;function Ke(t,e){let n=ie(t);if(t==="")throw new RangeError(`${e}\
 is empty`);if(C(t).length>Bs)throw new RangeError(`${e} has more than ${Bs} bytes`);if(/\p{Cc}/u.test(
t))throw new RangeError(`${e} has a control character`);return n}a(Ke,"quoteName");function ye(t,e,n){
if(typeof t=="string"&&new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(
0,80)}" is not ${n}`)}a(ye,"bareWord");function Mt(t){if(ye(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date\
 such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`there is no\
 day ${t}`)}a(Mt,"dateText");function _s(t){if(Object.prototype.toString.call(t)!=="[object Object]")
throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>H(C(e))<
H(C(n))?-1:1)}a(_s,"sorted");var je=class{static{a(this,"Clauses")}words;body={};needs;rules;constructor(e,n,r){
this.words=[e],st(n,r)}write(e,n){let{words:r,body:o,needs:s,rules:i}=this;return{text:r.join(" "),method:e,
path:n,body:o,needs:s,rules:i}}payment(e,n){let r=n.reference===void 0&&n.id===void 0,o="reference"in
n&&n.reference===void 0;return{...this.write("POST",e),paysAgain:r,unsetReference:o}}force(e){this.flag(
"force","force",e),e&&([this.needs,this.rules]=["force",Zr])}reversal(e,n,r){let[o,s]=[typeof n=="ob\
ject",r.of!==void 0];if(o&&s)throw new TypeError("a payment id names an entry without of");(o||s)&&([
this.needs,this.rules]=["Reverse with of or a payment id",Zr]),typeof n=="object"?(ze(n,["paymentId"]),
this.name("id","payment_id",n.paymentId)):this.name("",e,n),this.amendment(r)}name(e,n,r){this.words.
push(`${e} ${Ke(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&(this.words.push(e,ye(n,
r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Ue(e);return this.words.push(r,ye(n,It,"a currenc\
y such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(e,n,r);let o={};
for(let[s,i]of _s(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[n,r]of _s(
e))this.words.push("tag",Ke(n,"the key of a tag"),ie(r)),this.body.tags={...e}}header({id:e,reference:n,
date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("ref","reference",n),
r!==void 0&&this.words.push("date",this.body.date=Mt(r)),o!==void 0&&o!==""&&this.words.push("memo",
ie(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("an entry has no po\
stings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.push(`${this.
words.pop()},`),this.words.push(ye(r,"debit|credit","debit or credit")),this.words.push(Ke(n,"accoun\
t"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(`${c}\
: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",vt(e)),n!==void 0&&this.
words.push("for",this.body.for=Tn(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),this.header(e)}part({amount:e,currency:n,postings:r}){if(e===void 0&&n===void 0)return r!==
void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||r!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let o=this.money(e,n);if(o[0]===
"-")throw new RangeError(`${o}: the amount has no sign`);return Object.assign(this.body,{amount:o,currency:n}),
!0}currencies(e){if(e===void 0)return;if(this.needs="the setting currencies",e==="any")return this.choice(
"currencies",e,"any");if(!Array.isArray(e)||!e.length||new Set(e).size<e.length)throw new RangeError(
'currencies: want "any", or a list of one or more different currencies');let n=e.map(r=>ye(r,It,"a c\
urrency such as USD")).sort();this.words.push("currencies",n.join(", ")),this.body.currencies=n}settings({
kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.choice("kind",e,$n),this.limit("floor",n,"none|0"),
this.limit("ceiling",r,"none"),this.currencies(o),this.tags(s)}},Nn=["id","reference","date","memo",
"tags"],Ns=["kind","floor","ceiling","currencies","tags"],to=["of","reference","memo"],kn=["amount",
"currency","postings"],Ps=["until","duration"];function Pn(t,e){let n=new je("Post",e,[...Nn,"force"]);
return n.header(e),n.force(e.force),n.postings(t),n.payment("/v1/journal",e)}a(Pn,"post");function no(t){
let e=!Sn(t);return{text:t,method:"POST",path:"/v1/commands",body:{text:t},paysAgain:e}}a(no,"comman\
d");function Is(t,e){let n=new je("Reverse",e,[...Nn,"of"]);return n.reversal("reverses",t,e),n.write(
"POST","/v1/journal/reversals")}a(Is,"reverse");function In(t,e,n,r){let o=new je(t,n,r);return o.name(
"","entry",e),o.needs=t,o}a(In,"about");function Cs(t,e){let n=new je("Reverse",e,[...Nn,...kn,"of"]);
if(n.needs="reversing a part of an entry",n.reversal("entry",t,e),!n.part(e))throw new RangeError("a\
 refund has an amount or postings; reverse takes back all");return n.payment("/v1/journal/refunds",e)}
a(Cs,"refund");function Ms(t,e,n,r){let o=In("Tag",t,r,to);return o.name("","key",e),o.word(ie(o.body.
value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(Ms,"tag");function Us(t,e){if(e?.reference===
void 0)throw new RangeError("a pending entry needs a reference");let n=["reference","memo","tags",...Ps,
"holder","scheduled"],r=new je("Post",e,n);if(r.needs="a pending entry",r.header(e),r.word("pending"),
!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs until or duration");return e.
holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture","scheduled",e.scheduled),r.
postings(t),r.write("POST","/v1/pending")}a(Us,"postPending");function Hs(t,e){let n=In("Capture",t,
e,[...Nn,...kn,"of","keep","force"]);n.amendment(e);let r=!n.part(e),o=kn.find(i=>i in e);if(r&&o)throw new TypeError(
`${o} is undefined: set it, or leave it out to capture everything. For an optional amount, write { .\
..(amount !== undefined && { amount, currency }) }`);if(r&&e.keep)throw new RangeError("keep needs a\
n amount or postings: without them nothing is left");n.flag("keep","keep",e.keep),n.force(e.force);let s="\
/v1/pending/captures";return e.keep||e.force?n.payment(s,e):n.write("POST",s)}a(Hs,"capture");function js(t,e){
let n=In("Adjust",t,e,[...to,...kn,...Ps]);n.amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError(
"adjust needs an amount, postings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(
js,"adjust");function qs(t,e){let n=In("Void",t,e,to);return n.amendment(e),n.write("POST","/v1/pend\
ing/voids")}a(qs,"voidEntry");function Ls(t,e){let n=new je("Open",e,[...Ns,"owner"]);return n.name(
"","name",t),e.owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.write("POST","/v1/acc\
ounts")}a(Ls,"openAccount");function Ds(t,e){let n=`SetAccount ${Ke(t,"name")}`,r=new je(n,e,[...Ns,
"status"]);if(r.choice("status",e.status,Bn),e.status==="blocked"&&(r.needs="the status blocked"),r.
settings(e),!Object.keys(r.body).length)throw new RangeError("no setting to change");let o=r.write("\
PATCH",`/v1/accounts/${encodeURIComponent(t)}`);return t!=="."&&t!==".."?o:{...o,method:"POST",path:"\
/v1/commands",body:{text:o.text}}}a(Ds,"setAccount");var gc=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,mc=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
yc=["id","ref","date","memo","kind","owner","status","of","holder","until"],wc={"\n":"\\n","#":"\\u{2\
3}"},ro=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),oo=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return gc.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(ro(r)){let o=this.value(
r),s=yc.includes(e.at(-1))&&e.at(-2)!=="Reverse";if(o===null&&s){e.pop(),n.pop();continue}e.push(xc(
n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(r))e.push(r==="run"?`run ${this.
program()}`:r);else throw new RangeError(`syntax error near ${r.slice(0,80)}; a parameter is ?`);n.push(
ro(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(o)?"":" ")+o)}program(){if(this.peek()!==
"("){let r=this.argument();if(r[0]!=="(")throw new RangeError("want a call such as module.function!(\
?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,index:o}of e.matchAll(mc))if(n+=+(r===
"(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);throw new RangeError("a parenthesis \
is not closed")}argument(){let e=this.take();if(ro(e))return bc(this.value(e));if(/^-?\d/.test(e))return Ue(
e);if(ye(e,"[A-Za-z_][\\w.!?>-]*","a function, a number, a 'text' or a parameter ?"),this.peek()!=="\
(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().replace("null","none"):e;this.take();let n=[
e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==",")throw new RangeError(`want a comma or )\
 after an argument of ${e}`);n.push(this.argument())}return this.take(),`(${n.join(" ")})`}};function Gs(t,e){
let n=new oo(t,[...e]),r=Yr.test(n.peek())?n.journal():n.program();if(n.peek())throw new RangeError(
`syntax error near ${n.peek().slice(0,80)}`);if(n.args.length)throw new RangeError("there are more a\
rguments than parameters; none is inside (\u2026) or quotes");return r}a(Gs,"bindCommand");function so(t){
if(Number.isSafeInteger(t))return String(t);let e=typeof t=="object"&&t&&"type"in t&&t.type==="amoun\
t";return Ue(e?t.value:t)}a(so,"numberText");function xc(t,e){let n=a(o=>new RegExp(`(^| )(${o.source}\
)$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?Mt(r):n(/until/)?ie(vt(r)):n(/kind/)?
ye(r,$n,`one of ${$n}`):n(/status/)?ye(r,Bn,`one of ${Bn}`):n(/floor|ceiling|batch|SetQuota \?/)&&e===
"none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?so(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?ye(r,
It,"a currency such as USD"):n(/floor|ceiling|batch|version|since|amount|for|(SetQuota|debit|credit) \?/)?
so(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?ye(r,It,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?ye(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):ie(r)}a(xc,"fieldTe\
xt");function bc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${H(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?so(t):(ie(t),`"${t.replace(/["\\\n#]/g,
e=>wc[e]??`\\${e}`)}"`)}a(bc,"programText");var it=class{static{a(this,"Commands")}post(e,n={}){return this.write(n,()=>Pn(e,n))}call(e,...n){let r=typeof e==
"string"?{text:e}:e;return this.write(r,()=>(st(r,["text"]),no(Gs(r.text,n))))}command(e,n={}){return this.
write(n,()=>(st(n,[]),ie(e),no(Rn(e)===3?e.trimStart():e)))}reverse(e,n={}){return this.write(n,()=>Is(
e,n))}refund(e,n){return this.write(n,()=>Cs(e,n))}tag(e,n,r,o={}){return this.write(o,()=>Ms(e,n,r,
o))}postPending(e,n){return this.write(n,()=>Us(e,n))}capture(e,n={}){return this.write(n,()=>Hs(e,n))}adjust(e,n){
return this.write(n,()=>js(e,n))}void(e,n={}){return this.write(n,()=>qs(e,n))}openAccount(e,n={}){return this.
write(n,()=>Ls(e,n))}setAccount(e,n){return this.write(n,()=>Ds(e,n))}},Cn=class extends it{constructor(n){
super();this.write=n}write;static{a(this,"ForwardedCommands")}};var Ks=11e4,io=1e4,vc=15<<20,Ec=65e3;function Oc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return Pn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(Oc,"entryWrite");var Mn=class{static{a(this,"WriteList")}all=[];size=0;add(e){let n=this.size+C(
e.text).length;if(this.all.length===Ks||n>vc)throw new RangeError(`a batch holds at most ${Ks} entri\
es, 15 MiB of text`);this.all.push(e),this.size=n}},Un=class extends it{static{a(this,"Batch")}list=new Mn;get length(){
return this.list.all.length}write(e,n){let r=n();if("idempotencyKey"in e)throw new TypeError("only t\
he batch has an idempotencyKey");this.list.add(r)}};function Ut(t){if(!(t instanceof Un))throw new TypeError(
"want a Batch");return[...t.list.all]}a(Ut,"writesOf");function zs(t){let e=new Mn;for(let[n,r]of t.
entries())e.add(Oc(r,n));return e.all}a(zs,"entryWrites");var Ws=a(t=>t.map(e=>Qr(e.text)).join("; "),
"statements"),Hn=a(t=>!t.some(e=>Jr(e.text))&&C(Ws(t)).length<=Ec,"fitsGroup"),ao=a(t=>({entries:t.map(
e=>e.path==="/v1/journal"?e.body:{type:"command",text:e.text})}),"batchBody");function Ht(t){return{
text:`Group { ${Ws(t)} }`,method:"POST",path:"/v1/batches",body:ao(t)}}a(Ht,"batchWrite");function Vs(t,e){
let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refuse\
d"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(Vs,"nameRefusedEntry");var Ac=ArrayBuffer,J=Uint8Array,jn=Uint16Array,Tc=Int16Array;var qn=Int32Array,co=a(function(t,e,n){if(J.prototype.slice)return J.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new J(n-e);return r.set(t.subarray(e,n)),
r},"slc"),qt=a(function(t,e,n,r){if(J.prototype.fill)return J.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),Rc=a(function(t,e,n,r){
if(J.prototype.copyWithin)return J.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Sc=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],Z=a(function(t,e,n){var r=new Error(e||Sc[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,Z),!n)throw r;return r},"err"),Ys=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),kc=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),$c=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&Z(0);var u=6-o,f=i==3?4:i,h=Ys(t,u,f);u+=f;var l=c?1<<
c:o,p=Ys(t,u,l)+(c==1&&256),m=p;if(!o){var x=1<<10+(t[5]>>3);m=x+(x>>3)*(t[5]&7)}m>2145386496&&Z(1);
var g=new J((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d:h,w:e&&e!=1?e:g.subarray(
12),e:m,o:new qn(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return kc(
t,4)+8;Z(0)},"rzfh"),at=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),Lt=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&Z(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,h=s,l=new Ac(512+(s<<2)),p=new Tc(
l,0,256),m=new jn(l,0,256),x=new jn(l,512,s),g=512+(s<<1),w=new J(l,g,s),T=new J(l,g+s);c<255&&i>0;){
var y=at(i+1),O=r>>3,E=(1<<y+1)-1,v=(t[O]|t[O+1]<<8|t[O+2]<<16)>>(r&7)&E,b=(1<<y)-1,k=E-i-1,M=v&b;if(M<
k?(r+=y,v=M):(r+=y+1,v>b&&(v-=k)),p[++c]=--v,v==-1?(i+=v,w[--h]=c):i-=v,!v)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&Z(0);for(var P=0,I=(s>>1)+(s>>3)+3,F=s-1,L=0;L<=c;++L){
var N=p[L];if(N<1){m[L]=-N;continue}for(f=0;f<N;++f){w[P]=L;do P=P+I&F;while(P>=h)}}for(P&&Z(0),f=0;f<
s;++f){var R=m[w[f]]++,A=T[f]=o-at(R);x[f]=(R<<A)-s}return[r+7>>3,{b:o,s:w,n:T,t:x}]},"rfse"),Bc=a(function(t,e){
var n=0,r=-1,o=new J(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new jn(o.buffer,268);if(s<
128){var f=Lt(t,e+1,6),h=f[0],l=f[1];e+=s;var p=h<<3,m=t[e];m||Z(0);for(var x=0,g=0,w=l.b,T=w,y=(++e<<
3)-8+at(m);y-=w,!(y<p);){var O=y>>3;if(x+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<w)-1,i[++r]=l.s[x],y-=T,y<p)break;
O=y>>3,g+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<T)-1,i[++r]=l.s[g],w=l.n[x],x=l.t[x],T=l.n[g],g=l.t[g]}++r>255&&
Z(0)}else{for(r=s-127;n<r;n+=2){var E=t[++e];i[n]=E>>4,i[n+1]=E&15}++e}var v=0;for(n=0;n<r;++n){var b=i[n];
b>11&&Z(0),v+=b&&1<<b-1}var k=at(v)+1,M=1<<k,q=M-v;for(q&q-1&&Z(0),i[r++]=at(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&k+1-b]}var P=new J(M<<1),I=P.subarray(0,M),F=P.subarray(M);for(u[k]=0,n=k;n>0;--n){var L=u[n];
qt(F,n,L,u[n-1]=L+c[n]*(1<<k-n))}for(u[0]!=M&&Z(0),n=0;n<r;++n){var N=i[n];if(N){var R=u[N];qt(I,n,R,
u[N]=R+(1<<k-N))}}return[e,{n:F,b:k,s:I}]},"rhu"),_c=Lt(new J([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Nc=Lt(new J([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Pc=Lt(new J([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Xs=a(function(t,e){for(var n=t.length,r=new qn(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),uo=new J(
new qn([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Ic=Xs(uo,0),fo=new J(
new qn([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Cc=Xs(fo,3),
jt=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||Z(0);for(var u=0,f=n.
b,h=(r<<3)-8+at(s)-f,l=-1;h>c&&l<o;){var p=h>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(h&7);u=(u<<f|m)&i,e[++l]=
n.s[u],h-=f=n.n[u]}(h!=c||l+1!=o)&&Z(0)},"dhu"),Mc=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;jt(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),jt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),jt(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),jt(t.subarray(r),e.subarray(c),n)},"dhu4"),
Uc=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(qt(n,t[o],e.y,e.y+=c),n):qt(new J(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):co(t,o,u);if(i==2){var f=t[o],h=f&3,l=f>>
2&3,p=f>>4,m=0,x=0;h<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=f>>3:(x=l,l<2?(p|=(t[++o]&63)<<4,m=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,m=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new J(e.m),w=g.length-p;if(h==0)g.
set(t.subarray(o,o+=p),w);else if(h==1)qt(g,t[o++],w);else{var T=e.h;if(h==2){var y=Bc(t,o);m+=o-(o=
y[0]),e.h=T=y[1]}else T||Z(0);(x?Mc:jt)(t.subarray(o,o+=m),g.subarray(w),T)}var O=t[o++];if(O){O==255?
O=(t[o++]|t[o++]<<8)+32512:O>127&&(O=O-128<<8|t[o++]);var E=t[o++];E&3&&Z(0);for(var v=[Nc,Pc,_c],b=2;b>
-1;--b){var k=E>>(b<<1)+2&3;if(k==1){var M=new J([0,0,t[o++]]);v[b]={s:M.subarray(2,3),n:M.subarray(
0,1),t:new jn(M.buffer,0,1),b:0}}else k==2?(r=Lt(t,o,9-(b&1)),o=r[0],v[b]=r[1]):k==3&&(e.t||Z(0),v[b]=
e.t[b])}var q=e.t=v,P=q[0],I=q[1],F=q[2],L=t[u-1];L||Z(0);var N=(u<<3)-8+at(L)-F.b,R=N>>3,A=0,_=(t[R]|
t[R+1]<<8)>>(N&7)&(1<<F.b)-1;R=(N-=I.b)>>3;var U=(t[R]|t[R+1]<<8)>>(N&7)&(1<<I.b)-1;R=(N-=P.b)>>3;var j=(t[R]|
t[R+1]<<8)>>(N&7)&(1<<P.b)-1;for(++O;--O;){var ne=F.s[_],se=F.n[_],ue=P.s[j],pe=P.n[j],ge=I.s[U],Ie=I.
n[U];R=(N-=ge)>>3;var tt=1<<ge,me=tt+((t[R]|t[R+1]<<8|t[R+2]<<16|t[R+3]<<24)>>>(N&7)&tt-1);R=(N-=fo[ue])>>
3;var Le=Cc[ue]+((t[R]|t[R+1]<<8|t[R+2]<<16)>>(N&7)&(1<<fo[ue])-1);R=(N-=uo[ne])>>3;var nt=Ic[ne]+((t[R]|
t[R+1]<<8|t[R+2]<<16)>>(N&7)&(1<<uo[ne])-1);if(R=(N-=se)>>3,_=F.t[_]+((t[R]|t[R+1]<<8)>>(N&7)&(1<<se)-
1),R=(N-=pe)>>3,j=P.t[j]+((t[R]|t[R+1]<<8)>>(N&7)&(1<<pe)-1),R=(N-=Ie)>>3,U=I.t[U]+((t[R]|t[R+1]<<8)>>
(N&7)&(1<<Ie)-1),me>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=me-=3;else{var yt=me-(nt!=0);yt?(me=yt==3?e.
o[0]-1:e.o[yt],yt>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=me):me=e.o[0]}for(var b=0;b<nt;++b)g[A+b]=
g[w+b];A+=nt,w+=nt;var wt=A-me;if(wt<0){var xt=-wt,Ha=e.e+wt;xt>Le&&(xt=Le);for(var b=0;b<xt;++b)g[A+
b]=e.w[Ha+b];A+=xt,Le-=xt,wt=0}for(var b=0;b<Le;++b)g[A+b]=g[wt+b];A+=Le}if(A!=w)for(;w<g.length;)g[A++]=
g[w++];else A=g.length;n?e.y+=A:g=co(g,0,A)}else if(n){if(e.y+=p,w)for(var b=0;b<p;++b)g[b]=g[w+b]}else
w&&(g=co(g,w));return e.b=u,g}Z(2)}},"rzb"),Zs=a(function(t,e){if(t.length==1)return t[0];for(var n=new J(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var Js=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new J(0),!0);return}s<5&&
Z(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Zs(this.c,s),this.c=[],
this.l=0),typeof(this.s=$c(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&Z(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Zs(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&Z(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=Uc(e,this.s);if(i)this.ondata(i,!1),Rc(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&Z(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&Z(5)},t})();var sr={};ja(sr,{CONFIG:()=>Ae,TYPES:()=>Oe,chainHash:()=>Q,readAnswer:()=>_o,readBatchHead:()=>Ze,readCertificate:()=>qe,
readChange:()=>Jt,readCommand:()=>ce,readEntry:()=>_e,readGenesis:()=>Te,readHeader:()=>ht,readKeyChange:()=>Qt,
readMembership:()=>nr,readModeChange:()=>Bo,readProof:()=>rr,readResult:()=>or});var Dt=5n<<48n,Ln=a(t=>t>Dt&&t-Dt<253402300800000n,"isDealTag");function Ft(t,e,n,r){return S(G(258,
2),B(t),z(e),z(n),r)}a(Ft,"cosignedBody");function Fn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(Fn,"aarray");var ae=a((t,e,n)=>Re(t,e,n),
"abytes"),Et=Ce;function We(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(We,"aobject");var Qs=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function Y(t,e){let n=t;if(Qs(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Qs(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(Y,"_getOwnOption");function ct(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(ct,"afunction");var ti=H,ho=a((...t)=>S(...t),"con\
catBytes"),ni=a(t=>De(t),"hexToBytes"),Gt=wn,lo=a(t=>ps(t),"randomBytes"),Dn=BigInt(0),ei=BigInt(1),
Hc=a(t=>t?`"${t}" `:"","atitle");function ve(t,e=""){if(typeof t!="boolean")throw new TypeError(Hc(e)+
"expected boolean, got type="+typeof t);return t}a(ve,"abool");function jc(t){if(typeof t=="bigint"){
if(!Ve(t))throw new RangeError("positive bigint expected, got "+t)}else Et(t);return t}a(jc,"abignum\
ber");function Kt(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(Kt,"asafenumber");function ri(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?Dn:BigInt("0x"+t)}a(ri,"hexToNumber");function Gn(t){return ri(H(t))}a(Gn,"bytesToNumberBE");function Ot(t){
return ri(H(Ye(Re(t)).reverse()))}a(Ot,"bytesToNumberLE");function po(t,e){if(Ce(e),e===0)throw new Error(
"zero output length is invalid");t=jc(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return De(r.padStart(n,"0"))}a(po,"numberToBytesBE");function oi(t,e){return po(
t,e).reverse()}a(oi,"numberToBytesLE");function Ye(t){return Uint8Array.from(ae(t))}a(Ye,"copyBytes");function Ve(t){return typeof t=="bigint"&&Dn<=t}a(Ve,"isPosBig");function go(t,e,n){return Ve(t)&&Ve(
e)&&Ve(n)&&e<=t&&t<n}a(go,"inRange");function mo(t,e,n,r){if(!go(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(mo,"aInRange");function yo(t){if(t<Dn)throw new Error(
"expected non-negative bigint, got "+t);return t===Dn?0:t.toString(2).length}a(yo,"bitLen");var si=a(t=>(Et(t,"n"),(ei<<BigInt(t))-ei),"bitMask");function Be(t,e={},n={},r="object"){We(t,r),We(e,"fields"),We(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,h;if(!u&&c==="function")h=t[i];else try{h=Y(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&h===void 0)return;let l=typeof h;
if(l!==c||h===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a(Be,"validateOb\
ject");var oe=BigInt(0),X=BigInt(1),ut=BigInt(2),ci=BigInt(3),wo=BigInt(4),ui=BigInt(5),qc=BigInt(7),fi=BigInt(
8),Lc=BigInt(9),Dc=BigInt(15),di=BigInt(16),Fc=BigInt("0x10000000000000000");function te(t,e){if(e<=
oe)throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=oe?n:e+n}a(te,"mod");
function Gc(t,e,n){if(n<=X)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")
throw new TypeError("invalid exponent: expected bigint, got "+typeof e);if(e<oe)throw new Error("inv\
alid exponent, negatives unsupported");if(e===oe)return X;if(e===X)return t;let r=t%n;if(r<oe&&(r+=n),
e<Fc){let c=X;for(;e>oe;)e&X&&(c=c*r%n),r=r*r%n,e>>=X;return c}let o=[];for(;e>oe;)o.push(Number(e&Dc)),
e>>=wo;let s=new Array(16);s[0]=X,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];
for(let c=o.length-2;c>=0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}
a(Gc,"pow");function Ee(t,e,n){if(n<=X)throw new Error("pow2: expected modulus > 1, got "+n);if(e<oe)
throw new Error("pow2: expected non-negative exponent, got "+e);let r=t;for(;e-- >oe;)r*=r,r%=n;return r}
a(Ee,"pow2");function ii(t,e){if(t===oe)throw new Error("invert: expected non-zero number");if(e<=X)
throw new Error("invert: expected modulus > 1, got "+e);let n=te(t,e),r=e,o=oe,s=X;for(;n!==oe;){let c=r/
n,u=r-n*c,f=o-s*c;r=n,n=u,o=s,s=f}if(r!==X)throw new Error("invert: does not exist");return te(o,e)}
a(ii,"invert");function xo(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(xo,"as\
sertIsSquare");function bo(t,e){if((t&X)===oe)throw new Error(e+": expected odd modulus, got "+t)}a(
bo,"aoddModulus");function hi(t,e){let n=t,r=(n.ORDER+X)/wo,o=n.pow(e,r);return xo(n,o,e),o}a(hi,"sq\
rt3mod4");function Kc(t,e){let n=t,r=(n.ORDER-ui)/fi,o=n.mul(e,ut),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,ut),s),u=n.mul(i,n.sub(c,n.ONE));return xo(n,u,e),u}a(Kc,"sqrt5mod8");function zc(t){let e=Wn(
t),n=li(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+qc)/di;return((c,u)=>{let f=c,h=f.pow(u,
i),l=f.mul(h,r),p=f.mul(h,o),m=f.mul(h,s),x=f.eql(f.sqr(l),u),g=f.eql(f.sqr(p),u);h=f.cmov(h,l,x),l=
f.cmov(m,p,g);let w=f.eql(f.sqr(l),u),T=f.cmov(h,l,w);return xo(f,T,u),T})}a(zc,"sqrt9mod16");function li(t){
if(t<ci)throw new Error("sqrt is not defined for small field");bo(t,"tonelliShanks");let e=t-X,n=0;for(;e%
ut===oe;)e/=ut,n++;let r=ut,o=Wn(t);for(;zt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return hi;let s=o.pow(r,e),i=(e+X)/ut;return a(function(u,f){
let h=u;if(h.is0(f))return f;if(zt(h,f)!==1)throw new Error("Cannot find square root");let l=n,p=h.mul(
h.ONE,s),m=h.pow(f,e),x=h.pow(f,i);for(;!h.eql(m,h.ONE);){if(h.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,w=h.sqr(m);for(;!h.eql(w,h.ONE);)if(g++,w=h.sqr(w),g===l)
throw new Error("Cannot find square root");let T=X<<BigInt(l-g-1),y=h.pow(p,T);l=g,p=h.sqr(y),m=h.mul(
m,p),x=h.mul(x,y)}return x},"tonelliSlow")}a(li,"tonelliShanks");function Wc(t){return bo(t,"Fp.sqrt"),
t%wo===ci?hi:t%fi===ui?Kc:t%di===Lc?zc(t):li(t)}a(Wc,"FpSqrt");var pi=a((t,e)=>(te(t,e)&X)===X,"isNe\
gativeLE"),Vc=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function At(t){if(We(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);Kt(t.BYTES,"BYTES"),Kt(t.BITS,"BIT\
S");for(let e of Vc)ct(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=X)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(At,"validateField");function zn(t,e,n=!1){At(t),Fn(e,"nums"),ve(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(zn,"FpInvertBatch");function zt(t,e){At(t);let n=t;bo(n.ORDER,"FpLegendre");let r=(n.ORDER-X)/ut,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(zt,"FpLegendre");function Yc(t,e){if(e!==void 0&&Et(e),t<=oe)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=yo(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(Yc,"nLengt\
h");var ai=new WeakMap,Kn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=oe;ONE=X;_lengths;_mod;constructor(e,n={}){
if(e<=X)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,Be(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=Y(n,"B\
ITS"),s=Y(n,"sqrt"),i=Y(n,"isLE"),c=Y(n,"allowedLengths"),u=Y(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:h}=Yc(e,r);if(h>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=h,Object.freeze(this)}create(e){return te(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return oe<=e&&e<this.ORDER}is0(e){return e===oe}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&X)===X}neg(e){return te(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return te(e*e,this.ORDER)}add(e,n){return te(e+n,this.ORDER)}sub(e,n){return te(e-n,this.ORDER)}mul(e,n){
return te(e*n,this.ORDER)}pow(e,n){return Gc(e,n,this.ORDER)}div(e,n){return te(e*ii(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return ii(
e,this.ORDER)}sqrt(e){let n=ai.get(this);return n||ai.set(this,n=Wc(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?oi(e,this.BYTES):po(e,this.BYTES)}fromBytes(e,n=!1){ae(e),ve(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?Ot(e):Gn(e);if(c&&(u=te(u,i)),!n&&!this.isValid(u))throw new Error("inv\
alid field element: outside of range 0..ORDER");return u}invertBatch(e){return zn(this,e,!0)}cmov(e,n,r){
return ve(r,"condition"),r?n:e}};function Wn(t,e={}){return Object.freeze(Kn.prototype),new Kn(t,e)}
a(Wn,"Field");var Oo=BigInt(0),Wt=BigInt(1),Zc=BigInt(4),vo=16,gi=128,Xc=5,mi=2**31;function Vt(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);ct(e.fromAffine,"\
Point.fromAffine"),ct(e.fromBytes,"Point.fromBytes"),ct(e.fromHex,"Point.fromHex"),We(e.BASE,"Point.\
BASE"),We(e.ZERO,"Point.ZERO"),At(e.Fp),At(e.Fn)}a(Vt,"validatePointCons");function wi(t,e){Vt(t),xi(
e,t);let n=zn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(wi,"normaliz\
eZ");function Jc(t,e,n=1){if(Et(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(Jc,"validateW");function Qc(t,e){let n=t*(4*e+128);if(n>mi)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+mi/2**20+" MiB")}a(Qc,"val\
idateTableBytes");function eu(t,e){if(t!==void 0){ct(t,"randomBytes");try{let n=t(e);if(!Gt(n)||n.length!==
e)return}catch{return}return t}}a(eu,"probeRandomBytes");function xi(t,e){Fn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(xi,"validateMSMPoints");function tu(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):Ve(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(tu,"validateMSMScalars");
var bi=new WeakMap;function Eo(t){return bi.get(t)||1}a(Eo,"getWindowSize");function nu(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(nu,"oddMultiples");function ru(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>Oo;){let i=0;t&Wt&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=Wt}return s}a(ru,"wnafDigits");function ou(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=Wt),c.push(f)}if(t!==Oo)throw new Error(
"invalid wnaf");return c}a(ou,"signedWindowDigits");function su(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(su,"wnafWalk");
var Vn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
Vt(e),this.randomBytes=eu(n,vo),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let h=0;h<s;h++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=ou(n,r,o),u=this.ZERO,f=this.BASE;for(let h=0;h<o;h++){let l=c[h],p=h*i,m=Math.
abs(l)-1,x=s[p];for(let w=1;w<i;w++)x=w===m?s[p+w]:x;let g=x.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?g:x)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!go(n,Wt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=Eo(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+gi,s=this.randomBytes(vo);if(!Gt(s)||s.length!==vo)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Gn(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=Xc,s=1<<o,i=si(o),c=new Array(s);c[0]=this.ZERO;for(let h=1;h<s;h++)c[h]=c[h-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let h=u-1;h>=0;h--){if(h!==u-1)for(let m=0;m<o;m++)f=f.double();let l=Number(
n>>BigInt(h*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;f=f.add(p)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===Wt?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!Ve(n))throw new Error("invalid scalar");let o=Eo(e);if(o===1||n>=this.Point.Fn.ORDER)return iu(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),Jc(n,this.bits);let r=Math.ceil((this.bits+gi)/n)+1;Qc(r*2**(n-1),this.Point.Fp.
BYTES),bi.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return Eo(e)!==1}};function iu(t,e,n,r=!1){
if(Vt(t),xi(e,t),ve(r,"allowOversized"),tu(n,t.Fn,r?t.Fn.ORDER**Zc:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>nu(i,4)),s=n.map(i=>ru(i,4));return su(
t.ZERO,o,s)}a(iu,"mulAddUnsafe");function yi(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return At(e),e}else return Wn(t,{isLE:n})}a(yi,"createField");function vi(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
Be(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=Y(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(Ve(f)&&f!==Oo))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=yi(s.p,Y(n,"Fp"),r),c=yi(s.n,Y(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(vi,"createCurveFields");function Ei(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(Ei,"createKeygen");var Yn=BigInt(0),Yt=BigInt(1),Zn=BigInt(2),au=BigInt(4),Oi=BigInt(8);function cu(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(cu,"i\
sEdValidXY");function Ai(t,e={}){Be(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=vi("edwards",t,n,
Y(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(zt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(zt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Be(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=Y(n,"randomBytes")??lo,f=Y(n,"uvRatio"),h=Zn<<BigInt(o.BYTES*8)-Yt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=h>>Yt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(O){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(O)}a(l,"isOdd");let p=f===void 0?(O,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(O,E))}}catch{return{isValid:!1,value:Yn}}}:f;if(!cu(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.
mul(i.a,O);function x(O,E,v=!1){let b=v?Yt:Yn;return mo("coordinate "+O,E,b,o.ORDER),E}a(x,"acoord");
function g(O){if(!(O instanceof w))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class w{static{
a(this,"Point")}static BASE=new w(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new w(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,v,b,k){this.X=x("x",E),this.Y=x("y",v),this.
Z=x("z",b,!0),this.T=x("t",k),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
w)throw new Error("extended point not allowed");let{x:v,y:b}=E||{};return x("x",v),x("y",b),new w(v,
b,o.ONE,o.mul(v,b))}static fromBytes(E,v=!1){let b=o.BYTES,{a:k,d:M}=i;E=Ye(ae(E,b,"point")),ve(v,"z\
ip215");let q=Ye(E),P=E[b-1];q[b-1]=P&-129;let I=Ot(q),F=v?h:o.ORDER;mo("point.y",I,Yn,F);let L=o.sqr(
I),N=o.sub(L,o.ONE),R=o.sub(o.mulN(M,L),k),{isValid:A,value:_}=p(N,R);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let U=l(_),j=(P&128)!==0;if(!v&&o.is0(_)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==U&&(_=o.neg(_)),w.fromAffine({x:_,y:v?o.create(I):I})}static fromHex(E,v=!1){
return w.fromBytes(ni(E),v)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,v=!0){
return ve(v,"isLazy"),y.setWindowSize(this,E),v||this.multiply(Zn),this}assertValidity(){let E=this,
{a:v,d:b}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:k,Y:M,Z:q,T:P}=E,I=o.sqr(k),F=o.
sqr(M),L=o.sqr(q),N=o.sqr(L),R=o.mul(I,v),A=o.mul(o.add(R,F),L),_=o.add(N,o.mul(b,o.mul(I,F)));if(!o.
eql(A,_))throw new RangeError("bad point: equation left != right (1)");let U=o.mul(k,M),j=o.mul(q,P);
if(!o.eql(U,j))throw new RangeError("bad point: equation left != right (2)")}equals(E){g(E);let{X:v,
Y:b,Z:k}=this,{X:M,Y:q,Z:P}=E,I=o.mul(v,P),F=o.mul(M,k),L=o.mul(b,P),N=o.mul(q,k);return o.eql(I,F)&&
o.eql(L,N)}is0(){return this.equals(w.ZERO)}negate(){return new w(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:v,Z:b}=this,k=o.sqr(E),M=o.sqr(v),q=o.mul(o.sqr(b),Zn),P=m(k),I=o.addN(E,
v),F=o.sub(o.subN(o.sqr(I),k),M),L=o.addN(P,M),N=o.subN(L,q),R=o.subN(P,M),A=o.mul(F,N),_=o.mul(L,R),
U=o.mul(F,R),j=o.mul(N,L);return new w(A,_,j,U)}add(E){g(E);let{d:v}=i,{X:b,Y:k,Z:M,T:q}=this,{X:P,Y:I,
Z:F,T:L}=E,N=o.mul(b,P),R=o.mul(k,I),A=o.mul(o.mulN(q,v),L),_=o.mul(M,F),U=o.sub(o.subN(o.mulN(o.addN(
b,k),o.addN(P,I)),N),R),j=o.subN(_,A),ne=o.addN(_,A),se=o.sub(R,m(N)),ue=o.mul(U,j),pe=o.mul(ne,se),
ge=o.mul(U,se),Ie=o.mul(j,ne);return new w(ue,pe,Ie,ge)}subtract(E){return g(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:v,f:b}=y.
mulSecret(this,E,c,T);return T([v,b])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Yn?w.ZERO:this.is0()||E===Yt?this:y.mulUnsafe(
this,E,T)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return y.mulUnsafe(this,i.
n).is0()}toAffine(E){let v=this,b=E;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:k,Y:M,Z:q}=v,P=v.is0();b==null&&(b=P?o.create(Oi):o.inv(
q));let I=o.mul(k,b),F=o.mul(M,b),L=o.mul(q,b);if(P)return{x:o.ZERO,y:o.ONE};if(!o.eql(L,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:F}}clearCofactor(){return c===Yt?this:c===Zn?this.double():c===au?this.
double().double():c===Oi?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:v}=this.
toAffine(),b=o.toBytes(v);return b[b.length-1]|=l(E)?128:0,b}toHex(){return ti(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let T=a(O=>wi(w,O),"normalize"),y=new Vn(w,u);return y.
bits>=6&&w.BASE.precompute(6),Object.freeze(w.prototype),Object.freeze(w),w}a(Ai,"edwards");function Ti(t,e,n={}){if(Vt(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;Be(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=Y(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,h=2*c.BYTES;if(f!==void 0&&(Kt(f,"hash.outputLen"),f!==h))throw new Error(
`hash.outputLen must be ${h}, got ${f}`);let l=Y(o,"randomBytes")??lo,p=Y(o,"toMontgomery"),m=Y(o,"t\
oMontgomerySecret"),x=Y(o,"adjustScalarBytes"),g=x===void 0?A=>A:x,w=Y(o,"domain"),T=w===void 0?(A,_,U)=>{
if(ve(U,"phflag"),_.length||U)throw new Error("Contexts/pre-hash are not supported");return A}:w;function y(A){
return u.create(Ot(A))}a(y,"modN_LE");function O(A){let _=I.secretKey;ae(A,I.secretKey,"secretKey");
let U=ae(r(A),2*_,"hashedSecretKey"),j=g(U.slice(0,_)),ne=U.slice(_,2*_),se=y(j);return{head:j,prefix:ne,
scalar:se}}a(O,"getPrivateScalar");function E(A){let{head:_,prefix:U,scalar:j}=O(A),ne=i.multiply(j),
se=ne.toBytes();return{head:_,prefix:U,scalar:j,point:ne,pointBytes:se}}a(E,"getExtendedPublicKey");
function v(A){return E(A).pointBytes}a(v,"getPublicKey");function b(A=Uint8Array.of(),..._){let U=ho(
..._);return y(r(T(U,ae(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function k(A,_,U={}){Be(
U,{},{},"options"),A=Ye(ae(A,void 0,"message"));let j=Y(U,"context");j!==void 0&&(j=Ye(ae(j,void 0,"\
context"))),s&&(A=s(A));let{prefix:ne,scalar:se,pointBytes:ue}=E(_),pe=b(j,ne,A),ge=i.multiply(pe).toBytes(),
Ie=b(j,ge,ue,A),tt=u.create(pe+Ie*se);if(!u.isValid(tt))throw new Error("sign failed: invalid s");let me=ho(
ge,u.toBytes(tt));return ae(me,I.signature,"result")}a(k,"sign");let M={zip215:Y(o,"zip215")};function q(A,_,U,j=M){
Be(j);let ne=Y(j,"context"),se=Y(j,"zip215"),ue=se===void 0?!!M.zip215:se,pe=I.signature;A=Ye(ae(A,pe,
"signature")),_=ae(_,void 0,"message"),U=Ye(ae(U,I.publicKey,"publicKey")),ue!==void 0&&ve(ue,"zip21\
5"),T(Uint8Array.of(),ne===void 0?Uint8Array.of():ae(ne,void 0,"context"),!!s),s&&(_=s(_));let ge=pe/
2,Ie=A.subarray(0,ge),tt=Ot(A.subarray(ge,pe)),me,Le,nt;try{me=t.fromBytes(U,ue),Le=t.fromBytes(Ie,ue),
nt=i.multiplyUnsafe(tt)}catch{return!1}if(!ue&&me.isSmallOrder())return!1;let yt=b(ne,Ie,U,_);return Le.
add(me.multiplyUnsafe(yt)).subtract(nt).clearCofactor().is0()}a(q,"verify");let P=c.BYTES,I={secretKey:P,
publicKey:P,signature:2*P,seed:P};function F(A){return A=A===void 0?l(I.seed):A,ae(A,I.seed,"seed")}
a(F,"randomSecretKey");function L(A){return Gt(A)&&A.length===I.secretKey}a(L,"isValidSecretKey");function N(A,_){
_!==void 0&&ve(_,"zip215");try{return!!t.fromBytes(A,_===void 0?M.zip215:_)}catch{return!1}}a(N,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:F,isValidSecretKey:L,isValidPublicKey:N,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(I),Object.freeze(R),Object.freeze(
{keygen:Ei(F,v),getPublicKey:v,sign:k,verify:q,utils:R,Point:t,lengths:I})}a(Ti,"eddsa");var Ao=BigInt(1),Ri=BigInt(2);var uu=BigInt(5),fu=BigInt(8),To=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),du={p:To,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:fu,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function hu(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=To,c=t*t%
s*t%s,u=Ee(c,Ri,s)*c%s,f=Ee(u,Ao,s)*t%s,h=Ee(f,uu,s)*f%s,l=Ee(h,e,s)*h%s,p=Ee(l,n,s)*l%s,m=Ee(p,r,s)*
p%s,x=Ee(m,o,s)*m%s,g=Ee(x,o,s)*m%s,w=Ee(g,e,s)*h%s;return{pow_p_5_8:Ee(w,Ri,s)*t%s,b2:c}}a(hu,"ed25\
519_pow_2_252_3");function $i(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a($i,"adjustScalarBytes");var Si=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function lu(t,e){let n=To,
r=te(e*e*e,n),o=te(r*r*e,n),s=hu(t*o).pow_p_5_8,i=te(t*r*s,n),c=te(e*i*i,n),u=i,f=te(i*Si,n),h=c===t,
l=c===te(-t,n),p=c===te(-t*Si,n);return h&&(i=u),(l||p)&&(i=f),pi(i,n)&&(i=te(-i,n)),{isValid:h||l,value:i}}
a(lu,"uvRatio");var Ro=Ai(du,{uvRatio:lu}),ki=Ro.Fp;function pu(t){let{y:e}=t;return ki.toBytes(ki.div(
Ao+e,Ao-e))}a(pu,"toMontgomery");function gu(t){let e=Ro.Fp.BYTES;return Re(t,e),$i(Kr(t.subarray(0,
e))).slice(0,e)}a(gu,"toMontgomerySecret");function mu(t){return Ti(Ro,Kr,Object.assign({adjustScalarBytes:$i,toMontgomery:pu,toMontgomerySecret:gu,
zip215:!0},t))}a(mu,"ed");var Zt=mu({});var Xn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,So=a(t=>Xn?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function Tt(t,e,n){if(Xn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=Xn.createPublicKey({key:o,
format:"jwk"});if(Xn.verify(null,e,s,n))return!0}catch{}}return Zt.verify(n,e,B(t,32),{zip215:!0})}a(
Tt,"goodSignature");function we(t){let e=!1;try{e=!Zt.Point.fromHex(t,!1).isSmallOrder()}catch{}d(e,
`${t} is no public key, or a weak one`)}a(we,"checkKey");var W=a(t=>D("",t).slice(0,16),"keyID"),Jn="\
0".repeat(16),ee=1,ft=2,Bi=3,_i=7,Qn=9,Ni=10,Xt=11,er=15;function tr(t,e,n){return S(C("juno1"),G(t,
1),B(e),n)}a(tr,"toBeSigned");function xe(t,e,n,r,o,s){let i=Tt(t,tr(e,n,r),o);d(i,`the signature of\
 ${s} is not one of key ${W(t)}`)}a(xe,"checkSignature");function ko(t){let e="this client reads pla\
in key files only";d(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),d(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);d(n,"this is no key fil\
e");let r=B(n[2]),o=H(Zt.getPublicKey(r));return d(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:W(o)}}a(ko,"readKey");function dt(t,e,n,r){return Zt.sign(tr(e,n,r),t.secret)}
a(dt,"sign");var Oe=["","term-start","command","batch","config","key","mode","noop"],Ae=4;function ht(t){let[e,n,
r]=[t.u64(),t.u64(_t),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
ht,"readHeader");function _e(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(_t)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return d(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}
a(_e,"readEntry");function Q(t,e,n){let r=S(G(e,8),G(n.term,8),G(n.time,8),G(n.type,1));return D("ju\
no1/entry",t,r,n.payloadHash)}a(Q,"chainHash");function nr(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(y=>({node:y.u32(),address:y.line(),key:y.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,y=>({name:y.name(),key:y.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];d(t.uvarint(),
"no checkpoints");let f=[...o,...s,...i].map(y=>y.key),h=new Map(f.map(y=>[W(y),y])),l=new Map(o.map(
y=>[y.node,y.key])),p=[...o,...s].map(y=>y.node);for(let y of[o,s]){let O=y.every((E,v)=>v===0||y[v-
1].node<E.node);d(O,"nodes that are not in order")}d(An(i.map(y=>y.name)),"administrators that are n\
ot in order"),d(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),d(h.size===f.length&&
!h.has(Jn),"a key that is there twice"),d(c<=i.length,"more approvals wanted than there are administ\
rators"),d(l.has(u),"a first leader who does not vote");let m=new Map(i.map(y=>[W(y.key),y.key])),x=new Map(
i.map(y=>[W(y.key),y.name])),g=Math.floor((o.length-1)/3),w=Math.ceil((o.length+g+1)/2),T=D("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:x,keys:h,threshold:c,faulty:g,quorum:w,hash:T}}
a(nr,"readMembership");function Te(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(_t);let o=t.bytes(32),s=t.byte(0,1)===1,i=nr(t),c=Pi(t),u=r===2?t.byte(1,2):0,f=a((y,O)=>String.
fromCharCode(...o.subarray(y,O)),"tag"),h=u===2&&f(0,11)==="juno1/rules"&&o[11]>=3,l=h?o[11]:0,p=h&&
f(12,20)==="/protect";d(!p||i.threshold,"client protection without administrators"),d(i.epoch===0,"a\
 genesis of a later epoch");let m=new Set(c.map(y=>W(y.key)));d(m.size===c.length&&!m.has(Jn),"a cli\
ent's key that is there twice");for(let y of i.keys.values())we(y);let x=D("juno1/genesis",t.since(n)),
g=e===3?t.list(64,yu):[];d(e!==3||g.length,"a recovered ledger without a recovery");let[w,T]=[x,0];for(let{
ends:y,predecessor:O,term:E,next:v,at:b}of g)T+=y.length+1,d(O===w,"a recovery of another ledger"),d(
Number(E>>32n)+1===T&&v.epoch===T,"a recovery of another epoch"),w=b.hash;return{ledger:w,open:s,membership:i,
clients:c,upgraded:h,rules:l,protects:p,origin:x,recoveries:g}}a(Te,"readGenesis");function Pi(t){let e=t.
list(1e4,n=>({name:n.name(),role:n.byte(1,2),key:n.hex(32)}));d(new Set(e.map(n=>n.name)).size===e.length,
"a client twice");for(let{key:n}of e)we(n);return e}a(Pi,"readClients");function yu(t){let e=a(y=>({
before:y.hex(32),entry:_e(y),certificate:$o(y)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(_t),
t.sized(524288)],i=t.byte(0,1)?$o(t):void 0,[c,u]=[Rt(t,100),Rt(t,100)],f=$(s,y=>{let O=y.version(2,
3)===3,[E,v]=[y.hex(32),nr(y)],[b,k]=[y.hex(32),y.position()],M=O?y.byte(...Array.from({length:15},(F,L)=>L+
1)):0,[q,P,I]=[!!(M&1),!!(M&4),!!(M&8)];return I&&Pi(y),{previous:E,next:v,predecessor:b,head:k,halted:q,
rewound:P,sandbox:I}}),{head:h,next:l}=f;d(h.index<2n**63n-1n,"a recovery after too many entries");for(let y of l.
keys.values())we(y);let[p,m]=[h.index+1n,D("",s)],x={index:p,hash:Q(h.hash,p,{term:r,time:o,type:Ae,
payloadHash:m})},g=a(y=>H(G(y,8)),"u64"),w=`${g(r)}${g(o)}04${m}`,T=`010201${g(r)}${g(p)}${x.hash}00${h.
hash}${w}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,...f,at:x,end:T}}a(yu,"re\
adRecovery");function wu(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),t.byte(0,1,2,3)],s=o&
1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();d(r,"a vote of node 0");let u=t.since(
e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),signature:t.bytes(64)}}
a(wu,"readVote");function qe(t){let e=rr(t);return d(e.before&&e.first,"a certificate that does not \
stand alone"),{...e,before:e.before,first:e.first}}a(qe,"readCertificate");function rr(t){let e=$o(t);
return d(!e.prepare,"no commit certificate"),e}a(rr,"readProof");function $o(t){let e=t.at;t.version(
1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,wu)];if(!r)return{
term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),ht(t)],f=[u,...t.list(
65536,ht)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.since(e)}}a($o,"r\
eadAny");function Rt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return d(An(
n.map(r=>r.id)),"approvals that are not in order"),n}a(Rt,"readApprovals");function Jt(t){t.version(
1);let[e,n]=[t.hex(32),nr(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:Rt(t),approvals:Rt(
t)}}a(Jt,"readChange");function Bo(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(3,4,
5,6):0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let f=t.
since(0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:f,approvals:Rt(t,100)}}a(
Bo,"readModeChange");function ce(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.
uvarint()],[s,i,c]=[t.at,t.bytes(1)[0],t.text(65536)],u=e===2?t.uvarint():0n,f=e===2?t.list(63,y=>y.
hex(8)):[];d(e!==2||u||f.length,"a long form without a reason"),d(An(f)&&!f.includes(n),"cosigners t\
hat are not in order"),d(r,"request 0");let[h,l]=[t.since(0),t.since(s)],p=f.length>0&&Ln(o),m=p?Ft(
n,o,1n,l):h,x=e===1?new Uint8Array:t.bytes(64),g=f.map(()=>t.bytes(64)),w=S(h,...g);return{kind:ee,...{
form:e,key:n,request:r,expires:o,language:i,text:c,gas:u,cosigners:f},cosigned:m,cosignatures:g,body:w,
signature:x,terms:l,deal:p}}a(ce,"readCommand");function Ze(t){let e=t.version(1,2)===2,[n,r,o]=[t.hex(
8),t.uvarint(),t.uvarint(e?110000n:4095n)];d(o&&r&&r+o<=le,"a batch without commands or numbers");let[
s,i]=[t.hex(32),t.since(0)];return{kind:ft,atomic:e,key:n,first:r,count:o,root:s,body:i,signature:t.
bytes(64)}}a(Ze,"readBatchHead");function Qt(t){let e=t.version(1,2),[n,r,o]=[t.byte(1,3,e===1?2:4),
t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],f=S(C("juno1/request"),t.since(
s),G(0,1)),h=t.hex(8),l=S(C("juno1/key-approval"),G(n,1),t.since(s)),p=t.since(0),m=t.bytes(64),x=e===
2?Rt(t,100):[];d(o,"request 0"),d(/[^0]/.test(u)===(n!==3),"with or without a new key"),d(m.some(Boolean)===
(n!==3),"with or without a proof of possession"),d(h!==Jn==(n!==1),"with or without a key that ends");
let g=t.since(0);return{kind:Ni,key:r,request:o,...{action:n,client:i,role:c,fresh:u,ends:h,unsigned:p,
possessed:m},...{version:e,requested:f,approved:l,approvals:x},body:g,signature:t.bytes(64)}}a(Qt,"r\
eadKeyChange");function or(t){let e=t.at,n=t.version(1,2),[r,o,s]=[t.byte(1,2),t.text(32),t.text(65536)];
n===2&&(d(t.uvarint(),"a program that cost nothing"),t.text(128),t.bytes(32));let i=D("juno1/result",
t.since(e)),c=t.text(65536);return d((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),
{code:o,value:s,message:c,hash:i}}a(or,"readResult");function _o(t){t.version(1);let[e,n,r,o]=[t.u32(),
t.name(),t.u64(),t.hex(32)],s=t.position();d(e&&r&&s.index,"an answer of nobody or to nothing");let i=t.
since(0),c=or(t),u={node:e,client:n,request:r,command:o,at:s,result:c},f=S(i,B(c.hash));return{...u,
body:f,key:t.hex(8),signature:t.bytes(64)}}a(_o,"readAnswer");var ir="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",be=a(t=>Number(
t>>32n),"epochOf");function en(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=be(r.term)+(r.type===Ae?1:
0);d(be(e.term)===o,"an entry of another epoch"),d(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(en,"checkOrder");function ar(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(Q(r.at(-1)??n.before,c,i))}d(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),en(n.headers);let o=n.first.type===Ae&&be(n.first.term)===
be(n.term);d(n.first.term===n.term||o,"a certificate of another term than its entry"),d(be(n.term)===
e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`node${i.node}`,
e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;d(f,`a vote of ${c} that does not co\
unt`),s.push(i.node);let h=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");d(h(i.prepared)||n.prepare&&
h(i.accepted),`a vote of ${c} for something else`),d(i.key===W(u),`a vote under a key that is not th\
at of ${c}`),xe(u,Bi,t,i.body,i.signature,c)}return d(s.length>=e.quorum,`${s.length} votes, ${e.quorum}\
 are a quorum`),s}a(ar,"checkCertificate");function Ii(t){return{members:t.membership,begin:{index:0n,
hash:t.origin},time:0n}}a(Ii,"firstEpoch");function tn(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,c={index:r.index,hash:Q(o,r.index,r)};d(r.type===Ae&&de(c,s.at),"an epoch that ends with\
 another entry");let u=r.index>e.begin.index&&r.time>=e.time;d(u,"an epoch that ends too early"),d(r.
index>1n||o===e.begin.hash,"a first entry that follows no genesis"),d(!s.prepare,"an epoch whose end\
 is not committed"),ar(t,i,s);let f=$(r.payload,Jt);return No(t,i,f),{members:f.next,begin:c,time:r.
time}}a(tn,"nextEpoch");function No(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;d(n.previous===
e.hash,"a change of other members"),d(r.epoch===e.epoch+1,"an epoch that is not the next one"),Xe(t,
e,Qn,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));d(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:u,signature:f}of s){let h=r.keys.get(u);d(h&&c.includes(u),
"a proof of possession of a key that is not new"),we(h),xe(h,er,t,i,f,"a proof of possession")}}a(No,
"checkChange");function Xe(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;d(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);d(u,`an approval by ${i}, wh\
o is no administrator`),xe(u,n,t,r,c,"an approval")}}a(Xe,"checkApprovals");function cr(t,e,n){let r=Je(
e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(H(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};d(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=ar(t,r.members,n),i=!o||n.first.type!==Ae||de(n.at,o.begin);return d(i,"an epoch w\
ith two ends"),d(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
cr,"checkFinal");function Je(t,e,n){let r=be(e),[o,s]=[t[r],t[r+1]];d(o,`epoch ${r}, whose members a\
re not proven`),d(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||de(n,s.begin);return d(i,`an entry of epoch ${r} after it ended`),o}a(Je,"inForce");function ur(t,e,n,r){
let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];d(i!==void 0,"a path \
that is too short"),o=e%2n===0n?D("",o,i):D("",i,o)}return d(s===r.length,"a path that is too long"),
o}a(ur,"merkleRoot");function Ne(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(Ne,"timeText");var lt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function Po(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[W(n),n]));return{
...t,admins:e,threshold:e.size}}a(Po,"adminsOrVoters");function nn(t,e){return t.recoveries.find(r=>be(
e)<=be(r.term))?.predecessor??t.ledger}a(nn,"idOf");function pt(t,e=[]){let n=[Ii(t)],r=a(s=>Q(s.before,
s.entry.index,s.entry)+H(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){d(u.before&&u.first,"a certificate that does not stand alone");let f={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(tn(s.predecessor,n.at(-1),
f)),o.push(r(f))}n.push(xu(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
tn(t.ledger,n.at(-1),s)):d(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(pt,"pro\
veEpochs");function xu(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:x,first:g}=s;d(x&&g,"a certificate that does not stand alone"),Je(
t,s.term,s.at),ar(e.predecessor,n,{...s,before:x,first:g}),i=g.type===Ae?{index:s.at.index-1n,hash:x}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}d(de(e.head,i),"a recovery after another entry than the certif\
ied one"),d(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),d(e.previous===n.
hash,"a recovery of other members");let f=e.rewound?Po(n):n,h=S(B("0101"),z(le),fe(C(`superseded by \
ledger ${e.at.hash}`)));e.sandbox||(Xe(e.predecessor,f,Qn,B("02"+e.at.hash),e.approvals),Xe(e.predecessor,
f,Xt,h,e.halts));let l=i.index;if(s?.prepare){let x=s.votes.map(w=>w.committed.index).sort((w,T)=>w>
T?-1:+(w<T)),g=x[n.faulty]>r.index?x[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([x])=>e.
approvals.some(g=>g.id===x)),m={...e,committed:l,names:p.map(([,x])=>x)};return{members:e.next,begin:e.
at,time:e.time,recovery:m}}a(xu,"recoveredEpoch");function Ci(t){let e=t.flatMap(n=>n.recovery??[]);
return e.slice(e.map(n=>n.sandbox).lastIndexOf(!0)+1)}a(Ci,"recoveriesOf");function bu(t){let e=t.filter(
n=>n.recovery?.sandbox).at(-1)?.recovery;return e?[`proven: ledger ${e.at.hash} is a SANDBOX, which \
anybody can make: a copy for tests of ledger ${e.predecessor} up to entry ${e.head.index}, and not i\
ts successor`]:[]}a(bu,"sandboxSentences");function fr(t){let e=Ci(t).map(r=>`proven: ledger ${r.at.
hash} continues ledger ${r.predecessor} after entry ${r.head.index}/${r.head.hash}, by a recovery da\
ted ${Ne(r.time)} that `+(r.names.length?`these administrators of epoch ${be(r.term)} approved: ${Se(
r.names.join(", "))}`:"every voter approved")+(r.rewound?"; a point-in-time restore left any later e\
ntries behind":""));return e.length&&e.push("not proven: that a recovery lost no entries, or that no\
 other ledger continues the same one"),[...bu(t),...e]}a(fr,"recoverySentences");function dr(t,e,n){
let r=e&&$(e,Te),o=[void 0,t.ledger,r?.ledger].includes(n);return d(o,`it is of ledger ${t.ledger}`),
r}a(dr,"readSuccessor");function hr(t,e,n){if(!e)return fr(t.epochs);let r=pt(e);if(e.ledger!==t.ledger){
let s=Ci(r).find(u=>u.predecessor===t.ledger);d(s,`it is of ledger ${t.ledger}, which the successor \
does not continue`);let c=t.epochs.slice(0,be(s.term)+1).every((u,f)=>de(u.begin,r[f].begin));d(c,"t\
wo histories: an epoch with two ends"),vu(t,s)}let o=[`proven: entry ${t.index} is in the history of\
 ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the successor you mean; \
compare its hash"),[...o,...fr(r)]}a(hr,"lineage");function vu(t,e){let n=t.chain[Number(e.head.index-
t.index)];n!==e.head.hash&&(d(t.index<e.head.index&&t.term<=e.term,`lost in the recovery: the receip\
t proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have it: that one \
continues after entry ${e.head.index}/${e.head.hash}`),d(t.index<=e.committed||!n&&t.committedIn<=e.
term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} wer\
e only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export wi\
th --known ${t.index}/${t.chain[0]}`))}a(vu,"checkInherited");function Eu(t,e){let n=new TextDecoder().decode(t.subarray(0,16));bt(n.split(`
`)[0],"juno carrier",3);let r=/^juno carrier ([123])\n\0$/.exec(n);d(r,"this is no export");let o=Tu(
Au(t.subarray(16)),r[1]!=="1",e),{ledger:s,tip:i}=o;o.settle(!0),d(de(o.proven,i),`nothing proves th\
e entries behind ${o.proven.index}`);let c=[`proven: entries 1 to ${i.index} are in ledger ${s}, and\
 none is missing`,`proven: the chain hash of the last one is ${i.hash}`,`proven: clients signed ${o.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...fr(o.epochs),ir];return e||c.push("not proven: that this is the ledger you m\
ean; compare its hash"),c}a(Eu,"verifyExport");var Ou=1<<29;function Au(t){let e=[],n=0,r=new Js(o=>{
n+=o.length,d(n<=Ou,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),S(...e)}catch(o){throw o instanceof V?o:new V(`this export is damaged: ${o}`)}}a(Au,"unpa\
ck");var[lr,Io,Co,Mo,Mi]=[1,4,5,6,7];function Tu(t,e,n){let r=new Fe(t),o=e?[lr,Mi,Io,Mo]:[lr,Io,Co,
Mo],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);d(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let f=new Fe(r.bytes(r.u32()));r.bytes(4);let h=o.indexOf(e&&u===Co?
Io:u),l=h>i||h===i&&u!==lr;if(d(f.data.length&&l,`a frame of type ${u} in the wrong place`),i=h,u===
lr){let p=$(f.data,Te);d((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new Ho(p);continue}
if(d(s,"an export without a genesis"),u===Mo){let[p,m,x]=[f.u64(),f.u64(),f.hex(32)],g=!p&&m===s.tip.
index&&f.at===f.data.length;return d(g&&x===D("",t.subarray(0,c)),"an export that was changed"),d(r.
at===t.length,"something behind the end"),s}if(u===Mi)s.end($(f.data,Ru));else if(u===Co)s.record(f,
e);else for(;f.at<f.data.length;)s.append(_e(f))}}a(Tu,"readFrames");function Ru(t){let[e,n]=[t.hex(
32),_e(t)];return{before:e,entry:n,certificate:qe(t)}}a(Ru,"readEnd");var Uo=2,Ui=4096n,Ho=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=pt(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(W(o),{client:n,role:r,key:o}),this.lines.set(n,[W(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(tn(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:Q(e.before,o,e.entry)};d(de(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(d(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=$(s,rr);d(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=$(
s,l=>(l.version(1),[l.sized(524288),qe(l)])),{first:u,before:f}=c,h=u.type===Ae&&u.payloadHash===D("",
i);d(h&&c.at.index===o,"a record that speaks of another entry"),this.end({before:f,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);d(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],f=this.headers.slice(i,Number(o)+1),h=n.first?n.headers:f;cr(nn(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:h}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
d(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];d((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
d(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&en([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:Q(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){d(!this.batch,"a batch that is not complete"),
d(Q(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),d(!n.sandbox,"a sandbox,\
 whose exports only juno verify checks"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===
le&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.mode={halted:!0,nonce:this.mode.
nonce||1n})}judge(e){let n=Oe[e.type];if(n==="command")return this.command(e);if(d(!this.batch,"a ba\
tch that is not complete"),n==="batch"){let r=$(e.payload,Ze);d(!this.mode.halted,"a batch while the\
 ledger is halted"),d(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=$(e.payload,Jt);No(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=$(e.payload,Bo);if(r.protects!==void 0){d(this.upgraded,"client protection before rules ve\
rsion 3"),d(r.nonce>this.protection.nonce,"a change of protection that was there before"),Xe(this.signing,
this.members,Xt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}d(r.nonce>this.
mode.nonce,"a halt or resume that was there before"),d(this.rules>=5||!r.holds,"held deadlines befor\
e rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?Po(this.members):this.members;Xe(this.
signing,s,Xt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,
r.rules)}else d(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=$(
e.payload,ce);d(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);
if(d(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),d(n.
form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);d(i,"a co\
mmand that is not the next one of its batch"),d(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(D("\0",e.payload)),!(s.length<o.count)&&(d(Su(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return d(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){xe(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%Ui),
s=r.highest-n<Ui&&r.used[o]!==n;d(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=$(e.payload,Qt),r=this.
signer(n.key,e);this.check(r,n),d(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)d(!s||n.version===1&&!i,"a name that is taken");else{let h=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;d(h&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=W(n.fresh);we(n.fresh),
d(!this.keys.has(c),"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];xe(n.fresh,er,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(d(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)Xe(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)d(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){d(n.role===Uo,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===Uo:r||e.role===Uo;d(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Su(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:D("",r,o))}t=e}return t[0]}a(Su,"rootOf");function ku(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(ku,"debit");function $u(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a($u,"credit");function Hi(t){let e=typeof t.debit==
"string"?"debit":"credit";return{account:t.account,side:e,amount:t[e],currency:t.currency}}a(Hi,"pos\
tingOf");function jo(t){return t?{life:t.map(e=>({...e,postings:e.postings.map(Hi)}))}:{}}a(jo,"life\
Of");function ji({life:t,...e}){return{...e,tags:e.tags??{},postings:e.postings.map(Hi),...jo(t)}}a(
ji,"postedEntry");var qo=class{static{a(this,"Health")}answeredAt=-1/0;probedAt=-1/0;downAt=-1/0;cancellations=0;countedAt=-1/0;answered(){
this.answeredAt=performance.now(),this.cancellations=0}},pr=class{static{a(this,"Addresses")}urls;current;identities=new Map;healths;ledger;signer;constructor(e){
if(this.urls=Array.isArray(e)?[...new Set(e)]:[e],!this.urls.length||this.urls.some(n=>n==null))throw new TypeError(
"want the URL of a gateway, or a list of them");this.current=this.urls[0],this.healths=new Map(this.
urls.map(n=>[n,new qo]))}health(e){return this.healths.get(e)}after(e){let n=this.urls.indexOf(e);return[
...this.urls.slice(n+1),...this.urls.slice(0,n)]}failed(e){this.health(e).cancellations=0,this.identities.
delete(e),this.current===e&&(this.current=this.urls[(this.urls.indexOf(e)+1)%this.urls.length])}check(e,n,r){
let o=n.get("Juno-Ledger")??"";if(this.ledger??=o,o!==this.ledger)throw new he(`${e} serves another \
ledger, ${o}`);if(!r)return;let s=n.get("Juno-Signer")??`the unnamed signer of ${e}`;if(this.signer??=
s,s!==this.signer)throw new he(`${e} could pay again: it signs as ${s}, not as ${this.signer}`)}};var Bu=8,_u=864e5,Lo=6e4;function Di(t){if(t===null)return 0;let e=/^\d+$/.test(t)?Number(t)*1e3:Date.
parse(t)-Date.now();return e>0?e:0}a(Di,"retryAfterOf");var St=a(t=>t instanceof K&&t.status===429,"\
isOverload");function kt(t){return St(t)?t.retryAfter:t instanceof Error?kt(t.cause):0}a(kt,"request\
edPause");var qi=a(()=>new DOMException("the call has timed out","TimeoutError"),"timedOut"),Li=new WeakMap;
function Nu(t){let e=Li.get(t);if(e)return e;let n=new Set;return t.addEventListener("abort",()=>n.forEach(
r=>r())),Li.set(t,n),n}a(Nu,"waitersOf");var gt=class t{constructor(e,n,r=1/0){this.timeout=e;this.signal=
n;this.deadline=r;if(e!==void 0&&(typeof e!="number"||!(e>0&&e<=_u)))throw new RangeError(`timeout i\
s ${e}: want more than 0 ms, and at most a day`)}timeout;signal;deadline;static{a(this,"Limit")}started(){
let e=performance.now()+(this.timeout??1/0);return new t(this.timeout,this.signal,Math.min(this.deadline,
e))}get left(){return this.deadline-performance.now()}check(){if(this.signal?.throwIfAborted(),this.
left<=0)throw qi()}async wait(e,n=1/0,r){let o=a(()=>{},"fail"),s=new Promise((h,l)=>o=l),i=a(()=>o(
this.signal?.reason),"aborted"),c=Math.max(Math.min(n,this.left),0),u=c<1/0?setTimeout(()=>o(qi()),c):
void 0,f=this.signal&&Nu(this.signal).add(i);this.signal?.aborted&&i();try{return await Promise.race(
[s,e])}catch(h){throw r?.(),h}finally{clearTimeout(u),f?.delete(i)}}async pause(e){let n,r=new Promise(
o=>n=setTimeout(o,e));await this.wait(r,1/0,()=>clearTimeout(n))}async backOff(e,n,r){let{left:o}=this,
s=o===1/0;if(n>=(r??(s?Bu:1/0)))return!1;let i=Math.max(50*2**Math.min(n,s?7:5),kt(e));if(i>(s?Lo:o))
return!1;let c=Math.min(i/4,(o-i)/2)*Math.random();return this.pause(i+c).then(()=>!0,()=>!1)}};var gr=500,Fi=2e3,Pu=45e3,Iu=3,Ki=6e4,rn=class{constructor(e,n,r){this.url=e;this.patience=r.started().
left/2;let[o,s]=[n(e,this.controller.signal),r.timeout];this.result=r.wait(o,s??Ki,()=>this.controller.
abort()),this.ended=this.result.then(()=>({attempt:this}),i=>({attempt:this,error:i}))}url;static{a(
this,"Attempt")}began=performance.now();controller=new AbortController;patience;result;ended},mr=class{constructor(e,n,r){
this.addresses=e;this.livez=n;this.limit=r}addresses;livez;limit;static{a(this,"Failover")}async send(e,n){
let{addresses:r,limit:o}=this;o.check();let s=new rn(r.current,e,o);if(r.urls.length===1)return s.result;
let{attempt:i,error:c,repeated:u}=await this.race(s,e);if(r.health(i.url).answered(),i!==s&&r.failed(
s.url),u&&(r.current=i.url),u&&n&&c instanceof K){let f=`${i.url} refuses a write that another may e\
xecute`;throw new he(f,{cause:c})}return i.result}async race(e,n){let{addresses:r,limit:o}=this,s=r.
after(e.url).map(u=>({url:u,freeAt:0})),[i,c]=[[e],!1];try{for(;;){let u=Math.max(...i.map(g=>this.trust(
g.url,g.patience,g.began))),f=s.findIndex(({freeAt:g})=>g<=performance.now());!u&&i.includes(e)&&f>=
0&&(o.check(),i.push(new rn(s.splice(f,1)[0].url,n,o)),c=!0);let h=Promise.race(i.map(g=>g.ended)),l=await Gi(
h,Math.min(u||1/0,gr));if(!l)continue;let{attempt:p,error:m}=l;if(i=i.filter(g=>g!==p),"error"in l&&
o.signal?.throwIfAborted(),!ot(m))return{attempt:p,error:m,repeated:c};if(!i.length)throw m;St(m)||r.
failed(p.url);let x=Math.max(kt(m),gr);s.push({url:p.url,freeAt:performance.now()+x})}}catch(u){throw ot(
u)?St(u)||r.failed(e.url):this.countCancellation(e.url,e.began),u}finally{for(let u of i)u.controller.
abort()}}async readFeed(e,n){let r=this.limit.wait(n,Ki);if(this.addresses.urls.length===1)return r;
let o=performance.now();do{let s=await Gi(r,gr);if(s)return s}while(this.trust(e,Pu,o));throw this.addresses.
failed(e),new he(`the feed of ${e} is silent`)}trust(e,n,r){let o=performance.now()-r;return o>=gr&&
this.probe(e),this.addresses.health(e).downAt>r?0:Math.max(n-o,0)}countCancellation(e,n){let r=this.
addresses.health(e);n>=r.countedAt&&(r.cancellations++,r.countedAt=performance.now()),r.cancellations>=
Iu&&this.addresses.failed(e),this.probe(e)}async probe(e){let[n,r]=[this.addresses.health(e),performance.
now()];if(r<n.probedAt+Fi)return;n.probedAt=r;let{error:o}=await new rn(e,this.livez,new gt(Fi)).ended;
(o instanceof K?![502,504].includes(o.status):!o)||n.answeredAt>=r||(this.addresses.failed(e),n.downAt=
performance.now())}};function Gi(t,e){let n,r=new Promise(o=>{n=setTimeout(()=>o(void 0),e+1)});return Promise.
race([t,r]).finally(()=>clearTimeout(n))}a(Gi,"within");var on=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase64"),sn=a(t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),"fromBase64"),yr=class t{constructor(e,n,r){this.addresses=e;this.token=
n;this.limit=r}addresses;token;limit;static{a(this,"Gateway")}withLimit(e){return new t(this.addresses,
this.token,e)}get failover(){let e=a(async(n,r)=>(await this.request(n,"/livez",{signal:r})).text(),
"livez");return new mr(this.addresses,e,this.limit)}open(e){return this.attempt({signs:!1,writes:!1},
async(n,r)=>({url:n,response:await this.request(n,e,{signal:r})}))}async send(e,n,r="POST",o){let s=n?
{method:r,body:JSON.stringify(n)}:{},i=!!n&&!e.startsWith("/v1/query");return this.attempt({signs:o!==
void 0,writes:i},async(c,u)=>{let f=await this.request(c,e,{...s,signal:u},o);return{headers:f.headers,
text:await f.text()}})}async ask(e,n,r="POST",o){return JSON.parse((await this.send(e,n,r,o)).text)}attempt(e,n){
let{addresses:r}=this,o=r.urls.length>1;return this.failover.send(async(s,i)=>(o&&r.check(s,await this.
identity(s,i),e.signs),n(s,i)),e.writes)}async identity(e,n){let r=this.addresses.identities.get(e);
if(r)return r;let o=await this.request(e,"/v1/genesis",{signal:n});return await o.text(),this.addresses.
identities.set(e,o.headers),o.headers}async request(e,n,r,o){let s={"Content-Type":"application/json"};
this.token&&(s.Authorization=`Bearer ${this.token}`),o&&(s["Idempotency-Key"]=o);let i=await fetch(String(
e).replace(/\/+$/,"")+n,{headers:s,...r});if(i.ok)return i;let c=As(i.status,await i.text());throw c.
retryAfter=Di(i.headers.get("Retry-After")),c}async retryRead(e){let n=this.limit.started();for(let r=0,
o=0;;)try{return await e(this.withLimit(n))}catch(s){if(!ot(s))throw s;let i=n.timeout&&!(s instanceof
K&&s.status===500),c=St(s)?await n.backOff(s,++r):++o<this.addresses.urls.length+ +(s instanceof TypeError)||
i&&await n.backOff(s,o);if(n.check(),!c)throw s}}get(e,n={}){let o=Object.entries(n).filter(([,s])=>s!==
void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`).join("&");return this.read(o?`${e}?${o}`:e)}async run(e,n){
return this.read("/v1/query",an(e,n))}async read(e,n){let r=await this.retryRead(i=>i.ask(e,n)),{warnings:o=[],
lacks:s}=r;for(let i of o)console.warn(`juno: ${i}`);return s&&console.warn(`juno: the result lacks \
entries 1 to ${s}, which are not held there`),r}};function an(t,e){let n=e.map(o=>typeof o=="bigint"?
Cu(o):o),r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(an,"questionBody");var Cu=a(
t=>({type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");var zi=4,Mu=100,Uu=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Hu(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?zr(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(Hu,"decode");function ju(t){d(t.length<=Mu,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);d(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return d(c>=0n&&c<=le,`${t} is not an integer from\
 0 to 2^64-1`),c}a(ju,"exactInteger");function cn(t,e=!1){let n=Hu(t);JSON.parse(n);let r=n.matchAll(
Uu),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return d(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return ju(i);if(d(
c<zi,`nested more than ${zi} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);d(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(cn,"parseJSON");function re(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(re)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${re(n)}:${re(t[n])}`)}}`}
a(re,"canonical");var Wi="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Vi=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Do(t){let e="";try{e=atob(t??"")}catch{}return d(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Do,"unbase64");function wr({checkpoint:t,path:e}){d(C(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),d(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
d(e.length<=64,"a path that is too long"),e.forEach(f=>B(f,32));let n=t.lastIndexOf(`

`);d(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);d(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),d(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),d(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Do(r[2])];d(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[h,l,...p]=f.split(" ");d(h==="\u2014"&&l&&!Vi.test(l),"a signature of nob\
ody");let m=Do(p.join(" "));return d(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:H(i),signatures:c,path:e}}a(wr,"readSeen");function xr(t){
let[e,n,...r]=t.split("+"),o=Do(r.join("+"));d(e&&!Vi.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=H(o.subarray(1));return we(s),d(D(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(xr,"readWitness");function br(t,e,n,r,o){
if(t){d(t.origin==="juno/"+e,"a checkpoint of another ledger"),d(n.index<=t.size,"an entry that witn\
esses have not seen");let c=ur(D("\0",n.hash),n.index-1n,t.size,t.path);d(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return d(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];d(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(x=>x.name===
c&&x.id===H(u.subarray(0,4)));if(!f||s.has(f.key))continue;let h=BigInt("0x"+H(u.subarray(4,12)).padStart(
1,"0")),l=C(`cosignature/v1
time ${h}
${t.text}`),p=u.length===76&&h<=253402300799n;d(p&&Tt(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(h)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return d(i,"two witne\
sses with the same key"),d(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),d(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(br,"checkSeen");function vr(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);d(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;d(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return d(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(vr,"checkKnown");var qu=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
Lu=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,Du=`
  account_changes account_statement accounts accounts_history assertions balance
  balance_sheet balance_sheet_by balances commands currencies diffs entry_references events
  guards import_links imports income_statement income_statement_by journal journal_tags keys
  log modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g);function Fu(t){let e=a(u=>t[u]??"","at"),n=[],r=[],o=[{owner:"",
selects:!1}],[s,i]=[0,0];t.forEach((u,f)=>{let[h,l]=[o.at(-1),e(f-1)];if([".",":","@","#"].includes(
l)&&u!=="("&&u!==")")return;let p=u==="from"&&h.selects&&l!=="distinct";if(u==="as")i=l===")"?s-1:f-
1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),selects:!1});let m=e(i).replace(
/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(m)}else u==="("?(o.push({owner:h.
owner,selects:!1}),s=f):u===")"&&o.length>1?o.pop():u==="select"?h.selects=!0:u==="balance"&&e(f+1)===
"("&&["select",","].includes(l)?r.push([h.owner,"balance("]):(p||u==="join"||u==="table")&&r.push([h.
owner,e(f+1)+(e(f+2)==="("?"(":"")])});let c=new Set([""]);for(let[u,f]of r.reverse())c.has(u)&&c.add(
f);return{own:n,used:c}}a(Fu,"outline");function Gu(t,e){let n=a(r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(
o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&Du.some(n)}a(Gu,"readsLedger");function Yi(t,e){
let n=t.match(qu)??[],r=n.filter(h=>!/^(?:--|\/\*|[`[\]])/.test(h)).map(h=>h.toLowerCase()),o=r[0]===
"explain"||n.some(h=>Lu.test(h)),{scope:s,timezone:i="UTC"}=e,{own:c,used:u}=Fu(r),f=[];return s&&f.
push(`not proven: anything about accounts outside the scope ${JSON.stringify(s)}; the statement was \
answered as if they did not exist`),(o||!Gu(c,u))&&f.push("not proven: that the rows say anything ab\
out the ledger; the statement does not plainly read one of its tables"),c.length&&f.push(`not proven\
: that these are tables of the ledger, since the statement defines them itself: ${JSON.stringify(c.join(
", "))}`),i!=="UTC"&&!i.includes("@")&&f.push("not proven: which version of the time zone data the n\
odes used"),f}a(Yi,"queryLimits");var Fo=["any","integer","text","amount","real","bytes","boolean","index","time"],Ku=Fo.slice(1,6),zu={
any:"text",index:"integer",time:"text"};function Er(t){return d(Fo.includes(t),"an unknown type"),Uint8Array.
of(Fo.indexOf(t))}a(Er,"typeByte");function un(t){return d(typeof t=="string","a text that is not a \
string"),fe(C(t))}a(un,"textBytes");function Wu(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(Wu,"realText");function Vu(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(B(t.slice(4),8)),d(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),d(t!=="NaN"&&Wu(Number(t))===t,"a value th\
at is not of type real")),e}a(Vu,"realBytes");function Yu(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return d(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return d(n,`a value that is not of type ${t}`),BigInt(e)}a(Yu,"integerOf");function Zi(t){return d(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(Zi,"truth");function Go(t,e){
d(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Er(t);return t===
"text"||t==="amount"?S(n,un(e)):t==="bytes"?S(n,fe(B(e))):t==="real"?S(n,Vu(e)):t==="boolean"?S(n,G(
Zi(e),1)):S(n,G(BigInt.asUintN(64,Yu(t,e)),8))}a(Go,"valueBytes");var Ko=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function Xi(t){if(Ko(t)==='["type","value"]')return Go(t.type,t.value);d(
Ko(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=B(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return d(H(C(n))!==t.hex,"UTF-8 in hexadecimal digits"),S(Er(t.type),
fe(e))}a(Xi,"typedBytes");function Ji({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);d(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Ko(e)==='["type"\
]';return S(un(t??""),r?Uint8Array.of(0):Xi(e))}a(Ji,"argumentBytes");function Qi(t,e){let n=zu[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Go("integer",String(
Zi(e))):Go(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return d(Ku.includes(e.type)&&!o,"a cell with a type that it cannot have"),Xi(e)}a(Qi,"cellBy\
tes");var Or="juno query receipt 1",Zu=18,Xu=1e6,ea=["dialect","timezone","quotients","parameters","user",
"database","scope"],zo=/^[ \t\r\n]*set/i,Ju="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Wo(t){try{let e=typeof t=="string"?C(t):t;return e.length>32<<20?!1:cn(e,!0).format.
startsWith(Or.slice(0,-1))}catch{return!1}}a(Wo,"isQueryReceipt");function Qu(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return d(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(Qu,"readReadin\
g");function ef({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>ea.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);d(s&&Object.entries(e).every(o),"a bad setting"),d(typeof t=="string"&&!zo.
test(t),"a statement with settings in its text"),d(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=ea.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=Bt.create().update(C("juno1/typed-query"));return c.update(un(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(z(0)).update(G(r,8)).update(z(n.length)),n.forEach(u=>c.update(Ji(u))),H(c.digest())}a(
ef,"questionHash");function tf({columns:t,rows:e}){d(t.length&&e.length*t.length<=Xu,"no columns, or\
 too many cells");let n=Bt.create().update(C("juno1/rows")).update(z(t.length));return t.forEach(({name:r,
type:o})=>n.update(un(r)).update(Er(o))),e.forEach(r=>{d(Array.isArray(r)&&r.length===t.length,"a ro\
w of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Qi(t[s].type,o)))}),H(n.update(
Uint8Array.of(0)).update(G(e.length,8)).digest())}a(tf,"rowsHash");function nf(t){bt(t.format,"juno \
query receipt",1),d(t.format===Or,`this program knows the format "${Or}"`),d(t.epochs.length<=4096&&
t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;d(typeof e==
"bigint","an index that is no number");let r=$(B(t.position.header),ht);return{words:t,genesis:$(B(t.
genesis),Te),ends:t.epochs.map(o=>({before:H(B(o.previous_hash,32)),entry:$(B(o.entry),_e),certificate:$(
B(o.certificate),qe)})),header:r,asked:ef(t.query),at:{index:e,hash:Q(H(B(n,32)),e,r)},answer:tf(t),
readings:t.readings.map(o=>$(B(o.bytes),Qu)),seen:t.witnessed===void 0?void 0:wr(t.witnessed)}}a(nf,
"readParts");function rf(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,f]=[lt(t.header.term),Ne(t.header.time)];return{format:Or,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:h,type:l})=>({name:h,type:l})),rows:e.rows,
position:{...t.at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((h,l)=>({node:`nod\
e${h.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:h,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:h,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(rf,"inWords");function of(t){d(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=cn(t,!0),n=nf(e);return d(re(e)===re(rf(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof V?e:new V(`this is no query receipt\
: ${e}`)}}a(of,"readQueryReceipt");function sf(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];d(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
d(be(o.term)===e.epoch,`${s} signed in another epoch`),d(o.key===W(i),`a signature under a key that \
is not that of ${s}`),xe(i,Zu,t.genesis.ledger,o.body,o.signature,s),d(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),d(de(o.at,t.at),`${s} signed another position`),d(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return d(n.length>e.faulty,`the result has ${r} that it needs`),n}a(sf,"checkRe\
adings");function fn(t,e,n=[],r=n.length,o,s){let i=of(typeof t=="string"?C(t):t),{query:c,columns:u,
rows:f,position:h}=i.words,[l,{index:p,hash:m}]=[i.genesis.ledger,i.at],x=dr(i.genesis,o,e),g=pt(i.genesis,
i.ends);d(p>=c.at,"a position before the entry that was asked for");let w=p>1n||h.previous_hash===i.
genesis.origin;d(w,"a first entry that follows no genesis"),d(i.header.time>=Je(g,i.header.term,i.at).
time,"an entry older than its epoch");let[T,y]=[g.at(-1).members,Ne(i.header.time)],O=sf(i,T),E=br(i.
seen,l,i.at,n.map(xr),r),v={ledger:l,epochs:g,index:p,term:i.header.term,chain:[m],committedIn:le},b=[
`proven: that is the result at entry ${p} of ${y} in ledger ${l}`,`because ${O.length} of the ${T.voters.
size} voters of epoch ${T.epoch} signed that, and it takes ${T.faulty+1}: ${O.join(", ")}`,`proven: \
the chain hash of entry ${p} is ${m}`,...Yi(c.sql,c.settings),...vr(v,s),...E.map(k=>`${k}; witnesse\
s check the entry, and not the rows`),...hr(v,x,e),`assumed: at most ${T.faulty} of those ${T.voters.
size} voters lie`,Ju,"not proven: that later entries have not changed the result"];return e||b.push(
"not proven: that this is the ledger you mean; compare its hash"),{ledger:l,...c,index:p,hash:m,time:y,
columns:u,rows:f,proven:b.map(Se)}}a(fn,"verifyQuery");function ta(t){let e=a(r=>Se(re(r)),"json"),n={
dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settin\
gs ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length}\
 ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(ta,"querySentenc\
es");var Qe=class extends V{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function af(t){let{status:e,code:n,value:r,message:o}=t,s=S(G(["ok","refused"].indexOf(e)+1,1),Ar(
n),Ar(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(d(c>0n&&c<=le,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=S(s,z(c),Ar(t.at??""),B(t.effects,
32))),s=S(G(c?2:1,1),s,Ar(o)),{...$(s,or),status:e,words:i}}a(af,"readClaimed");function Ar(t){return d(
typeof t=="string","a field of the result that is not a string"),fe(C(t))}a(Ar,"text");function cf(t,e){
switch(Oe[t]){case"command":return $(e,ce);case"batch":return $(e,Ze);case"key":return $(e,Qt)}}a(cf,
"readSigned");function uf(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=$(B(t.entry.bytes),_e),
i=a(c=>({before:dn(c.previous_hash),entry:$(B(c.entry),_e),certificate:$(B(c.certificate),qe)}),"rea\
dEnd");return d(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:dn(
t.entry.previous_hash),signed:cf(s.type,s.payload),signer:t.signer===void 0?void 0:dn(t.signer),cosigners:(t.
cosigners??[]).map(dn),head:e&&$(B(e.head),Ze),path:(e?.path??[]).map(dn),result:t.result&&af(t.result),
answers:n.map(c=>$(B(c.bytes),_o)),links:r.map(c=>$(B(c),ht)),certificate:$(B(o.bytes),qe),ends:t.epochs.
map(i),genesis:$(B(t.genesis),Te),seen:t.witnessed===void 0?void 0:wr(t.witnessed)}}a(uf,"readParts");
function dn(t){return B(t,32),t}a(dn,"hex32");var na=a(t=>t.length?t:void 0,"unlessEmpty");function ff(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===ee){let{key:h,request:l,expires:p,language:m,
text:x}=o;i={key:h,request:l,expires:p,language:m,text:x},i={...i,gas:o.gas||void 0,cosigners:na(o.cosigners)}}
let c=s&&o?.kind===ee?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(h=>`node${h.node}`);return{format:`juno receipt ${o?.kind===ee&&o.deal?3:t.seen?
2:1}`,cluster:t.genesis.ledger,entry:{index:n.index,hash:Q(t.before,n.index,n),term:lt(n.term),time:Ne(
n.time),type:Oe[n.type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.
signer,cosigners:na(t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((h,l)=>({node:`\
node${h.node}`,bytes:e.answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:lt(r.term),
nodes:f,bytes:e.certificate.bytes},epochs:t.ends.map(({entry:h},l)=>{let{previous_hash:p,entry:m,certificate:x}=e.
epochs[l];return{index:h.index,previous_hash:p,entry:m,certificate:x}}),genesis:e.genesis,witnessed:t.
seen&&{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(ff,"inWords");function Vo(t){d(t.
length<=32<<20,"a receipt of more than 32 MiB");try{let e=cn(t);bt(e.format,"juno receipt",3);let n=uf(
e);return d(re(e)===re(ff(n,e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof
V?e:new V(`this is no receipt: ${e}`)}}a(Vo,"readReceipt");function et(t,e,n=[],r=n.length,o,s){if(Wo(
t))return ta(fn(t,e,n,r,o,s));let i=Vo(typeof t=="string"?C(t):t),{entry:c,certificate:u,links:f}=i,
h=i.genesis.ledger,l=dr(i.genesis,o,e),p=pt(i.genesis,i.ends),{members:m,voted:x}=cr(nn(i.genesis,u.
term),p,u);d(c.index>1n||i.before===i.genesis.origin,"a first entry that follows no genesis");let g={
index:c.index,hash:Q(i.before,c.index,c)};Je(p,c.term,g);let w=[g.hash];if(de(g,u.at))d(!f.length,"l\
inks that lead nowhere");else{let k=g;for(let q of f){let P=k.index+1n;k={index:P,hash:Q(k.hash,P,q)},
Je(p,q.term,k),w.push(k.hash)}let M=k.index+1n===u.at.index&&k.hash===u.before;d(M,"a chain that doe\
s not lead to the certificate"),en([c,...f,u.first]),w.push(u.at.hash)}let T=`entry ${c.index} (${Oe[c.
type]}) of ${Ne(c.time)}`,y=df(i),{result:O,problem:E}=hf(i,g,p.at(-1).members),v={ledger:h,epochs:p,
index:c.index,term:c.term,chain:w,committedIn:u.term},b=[`proven: ${T} is in ledger ${h}`,`proven: i\
ts chain hash is ${g.hash}, and with it everything before it`,x.length?`because ${x.length} of the ${m.
voters.size} voters of epoch ${m.epoch} signed that entry ${u.at.index} is final: ${x.map(k=>`node${k}`).
join(", ")}`:`because the chain leads to the recovery at index ${u.at.index}, which the ledger's id \
covers; no voter attests that entry`,...y,...O,...br(i.seen,h,g,n.map(xr),r),...vr(v,s),...hr(v,l,e),
`assumed: at most ${m.faulty} of those ${m.voters.size} voters lie`,n.length?Wi:ir];if(e||b.push("no\
t proven: that this is the ledger you mean; compare its hash"),E)throw new Qe(E,b.map(Se));return b.
map(Se)}a(et,"verify");function ra(t,e){let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`p\
roven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that i\
s; the genesis does not know it, the voters accepted it"}a(ra,"owner");function df(t){let{signed:e,signer:n,
head:r}=t,o=nn(t.genesis,t.entry.term);if(!e)return d(!n&&!t.cosigners.length&&!r,"a signer, of an e\
ntry that has none"),[];let s=e;if(e.kind===ee&&e.form===1){d(r&&r.key===e.key,"a command of a batch\
, without the head of its batch");let f=e.request-r.first;d(f>=0n&&f<r.count,"a command that is not \
in its batch");let h=ur(D("\0",t.entry.payload),f,r.count,t.path);d(h===r.root,"a command that is no\
t in its batch"),s=r}else d(!r,"a batch, of an entry that is in none");d(n&&W(n)===s.key,"the key of\
 somebody who did not sign"),we(n),xe(n,s.kind,o,s.body,s.signature,"the client");let i=e.kind===ee?
`request ${e.request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,ra(t,n)],
u=[...t.cosigners];return e.kind===ee&&e.cosigners.forEach((f,h)=>{let l=u[0];if(!l||W(l)!==f){c.push(
`not proven: that key ${f} signed it, which it names`);return}we(l),xe(l,ee,o,e.cosigned,e.cosignatures[h],
"a cosigner"),c.push(`proven: key ${f} signed it too`,ra(t,l)),u.shift()}),d(!u.length,"a key of no \
cosigner"),c}a(df,"checkSigner");function hf(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return d(
!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===ee?"; the \
receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","term-start"].
includes(Oe[t.entry.type]??"")&&o.words.gas;d(i||r&&r.kind!==ft,"a result of an entry that has none");
let c=r&&r.kind!==ft?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.name??s[0]?.
client,f=new Set;for(let g of s){let[w,T]=[`node${g.node}`,n.voters.get(g.node)],y=g.client===u&&g.request===
c&&de(g.at,e);d(y&&g.command===t.entry.payloadHash,"an answer about something else"),d(g.result.hash===
o.hash,"an answer with another result"),d(T&&!f.has(g.node),`an answer of ${w}, who is no voter or a\
nswered twice`),d(g.key===W(T),`an answer under a key that is not that of ${w}`),xe(T,_i,t.genesis.ledger,
g.body,g.signature,w),f.add(g.node)}let h=s.some(g=>g.result.message===o.message);if(d(h||!s.length,
"a message that is not that of any answer"),f.size<=n.faulty){let g=`it has ${f.size} of the ${n.faulty+
1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${g}; the ent\
ry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].filter(Boolean).join(
" "),m=`${f.size}, it takes ${n.faulty+1}`,x=`voters of epoch ${n.epoch} who signed that`;return{result:[
`proven: its result is ${p}; ${x}: ${m}`]}}a(hf,"checkResult");var Yo=2n**52n,hn=a(()=>BigInt("0x"+H(So(8))),"random64"),Tr=a(()=>Yo+hn()%Yo,"newCallTag"),Rr=a(()=>H(
So(16)),"newIdempotencyKey");function ln(t){try{let{expires:e,request:n}=$(t,ce);return e/Yo===1n?n:
void 0}catch(e){if(e instanceof V)return;throw e}}a(ln,"taggedRequest");async function Sr(t,e,n){let o=an(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new he(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a(Sr,"findRequest");async function lf(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===D("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await Sr(t,
e.client,n))}a(lf,"isOwn");var pf=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).
includes("too old"),"isTooOld");async function oa(t,e,n){let[r,o]=[on(e),ln(e)],s=await t.ask("/v1/c\
ommands",{command:r}).catch(i=>{if(!o||!(i instanceof K)||i.status!==409)throw i;if(!pf(i))return;let c=new $e(
`409: the gateway says that request ${o} is too old, which cannot be verified: check that the comman\
d is not in the log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await lf(
t,s,o,e)))return{...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be con\
firmed: ${i}`;throw new he(c,{cause:i})}throw new He(`409: request ${o} is that of another command`)}
a(oa,"submitOnce");async function Zo(t,e,n,r){for(let o=0;;)try{return await t()}catch(s){let i=s instanceof
K&&!(s instanceof he);if(s instanceof He||s instanceof $e||i&&!o)throw s;if(i||!await e.backOff(s,++o,
r))throw n(s)}}a(Zo,"untilKnown");async function mt(t,e,n){let{text:r}=await t.send(`/v1/entries/${n}/receipt`),o=Vo(C(r));return d(o.
genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),d(o.entry.index===BigInt(n),`the \
receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(mt,"fetchReceipt");function sa({entry:t,
signed:e},n){if(ln(n)||e?.kind!==ee)return t.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=$(n,ce);return r(e)===r(o)&&e.text===o.text}a(sa,
"isOfPayload");async function gf(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===ee&&s.request-
o.first===BigInt(r);d(c,`entry ${i.index} is not command ${r} of a batch`);let u=await mt(t,e,Number(
i.index)-r);return et(u.text,e),u.r}a(gf,"firstOfBatch");async function mf(t,e,n,r){let[o,s]=[sn(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!sa(n,o)){d(r.replayed,i);let c=await Sr(
t,r.client,$(o,ce).request),{text:u,r:f}=await mt(t,e,c);et(u,e),d(sa(f,o)&&f.result&&!f.result.words.
gas,i),d(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a(mf,"checkSent");async function ia(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&$(sn(r.command),ce).form===1?await gf(t,e,n,s):n;if(await mf(t,
e,c,r),!n.result)return;let{status:u,code:f,value:h}=n.result,l=f===(r.code??"")&&h===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");d(l&&p,`entry ${o} has another result`)}a(ia,"checkOutco\
me");async function aa(t,e,n){let r=$(n,ce),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await Sr(t,
o,r.request),{text:i,r:c}=await mt(t,e,s),{answers:u}=c;try{et(i,e)}catch(p){if(!(p instanceof Qe))throw p;
u=[]}let{signed:f}=c;if(d(f?.kind===ee,`entry ${s} is not a command`),d(f.request===r.request,`entry\
 ${s} has another request number`),d(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let h=a(p=>c.genesis.clients.find(m=>W(m.key)===p)?.name,"owner"),l=u[0]?.client??
h(f.key);d(l&&l===h(r.key),`entry ${s} is not proven to be this client's`)}a(aa,"proveTaken");var ca=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,yf=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
wf={n:`
`,r:"\r",t:"	"},xf=["Do","Post","Reverse","Capture","Adjust","Void"],gn={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Pe=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):wf[r]??r),"unquote");function ua(t){let e=t.match(ca)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(ua,"hasIdempotencyKey");function fa(t){let[,e,n=t]=yf.exec(t)??[];
return e?Pe(e):n}a(fa,"withoutIdempotencyKey");function da(t,e,n,r){let o=0;for(let s of kr(t,r)){if(s.
verb==="Do")return!0;if(gn[s.verb])continue;let i=e[o++];if(!i||!ga(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(da,"journalMatches");function ha(t,e,n){let r=0;for(let{verb:o,target:s,of:i,header:c,
runs:u}of kr(t,n)){if(u)return!0;let f=gn[o],h={event:f,reference:s??c.reference,actor:i};if(f&&re({
...e[r++]})!==re(h))return!1}return r===e.length}a(ha,"pendingMatches");function la(t,e){let n={...t[0],
memo:void 0,postings:void 0};return t.length===1&&re(n)===re({date:e})}a(la,"isPlainEntry");function pa({
journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[r]=t;if(e||t.length!==
1||!r?.captures||!r.captures_actor)return!1;let o=ma("Capture",r.captures,r.captures_actor);o.header.
reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return pn(s("debit"),s("cre\
dit"),"currency")&&ga(o,r,n)}a(pa,"isDeadlineStep");function ga(t,e,n){let r={date:n,...t.header},{tags:o}=t;
return t.verb==="Reverse"&&(r.reverses=t.target??e.reverses),t.verb==="Capture"&&([r.captures,r.captures_actor]=
[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].filter(([,i])=>i)),
o.length&&(r.tags=Object.fromEntries(o)),re({...e,postings:void 0})===re(r)&&bf(t,e.postings)}a(ga,"\
entryMatches");function bf({verb:t,amount:e,postings:n},r){if(e){let s=["debit","credit"].map(i=>({...e,
side:i,account:""}));return pn(r,s,"side","currency")}if(!n.length)return!0;if(t!=="Post")return pn(
r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Ue(s.amount)}));return re(o)===re(n)}a(
bf,"postingsMatch");function pn(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){let i=JSON.
stringify(n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[f="",h="1"]=Ue(s.amount).split("%"),[l="",p=""]=f.
split("."),[m,x]=[BigInt(l+p),BigInt(h)*10n**BigInt(p.length)];r.set(i,[c*x+(o<t.length?m:-m)*u,u*x])}
return[...r.values()].every(([o])=>o===0n)}a(pn,"sameTotals");function ma(t,e,n){return{verb:t,target:e,
of:n,header:{},tags:[],postings:[]}}a(ma,"newStatement");function*kr(t,e){let n=t.matchAll(ca),r=a(()=>n.
next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!xf.includes(o))continue;let s=o==="Do"||o===
"Post"?"":r(),i=s.startsWith('"')?Pe(s):void 0,c=ma(o,i,e);for(let u=r();!c.runs&&!["",";","}"].includes(
u);u=r())vf(c,u,r);yield c}}a(kr,"readStatements");function vf(t,e,n){if(e==="run"&&(t.runs=!0),e===
"force"&&(t.force=!0),e==="pending"&&(t.verb=e),e==="of"&&(t.of=Pe(n())),e==="date"&&(t.header.date=
n()),e==="ref"&&(t.header.reference=Pe(n())),e==="memo"&&(t.header.memo=Pe(n())||void 0),e==="tag"&&
t.tags.push([Pe(n()),Pe(n())]),e==="amount"&&(t.amount={amount:n(),currency:n()}),e==="debit"||e==="\
credit"){let[r,o,s]=[Pe(n()),Ue(n()),n()];t.postings.push({account:r,side:e,amount:o,currency:s})}}a(
vf,"readClause");var mn=63;function es(t){if(typeof t=="string")return t;let e=Ut(t);if(e.length===1)return e[0].text;
if(!Hn(e))throw new RangeError("a deal is one Group: at most 65,000 bytes, no groups");return Ht(e).
text}a(es,"dealText");function Xo(t){let e=/"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]/gs,n=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;
for(let r=0,o=0,s="";;){let i=Object.assign(o?n:e,{lastIndex:r}),c=i.exec(t)?.[0];if(!c)break;if(s===
"ref"&&c[0]==='"'&&ke(t)===3)return Pe(c);[r,s]=[i.lastIndex,c],o+=+(c==="(")-+(c===")")}throw new RangeError(
'a deal needs a reference: write Post ref "NAME" \u2026, or Group ref "NAME" { \u2026 }')}a(Xo,"deal\
Reference");function ts(t){try{let e=$(t,ce);return e.cosigners.length&&e.expires===1n&&Ln(e.request)?
e:void 0}catch(e){if(e instanceof V)return;throw e}}a(ts,"readProposal");function Jo(t){if(!(t instanceof
Uint8Array))throw new TypeError("want the bytes of a deal's file");let e=ts(t);return d(e,"the file \
holds no deal: it is damaged, or a command with a request number"),e}a(Jo,"wantProposal");var Qo=a(t=>S(
t,C("deal")),"proposed"),ya=a(t=>t.some(Boolean),"isSigned"),$r=class{constructor(e,n,r){this.gateway=
e;this.genesis=n;this.key=r}gateway;genesis;key;static{a(this,"Dealer")}get signer(){if(!this.key)throw new TypeError(
"a deal has to be signed: open the ledger with a key");return this.key}sign(e){return dt(this.signer,
ee,this.genesis.ledger,e)}async findKey(e,n){let r=`SELECT subject, public_key FROM keys WHERE role \
IN ('client', 'operator') AND ${e} = ? ORDER BY valid_to_index IS NOT NULL, key_id LIMIT 1`,[o]=(await this.
gateway.run(r,[n])).rows;return o?{name:String(o[0]),key:String(o[1])}:this.genesis.clients.find(s=>n===
(e==="subject"?s.name:W(s.key)))}async keyOf(e){if(/^[0-9a-f]{16}$/.test(e))return e;let n=await this.
findKey("subject",e);if(n)return W(n.key);throw new RangeError(`no client "${e}" is visible; a limit\
ed sender gives the key id`)}altered(e){let{ledger:n}=this.genesis;return`bad signature of key ${e}:\
 the deal was altered, or is for another ledger than ${n}`}async party(e,n,r){let o=await this.findKey(
"key_id",e);if(o&&r){let s=tr(ee,this.genesis.ledger,n);d(Tt(o.key,s,r),this.altered(e))}return{key:e,
client:o?.name,signed:!!r}}own(e){let[n,{id:r}]=[Jo(e),this.signer];return d(n.key===r,`the sender o\
f the deal is key ${n.key}, not ${r}`),d(H(n.signature)===H(this.sign(Qo(n.cosigned))),this.altered(
r)),n}async propose(e,{cosigners:n,until:r}){if(!Array.isArray(n)||n.some(f=>typeof f!="string"))throw new TypeError(
"cosigners is a list of client names or key ids");if(Xo(e),C(e).length>65536)throw new RangeError("t\
he text of a deal has at most 64 KiB");let[o,{id:s}]=[Dt+BigInt(Date.parse(vt(r))),this.signer],i=(await Promise.
all(n.map(f=>this.keyOf(f)))).sort();if(!i.length||i.length>mn||new Set([s,...i]).size<=i.length)throw new RangeError(
`want 1 to ${mn} different cosigners besides the sender`);let c=S(z(i.length),B(i.join(""))),u=Ft(s,
o,1n,S(z(3),fe(C(e)),z(0),c));return S(u,this.sign(Qo(u)),new Uint8Array(64*i.length))}async read(e){
let n=Jo(e),r=a((o,s)=>this.party(n.cosigners[s],n.cosigned,ya(o)?o:void 0),"cosigner");return{ledger:this.
genesis.ledger,sender:await this.party(n.key,Qo(n.cosigned),n.signature),cosigners:await Promise.all(
n.cosignatures.map(r)),text:n.text,reference:Xo(n.text),until:new Date(Number(n.request-Dt)),gas:Number(
n.gas)}}async cosign(e,n){let[r,{id:o}]=[Jo(e),this.signer],{text:s}=await this.read(e);return d(s===
n,`the deal has another text than the agreed one: ${s}`),d(r.cosigners.includes(o),`the sender has n\
ot named key ${o} as a cosigner`),r.cosignatures[r.cosigners.indexOf(o)]=this.sign(r.cosigned),S(r.cosigned,
r.signature,...r.cosignatures)}numbered(e,n){let r=this.own(e),o=r.cosigners.filter((i,c)=>!ya(r.cosignatures[c]));
d(!o.length,`the deal is not signed yet by ${o.join(", ")}`);let s=Ft(r.key,n,r.request,r.terms);return S(
s,this.sign(S(s,...r.cosignatures)),...r.cosignatures)}withdrawal(e){return`Group ref ${ie(Xo(this.own(
e).text))} { }`}};var wa={...gn,Capture:"captured"};function xa(t){let e=t.time.slice(0,10),n=t.journal?.map(r=>{let o=!t.
command&&r.date<e?e:r.date;return{...r,date:o,force:void 0,reverses_actor:void 0}});return{...t,journal:n,
pending_changes:void 0}}a(xa,"withoutAdditions");function ba(t,e){let[n,r]=[t.journal??[],t.pending_changes??
[]];if(e?.language!==3){let c=(t.pending??[]).map(f=>["expired",f.reference,f.actor]);return e||c.push(
...n.map(f=>["captured",f.captures,f.captures_actor])),n.every(f=>!("force"in f||"reverses_actor"in f))&&
va(r.map(Ea),c)}if(!n.length&&!t.pending)return!r.length;let{client:o}=t.command,[s,i]=[0,0];for(let c of kr(
e.text,o)){if(c.runs||c.verb==="Do")return!0;if(!gn[c.verb]&&!Ef(c,n[s++],o)||wa[c.verb]&&!Of(c,r[i++]))
return!1}return i===r.length}a(ba,"additionsMatch");var va=a((t,e)=>JSON.stringify(t)===JSON.stringify(
e),"same"),Ea=a(t=>[t.event.replace("failed","expired"),t.reference,t.actor],"nameOf");function Ef(t,e,n){
let r=t.verb==="Reverse",o=r&&t.target===void 0,s=(e?.reverses_actor??n)===(r?t.of:n);return e?.force===
t.force&&(o||s)}a(Ef,"addedFieldsMatch");function Of(t,e){let{verb:n,target:r=t.header.reference,of:o,
postings:s}=t;return!e||!va(Ea(e),[wa[n],r,o])?!1:n!=="pending"?!0:e.postings.every(c=>c.delta===c.amount)&&
pn(e.postings,s,"account","side","currency")}a(Of,"changeMatches");async function*Oa(t,e,n,r,o){let s=Number(n),i=`follow=1&payload=1${r?"&journal=all":""}${o?"&pendin\
g=all":""}`;for(let c=s===1?e:void 0;;){let u=1e3;try{let{url:f,response:h}=await t.open(`/v1/entrie\
s?from=${s}&${i}`);if(r&&h.headers.get("Juno-Journal")!=="all")throw await h.body.cancel(),new V("th\
e gateway has postings of journal commands only: upgrade it");if(o&&h.headers.get("Juno-Pending")!==
"all")throw await h.body.cancel(),new V("the gateway has no pending_changes: upgrade it and the node\
s");for await(let l of Sf(h,t,f)){let p=ns(s,()=>Af(JSON.parse(l),s,c)),x=p.payload===void 0&&p.type===
"command"?(await mt(t,e,s)).r:void 0,g=ns(s,()=>Tf(p,x?.entry.payload));try{ns(s,()=>{Rf(o?xa(p):p,r,
g);let w=o?ba(p,g):!p.pending_changes;d(w,`the content of entry ${s} was altered`)})}catch(w){throw await ks(
t,s),w}[c,s]=[p.hash,s+1],yield p}}catch(f){if(!ot(f))throw f;u=Math.min(Math.max(kt(f),u),Lo)}await t.
limit.pause(u)}}a(Oa,"followLog");function ns(t,e){try{return e()}catch(n){throw n instanceof V?n:new V(
`entry ${t} is malformed: ${n}`)}}a(ns,"refuseMalformed");function Af(t,e,n=t.prev_hash){d(t.index===
e,`entry ${e} was left out`);let r=(t.prev_hash??(e===1&&n))===n;d(r,`entry ${e} does not follow the\
 one before it`),B(n,32),B(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,
BigInt(Date.parse(t.time))],u={term:i,time:c,type:Oe.indexOf(t.type),payloadHash:t.payload_hash};for(let l=Oe.
length;u.type<0&&l<256;l++)if(t.hash===Q(n,BigInt(e),{...u,type:l}))throw new Me(`the type of entry ${e}`);
let f=t.term===lt(i)&&t.time===Ne(c),h=t.hash===Q(n,BigInt(e),u);return d(f&&h,`entry ${e} was alter\
ed`),t}a(Af,"checkLink");function Tf(t,e){let n=`the content of entry ${t.index} was altered`,r=t.payload===
void 0?e:B(t.payload);if(d(!r||D("",r)===t.payload_hash,n),t.type==="key"&&delete t.command,t.type!==
"command"){d(!t.command,n);return}let[o,s]=[$(r,ce),t.command];return d(s.key===o.key&&BigInt(s.request)===
o.request,n),(s.text??"")!==o.text&&(d(o.language===3&&ua(o.text),n),s.text=fa(o.text)),o}a(Tf,"chec\
kContent");function Rf(t,e,n){let r=`the content of entry ${t.index} was altered`,o=t.time.slice(0,10);
if(t.type==="noop"||t.type==="term-start")return d(pa(t,o),r);if(!n)return d(!t.journal&&!t.pending,
r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="applied";d(c&&ha(n.text,t.pending,
s.client),r)}if(!t.journal)return;let i=n.language===3?da(n.text,t.journal,o,s.client):e&&la(t.journal,
o);d(i&&s.status==="applied",r)}a(Rf,"checkMovements");async function*Sf(t,e,n){let[r,o]=[t.body.getReader(),
new TextDecoder];try{for(let s="";;){let{done:i,value:c}=await e.failover.readFeed(n,r.read());if(i)
return;let u=(s+o.decode(c,{stream:!0})).split(`
`);s=u.pop(),yield*u.filter(Boolean)}}finally{await r.cancel()}}a(Sf,"lines");var Aa=1e3,rs="SELECT kind FROM accounts WHERE name = ? LIMIT 1",Ta={sql:a(t=>`SELECT log_index, op,\
 side, amount, currency, balance_after, actor, reference, date, memo, committed_at FROM postings WHE\
RE account = ? AND log_index >= ? ${t}`,"sql"),key:["log_index","op"],fields:"index _ side amount cu\
rrency balance_after client reference date memo committed_at"},Ra={sql:a(t=>`SELECT log_index, refer\
ence, side, p.currency, sum(p.amount), p.actor, holder, expires_at FROM pending_postings p JOIN pend\
ing_entries USING (reference, log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= \
? ${t} GROUP BY 1, 2, 3, 4, 6, 7, 8`,"sql"),key:["log_index","reference","side","p.currency"],fields:"\
index reference side currency amount client holder expires_at"};async function os(t,e,n){let r=await t.
run({sql:rs,at:n},[e]);if(r.rows.length)return r;throw Pt(404,"E-NOACCT",`there is no account ${JSON.
stringify(e)}`)}a(os,"requireAccount");async function Sa(t,e,n){let{rows:r}=await t.run({sql:"SELECT\
 1 FROM currencies WHERE name = ?",at:n},[e]);if(!r.length)throw Pt(404,"E-CURRENCY",`there is no cu\
rrency ${JSON.stringify(e)}`)}a(Sa,"requireCurrency");async function*ss(t,{sql:e,key:n,fields:r},o,s){
Ke(o,"account");let i=(await os(t,o,s.at)).head.index,c=r.split(" ");for(let u=[];;){let f=u.length?
`AND (${n}) > (${n.map(()=>"?")})`:"",h={sql:`${e(f)} ORDER BY ${n} LIMIT ${Aa}`,at:i},{rows:l}=await t.
run(h,[o,u[0]??s.start??1,...u]);for(let p of l){let m=Object.fromEntries(c.map((x,g)=>[x,p[g]]));delete m.
_,yield{...m,side:m.side==="D"?"debit":"credit"}}if(l.length<Aa)return;u=l.at(-1).slice(0,n.length)}}
a(ss,"accountRows");function kf(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(kf,"typed");function ka(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(ka,"ratio");
function $f(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[ka(n),ka(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a($f,"sameArgument");async function $a(t,e,n,r){
if(zo.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let{headers:o,text:s}=await t.send("/v1/query/receipt",n),i=o.get("Juno-Warning");i&&console.warn(
`juno: ${i}`);let c=fn(s,e),u=a(w=>w.replace(/^[ \t\r\n]+/,""),"trimmed");d(u(c.sql)===u(n.sql),"the\
 receipt is of another statement");let{dialect:f="juno",timezone:h="",scope:l,...p}=c.settings;d(r||
!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=f===(n.dialect||
"juno")&&h===(n.timezone??"");d(m&&!Object.keys(p).length,"the receipt has other settings"),d(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let x=JSON.parse(JSON.stringify(n.args)).
map(kf),g=x.length===c.args.length&&c.args.every((w,T)=>w.name===void 0&&$f(x[T],w));return d(g,"the\
 receipt has other arguments"),s}a($a,"fetchQueryReceipt");var is=2,Na=1025,Ba=1n<<22n,Pa=a(t=>t+Ba+hn()%Ba,"farAhead");function Ia(t,e){let n=D("juno1/client-\
batch",C(t.join(`
`))).slice(0,32);return[eo(`Group key ${ie(e)} digest "${n}"`,t[0]),...t.slice(1)]}a(Ia,"keyedTexts");
function Bf(t){let e=t.map(n=>D("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)n.push(
r+1<e.length?D("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(Bf,"rootOf");function _f(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(_f,"joinAll");function Ca(t,e,n,r){
let o=B(t.id),s=S(G(257,2),o),i=z(Tr()),c=r.map((h,l)=>S(s,z(n+BigInt(l)),i,G(ke(h),1),fe(C(h)))),u=S(
z(n),z(c.length)),f=S(G(is,1),o,u,B(Bf(c)));return _f([f,dt(t,ft,e,f),...c.map(fe)])}a(Ca,"signBatch");
function _a(t){let e=new Fe(t);return Ze(e),e.sized(524288)}a(_a,"firstCommand");async function Ma(t,e){
try{return{...await t.ask("/v1/batches",{batch:on(e)}),command:on(_a(e))}}catch(n){if(!(n instanceof
K)||n.status!==409)throw n;let r=ln(_a(e));if(!r)throw n;let o=new $e(`409: the gateway says that th\
e requests from ${r} on are used or too old, which cannot be verified: check that the batch is not i\
n the log before you send it again`);throw o.details=n.details,o}}a(Ma,"submitBatchOnce");var Nf="SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?";async function Pf(t,e){
let n=a(async({id:o})=>(await t.ask(`/v1/keys/${o}`)).client,"owner");if(e.length)return Promise.all(
e.map(n));let r=(await t.send("/v1/genesis")).headers.get("Juno-Signer");if(r)return new URLSearchParams(
r).getAll("client");throw new K("the gateway names no client that it signs as: open the ledger with \
a key")}a(Pf,"signerNames");async function Ua(t,e,n){let r=await t.retryRead(c=>Pf(c,e)),{rows:o}=await t.
run(Nf,[n,r.join(",")]),s=["status","code","message","value"].flatMap(c=>{let u=o.filter(([f])=>f===
c).map(([,f])=>f);return u.length?[[c,u.join(`
`)]]:[]}),i=o.filter(([c])=>c==="change").map(([,c,u,f])=>({item:c,before:u,after:f}));return{...Object.
fromEntries(s),changes:i}}a(Ua,"tryCommand");var Br=class{static{a(this,"Turns")}waiting=new Set;running=new Set;async take(e,n,r){let o={alone:e,
begin:a(()=>{},"begin")},s=new Promise(i=>o.begin=i);this.waiting.add(o),this.admit();try{return await n.
wait(s),await r()}finally{this.waiting.delete(o),this.running.delete(o),this.admit()}}admit(){for(let e of this.
waiting){let[n]=this.running;if(n&&(n.alone||e.alone||this.running.size===256))return;this.waiting.delete(
e),this.running.add(e),e.begin()}}};var If=64,Cf=256n,Mf=2048n,Uf=1024,yn=class t extends it{constructor(n,r,o,s){super();this.gateway=n;
this.key=r;this.hash=o;this.genesis=s}gateway;key;hash;genesis;static{a(this,"Ledger")}numbers={next:1n};rules=new Set;outcomes=[];turns=new Br;cosigners=[];static async open(n,r={}){
let o=new yr(new pr(n),r.token,new gt(r.timeout)),s=o.withLimit(o.limit.started()),{genesis:i}=await s.
get("/v1/genesis"),c=$(sn(i),Te),u=c.ledger,f=new t(o,r.key,u,c);if(d((r.ledger??u)===u,`${f.url} se\
rves ledger ${u}`),!r.key)return f;let h=await s.get(`/v1/keys/${r.key.id}`);return f.numbers.next=BigInt(
h.next_request),f}get url(){return this.gateway.addresses.current}withOptions(n){ze(n,["timeout","si\
gnal","cosigners"]);let{limit:r}=this.gateway,{timeout:o=r.timeout,signal:s=r.signal,cosigners:i}=n,
c=this.withLimit(new gt(o,s));if(i===void 0)return c;if(!this.key)throw new TypeError("cosigners nee\
d a ledger that is opened with a key");if(!i.every(f=>f?.id))throw new TypeError("a cosigner is a ke\
y from readKey");if(new Set([this.key,...i].map(f=>f.id)).size<=i.length||i.length>mn)throw new RangeError(
`want at most ${mn} different cosigners besides the sender`);return c.cosigners=[...i].sort((f,h)=>f.
id<h.id?-1:1),c}withLimit(n){let r=this.gateway.withLimit(n);return Object.assign(Object.create(Object.
getPrototypeOf(this)),this,{gateway:r})}started(){return this.withLimit(this.gateway.limit.started())}async skipUsedNumbers(n){
let{numbers:r}=this,o=await this.gateway.ask(`/v1/keys/${this.key.id}`),s=BigInt(o.highest_request??
o.next_request-1);s-r.next>=n&&(r.next=s+1n+hn()%Cf)}sign(n,r=Rn(n),o=0){let{key:s,cosigners:i}=this;
if(!s)throw new Error("a command has to be signed: open the ledger with a key");let c=S(z(this.numbers.
next++),z(o||Tr())),u=i.map(({id:m})=>B(m)),f=S(G(u.length?258:256,2),B(s.id),c),h=u.length?[z(0),z(
u.length),...u]:[],l=S(f,G(r,1),fe(C(n)),...h),p=i.map(m=>dt(m,ee,this.hash,l));return S(l,dt(s,ee,this.
hash,S(l,...p)),...p)}async submit(n,r){if(ts(n))return this.started().submitDeal(n,r);let{gateway:o}=this.
started(),s=a(h=>new Ge(n,h),"unknown"),i=a(()=>aa(o,this.hash,n),"taken"),c=n[0]===is?Ma:oa,f=await Zo(
a(()=>c(o,n,i),"attempt"),o.limit,s,r);return this.outcomes.push({...f})>Uf&&this.outcomes.shift(),f}async send(n,r){
let o=this.started(),s=a(()=>o.submit(o.sign(n),r),"attempt");return this.turns.take(!1,o.gateway.limit,
()=>o.renumbering(n,s))}async renumbering(n,r){for(let o=1;;o++){let s=o===1?Mf:0n;this.key&&await this.
skipUsedNumbers(s).catch(()=>{});try{return await r()}catch(i){if(!(i instanceof He||i instanceof $e&&
Sn(n))||o===If)throw i}}}sendBatch(n,r,o){let{numbers:s}=this,i=Ia(r,o??Rr()),c=i.length>=Na,u=a(async()=>{
let f=c?Pa(s.next):s.next,h=f+BigInt(i.length);c||(s.next=h);let l=await this.submit(Ca(n,this.hash,
f,i));return s.next<h&&(s.next=h),l},"attempt");return this.turns.take(c,this.gateway.limit,()=>this.
renumbering(i[0],u))}get dealer(){return new $r(this.gateway,this.genesis,this.key)}async propose(n,r){
ze(r,["cosigners","until"]);let o=this.started();return await o.requireRules([{needs:"a deal",rules:Xr}]),
o.dealer.propose(es(n),r)}async readDeal(n){return this.started().dealer.read(n)}async cosign(n,r){return this.
started().dealer.cosign(n,es(r))}async withdrawDeal(n){return this.send(this.dealer.withdrawal(n))}submitDeal(n,r){
let o=a(()=>this.submit(this.dealer.numbered(n,this.numbers.next++),r).catch(s=>{throw s instanceof K&&
s.status===409?new He(s.message):s}),"attempt");return this.turns.take(!1,this.gateway.limit,()=>this.
renumbering("",o))}async requireRules(n){let r=new Map(n.filter(o=>o.needs).map(o=>[o.rules,o.needs]));
for(let[o=Rs,s]of r)this.rules.has(o)||await $s(this.gateway,s,o)&&this.rules.add(o)}async write(n,r){
let o=r();return this.started().sendWrite(o,Ct(n,[o]))}async sendWrite(n,r){return await this.requireRules(
[n]),this.key?this.send(r?_n(n.text,r):n.text):this.haveSigned(n,r??Rr())}async haveSigned({method:n,
path:r,body:o},s){let{gateway:i}=this;i.addresses.urls.length>1&&await this.requireRules([{needs:"an\
 unsigned write through several gateways",rules:Ts}]);let c=a(u=>new Ge(new Uint8Array,u,s),"unknown");
return Zo(()=>i.ask(r,o,n,s),i.limit,c)}get dryRun(){return new Cn(async(n,r)=>{let[o,s]=[r(),this.started()];
if(Ct(n,[o]))throw new TypeError("a dry run takes no idempotencyKey");return await s.requireRules([o]),
Ua(s.gateway,this.key?[this.key,...this.cosigners]:[],o.text)})}async postAll(n,r={}){return this.started().
sendAll(zs(n),r,!0)}async applyAll(n,r={}){return this.started().sendAll(Ut(n),r,this.cosigners.length>
0)}async sendAll(n,r,o){st(r,[]);let s=Ct(r,n);if(!n.length)throw new RangeError("a batch has no ent\
ries");if(await this.requireRules(n),!this.key)return this.sendWrite(Ht(n),s);if(o&&Hn(n))return Vs(
await this.sendWrite(Ht(n),s),n.length);if(this.cosigners.length)throw new RangeError("a cosigned ba\
tch is one Group: at most 65,000 bytes, no groups");let i=n.map(c=>c.text);return this.sendBatch(this.
key,i,s)}async applyEach(n,r={}){st(r,[]);let[o,s]=[Ut(n),this.started()],i=Ct(r,o)??Rr();if(o.length>
io)throw new RangeError(`applyEach takes at most ${io} commands`);if(await s.requireRules(o),o.length&&
!this.key){let u={method:"POST",path:"/v1/batches/each",body:ao(o)};return(await s.haveSigned(u,i)).
outcomes}let c=[];try{if(o.length){let u=await s.send(_n("(now)",i));if(u.code==="E-IDEMPOTENCY")return o.
map(()=>u)}for(let[u,{text:f}]of o.entries())c.push(await s.send(_n(f,`${i} ${u}`)))}catch(u){throw!c.
length&&!(u instanceof Ge)?u:new Ge(new Uint8Array,u,i)}return c}async balance(n,r,o={}){ze(o,["at"]),
Ke(n,"account");let{gateway:s}=this.started(),i=await s.get("/v1/balances",{account:n,...o}),c=i.balances.
find(h=>h.currency===r);if(c)return c;let u=(await os(s,n,i.index)).rows[0][0];return await Sa(s,r,i.
index),{account:n,kind:u,currency:r,balance:"0",book_balance:"0",...{pending_debits:"0",pending_credits:"\
0",available:"0"}}}async balances(n,r={}){if(n==="")throw new RangeError("account is empty");n===void 0&&
arguments.length===1&&console.warn("juno: account is undefined, so these are the balances of all acc\
ounts");let{gateway:o}=this.started(),s=r.date===void 0?void 0:Mt(r.date),i=[];for(let c=r.at,u;;){let f=await o.
get("/v1/balances",{account:n,date:s,at:c,after:u});if(i.push(...f.balances),f.next===null)break;[c,
u]=[f.index,f.next]}return n&&!i.length&&!(await o.run(rs,[n])).rows.length&&console.warn(`juno: the\
re is no account ${JSON.stringify(n)}`),i}postings(n,r={}){return ze(r,["start","at"]),ss(this.gateway,
Ta,n,r)}openHolds(n,r={}){return ze(r,["at"]),ss(this.gateway,Ra,n,r)}async lookup(n,{client:r,at:o}={}){
try{let{entries:s}=await this.gateway.get("/v1/journal",{reference:n,client:r,at:o});return s.map(ji)}catch(s){
if(!(s instanceof K)||s.status!==409)throw s;let i=`409: ${JSON.stringify(n)} is a pending entry: se\
e lookupPending`;throw Object.assign(new Nt(i),{details:s.details})}}async lookupPending(n,{client:r,
at:o}={}){let s=this.started();await s.requireRules([{needs:"a pending entry"}]);let{entries:i}=await s.
gateway.get("/v1/pending",{reference:n,client:r,at:o});return i.map(({life:c,...u})=>({...u,tags:u.tags??
{},...jo(c)}))}async query(n,...r){return(await this.gateway.run(n,r)).rows}async rows(n,...r){let{columns:o,
rows:s}=await this.gateway.run(n,r),i=o.map(({name:u})=>u),c=i.find((u,f)=>i.indexOf(u)<f);if(c!==void 0)
throw new RangeError(`two columns are named ${JSON.stringify(c)}: rename one with AS`);return s.map(
u=>Object.fromEntries(i.map((f,h)=>[f,u[h]])))}async queryReceipt(n,...r){let o=typeof n!="string"&&
n.limited===!0,s=an(n,r);return this.gateway.retryRead(i=>$a(i,this.hash,s,o))}async receipt(n){let r=this.
outcomes.filter(o=>Number(o.index)===Number(n));return(await this.agreeingReceipt(n,r)).text}agreeingReceipt(n,r){
return this.gateway.retryRead(async o=>{let s=await mt(o,this.hash,n);for(let i of r)await ia(o,this.
hash,s.r,i);return s})}async prove(n,r=[],o){if(!n.command)throw new RangeError("the gateway signed \
this command: verify its receipt instead");let{text:s,r:i}=await this.agreeingReceipt(n.index,[n]),c=et(
s,this.hash,r,o);if(!i.result)throw new Qe("the receipt holds no result",c);return c}follow(n=1,{journal:r,
pending:o}={}){if(r!==void 0&&r!=="all")throw new TypeError('journal: want "all"');if(o!==void 0&&o!==
"all")throw new TypeError('pending: want "all"');return Oa(this.gateway,this.hash,n,!!(r??o),!!o)}async proveEntry(n,r=[],o){
let{text:s,r:i}=await this.agreeingReceipt(n.index,[]),c=Q(i.before,i.entry.index,i.entry)===n.hash;
return d(c,`entry ${n.index} of the feed is not the ledger's`),et(s,this.hash,r,o)}};function Hf(t,e){if(!globalThis.process?.getBuiltinModule)throw new Error("Scratch needs Node 20.16 \
or later");let n=process.getBuiltinModule("node:child_process").spawn(t,e),{createInterface:r}=process.
getBuiltinModule("node:readline"),o=r({input:n.stdout})[Symbol.asyncIterator](),s="",i=a(u=>s=(s+u).
slice(-2e3),"note");n.on("error",i),n.stdin.on("error",i),n.stderr.on("data",i);let c=new Promise(u=>n.
on("close",u));return{send:a(u=>{n.stdin.write(u+`
`)},"send"),async reply(){let{done:u,value:f}=await o.next();if(!u)return JSON.parse(f);throw await c,
new Error(`the scratch ledger has stopped: ${s}`)},async stop(){n.stdin.end(),await c}}}a(Hf,"spawnG\
ateway");var as=class t{constructor(e,n,r){this.gateway=e;this.clients=n;this.newest=r}gateway;clients;newest;static{
a(this,"Scratch")}static async start(e=["operator"],{program:n="juno"}={}){if(!Array.isArray(e)||!e.
length)throw new TypeError("want a list of clients");let r=["gateway","--scratch",e.join(","),"--sig\
n-as",e[0]],o=Hf(n,r);return new t(o,e,await o.reply())}get url(){return this.newest.url}get now(){return new Date(
this.newest.time)}key(e){if(!this.clients.includes(e))throw new RangeError(`there is no client ${e}:\
 want one of ${this.clients.join(", ")}`);let{readFileSync:n}=process.getBuiltinModule("node:fs");return ko(
n(`${this.newest.directory}/keys/${e}.key`,"utf8"))}async ledger(e){return yn.open(this.url,{key:this.
key(e)})}async advance(e){this.gateway.send(`advance ${Tn(e)}`),this.newest=await this.gateway.reply()}close(){
return this.gateway.stop()}};export{Un as Batch,yn as Ledger,Me as Newer,$e as NumberTooOld,He as NumberUsed,Nt as PendingReference,
K as Problem,V as Refused,as as Scratch,he as Unavailable,Ge as Unknown,Qe as UnprovenResult,$u as credit,
ku as debit,sr as formats,Tt as goodSignature,Wo as isQueryReceipt,ke as languageOf,ko as readKey,et as verify,
Eu as verifyExport,fn as verifyQuery,Se as visible,$ as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
