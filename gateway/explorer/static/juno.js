// Built of src by: npm run build
var zo=Object.defineProperty;var a=(t,e)=>zo(t,"name",{value:e,configurable:!0});var va=(t,e)=>{for(var n in e)zo(t,n,{get:e[n],enumerable:!0})};var Ea=a(t=>t/2**32|0,"fromNumH"),Oa=a(t=>t>>>0,"fromNumL");function Wo(t,e,n,r){let o=Ea(n),s=Oa(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(Wo,"setU64FromNum");function cn(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(cn,"isBytes");var un=a(t=>t?`"${t}" `:"","at\
itle");function Ie(t,e=""){if(typeof t!="number")throw new TypeError(un(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(un(e)+"expected integer >= 0, got "+t);return t}
a(Ie,"anumber");function Yo(t,e=""){if(typeof t!="boolean")throw new TypeError(un(e)+"expected boolean, got type="+typeof t);
return t}a(Yo,"abool");function Te(t,e,n=""){if(cn(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ie(e,"length");let r=cn(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=un(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Te,"abytes");function xr(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(xr,"aexists");function Zo(t,e){Te(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(Zo,"aoutput");function fn(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(fn,"clean");function br(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(br,"createView");var Xo=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Aa=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function U(t){if(Te(t),Xo)return t.toHex();
let e=[],n="";for(let r of t)e.push(Aa[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(U,"bytesToHex");function Vo(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(Vo,"asciiToBase16");function Ue(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(Xo)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Vo(t.charCodeAt(s)),c=Vo(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Ue,"hexToBytes");function I(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Te(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(I,"concatBytes");function vr(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||u.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>e?t(d,l):n(d,d.
length),"oneShot"),t))}a(vr,"_wrapShortHash");function Ra(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(Ra,"_initHasher");function Er(t,e){return Ra(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(Er,"_createHasher");function Jo(t=32){Ie(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(Jo,"rando\
mBytes");var Or=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var Et=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ie(e,"blockLen"),Ie(n,"outputLen"),Ie(r,"padOffset"),Yo(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=br(this.buffer)}update(e){xr(this),Te(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=br(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){xr(this),Zo(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),Wo(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<u;d++,l+=4){
let p=f[d];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function Ar(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(Ar,"_primeRoots");var Rr=Ar(
new Uint32Array(8),Math.sqrt,-1516613119);var Tr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Qo=Ar(new Int32Array(64),Math.cbrt,-366505483),dn=new Int32Array(new ArrayBuffer(64)),Sr=!1;function ns(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(ns,"setBig32");var Ta=new Int32Array(8);function rs(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],d=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
y=e[m];if(p>=16){let R=e[m+1&15],x=e[m+14&15];y=(y+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[m+9&15]+
((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,e[m]=y}d=((f+Qo[p]|0)+y|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let g=p+1&15,w=e[g];if(p>=16){let R=e[g+1&15],x=e[g+14&15];w=
(w+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[g+9&15]+((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,e[g]=
w}d=((f+Qo[p+1]|0)+w|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(rs,"sha256Compress");function Sa(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let m=c+f;o[f>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=f>>>
2;m<16;m++)o[m]=0;let d=0,l=24;for(;f<u;f++,l-=8)d|=t[c+f]<<l;e>=c&&u<64&&(o[f>>>2]=d|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),rs(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)ns(i,c,s[c>>>2]);
return i}a(Sa,"sha256OneShotCore");function ka(t,e,n,r){let o=!Sr,s=o?dn:new Int32Array(16),i=o?Ta:new Int32Array(
8);o&&(Sr=!0);try{return Sa(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(Sr=!1)}}a(ka,"sha256HashOneShot");function $a(t,e){let n=t.outputLen;return vr(t,119,(r,o)=>ka(
r,o,e,n))}a($a,"sha256Wrap");var $r=class extends Et{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)dn[r]=e.getInt32(
n,!1);rs(this.S,dn)}roundClean(){for(let e=0;e<16;e++)dn[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},Br=class extends $r{static{a(this,"_SHA256")}constructor(){
super(32,Rr)}};var es=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),d;
do d=f,f=(n*d+u/(d*d))/r;while(f<d);t[i++]=Number(d/o),t[i++]=Number(d%o)}return t})(),hn=new Uint32Array(
16),ln=new Uint32Array(16),Ba=new Int32Array(16),kr=!1;function os(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,d=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,y=t[11]|0,g=t[12]|0,w=t[13]|
0,R=t[14]|0,x=t[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let A=e[E+1&15],k=n[E+1&15],M=e[E+14&
15],j=n[E+14&15],ee=A>>>1^k<<31^A>>>8^k<<24^A>>>7,se=A<<31^k>>>1^A<<24^k>>>8^A<<25^k>>>7,ae=M>>>19^j<<
13^M<<3^j>>>29^M>>>6,he=M<<13^j>>>19^M>>>29^j<<3^M<<26^j>>>6,le=n[E+9&15]+n[E]+(se>>>0)+(he>>>0);e[E]=
e[E+9&15]+e[E]+ee+ae+(le/2**32|0),n[E]=le}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,T=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,C=(x>>>0)+es[2*O+1]+n[E]+((w^p&(y^w))>>>0)+(T>>>0),q=R+es[2*O]+e[E]+(g^l&(m^
g))+b,N=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,P=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),D=o&
i^u&(o^i);R=g,x=w,g=m,w=y,m=l,y=p;let B=(d>>>0)+C;l=f+q+(B/2**32|0)|0,p=B|0,f=c,d=u,c=s,u=i,s=r,i=o;
let S=C+(P>>>0)+(D>>>0);r=q+N+F+(S/2**32|0)|0,o=S|0}let v=(t[1]>>>0)+(o>>>0);t[0]+=r+(v/2**32|0),t[1]=
v,v=(t[3]>>>0)+(i>>>0),t[2]+=s+(v/2**32|0),t[3]=v,v=(t[5]>>>0)+(u>>>0),t[4]+=c+(v/2**32|0),t[5]=v,v=
(t[7]>>>0)+(d>>>0),t[6]+=f+(v/2**32|0),t[7]=v,v=(t[9]>>>0)+(p>>>0),t[8]+=l+(v/2**32|0),t[9]=v,v=(t[11]>>>
0)+(y>>>0),t[10]+=m+(v/2**32|0),t[11]=v,v=(t[13]>>>0)+(w>>>0),t[12]+=g+(v/2**32|0),t[13]=v,v=(t[15]>>>
0)+(x>>>0),t[14]+=R+(v/2**32|0),t[15]=v}a(os,"sha512Compress");function ts(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(ts,"sha512PaddedWord");function _a(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let d=0;d<16;d++)s[d]=ts(t,e,f+d*8),i[d]=ts(t,e,f+d*8+4);f+128===c&&(i[15]=e*8),os(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)ns(u,f,o[f>>>2]);return u}a(_a,"sha512OneShotCore");function Na(t,e,n,r){let o=!kr,
s=o?Ba:new Int32Array(16),i=o?hn:new Uint32Array(16),c=o?ln:new Uint32Array(16);o&&(kr=!0);try{return _a(
t,e,n,r,s,i,c)}finally{fn(s,i,c),o&&(kr=!1)}}a(Na,"sha512HashOneShot");function Ia(t,e){let n=t.outputLen;
return vr(t,239,(r,o)=>Na(r,o,e,n))}a(Ia,"sha512Wrap");var _r=class extends Et{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)hn[r]=e.getUint32(n),ln[r]=e.getUint32(n+4);os(this.S,hn,ln)}roundClean(){fn(hn,ln)}destroy(){this.
destroyed=!0,fn(this.buffer,this.S)}},Nr=class extends _r{static{a(this,"_SHA512")}constructor(){super(
64,Tr)}};var Ot=$a(Er(()=>new Br,Or(1)),Rr);var Ir=Ia(Er(()=>new Nr,Or(3)),Tr);var Y=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&Se(e),n)}},Pe=class extends Y{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function yt(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Pe(
`the format "${t}"`)}a(yt,"refuseNewerFormat");var Pa=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
ss="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",Ca=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
Ma=new RegExp(`[A-Za-z${ss}]+|[^${Pa}]`,"g"),Ha=new RegExp(`^[${ss}]+$`);function Se(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(Ma,n=>Ha.test(n)&&Ca.test(
n)?n:n.replace(/[^ -~]/g,e))}a(Se,"visible");function h(t,e){if(!t)throw new Y(e)}a(h,"want");function _(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return h(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),Ue(t)}a(_,"unhex");var H=a(t=>new TextEncoder().encode(t),"utf8"),ja=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function Pr(t){try{return ja.decode(t)}catch{throw new Y("a text th\
at is not UTF-8")}}a(Pr,"fromUTF8");function L(t,...e){let n=e.map(r=>typeof r=="string"?Ue(r):r);return U(
Ot(I(H(t),...n)))}a(L,"hash");function G(t,e){return Ue(BigInt(t).toString(16).padStart(2*e,"0"))}a(
G,"fixed");function te(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(te,"uvarint");var ge=a(t=>I(te(t.length),t),"sized"),ue=2n**64n-1n,At=2n**63n-
1n,ce=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),qe=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return h(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return U(this.bytes(e))}u64(e=ue){
let n=BigInt("0x"+this.hex(8));return h(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return h(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Pe(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=ue){let n=0n;for(let r=0n;;r+=
7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(
n<=e,`${n} at ${this.at}, at most ${e}`),h(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return Pr(this.sized(e))}line(){
let e=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return h(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function $(t,e){let n=new qe(t),r=e(n);return h(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a($,"whole");function pn(t){let e=t.map(n=>U(H(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(pn,"ascend");var Ua=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var is=a((t,e)=>e?is(e,t%e):t,"gcd");function Ce(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&Ua.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",is(i,c)];[i,c]=[i/f,c/f];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return u+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${u}${i}%${c}`}a(Ce,
"amountText");var qa=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Cr={day:86400,hour:3600,minute:60,second:1};function La(t){let[,e,n,r="",o="+00",s="00"]=qa.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(La,"parseTime");function gn(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?La(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(gn,"untilText");function mn(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Cr[e[2]];if(n===0||n>36500*Cr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Cr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(mn,"durationText");var nt="##CODE",Da=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Hr=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
Fa=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function Le(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(nt);if(Hr.test(e)&&(!n||as(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&as(e,!0))return 2;if(Da.
test(e))return 0;let r=[...e.matchAll(Fa)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(Le,"languageOf");var Ga=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
Ka=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function yn(t){let e=Le(t),[n,r]=[t.indexOf(nt),t.lastIndexOf(nt)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+nt.length));if(e===1&&!o&&za(t.slice(0,n))||(e!==1||r>n)&&Wa(t.slice(r+nt.length)))throw new TypeError(
`the text has two readings: ${nt} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(yn,"onlyLanguageOf");function za(t){let e=Ga.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=Mr(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!Mr(t,1/0).closed}a(za,"opensC\
ode");function Wa(t){let e=Ka.exec(t);return e!==null&&(!e[1]||Mr(t,-1/0).closed)}a(Wa,"isWhole");function Mr(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Mr,"o\
penAtEnd");function as(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(nt,s))return!1}}return!r&&n===0}a(as,"marksAr\
eText");var Va=/^[ \t\r\n]*(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
wn=a(t=>Va.test(t)&&Le(t)===3,"isIdempotent");var z=class extends Error{static{a(this,"Problem")}status=0;details={};retryAfter=0},xe=class extends z{static{
a(this,"Unavailable")}},De=class extends z{static{a(this,"NumberUsed")}status=409},ke=class extends z{static{
a(this,"NumberTooOld")}status=409},Rt=class extends z{static{a(this,"PendingReference")}status=409},
Fe=class extends Error{constructor(n,r,o){let i=`call again with the same reference, or if it has no\
ne, ${o?`repeat the call with the idempotency key ${JSON.stringify(o)}`:"submit the same payload aga\
in"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}};function cs(t,e){let n=[408,429].includes(t)||t>=500?xe:z,r=new n(`${t}: ${e}`);
r.status=t;try{r.details={...JSON.parse(e)}}catch{}return r}a(cs,"problemOf");function Tt(t,e,n){return Object.
assign(new z(`${t}: ${n}`),{status:t,details:{title:n,code:e}})}a(Tt,"codedProblem");function St(t){
return t instanceof DOMException&&t.name==="TimeoutError"||t instanceof TypeError||t instanceof xe}a(
St,"isLost");var us=3,fs=4,jr=5,Ya=5;async function ds(t){let e=[];try{({rows:e}=await t.run("SELECT value FROM s\
ettings WHERE name = 'rules_version'",[]))}catch(n){if(!(n instanceof z)||n.status!==400)return}return Number(
e?.[0]?.[0]??0)}a(ds,"rulesOf");async function hs(t,e){let n=await ds(t);if(n&&n>Ya)throw new Pe(`en\
try ${e} cannot be checked: rules version ${n}`)}a(hs,"refuseNewerRules");async function ls(t,e,n){let r=await ds(
t);if(r===void 0||r>=n)return r!==void 0;throw Tt(422,"E-LANG",`${e} needs rules version ${n}: run j\
uno upgrade`)}a(ls,"requireRules");var kt="[A-Z][A-Z0-9]{0,31}",bn="asset|liability|equity|income|expense",vn="open|blocked|frozen|clos\
ed",Za={'"':'\\"',"\\":"\\\\","\n":"\\n"};function fe(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>Za[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(fe,"quote");var Ur=a(t=>t.startsWith("Group")&&Le(t)===3,"isGroup"),qr=a(t=>Le(t)===3?t:`Do ${fe(
t)}`,"asStatement");function Lr(t,e){return Ur(e)?t+e.slice(5):`${t} { ${qr(e)} }`}a(Lr,"inGroup");var En=a(
(t,e)=>Lr(`Group key ${fe(e)}`,t),"withKey");function rt(t,e){if(Object.prototype.toString.call(t)!==
"[object Object]")throw new TypeError(`want an object of options, not ${t}`);for(let n of Object.keys(
t))if(!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(rt,"checkNames");var ot=a((t,e)=>rt(
t,[...e,"idempotencyKey"]),"checkOptions");function $t(t,e){let n=t.idempotencyKey,r="an idempotency\
 key: 1 to 200 visible ASCII characters";if(n!==void 0)return me(n,"[!-~]{1,200}",r);let o=e.find(i=>i.
paysAgain&&(i.unsetReference||"idempotencyKey"in t));if(!o)return;let s=o.unsetReference?"reference":
"idempotencyKey";console.warn(`juno: ${s} is undefined, so a retry would pay again: set it, or leave\
 it out`)}a($t,"keyOf");var ps=256;function Ge(t,e){let n=fe(t);if(t==="")throw new RangeError(`${e}\
 is empty`);if(H(t).length>ps)throw new RangeError(`${e} has more than ${ps} bytes`);if(/\p{Cc}/u.test(
t))throw new RangeError(`${e} has a control character`);return n}a(Ge,"quoteName");function me(t,e,n){
if(typeof t=="string"&&new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(
0,80)}" is not ${n}`)}a(me,"bareWord");function Bt(t){if(me(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date\
 such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`there is no\
 day ${t}`)}a(Bt,"dateText");function gs(t){if(Object.prototype.toString.call(t)!=="[object Object]")
throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>U(H(e))<
U(H(n))?-1:1)}a(gs,"sorted");var Me=class{static{a(this,"Clauses")}words;body={};needs;rules;constructor(e,n,r){
this.words=[e],ot(n,r)}write(e,n){let{words:r,body:o,needs:s,rules:i}=this;return{text:r.join(" "),method:e,
path:n,body:o,needs:s,rules:i}}payment(e,n){let r=n.reference===void 0&&n.id===void 0,o="reference"in
n&&n.reference===void 0;return{...this.write("POST",e),paysAgain:r,unsetReference:o}}force(e){this.flag(
"force","force",e),e&&([this.needs,this.rules]=["force",jr])}reversal(e,n,r){let[o,s]=[typeof n=="ob\
ject",r.of!==void 0];if(o&&s)throw new TypeError("a payment id names an entry without of");(o||s)&&([
this.needs,this.rules]=["Reverse with of or a payment id",jr]),typeof n=="object"?(rt(n,["paymentId"]),
this.name("id","payment_id",n.paymentId)):this.name("",e,n),this.amendment(r)}name(e,n,r){this.words.
push(`${e} ${Ge(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&(this.words.push(e,me(n,
r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Ce(e);return this.words.push(r,me(n,kt,"a currenc\
y such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(e,n,r);let o={};
for(let[s,i]of gs(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[n,r]of gs(
e))this.words.push("tag",Ge(n,"the key of a tag"),fe(r)),this.body.tags={...e}}header({id:e,reference:n,
date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("ref","reference",n),
r!==void 0&&this.words.push("date",this.body.date=Bt(r)),o!==void 0&&o!==""&&this.words.push("memo",
fe(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("an entry has no po\
stings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.push(`${this.
words.pop()},`),this.words.push(me(r,"debit|credit","debit or credit")),this.words.push(Ge(n,"accoun\
t"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(`${c}\
: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",gn(e)),n!==void 0&&this.
words.push("for",this.body.for=mn(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),this.header(e)}part({amount:e,currency:n,postings:r}){if(e===void 0&&n===void 0)return r!==
void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||r!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let o=this.money(e,n);if(o[0]===
"-")throw new RangeError(`${o}: the amount has no sign`);return Object.assign(this.body,{amount:o,currency:n}),
!0}currencies(e){if(e===void 0)return;if(this.needs="the setting currencies",e==="any")return this.choice(
"currencies",e,"any");if(!Array.isArray(e)||!e.length||new Set(e).size<e.length)throw new RangeError(
'currencies: want "any", or a list of one or more different currencies');let n=e.map(r=>me(r,kt,"a c\
urrency such as USD")).sort();this.words.push("currencies",n.join(", ")),this.body.currencies=n}settings({
kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.choice("kind",e,bn),this.limit("floor",n,"none|0"),
this.limit("ceiling",r,"none"),this.currencies(o),this.tags(s)}},On=["id","reference","date","memo",
"tags"],ms=["kind","floor","ceiling","currencies","tags"],Dr=["of","reference","memo"],xn=["amount",
"currency","postings"],ys=["until","duration"];function An(t,e){let n=new Me("Post",e,[...On,"force"]);
return n.header(e),n.force(e.force),n.postings(t),n.payment("/v1/journal",e)}a(An,"post");function Fr(t){
let e=!wn(t);return{text:t,method:"POST",path:"/v1/commands",body:{text:t},paysAgain:e}}a(Fr,"comman\
d");function ws(t,e){let n=new Me("Reverse",e,[...On,"of"]);return n.reversal("reverses",t,e),n.write(
"POST","/v1/journal/reversals")}a(ws,"reverse");function Rn(t,e,n,r){let o=new Me(t,n,r);return o.name(
"","entry",e),o.needs=t,o}a(Rn,"about");function xs(t,e){let n=new Me("Reverse",e,[...On,...xn,"of"]);
if(n.needs="reversing a part of an entry",n.reversal("entry",t,e),!n.part(e))throw new RangeError("a\
 refund has an amount or postings; reverse takes back all");return n.payment("/v1/journal/refunds",e)}
a(xs,"refund");function bs(t,e,n,r){let o=Rn("Tag",t,r,Dr);return o.name("","key",e),o.word(fe(o.body.
value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(bs,"tag");function vs(t,e){if(e?.reference===
void 0)throw new RangeError("a pending entry needs a reference");let n=["reference","memo","tags",...ys,
"holder","scheduled"],r=new Me("Post",e,n);if(r.needs="a pending entry",r.header(e),r.word("pending"),
!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs until or duration");return e.
holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture","scheduled",e.scheduled),r.
postings(t),r.write("POST","/v1/pending")}a(vs,"postPending");function Es(t,e){let n=Rn("Capture",t,
e,[...On,...xn,"of","keep","force"]);n.amendment(e);let r=!n.part(e),o=xn.find(i=>i in e);if(r&&o)throw new TypeError(
`${o} is undefined: set it, or leave it out to capture everything`);if(r&&e.keep)throw new RangeError(
"keep needs an amount or postings: without them nothing is left");n.flag("keep","keep",e.keep),n.force(
e.force);let s="/v1/pending/captures";return e.keep||e.force?n.payment(s,e):n.write("POST",s)}a(Es,"\
capture");function Os(t,e){let n=Rn("Adjust",t,e,[...Dr,...xn,...ys]);n.amendment(e);let r=n.part(e);
if(!n.deadline(e)&&!r)throw new RangeError("adjust needs an amount, postings or a deadline");return n.
write("POST","/v1/pending/adjustments")}a(Os,"adjust");function As(t,e){let n=Rn("Void",t,e,Dr);return n.
amendment(e),n.write("POST","/v1/pending/voids")}a(As,"voidEntry");function Rs(t,e){let n=new Me("Op\
en",e,[...ms,"owner"]);return n.name("","name",t),e.owner!==void 0&&n.name("owner","owner",e.owner),
n.settings(e),n.write("POST","/v1/accounts")}a(Rs,"openAccount");function Ts(t,e){let n=`SetAccount ${Ge(
t,"name")}`,r=new Me(n,e,[...ms,"status"]);if(r.choice("status",e.status,vn),e.status==="blocked"&&(r.
needs="the status blocked"),r.settings(e),!Object.keys(r.body).length)throw new RangeError("no setti\
ng to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(t)}`);return t!=="."&&t!==".\
."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(Ts,"setAccount");var Xa=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,Ja=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
Qa=["id","ref","date","memo","kind","owner","status","of","holder","until"],ec={"\n":"\\n","#":"\\u{2\
3}"},Gr=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),Kr=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return Xa.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(Gr(r)){let o=this.value(
r),s=Qa.includes(e.at(-1))&&e.at(-2)!=="Reverse";if(o===null&&s){e.pop(),n.pop();continue}e.push(tc(
n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(r))e.push(r==="run"?`run ${this.
program()}`:r);else throw new RangeError(`syntax error near ${r.slice(0,80)}; a parameter is ?`);n.push(
Gr(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(o)?"":" ")+o)}program(){if(this.peek()!==
"("){let r=this.argument();if(r[0]!=="(")throw new RangeError("want a call such as module.function!(\
?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,index:o}of e.matchAll(Ja))if(n+=+(r===
"(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);throw new RangeError("a parenthesis \
is not closed")}argument(){let e=this.take();if(Gr(e))return nc(this.value(e));if(/^-?\d/.test(e))return Ce(
e);if(me(e,"[A-Za-z_][\\w.!?>-]*","a function, a number, a 'text' or a parameter ?"),this.peek()!=="\
(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().replace("null","none"):e;this.take();let n=[
e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==",")throw new RangeError(`want a comma or )\
 after an argument of ${e}`);n.push(this.argument())}return this.take(),`(${n.join(" ")})`}};function ks(t,e){
let n=new Kr(t,[...e]),r=Hr.test(n.peek())?n.journal():n.program();if(n.peek())throw new RangeError(
`syntax error near ${n.peek().slice(0,80)}`);if(n.args.length)throw new RangeError("there are more a\
rguments than parameters; none is inside (\u2026) or quotes");return r}a(ks,"bindCommand");function zr(t){
if(Number.isSafeInteger(t))return String(t);let e=typeof t=="object"&&t&&"type"in t&&t.type==="amoun\
t";return Ce(e?t.value:t)}a(zr,"numberText");function tc(t,e){let n=a(o=>new RegExp(`(^| )(${o.source}\
)$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?Bt(r):n(/until/)?fe(gn(r)):n(/kind/)?
me(r,bn,`one of ${bn}`):n(/status/)?me(r,vn,`one of ${vn}`):n(/floor|ceiling|batch|SetQuota \?/)&&e===
"none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?zr(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?me(r,
kt,"a currency such as USD"):n(/floor|ceiling|batch|version|since|amount|for|(SetQuota|debit|credit) \?/)?
zr(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?me(r,kt,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?me(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):fe(r)}a(tc,"fieldTe\
xt");function nc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${U(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?zr(t):(fe(t),`"${t.replace(/["\\\n#]/g,
e=>ec[e]??`\\${e}`)}"`)}a(nc,"programText");var st=class{static{a(this,"Commands")}post(e,n={}){return this.write(n,()=>An(e,n))}call(e,...n){let r=typeof e==
"string"?{text:e}:e;return this.write(r,()=>(ot(r,["text"]),Fr(ks(r.text,n))))}command(e,n={}){return this.
write(n,()=>(ot(n,[]),fe(e),Fr(yn(e)===3?e.trimStart():e)))}reverse(e,n={}){return this.write(n,()=>ws(
e,n))}refund(e,n){return this.write(n,()=>xs(e,n))}tag(e,n,r,o={}){return this.write(o,()=>bs(e,n,r,
o))}postPending(e,n){return this.write(n,()=>vs(e,n))}capture(e,n={}){return this.write(n,()=>Es(e,n))}adjust(e,n){
return this.write(n,()=>Os(e,n))}void(e,n={}){return this.write(n,()=>As(e,n))}openAccount(e,n={}){return this.
write(n,()=>Rs(e,n))}setAccount(e,n){return this.write(n,()=>Ts(e,n))}},Tn=class extends st{constructor(n){
super();this.write=n}write;static{a(this,"ForwardedCommands")}};var $s=11e4,Wr=1e4,rc=15<<20,oc=65e3;function sc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return An(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(sc,"entryWrite");var Sn=class{static{a(this,"WriteList")}all=[];size=0;add(e){let n=this.size+H(
e.text).length;if(this.all.length===$s||n>rc)throw new RangeError(`a batch holds at most ${$s} entri\
es, 15 MiB of text`);this.all.push(e),this.size=n}},kn=class extends st{static{a(this,"Batch")}list=new Sn;get length(){
return this.list.all.length}write(e,n){let r=n();if("idempotencyKey"in e)throw new TypeError("only t\
he batch has an idempotencyKey");this.list.add(r)}};function Vr(t){if(!(t instanceof kn))throw new TypeError(
"want a Batch");return[...t.list.all]}a(Vr,"writesOf");function Bs(t){let e=new Sn;for(let[n,r]of t.
entries())e.add(sc(r,n));return e.all}a(Bs,"entryWrites");var _s=a(t=>t.map(e=>qr(e.text)).join("; "),
"statements"),Ns=a(t=>!t.some(e=>Ur(e.text))&&H(_s(t)).length<=oc,"fitsGroup"),Yr=a(t=>({entries:t.map(
e=>e.path==="/v1/journal"?e.body:{type:"command",text:e.text})}),"batchBody");function Zr(t){return{
text:`Group { ${_s(t)} }`,method:"POST",path:"/v1/batches",body:Yr(t)}}a(Zr,"batchWrite");function Is(t,e){
let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refuse\
d"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(Is,"nameRefusedEntry");var ic=ArrayBuffer,X=Uint8Array,$n=Uint16Array,ac=Int16Array;var Bn=Int32Array,Xr=a(function(t,e,n){if(X.prototype.slice)return X.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new X(n-e);return r.set(t.subarray(e,n)),
r},"slc"),Nt=a(function(t,e,n,r){if(X.prototype.fill)return X.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),cc=a(function(t,e,n,r){
if(X.prototype.copyWithin)return X.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var uc=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],W=a(function(t,e,n){var r=new Error(e||uc[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,W),!n)throw r;return r},"err"),Ps=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),fc=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),dc=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&W(0);var u=6-o,f=i==3?4:i,d=Ps(t,u,f);u+=f;var l=c?1<<
c:o,p=Ps(t,u,l)+(c==1&&256),m=p;if(!o){var y=1<<10+(t[5]>>3);m=y+(y>>3)*(t[5]&7)}m>2145386496&&W(1);
var g=new X((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d,w:e&&e!=1?e:g.subarray(
12),e:m,o:new Bn(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return fc(
t,4)+8;W(0)},"rzfh"),it=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),It=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&W(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,d=s,l=new ic(512+(s<<2)),p=new ac(
l,0,256),m=new $n(l,0,256),y=new $n(l,512,s),g=512+(s<<1),w=new X(l,g,s),R=new X(l,g+s);c<255&&i>0;){
var x=it(i+1),v=r>>3,O=(1<<x+1)-1,E=(t[v]|t[v+1]<<8|t[v+2]<<16)>>(r&7)&O,b=(1<<x)-1,T=O-i-1,C=E&b;if(C<
T?(r+=x,E=C):(r+=x+1,E>b&&(E-=T)),p[++c]=--E,E==-1?(i+=E,w[--d]=c):i-=E,!E)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&W(0);for(var N=0,P=(s>>1)+(s>>3)+3,F=s-1,D=0;D<=c;++D){
var B=p[D];if(B<1){m[D]=-B;continue}for(f=0;f<B;++f){w[N]=D;do N=N+P&F;while(N>=d)}}for(N&&W(0),f=0;f<
s;++f){var S=m[w[f]]++,A=R[f]=o-it(S);y[f]=(S<<A)-s}return[r+7>>3,{b:o,s:w,n:R,t:y}]},"rfse"),hc=a(function(t,e){
var n=0,r=-1,o=new X(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new $n(o.buffer,268);if(s<
128){var f=It(t,e+1,6),d=f[0],l=f[1];e+=s;var p=d<<3,m=t[e];m||W(0);for(var y=0,g=0,w=l.b,R=w,x=(++e<<
3)-8+it(m);x-=w,!(x<p);){var v=x>>3;if(y+=(t[v]|t[v+1]<<8)>>(x&7)&(1<<w)-1,i[++r]=l.s[y],x-=R,x<p)break;
v=x>>3,g+=(t[v]|t[v+1]<<8)>>(x&7)&(1<<R)-1,i[++r]=l.s[g],w=l.n[y],y=l.t[y],R=l.n[g],g=l.t[g]}++r>255&&
W(0)}else{for(r=s-127;n<r;n+=2){var O=t[++e];i[n]=O>>4,i[n+1]=O&15}++e}var E=0;for(n=0;n<r;++n){var b=i[n];
b>11&&W(0),E+=b&&1<<b-1}var T=it(E)+1,C=1<<T,q=C-E;for(q&q-1&&W(0),i[r++]=it(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&T+1-b]}var N=new X(C<<1),P=N.subarray(0,C),F=N.subarray(C);for(u[T]=0,n=T;n>0;--n){var D=u[n];
Nt(F,n,D,u[n-1]=D+c[n]*(1<<T-n))}for(u[0]!=C&&W(0),n=0;n<r;++n){var B=i[n];if(B){var S=u[B];Nt(P,n,S,
u[B]=S+(1<<T-B))}}return[e,{n:F,b:T,s:P}]},"rhu"),lc=It(new X([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],pc=It(new X([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],gc=It(new X([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Ms=a(function(t,e){for(var n=t.length,r=new Bn(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),Jr=new X(
new Bn([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),mc=Ms(Jr,0),Qr=new X(
new Bn([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),yc=Ms(Qr,3),
_t=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||W(0);for(var u=0,f=n.
b,d=(r<<3)-8+it(s)-f,l=-1;d>c&&l<o;){var p=d>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(d&7);u=(u<<f|m)&i,e[++l]=
n.s[u],d-=f=n.n[u]}(d!=c||l+1!=o)&&W(0)},"dhu"),wc=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;_t(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),_t(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),_t(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),_t(t.subarray(r),e.subarray(c),n)},"dhu4"),
xc=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(Nt(n,t[o],e.y,e.y+=c),n):Nt(new X(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):Xr(t,o,u);if(i==2){var f=t[o],d=f&3,l=f>>
2&3,p=f>>4,m=0,y=0;d<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=f>>3:(y=l,l<2?(p|=(t[++o]&63)<<4,m=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,m=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new X(e.m),w=g.length-p;if(d==0)g.
set(t.subarray(o,o+=p),w);else if(d==1)Nt(g,t[o++],w);else{var R=e.h;if(d==2){var x=hc(t,o);m+=o-(o=
x[0]),e.h=R=x[1]}else R||W(0);(y?wc:_t)(t.subarray(o,o+=m),g.subarray(w),R)}var v=t[o++];if(v){v==255?
v=(t[o++]|t[o++]<<8)+32512:v>127&&(v=v-128<<8|t[o++]);var O=t[o++];O&3&&W(0);for(var E=[pc,gc,lc],b=2;b>
-1;--b){var T=O>>(b<<1)+2&3;if(T==1){var C=new X([0,0,t[o++]]);E[b]={s:C.subarray(2,3),n:C.subarray(
0,1),t:new $n(C.buffer,0,1),b:0}}else T==2?(r=It(t,o,9-(b&1)),o=r[0],E[b]=r[1]):T==3&&(e.t||W(0),E[b]=
e.t[b])}var q=e.t=E,N=q[0],P=q[1],F=q[2],D=t[u-1];D||W(0);var B=(u<<3)-8+it(D)-F.b,S=B>>3,A=0,k=(t[S]|
t[S+1]<<8)>>(B&7)&(1<<F.b)-1;S=(B-=P.b)>>3;var M=(t[S]|t[S+1]<<8)>>(B&7)&(1<<P.b)-1;S=(B-=N.b)>>3;var j=(t[S]|
t[S+1]<<8)>>(B&7)&(1<<N.b)-1;for(++v;--v;){var ee=F.s[k],se=F.n[k],ae=N.s[j],he=N.n[j],le=P.s[M],Ne=P.
n[M];S=(B-=le)>>3;var et=1<<le,pe=et+((t[S]|t[S+1]<<8|t[S+2]<<16|t[S+3]<<24)>>>(B&7)&et-1);S=(B-=Qr[ae])>>
3;var je=yc[ae]+((t[S]|t[S+1]<<8|t[S+2]<<16)>>(B&7)&(1<<Qr[ae])-1);S=(B-=Jr[ee])>>3;var tt=mc[ee]+((t[S]|
t[S+1]<<8|t[S+2]<<16)>>(B&7)&(1<<Jr[ee])-1);if(S=(B-=se)>>3,k=F.t[k]+((t[S]|t[S+1]<<8)>>(B&7)&(1<<se)-
1),S=(B-=he)>>3,j=N.t[j]+((t[S]|t[S+1]<<8)>>(B&7)&(1<<he)-1),S=(B-=Ne)>>3,M=P.t[M]+((t[S]|t[S+1]<<8)>>
(B&7)&(1<<Ne)-1),pe>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=pe-=3;else{var pt=pe-(tt!=0);pt?(pe=pt==3?e.
o[0]-1:e.o[pt],pt>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=pe):pe=e.o[0]}for(var b=0;b<tt;++b)g[A+b]=
g[w+b];A+=tt,w+=tt;var gt=A-pe;if(gt<0){var mt=-gt,ba=e.e+gt;mt>je&&(mt=je);for(var b=0;b<mt;++b)g[A+
b]=e.w[ba+b];A+=mt,je-=mt,gt=0}for(var b=0;b<je;++b)g[A+b]=g[gt+b];A+=je}if(A!=w)for(;w<g.length;)g[A++]=
g[w++];else A=g.length;n?e.y+=A:g=Xr(g,0,A)}else if(n){if(e.y+=p,w)for(var b=0;b<p;++b)g[b]=g[w+b]}else
w&&(g=Xr(g,w));return e.b=u,g}W(2)}},"rzb"),Cs=a(function(t,e){if(t.length==1)return t[0];for(var n=new X(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var Hs=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new X(0),!0);return}s<5&&
W(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Cs(this.c,s),this.c=[],
this.l=0),typeof(this.s=dc(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&W(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Cs(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&W(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=xc(e,this.s);if(i)this.ondata(i,!1),cc(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&W(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&W(5)},t})();var Vn={};va(Vn,{CONFIG:()=>Ae,TYPES:()=>Oe,chainHash:()=>J,readAnswer:()=>bo,readBatchHead:()=>Ve,readCertificate:()=>He,
readChange:()=>Ft,readCommand:()=>de,readEntry:()=>Be,readGenesis:()=>Re,readHeader:()=>ft,readKeyChange:()=>Gt,
readMembership:()=>Kn,readModeChange:()=>xo,readProof:()=>zn,readResult:()=>Wn});function Nn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(Nn,"aarray");var ie=a((t,e,n)=>Te(t,e,n),
"abytes"),wt=Ie;function Ke(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(Ke,"aobject");var js=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function K(t,e){let n=t;if(js(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(js(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(K,"_getOwnOption");function at(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(at,"afunction");var qs=U,eo=a((...t)=>I(...t),"con\
catBytes"),Ls=a(t=>Ue(t),"hexToBytes"),Pt=cn,to=a(t=>Jo(t),"randomBytes"),_n=BigInt(0),Us=BigInt(1),
bc=a(t=>t?`"${t}" `:"","atitle");function be(t,e=""){if(typeof t!="boolean")throw new TypeError(bc(e)+
"expected boolean, got type="+typeof t);return t}a(be,"abool");function vc(t){if(typeof t=="bigint"){
if(!ze(t))throw new RangeError("positive bigint expected, got "+t)}else wt(t);return t}a(vc,"abignum\
ber");function Ct(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(Ct,"asafenumber");function Ds(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?_n:BigInt("0x"+t)}a(Ds,"hexToNumber");function In(t){return Ds(U(t))}a(In,"bytesToNumberBE");function xt(t){
return Ds(U(We(Te(t)).reverse()))}a(xt,"bytesToNumberLE");function no(t,e){if(Ie(e),e===0)throw new Error(
"zero output length is invalid");t=vc(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ue(r.padStart(n,"0"))}a(no,"numberToBytesBE");function Fs(t,e){return no(
t,e).reverse()}a(Fs,"numberToBytesLE");function We(t){return Uint8Array.from(ie(t))}a(We,"copyBytes");function ze(t){return typeof t=="bigint"&&_n<=t}a(ze,"isPosBig");function ro(t,e,n){return ze(t)&&ze(
e)&&ze(n)&&e<=t&&t<n}a(ro,"inRange");function oo(t,e,n,r){if(!ro(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(oo,"aInRange");function so(t){if(t<_n)throw new Error(
"expected non-negative bigint, got "+t);return t===_n?0:t.toString(2).length}a(so,"bitLen");var Gs=a(t=>(wt(t,"n"),(Us<<BigInt(t))-Us),"bitMask");function $e(t,e={},n={},r="object"){Ke(t,r),Ke(e,"fields"),Ke(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!u&&c==="function")d=t[i];else try{d=K(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a($e,"validateOb\
ject");var re=BigInt(0),V=BigInt(1),ct=BigInt(2),Ws=BigInt(3),io=BigInt(4),Vs=BigInt(5),Ec=BigInt(7),Ys=BigInt(
8),Oc=BigInt(9),Ac=BigInt(15),Zs=BigInt(16),Rc=BigInt("0x10000000000000000");function Q(t,e){if(e<=re)
throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=re?n:e+n}a(Q,"mod");function Tc(t,e,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof e);if(e<re)throw new Error("invalid exponent, negat\
ives unsupported");if(e===re)return V;if(e===V)return t;let r=t%n;if(r<re&&(r+=n),e<Rc){let c=V;for(;e>
re;)e&V&&(c=c*r%n),r=r*r%n,e>>=V;return c}let o=[];for(;e>re;)o.push(Number(e&Ac)),e>>=io;let s=new Array(
16);s[0]=V,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(Tc,"pow");function Ee(t,e,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(e<re)throw new Error("pow2: expecte\
d non-negative exponent, got "+e);let r=t;for(;e-- >re;)r*=r,r%=n;return r}a(Ee,"pow2");function Ks(t,e){
if(t===re)throw new Error("invert: expected non-zero number");if(e<=V)throw new Error("invert: expec\
ted modulus > 1, got "+e);let n=Q(t,e),r=e,o=re,s=V;for(;n!==re;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,
o=s,s=f}if(r!==V)throw new Error("invert: does not exist");return Q(o,e)}a(Ks,"invert");function ao(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(ao,"as\
sertIsSquare");function co(t,e){if((t&V)===re)throw new Error(e+": expected odd modulus, got "+t)}a(
co,"aoddModulus");function Xs(t,e){let n=t,r=(n.ORDER+V)/io,o=n.pow(e,r);return ao(n,o,e),o}a(Xs,"sq\
rt3mod4");function Sc(t,e){let n=t,r=(n.ORDER-Vs)/Ys,o=n.mul(e,ct),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,ct),s),u=n.mul(i,n.sub(c,n.ONE));return ao(n,u,e),u}a(Sc,"sqrt5mod8");function kc(t){let e=Mn(
t),n=Js(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+Ec)/Zs;return((c,u)=>{let f=c,d=f.pow(u,
i),l=f.mul(d,r),p=f.mul(d,o),m=f.mul(d,s),y=f.eql(f.sqr(l),u),g=f.eql(f.sqr(p),u);d=f.cmov(d,l,y),l=
f.cmov(m,p,g);let w=f.eql(f.sqr(l),u),R=f.cmov(d,l,w);return ao(f,R,u),R})}a(kc,"sqrt9mod16");function Js(t){
if(t<Ws)throw new Error("sqrt is not defined for small field");co(t,"tonelliShanks");let e=t-V,n=0;for(;e%
ct===re;)e/=ct,n++;let r=ct,o=Mn(t);for(;Mt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Xs;let s=o.pow(r,e),i=(e+V)/ct;return a(function(u,f){
let d=u;if(d.is0(f))return f;if(Mt(d,f)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),m=d.pow(f,e),y=d.pow(f,i);for(;!d.eql(m,d.ONE);){if(d.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,w=d.sqr(m);for(;!d.eql(w,d.ONE);)if(g++,w=d.sqr(w),g===l)
throw new Error("Cannot find square root");let R=V<<BigInt(l-g-1),x=d.pow(p,R);l=g,p=d.sqr(x),m=d.mul(
m,p),y=d.mul(y,x)}return y},"tonelliSlow")}a(Js,"tonelliShanks");function $c(t){return co(t,"Fp.sqrt"),
t%io===Ws?Xs:t%Ys===Vs?Sc:t%Zs===Oc?kc(t):Js(t)}a($c,"FpSqrt");var Qs=a((t,e)=>(Q(t,e)&V)===V,"isNeg\
ativeLE"),Bc=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function bt(t){if(Ke(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);Ct(t.BYTES,"BYTES"),Ct(t.BITS,"BIT\
S");for(let e of Bc)at(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(bt,"validateField");function Cn(t,e,n=!1){bt(t),Nn(e,"nums"),be(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(Cn,"FpInvertBatch");function Mt(t,e){bt(t);let n=t;co(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/ct,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Mt,"FpLegendre");function _c(t,e){if(e!==void 0&&wt(e),t<=re)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=so(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(_c,"nLengt\
h");var zs=new WeakMap,Pn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=re;ONE=V;_lengths;_mod;constructor(e,n={}){
if(e<=V)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,$e(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=K(n,"B\
ITS"),s=K(n,"sqrt"),i=K(n,"isLE"),c=K(n,"allowedLengths"),u=K(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:d}=_c(e,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=d,Object.freeze(this)}create(e){return Q(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return re<=e&&e<this.ORDER}is0(e){return e===re}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&V)===V}neg(e){return Q(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return Q(e*e,this.ORDER)}add(e,n){return Q(e+n,this.ORDER)}sub(e,n){return Q(e-n,this.ORDER)}mul(e,n){
return Q(e*n,this.ORDER)}pow(e,n){return Tc(e,n,this.ORDER)}div(e,n){return Q(e*Ks(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return Ks(
e,this.ORDER)}sqrt(e){let n=zs.get(this);return n||zs.set(this,n=$c(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?Fs(e,this.BYTES):no(e,this.BYTES)}fromBytes(e,n=!1){ie(e),be(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?xt(e):In(e);if(c&&(u=Q(u,i)),!n&&!this.isValid(u))throw new Error("inva\
lid field element: outside of range 0..ORDER");return u}invertBatch(e){return Cn(this,e,!0)}cmov(e,n,r){
return be(r,"condition"),r?n:e}};function Mn(t,e={}){return Object.freeze(Pn.prototype),new Pn(t,e)}
a(Mn,"Field");var ho=BigInt(0),Ht=BigInt(1),Nc=BigInt(4),uo=16,ei=128,Ic=5,ti=2**31;function jt(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);at(e.fromAffine,"\
Point.fromAffine"),at(e.fromBytes,"Point.fromBytes"),at(e.fromHex,"Point.fromHex"),Ke(e.BASE,"Point.\
BASE"),Ke(e.ZERO,"Point.ZERO"),bt(e.Fp),bt(e.Fn)}a(jt,"validatePointCons");function ri(t,e){jt(t),oi(
e,t);let n=Cn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(ri,"normaliz\
eZ");function Pc(t,e,n=1){if(wt(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(Pc,"validateW");function Cc(t,e){let n=t*(4*e+128);if(n>ti)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+ti/2**20+" MiB")}a(Cc,"val\
idateTableBytes");function Mc(t,e){if(t!==void 0){at(t,"randomBytes");try{let n=t(e);if(!Pt(n)||n.length!==
e)return}catch{return}return t}}a(Mc,"probeRandomBytes");function oi(t,e){Nn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(oi,"validateMSMPoints");function Hc(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):ze(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(Hc,"validateMSMScalars");
var si=new WeakMap;function fo(t){return si.get(t)||1}a(fo,"getWindowSize");function jc(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(jc,"oddMultiples");function Uc(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>ho;){let i=0;t&Ht&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=Ht}return s}a(Uc,"wnafDigits");function qc(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=Ht),c.push(f)}if(t!==ho)throw new Error(
"invalid wnaf");return c}a(qc,"signedWindowDigits");function Lc(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(Lc,"wnafWalk");
var Hn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
jt(e),this.randomBytes=Mc(n,uo),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let d=0;d<s;d++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=qc(n,r,o),u=this.ZERO,f=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,m=Math.
abs(l)-1,y=s[p];for(let w=1;w<i;w++)y=w===m?s[p+w]:y;let g=y.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?g:y)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!ro(n,Ht,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=fo(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+ei,s=this.randomBytes(uo);if(!Pt(s)||s.length!==uo)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+In(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=Ic,s=1<<o,i=Gs(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let d=u-1;d>=0;d--){if(d!==u-1)for(let m=0;m<o;m++)f=f.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;f=f.add(p)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===Ht?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!ze(n))throw new Error("invalid scalar");let o=fo(e);if(o===1||n>=this.Point.Fn.ORDER)return Dc(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),Pc(n,this.bits);let r=Math.ceil((this.bits+ei)/n)+1;Cc(r*2**(n-1),this.Point.Fp.
BYTES),si.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return fo(e)!==1}};function Dc(t,e,n,r=!1){
if(jt(t),oi(e,t),be(r,"allowOversized"),Hc(n,t.Fn,r?t.Fn.ORDER**Nc:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>jc(i,4)),s=n.map(i=>Uc(i,4));return Lc(
t.ZERO,o,s)}a(Dc,"mulAddUnsafe");function ni(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return bt(e),e}else return Mn(t,{isLE:n})}a(ni,"createField");function ii(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
$e(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=K(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(ze(f)&&f!==ho))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=ni(s.p,K(n,"Fp"),r),c=ni(s.n,K(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(ii,"createCurveFields");function ai(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(ai,"createKeygen");var jn=BigInt(0),Ut=BigInt(1),Un=BigInt(2),Fc=BigInt(4),ci=BigInt(8);function Gc(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(Gc,"i\
sEdValidXY");function ui(t,e={}){$e(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=ii("edwards",t,n,
K(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Mt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Mt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");$e(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=K(n,"randomBytes")??to,f=K(n,"uvRatio"),d=Un<<BigInt(o.BYTES*8)-Ut;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>Ut)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}a(l,"isOdd");let p=f===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:jn}}}:f;if(!Gc(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function y(v,O,E=!1){let b=E?Ut:jn;return oo("coordinate "+v,O,b,o.ORDER),O}a(y,"acoord");
function g(v){if(!(v instanceof w))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class w{static{
a(this,"Point")}static BASE=new w(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new w(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,b,T){this.X=y("x",O),this.Y=y("y",E),this.
Z=y("z",b,!0),this.T=y("t",T),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
w)throw new Error("extended point not allowed");let{x:E,y:b}=O||{};return y("x",E),y("y",b),new w(E,
b,o.ONE,o.mul(E,b))}static fromBytes(O,E=!1){let b=o.BYTES,{a:T,d:C}=i;O=We(ie(O,b,"point")),be(E,"z\
ip215");let q=We(O),N=O[b-1];q[b-1]=N&-129;let P=xt(q),F=E?d:o.ORDER;oo("point.y",P,jn,F);let D=o.sqr(
P),B=o.sub(D,o.ONE),S=o.sub(o.mulN(C,D),T),{isValid:A,value:k}=p(B,S);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let M=l(k),j=(N&128)!==0;if(!E&&o.is0(k)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==M&&(k=o.neg(k)),w.fromAffine({x:k,y:E?o.create(P):P})}static fromHex(O,E=!1){
return w.fromBytes(Ls(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return be(E,"isLazy"),x.setWindowSize(this,O),E||this.multiply(Un),this}assertValidity(){let O=this,
{a:E,d:b}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:T,Y:C,Z:q,T:N}=O,P=o.sqr(T),F=o.
sqr(C),D=o.sqr(q),B=o.sqr(D),S=o.mul(P,E),A=o.mul(o.add(S,F),D),k=o.add(B,o.mul(b,o.mul(P,F)));if(!o.
eql(A,k))throw new RangeError("bad point: equation left != right (1)");let M=o.mul(T,C),j=o.mul(q,N);
if(!o.eql(M,j))throw new RangeError("bad point: equation left != right (2)")}equals(O){g(O);let{X:E,
Y:b,Z:T}=this,{X:C,Y:q,Z:N}=O,P=o.mul(E,N),F=o.mul(C,T),D=o.mul(b,N),B=o.mul(q,T);return o.eql(P,F)&&
o.eql(D,B)}is0(){return this.equals(w.ZERO)}negate(){return new w(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:b}=this,T=o.sqr(O),C=o.sqr(E),q=o.mul(o.sqr(b),Un),N=m(T),P=o.addN(O,
E),F=o.sub(o.subN(o.sqr(P),T),C),D=o.addN(N,C),B=o.subN(D,q),S=o.subN(N,C),A=o.mul(F,B),k=o.mul(D,S),
M=o.mul(F,S),j=o.mul(B,D);return new w(A,k,j,M)}add(O){g(O);let{d:E}=i,{X:b,Y:T,Z:C,T:q}=this,{X:N,Y:P,
Z:F,T:D}=O,B=o.mul(b,N),S=o.mul(T,P),A=o.mul(o.mulN(q,E),D),k=o.mul(C,F),M=o.sub(o.subN(o.mulN(o.addN(
b,T),o.addN(N,P)),B),S),j=o.subN(k,A),ee=o.addN(k,A),se=o.sub(S,m(B)),ae=o.mul(M,j),he=o.mul(ee,se),
le=o.mul(M,se),Ne=o.mul(j,ee);return new w(ae,he,Ne,le)}subtract(O){return g(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:b}=x.
mulSecret(this,O,c,R);return R([E,b])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===jn?w.ZERO:this.is0()||O===Ut?this:x.mulUnsafe(
this,O,R)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return x.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,b=O;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:T,Y:C,Z:q}=E,N=E.is0();b==null&&(b=N?o.create(ci):o.inv(
q));let P=o.mul(T,b),F=o.mul(C,b),D=o.mul(q,b);if(N)return{x:o.ZERO,y:o.ONE};if(!o.eql(D,o.ONE))throw new Error(
"invZ was invalid");return{x:P,y:F}}clearCofactor(){return c===Ut?this:c===Un?this.double():c===Fc?this.
double().double():c===ci?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:O,y:E}=this.
toAffine(),b=o.toBytes(E);return b[b.length-1]|=l(O)?128:0,b}toHex(){return qs(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let R=a(v=>ri(w,v),"normalize"),x=new Hn(w,u);return x.
bits>=6&&w.BASE.precompute(6),Object.freeze(w.prototype),Object.freeze(w),w}a(ui,"edwards");function fi(t,e,n={}){if(jt(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;$e(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=K(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,d=2*c.BYTES;if(f!==void 0&&(Ct(f,"hash.outputLen"),f!==d))throw new Error(
`hash.outputLen must be ${d}, got ${f}`);let l=K(o,"randomBytes")??to,p=K(o,"toMontgomery"),m=K(o,"t\
oMontgomerySecret"),y=K(o,"adjustScalarBytes"),g=y===void 0?A=>A:y,w=K(o,"domain"),R=w===void 0?(A,k,M)=>{
if(be(M,"phflag"),k.length||M)throw new Error("Contexts/pre-hash are not supported");return A}:w;function x(A){
return u.create(xt(A))}a(x,"modN_LE");function v(A){let k=P.secretKey;ie(A,P.secretKey,"secretKey");
let M=ie(r(A),2*k,"hashedSecretKey"),j=g(M.slice(0,k)),ee=M.slice(k,2*k),se=x(j);return{head:j,prefix:ee,
scalar:se}}a(v,"getPrivateScalar");function O(A){let{head:k,prefix:M,scalar:j}=v(A),ee=i.multiply(j),
se=ee.toBytes();return{head:k,prefix:M,scalar:j,point:ee,pointBytes:se}}a(O,"getExtendedPublicKey");
function E(A){return O(A).pointBytes}a(E,"getPublicKey");function b(A=Uint8Array.of(),...k){let M=eo(
...k);return x(r(R(M,ie(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function T(A,k,M={}){$e(
M,{},{},"options"),A=We(ie(A,void 0,"message"));let j=K(M,"context");j!==void 0&&(j=We(ie(j,void 0,"\
context"))),s&&(A=s(A));let{prefix:ee,scalar:se,pointBytes:ae}=O(k),he=b(j,ee,A),le=i.multiply(he).toBytes(),
Ne=b(j,le,ae,A),et=u.create(he+Ne*se);if(!u.isValid(et))throw new Error("sign failed: invalid s");let pe=eo(
le,u.toBytes(et));return ie(pe,P.signature,"result")}a(T,"sign");let C={zip215:K(o,"zip215")};function q(A,k,M,j=C){
$e(j);let ee=K(j,"context"),se=K(j,"zip215"),ae=se===void 0?!!C.zip215:se,he=P.signature;A=We(ie(A,he,
"signature")),k=ie(k,void 0,"message"),M=We(ie(M,P.publicKey,"publicKey")),ae!==void 0&&be(ae,"zip21\
5"),R(Uint8Array.of(),ee===void 0?Uint8Array.of():ie(ee,void 0,"context"),!!s),s&&(k=s(k));let le=he/
2,Ne=A.subarray(0,le),et=xt(A.subarray(le,he)),pe,je,tt;try{pe=t.fromBytes(M,ae),je=t.fromBytes(Ne,ae),
tt=i.multiplyUnsafe(et)}catch{return!1}if(!ae&&pe.isSmallOrder())return!1;let pt=b(ee,Ne,M,k);return je.
add(pe.multiplyUnsafe(pt)).subtract(tt).clearCofactor().is0()}a(q,"verify");let N=c.BYTES,P={secretKey:N,
publicKey:N,signature:2*N,seed:N};function F(A){return A=A===void 0?l(P.seed):A,ie(A,P.seed,"seed")}
a(F,"randomSecretKey");function D(A){return Pt(A)&&A.length===P.secretKey}a(D,"isValidSecretKey");function B(A,k){
k!==void 0&&be(k,"zip215");try{return!!t.fromBytes(A,k===void 0?C.zip215:k)}catch{return!1}}a(B,"isV\
alidPublicKey");let S={getExtendedPublicKey:O,randomSecretKey:F,isValidSecretKey:D,isValidPublicKey:B,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(P),Object.freeze(S),Object.freeze(
{keygen:ai(F,E),getPublicKey:E,sign:T,verify:q,utils:S,Point:t,lengths:P})}a(fi,"eddsa");var lo=BigInt(1),di=BigInt(2);var Kc=BigInt(5),zc=BigInt(8),po=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Wc={p:po,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:zc,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function Vc(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=po,c=t*t%
s*t%s,u=Ee(c,di,s)*c%s,f=Ee(u,lo,s)*t%s,d=Ee(f,Kc,s)*f%s,l=Ee(d,e,s)*d%s,p=Ee(l,n,s)*l%s,m=Ee(p,r,s)*
p%s,y=Ee(m,o,s)*m%s,g=Ee(y,o,s)*m%s,w=Ee(g,e,s)*d%s;return{pow_p_5_8:Ee(w,di,s)*t%s,b2:c}}a(Vc,"ed25\
519_pow_2_252_3");function pi(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(pi,"adjustScalarBytes");var hi=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function Yc(t,e){let n=po,
r=Q(e*e*e,n),o=Q(r*r*e,n),s=Vc(t*o).pow_p_5_8,i=Q(t*r*s,n),c=Q(e*i*i,n),u=i,f=Q(i*hi,n),d=c===t,l=c===
Q(-t,n),p=c===Q(-t*hi,n);return d&&(i=u),(l||p)&&(i=f),Qs(i,n)&&(i=Q(-i,n)),{isValid:d||l,value:i}}a(
Yc,"uvRatio");var go=ui(Wc,{uvRatio:Yc}),li=go.Fp;function Zc(t){let{y:e}=t;return li.toBytes(li.div(
lo+e,lo-e))}a(Zc,"toMontgomery");function Xc(t){let e=go.Fp.BYTES;return Te(t,e),pi(Ir(t.subarray(0,
e))).slice(0,e)}a(Xc,"toMontgomerySecret");function Jc(t){return fi(go,Ir,Object.assign({adjustScalarBytes:pi,toMontgomery:Zc,toMontgomerySecret:Xc,
zip215:!0},t))}a(Jc,"ed");var qt=Jc({});var qn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,mo=a(t=>qn?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function Ln(t,e,n){if(qn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=qn.createPublicKey({key:o,
format:"jwk"});if(qn.verify(null,e,s,n))return!0}catch{}}return qt.verify(n,e,_(t,32),{zip215:!0})}a(
Ln,"goodSignature");function ve(t){let e=!1;try{e=!qt.Point.fromHex(t,!1).isSmallOrder()}catch{}h(e,
`${t} is no public key, or a weak one`)}a(ve,"checkKey");var Z=a(t=>L("",t).slice(0,16),"keyID"),Dn="\
0".repeat(16),oe=1,ut=2,gi=3,mi=7,Fn=9,yi=10,Lt=11,Gn=15;function wi(t,e,n){return I(H("juno1"),G(t,
1),_(e),n)}a(wi,"toBeSigned");function ye(t,e,n,r,o,s){let i=Ln(t,wi(e,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${Z(t)}`)}a(ye,"checkSignature");function yo(t){let e="this client reads pla\
in key files only";h(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),h(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);h(n,"this is no key fil\
e");let r=_(n[2]),o=U(qt.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Z(o)}}a(yo,"readKey");function Dt(t,e,n,r){return qt.sign(wi(e,n,r),t.secret)}
a(Dt,"sign");var Oe=["","term-start","command","batch","config","key","mode","noop"],Ae=4;function ft(t){let[e,n,
r]=[t.u64(),t.u64(At),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
ft,"readHeader");function Be(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(At)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return h(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:L("",s)}}
a(Be,"readEntry");function J(t,e,n){let r=I(G(e,8),G(n.term,8),G(n.time,8),G(n.type,1));return L("ju\
no1/entry",t,r,n.payloadHash)}a(J,"chainHash");function Kn(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(x=>({node:x.u32(),address:x.line(),key:x.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,x=>({name:x.name(),key:x.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];h(t.uvarint(),
"no checkpoints");let f=[...o,...s,...i].map(x=>x.key),d=new Map(f.map(x=>[Z(x),x])),l=new Map(o.map(
x=>[x.node,x.key])),p=[...o,...s].map(x=>x.node);for(let x of[o,s]){let v=x.every((O,E)=>E===0||x[E-
1].node<O.node);h(v,"nodes that are not in order")}h(pn(i.map(x=>x.name)),"administrators that are n\
ot in order"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===f.length&&
!d.has(Dn),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administ\
rators"),h(l.has(u),"a first leader who does not vote");let m=new Map(i.map(x=>[Z(x.key),x.key])),y=new Map(
i.map(x=>[Z(x.key),x.name])),g=Math.floor((o.length-1)/3),w=Math.ceil((o.length+g+1)/2),R=L("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:y,keys:d,threshold:c,faulty:g,quorum:w,hash:R}}
a(Kn,"readMembership");function Re(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(At);let o=t.bytes(32),s=t.byte(0,1)===1,i=Kn(t),c=a(v=>({name:v.name(),role:v.byte(1,2),key:v.
hex(32)}),"client"),u=t.list(1e4,c),f=r===2?t.byte(1,2):0,d=a((v,O)=>String.fromCharCode(...o.subarray(
v,O)),"tag"),l=f===2&&d(0,11)==="juno1/rules"&&o[11]>=3,p=l?o[11]:0,m=l&&d(12,20)==="/protect";h(!m||
i.threshold,"client protection without administrators"),h(i.epoch===0,"a genesis of a later epoch"),
h(new Set(u.map(v=>v.name)).size===u.length,"a client twice");let y=new Set(u.map(v=>Z(v.key)));h(y.
size===u.length&&!y.has(Dn),"a client's key that is there twice");for(let v of[...i.keys.values(),...u.
map(O=>O.key)])ve(v);let g=L("juno1/genesis",t.since(n)),w=e===3?t.list(64,Qc):[];h(e!==3||w.length,
"a recovered ledger without a recovery");let[R,x]=[g,0];for(let{ends:v,predecessor:O,term:E,next:b,at:T}of w)
x+=v.length+1,h(O===R,"a recovery of another ledger"),h(Number(E>>32n)+1===x&&b.epoch===x,"a recover\
y of another epoch"),R=T.hash;return{ledger:R,open:s,membership:i,clients:u,upgraded:l,rules:p,protects:m,
origin:g,recoveries:w}}a(Re,"readGenesis");function Qc(t){let e=a(x=>({before:x.hex(32),entry:Be(x),
certificate:wo(x)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(At),t.sized(524288)],i=t.byte(0,
1)?wo(t):void 0,[c,u]=[vt(t,100),vt(t,100)],f=$(s,x=>{let v=x.version(2,3)===3,[O,E]=[x.hex(32),Kn(x)],
[b,T]=[x.hex(32),x.position()],C=v?x.byte(1,2,3,4,5,6,7):0;return{previous:O,next:E,predecessor:b,head:T,
halted:!!(C&1),rewound:!!(C&4)}}),{head:d,next:l}=f;h(d.index<2n**63n-1n,"a recovery after too many \
entries");for(let x of l.keys.values())ve(x);let[p,m]=[d.index+1n,L("",s)],y={index:p,hash:J(d.hash,
p,{term:r,time:o,type:Ae,payloadHash:m})},g=a(x=>U(G(x,8)),"u64"),w=`${g(r)}${g(o)}04${m}`,R=`010201${g(
r)}${g(p)}${y.hash}00${d.hash}${w}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,
...f,at:y,end:R}}a(Qc,"readRecovery");function eu(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),
t.byte(0,1,2,3)],s=o&1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();h(r,"a vote of n\
ode 0");let u=t.since(e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),
signature:t.bytes(64)}}a(eu,"readVote");function He(t){let e=zn(t);return h(e.before&&e.first,"a cer\
tificate that does not stand alone"),{...e,before:e.before,first:e.first}}a(He,"readCertificate");function zn(t){
let e=wo(t);return h(!e.prepare,"no commit certificate"),e}a(zn,"readProof");function wo(t){let e=t.
at;t.version(1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,eu)];
if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),ft(t)],f=[
u,...t.list(65536,ft)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.since(
e)}}a(wo,"readAny");function vt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(
pn(n.map(r=>r.id)),"approvals that are not in order"),n}a(vt,"readApprovals");function Ft(t){t.version(
1);let[e,n]=[t.hex(32),Kn(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:vt(t),approvals:vt(
t)}}a(Ft,"readChange");function xo(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(3,4,
5):0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let f=t.
since(0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:f,approvals:vt(t,100)}}a(
xo,"readModeChange");function de(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.
uvarint()],[s,i]=[t.bytes(1)[0],t.text(65536)],c=e===2?t.uvarint():0n,u=e===2?t.list(63,y=>y.hex(8)):
[];h(e!==2||c||u.length,"a long form without a reason"),h(pn(u)&&!u.includes(n),"cosigners that are \
not in order"),h(r,"request 0");let f=t.since(0),d=e===1?new Uint8Array:t.bytes(64),l=u.map(()=>t.bytes(
64)),p=I(f,...l);return{kind:oe,...{form:e,key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:u},
cosigned:f,cosignatures:l,body:p,signature:d}}a(de,"readCommand");function Ve(t){let e=t.version(1,2)===
2,[n,r,o]=[t.hex(8),t.uvarint(),t.uvarint(e?110000n:4095n)];h(o&&r&&r+o<=ue,"a batch without command\
s or numbers");let[s,i]=[t.hex(32),t.since(0)];return{kind:ut,atomic:e,key:n,first:r,count:o,root:s,
body:i,signature:t.bytes(64)}}a(Ve,"readBatchHead");function Gt(t){let e=t.version(1,2),[n,r,o]=[t.byte(
1,3,e===1?2:4),t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],f=I(H("juno1/re\
quest"),t.since(s),G(0,1)),d=t.hex(8),l=I(H("juno1/key-approval"),G(n,1),t.since(s)),p=t.since(0),m=t.
bytes(64),y=e===2?vt(t,100):[];h(o,"request 0"),h(/[^0]/.test(u)===(n!==3),"with or without a new ke\
y"),h(m.some(Boolean)===(n!==3),"with or without a proof of possession"),h(d!==Dn==(n!==1),"with or \
without a key that ends");let g=t.since(0);return{kind:yi,key:r,request:o,...{action:n,client:i,role:c,
fresh:u,ends:d,unsigned:p,possessed:m},...{version:e,requested:f,approved:l,approvals:y},body:g,signature:t.
bytes(64)}}a(Gt,"readKeyChange");function Wn(t){let e=t.at,n=t.version(1,2),[r,o,s]=[t.byte(1,2),t.text(
32),t.text(65536)];n===2&&(h(t.uvarint(),"a program that cost nothing"),t.text(128),t.bytes(32));let i=L(
"juno1/result",t.since(e)),c=t.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}\
, code ${o}`),{code:o,value:s,message:c,hash:i}}a(Wn,"readResult");function bo(t){t.version(1);let[e,
n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();h(e&&r&&s.index,"an answer of nobody or t\
o nothing");let i=t.since(0),c=Wn(t),u={node:e,client:n,request:r,command:o,at:s,result:c},f=I(i,_(c.
hash));return{...u,body:f,key:t.hex(8),signature:t.bytes(64)}}a(bo,"readAnswer");var Yn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",we=a(t=>Number(
t>>32n),"epochOf");function Kt(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=we(r.term)+(r.type===Ae?1:
0);h(we(e.term)===o,"an entry of another epoch"),h(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(Kt,"checkOrder");function Zn(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(J(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),Kt(n.headers);let o=n.first.type===Ae&&we(n.first.term)===
we(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(we(n.term)===
e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`node${i.node}`,
e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${c} that does not co\
unt`),s.push(i.node);let d=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.prepared)||n.prepare&&
d(i.accepted),`a vote of ${c} for something else`),h(i.key===Z(u),`a vote under a key that is not th\
at of ${c}`),ye(u,gi,t,i.body,i.signature,c)}return h(s.length>=e.quorum,`${s.length} votes, ${e.quorum}\
 are a quorum`),s}a(Zn,"checkCertificate");function xi(t){return{members:t.membership,begin:{index:0n,
hash:t.origin},time:0n}}a(xi,"firstEpoch");function zt(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,c={index:r.index,hash:J(o,r.index,r)};h(r.type===Ae&&ce(c,s.at),"an epoch that ends with\
 another entry");let u=r.index>e.begin.index&&r.time>=e.time;h(u,"an epoch that ends too early"),h(r.
index>1n||o===e.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,"an epoch whose end\
 is not committed"),Zn(t,i,s);let f=$(r.payload,Ft);return vo(t,i,f),{members:f.next,begin:c,time:r.
time}}a(zt,"nextEpoch");function vo(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;h(n.previous===
e.hash,"a change of other members"),h(r.epoch===e.epoch+1,"an epoch that is not the next one"),Ye(t,
e,Fn,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));h(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:u,signature:f}of s){let d=r.keys.get(u);h(d&&c.includes(u),
"a proof of possession of a key that is not new"),ve(d),ye(d,Gn,t,i,f,"a proof of possession")}}a(vo,
"checkChange");function Ye(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;h(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);h(u,`an approval by ${i}, wh\
o is no administrator`),ye(u,n,t,r,c,"an approval")}}a(Ye,"checkApprovals");function Xn(t,e,n){let r=Ze(
e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(U(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=Zn(t,r.members,n),i=!o||n.first.type!==Ae||ce(n.at,o.begin);return h(i,"an epoch w\
ith two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
Xn,"checkFinal");function Ze(t,e,n){let r=we(e),[o,s]=[t[r],t[r+1]];h(o,`epoch ${r}, whose members a\
re not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||ce(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(Ze,"inForce");function Jn(t,e,n,r){
let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path \
that is too short"),o=e%2n===0n?L("",o,i):L("",i,o)}return h(s===r.length,"a path that is too long"),
o}a(Jn,"merkleRoot");function _e(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(_e,"timeText");var dt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function Eo(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[Z(n),n]));return{
...t,admins:e,threshold:e.size}}a(Eo,"adminsOrVoters");function Wt(t,e){return t.recoveries.find(r=>we(
e)<=we(r.term))?.predecessor??t.ledger}a(Wt,"idOf");function ht(t,e=[]){let n=[xi(t)],r=a(s=>J(s.before,
s.entry.index,s.entry)+U(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){h(u.before&&u.first,"a certificate that does not stand alone");let f={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(zt(s.predecessor,n.at(-1),
f)),o.push(r(f))}n.push(tu(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
zt(t.ledger,n.at(-1),s)):h(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(ht,"pro\
veEpochs");function tu(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:y,first:g}=s;h(y&&g,"a certificate that does not stand alone"),Ze(
t,s.term,s.at),Zn(e.predecessor,n,{...s,before:y,first:g}),i=g.type===Ae?{index:s.at.index-1n,hash:y}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}h(ce(e.head,i),"a recovery after another entry than the certif\
ied one"),h(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),h(e.previous===n.
hash,"a recovery of other members");let f=e.rewound?Eo(n):n;Ye(e.predecessor,f,Fn,_("02"+e.at.hash),
e.approvals);let d=I(_("0101"),te(ue),ge(H(`superseded by ledger ${e.at.hash}`)));Ye(e.predecessor,f,
Lt,d,e.halts);let l=i.index;if(s?.prepare){let y=s.votes.map(w=>w.committed.index).sort((w,R)=>w>R?-1:
+(w<R)),g=y[n.faulty]>r.index?y[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([y])=>e.approvals.
some(g=>g.id===y)),m={...e,committed:l,names:p.map(([,y])=>y)};return{members:e.next,begin:e.at,time:e.
time,recovery:m}}a(tu,"recoveredEpoch");var bi=a(t=>t.flatMap(e=>e.recovery??[]),"recoveriesOf");function Qn(t){
let e=bi(t).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor} after entry ${r.head.
index}/${r.head.hash}, by a recovery dated ${_e(r.time)} that `+(r.names.length?`these administrator\
s of epoch ${we(r.term)} approved: ${Se(r.names.join(", "))}`:"every voter approved")+(r.rewound?"; \
a point-in-time restore left any later entries behind":""));return e.length?[...e,"not proven: that \
a recovery lost no entries, or that no other ledger continues the same one"]:[]}a(Qn,"recoverySenten\
ces");function er(t,e,n){let r=e&&$(e,Re),o=[void 0,t.ledger,r?.ledger].includes(n);return h(o,`it i\
s of ledger ${t.ledger}`),r}a(er,"readSuccessor");function tr(t,e,n){if(!e)return Qn(t.epochs);let r=ht(
e);if(e.ledger!==t.ledger){let s=bi(r).find(u=>u.predecessor===t.ledger);h(s,`it is of ledger ${t.ledger}\
, which the successor does not continue`);let c=t.epochs.slice(0,we(s.term)+1).every((u,f)=>ce(u.begin,
r[f].begin));h(c,"two histories: an epoch with two ends"),nu(t,s)}let o=[`proven: entry ${t.index} i\
s in the history of ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the s\
uccessor you mean; compare its hash"),[...o,...Qn(r)]}a(tr,"lineage");function nu(t,e){let n=t.chain[Number(
e.head.index-t.index)];n!==e.head.hash&&(h(t.index<e.head.index&&t.term<=e.term,`lost in the recover\
y: the receipt proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have \
it: that one continues after entry ${e.head.index}/${e.head.hash}`),h(t.index<=e.committed||!n&&t.committedIn<=
e.term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} w\
ere only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export \
with --known ${t.index}/${t.chain[0]}`))}a(nu,"checkInherited");function ru(t,e){let n=new TextDecoder().decode(t.subarray(0,16));yt(n.split(`
`)[0],"juno carrier",3);let r=/^juno carrier ([123])\n\0$/.exec(n);h(r,"this is no export");let o=iu(
su(t.subarray(16)),r[1]!=="1",e),{ledger:s,tip:i}=o;o.settle(!0),h(ce(o.proven,i),`nothing proves th\
e entries behind ${o.proven.index}`);let c=[`proven: entries 1 to ${i.index} are in ledger ${s}, and\
 none is missing`,`proven: the chain hash of the last one is ${i.hash}`,`proven: clients signed ${o.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...Qn(o.epochs),Yn];return e||c.push("not proven: that this is the ledger you m\
ean; compare its hash"),c}a(ru,"verifyExport");var ou=1<<29;function su(t){let e=[],n=0,r=new Hs(o=>{
n+=o.length,h(n<=ou,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),I(...e)}catch(o){throw o instanceof Y?o:new Y(`this export is damaged: ${o}`)}}a(su,"unpa\
ck");var[nr,Oo,Ao,Ro,vi]=[1,4,5,6,7];function iu(t,e,n){let r=new qe(t),o=e?[nr,vi,Oo,Ro]:[nr,Oo,Ao,
Ro],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let f=new qe(r.bytes(r.u32()));r.bytes(4);let d=o.indexOf(e&&u===Ao?
Oo:u),l=d>i||d===i&&u!==nr;if(h(f.data.length&&l,`a frame of type ${u} in the wrong place`),i=d,u===
nr){let p=$(f.data,Re);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new So(p);continue}
if(h(s,"an export without a genesis"),u===Ro){let[p,m,y]=[f.u64(),f.u64(),f.hex(32)],g=!p&&m===s.tip.
index&&f.at===f.data.length;return h(g&&y===L("",t.subarray(0,c)),"an export that was changed"),h(r.
at===t.length,"something behind the end"),s}if(u===vi)s.end($(f.data,au));else if(u===Ao)s.record(f,
e);else for(;f.at<f.data.length;)s.append(Be(f))}}a(iu,"readFrames");function au(t){let[e,n]=[t.hex(
32),Be(t)];return{before:e,entry:n,certificate:He(t)}}a(au,"readEnd");var To=2,Ei=4096n,So=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=ht(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(Z(o),{client:n,role:r,key:o}),this.lines.set(n,[Z(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(zt(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:J(e.before,o,e.entry)};h(ce(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(h(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=$(s,zn);h(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=$(
s,l=>(l.version(1),[l.sized(524288),He(l)])),{first:u,before:f}=c,d=u.type===Ae&&u.payloadHash===L("",
i);h(d&&c.at.index===o,"a record that speaks of another entry"),this.end({before:f,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],f=this.headers.slice(i,Number(o)+1),d=n.first?n.headers:f;Xn(Wt(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:d}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
h(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
h(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&Kt([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:J(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){h(!this.batch,"a batch that is not complete"),
h(J(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),[this.signing,this.members]=
[n.at.hash,n.next],this.mode.nonce===ue&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.
mode={halted:!0,nonce:this.mode.nonce||1n})}judge(e){let n=Oe[e.type];if(n==="command")return this.command(
e);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=$(e.payload,Ve);h(!this.mode.
halted,"a batch while the ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rule\
s version 4"),this.check(this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.
changeKey(e);else if(n==="config"){let r=$(e.payload,Ft);vo(this.signing,this.members,r),this.members=
r.next}else if(n==="mode"){let r=$(e.payload,xo);if(r.protects!==void 0){h(this.upgraded,"client pro\
tection before rules version 3"),h(r.nonce>this.protection.nonce,"a change of protection that was th\
ere before"),Ye(this.signing,this.members,Lt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.
nonce};return}h(r.nonce>this.mode.nonce,"a halt or resume that was there before"),h(this.rules>=5||!r.
holds,"held deadlines before rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?Eo(this.members):
this.members;Ye(this.signing,s,Lt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=
Math.max(this.rules,r.rules)}else h(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){
let n=$(e.payload,de);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(
n.key,e);if(h(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),
h(n.form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a co\
mmand that is not the next one of its batch"),h(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(L("\0",e.payload)),!(s.length<o.count)&&(h(cu(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return h(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){ye(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%Ei),
s=r.highest-n<Ei&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=$(e.payload,Gt),r=this.
signer(n.key,e);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;h(d&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=Z(n.fresh);ve(n.fresh),
h(!this.keys.has(c),"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];ye(n.fresh,Gn,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(h(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)Ye(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)h(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){h(n.role===To,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===To:r||e.role===To;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function cu(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:L("",r,o))}t=e}return t[0]}a(cu,"rootOf");function uu(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(uu,"debit");function fu(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(fu,"credit");function Oi(t){let e=typeof t.debit==
"string"?"debit":"credit";return{account:t.account,side:e,amount:t[e],currency:t.currency}}a(Oi,"pos\
tingOf");function ko(t){return t?{life:t.map(e=>({...e,postings:e.postings.map(Oi)}))}:{}}a(ko,"life\
Of");function Ai({life:t,...e}){return{...e,tags:e.tags??{},postings:e.postings.map(Oi),...ko(t)}}a(
Ai,"postedEntry");var rr=class{static{a(this,"Addresses")}urls;current;identities=new Map;ledger;signer;constructor(e){
if(this.urls=Array.isArray(e)?[...new Set(e)]:[e],!this.urls.length||this.urls.some(n=>n==null))throw new TypeError(
"want the URL of a gateway, or a list of them");this.current=this.urls[0]}failed(e){this.identities.
delete(e),this.current===e&&(this.current=this.urls[(this.urls.indexOf(e)+1)%this.urls.length])}check(e,n,r){
let o=n.get("Juno-Ledger")??"";if(this.ledger??=o,o!==this.ledger)throw new xe(`${e} serves another \
ledger, ${o}`);if(!r)return;let s=n.get("Juno-Signer")??`the unnamed signer of ${e}`;if(this.signer??=
s,s!==this.signer)throw new xe(`${e} could pay again: it signs as ${s}, not as ${this.signer}`)}};var du=8,hu=864e5,$o=6e4;function Si(t){if(t===null)return 0;let e=/^\d+$/.test(t)?Number(t)*1e3:Date.
parse(t)-Date.now();return e>0?e:0}a(Si,"retryAfterOf");var or=a(t=>t instanceof z&&t.status===429,"\
isOverload");function sr(t){return or(t)?t.retryAfter:t instanceof Error?sr(t.cause):0}a(sr,"request\
edPause");var Ri=a(()=>new DOMException("the call has timed out","TimeoutError"),"timedOut"),Ti=new WeakMap;
function lu(t){let e=Ti.get(t);if(e)return e;let n=new Set;return t.addEventListener("abort",()=>n.forEach(
r=>r())),Ti.set(t,n),n}a(lu,"waitersOf");var Vt=class t{constructor(e,n,r=1/0){this.timeout=e;this.signal=
n;this.deadline=r;if(e!==void 0&&(typeof e!="number"||!(e>0&&e<=hu)))throw new RangeError(`timeout i\
s ${e}: want more than 0 ms, and at most a day`)}timeout;signal;deadline;static{a(this,"Limit")}started(){
let e=performance.now()+(this.timeout??1/0);return new t(this.timeout,this.signal,Math.min(this.deadline,
e))}get left(){return this.deadline-performance.now()}check(){if(this.signal?.throwIfAborted(),this.
left<=0)throw Ri()}async wait(e,n=1/0,r){let o=a(()=>{},"fail"),s=new Promise((d,l)=>o=l),i=a(()=>o(
this.signal?.reason),"aborted"),c=Math.max(Math.min(n,this.left),0),u=c<1/0?setTimeout(()=>o(Ri()),c):
void 0,f=this.signal&&lu(this.signal).add(i);this.signal?.aborted&&i();try{return await Promise.race(
[s,e])}catch(d){throw r?.(),d}finally{clearTimeout(u),f?.delete(i)}}async pause(e){let n,r=new Promise(
o=>n=setTimeout(o,e));await this.wait(r,1/0,()=>clearTimeout(n))}async backOff(e,n,r){let{left:o}=this,
s=o===1/0;if(n>=(r??(s?du:1/0)))return!1;let i=Math.max(50*2**Math.min(n,s?7:5),sr(e));if(i>(s?$o:o))
return!1;let c=Math.min(i/4,(o-i)/2)*Math.random();return this.pause(i+c).then(()=>!0,()=>!1)}};var Yt=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase64"),Zt=a(t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),"fromBase64"),Bo=6e4,ir=class t{constructor(e,n,r){this.addresses=e;this.
token=n;this.limit=r}addresses;token;limit;static{a(this,"Gateway")}withLimit(e){return new t(this.addresses,
this.token,e)}open(e){return this.attempt(!1,(n,r)=>this.request(n+e,{signal:r}))}async send(e,n,r="\
POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.attempt(o!==void 0,async(i,c)=>{let u=await this.
request(i+e,{...s,signal:c},o);return{headers:u.headers,text:await u.text()}})}async ask(e,n,r="POST",o){
return JSON.parse((await this.send(e,n,r,o)).text)}async attempt(e,n){let{addresses:r,limit:o}=this,
[s,i]=[r.current,r.urls.length>1];o.check();let c=new AbortController,u=a(async()=>(i&&r.check(s,await this.
identity(s,c.signal),e),n(s,c.signal)),"checked"),f=o.timeout?o.timeout/(i?2:1):Bo;try{return await o.
wait(u(),f,()=>c.abort())}catch(d){throw St(d)&&!or(d)&&r.failed(s),d}}async identity(e,n){let r=this.
addresses.identities.get(e);if(r)return r;let o=await this.request(e+"/v1/genesis",{signal:n});return await o.
text(),this.addresses.identities.set(e,o.headers),o.headers}async request(e,n,r){let o={"Content-Typ\
e":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["Idempotency-Key"]=
r);let s=await fetch(e,{headers:o,...n});if(s.ok)return s;let i=cs(s.status,await s.text());throw i.
retryAfter=Si(s.headers.get("Retry-After")),i}async retryRead(e){let n=this.limit.started();for(let r=0,
o=0;;)try{return await e(this.withLimit(n))}catch(s){if(!St(s))throw s;let i=n.timeout&&!(s instanceof
z&&s.status===500),c=or(s)?await n.backOff(s,++r):++o<this.addresses.urls.length+ +(s instanceof TypeError)||
i&&await n.backOff(s,o);if(n.check(),!c)throw s}}get(e,n={}){let o=Object.entries(n).filter(([,s])=>s!==
void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`).join("&");return this.retryRead(s=>s.ask(o?`${e}\
?${o}`:e))}async run(e,n){let r=Xt(e,n),o=await this.retryRead(c=>c.ask("/v1/query",r)),{warnings:s=[],
lacks:i}=o;for(let c of s)console.warn(`juno: ${c}`);return i&&console.warn(`juno: the result lacks \
entries 1 to ${i}, which are not held there`),o}};function Xt(t,e){let n=e.map(o=>typeof o=="bigint"?
pu(o):o),r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(Xt,"questionBody");var pu=a(
t=>({type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");var ki=4,gu=100,mu=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function yu(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?Pr(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(yu,"decode");function wu(t){h(t.length<=gu,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);h(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=ue,`${t} is not an integer from\
 0 to 2^64-1`),c}a(wu,"exactInteger");function Jt(t,e=!1){let n=yu(t);JSON.parse(n);let r=n.matchAll(
mu),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return wu(i);if(h(
c<ki,`nested more than ${ki} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);h(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(Jt,"parseJSON");function ne(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(ne)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${ne(n)}:${ne(t[n])}`)}}`}
a(ne,"canonical");var $i="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Bi=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function _o(t){let e="";try{e=atob(t??"")}catch{}return h(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(_o,"unbase64");function ar({checkpoint:t,path:e}){h(H(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
h(e.length<=64,"a path that is too long"),e.forEach(f=>_(f,32));let n=t.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),_o(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[d,l,...p]=f.split(" ");h(d==="\u2014"&&l&&!Bi.test(l),"a signature of nob\
ody");let m=_o(p.join(" "));return h(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:U(i),signatures:c,path:e}}a(ar,"readSeen");function cr(t){
let[e,n,...r]=t.split("+"),o=_o(r.join("+"));h(e&&!Bi.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=U(o.subarray(1));return ve(s),h(L(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(cr,"readWitness");function ur(t,e,n,r,o){
if(t){h(t.origin==="juno/"+e,"a checkpoint of another ledger"),h(n.index<=t.size,"an entry that witn\
esses have not seen");let c=Jn(L("\0",n.hash),n.index-1n,t.size,t.path);h(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];h(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(y=>y.name===
c&&y.id===U(u.subarray(0,4)));if(!f||s.has(f.key))continue;let d=BigInt("0x"+U(u.subarray(4,12)).padStart(
1,"0")),l=H(`cosignature/v1
time ${d}
${t.text}`),p=u.length===76&&d<=253402300799n;h(p&&Ln(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(d)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(ur,"checkSeen");function fr(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);h(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;h(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return h(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(fr,"checkKnown");var xu=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
bu=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,vu=`
  account_changes account_statement accounts accounts_history assertions balance
  balance_sheet balance_sheet_by balances commands currencies diffs entry_references events
  guards import_links imports income_statement income_statement_by journal journal_tags keys
  log modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g);function Eu(t){let e=a(u=>t[u]??"","at"),n=[],r=[],o=[{owner:"",
selects:!1}],[s,i]=[0,0];t.forEach((u,f)=>{let[d,l]=[o.at(-1),e(f-1)];if([".",":","@","#"].includes(
l)&&u!=="("&&u!==")")return;let p=u==="from"&&d.selects&&l!=="distinct";if(u==="as")i=l===")"?s-1:f-
1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),selects:!1});let m=e(i).replace(
/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(m)}else u==="("?(o.push({owner:d.
owner,selects:!1}),s=f):u===")"&&o.length>1?o.pop():u==="select"?d.selects=!0:u==="balance"&&e(f+1)===
"("&&["select",","].includes(l)?r.push([d.owner,"balance("]):(p||u==="join"||u==="table")&&r.push([d.
owner,e(f+1)+(e(f+2)==="("?"(":"")])});let c=new Set([""]);for(let[u,f]of r.reverse())c.has(u)&&c.add(
f);return{own:n,used:c}}a(Eu,"outline");function Ou(t,e){let n=a(r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(
o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&vu.some(n)}a(Ou,"readsLedger");function _i(t,e){
let n=t.match(xu)??[],r=n.filter(d=>!/^(?:--|\/\*|[`[\]])/.test(d)).map(d=>d.toLowerCase()),o=r[0]===
"explain"||n.some(d=>bu.test(d)),{scope:s,timezone:i="UTC"}=e,{own:c,used:u}=Eu(r),f=[];return s&&f.
push(`not proven: anything about accounts outside the scope ${JSON.stringify(s)}; the statement was \
answered as if they did not exist`),(o||!Ou(c,u))&&f.push("not proven: that the rows say anything ab\
out the ledger; the statement does not plainly read one of its tables"),c.length&&f.push(`not proven\
: that these are tables of the ledger, since the statement defines them itself: ${JSON.stringify(c.join(
", "))}`),i!=="UTC"&&!i.includes("@")&&f.push("not proven: which version of the time zone data the n\
odes used"),f}a(_i,"queryLimits");var No=["any","integer","text","amount","real","bytes","boolean","index","time"],Au=No.slice(1,6),Ru={
any:"text",index:"integer",time:"text"};function dr(t){return h(No.includes(t),"an unknown type"),Uint8Array.
of(No.indexOf(t))}a(dr,"typeByte");function Qt(t){return h(typeof t=="string","a text that is not a \
string"),ge(H(t))}a(Qt,"textBytes");function Tu(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(Tu,"realText");function Su(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(_(t.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),h(t!=="NaN"&&Tu(Number(t))===t,"a value th\
at is not of type real")),e}a(Su,"realBytes");function ku(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return h(n,`a value that is not of type ${t}`),BigInt(e)}a(ku,"integerOf");function Ni(t){return h(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(Ni,"truth");function Io(t,e){
h(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=dr(t);return t===
"text"||t==="amount"?I(n,Qt(e)):t==="bytes"?I(n,ge(_(e))):t==="real"?I(n,Su(e)):t==="boolean"?I(n,G(
Ni(e),1)):I(n,G(BigInt.asUintN(64,ku(t,e)),8))}a(Io,"valueBytes");var Po=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function Ii(t){if(Po(t)==='["type","value"]')return Io(t.type,t.value);h(
Po(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=_(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return h(U(H(n))!==t.hex,"UTF-8 in hexadecimal digits"),I(dr(t.type),
ge(e))}a(Ii,"typedBytes");function Pi({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);h(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Po(e)==='["type"\
]';return I(Qt(t??""),r?Uint8Array.of(0):Ii(e))}a(Pi,"argumentBytes");function Ci(t,e){let n=Ru[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Io("integer",String(
Ni(e))):Io(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return h(Au.includes(e.type)&&!o,"a cell with a type that it cannot have"),Ii(e)}a(Ci,"cellBy\
tes");var hr="juno query receipt 1",$u=18,Bu=1e6,Mi=["dialect","timezone","quotients","parameters","user",
"database","scope"],Co=/^[ \t\r\n]*set/i,_u="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Mo(t){try{let e=typeof t=="string"?H(t):t;return e.length>32<<20?!1:Jt(e,!0).format.
startsWith(hr.slice(0,-1))}catch{return!1}}a(Mo,"isQueryReceipt");function Nu(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return h(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(Nu,"readReadin\
g");function Iu({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>Mi.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);h(s&&Object.entries(e).every(o),"a bad setting"),h(typeof t=="string"&&!Co.
test(t),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=Mi.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=Ot.create().update(H("juno1/typed-query"));return c.update(Qt(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(te(0)).update(G(r,8)).update(te(n.length)),n.forEach(u=>c.update(Pi(u))),U(c.digest())}
a(Iu,"questionHash");function Pu({columns:t,rows:e}){h(t.length&&e.length*t.length<=Bu,"no columns, \
or too many cells");let n=Ot.create().update(H("juno1/rows")).update(te(t.length));return t.forEach(
({name:r,type:o})=>n.update(Qt(r)).update(dr(o))),e.forEach(r=>{h(Array.isArray(r)&&r.length===t.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Ci(t[s].type,o)))}),U(
n.update(Uint8Array.of(0)).update(G(e.length,8)).digest())}a(Pu,"rowsHash");function Cu(t){yt(t.format,
"juno query receipt",1),h(t.format===hr,`this program knows the format "${hr}"`),h(t.epochs.length<=
4096&&t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;
h(typeof e=="bigint","an index that is no number");let r=$(_(t.position.header),ft);return{words:t,genesis:$(
_(t.genesis),Re),ends:t.epochs.map(o=>({before:U(_(o.previous_hash,32)),entry:$(_(o.entry),Be),certificate:$(
_(o.certificate),He)})),header:r,asked:Iu(t.query),at:{index:e,hash:J(U(_(n,32)),e,r)},answer:Pu(t),
readings:t.readings.map(o=>$(_(o.bytes),Nu)),seen:t.witnessed===void 0?void 0:ar(t.witnessed)}}a(Cu,
"readParts");function Mu(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,f]=[dt(t.header.term),_e(t.header.time)];return{format:hr,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:e.rows,
position:{...t.at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((d,l)=>({node:`nod\
e${d.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:d,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:d,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(Mu,"inWords");function Hu(t){h(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=Jt(t,!0),n=Cu(e);return h(ne(e)===ne(Mu(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no query receipt\
: ${e}`)}}a(Hu,"readQueryReceipt");function ju(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
h(we(o.term)===e.epoch,`${s} signed in another epoch`),h(o.key===Z(i),`a signature under a key that \
is not that of ${s}`),ye(i,$u,t.genesis.ledger,o.body,o.signature,s),h(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),h(ce(o.at,t.at),`${s} signed another position`),h(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return h(n.length>e.faulty,`the result has ${r} that it needs`),n}a(ju,"checkRe\
adings");function en(t,e,n=[],r=n.length,o,s){let i=Hu(typeof t=="string"?H(t):t),{query:c,columns:u,
rows:f,position:d}=i.words,[l,{index:p,hash:m}]=[i.genesis.ledger,i.at],y=er(i.genesis,o,e),g=ht(i.genesis,
i.ends);h(p>=c.at,"a position before the entry that was asked for");let w=p>1n||d.previous_hash===i.
genesis.origin;h(w,"a first entry that follows no genesis"),h(i.header.time>=Ze(g,i.header.term,i.at).
time,"an entry older than its epoch");let[R,x]=[g.at(-1).members,_e(i.header.time)],v=ju(i,R),O=ur(i.
seen,l,i.at,n.map(cr),r),E={ledger:l,epochs:g,index:p,term:i.header.term,chain:[m],committedIn:ue},b=[
`proven: that is the result at entry ${p} of ${x} in ledger ${l}`,`because ${v.length} of the ${R.voters.
size} voters of epoch ${R.epoch} signed that, and it takes ${R.faulty+1}: ${v.join(", ")}`,`proven: \
the chain hash of entry ${p} is ${m}`,..._i(c.sql,c.settings),...fr(E,s),...O.map(T=>`${T}; witnesse\
s check the entry, and not the rows`),...tr(E,y,e),`assumed: at most ${R.faulty} of those ${R.voters.
size} voters lie`,_u,"not proven: that later entries have not changed the result"];return e||b.push(
"not proven: that this is the ledger you mean; compare its hash"),{ledger:l,...c,index:p,hash:m,time:x,
columns:u,rows:f,proven:b.map(Se)}}a(en,"verifyQuery");function Hi(t){let e=a(r=>Se(ne(r)),"json"),n={
dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settin\
gs ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length}\
 ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(Hi,"querySentenc\
es");var Xe=class extends Y{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function Uu(t){let{status:e,code:n,value:r,message:o}=t,s=I(G(["ok","refused"].indexOf(e)+1,1),lr(
n),lr(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(h(c>0n&&c<=ue,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=I(s,te(c),lr(t.at??""),_(t.effects,
32))),s=I(G(c?2:1,1),s,lr(o)),{...$(s,Wn),status:e,words:i}}a(Uu,"readClaimed");function lr(t){return h(
typeof t=="string","a field of the result that is not a string"),ge(H(t))}a(lr,"text");function qu(t,e){
switch(Oe[t]){case"command":return $(e,de);case"batch":return $(e,Ve);case"key":return $(e,Gt)}}a(qu,
"readSigned");function Lu(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=$(_(t.entry.bytes),Be),
i=a(c=>({before:tn(c.previous_hash),entry:$(_(c.entry),Be),certificate:$(_(c.certificate),He)}),"rea\
dEnd");return h(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:tn(
t.entry.previous_hash),signed:qu(s.type,s.payload),signer:t.signer===void 0?void 0:tn(t.signer),cosigners:(t.
cosigners??[]).map(tn),head:e&&$(_(e.head),Ve),path:(e?.path??[]).map(tn),result:t.result&&Uu(t.result),
answers:n.map(c=>$(_(c.bytes),bo)),links:r.map(c=>$(_(c),ft)),certificate:$(_(o.bytes),He),ends:t.epochs.
map(i),genesis:$(_(t.genesis),Re),seen:t.witnessed===void 0?void 0:ar(t.witnessed)}}a(Lu,"readParts");
function tn(t){return _(t,32),t}a(tn,"hex32");var ji=a(t=>t.length?t:void 0,"unlessEmpty");function Du(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===oe){let{key:d,request:l,expires:p,language:m,
text:y}=o;i={key:d,request:l,expires:p,language:m,text:y},i={...i,gas:o.gas||void 0,cosigners:ji(o.cosigners)}}
let c=s&&o?.kind===oe?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(d=>`node${d.node}`);return{format:t.seen?"juno receipt 2":"juno receipt 1",cluster:t.
genesis.ledger,entry:{index:n.index,hash:J(t.before,n.index,n),term:dt(n.term),time:_e(n.time),type:Oe[n.
type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.signer,cosigners:ji(
t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((d,l)=>({node:`node${d.node}`,bytes:e.
answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:dt(r.term),nodes:f,bytes:e.certificate.
bytes},epochs:t.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:m,certificate:y}=e.epochs[l];return{
index:d.index,previous_hash:p,entry:m,certificate:y}}),genesis:e.genesis,witnessed:t.seen&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(Du,"inWords");function Ho(t){h(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=Jt(t);yt(e.format,"juno receipt",2);let n=Lu(e);return h(ne(e)===
ne(Du(n,e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this i\
s no receipt: ${e}`)}}a(Ho,"readReceipt");function Je(t,e,n=[],r=n.length,o,s){if(Mo(t))return Hi(en(
t,e,n,r,o,s));let i=Ho(typeof t=="string"?H(t):t),{entry:c,certificate:u,links:f}=i,d=i.genesis.ledger,
l=er(i.genesis,o,e),p=ht(i.genesis,i.ends),{members:m,voted:y}=Xn(Wt(i.genesis,u.term),p,u);h(c.index>
1n||i.before===i.genesis.origin,"a first entry that follows no genesis");let g={index:c.index,hash:J(
i.before,c.index,c)};Ze(p,c.term,g);let w=[g.hash];if(ce(g,u.at))h(!f.length,"links that lead nowher\
e");else{let T=g;for(let q of f){let N=T.index+1n;T={index:N,hash:J(T.hash,N,q)},Ze(p,q.term,T),w.push(
T.hash)}let C=T.index+1n===u.at.index&&T.hash===u.before;h(C,"a chain that does not lead to the cert\
ificate"),Kt([c,...f,u.first]),w.push(u.at.hash)}let R=`entry ${c.index} (${Oe[c.type]}) of ${_e(c.time)}`,
x=Fu(i),{result:v,problem:O}=Gu(i,g,p.at(-1).members),E={ledger:d,epochs:p,index:c.index,term:c.term,
chain:w,committedIn:u.term},b=[`proven: ${R} is in ledger ${d}`,`proven: its chain hash is ${g.hash}\
, and with it everything before it`,y.length?`because ${y.length} of the ${m.voters.size} voters of \
epoch ${m.epoch} signed that entry ${u.at.index} is final: ${y.map(T=>`node${T}`).join(", ")}`:`beca\
use the chain leads to the recovery at index ${u.at.index}, which the ledger's id covers; no voter a\
ttests that entry`,...x,...v,...ur(i.seen,d,g,n.map(cr),r),...fr(E,s),...tr(E,l,e),`assumed: at most\
 ${m.faulty} of those ${m.voters.size} voters lie`,n.length?$i:Yn];if(e||b.push("not proven: that th\
is is the ledger you mean; compare its hash"),O)throw new Xe(O,b.map(Se));return b.map(Se)}a(Je,"ver\
ify");function Ui(t,e){let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`proven: the genesi\
s says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that is; the genesis do\
es not know it, the voters accepted it"}a(Ui,"owner");function Fu(t){let{signed:e,signer:n,head:r}=t,
o=Wt(t.genesis,t.entry.term);if(!e)return h(!n&&!t.cosigners.length&&!r,"a signer, of an entry that \
has none"),[];let s=e;if(e.kind===oe&&e.form===1){h(r&&r.key===e.key,"a command of a batch, without \
the head of its batch");let f=e.request-r.first;h(f>=0n&&f<r.count,"a command that is not in its bat\
ch");let d=Jn(L("\0",t.entry.payload),f,r.count,t.path);h(d===r.root,"a command that is not in its b\
atch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Z(n)===s.key,"the key of somebody \
who did not sign"),ve(n),ye(n,s.kind,o,s.body,s.signature,"the client");let i=e.kind===oe?`request ${e.
request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,Ui(t,n)],u=[...t.cosigners];
return e.kind===oe&&e.cosigners.forEach((f,d)=>{let l=u[0];if(!l||Z(l)!==f){c.push(`not proven: that\
 key ${f} signed it, which it names`);return}ve(l),ye(l,oe,o,e.cosigned,e.cosignatures[d],"a cosigne\
r"),c.push(`proven: key ${f} signed it too`,Ui(t,l)),u.shift()}),h(!u.length,"a key of no cosigner"),
c}a(Fu,"checkSigner");function Gu(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===oe?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};let i=["noop","term-start"].includes(
Oe[t.entry.type]??"")&&o.words.gas;h(i||r&&r.kind!==ut,"a result of an entry that has none");let c=r&&
r.kind!==ut?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.name??s[0]?.client,
f=new Set;for(let g of s){let[w,R]=[`node${g.node}`,n.voters.get(g.node)],x=g.client===u&&g.request===
c&&ce(g.at,e);h(x&&g.command===t.entry.payloadHash,"an answer about something else"),h(g.result.hash===
o.hash,"an answer with another result"),h(R&&!f.has(g.node),`an answer of ${w}, who is no voter or a\
nswered twice`),h(g.key===Z(R),`an answer under a key that is not that of ${w}`),ye(R,mi,t.genesis.ledger,
g.body,g.signature,w),f.add(g.node)}let d=s.some(g=>g.result.message===o.message);if(h(d||!s.length,
"a message that is not that of any answer"),f.size<=n.faulty){let g=`it has ${f.size} of the ${n.faulty+
1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${g}; the ent\
ry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].filter(Boolean).join(
" "),m=`${f.size}, it takes ${n.faulty+1}`,y=`voters of epoch ${n.epoch} who signed that`;return{result:[
`proven: its result is ${p}; ${y}: ${m}`]}}a(Gu,"checkResult");var jo=2n**52n,nn=a(()=>BigInt("0x"+U(mo(8))),"random64"),pr=a(()=>jo+nn()%jo,"newCallTag"),gr=a(()=>U(
mo(16)),"newIdempotencyKey");function rn(t){try{let{expires:e,request:n}=$(t,de);return e/jo===1n?n:
void 0}catch(e){if(e instanceof Y)return;throw e}}a(rn,"taggedRequest");async function mr(t,e,n){let o=Xt(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new xe(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a(mr,"findRequest");async function Ku(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===L("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await mr(t,
e.client,n))}a(Ku,"isOwn");var zu=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).
includes("too old"),"isTooOld");async function qi(t,e,n){let[r,o]=[Yt(e),rn(e)],s=await t.ask("/v1/c\
ommands",{command:r}).catch(i=>{if(!o||!(i instanceof z)||i.status!==409)throw i;if(!zu(i))return;let c=new ke(
`409: the gateway says that request ${o} is too old, which cannot be verified: check that the comman\
d is not in the log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await Ku(
t,s,o,e)))return{...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be con\
firmed: ${i}`;throw new xe(c,{cause:i})}throw new De(`409: request ${o} is that of another command`)}
a(qi,"submitOnce");async function Uo(t,e,n,r){for(let o=0;;)try{return await t()}catch(s){let i=s instanceof
z&&!(s instanceof xe);if(s instanceof De||s instanceof ke||i&&!o)throw s;if(i||!await e.backOff(s,++o,
r))throw n(s)}}a(Uo,"untilKnown");async function lt(t,e,n){let{text:r}=await t.send(`/v1/entries/${n}/receipt`),o=Ho(H(r));return h(o.
genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`the \
receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(lt,"fetchReceipt");function Li({entry:t,
signed:e},n){if(rn(n)||e?.kind!==oe)return t.payloadHash===L("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=$(n,de);return r(e)===r(o)&&e.text===o.text}a(Li,
"isOfPayload");async function Wu(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===oe&&s.request-
o.first===BigInt(r);h(c,`entry ${i.index} is not command ${r} of a batch`);let u=await lt(t,e,Number(
i.index)-r);return Je(u.text,e),u.r}a(Wu,"firstOfBatch");async function Vu(t,e,n,r){let[o,s]=[Zt(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!Li(n,o)){h(r.replayed,i);let c=await mr(
t,r.client,$(o,de).request),{text:u,r:f}=await lt(t,e,c);Je(u,e),h(Li(f,o)&&f.result&&!f.result.words.
gas,i),h(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a(Vu,"checkSent");async function Di(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&$(Zt(r.command),de).form===1?await Wu(t,e,n,s):n;if(await Vu(t,
e,c,r),!n.result)return;let{status:u,code:f,value:d}=n.result,l=f===(r.code??"")&&d===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");h(l&&p,`entry ${o} has another result`)}a(Di,"checkOutco\
me");async function Fi(t,e,n){let r=$(n,de),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await mr(t,
o,r.request),{text:i,r:c}=await lt(t,e,s),{answers:u}=c;try{Je(i,e)}catch(p){if(!(p instanceof Xe))throw p;
u=[]}let{signed:f}=c;if(h(f?.kind===oe,`entry ${s} is not a command`),h(f.request===r.request,`entry\
 ${s} has another request number`),h(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let d=a(p=>c.genesis.clients.find(m=>Z(m.key)===p)?.name,"owner"),l=u[0]?.client??
d(f.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(Fi,"proveTaken");var Gi=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,Yu=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Zu={n:`
`,r:"\r",t:"	"},Xu=["Do","Post","Reverse","Capture","Adjust","Void"],sn={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Qe=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Zu[r]??r),"unquote");function Ki(t){let e=t.match(Gi)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(Ki,"hasIdempotencyKey");function zi(t){let[,e,n=t]=Yu.exec(t)??[];
return e?Qe(e):n}a(zi,"withoutIdempotencyKey");function Wi(t,e,n,r){let o=0;for(let s of yr(t,r)){if(s.
verb==="Do")return!0;if(sn[s.verb])continue;let i=e[o++];if(!i||!Xi(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(Wi,"journalMatches");function Vi(t,e,n){let r=0;for(let{verb:o,target:s,of:i,header:c,
runs:u}of yr(t,n)){if(u)return!0;let f=sn[o],d={event:f,reference:s??c.reference,actor:i};if(f&&ne({
...e[r++]})!==ne(d))return!1}return r===e.length}a(Vi,"pendingMatches");function Yi(t,e){let n={...t[0],
memo:void 0,postings:void 0};return t.length===1&&ne(n)===ne({date:e})}a(Yi,"isPlainEntry");function Zi({
journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[r]=t;if(e||t.length!==
1||!r?.captures||!r.captures_actor)return!1;let o=Ji("Capture",r.captures,r.captures_actor);o.header.
reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return on(s("debit"),s("cre\
dit"),"currency")&&Xi(o,r,n)}a(Zi,"isDeadlineStep");function Xi(t,e,n){let r={date:n,...t.header},{tags:o}=t;
return t.verb==="Reverse"&&(r.reverses=t.target??e.reverses),t.verb==="Capture"&&([r.captures,r.captures_actor]=
[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].filter(([,i])=>i)),
o.length&&(r.tags=Object.fromEntries(o)),ne({...e,postings:void 0})===ne(r)&&Ju(t,e.postings)}a(Xi,"\
entryMatches");function Ju({verb:t,amount:e,postings:n},r){if(e){let s=["debit","credit"].map(i=>({...e,
side:i,account:""}));return on(r,s,"side","currency")}if(!n.length)return!0;if(t!=="Post")return on(
r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Ce(s.amount)}));return ne(o)===ne(n)}a(
Ju,"postingsMatch");function on(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){let i=JSON.
stringify(n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[f="",d="1"]=Ce(s.amount).split("%"),[l="",p=""]=f.
split("."),[m,y]=[BigInt(l+p),BigInt(d)*10n**BigInt(p.length)];r.set(i,[c*y+(o<t.length?m:-m)*u,u*y])}
return[...r.values()].every(([o])=>o===0n)}a(on,"sameTotals");function Ji(t,e,n){return{verb:t,target:e,
of:n,header:{},tags:[],postings:[]}}a(Ji,"newStatement");function*yr(t,e){let n=t.matchAll(Gi),r=a(()=>n.
next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!Xu.includes(o))continue;let s=o==="Do"||o===
"Post"?"":r(),i=s.startsWith('"')?Qe(s):void 0,c=Ji(o,i,e);for(let u=r();!c.runs&&!["",";","}"].includes(
u);u=r())Qu(c,u,r);yield c}}a(yr,"readStatements");function Qu(t,e,n){if(e==="run"&&(t.runs=!0),e===
"force"&&(t.force=!0),e==="pending"&&(t.verb=e),e==="of"&&(t.of=Qe(n())),e==="date"&&(t.header.date=
n()),e==="ref"&&(t.header.reference=Qe(n())),e==="memo"&&(t.header.memo=Qe(n())||void 0),e==="tag"&&
t.tags.push([Qe(n()),Qe(n())]),e==="amount"&&(t.amount={amount:n(),currency:n()}),e==="debit"||e==="\
credit"){let[r,o,s]=[Qe(n()),Ce(n()),n()];t.postings.push({account:r,side:e,amount:o,currency:s})}}a(
Qu,"readClause");var Qi={...sn,Capture:"captured"};function ea(t){let e=t.time.slice(0,10),n=t.journal?.map(r=>{let o=!t.
command&&r.date<e?e:r.date;return{...r,date:o,force:void 0,reverses_actor:void 0}});return{...t,journal:n,
pending_changes:void 0}}a(ea,"withoutAdditions");function ta(t,e){let[n,r]=[t.journal??[],t.pending_changes??
[]];if(e?.language!==3){let c=(t.pending??[]).map(f=>["expired",f.reference,f.actor]);return e||c.push(
...n.map(f=>["captured",f.captures,f.captures_actor])),n.every(f=>!("force"in f||"reverses_actor"in f))&&
na(r.map(ra),c)}if(!n.length&&!t.pending)return!r.length;let{client:o}=t.command,[s,i]=[0,0];for(let c of yr(
e.text,o)){if(c.runs||c.verb==="Do")return!0;if(!sn[c.verb]&&!ef(c,n[s++],o)||Qi[c.verb]&&!tf(c,r[i++]))
return!1}return i===r.length}a(ta,"additionsMatch");var na=a((t,e)=>JSON.stringify(t)===JSON.stringify(
e),"same"),ra=a(t=>[t.event.replace("failed","expired"),t.reference,t.actor],"nameOf");function ef(t,e,n){
let r=t.verb==="Reverse",o=r&&t.target===void 0,s=(e?.reverses_actor??n)===(r?t.of:n);return e?.force===
t.force&&(o||s)}a(ef,"addedFieldsMatch");function tf(t,e){let{verb:n,target:r=t.header.reference,of:o,
postings:s}=t;return!e||!na(ra(e),[Qi[n],r,o])?!1:n!=="pending"?!0:e.postings.every(c=>c.delta===c.amount)&&
on(e.postings,s,"account","side","currency")}a(tf,"changeMatches");async function*oa(t,e,n,r,o){let s=Number(n),i=`follow=1&payload=1${r?"&journal=all":""}${o?"&pendin\
g=all":""}`;for(let c=s===1?e:void 0;;){let u=1e3;try{let f=await t.open(`/v1/entries?from=${s}&${i}`);
if(r&&f.headers.get("Juno-Journal")!=="all")throw await f.body.cancel(),new Y("the gateway has posti\
ngs of journal commands only: upgrade it");if(o&&f.headers.get("Juno-Pending")!=="all")throw await f.
body.cancel(),new Y("the gateway has no pending_changes: upgrade it and the nodes");for await(let d of sf(
f.body,t.limit)){let l=qo(s,()=>nf(JSON.parse(d),s,c)),m=l.payload===void 0&&l.type==="command"?(await lt(
t,e,s)).r:void 0,y=qo(s,()=>rf(l,m?.entry.payload));try{qo(s,()=>{of(o?ea(l):l,r,y);let g=o?ta(l,y):
!l.pending_changes;h(g,`the content of entry ${s} was altered`)})}catch(g){throw await hs(t,s),g}[c,
s]=[l.hash,s+1],yield l}}catch(f){if(!St(f))throw f;u=Math.min(Math.max(sr(f),u),$o)}await t.limit.pause(
u)}}a(oa,"followLog");function qo(t,e){try{return e()}catch(n){throw n instanceof Y?n:new Y(`entry ${t}\
 is malformed: ${n}`)}}a(qo,"refuseMalformed");function nf(t,e,n=t.prev_hash){h(t.index===e,`entry ${e}\
 was left out`);let r=(t.prev_hash??(e===1&&n))===n;h(r,`entry ${e} does not follow the one before i\
t`),_(n,32),_(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.
parse(t.time))],u={term:i,time:c,type:Oe.indexOf(t.type),payloadHash:t.payload_hash};for(let l=Oe.length;u.
type<0&&l<256;l++)if(t.hash===J(n,BigInt(e),{...u,type:l}))throw new Pe(`the type of entry ${e}`);let f=t.
term===dt(i)&&t.time===_e(c),d=t.hash===J(n,BigInt(e),u);return h(f&&d,`entry ${e} was altered`),t}a(
nf,"checkLink");function rf(t,e){let n=`the content of entry ${t.index} was altered`,r=t.payload===void 0?
e:_(t.payload);if(h(!r||L("",r)===t.payload_hash,n),t.type==="key"&&delete t.command,t.type!=="comma\
nd"){h(!t.command,n);return}let[o,s]=[$(r,de),t.command];return h(s.key===o.key&&BigInt(s.request)===
o.request,n),(s.text??"")!==o.text&&(h(o.language===3&&Ki(o.text),n),s.text=zi(o.text)),o}a(rf,"chec\
kContent");function of(t,e,n){let r=`the content of entry ${t.index} was altered`,o=t.time.slice(0,10);
if(t.type==="noop"||t.type==="term-start")return h(Zi(t,o),r);if(!n)return h(!t.journal&&!t.pending,
r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="applied";h(c&&Vi(n.text,t.pending,
s.client),r)}if(!t.journal)return;let i=n.language===3?Wi(n.text,t.journal,o,s.client):e&&Yi(t.journal,
o);h(i&&s.status==="applied",r)}a(of,"checkMovements");async function*sf(t,e){let[n,r]=[t.getReader(),
new TextDecoder];try{for(let o="";;){let{done:s,value:i}=await e.wait(n.read(),Bo);if(s)return;let c=(o+
r.decode(i,{stream:!0})).split(`
`);o=c.pop(),yield*c.filter(Boolean)}}finally{await n.cancel()}}a(sf,"lines");var sa=1e3,Lo="SELECT kind FROM accounts WHERE name = ? LIMIT 1",ia={sql:a(t=>`SELECT log_index, op,\
 side, amount, currency, balance_after, actor, reference, date, memo, committed_at FROM postings WHE\
RE account = ? AND log_index >= ? ${t}`,"sql"),key:["log_index","op"],fields:"index _ side amount cu\
rrency balance_after client reference date memo committed_at"},aa={sql:a(t=>`SELECT log_index, refer\
ence, side, p.currency, sum(p.amount), p.actor, holder, expires_at FROM pending_postings p JOIN pend\
ing_entries USING (reference, log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= \
? ${t} GROUP BY 1, 2, 3, 4, 6, 7, 8`,"sql"),key:["log_index","reference","side","p.currency"],fields:"\
index reference side currency amount client holder expires_at"};async function Do(t,e,n){let r=await t.
run({sql:Lo,at:n},[e]);if(r.rows.length)return r;throw Tt(404,"E-NOACCT",`there is no account ${JSON.
stringify(e)}`)}a(Do,"requireAccount");async function ca(t,e,n){let{rows:r}=await t.run({sql:"SELECT\
 1 FROM currencies WHERE name = ?",at:n},[e]);if(!r.length)throw Tt(404,"E-CURRENCY",`there is no cu\
rrency ${JSON.stringify(e)}`)}a(ca,"requireCurrency");async function*Fo(t,{sql:e,key:n,fields:r},o,s){
Ge(o,"account");let i=(await Do(t,o,s.at)).head.index,c=r.split(" ");for(let u=[];;){let f=u.length?
`AND (${n}) > (${n.map(()=>"?")})`:"",d={sql:`${e(f)} ORDER BY ${n} LIMIT ${sa}`,at:i},{rows:l}=await t.
run(d,[o,u[0]??s.start??1,...u]);for(let p of l){let m=Object.fromEntries(c.map((y,g)=>[y,p[g]]));delete m.
_,yield{...m,side:m.side==="D"?"debit":"credit"}}if(l.length<sa)return;u=l.at(-1).slice(0,n.length)}}
a(Fo,"accountRows");function af(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(af,"typed");function ua(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(ua,"ratio");
function cf(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[ua(n),ua(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(cf,"sameArgument");async function fa(t,e,n,r){
if(Co.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let{headers:o,text:s}=await t.send("/v1/query/receipt",n),i=o.get("Juno-Warning");i&&console.warn(
`juno: ${i}`);let c=en(s,e),u=a(w=>w.replace(/^[ \t\r\n]+/,""),"trimmed");h(u(c.sql)===u(n.sql),"the\
 receipt is of another statement");let{dialect:f="juno",timezone:d="",scope:l,...p}=c.settings;h(r||
!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=f===(n.dialect||
"juno")&&d===(n.timezone??"");h(m&&!Object.keys(p).length,"the receipt has other settings"),h(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let y=JSON.parse(JSON.stringify(n.args)).
map(af),g=y.length===c.args.length&&c.args.every((w,R)=>w.name===void 0&&cf(y[R],w));return h(g,"the\
 receipt has other arguments"),s}a(fa,"fetchQueryReceipt");var Go=2,la=1025,da=1n<<22n,pa=a(t=>t+da+nn()%da,"farAhead");function ga(t,e){let n=L("juno1/client-\
batch",H(t.join(`
`))).slice(0,32);return[Lr(`Group key ${fe(e)} digest "${n}"`,t[0]),...t.slice(1)]}a(ga,"keyedTexts");
function uf(t){let e=t.map(n=>L("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)n.push(
r+1<e.length?L("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(uf,"rootOf");function ff(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(ff,"joinAll");function ma(t,e,n,r){
let o=_(t.id),s=I(G(257,2),o),i=te(pr()),c=r.map((d,l)=>I(s,te(n+BigInt(l)),i,G(Le(d),1),ge(H(d)))),
u=I(te(n),te(c.length)),f=I(G(Go,1),o,u,_(uf(c)));return ff([f,Dt(t,ut,e,f),...c.map(ge)])}a(ma,"sig\
nBatch");function ha(t){let e=new qe(t);return Ve(e),e.sized(524288)}a(ha,"firstCommand");async function ya(t,e){
try{return{...await t.ask("/v1/batches",{batch:Yt(e)}),command:Yt(ha(e))}}catch(n){if(!(n instanceof
z)||n.status!==409)throw n;let r=rn(ha(e));if(!r)throw n;let o=new ke(`409: the gateway says that th\
e requests from ${r} on are used or too old, which cannot be verified: check that the batch is not i\
n the log before you send it again`);throw o.details=n.details,o}}a(ya,"submitBatchOnce");var df="SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?";async function hf(t,e){
let n=a(async({id:o})=>(await t.ask(`/v1/keys/${o}`)).client,"owner");if(e.length)return Promise.all(
e.map(n));let r=(await t.send("/v1/genesis")).headers.get("Juno-Signer");if(r)return new URLSearchParams(
r).getAll("client");throw new z("the gateway names no client that it signs as: open the ledger with \
a key")}a(hf,"signerNames");async function wa(t,e,n){let r=await t.retryRead(c=>hf(c,e)),{rows:o}=await t.
run(df,[n,r.join(",")]),s=["status","code","message","value"].flatMap(c=>{let u=o.filter(([f])=>f===
c).map(([,f])=>f);return u.length?[[c,u.join(`
`)]]:[]}),i=o.filter(([c])=>c==="change").map(([,c,u,f])=>({item:c,before:u,after:f}));return{...Object.
fromEntries(s),changes:i}}a(wa,"tryCommand");var wr=class{static{a(this,"Turns")}waiting=new Set;running=new Set;async take(e,n,r){let o={alone:e,
begin:a(()=>{},"begin")},s=new Promise(i=>o.begin=i);this.waiting.add(o),this.admit();try{return await n.
wait(s),await r()}finally{this.waiting.delete(o),this.running.delete(o),this.admit()}}admit(){for(let e of this.
waiting){let[n]=this.running;if(n&&(n.alone||e.alone||this.running.size===256))return;this.waiting.delete(
e),this.running.add(e),e.begin()}}};var xa=63,lf=64,pf=256n,gf=2048n,mf=1024,an=class t extends st{constructor(n,r,o){super();this.gateway=
n;this.key=r;this.hash=o}gateway;key;hash;static{a(this,"Ledger")}numbers={next:1n};rules=new Set;outcomes=[];turns=new wr;cosigners=[];static async open(n,r={}){
let o=new ir(new rr(n),r.token,new Vt(r.timeout)),s=o.withLimit(o.limit.started()),{genesis:i}=await s.
get("/v1/genesis"),c=$(Zt(i),Re).ledger,u=new t(o,r.key,c);if(h((r.ledger??c)===c,`${u.url} serves l\
edger ${c}`),!r.key)return u;let f=await s.get(`/v1/keys/${r.key.id}`);return u.numbers.next=BigInt(
f.next_request),u}get url(){return this.gateway.addresses.current}withOptions(n){rt(n,["timeout","si\
gnal","cosigners"]);let{limit:r}=this.gateway,{timeout:o=r.timeout,signal:s=r.signal,cosigners:i}=n,
c=this.withLimit(new Vt(o,s));if(i===void 0)return c;if(!this.key)throw new TypeError("cosigners nee\
d a ledger that is opened with a key");if(!i.every(f=>f?.id))throw new TypeError("a cosigner is a ke\
y from readKey");if(new Set([this.key,...i].map(f=>f.id)).size<=i.length||i.length>xa)throw new RangeError(
`want at most ${xa} different cosigners besides the sender`);return c.cosigners=[...i].sort((f,d)=>f.
id<d.id?-1:1),c}withLimit(n){let r=this.gateway.withLimit(n);return Object.assign(Object.create(Object.
getPrototypeOf(this)),this,{gateway:r})}started(){return this.withLimit(this.gateway.limit.started())}async skipUsedNumbers(n){
let{numbers:r}=this,o=await this.gateway.ask(`/v1/keys/${this.key.id}`),s=BigInt(o.highest_request??
o.next_request-1);s-r.next>=n&&(r.next=s+1n+nn()%pf)}sign(n,r=yn(n),o=0){let{key:s,cosigners:i}=this;
if(!s)throw new Error("a command has to be signed: open the ledger with a key");let c=I(te(this.numbers.
next++),te(o||pr())),u=i.map(({id:m})=>_(m)),f=I(G(u.length?258:256,2),_(s.id),c),d=u.length?[te(0),
te(u.length),...u]:[],l=I(f,G(r,1),ge(H(n)),...d),p=i.map(m=>Dt(m,oe,this.hash,l));return I(l,Dt(s,oe,
this.hash,I(l,...p)),...p)}async submit(n,r){let{gateway:o}=this.started(),s=a(d=>new Fe(n,d),"unkno\
wn"),i=a(()=>Fi(o,this.hash,n),"taken"),c=n[0]===Go?ya:qi,f=await Uo(a(()=>c(o,n,i),"attempt"),o.limit,
s,r);return this.outcomes.push({...f})>mf&&this.outcomes.shift(),f}async send(n,r){let o=this.started(),
s=a(()=>o.submit(o.sign(n),r),"attempt");return this.turns.take(!1,o.gateway.limit,()=>o.renumbering(
n,s))}async renumbering(n,r){for(let o=1;;o++){let s=o===1?gf:0n;this.key&&await this.skipUsedNumbers(
s).catch(()=>{});try{return await r()}catch(i){if(!(i instanceof De||i instanceof ke&&wn(n))||o===lf)
throw i}}}sendBatch(n,r,o){let{numbers:s}=this,i=ga(r,o??gr()),c=i.length>=la,u=a(async()=>{let f=c?
pa(s.next):s.next,d=f+BigInt(i.length);c||(s.next=d);let l=await this.submit(ma(n,this.hash,f,i));return s.
next<d&&(s.next=d),l},"attempt");return this.turns.take(c,this.gateway.limit,()=>this.renumbering(i[0],
u))}async requireRules(n){let r=new Map(n.filter(o=>o.needs).map(o=>[o.rules,o.needs]));for(let[o=fs,
s]of r)this.rules.has(o)||await ls(this.gateway,s,o)&&this.rules.add(o)}async write(n,r){let o=r();return this.
started().sendWrite(o,$t(n,[o]))}async sendWrite(n,r){return await this.requireRules([n]),this.key?this.
send(r?En(n.text,r):n.text):this.haveSigned(n,r??gr())}async haveSigned({method:n,path:r,body:o},s){
let{gateway:i}=this;i.addresses.urls.length>1&&await this.requireRules([{needs:"an unsigned write th\
rough several gateways",rules:us}]);let c=a(u=>new Fe(new Uint8Array,u,s),"unknown");return Uo(()=>i.
ask(r,o,n,s),i.limit,c)}get dryRun(){return new Tn(async(n,r)=>{let[o,s]=[r(),this.started()];if($t(
n,[o]))throw new TypeError("a dry run takes no idempotencyKey");return await s.requireRules([o]),wa(
s.gateway,this.key?[this.key,...this.cosigners]:[],o.text)})}async postAll(n,r={}){return this.started().
sendAll(Bs(n),r,!0)}async applyAll(n,r={}){return this.started().sendAll(Vr(n),r,this.cosigners.length>
0)}async sendAll(n,r,o){ot(r,[]);let s=$t(r,n);if(!n.length)throw new RangeError("a batch has no ent\
ries");if(await this.requireRules(n),!this.key)return this.sendWrite(Zr(n),s);if(o&&Ns(n))return Is(
await this.sendWrite(Zr(n),s),n.length);if(this.cosigners.length)throw new RangeError("a cosigned ba\
tch is one Group: at most 65,000 bytes, no groups");let i=n.map(c=>c.text);return this.sendBatch(this.
key,i,s)}async applyEach(n,r={}){ot(r,[]);let[o,s]=[Vr(n),this.started()],i=$t(r,o)??gr();if(o.length>
Wr)throw new RangeError(`applyEach takes at most ${Wr} commands`);if(await s.requireRules(o),o.length&&
!this.key){let u={method:"POST",path:"/v1/batches/each",body:Yr(o)};return(await s.haveSigned(u,i)).
outcomes}let c=[];try{if(o.length){let u=await s.send(En("(now)",i));if(u.code==="E-IDEMPOTENCY")return o.
map(()=>u)}for(let[u,{text:f}]of o.entries())c.push(await s.send(En(f,`${i} ${u}`)))}catch(u){throw!c.
length&&!(u instanceof Fe)?u:new Fe(new Uint8Array,u,i)}return c}async balance(n,r,o={}){rt(o,["at"]),
Ge(n,"account");let{gateway:s}=this.started(),i=await s.get("/v1/balances",{account:n,...o}),c=i.balances.
find(d=>d.currency===r);if(c)return c;let u=(await Do(s,n,i.index)).rows[0][0];return await ca(s,r,i.
index),{account:n,kind:u,currency:r,balance:"0",book_balance:"0",...{pending_debits:"0",pending_credits:"\
0",available:"0"}}}async balances(n,r={}){if(n==="")throw new RangeError("account is empty");n===void 0&&
arguments.length===1&&console.warn("juno: account is undefined, so these are the balances of all acc\
ounts");let{gateway:o}=this.started(),s=r.date===void 0?void 0:Bt(r.date),i=[];for(let c=r.at,u;;){let f=await o.
get("/v1/balances",{account:n,date:s,at:c,after:u});if(i.push(...f.balances),f.next===null)break;[c,
u]=[f.index,f.next]}return n&&!i.length&&!(await o.run(Lo,[n])).rows.length&&console.warn(`juno: the\
re is no account ${JSON.stringify(n)}`),i}postings(n,r={}){return rt(r,["start","at"]),Fo(this.gateway,
ia,n,r)}openHolds(n,r={}){return rt(r,["at"]),Fo(this.gateway,aa,n,r)}async lookup(n,{client:r,at:o}={}){
try{let{entries:s}=await this.gateway.get("/v1/journal",{reference:n,client:r,at:o});return s.map(Ai)}catch(s){
if(!(s instanceof z)||s.status!==409)throw s;let i=`409: ${JSON.stringify(n)} is a pending entry: se\
e lookupPending`;throw Object.assign(new Rt(i),{details:s.details})}}async lookupPending(n,{client:r,
at:o}={}){let s=this.started();await s.requireRules([{needs:"a pending entry"}]);let{entries:i}=await s.
gateway.get("/v1/pending",{reference:n,client:r,at:o});return i.map(({life:c,...u})=>({...u,tags:u.tags??
{},...ko(c)}))}async query(n,...r){return(await this.gateway.run(n,r)).rows}async rows(n,...r){let{columns:o,
rows:s}=await this.gateway.run(n,r),i=o.map(({name:u})=>u),c=i.find((u,f)=>i.indexOf(u)<f);if(c!==void 0)
throw new RangeError(`two columns are named ${JSON.stringify(c)}: rename one with AS`);return s.map(
u=>Object.fromEntries(i.map((f,d)=>[f,u[d]])))}async queryReceipt(n,...r){let o=typeof n!="string"&&
n.limited===!0,s=Xt(n,r);return this.gateway.retryRead(i=>fa(i,this.hash,s,o))}async receipt(n){let r=this.
outcomes.filter(o=>Number(o.index)===Number(n));return(await this.agreeingReceipt(n,r)).text}agreeingReceipt(n,r){
return this.gateway.retryRead(async o=>{let s=await lt(o,this.hash,n);for(let i of r)await Di(o,this.
hash,s.r,i);return s})}async prove(n,r=[],o){if(!n.command)throw new RangeError("the gateway signed \
this command: verify its receipt instead");let{text:s,r:i}=await this.agreeingReceipt(n.index,[n]),c=Je(
s,this.hash,r,o);if(!i.result)throw new Xe("the receipt holds no result",c);return c}follow(n=1,{journal:r,
pending:o}={}){if(r!==void 0&&r!=="all")throw new TypeError('journal: want "all"');if(o!==void 0&&o!==
"all")throw new TypeError('pending: want "all"');return oa(this.gateway,this.hash,n,!!(r??o),!!o)}async proveEntry(n,r=[],o){
let{text:s,r:i}=await this.agreeingReceipt(n.index,[]),c=J(i.before,i.entry.index,i.entry)===n.hash;
return h(c,`entry ${n.index} of the feed is not the ledger's`),Je(s,this.hash,r,o)}};function yf(t,e){if(!globalThis.process?.getBuiltinModule)throw new Error("Scratch needs Node 20.16 \
or later");let n=process.getBuiltinModule("node:child_process").spawn(t,e),{createInterface:r}=process.
getBuiltinModule("node:readline"),o=r({input:n.stdout})[Symbol.asyncIterator](),s="",i=a(u=>s=(s+u).
slice(-2e3),"note");n.on("error",i),n.stdin.on("error",i),n.stderr.on("data",i);let c=new Promise(u=>n.
on("close",u));return{send:a(u=>{n.stdin.write(u+`
`)},"send"),async reply(){let{done:u,value:f}=await o.next();if(!u)return JSON.parse(f);throw await c,
new Error(`the scratch ledger has stopped: ${s}`)},async stop(){n.stdin.end(),await c}}}a(yf,"spawnG\
ateway");var Ko=class t{constructor(e,n,r){this.gateway=e;this.clients=n;this.newest=r}gateway;clients;newest;static{
a(this,"Scratch")}static async start(e=["operator"],{program:n="juno"}={}){if(!Array.isArray(e)||!e.
length)throw new TypeError("want a list of clients");let r=["gateway","--scratch",e.join(","),"--sig\
n-as",e[0]],o=yf(n,r);return new t(o,e,await o.reply())}get url(){return this.newest.url}get now(){return new Date(
this.newest.time)}key(e){if(!this.clients.includes(e))throw new RangeError(`there is no client ${e}:\
 want one of ${this.clients.join(", ")}`);let{readFileSync:n}=process.getBuiltinModule("node:fs");return yo(
n(`${this.newest.directory}/keys/${e}.key`,"utf8"))}async ledger(e){return an.open(this.url,{key:this.
key(e)})}async advance(e){this.gateway.send(`advance ${mn(e)}`),this.newest=await this.gateway.reply()}close(){
return this.gateway.stop()}};export{kn as Batch,an as Ledger,Pe as Newer,ke as NumberTooOld,De as NumberUsed,Rt as PendingReference,
z as Problem,Y as Refused,Ko as Scratch,xe as Unavailable,Fe as Unknown,Xe as UnprovenResult,fu as credit,
uu as debit,Vn as formats,Ln as goodSignature,Mo as isQueryReceipt,Le as languageOf,yo as readKey,Je as verify,
ru as verifyExport,en as verifyQuery,Se as visible,$ as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
