// Built of src by: npm run build
var Yo=Object.defineProperty;var a=(t,e)=>Yo(t,"name",{value:e,configurable:!0});var ka=(t,e)=>{for(var n in e)Yo(t,n,{get:e[n],enumerable:!0})};var $a=a(t=>t/2**32|0,"fromNumH"),Ba=a(t=>t>>>0,"fromNumL");function Zo(t,e,n,r){let o=$a(n),s=Ba(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(Zo,"setU64FromNum");function dn(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(dn,"isBytes");var hn=a(t=>t?`"${t}" `:"","at\
itle");function Pe(t,e=""){if(typeof t!="number")throw new TypeError(hn(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(hn(e)+"expected integer >= 0, got "+t);return t}
a(Pe,"anumber");function Jo(t,e=""){if(typeof t!="boolean")throw new TypeError(hn(e)+"expected boolean, got type="+typeof t);
return t}a(Jo,"abool");function Re(t,e,n=""){if(dn(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Pe(e,"length");let r=dn(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=hn(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Re,"abytes");function Er(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(Er,"aexists");function Qo(t,e){Re(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(Qo,"aoutput");function ln(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(ln,"clean");function Or(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Or,"createView");var es=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",_a=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function U(t){if(Re(t),es)return t.toHex();
let e=[],n="";for(let r of t)e.push(_a[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(U,"bytesToHex");function Xo(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(Xo,"asciiToBase16");function Ue(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(es)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Xo(t.charCodeAt(s)),c=Xo(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Ue,"hexToBytes");function I(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Re(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(I,"concatBytes");function Ar(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||u.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>e?t(d,l):n(d,d.
length),"oneShot"),t))}a(Ar,"_wrapShortHash");function Na(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(Na,"_initHasher");function Tr(t,e){return Na(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(Tr,"_createHasher");function ts(t=32){Pe(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(ts,"rando\
mBytes");var Rr=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var Rt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Pe(e,"blockLen"),Pe(n,"outputLen"),Pe(r,"padOffset"),Jo(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Or(this.buffer)}update(e){Er(this),Re(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=Or(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){Er(this),Qo(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),Zo(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<u;d++,l+=4){
let p=f[d];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function Sr(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(Sr,"_primeRoots");var kr=Sr(
new Uint32Array(8),Math.sqrt,-1516613119);var $r=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var ns=Sr(new Int32Array(64),Math.cbrt,-366505483),pn=new Int32Array(new ArrayBuffer(64)),Br=!1;function ss(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(ss,"setBig32");var Pa=new Int32Array(8);function is(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],d=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
x=e[m];if(p>=16){let T=e[m+1&15],y=e[m+14&15];x=(x+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[m+9&15]+
((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[m]=x}d=((f+ns[p]|0)+x|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let g=p+1&15,w=e[g];if(p>=16){let T=e[g+1&15],y=e[g+14&15];w=
(w+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[g+9&15]+((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[g]=
w}d=((f+ns[p+1]|0)+w|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(is,"sha256Compress");function Ia(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let m=c+f;o[f>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=f>>>
2;m<16;m++)o[m]=0;let d=0,l=24;for(;f<u;f++,l-=8)d|=t[c+f]<<l;e>=c&&u<64&&(o[f>>>2]=d|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),is(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)ss(i,c,s[c>>>2]);
return i}a(Ia,"sha256OneShotCore");function Ca(t,e,n,r){let o=!Br,s=o?pn:new Int32Array(16),i=o?Pa:new Int32Array(
8);o&&(Br=!0);try{return Ia(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(Br=!1)}}a(Ca,"sha256HashOneShot");function Ma(t,e){let n=t.outputLen;return Ar(t,119,(r,o)=>Ca(
r,o,e,n))}a(Ma,"sha256Wrap");var Nr=class extends Rt{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)pn[r]=e.getInt32(
n,!1);is(this.S,pn)}roundClean(){for(let e=0;e<16;e++)pn[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},Pr=class extends Nr{static{a(this,"_SHA256")}constructor(){
super(32,kr)}};var rs=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),d;
do d=f,f=(n*d+u/(d*d))/r;while(f<d);t[i++]=Number(d/o),t[i++]=Number(d%o)}return t})(),gn=new Uint32Array(
16),mn=new Uint32Array(16),Ha=new Int32Array(16),_r=!1;function as(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,d=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,x=t[11]|0,g=t[12]|0,w=t[13]|
0,T=t[14]|0,y=t[15]|0;for(let E=0;E<80;E++){let v=E&15;if(E>=16){let A=e[v+1&15],k=n[v+1&15],M=e[v+14&
15],j=n[v+14&15],ee=A>>>1^k<<31^A>>>8^k<<24^A>>>7,se=A<<31^k>>>1^A<<24^k>>>8^A<<25^k>>>7,ae=M>>>19^j<<
13^M<<3^j>>>29^M>>>6,le=M<<13^j>>>19^M>>>29^j<<3^M<<26^j>>>6,pe=n[v+9&15]+n[v]+(se>>>0)+(le>>>0);e[v]=
e[v+9&15]+e[v]+ee+ae+(pe/2**32|0),n[v]=pe}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,S=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,C=(y>>>0)+rs[2*E+1]+n[v]+((w^p&(x^w))>>>0)+(S>>>0),q=T+rs[2*E]+e[v]+(g^l&(m^
g))+b,N=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,P=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),L=o&
i^u&(o^i);T=g,y=w,g=m,w=x,m=l,x=p;let B=(d>>>0)+C;l=f+q+(B/2**32|0)|0,p=B|0,f=c,d=u,c=s,u=i,s=r,i=o;
let R=C+(P>>>0)+(L>>>0);r=q+N+F+(R/2**32|0)|0,o=R|0}let O=(t[1]>>>0)+(o>>>0);t[0]+=r+(O/2**32|0),t[1]=
O,O=(t[3]>>>0)+(i>>>0),t[2]+=s+(O/2**32|0),t[3]=O,O=(t[5]>>>0)+(u>>>0),t[4]+=c+(O/2**32|0),t[5]=O,O=
(t[7]>>>0)+(d>>>0),t[6]+=f+(O/2**32|0),t[7]=O,O=(t[9]>>>0)+(p>>>0),t[8]+=l+(O/2**32|0),t[9]=O,O=(t[11]>>>
0)+(x>>>0),t[10]+=m+(O/2**32|0),t[11]=O,O=(t[13]>>>0)+(w>>>0),t[12]+=g+(O/2**32|0),t[13]=O,O=(t[15]>>>
0)+(y>>>0),t[14]+=T+(O/2**32|0),t[15]=O}a(as,"sha512Compress");function os(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(os,"sha512PaddedWord");function ja(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let d=0;d<16;d++)s[d]=os(t,e,f+d*8),i[d]=os(t,e,f+d*8+4);f+128===c&&(i[15]=e*8),as(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)ss(u,f,o[f>>>2]);return u}a(ja,"sha512OneShotCore");function Ua(t,e,n,r){let o=!_r,
s=o?Ha:new Int32Array(16),i=o?gn:new Uint32Array(16),c=o?mn:new Uint32Array(16);o&&(_r=!0);try{return ja(
t,e,n,r,s,i,c)}finally{ln(s,i,c),o&&(_r=!1)}}a(Ua,"sha512HashOneShot");function qa(t,e){let n=t.outputLen;
return Ar(t,239,(r,o)=>Ua(r,o,e,n))}a(qa,"sha512Wrap");var Ir=class extends Rt{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)gn[r]=e.getUint32(n),mn[r]=e.getUint32(n+4);as(this.S,gn,mn)}roundClean(){ln(gn,mn)}destroy(){this.
destroyed=!0,ln(this.buffer,this.S)}},Cr=class extends Ir{static{a(this,"_SHA512")}constructor(){super(
64,$r)}};var St=Ma(Tr(()=>new Pr,Rr(1)),kr);var Mr=qa(Tr(()=>new Cr,Rr(3)),$r);var Y=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&Se(e),n)}},Ie=class extends Y{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function xt(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Ie(
`the format "${t}"`)}a(xt,"refuseNewerFormat");var La=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
cs="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",Da=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
Fa=new RegExp(`[A-Za-z${cs}]+|[^${La}]`,"g"),Ga=new RegExp(`^[${cs}]+$`);function Se(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(Fa,n=>Ga.test(n)&&Da.test(
n)?n:n.replace(/[^ -~]/g,e))}a(Se,"visible");function h(t,e){if(!t)throw new Y(e)}a(h,"want");function _(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return h(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),Ue(t)}a(_,"unhex");var H=a(t=>new TextEncoder().encode(t),"utf8"),Ka=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function Hr(t){try{return Ka.decode(t)}catch{throw new Y("a text th\
at is not UTF-8")}}a(Hr,"fromUTF8");function D(t,...e){let n=e.map(r=>typeof r=="string"?Ue(r):r);return U(
St(I(H(t),...n)))}a(D,"hash");function K(t,e){return Ue(BigInt(t).toString(16).padStart(2*e,"0"))}a(
K,"fixed");function te(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(te,"uvarint");var me=a(t=>I(te(t.length),t),"sized"),fe=2n**64n-1n,kt=2n**63n-
1n,ce=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),qe=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return h(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return U(this.bytes(e))}u64(e=fe){
let n=BigInt("0x"+this.hex(8));return h(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return h(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Ie(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=fe){let n=0n;for(let r=0n;;r+=
7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(
n<=e,`${n} at ${this.at}, at most ${e}`),h(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return Hr(this.sized(e))}line(){
let e=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return h(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function $(t,e){let n=new qe(t),r=e(n);return h(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a($,"whole");function yn(t){let e=t.map(n=>U(H(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(yn,"ascend");var za=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var us=a((t,e)=>e?us(e,t%e):t,"gcd");function Ce(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&za.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",us(i,c)];[i,c]=[i/f,c/f];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return u+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${u}${i}%${c}`}a(Ce,
"amountText");var Wa=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var jr={day:86400,hour:3600,minute:60,second:1};function Va(t){let[,e,n,r="",o="+00",s="00"]=Wa.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(Va,"parseTime");function wn(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?Va(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(wn,"untilText");function xn(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*jr[e[2]];if(n===0||n>36500*jr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(jr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(xn,"durationText");var nt="##CODE",Ya=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
qr=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
Za=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function Le(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(nt);if(qr.test(e)&&(!n||fs(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&fs(e,!0))return 2;if(Ya.
test(e))return 0;let r=[...e.matchAll(Za)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(Le,"languageOf");var Xa=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
Ja=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function bn(t){let e=Le(t),[n,r]=[t.indexOf(nt),t.lastIndexOf(nt)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+nt.length));if(e===1&&!o&&Qa(t.slice(0,n))||(e!==1||r>n)&&ec(t.slice(r+nt.length)))throw new TypeError(
`the text has two readings: ${nt} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(bn,"onlyLanguageOf");function Qa(t){let e=Xa.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=Ur(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!Ur(t,1/0).closed}a(Qa,"opensC\
ode");function ec(t){let e=Ja.exec(t);return e!==null&&(!e[1]||Ur(t,-1/0).closed)}a(ec,"isWhole");function Ur(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Ur,"o\
penAtEnd");function fs(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(nt,s))return!1}}return!r&&n===0}a(fs,"marksAr\
eText");var tc=/^[ \t\r\n]*(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
vn=a(t=>tc.test(t)&&Le(t)===3,"isIdempotent");var G=class extends Error{static{a(this,"Problem")}status=0;details={};retryAfter=0},ue=class extends G{static{
a(this,"Unavailable")}},De=class extends G{static{a(this,"NumberUsed")}status=409},ke=class extends G{static{
a(this,"NumberTooOld")}status=409},$t=class extends G{static{a(this,"PendingReference")}status=409},
Fe=class extends Error{constructor(n,r,o){let i=`call again with the same reference, or if it has no\
ne, ${o?`repeat the call with the idempotency key ${JSON.stringify(o)}`:"submit the same payload aga\
in"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}};function ds(t,e){let n=[408,429].includes(t)||t>=500?ue:G,r=new n(`${t}: ${e}`);
r.status=t;try{r.details={...JSON.parse(e)}}catch{}return r}a(ds,"problemOf");function Bt(t,e,n){return Object.
assign(new G(`${t}: ${n}`),{status:t,details:{title:n,code:e}})}a(Bt,"codedProblem");function rt(t){
return t instanceof DOMException&&t.name==="TimeoutError"||t instanceof TypeError||t instanceof ue}a(
rt,"isLost");var hs=3,ls=4,Lr=5,nc=6,rc=nc;async function ps(t){let e=[];try{({rows:e}=await t.run("SELECT value \
FROM settings WHERE name = 'rules_version'",[]))}catch(n){if(!(n instanceof G)||n.status!==400)return}
return Number(e?.[0]?.[0]??0)}a(ps,"rulesOf");async function gs(t,e){let n=await ps(t);if(n&&n>rc)throw new Ie(
`entry ${e} cannot be checked: rules version ${n}`)}a(gs,"refuseNewerRules");async function ms(t,e,n){
let r=await ps(t);if(r===void 0||r>=n)return r!==void 0;throw Bt(422,"E-LANG",`${e} needs rules vers\
ion ${n}: run juno upgrade`)}a(ms,"requireRules");var _t="[A-Z][A-Z0-9]{0,31}",On="asset|liability|equity|income|expense",An="open|blocked|frozen|clos\
ed",oc={'"':'\\"',"\\":"\\\\","\n":"\\n"};function de(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>oc[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(de,"quote");var Dr=a(t=>t.startsWith("Group")&&Le(t)===3,"isGroup"),Fr=a(t=>Le(t)===3?t:`Do ${de(
t)}`,"asStatement");function Gr(t,e){return Dr(e)?t+e.slice(5):`${t} { ${Fr(e)} }`}a(Gr,"inGroup");var Tn=a(
(t,e)=>Gr(`Group key ${de(e)}`,t),"withKey");function ot(t,e){if(Object.prototype.toString.call(t)!==
"[object Object]")throw new TypeError(`want an object of options, not ${t}`);for(let n of Object.keys(
t))if(!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(ot,"checkNames");var st=a((t,e)=>ot(
t,[...e,"idempotencyKey"]),"checkOptions");function Nt(t,e){let n=t.idempotencyKey,r="an idempotency\
 key: 1 to 200 visible ASCII characters";if(n!==void 0)return ye(n,"[!-~]{1,200}",r);let o=e.find(i=>i.
paysAgain&&(i.unsetReference||"idempotencyKey"in t));if(!o)return;let s=o.unsetReference?"reference":
"idempotencyKey";console.warn(`juno: ${s} is undefined, so a retry would pay again: set it, or leave\
 it out`)}a(Nt,"keyOf");var ys=256;function Ge(t,e){let n=de(t);if(t==="")throw new RangeError(`${e}\
 is empty`);if(H(t).length>ys)throw new RangeError(`${e} has more than ${ys} bytes`);if(/\p{Cc}/u.test(
t))throw new RangeError(`${e} has a control character`);return n}a(Ge,"quoteName");function ye(t,e,n){
if(typeof t=="string"&&new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(
0,80)}" is not ${n}`)}a(ye,"bareWord");function Pt(t){if(ye(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date\
 such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`there is no\
 day ${t}`)}a(Pt,"dateText");function ws(t){if(Object.prototype.toString.call(t)!=="[object Object]")
throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>U(H(e))<
U(H(n))?-1:1)}a(ws,"sorted");var Me=class{static{a(this,"Clauses")}words;body={};needs;rules;constructor(e,n,r){
this.words=[e],st(n,r)}write(e,n){let{words:r,body:o,needs:s,rules:i}=this;return{text:r.join(" "),method:e,
path:n,body:o,needs:s,rules:i}}payment(e,n){let r=n.reference===void 0&&n.id===void 0,o="reference"in
n&&n.reference===void 0;return{...this.write("POST",e),paysAgain:r,unsetReference:o}}force(e){this.flag(
"force","force",e),e&&([this.needs,this.rules]=["force",Lr])}reversal(e,n,r){let[o,s]=[typeof n=="ob\
ject",r.of!==void 0];if(o&&s)throw new TypeError("a payment id names an entry without of");(o||s)&&([
this.needs,this.rules]=["Reverse with of or a payment id",Lr]),typeof n=="object"?(ot(n,["paymentId"]),
this.name("id","payment_id",n.paymentId)):this.name("",e,n),this.amendment(r)}name(e,n,r){this.words.
push(`${e} ${Ge(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&(this.words.push(e,ye(n,
r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Ce(e);return this.words.push(r,ye(n,_t,"a currenc\
y such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(e,n,r);let o={};
for(let[s,i]of ws(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[n,r]of ws(
e))this.words.push("tag",Ge(n,"the key of a tag"),de(r)),this.body.tags={...e}}header({id:e,reference:n,
date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("ref","reference",n),
r!==void 0&&this.words.push("date",this.body.date=Pt(r)),o!==void 0&&o!==""&&this.words.push("memo",
de(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("an entry has no po\
stings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.push(`${this.
words.pop()},`),this.words.push(ye(r,"debit|credit","debit or credit")),this.words.push(Ge(n,"accoun\
t"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(`${c}\
: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",wn(e)),n!==void 0&&this.
words.push("for",this.body.for=xn(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),this.header(e)}part({amount:e,currency:n,postings:r}){if(e===void 0&&n===void 0)return r!==
void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||r!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let o=this.money(e,n);if(o[0]===
"-")throw new RangeError(`${o}: the amount has no sign`);return Object.assign(this.body,{amount:o,currency:n}),
!0}currencies(e){if(e===void 0)return;if(this.needs="the setting currencies",e==="any")return this.choice(
"currencies",e,"any");if(!Array.isArray(e)||!e.length||new Set(e).size<e.length)throw new RangeError(
'currencies: want "any", or a list of one or more different currencies');let n=e.map(r=>ye(r,_t,"a c\
urrency such as USD")).sort();this.words.push("currencies",n.join(", ")),this.body.currencies=n}settings({
kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.choice("kind",e,On),this.limit("floor",n,"none|0"),
this.limit("ceiling",r,"none"),this.currencies(o),this.tags(s)}},Rn=["id","reference","date","memo",
"tags"],xs=["kind","floor","ceiling","currencies","tags"],Kr=["of","reference","memo"],En=["amount",
"currency","postings"],bs=["until","duration"];function Sn(t,e){let n=new Me("Post",e,[...Rn,"force"]);
return n.header(e),n.force(e.force),n.postings(t),n.payment("/v1/journal",e)}a(Sn,"post");function zr(t){
let e=!vn(t);return{text:t,method:"POST",path:"/v1/commands",body:{text:t},paysAgain:e}}a(zr,"comman\
d");function vs(t,e){let n=new Me("Reverse",e,[...Rn,"of"]);return n.reversal("reverses",t,e),n.write(
"POST","/v1/journal/reversals")}a(vs,"reverse");function kn(t,e,n,r){let o=new Me(t,n,r);return o.name(
"","entry",e),o.needs=t,o}a(kn,"about");function Es(t,e){let n=new Me("Reverse",e,[...Rn,...En,"of"]);
if(n.needs="reversing a part of an entry",n.reversal("entry",t,e),!n.part(e))throw new RangeError("a\
 refund has an amount or postings; reverse takes back all");return n.payment("/v1/journal/refunds",e)}
a(Es,"refund");function Os(t,e,n,r){let o=kn("Tag",t,r,Kr);return o.name("","key",e),o.word(de(o.body.
value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(Os,"tag");function As(t,e){if(e?.reference===
void 0)throw new RangeError("a pending entry needs a reference");let n=["reference","memo","tags",...bs,
"holder","scheduled"],r=new Me("Post",e,n);if(r.needs="a pending entry",r.header(e),r.word("pending"),
!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs until or duration");return e.
holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture","scheduled",e.scheduled),r.
postings(t),r.write("POST","/v1/pending")}a(As,"postPending");function Ts(t,e){let n=kn("Capture",t,
e,[...Rn,...En,"of","keep","force"]);n.amendment(e);let r=!n.part(e),o=En.find(i=>i in e);if(r&&o)throw new TypeError(
`${o} is undefined: set it, or leave it out to capture everything. For an optional amount, write { .\
..(amount !== undefined && { amount, currency }) }`);if(r&&e.keep)throw new RangeError("keep needs a\
n amount or postings: without them nothing is left");n.flag("keep","keep",e.keep),n.force(e.force);let s="\
/v1/pending/captures";return e.keep||e.force?n.payment(s,e):n.write("POST",s)}a(Ts,"capture");function Rs(t,e){
let n=kn("Adjust",t,e,[...Kr,...En,...bs]);n.amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError(
"adjust needs an amount, postings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(
Rs,"adjust");function Ss(t,e){let n=kn("Void",t,e,Kr);return n.amendment(e),n.write("POST","/v1/pend\
ing/voids")}a(Ss,"voidEntry");function ks(t,e){let n=new Me("Open",e,[...xs,"owner"]);return n.name(
"","name",t),e.owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.write("POST","/v1/acc\
ounts")}a(ks,"openAccount");function $s(t,e){let n=`SetAccount ${Ge(t,"name")}`,r=new Me(n,e,[...xs,
"status"]);if(r.choice("status",e.status,An),e.status==="blocked"&&(r.needs="the status blocked"),r.
settings(e),!Object.keys(r.body).length)throw new RangeError("no setting to change");let o=r.write("\
PATCH",`/v1/accounts/${encodeURIComponent(t)}`);return t!=="."&&t!==".."?o:{...o,method:"POST",path:"\
/v1/commands",body:{text:o.text}}}a($s,"setAccount");var sc=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,ic=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
ac=["id","ref","date","memo","kind","owner","status","of","holder","until"],cc={"\n":"\\n","#":"\\u{2\
3}"},Wr=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),Vr=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return sc.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(Wr(r)){let o=this.value(
r),s=ac.includes(e.at(-1))&&e.at(-2)!=="Reverse";if(o===null&&s){e.pop(),n.pop();continue}e.push(uc(
n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(r))e.push(r==="run"?`run ${this.
program()}`:r);else throw new RangeError(`syntax error near ${r.slice(0,80)}; a parameter is ?`);n.push(
Wr(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(o)?"":" ")+o)}program(){if(this.peek()!==
"("){let r=this.argument();if(r[0]!=="(")throw new RangeError("want a call such as module.function!(\
?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,index:o}of e.matchAll(ic))if(n+=+(r===
"(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);throw new RangeError("a parenthesis \
is not closed")}argument(){let e=this.take();if(Wr(e))return fc(this.value(e));if(/^-?\d/.test(e))return Ce(
e);if(ye(e,"[A-Za-z_][\\w.!?>-]*","a function, a number, a 'text' or a parameter ?"),this.peek()!=="\
(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().replace("null","none"):e;this.take();let n=[
e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==",")throw new RangeError(`want a comma or )\
 after an argument of ${e}`);n.push(this.argument())}return this.take(),`(${n.join(" ")})`}};function _s(t,e){
let n=new Vr(t,[...e]),r=qr.test(n.peek())?n.journal():n.program();if(n.peek())throw new RangeError(
`syntax error near ${n.peek().slice(0,80)}`);if(n.args.length)throw new RangeError("there are more a\
rguments than parameters; none is inside (\u2026) or quotes");return r}a(_s,"bindCommand");function Yr(t){
if(Number.isSafeInteger(t))return String(t);let e=typeof t=="object"&&t&&"type"in t&&t.type==="amoun\
t";return Ce(e?t.value:t)}a(Yr,"numberText");function uc(t,e){let n=a(o=>new RegExp(`(^| )(${o.source}\
)$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?Pt(r):n(/until/)?de(wn(r)):n(/kind/)?
ye(r,On,`one of ${On}`):n(/status/)?ye(r,An,`one of ${An}`):n(/floor|ceiling|batch|SetQuota \?/)&&e===
"none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?Yr(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?ye(r,
_t,"a currency such as USD"):n(/floor|ceiling|batch|version|since|amount|for|(SetQuota|debit|credit) \?/)?
Yr(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?ye(r,_t,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?ye(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):de(r)}a(uc,"fieldTe\
xt");function fc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${U(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?Yr(t):(de(t),`"${t.replace(/["\\\n#]/g,
e=>cc[e]??`\\${e}`)}"`)}a(fc,"programText");var it=class{static{a(this,"Commands")}post(e,n={}){return this.write(n,()=>Sn(e,n))}call(e,...n){let r=typeof e==
"string"?{text:e}:e;return this.write(r,()=>(st(r,["text"]),zr(_s(r.text,n))))}command(e,n={}){return this.
write(n,()=>(st(n,[]),de(e),zr(bn(e)===3?e.trimStart():e)))}reverse(e,n={}){return this.write(n,()=>vs(
e,n))}refund(e,n){return this.write(n,()=>Es(e,n))}tag(e,n,r,o={}){return this.write(o,()=>Os(e,n,r,
o))}postPending(e,n){return this.write(n,()=>As(e,n))}capture(e,n={}){return this.write(n,()=>Ts(e,n))}adjust(e,n){
return this.write(n,()=>Rs(e,n))}void(e,n={}){return this.write(n,()=>Ss(e,n))}openAccount(e,n={}){return this.
write(n,()=>ks(e,n))}setAccount(e,n){return this.write(n,()=>$s(e,n))}},$n=class extends it{constructor(n){
super();this.write=n}write;static{a(this,"ForwardedCommands")}};var Ns=11e4,Zr=1e4,dc=15<<20,hc=65e3;function lc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return Sn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(lc,"entryWrite");var Bn=class{static{a(this,"WriteList")}all=[];size=0;add(e){let n=this.size+H(
e.text).length;if(this.all.length===Ns||n>dc)throw new RangeError(`a batch holds at most ${Ns} entri\
es, 15 MiB of text`);this.all.push(e),this.size=n}},_n=class extends it{static{a(this,"Batch")}list=new Bn;get length(){
return this.list.all.length}write(e,n){let r=n();if("idempotencyKey"in e)throw new TypeError("only t\
he batch has an idempotencyKey");this.list.add(r)}};function Xr(t){if(!(t instanceof _n))throw new TypeError(
"want a Batch");return[...t.list.all]}a(Xr,"writesOf");function Ps(t){let e=new Bn;for(let[n,r]of t.
entries())e.add(lc(r,n));return e.all}a(Ps,"entryWrites");var Is=a(t=>t.map(e=>Fr(e.text)).join("; "),
"statements"),Cs=a(t=>!t.some(e=>Dr(e.text))&&H(Is(t)).length<=hc,"fitsGroup"),Jr=a(t=>({entries:t.map(
e=>e.path==="/v1/journal"?e.body:{type:"command",text:e.text})}),"batchBody");function Qr(t){return{
text:`Group { ${Is(t)} }`,method:"POST",path:"/v1/batches",body:Jr(t)}}a(Qr,"batchWrite");function Ms(t,e){
let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refuse\
d"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(Ms,"nameRefusedEntry");var pc=ArrayBuffer,X=Uint8Array,Nn=Uint16Array,gc=Int16Array;var Pn=Int32Array,eo=a(function(t,e,n){if(X.prototype.slice)return X.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new X(n-e);return r.set(t.subarray(e,n)),
r},"slc"),Ct=a(function(t,e,n,r){if(X.prototype.fill)return X.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),mc=a(function(t,e,n,r){
if(X.prototype.copyWithin)return X.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var yc=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],W=a(function(t,e,n){var r=new Error(e||yc[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,W),!n)throw r;return r},"err"),Hs=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),wc=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),xc=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&W(0);var u=6-o,f=i==3?4:i,d=Hs(t,u,f);u+=f;var l=c?1<<
c:o,p=Hs(t,u,l)+(c==1&&256),m=p;if(!o){var x=1<<10+(t[5]>>3);m=x+(x>>3)*(t[5]&7)}m>2145386496&&W(1);
var g=new X((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d,w:e&&e!=1?e:g.subarray(
12),e:m,o:new Pn(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return wc(
t,4)+8;W(0)},"rzfh"),at=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),Mt=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&W(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,d=s,l=new pc(512+(s<<2)),p=new gc(
l,0,256),m=new Nn(l,0,256),x=new Nn(l,512,s),g=512+(s<<1),w=new X(l,g,s),T=new X(l,g+s);c<255&&i>0;){
var y=at(i+1),O=r>>3,E=(1<<y+1)-1,v=(t[O]|t[O+1]<<8|t[O+2]<<16)>>(r&7)&E,b=(1<<y)-1,S=E-i-1,C=v&b;if(C<
S?(r+=y,v=C):(r+=y+1,v>b&&(v-=S)),p[++c]=--v,v==-1?(i+=v,w[--d]=c):i-=v,!v)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&W(0);for(var N=0,P=(s>>1)+(s>>3)+3,F=s-1,L=0;L<=c;++L){
var B=p[L];if(B<1){m[L]=-B;continue}for(f=0;f<B;++f){w[N]=L;do N=N+P&F;while(N>=d)}}for(N&&W(0),f=0;f<
s;++f){var R=m[w[f]]++,A=T[f]=o-at(R);x[f]=(R<<A)-s}return[r+7>>3,{b:o,s:w,n:T,t:x}]},"rfse"),bc=a(function(t,e){
var n=0,r=-1,o=new X(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new Nn(o.buffer,268);if(s<
128){var f=Mt(t,e+1,6),d=f[0],l=f[1];e+=s;var p=d<<3,m=t[e];m||W(0);for(var x=0,g=0,w=l.b,T=w,y=(++e<<
3)-8+at(m);y-=w,!(y<p);){var O=y>>3;if(x+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<w)-1,i[++r]=l.s[x],y-=T,y<p)break;
O=y>>3,g+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<T)-1,i[++r]=l.s[g],w=l.n[x],x=l.t[x],T=l.n[g],g=l.t[g]}++r>255&&
W(0)}else{for(r=s-127;n<r;n+=2){var E=t[++e];i[n]=E>>4,i[n+1]=E&15}++e}var v=0;for(n=0;n<r;++n){var b=i[n];
b>11&&W(0),v+=b&&1<<b-1}var S=at(v)+1,C=1<<S,q=C-v;for(q&q-1&&W(0),i[r++]=at(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&S+1-b]}var N=new X(C<<1),P=N.subarray(0,C),F=N.subarray(C);for(u[S]=0,n=S;n>0;--n){var L=u[n];
Ct(F,n,L,u[n-1]=L+c[n]*(1<<S-n))}for(u[0]!=C&&W(0),n=0;n<r;++n){var B=i[n];if(B){var R=u[B];Ct(P,n,R,
u[B]=R+(1<<S-B))}}return[e,{n:F,b:S,s:P}]},"rhu"),vc=Mt(new X([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Ec=Mt(new X([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Oc=Mt(new X([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Us=a(function(t,e){for(var n=t.length,r=new Pn(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),to=new X(
new Pn([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Ac=Us(to,0),no=new X(
new Pn([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Tc=Us(no,3),
It=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||W(0);for(var u=0,f=n.
b,d=(r<<3)-8+at(s)-f,l=-1;d>c&&l<o;){var p=d>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(d&7);u=(u<<f|m)&i,e[++l]=
n.s[u],d-=f=n.n[u]}(d!=c||l+1!=o)&&W(0)},"dhu"),Rc=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;It(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),It(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),It(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),It(t.subarray(r),e.subarray(c),n)},"dhu4"),
Sc=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(Ct(n,t[o],e.y,e.y+=c),n):Ct(new X(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):eo(t,o,u);if(i==2){var f=t[o],d=f&3,l=f>>
2&3,p=f>>4,m=0,x=0;d<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=f>>3:(x=l,l<2?(p|=(t[++o]&63)<<4,m=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,m=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new X(e.m),w=g.length-p;if(d==0)g.
set(t.subarray(o,o+=p),w);else if(d==1)Ct(g,t[o++],w);else{var T=e.h;if(d==2){var y=bc(t,o);m+=o-(o=
y[0]),e.h=T=y[1]}else T||W(0);(x?Rc:It)(t.subarray(o,o+=m),g.subarray(w),T)}var O=t[o++];if(O){O==255?
O=(t[o++]|t[o++]<<8)+32512:O>127&&(O=O-128<<8|t[o++]);var E=t[o++];E&3&&W(0);for(var v=[Ec,Oc,vc],b=2;b>
-1;--b){var S=E>>(b<<1)+2&3;if(S==1){var C=new X([0,0,t[o++]]);v[b]={s:C.subarray(2,3),n:C.subarray(
0,1),t:new Nn(C.buffer,0,1),b:0}}else S==2?(r=Mt(t,o,9-(b&1)),o=r[0],v[b]=r[1]):S==3&&(e.t||W(0),v[b]=
e.t[b])}var q=e.t=v,N=q[0],P=q[1],F=q[2],L=t[u-1];L||W(0);var B=(u<<3)-8+at(L)-F.b,R=B>>3,A=0,k=(t[R]|
t[R+1]<<8)>>(B&7)&(1<<F.b)-1;R=(B-=P.b)>>3;var M=(t[R]|t[R+1]<<8)>>(B&7)&(1<<P.b)-1;R=(B-=N.b)>>3;var j=(t[R]|
t[R+1]<<8)>>(B&7)&(1<<N.b)-1;for(++O;--O;){var ee=F.s[k],se=F.n[k],ae=N.s[j],le=N.n[j],pe=P.s[M],Ne=P.
n[M];R=(B-=pe)>>3;var et=1<<pe,ge=et+((t[R]|t[R+1]<<8|t[R+2]<<16|t[R+3]<<24)>>>(B&7)&et-1);R=(B-=no[ae])>>
3;var je=Tc[ae]+((t[R]|t[R+1]<<8|t[R+2]<<16)>>(B&7)&(1<<no[ae])-1);R=(B-=to[ee])>>3;var tt=Ac[ee]+((t[R]|
t[R+1]<<8|t[R+2]<<16)>>(B&7)&(1<<to[ee])-1);if(R=(B-=se)>>3,k=F.t[k]+((t[R]|t[R+1]<<8)>>(B&7)&(1<<se)-
1),R=(B-=le)>>3,j=N.t[j]+((t[R]|t[R+1]<<8)>>(B&7)&(1<<le)-1),R=(B-=Ne)>>3,M=P.t[M]+((t[R]|t[R+1]<<8)>>
(B&7)&(1<<Ne)-1),ge>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=ge-=3;else{var mt=ge-(tt!=0);mt?(ge=mt==3?e.
o[0]-1:e.o[mt],mt>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=ge):ge=e.o[0]}for(var b=0;b<tt;++b)g[A+b]=
g[w+b];A+=tt,w+=tt;var yt=A-ge;if(yt<0){var wt=-yt,Sa=e.e+yt;wt>je&&(wt=je);for(var b=0;b<wt;++b)g[A+
b]=e.w[Sa+b];A+=wt,je-=wt,yt=0}for(var b=0;b<je;++b)g[A+b]=g[yt+b];A+=je}if(A!=w)for(;w<g.length;)g[A++]=
g[w++];else A=g.length;n?e.y+=A:g=eo(g,0,A)}else if(n){if(e.y+=p,w)for(var b=0;b<p;++b)g[b]=g[w+b]}else
w&&(g=eo(g,w));return e.b=u,g}W(2)}},"rzb"),js=a(function(t,e){if(t.length==1)return t[0];for(var n=new X(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var qs=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new X(0),!0);return}s<5&&
W(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=js(this.c,s),this.c=[],
this.l=0),typeof(this.s=xc(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&W(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=js(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&W(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=Sc(e,this.s);if(i)this.ondata(i,!1),mc(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&W(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&W(5)},t})();var Xn={};ka(Xn,{CONFIG:()=>Ae,TYPES:()=>Oe,chainHash:()=>J,readAnswer:()=>Oo,readBatchHead:()=>Ve,readCertificate:()=>He,
readChange:()=>zt,readCommand:()=>he,readEntry:()=>Be,readGenesis:()=>Te,readHeader:()=>dt,readKeyChange:()=>Wt,
readMembership:()=>Vn,readModeChange:()=>Eo,readProof:()=>Yn,readResult:()=>Zn});function Cn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(Cn,"aarray");var ie=a((t,e,n)=>Re(t,e,n),
"abytes"),bt=Pe;function Ke(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(Ke,"aobject");var Ls=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function z(t,e){let n=t;if(Ls(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Ls(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(z,"_getOwnOption");function ct(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(ct,"afunction");var Fs=U,ro=a((...t)=>I(...t),"con\
catBytes"),Gs=a(t=>Ue(t),"hexToBytes"),Ht=dn,oo=a(t=>ts(t),"randomBytes"),In=BigInt(0),Ds=BigInt(1),
kc=a(t=>t?`"${t}" `:"","atitle");function ve(t,e=""){if(typeof t!="boolean")throw new TypeError(kc(e)+
"expected boolean, got type="+typeof t);return t}a(ve,"abool");function $c(t){if(typeof t=="bigint"){
if(!ze(t))throw new RangeError("positive bigint expected, got "+t)}else bt(t);return t}a($c,"abignum\
ber");function jt(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(jt,"asafenumber");function Ks(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?In:BigInt("0x"+t)}a(Ks,"hexToNumber");function Mn(t){return Ks(U(t))}a(Mn,"bytesToNumberBE");function vt(t){
return Ks(U(We(Re(t)).reverse()))}a(vt,"bytesToNumberLE");function so(t,e){if(Pe(e),e===0)throw new Error(
"zero output length is invalid");t=$c(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ue(r.padStart(n,"0"))}a(so,"numberToBytesBE");function zs(t,e){return so(
t,e).reverse()}a(zs,"numberToBytesLE");function We(t){return Uint8Array.from(ie(t))}a(We,"copyBytes");function ze(t){return typeof t=="bigint"&&In<=t}a(ze,"isPosBig");function io(t,e,n){return ze(t)&&ze(
e)&&ze(n)&&e<=t&&t<n}a(io,"inRange");function ao(t,e,n,r){if(!io(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(ao,"aInRange");function co(t){if(t<In)throw new Error(
"expected non-negative bigint, got "+t);return t===In?0:t.toString(2).length}a(co,"bitLen");var Ws=a(t=>(bt(t,"n"),(Ds<<BigInt(t))-Ds),"bitMask");function $e(t,e={},n={},r="object"){Ke(t,r),Ke(e,"fields"),Ke(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!u&&c==="function")d=t[i];else try{d=z(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a($e,"validateOb\
ject");var re=BigInt(0),V=BigInt(1),ut=BigInt(2),Zs=BigInt(3),uo=BigInt(4),Xs=BigInt(5),Bc=BigInt(7),Js=BigInt(
8),_c=BigInt(9),Nc=BigInt(15),Qs=BigInt(16),Pc=BigInt("0x10000000000000000");function Q(t,e){if(e<=re)
throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=re?n:e+n}a(Q,"mod");function Ic(t,e,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof e);if(e<re)throw new Error("invalid exponent, negat\
ives unsupported");if(e===re)return V;if(e===V)return t;let r=t%n;if(r<re&&(r+=n),e<Pc){let c=V;for(;e>
re;)e&V&&(c=c*r%n),r=r*r%n,e>>=V;return c}let o=[];for(;e>re;)o.push(Number(e&Nc)),e>>=uo;let s=new Array(
16);s[0]=V,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(Ic,"pow");function Ee(t,e,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(e<re)throw new Error("pow2: expecte\
d non-negative exponent, got "+e);let r=t;for(;e-- >re;)r*=r,r%=n;return r}a(Ee,"pow2");function Vs(t,e){
if(t===re)throw new Error("invert: expected non-zero number");if(e<=V)throw new Error("invert: expec\
ted modulus > 1, got "+e);let n=Q(t,e),r=e,o=re,s=V;for(;n!==re;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,
o=s,s=f}if(r!==V)throw new Error("invert: does not exist");return Q(o,e)}a(Vs,"invert");function fo(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(fo,"as\
sertIsSquare");function ho(t,e){if((t&V)===re)throw new Error(e+": expected odd modulus, got "+t)}a(
ho,"aoddModulus");function ei(t,e){let n=t,r=(n.ORDER+V)/uo,o=n.pow(e,r);return fo(n,o,e),o}a(ei,"sq\
rt3mod4");function Cc(t,e){let n=t,r=(n.ORDER-Xs)/Js,o=n.mul(e,ut),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,ut),s),u=n.mul(i,n.sub(c,n.ONE));return fo(n,u,e),u}a(Cc,"sqrt5mod8");function Mc(t){let e=Un(
t),n=ti(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+Bc)/Qs;return((c,u)=>{let f=c,d=f.pow(u,
i),l=f.mul(d,r),p=f.mul(d,o),m=f.mul(d,s),x=f.eql(f.sqr(l),u),g=f.eql(f.sqr(p),u);d=f.cmov(d,l,x),l=
f.cmov(m,p,g);let w=f.eql(f.sqr(l),u),T=f.cmov(d,l,w);return fo(f,T,u),T})}a(Mc,"sqrt9mod16");function ti(t){
if(t<Zs)throw new Error("sqrt is not defined for small field");ho(t,"tonelliShanks");let e=t-V,n=0;for(;e%
ut===re;)e/=ut,n++;let r=ut,o=Un(t);for(;Ut(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return ei;let s=o.pow(r,e),i=(e+V)/ut;return a(function(u,f){
let d=u;if(d.is0(f))return f;if(Ut(d,f)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),m=d.pow(f,e),x=d.pow(f,i);for(;!d.eql(m,d.ONE);){if(d.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,w=d.sqr(m);for(;!d.eql(w,d.ONE);)if(g++,w=d.sqr(w),g===l)
throw new Error("Cannot find square root");let T=V<<BigInt(l-g-1),y=d.pow(p,T);l=g,p=d.sqr(y),m=d.mul(
m,p),x=d.mul(x,y)}return x},"tonelliSlow")}a(ti,"tonelliShanks");function Hc(t){return ho(t,"Fp.sqrt"),
t%uo===Zs?ei:t%Js===Xs?Cc:t%Qs===_c?Mc(t):ti(t)}a(Hc,"FpSqrt");var ni=a((t,e)=>(Q(t,e)&V)===V,"isNeg\
ativeLE"),jc=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function Et(t){if(Ke(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);jt(t.BYTES,"BYTES"),jt(t.BITS,"BIT\
S");for(let e of jc)ct(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(Et,"validateField");function jn(t,e,n=!1){Et(t),Cn(e,"nums"),ve(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(jn,"FpInvertBatch");function Ut(t,e){Et(t);let n=t;ho(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/ut,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Ut,"FpLegendre");function Uc(t,e){if(e!==void 0&&bt(e),t<=re)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=co(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(Uc,"nLengt\
h");var Ys=new WeakMap,Hn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=re;ONE=V;_lengths;_mod;constructor(e,n={}){
if(e<=V)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,$e(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=z(n,"B\
ITS"),s=z(n,"sqrt"),i=z(n,"isLE"),c=z(n,"allowedLengths"),u=z(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:d}=Uc(e,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=d,Object.freeze(this)}create(e){return Q(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return re<=e&&e<this.ORDER}is0(e){return e===re}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&V)===V}neg(e){return Q(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return Q(e*e,this.ORDER)}add(e,n){return Q(e+n,this.ORDER)}sub(e,n){return Q(e-n,this.ORDER)}mul(e,n){
return Q(e*n,this.ORDER)}pow(e,n){return Ic(e,n,this.ORDER)}div(e,n){return Q(e*Vs(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return Vs(
e,this.ORDER)}sqrt(e){let n=Ys.get(this);return n||Ys.set(this,n=Hc(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?zs(e,this.BYTES):so(e,this.BYTES)}fromBytes(e,n=!1){ie(e),ve(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?vt(e):Mn(e);if(c&&(u=Q(u,i)),!n&&!this.isValid(u))throw new Error("inva\
lid field element: outside of range 0..ORDER");return u}invertBatch(e){return jn(this,e,!0)}cmov(e,n,r){
return ve(r,"condition"),r?n:e}};function Un(t,e={}){return Object.freeze(Hn.prototype),new Hn(t,e)}
a(Un,"Field");var go=BigInt(0),qt=BigInt(1),qc=BigInt(4),lo=16,ri=128,Lc=5,oi=2**31;function Lt(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);ct(e.fromAffine,"\
Point.fromAffine"),ct(e.fromBytes,"Point.fromBytes"),ct(e.fromHex,"Point.fromHex"),Ke(e.BASE,"Point.\
BASE"),Ke(e.ZERO,"Point.ZERO"),Et(e.Fp),Et(e.Fn)}a(Lt,"validatePointCons");function ii(t,e){Lt(t),ai(
e,t);let n=jn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(ii,"normaliz\
eZ");function Dc(t,e,n=1){if(bt(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(Dc,"validateW");function Fc(t,e){let n=t*(4*e+128);if(n>oi)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+oi/2**20+" MiB")}a(Fc,"val\
idateTableBytes");function Gc(t,e){if(t!==void 0){ct(t,"randomBytes");try{let n=t(e);if(!Ht(n)||n.length!==
e)return}catch{return}return t}}a(Gc,"probeRandomBytes");function ai(t,e){Cn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(ai,"validateMSMPoints");function Kc(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):ze(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(Kc,"validateMSMScalars");
var ci=new WeakMap;function po(t){return ci.get(t)||1}a(po,"getWindowSize");function zc(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(zc,"oddMultiples");function Wc(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>go;){let i=0;t&qt&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=qt}return s}a(Wc,"wnafDigits");function Vc(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=qt),c.push(f)}if(t!==go)throw new Error(
"invalid wnaf");return c}a(Vc,"signedWindowDigits");function Yc(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(Yc,"wnafWalk");
var qn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
Lt(e),this.randomBytes=Gc(n,lo),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let d=0;d<s;d++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=Vc(n,r,o),u=this.ZERO,f=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,m=Math.
abs(l)-1,x=s[p];for(let w=1;w<i;w++)x=w===m?s[p+w]:x;let g=x.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?g:x)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!io(n,qt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=po(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+ri,s=this.randomBytes(lo);if(!Ht(s)||s.length!==lo)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Mn(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=Lc,s=1<<o,i=Ws(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let d=u-1;d>=0;d--){if(d!==u-1)for(let m=0;m<o;m++)f=f.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;f=f.add(p)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===qt?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!ze(n))throw new Error("invalid scalar");let o=po(e);if(o===1||n>=this.Point.Fn.ORDER)return Zc(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),Dc(n,this.bits);let r=Math.ceil((this.bits+ri)/n)+1;Fc(r*2**(n-1),this.Point.Fp.
BYTES),ci.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return po(e)!==1}};function Zc(t,e,n,r=!1){
if(Lt(t),ai(e,t),ve(r,"allowOversized"),Kc(n,t.Fn,r?t.Fn.ORDER**qc:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>zc(i,4)),s=n.map(i=>Wc(i,4));return Yc(
t.ZERO,o,s)}a(Zc,"mulAddUnsafe");function si(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return Et(e),e}else return Un(t,{isLE:n})}a(si,"createField");function ui(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
$e(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=z(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(ze(f)&&f!==go))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=si(s.p,z(n,"Fp"),r),c=si(s.n,z(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(ui,"createCurveFields");function fi(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(fi,"createKeygen");var Ln=BigInt(0),Dt=BigInt(1),Dn=BigInt(2),Xc=BigInt(4),di=BigInt(8);function Jc(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(Jc,"i\
sEdValidXY");function hi(t,e={}){$e(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=ui("edwards",t,n,
z(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Ut(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Ut(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");$e(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=z(n,"randomBytes")??oo,f=z(n,"uvRatio"),d=Dn<<BigInt(o.BYTES*8)-Dt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>Dt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(O){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(O)}a(l,"isOdd");let p=f===void 0?(O,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(O,E))}}catch{return{isValid:!1,value:Ln}}}:f;if(!Jc(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.
mul(i.a,O);function x(O,E,v=!1){let b=v?Dt:Ln;return ao("coordinate "+O,E,b,o.ORDER),E}a(x,"acoord");
function g(O){if(!(O instanceof w))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class w{static{
a(this,"Point")}static BASE=new w(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new w(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,v,b,S){this.X=x("x",E),this.Y=x("y",v),this.
Z=x("z",b,!0),this.T=x("t",S),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
w)throw new Error("extended point not allowed");let{x:v,y:b}=E||{};return x("x",v),x("y",b),new w(v,
b,o.ONE,o.mul(v,b))}static fromBytes(E,v=!1){let b=o.BYTES,{a:S,d:C}=i;E=We(ie(E,b,"point")),ve(v,"z\
ip215");let q=We(E),N=E[b-1];q[b-1]=N&-129;let P=vt(q),F=v?d:o.ORDER;ao("point.y",P,Ln,F);let L=o.sqr(
P),B=o.sub(L,o.ONE),R=o.sub(o.mulN(C,L),S),{isValid:A,value:k}=p(B,R);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let M=l(k),j=(N&128)!==0;if(!v&&o.is0(k)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==M&&(k=o.neg(k)),w.fromAffine({x:k,y:v?o.create(P):P})}static fromHex(E,v=!1){
return w.fromBytes(Gs(E),v)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,v=!0){
return ve(v,"isLazy"),y.setWindowSize(this,E),v||this.multiply(Dn),this}assertValidity(){let E=this,
{a:v,d:b}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:S,Y:C,Z:q,T:N}=E,P=o.sqr(S),F=o.
sqr(C),L=o.sqr(q),B=o.sqr(L),R=o.mul(P,v),A=o.mul(o.add(R,F),L),k=o.add(B,o.mul(b,o.mul(P,F)));if(!o.
eql(A,k))throw new RangeError("bad point: equation left != right (1)");let M=o.mul(S,C),j=o.mul(q,N);
if(!o.eql(M,j))throw new RangeError("bad point: equation left != right (2)")}equals(E){g(E);let{X:v,
Y:b,Z:S}=this,{X:C,Y:q,Z:N}=E,P=o.mul(v,N),F=o.mul(C,S),L=o.mul(b,N),B=o.mul(q,S);return o.eql(P,F)&&
o.eql(L,B)}is0(){return this.equals(w.ZERO)}negate(){return new w(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:v,Z:b}=this,S=o.sqr(E),C=o.sqr(v),q=o.mul(o.sqr(b),Dn),N=m(S),P=o.addN(E,
v),F=o.sub(o.subN(o.sqr(P),S),C),L=o.addN(N,C),B=o.subN(L,q),R=o.subN(N,C),A=o.mul(F,B),k=o.mul(L,R),
M=o.mul(F,R),j=o.mul(B,L);return new w(A,k,j,M)}add(E){g(E);let{d:v}=i,{X:b,Y:S,Z:C,T:q}=this,{X:N,Y:P,
Z:F,T:L}=E,B=o.mul(b,N),R=o.mul(S,P),A=o.mul(o.mulN(q,v),L),k=o.mul(C,F),M=o.sub(o.subN(o.mulN(o.addN(
b,S),o.addN(N,P)),B),R),j=o.subN(k,A),ee=o.addN(k,A),se=o.sub(R,m(B)),ae=o.mul(M,j),le=o.mul(ee,se),
pe=o.mul(M,se),Ne=o.mul(j,ee);return new w(ae,le,Ne,pe)}subtract(E){return g(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:v,f:b}=y.
mulSecret(this,E,c,T);return T([v,b])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Ln?w.ZERO:this.is0()||E===Dt?this:y.mulUnsafe(
this,E,T)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return y.mulUnsafe(this,i.
n).is0()}toAffine(E){let v=this,b=E;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:S,Y:C,Z:q}=v,N=v.is0();b==null&&(b=N?o.create(di):o.inv(
q));let P=o.mul(S,b),F=o.mul(C,b),L=o.mul(q,b);if(N)return{x:o.ZERO,y:o.ONE};if(!o.eql(L,o.ONE))throw new Error(
"invZ was invalid");return{x:P,y:F}}clearCofactor(){return c===Dt?this:c===Dn?this.double():c===Xc?this.
double().double():c===di?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:v}=this.
toAffine(),b=o.toBytes(v);return b[b.length-1]|=l(E)?128:0,b}toHex(){return Fs(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let T=a(O=>ii(w,O),"normalize"),y=new qn(w,u);return y.
bits>=6&&w.BASE.precompute(6),Object.freeze(w.prototype),Object.freeze(w),w}a(hi,"edwards");function li(t,e,n={}){if(Lt(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;$e(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=z(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,d=2*c.BYTES;if(f!==void 0&&(jt(f,"hash.outputLen"),f!==d))throw new Error(
`hash.outputLen must be ${d}, got ${f}`);let l=z(o,"randomBytes")??oo,p=z(o,"toMontgomery"),m=z(o,"t\
oMontgomerySecret"),x=z(o,"adjustScalarBytes"),g=x===void 0?A=>A:x,w=z(o,"domain"),T=w===void 0?(A,k,M)=>{
if(ve(M,"phflag"),k.length||M)throw new Error("Contexts/pre-hash are not supported");return A}:w;function y(A){
return u.create(vt(A))}a(y,"modN_LE");function O(A){let k=P.secretKey;ie(A,P.secretKey,"secretKey");
let M=ie(r(A),2*k,"hashedSecretKey"),j=g(M.slice(0,k)),ee=M.slice(k,2*k),se=y(j);return{head:j,prefix:ee,
scalar:se}}a(O,"getPrivateScalar");function E(A){let{head:k,prefix:M,scalar:j}=O(A),ee=i.multiply(j),
se=ee.toBytes();return{head:k,prefix:M,scalar:j,point:ee,pointBytes:se}}a(E,"getExtendedPublicKey");
function v(A){return E(A).pointBytes}a(v,"getPublicKey");function b(A=Uint8Array.of(),...k){let M=ro(
...k);return y(r(T(M,ie(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function S(A,k,M={}){$e(
M,{},{},"options"),A=We(ie(A,void 0,"message"));let j=z(M,"context");j!==void 0&&(j=We(ie(j,void 0,"\
context"))),s&&(A=s(A));let{prefix:ee,scalar:se,pointBytes:ae}=E(k),le=b(j,ee,A),pe=i.multiply(le).toBytes(),
Ne=b(j,pe,ae,A),et=u.create(le+Ne*se);if(!u.isValid(et))throw new Error("sign failed: invalid s");let ge=ro(
pe,u.toBytes(et));return ie(ge,P.signature,"result")}a(S,"sign");let C={zip215:z(o,"zip215")};function q(A,k,M,j=C){
$e(j);let ee=z(j,"context"),se=z(j,"zip215"),ae=se===void 0?!!C.zip215:se,le=P.signature;A=We(ie(A,le,
"signature")),k=ie(k,void 0,"message"),M=We(ie(M,P.publicKey,"publicKey")),ae!==void 0&&ve(ae,"zip21\
5"),T(Uint8Array.of(),ee===void 0?Uint8Array.of():ie(ee,void 0,"context"),!!s),s&&(k=s(k));let pe=le/
2,Ne=A.subarray(0,pe),et=vt(A.subarray(pe,le)),ge,je,tt;try{ge=t.fromBytes(M,ae),je=t.fromBytes(Ne,ae),
tt=i.multiplyUnsafe(et)}catch{return!1}if(!ae&&ge.isSmallOrder())return!1;let mt=b(ee,Ne,M,k);return je.
add(ge.multiplyUnsafe(mt)).subtract(tt).clearCofactor().is0()}a(q,"verify");let N=c.BYTES,P={secretKey:N,
publicKey:N,signature:2*N,seed:N};function F(A){return A=A===void 0?l(P.seed):A,ie(A,P.seed,"seed")}
a(F,"randomSecretKey");function L(A){return Ht(A)&&A.length===P.secretKey}a(L,"isValidSecretKey");function B(A,k){
k!==void 0&&ve(k,"zip215");try{return!!t.fromBytes(A,k===void 0?C.zip215:k)}catch{return!1}}a(B,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:F,isValidSecretKey:L,isValidPublicKey:B,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(P),Object.freeze(R),Object.freeze(
{keygen:fi(F,v),getPublicKey:v,sign:S,verify:q,utils:R,Point:t,lengths:P})}a(li,"eddsa");var mo=BigInt(1),pi=BigInt(2);var Qc=BigInt(5),eu=BigInt(8),yo=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),tu={p:yo,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:eu,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function nu(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=yo,c=t*t%
s*t%s,u=Ee(c,pi,s)*c%s,f=Ee(u,mo,s)*t%s,d=Ee(f,Qc,s)*f%s,l=Ee(d,e,s)*d%s,p=Ee(l,n,s)*l%s,m=Ee(p,r,s)*
p%s,x=Ee(m,o,s)*m%s,g=Ee(x,o,s)*m%s,w=Ee(g,e,s)*d%s;return{pow_p_5_8:Ee(w,pi,s)*t%s,b2:c}}a(nu,"ed25\
519_pow_2_252_3");function yi(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(yi,"adjustScalarBytes");var gi=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function ru(t,e){let n=yo,
r=Q(e*e*e,n),o=Q(r*r*e,n),s=nu(t*o).pow_p_5_8,i=Q(t*r*s,n),c=Q(e*i*i,n),u=i,f=Q(i*gi,n),d=c===t,l=c===
Q(-t,n),p=c===Q(-t*gi,n);return d&&(i=u),(l||p)&&(i=f),ni(i,n)&&(i=Q(-i,n)),{isValid:d||l,value:i}}a(
ru,"uvRatio");var wo=hi(tu,{uvRatio:ru}),mi=wo.Fp;function ou(t){let{y:e}=t;return mi.toBytes(mi.div(
mo+e,mo-e))}a(ou,"toMontgomery");function su(t){let e=wo.Fp.BYTES;return Re(t,e),yi(Mr(t.subarray(0,
e))).slice(0,e)}a(su,"toMontgomerySecret");function iu(t){return li(wo,Mr,Object.assign({adjustScalarBytes:yi,toMontgomery:ou,toMontgomerySecret:su,
zip215:!0},t))}a(iu,"ed");var Ft=iu({});var Fn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,xo=a(t=>Fn?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function Gn(t,e,n){if(Fn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=Fn.createPublicKey({key:o,
format:"jwk"});if(Fn.verify(null,e,s,n))return!0}catch{}}return Ft.verify(n,e,_(t,32),{zip215:!0})}a(
Gn,"goodSignature");function we(t){let e=!1;try{e=!Ft.Point.fromHex(t,!1).isSmallOrder()}catch{}h(e,
`${t} is no public key, or a weak one`)}a(we,"checkKey");var Z=a(t=>D("",t).slice(0,16),"keyID"),Kn="\
0".repeat(16),oe=1,ft=2,wi=3,xi=7,zn=9,bi=10,Gt=11,Wn=15;function vi(t,e,n){return I(H("juno1"),K(t,
1),_(e),n)}a(vi,"toBeSigned");function xe(t,e,n,r,o,s){let i=Gn(t,vi(e,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${Z(t)}`)}a(xe,"checkSignature");function bo(t){let e="this client reads pla\
in key files only";h(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),h(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);h(n,"this is no key fil\
e");let r=_(n[2]),o=U(Ft.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Z(o)}}a(bo,"readKey");function Kt(t,e,n,r){return Ft.sign(vi(e,n,r),t.secret)}
a(Kt,"sign");var Oe=["","term-start","command","batch","config","key","mode","noop"],Ae=4;function dt(t){let[e,n,
r]=[t.u64(),t.u64(kt),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
dt,"readHeader");function Be(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(kt)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return h(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}
a(Be,"readEntry");function J(t,e,n){let r=I(K(e,8),K(n.term,8),K(n.time,8),K(n.type,1));return D("ju\
no1/entry",t,r,n.payloadHash)}a(J,"chainHash");function Vn(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(y=>({node:y.u32(),address:y.line(),key:y.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,y=>({name:y.name(),key:y.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];h(t.uvarint(),
"no checkpoints");let f=[...o,...s,...i].map(y=>y.key),d=new Map(f.map(y=>[Z(y),y])),l=new Map(o.map(
y=>[y.node,y.key])),p=[...o,...s].map(y=>y.node);for(let y of[o,s]){let O=y.every((E,v)=>v===0||y[v-
1].node<E.node);h(O,"nodes that are not in order")}h(yn(i.map(y=>y.name)),"administrators that are n\
ot in order"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===f.length&&
!d.has(Kn),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administ\
rators"),h(l.has(u),"a first leader who does not vote");let m=new Map(i.map(y=>[Z(y.key),y.key])),x=new Map(
i.map(y=>[Z(y.key),y.name])),g=Math.floor((o.length-1)/3),w=Math.ceil((o.length+g+1)/2),T=D("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:x,keys:d,threshold:c,faulty:g,quorum:w,hash:T}}
a(Vn,"readMembership");function Te(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(kt);let o=t.bytes(32),s=t.byte(0,1)===1,i=Vn(t),c=Ei(t),u=r===2?t.byte(1,2):0,f=a((y,O)=>String.
fromCharCode(...o.subarray(y,O)),"tag"),d=u===2&&f(0,11)==="juno1/rules"&&o[11]>=3,l=d?o[11]:0,p=d&&
f(12,20)==="/protect";h(!p||i.threshold,"client protection without administrators"),h(i.epoch===0,"a\
 genesis of a later epoch");let m=new Set(c.map(y=>Z(y.key)));h(m.size===c.length&&!m.has(Kn),"a cli\
ent's key that is there twice");for(let y of i.keys.values())we(y);let x=D("juno1/genesis",t.since(n)),
g=e===3?t.list(64,au):[];h(e!==3||g.length,"a recovered ledger without a recovery");let[w,T]=[x,0];for(let{
ends:y,predecessor:O,term:E,next:v,at:b}of g)T+=y.length+1,h(O===w,"a recovery of another ledger"),h(
Number(E>>32n)+1===T&&v.epoch===T,"a recovery of another epoch"),w=b.hash;return{ledger:w,open:s,membership:i,
clients:c,upgraded:d,rules:l,protects:p,origin:x,recoveries:g}}a(Te,"readGenesis");function Ei(t){let e=t.
list(1e4,n=>({name:n.name(),role:n.byte(1,2),key:n.hex(32)}));h(new Set(e.map(n=>n.name)).size===e.length,
"a client twice");for(let{key:n}of e)we(n);return e}a(Ei,"readClients");function au(t){let e=a(y=>({
before:y.hex(32),entry:Be(y),certificate:vo(y)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(kt),
t.sized(524288)],i=t.byte(0,1)?vo(t):void 0,[c,u]=[Ot(t,100),Ot(t,100)],f=$(s,y=>{let O=y.version(2,
3)===3,[E,v]=[y.hex(32),Vn(y)],[b,S]=[y.hex(32),y.position()],C=O?y.byte(...Array.from({length:15},(F,L)=>L+
1)):0,[q,N,P]=[!!(C&1),!!(C&4),!!(C&8)];return P&&Ei(y),{previous:E,next:v,predecessor:b,head:S,halted:q,
rewound:N,sandbox:P}}),{head:d,next:l}=f;h(d.index<2n**63n-1n,"a recovery after too many entries");for(let y of l.
keys.values())we(y);let[p,m]=[d.index+1n,D("",s)],x={index:p,hash:J(d.hash,p,{term:r,time:o,type:Ae,
payloadHash:m})},g=a(y=>U(K(y,8)),"u64"),w=`${g(r)}${g(o)}04${m}`,T=`010201${g(r)}${g(p)}${x.hash}00${d.
hash}${w}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,...f,at:x,end:T}}a(au,"re\
adRecovery");function cu(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),t.byte(0,1,2,3)],s=o&
1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();h(r,"a vote of node 0");let u=t.since(
e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),signature:t.bytes(64)}}
a(cu,"readVote");function He(t){let e=Yn(t);return h(e.before&&e.first,"a certificate that does not \
stand alone"),{...e,before:e.before,first:e.first}}a(He,"readCertificate");function Yn(t){let e=vo(t);
return h(!e.prepare,"no commit certificate"),e}a(Yn,"readProof");function vo(t){let e=t.at;t.version(
1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,cu)];if(!r)return{
term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),dt(t)],f=[u,...t.list(
65536,dt)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.since(e)}}a(vo,"r\
eadAny");function Ot(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(yn(
n.map(r=>r.id)),"approvals that are not in order"),n}a(Ot,"readApprovals");function zt(t){t.version(
1);let[e,n]=[t.hex(32),Vn(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:Ot(t),approvals:Ot(
t)}}a(zt,"readChange");function Eo(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(3,4,
5,6):0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let f=t.
since(0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:f,approvals:Ot(t,100)}}a(
Eo,"readModeChange");function he(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.
uvarint()],[s,i]=[t.bytes(1)[0],t.text(65536)],c=e===2?t.uvarint():0n,u=e===2?t.list(63,x=>x.hex(8)):
[];h(e!==2||c||u.length,"a long form without a reason"),h(yn(u)&&!u.includes(n),"cosigners that are \
not in order"),h(r,"request 0");let f=t.since(0),d=e===1?new Uint8Array:t.bytes(64),l=u.map(()=>t.bytes(
64)),p=I(f,...l);return{kind:oe,...{form:e,key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:u},
cosigned:f,cosignatures:l,body:p,signature:d}}a(he,"readCommand");function Ve(t){let e=t.version(1,2)===
2,[n,r,o]=[t.hex(8),t.uvarint(),t.uvarint(e?110000n:4095n)];h(o&&r&&r+o<=fe,"a batch without command\
s or numbers");let[s,i]=[t.hex(32),t.since(0)];return{kind:ft,atomic:e,key:n,first:r,count:o,root:s,
body:i,signature:t.bytes(64)}}a(Ve,"readBatchHead");function Wt(t){let e=t.version(1,2),[n,r,o]=[t.byte(
1,3,e===1?2:4),t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],f=I(H("juno1/re\
quest"),t.since(s),K(0,1)),d=t.hex(8),l=I(H("juno1/key-approval"),K(n,1),t.since(s)),p=t.since(0),m=t.
bytes(64),x=e===2?Ot(t,100):[];h(o,"request 0"),h(/[^0]/.test(u)===(n!==3),"with or without a new ke\
y"),h(m.some(Boolean)===(n!==3),"with or without a proof of possession"),h(d!==Kn==(n!==1),"with or \
without a key that ends");let g=t.since(0);return{kind:bi,key:r,request:o,...{action:n,client:i,role:c,
fresh:u,ends:d,unsigned:p,possessed:m},...{version:e,requested:f,approved:l,approvals:x},body:g,signature:t.
bytes(64)}}a(Wt,"readKeyChange");function Zn(t){let e=t.at,n=t.version(1,2),[r,o,s]=[t.byte(1,2),t.text(
32),t.text(65536)];n===2&&(h(t.uvarint(),"a program that cost nothing"),t.text(128),t.bytes(32));let i=D(
"juno1/result",t.since(e)),c=t.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}\
, code ${o}`),{code:o,value:s,message:c,hash:i}}a(Zn,"readResult");function Oo(t){t.version(1);let[e,
n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();h(e&&r&&s.index,"an answer of nobody or t\
o nothing");let i=t.since(0),c=Zn(t),u={node:e,client:n,request:r,command:o,at:s,result:c},f=I(i,_(c.
hash));return{...u,body:f,key:t.hex(8),signature:t.bytes(64)}}a(Oo,"readAnswer");var Jn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",be=a(t=>Number(
t>>32n),"epochOf");function Vt(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=be(r.term)+(r.type===Ae?1:
0);h(be(e.term)===o,"an entry of another epoch"),h(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(Vt,"checkOrder");function Qn(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(J(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),Vt(n.headers);let o=n.first.type===Ae&&be(n.first.term)===
be(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(be(n.term)===
e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`node${i.node}`,
e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${c} that does not co\
unt`),s.push(i.node);let d=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.prepared)||n.prepare&&
d(i.accepted),`a vote of ${c} for something else`),h(i.key===Z(u),`a vote under a key that is not th\
at of ${c}`),xe(u,wi,t,i.body,i.signature,c)}return h(s.length>=e.quorum,`${s.length} votes, ${e.quorum}\
 are a quorum`),s}a(Qn,"checkCertificate");function Oi(t){return{members:t.membership,begin:{index:0n,
hash:t.origin},time:0n}}a(Oi,"firstEpoch");function Yt(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,c={index:r.index,hash:J(o,r.index,r)};h(r.type===Ae&&ce(c,s.at),"an epoch that ends with\
 another entry");let u=r.index>e.begin.index&&r.time>=e.time;h(u,"an epoch that ends too early"),h(r.
index>1n||o===e.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,"an epoch whose end\
 is not committed"),Qn(t,i,s);let f=$(r.payload,zt);return Ao(t,i,f),{members:f.next,begin:c,time:r.
time}}a(Yt,"nextEpoch");function Ao(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;h(n.previous===
e.hash,"a change of other members"),h(r.epoch===e.epoch+1,"an epoch that is not the next one"),Ye(t,
e,zn,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));h(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:u,signature:f}of s){let d=r.keys.get(u);h(d&&c.includes(u),
"a proof of possession of a key that is not new"),we(d),xe(d,Wn,t,i,f,"a proof of possession")}}a(Ao,
"checkChange");function Ye(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;h(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);h(u,`an approval by ${i}, wh\
o is no administrator`),xe(u,n,t,r,c,"an approval")}}a(Ye,"checkApprovals");function er(t,e,n){let r=Ze(
e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(U(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=Qn(t,r.members,n),i=!o||n.first.type!==Ae||ce(n.at,o.begin);return h(i,"an epoch w\
ith two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
er,"checkFinal");function Ze(t,e,n){let r=be(e),[o,s]=[t[r],t[r+1]];h(o,`epoch ${r}, whose members a\
re not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||ce(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(Ze,"inForce");function tr(t,e,n,r){
let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path \
that is too short"),o=e%2n===0n?D("",o,i):D("",i,o)}return h(s===r.length,"a path that is too long"),
o}a(tr,"merkleRoot");function _e(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(_e,"timeText");var ht=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function To(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[Z(n),n]));return{
...t,admins:e,threshold:e.size}}a(To,"adminsOrVoters");function Zt(t,e){return t.recoveries.find(r=>be(
e)<=be(r.term))?.predecessor??t.ledger}a(Zt,"idOf");function lt(t,e=[]){let n=[Oi(t)],r=a(s=>J(s.before,
s.entry.index,s.entry)+U(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){h(u.before&&u.first,"a certificate that does not stand alone");let f={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(Yt(s.predecessor,n.at(-1),
f)),o.push(r(f))}n.push(uu(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
Yt(t.ledger,n.at(-1),s)):h(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(lt,"pro\
veEpochs");function uu(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:x,first:g}=s;h(x&&g,"a certificate that does not stand alone"),Ze(
t,s.term,s.at),Qn(e.predecessor,n,{...s,before:x,first:g}),i=g.type===Ae?{index:s.at.index-1n,hash:x}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}h(ce(e.head,i),"a recovery after another entry than the certif\
ied one"),h(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),h(e.previous===n.
hash,"a recovery of other members");let f=e.rewound?To(n):n,d=I(_("0101"),te(fe),me(H(`superseded by\
 ledger ${e.at.hash}`)));e.sandbox||(Ye(e.predecessor,f,zn,_("02"+e.at.hash),e.approvals),Ye(e.predecessor,
f,Gt,d,e.halts));let l=i.index;if(s?.prepare){let x=s.votes.map(w=>w.committed.index).sort((w,T)=>w>
T?-1:+(w<T)),g=x[n.faulty]>r.index?x[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([x])=>e.
approvals.some(g=>g.id===x)),m={...e,committed:l,names:p.map(([,x])=>x)};return{members:e.next,begin:e.
at,time:e.time,recovery:m}}a(uu,"recoveredEpoch");function Ai(t){let e=t.flatMap(n=>n.recovery??[]);
return e.slice(e.map(n=>n.sandbox).lastIndexOf(!0)+1)}a(Ai,"recoveriesOf");function fu(t){let e=t.filter(
n=>n.recovery?.sandbox).at(-1)?.recovery;return e?[`proven: ledger ${e.at.hash} is a SANDBOX, which \
anybody can make: a copy for tests of ledger ${e.predecessor} up to entry ${e.head.index}, and not i\
ts successor`]:[]}a(fu,"sandboxSentences");function nr(t){let e=Ai(t).map(r=>`proven: ledger ${r.at.
hash} continues ledger ${r.predecessor} after entry ${r.head.index}/${r.head.hash}, by a recovery da\
ted ${_e(r.time)} that `+(r.names.length?`these administrators of epoch ${be(r.term)} approved: ${Se(
r.names.join(", "))}`:"every voter approved")+(r.rewound?"; a point-in-time restore left any later e\
ntries behind":""));return e.length&&e.push("not proven: that a recovery lost no entries, or that no\
 other ledger continues the same one"),[...fu(t),...e]}a(nr,"recoverySentences");function rr(t,e,n){
let r=e&&$(e,Te),o=[void 0,t.ledger,r?.ledger].includes(n);return h(o,`it is of ledger ${t.ledger}`),
r}a(rr,"readSuccessor");function or(t,e,n){if(!e)return nr(t.epochs);let r=lt(e);if(e.ledger!==t.ledger){
let s=Ai(r).find(u=>u.predecessor===t.ledger);h(s,`it is of ledger ${t.ledger}, which the successor \
does not continue`);let c=t.epochs.slice(0,be(s.term)+1).every((u,f)=>ce(u.begin,r[f].begin));h(c,"t\
wo histories: an epoch with two ends"),du(t,s)}let o=[`proven: entry ${t.index} is in the history of\
 ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the successor you mean; \
compare its hash"),[...o,...nr(r)]}a(or,"lineage");function du(t,e){let n=t.chain[Number(e.head.index-
t.index)];n!==e.head.hash&&(h(t.index<e.head.index&&t.term<=e.term,`lost in the recovery: the receip\
t proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have it: that one \
continues after entry ${e.head.index}/${e.head.hash}`),h(t.index<=e.committed||!n&&t.committedIn<=e.
term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} wer\
e only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export wi\
th --known ${t.index}/${t.chain[0]}`))}a(du,"checkInherited");function hu(t,e){let n=new TextDecoder().decode(t.subarray(0,16));xt(n.split(`
`)[0],"juno carrier",3);let r=/^juno carrier ([123])\n\0$/.exec(n);h(r,"this is no export");let o=gu(
pu(t.subarray(16)),r[1]!=="1",e),{ledger:s,tip:i}=o;o.settle(!0),h(ce(o.proven,i),`nothing proves th\
e entries behind ${o.proven.index}`);let c=[`proven: entries 1 to ${i.index} are in ledger ${s}, and\
 none is missing`,`proven: the chain hash of the last one is ${i.hash}`,`proven: clients signed ${o.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...nr(o.epochs),Jn];return e||c.push("not proven: that this is the ledger you m\
ean; compare its hash"),c}a(hu,"verifyExport");var lu=1<<29;function pu(t){let e=[],n=0,r=new qs(o=>{
n+=o.length,h(n<=lu,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),I(...e)}catch(o){throw o instanceof Y?o:new Y(`this export is damaged: ${o}`)}}a(pu,"unpa\
ck");var[sr,Ro,So,ko,Ti]=[1,4,5,6,7];function gu(t,e,n){let r=new qe(t),o=e?[sr,Ti,Ro,ko]:[sr,Ro,So,
ko],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let f=new qe(r.bytes(r.u32()));r.bytes(4);let d=o.indexOf(e&&u===So?
Ro:u),l=d>i||d===i&&u!==sr;if(h(f.data.length&&l,`a frame of type ${u} in the wrong place`),i=d,u===
sr){let p=$(f.data,Te);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new Bo(p);continue}
if(h(s,"an export without a genesis"),u===ko){let[p,m,x]=[f.u64(),f.u64(),f.hex(32)],g=!p&&m===s.tip.
index&&f.at===f.data.length;return h(g&&x===D("",t.subarray(0,c)),"an export that was changed"),h(r.
at===t.length,"something behind the end"),s}if(u===Ti)s.end($(f.data,mu));else if(u===So)s.record(f,
e);else for(;f.at<f.data.length;)s.append(Be(f))}}a(gu,"readFrames");function mu(t){let[e,n]=[t.hex(
32),Be(t)];return{before:e,entry:n,certificate:He(t)}}a(mu,"readEnd");var $o=2,Ri=4096n,Bo=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=lt(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(Z(o),{client:n,role:r,key:o}),this.lines.set(n,[Z(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(Yt(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:J(e.before,o,e.entry)};h(ce(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(h(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=$(s,Yn);h(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=$(
s,l=>(l.version(1),[l.sized(524288),He(l)])),{first:u,before:f}=c,d=u.type===Ae&&u.payloadHash===D("",
i);h(d&&c.at.index===o,"a record that speaks of another entry"),this.end({before:f,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],f=this.headers.slice(i,Number(o)+1),d=n.first?n.headers:f;er(Zt(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:d}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
h(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
h(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&Vt([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:J(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){h(!this.batch,"a batch that is not complete"),
h(J(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),h(!n.sandbox,"a sandbox,\
 whose exports only juno verify checks"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===
fe&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.mode={halted:!0,nonce:this.mode.
nonce||1n})}judge(e){let n=Oe[e.type];if(n==="command")return this.command(e);if(h(!this.batch,"a ba\
tch that is not complete"),n==="batch"){let r=$(e.payload,Ve);h(!this.mode.halted,"a batch while the\
 ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=$(e.payload,zt);Ao(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=$(e.payload,Eo);if(r.protects!==void 0){h(this.upgraded,"client protection before rules ve\
rsion 3"),h(r.nonce>this.protection.nonce,"a change of protection that was there before"),Ye(this.signing,
this.members,Gt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}h(r.nonce>this.
mode.nonce,"a halt or resume that was there before"),h(this.rules>=5||!r.holds,"held deadlines befor\
e rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?To(this.members):this.members;Ye(this.
signing,s,Gt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,
r.rules)}else h(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=$(
e.payload,he);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);
if(h(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),h(n.
form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a co\
mmand that is not the next one of its batch"),h(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(D("\0",e.payload)),!(s.length<o.count)&&(h(yu(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return h(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){xe(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%Ri),
s=r.highest-n<Ri&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=$(e.payload,Wt),r=this.
signer(n.key,e);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;h(d&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=Z(n.fresh);we(n.fresh),
h(!this.keys.has(c),"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];xe(n.fresh,Wn,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(h(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)Ye(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)h(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){h(n.role===$o,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===$o:r||e.role===$o;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function yu(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:D("",r,o))}t=e}return t[0]}a(yu,"rootOf");function wu(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(wu,"debit");function xu(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(xu,"credit");function Si(t){let e=typeof t.debit==
"string"?"debit":"credit";return{account:t.account,side:e,amount:t[e],currency:t.currency}}a(Si,"pos\
tingOf");function _o(t){return t?{life:t.map(e=>({...e,postings:e.postings.map(Si)}))}:{}}a(_o,"life\
Of");function ki({life:t,...e}){return{...e,tags:e.tags??{},postings:e.postings.map(Si),..._o(t)}}a(
ki,"postedEntry");var No=class{static{a(this,"Health")}answeredAt=-1/0;probedAt=-1/0;downAt=-1/0;cancellations=0;countedAt=-1/0;answered(){
this.answeredAt=performance.now(),this.cancellations=0}},ir=class{static{a(this,"Addresses")}urls;current;identities=new Map;healths;ledger;signer;constructor(e){
if(this.urls=Array.isArray(e)?[...new Set(e)]:[e],!this.urls.length||this.urls.some(n=>n==null))throw new TypeError(
"want the URL of a gateway, or a list of them");this.current=this.urls[0],this.healths=new Map(this.
urls.map(n=>[n,new No]))}health(e){return this.healths.get(e)}after(e){let n=this.urls.indexOf(e);return[
...this.urls.slice(n+1),...this.urls.slice(0,n)]}failed(e){this.health(e).cancellations=0,this.identities.
delete(e),this.current===e&&(this.current=this.urls[(this.urls.indexOf(e)+1)%this.urls.length])}check(e,n,r){
let o=n.get("Juno-Ledger")??"";if(this.ledger??=o,o!==this.ledger)throw new ue(`${e} serves another \
ledger, ${o}`);if(!r)return;let s=n.get("Juno-Signer")??`the unnamed signer of ${e}`;if(this.signer??=
s,s!==this.signer)throw new ue(`${e} could pay again: it signs as ${s}, not as ${this.signer}`)}};var bu=8,vu=864e5,Po=6e4;function _i(t){if(t===null)return 0;let e=/^\d+$/.test(t)?Number(t)*1e3:Date.
parse(t)-Date.now();return e>0?e:0}a(_i,"retryAfterOf");var At=a(t=>t instanceof G&&t.status===429,"\
isOverload");function Tt(t){return At(t)?t.retryAfter:t instanceof Error?Tt(t.cause):0}a(Tt,"request\
edPause");var $i=a(()=>new DOMException("the call has timed out","TimeoutError"),"timedOut"),Bi=new WeakMap;
function Eu(t){let e=Bi.get(t);if(e)return e;let n=new Set;return t.addEventListener("abort",()=>n.forEach(
r=>r())),Bi.set(t,n),n}a(Eu,"waitersOf");var pt=class t{constructor(e,n,r=1/0){this.timeout=e;this.signal=
n;this.deadline=r;if(e!==void 0&&(typeof e!="number"||!(e>0&&e<=vu)))throw new RangeError(`timeout i\
s ${e}: want more than 0 ms, and at most a day`)}timeout;signal;deadline;static{a(this,"Limit")}started(){
let e=performance.now()+(this.timeout??1/0);return new t(this.timeout,this.signal,Math.min(this.deadline,
e))}get left(){return this.deadline-performance.now()}check(){if(this.signal?.throwIfAborted(),this.
left<=0)throw $i()}async wait(e,n=1/0,r){let o=a(()=>{},"fail"),s=new Promise((d,l)=>o=l),i=a(()=>o(
this.signal?.reason),"aborted"),c=Math.max(Math.min(n,this.left),0),u=c<1/0?setTimeout(()=>o($i()),c):
void 0,f=this.signal&&Eu(this.signal).add(i);this.signal?.aborted&&i();try{return await Promise.race(
[s,e])}catch(d){throw r?.(),d}finally{clearTimeout(u),f?.delete(i)}}async pause(e){let n,r=new Promise(
o=>n=setTimeout(o,e));await this.wait(r,1/0,()=>clearTimeout(n))}async backOff(e,n,r){let{left:o}=this,
s=o===1/0;if(n>=(r??(s?bu:1/0)))return!1;let i=Math.max(50*2**Math.min(n,s?7:5),Tt(e));if(i>(s?Po:o))
return!1;let c=Math.min(i/4,(o-i)/2)*Math.random();return this.pause(i+c).then(()=>!0,()=>!1)}};var ar=500,Ni=2e3,Ou=45e3,Au=3,Ii=6e4,Xt=class{constructor(e,n,r){this.url=e;this.patience=r.started().
left/2;let[o,s]=[n(e,this.controller.signal),r.timeout];this.result=r.wait(o,s??Ii,()=>this.controller.
abort()),this.ended=this.result.then(()=>({attempt:this}),i=>({attempt:this,error:i}))}url;static{a(
this,"Attempt")}began=performance.now();controller=new AbortController;patience;result;ended},cr=class{constructor(e,n,r){
this.addresses=e;this.livez=n;this.limit=r}addresses;livez;limit;static{a(this,"Failover")}async send(e,n){
let{addresses:r,limit:o}=this;o.check();let s=new Xt(r.current,e,o);if(r.urls.length===1)return s.result;
let{attempt:i,error:c,repeated:u}=await this.race(s,e);if(r.health(i.url).answered(),i!==s&&r.failed(
s.url),u&&(r.current=i.url),u&&n&&c instanceof G){let f=`${i.url} refuses a write that another may e\
xecute`;throw new ue(f,{cause:c})}return i.result}async race(e,n){let{addresses:r,limit:o}=this,s=r.
after(e.url).map(u=>({url:u,freeAt:0})),[i,c]=[[e],!1];try{for(;;){let u=Math.max(...i.map(g=>this.trust(
g.url,g.patience,g.began))),f=s.findIndex(({freeAt:g})=>g<=performance.now());!u&&i.includes(e)&&f>=
0&&(o.check(),i.push(new Xt(s.splice(f,1)[0].url,n,o)),c=!0);let d=Promise.race(i.map(g=>g.ended)),l=await Pi(
d,Math.min(u||1/0,ar));if(!l)continue;let{attempt:p,error:m}=l;if(i=i.filter(g=>g!==p),"error"in l&&
o.signal?.throwIfAborted(),!rt(m))return{attempt:p,error:m,repeated:c};if(!i.length)throw m;At(m)||r.
failed(p.url);let x=Math.max(Tt(m),ar);s.push({url:p.url,freeAt:performance.now()+x})}}catch(u){throw rt(
u)?At(u)||r.failed(e.url):this.countCancellation(e.url,e.began),u}finally{for(let u of i)u.controller.
abort()}}async readFeed(e,n){let r=this.limit.wait(n,Ii);if(this.addresses.urls.length===1)return r;
let o=performance.now();do{let s=await Pi(r,ar);if(s)return s}while(this.trust(e,Ou,o));throw this.addresses.
failed(e),new ue(`the feed of ${e} is silent`)}trust(e,n,r){let o=performance.now()-r;return o>=ar&&
this.probe(e),this.addresses.health(e).downAt>r?0:Math.max(n-o,0)}countCancellation(e,n){let r=this.
addresses.health(e);n>=r.countedAt&&(r.cancellations++,r.countedAt=performance.now()),r.cancellations>=
Au&&this.addresses.failed(e),this.probe(e)}async probe(e){let[n,r]=[this.addresses.health(e),performance.
now()];if(r<n.probedAt+Ni)return;n.probedAt=r;let{error:o}=await new Xt(e,this.livez,new pt(Ni)).ended;
(o instanceof G?![502,504].includes(o.status):!o)||n.answeredAt>=r||(this.addresses.failed(e),n.downAt=
performance.now())}};function Pi(t,e){let n,r=new Promise(o=>{n=setTimeout(()=>o(void 0),e+1)});return Promise.
race([t,r]).finally(()=>clearTimeout(n))}a(Pi,"within");var Jt=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase64"),Qt=a(t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),"fromBase64"),ur=class t{constructor(e,n,r){this.addresses=e;this.token=
n;this.limit=r}addresses;token;limit;static{a(this,"Gateway")}withLimit(e){return new t(this.addresses,
this.token,e)}get failover(){let e=a(async(n,r)=>(await this.request(n,"/livez",{signal:r})).text(),
"livez");return new cr(this.addresses,e,this.limit)}open(e){return this.attempt({signs:!1,writes:!1},
async(n,r)=>({url:n,response:await this.request(n,e,{signal:r})}))}async send(e,n,r="POST",o){let s=n?
{method:r,body:JSON.stringify(n)}:{},i=!!n&&!e.startsWith("/v1/query");return this.attempt({signs:o!==
void 0,writes:i},async(c,u)=>{let f=await this.request(c,e,{...s,signal:u},o);return{headers:f.headers,
text:await f.text()}})}async ask(e,n,r="POST",o){return JSON.parse((await this.send(e,n,r,o)).text)}attempt(e,n){
let{addresses:r}=this,o=r.urls.length>1;return this.failover.send(async(s,i)=>(o&&r.check(s,await this.
identity(s,i),e.signs),n(s,i)),e.writes)}async identity(e,n){let r=this.addresses.identities.get(e);
if(r)return r;let o=await this.request(e,"/v1/genesis",{signal:n});return await o.text(),this.addresses.
identities.set(e,o.headers),o.headers}async request(e,n,r,o){let s={"Content-Type":"application/json"};
this.token&&(s.Authorization=`Bearer ${this.token}`),o&&(s["Idempotency-Key"]=o);let i=await fetch(String(
e).replace(/\/+$/,"")+n,{headers:s,...r});if(i.ok)return i;let c=ds(i.status,await i.text());throw c.
retryAfter=_i(i.headers.get("Retry-After")),c}async retryRead(e){let n=this.limit.started();for(let r=0,
o=0;;)try{return await e(this.withLimit(n))}catch(s){if(!rt(s))throw s;let i=n.timeout&&!(s instanceof
G&&s.status===500),c=At(s)?await n.backOff(s,++r):++o<this.addresses.urls.length+ +(s instanceof TypeError)||
i&&await n.backOff(s,o);if(n.check(),!c)throw s}}get(e,n={}){let o=Object.entries(n).filter(([,s])=>s!==
void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`).join("&");return this.read(o?`${e}?${o}`:e)}async run(e,n){
return this.read("/v1/query",en(e,n))}async read(e,n){let r=await this.retryRead(i=>i.ask(e,n)),{warnings:o=[],
lacks:s}=r;for(let i of o)console.warn(`juno: ${i}`);return s&&console.warn(`juno: the result lacks \
entries 1 to ${s}, which are not held there`),r}};function en(t,e){let n=e.map(o=>typeof o=="bigint"?
Tu(o):o),r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(en,"questionBody");var Tu=a(
t=>({type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");var Ci=4,Ru=100,Su=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function ku(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?Hr(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(ku,"decode");function $u(t){h(t.length<=Ru,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);h(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=fe,`${t} is not an integer from\
 0 to 2^64-1`),c}a($u,"exactInteger");function tn(t,e=!1){let n=ku(t);JSON.parse(n);let r=n.matchAll(
Su),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return $u(i);if(h(
c<Ci,`nested more than ${Ci} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);h(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(tn,"parseJSON");function ne(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(ne)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${ne(n)}:${ne(t[n])}`)}}`}
a(ne,"canonical");var Mi="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Hi=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Io(t){let e="";try{e=atob(t??"")}catch{}return h(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Io,"unbase64");function fr({checkpoint:t,path:e}){h(H(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
h(e.length<=64,"a path that is too long"),e.forEach(f=>_(f,32));let n=t.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Io(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[d,l,...p]=f.split(" ");h(d==="\u2014"&&l&&!Hi.test(l),"a signature of nob\
ody");let m=Io(p.join(" "));return h(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:U(i),signatures:c,path:e}}a(fr,"readSeen");function dr(t){
let[e,n,...r]=t.split("+"),o=Io(r.join("+"));h(e&&!Hi.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=U(o.subarray(1));return we(s),h(D(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(dr,"readWitness");function hr(t,e,n,r,o){
if(t){h(t.origin==="juno/"+e,"a checkpoint of another ledger"),h(n.index<=t.size,"an entry that witn\
esses have not seen");let c=tr(D("\0",n.hash),n.index-1n,t.size,t.path);h(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];h(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(x=>x.name===
c&&x.id===U(u.subarray(0,4)));if(!f||s.has(f.key))continue;let d=BigInt("0x"+U(u.subarray(4,12)).padStart(
1,"0")),l=H(`cosignature/v1
time ${d}
${t.text}`),p=u.length===76&&d<=253402300799n;h(p&&Gn(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(d)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(hr,"checkSeen");function lr(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);h(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;h(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return h(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(lr,"checkKnown");var Bu=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
_u=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,Nu=`
  account_changes account_statement accounts accounts_history assertions balance
  balance_sheet balance_sheet_by balances commands currencies diffs entry_references events
  guards import_links imports income_statement income_statement_by journal journal_tags keys
  log modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g);function Pu(t){let e=a(u=>t[u]??"","at"),n=[],r=[],o=[{owner:"",
selects:!1}],[s,i]=[0,0];t.forEach((u,f)=>{let[d,l]=[o.at(-1),e(f-1)];if([".",":","@","#"].includes(
l)&&u!=="("&&u!==")")return;let p=u==="from"&&d.selects&&l!=="distinct";if(u==="as")i=l===")"?s-1:f-
1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),selects:!1});let m=e(i).replace(
/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(m)}else u==="("?(o.push({owner:d.
owner,selects:!1}),s=f):u===")"&&o.length>1?o.pop():u==="select"?d.selects=!0:u==="balance"&&e(f+1)===
"("&&["select",","].includes(l)?r.push([d.owner,"balance("]):(p||u==="join"||u==="table")&&r.push([d.
owner,e(f+1)+(e(f+2)==="("?"(":"")])});let c=new Set([""]);for(let[u,f]of r.reverse())c.has(u)&&c.add(
f);return{own:n,used:c}}a(Pu,"outline");function Iu(t,e){let n=a(r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(
o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&Nu.some(n)}a(Iu,"readsLedger");function ji(t,e){
let n=t.match(Bu)??[],r=n.filter(d=>!/^(?:--|\/\*|[`[\]])/.test(d)).map(d=>d.toLowerCase()),o=r[0]===
"explain"||n.some(d=>_u.test(d)),{scope:s,timezone:i="UTC"}=e,{own:c,used:u}=Pu(r),f=[];return s&&f.
push(`not proven: anything about accounts outside the scope ${JSON.stringify(s)}; the statement was \
answered as if they did not exist`),(o||!Iu(c,u))&&f.push("not proven: that the rows say anything ab\
out the ledger; the statement does not plainly read one of its tables"),c.length&&f.push(`not proven\
: that these are tables of the ledger, since the statement defines them itself: ${JSON.stringify(c.join(
", "))}`),i!=="UTC"&&!i.includes("@")&&f.push("not proven: which version of the time zone data the n\
odes used"),f}a(ji,"queryLimits");var Co=["any","integer","text","amount","real","bytes","boolean","index","time"],Cu=Co.slice(1,6),Mu={
any:"text",index:"integer",time:"text"};function pr(t){return h(Co.includes(t),"an unknown type"),Uint8Array.
of(Co.indexOf(t))}a(pr,"typeByte");function nn(t){return h(typeof t=="string","a text that is not a \
string"),me(H(t))}a(nn,"textBytes");function Hu(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(Hu,"realText");function ju(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(_(t.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),h(t!=="NaN"&&Hu(Number(t))===t,"a value th\
at is not of type real")),e}a(ju,"realBytes");function Uu(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return h(n,`a value that is not of type ${t}`),BigInt(e)}a(Uu,"integerOf");function Ui(t){return h(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(Ui,"truth");function Mo(t,e){
h(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=pr(t);return t===
"text"||t==="amount"?I(n,nn(e)):t==="bytes"?I(n,me(_(e))):t==="real"?I(n,ju(e)):t==="boolean"?I(n,K(
Ui(e),1)):I(n,K(BigInt.asUintN(64,Uu(t,e)),8))}a(Mo,"valueBytes");var Ho=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function qi(t){if(Ho(t)==='["type","value"]')return Mo(t.type,t.value);h(
Ho(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=_(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return h(U(H(n))!==t.hex,"UTF-8 in hexadecimal digits"),I(pr(t.type),
me(e))}a(qi,"typedBytes");function Li({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);h(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Ho(e)==='["type"\
]';return I(nn(t??""),r?Uint8Array.of(0):qi(e))}a(Li,"argumentBytes");function Di(t,e){let n=Mu[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Mo("integer",String(
Ui(e))):Mo(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return h(Cu.includes(e.type)&&!o,"a cell with a type that it cannot have"),qi(e)}a(Di,"cellBy\
tes");var gr="juno query receipt 1",qu=18,Lu=1e6,Fi=["dialect","timezone","quotients","parameters","user",
"database","scope"],jo=/^[ \t\r\n]*set/i,Du="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Uo(t){try{let e=typeof t=="string"?H(t):t;return e.length>32<<20?!1:tn(e,!0).format.
startsWith(gr.slice(0,-1))}catch{return!1}}a(Uo,"isQueryReceipt");function Fu(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return h(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(Fu,"readReadin\
g");function Gu({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>Fi.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);h(s&&Object.entries(e).every(o),"a bad setting"),h(typeof t=="string"&&!jo.
test(t),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=Fi.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=St.create().update(H("juno1/typed-query"));return c.update(nn(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(te(0)).update(K(r,8)).update(te(n.length)),n.forEach(u=>c.update(Li(u))),U(c.digest())}
a(Gu,"questionHash");function Ku({columns:t,rows:e}){h(t.length&&e.length*t.length<=Lu,"no columns, \
or too many cells");let n=St.create().update(H("juno1/rows")).update(te(t.length));return t.forEach(
({name:r,type:o})=>n.update(nn(r)).update(pr(o))),e.forEach(r=>{h(Array.isArray(r)&&r.length===t.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Di(t[s].type,o)))}),U(
n.update(Uint8Array.of(0)).update(K(e.length,8)).digest())}a(Ku,"rowsHash");function zu(t){xt(t.format,
"juno query receipt",1),h(t.format===gr,`this program knows the format "${gr}"`),h(t.epochs.length<=
4096&&t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;
h(typeof e=="bigint","an index that is no number");let r=$(_(t.position.header),dt);return{words:t,genesis:$(
_(t.genesis),Te),ends:t.epochs.map(o=>({before:U(_(o.previous_hash,32)),entry:$(_(o.entry),Be),certificate:$(
_(o.certificate),He)})),header:r,asked:Gu(t.query),at:{index:e,hash:J(U(_(n,32)),e,r)},answer:Ku(t),
readings:t.readings.map(o=>$(_(o.bytes),Fu)),seen:t.witnessed===void 0?void 0:fr(t.witnessed)}}a(zu,
"readParts");function Wu(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,f]=[ht(t.header.term),_e(t.header.time)];return{format:gr,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:e.rows,
position:{...t.at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((d,l)=>({node:`nod\
e${d.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:d,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:d,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(Wu,"inWords");function Vu(t){h(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=tn(t,!0),n=zu(e);return h(ne(e)===ne(Wu(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no query receipt\
: ${e}`)}}a(Vu,"readQueryReceipt");function Yu(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
h(be(o.term)===e.epoch,`${s} signed in another epoch`),h(o.key===Z(i),`a signature under a key that \
is not that of ${s}`),xe(i,qu,t.genesis.ledger,o.body,o.signature,s),h(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),h(ce(o.at,t.at),`${s} signed another position`),h(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return h(n.length>e.faulty,`the result has ${r} that it needs`),n}a(Yu,"checkRe\
adings");function rn(t,e,n=[],r=n.length,o,s){let i=Vu(typeof t=="string"?H(t):t),{query:c,columns:u,
rows:f,position:d}=i.words,[l,{index:p,hash:m}]=[i.genesis.ledger,i.at],x=rr(i.genesis,o,e),g=lt(i.genesis,
i.ends);h(p>=c.at,"a position before the entry that was asked for");let w=p>1n||d.previous_hash===i.
genesis.origin;h(w,"a first entry that follows no genesis"),h(i.header.time>=Ze(g,i.header.term,i.at).
time,"an entry older than its epoch");let[T,y]=[g.at(-1).members,_e(i.header.time)],O=Yu(i,T),E=hr(i.
seen,l,i.at,n.map(dr),r),v={ledger:l,epochs:g,index:p,term:i.header.term,chain:[m],committedIn:fe},b=[
`proven: that is the result at entry ${p} of ${y} in ledger ${l}`,`because ${O.length} of the ${T.voters.
size} voters of epoch ${T.epoch} signed that, and it takes ${T.faulty+1}: ${O.join(", ")}`,`proven: \
the chain hash of entry ${p} is ${m}`,...ji(c.sql,c.settings),...lr(v,s),...E.map(S=>`${S}; witnesse\
s check the entry, and not the rows`),...or(v,x,e),`assumed: at most ${T.faulty} of those ${T.voters.
size} voters lie`,Du,"not proven: that later entries have not changed the result"];return e||b.push(
"not proven: that this is the ledger you mean; compare its hash"),{ledger:l,...c,index:p,hash:m,time:y,
columns:u,rows:f,proven:b.map(Se)}}a(rn,"verifyQuery");function Gi(t){let e=a(r=>Se(ne(r)),"json"),n={
dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settin\
gs ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length}\
 ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(Gi,"querySentenc\
es");var Xe=class extends Y{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function Zu(t){let{status:e,code:n,value:r,message:o}=t,s=I(K(["ok","refused"].indexOf(e)+1,1),mr(
n),mr(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(h(c>0n&&c<=fe,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=I(s,te(c),mr(t.at??""),_(t.effects,
32))),s=I(K(c?2:1,1),s,mr(o)),{...$(s,Zn),status:e,words:i}}a(Zu,"readClaimed");function mr(t){return h(
typeof t=="string","a field of the result that is not a string"),me(H(t))}a(mr,"text");function Xu(t,e){
switch(Oe[t]){case"command":return $(e,he);case"batch":return $(e,Ve);case"key":return $(e,Wt)}}a(Xu,
"readSigned");function Ju(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=$(_(t.entry.bytes),Be),
i=a(c=>({before:on(c.previous_hash),entry:$(_(c.entry),Be),certificate:$(_(c.certificate),He)}),"rea\
dEnd");return h(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:on(
t.entry.previous_hash),signed:Xu(s.type,s.payload),signer:t.signer===void 0?void 0:on(t.signer),cosigners:(t.
cosigners??[]).map(on),head:e&&$(_(e.head),Ve),path:(e?.path??[]).map(on),result:t.result&&Zu(t.result),
answers:n.map(c=>$(_(c.bytes),Oo)),links:r.map(c=>$(_(c),dt)),certificate:$(_(o.bytes),He),ends:t.epochs.
map(i),genesis:$(_(t.genesis),Te),seen:t.witnessed===void 0?void 0:fr(t.witnessed)}}a(Ju,"readParts");
function on(t){return _(t,32),t}a(on,"hex32");var Ki=a(t=>t.length?t:void 0,"unlessEmpty");function Qu(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===oe){let{key:d,request:l,expires:p,language:m,
text:x}=o;i={key:d,request:l,expires:p,language:m,text:x},i={...i,gas:o.gas||void 0,cosigners:Ki(o.cosigners)}}
let c=s&&o?.kind===oe?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(d=>`node${d.node}`);return{format:t.seen?"juno receipt 2":"juno receipt 1",cluster:t.
genesis.ledger,entry:{index:n.index,hash:J(t.before,n.index,n),term:ht(n.term),time:_e(n.time),type:Oe[n.
type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.signer,cosigners:Ki(
t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((d,l)=>({node:`node${d.node}`,bytes:e.
answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:ht(r.term),nodes:f,bytes:e.certificate.
bytes},epochs:t.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:m,certificate:x}=e.epochs[l];return{
index:d.index,previous_hash:p,entry:m,certificate:x}}),genesis:e.genesis,witnessed:t.seen&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(Qu,"inWords");function qo(t){h(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=tn(t);xt(e.format,"juno receipt",2);let n=Ju(e);return h(ne(e)===
ne(Qu(n,e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this i\
s no receipt: ${e}`)}}a(qo,"readReceipt");function Je(t,e,n=[],r=n.length,o,s){if(Uo(t))return Gi(rn(
t,e,n,r,o,s));let i=qo(typeof t=="string"?H(t):t),{entry:c,certificate:u,links:f}=i,d=i.genesis.ledger,
l=rr(i.genesis,o,e),p=lt(i.genesis,i.ends),{members:m,voted:x}=er(Zt(i.genesis,u.term),p,u);h(c.index>
1n||i.before===i.genesis.origin,"a first entry that follows no genesis");let g={index:c.index,hash:J(
i.before,c.index,c)};Ze(p,c.term,g);let w=[g.hash];if(ce(g,u.at))h(!f.length,"links that lead nowher\
e");else{let S=g;for(let q of f){let N=S.index+1n;S={index:N,hash:J(S.hash,N,q)},Ze(p,q.term,S),w.push(
S.hash)}let C=S.index+1n===u.at.index&&S.hash===u.before;h(C,"a chain that does not lead to the cert\
ificate"),Vt([c,...f,u.first]),w.push(u.at.hash)}let T=`entry ${c.index} (${Oe[c.type]}) of ${_e(c.time)}`,
y=ef(i),{result:O,problem:E}=tf(i,g,p.at(-1).members),v={ledger:d,epochs:p,index:c.index,term:c.term,
chain:w,committedIn:u.term},b=[`proven: ${T} is in ledger ${d}`,`proven: its chain hash is ${g.hash}\
, and with it everything before it`,x.length?`because ${x.length} of the ${m.voters.size} voters of \
epoch ${m.epoch} signed that entry ${u.at.index} is final: ${x.map(S=>`node${S}`).join(", ")}`:`beca\
use the chain leads to the recovery at index ${u.at.index}, which the ledger's id covers; no voter a\
ttests that entry`,...y,...O,...hr(i.seen,d,g,n.map(dr),r),...lr(v,s),...or(v,l,e),`assumed: at most\
 ${m.faulty} of those ${m.voters.size} voters lie`,n.length?Mi:Jn];if(e||b.push("not proven: that th\
is is the ledger you mean; compare its hash"),E)throw new Xe(E,b.map(Se));return b.map(Se)}a(Je,"ver\
ify");function zi(t,e){let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`proven: the genesi\
s says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that is; the genesis do\
es not know it, the voters accepted it"}a(zi,"owner");function ef(t){let{signed:e,signer:n,head:r}=t,
o=Zt(t.genesis,t.entry.term);if(!e)return h(!n&&!t.cosigners.length&&!r,"a signer, of an entry that \
has none"),[];let s=e;if(e.kind===oe&&e.form===1){h(r&&r.key===e.key,"a command of a batch, without \
the head of its batch");let f=e.request-r.first;h(f>=0n&&f<r.count,"a command that is not in its bat\
ch");let d=tr(D("\0",t.entry.payload),f,r.count,t.path);h(d===r.root,"a command that is not in its b\
atch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Z(n)===s.key,"the key of somebody \
who did not sign"),we(n),xe(n,s.kind,o,s.body,s.signature,"the client");let i=e.kind===oe?`request ${e.
request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,zi(t,n)],u=[...t.cosigners];
return e.kind===oe&&e.cosigners.forEach((f,d)=>{let l=u[0];if(!l||Z(l)!==f){c.push(`not proven: that\
 key ${f} signed it, which it names`);return}we(l),xe(l,oe,o,e.cosigned,e.cosignatures[d],"a cosigne\
r"),c.push(`proven: key ${f} signed it too`,zi(t,l)),u.shift()}),h(!u.length,"a key of no cosigner"),
c}a(ef,"checkSigner");function tf(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===oe?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};let i=["noop","term-start"].includes(
Oe[t.entry.type]??"")&&o.words.gas;h(i||r&&r.kind!==ft,"a result of an entry that has none");let c=r&&
r.kind!==ft?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.name??s[0]?.client,
f=new Set;for(let g of s){let[w,T]=[`node${g.node}`,n.voters.get(g.node)],y=g.client===u&&g.request===
c&&ce(g.at,e);h(y&&g.command===t.entry.payloadHash,"an answer about something else"),h(g.result.hash===
o.hash,"an answer with another result"),h(T&&!f.has(g.node),`an answer of ${w}, who is no voter or a\
nswered twice`),h(g.key===Z(T),`an answer under a key that is not that of ${w}`),xe(T,xi,t.genesis.ledger,
g.body,g.signature,w),f.add(g.node)}let d=s.some(g=>g.result.message===o.message);if(h(d||!s.length,
"a message that is not that of any answer"),f.size<=n.faulty){let g=`it has ${f.size} of the ${n.faulty+
1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${g}; the ent\
ry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].filter(Boolean).join(
" "),m=`${f.size}, it takes ${n.faulty+1}`,x=`voters of epoch ${n.epoch} who signed that`;return{result:[
`proven: its result is ${p}; ${x}: ${m}`]}}a(tf,"checkResult");var Lo=2n**52n,sn=a(()=>BigInt("0x"+U(xo(8))),"random64"),yr=a(()=>Lo+sn()%Lo,"newCallTag"),wr=a(()=>U(
xo(16)),"newIdempotencyKey");function an(t){try{let{expires:e,request:n}=$(t,he);return e/Lo===1n?n:
void 0}catch(e){if(e instanceof Y)return;throw e}}a(an,"taggedRequest");async function xr(t,e,n){let o=en(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new ue(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a(xr,"findRequest");async function nf(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===D("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await xr(t,
e.client,n))}a(nf,"isOwn");var rf=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).
includes("too old"),"isTooOld");async function Wi(t,e,n){let[r,o]=[Jt(e),an(e)],s=await t.ask("/v1/c\
ommands",{command:r}).catch(i=>{if(!o||!(i instanceof G)||i.status!==409)throw i;if(!rf(i))return;let c=new ke(
`409: the gateway says that request ${o} is too old, which cannot be verified: check that the comman\
d is not in the log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await nf(
t,s,o,e)))return{...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be con\
firmed: ${i}`;throw new ue(c,{cause:i})}throw new De(`409: request ${o} is that of another command`)}
a(Wi,"submitOnce");async function Do(t,e,n,r){for(let o=0;;)try{return await t()}catch(s){let i=s instanceof
G&&!(s instanceof ue);if(s instanceof De||s instanceof ke||i&&!o)throw s;if(i||!await e.backOff(s,++o,
r))throw n(s)}}a(Do,"untilKnown");async function gt(t,e,n){let{text:r}=await t.send(`/v1/entries/${n}/receipt`),o=qo(H(r));return h(o.
genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`the \
receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(gt,"fetchReceipt");function Vi({entry:t,
signed:e},n){if(an(n)||e?.kind!==oe)return t.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=$(n,he);return r(e)===r(o)&&e.text===o.text}a(Vi,
"isOfPayload");async function of(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===oe&&s.request-
o.first===BigInt(r);h(c,`entry ${i.index} is not command ${r} of a batch`);let u=await gt(t,e,Number(
i.index)-r);return Je(u.text,e),u.r}a(of,"firstOfBatch");async function sf(t,e,n,r){let[o,s]=[Qt(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!Vi(n,o)){h(r.replayed,i);let c=await xr(
t,r.client,$(o,he).request),{text:u,r:f}=await gt(t,e,c);Je(u,e),h(Vi(f,o)&&f.result&&!f.result.words.
gas,i),h(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a(sf,"checkSent");async function Yi(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&$(Qt(r.command),he).form===1?await of(t,e,n,s):n;if(await sf(t,
e,c,r),!n.result)return;let{status:u,code:f,value:d}=n.result,l=f===(r.code??"")&&d===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");h(l&&p,`entry ${o} has another result`)}a(Yi,"checkOutco\
me");async function Zi(t,e,n){let r=$(n,he),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await xr(t,
o,r.request),{text:i,r:c}=await gt(t,e,s),{answers:u}=c;try{Je(i,e)}catch(p){if(!(p instanceof Xe))throw p;
u=[]}let{signed:f}=c;if(h(f?.kind===oe,`entry ${s} is not a command`),h(f.request===r.request,`entry\
 ${s} has another request number`),h(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let d=a(p=>c.genesis.clients.find(m=>Z(m.key)===p)?.name,"owner"),l=u[0]?.client??
d(f.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(Zi,"proveTaken");var Xi=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,af=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
cf={n:`
`,r:"\r",t:"	"},uf=["Do","Post","Reverse","Capture","Adjust","Void"],un={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Qe=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):cf[r]??r),"unquote");function Ji(t){let e=t.match(Xi)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(Ji,"hasIdempotencyKey");function Qi(t){let[,e,n=t]=af.exec(t)??[];
return e?Qe(e):n}a(Qi,"withoutIdempotencyKey");function ea(t,e,n,r){let o=0;for(let s of br(t,r)){if(s.
verb==="Do")return!0;if(un[s.verb])continue;let i=e[o++];if(!i||!oa(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(ea,"journalMatches");function ta(t,e,n){let r=0;for(let{verb:o,target:s,of:i,header:c,
runs:u}of br(t,n)){if(u)return!0;let f=un[o],d={event:f,reference:s??c.reference,actor:i};if(f&&ne({
...e[r++]})!==ne(d))return!1}return r===e.length}a(ta,"pendingMatches");function na(t,e){let n={...t[0],
memo:void 0,postings:void 0};return t.length===1&&ne(n)===ne({date:e})}a(na,"isPlainEntry");function ra({
journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[r]=t;if(e||t.length!==
1||!r?.captures||!r.captures_actor)return!1;let o=sa("Capture",r.captures,r.captures_actor);o.header.
reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return cn(s("debit"),s("cre\
dit"),"currency")&&oa(o,r,n)}a(ra,"isDeadlineStep");function oa(t,e,n){let r={date:n,...t.header},{tags:o}=t;
return t.verb==="Reverse"&&(r.reverses=t.target??e.reverses),t.verb==="Capture"&&([r.captures,r.captures_actor]=
[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].filter(([,i])=>i)),
o.length&&(r.tags=Object.fromEntries(o)),ne({...e,postings:void 0})===ne(r)&&ff(t,e.postings)}a(oa,"\
entryMatches");function ff({verb:t,amount:e,postings:n},r){if(e){let s=["debit","credit"].map(i=>({...e,
side:i,account:""}));return cn(r,s,"side","currency")}if(!n.length)return!0;if(t!=="Post")return cn(
r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Ce(s.amount)}));return ne(o)===ne(n)}a(
ff,"postingsMatch");function cn(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){let i=JSON.
stringify(n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[f="",d="1"]=Ce(s.amount).split("%"),[l="",p=""]=f.
split("."),[m,x]=[BigInt(l+p),BigInt(d)*10n**BigInt(p.length)];r.set(i,[c*x+(o<t.length?m:-m)*u,u*x])}
return[...r.values()].every(([o])=>o===0n)}a(cn,"sameTotals");function sa(t,e,n){return{verb:t,target:e,
of:n,header:{},tags:[],postings:[]}}a(sa,"newStatement");function*br(t,e){let n=t.matchAll(Xi),r=a(()=>n.
next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!uf.includes(o))continue;let s=o==="Do"||o===
"Post"?"":r(),i=s.startsWith('"')?Qe(s):void 0,c=sa(o,i,e);for(let u=r();!c.runs&&!["",";","}"].includes(
u);u=r())df(c,u,r);yield c}}a(br,"readStatements");function df(t,e,n){if(e==="run"&&(t.runs=!0),e===
"force"&&(t.force=!0),e==="pending"&&(t.verb=e),e==="of"&&(t.of=Qe(n())),e==="date"&&(t.header.date=
n()),e==="ref"&&(t.header.reference=Qe(n())),e==="memo"&&(t.header.memo=Qe(n())||void 0),e==="tag"&&
t.tags.push([Qe(n()),Qe(n())]),e==="amount"&&(t.amount={amount:n(),currency:n()}),e==="debit"||e==="\
credit"){let[r,o,s]=[Qe(n()),Ce(n()),n()];t.postings.push({account:r,side:e,amount:o,currency:s})}}a(
df,"readClause");var ia={...un,Capture:"captured"};function aa(t){let e=t.time.slice(0,10),n=t.journal?.map(r=>{let o=!t.
command&&r.date<e?e:r.date;return{...r,date:o,force:void 0,reverses_actor:void 0}});return{...t,journal:n,
pending_changes:void 0}}a(aa,"withoutAdditions");function ca(t,e){let[n,r]=[t.journal??[],t.pending_changes??
[]];if(e?.language!==3){let c=(t.pending??[]).map(f=>["expired",f.reference,f.actor]);return e||c.push(
...n.map(f=>["captured",f.captures,f.captures_actor])),n.every(f=>!("force"in f||"reverses_actor"in f))&&
ua(r.map(fa),c)}if(!n.length&&!t.pending)return!r.length;let{client:o}=t.command,[s,i]=[0,0];for(let c of br(
e.text,o)){if(c.runs||c.verb==="Do")return!0;if(!un[c.verb]&&!hf(c,n[s++],o)||ia[c.verb]&&!lf(c,r[i++]))
return!1}return i===r.length}a(ca,"additionsMatch");var ua=a((t,e)=>JSON.stringify(t)===JSON.stringify(
e),"same"),fa=a(t=>[t.event.replace("failed","expired"),t.reference,t.actor],"nameOf");function hf(t,e,n){
let r=t.verb==="Reverse",o=r&&t.target===void 0,s=(e?.reverses_actor??n)===(r?t.of:n);return e?.force===
t.force&&(o||s)}a(hf,"addedFieldsMatch");function lf(t,e){let{verb:n,target:r=t.header.reference,of:o,
postings:s}=t;return!e||!ua(fa(e),[ia[n],r,o])?!1:n!=="pending"?!0:e.postings.every(c=>c.delta===c.amount)&&
cn(e.postings,s,"account","side","currency")}a(lf,"changeMatches");async function*da(t,e,n,r,o){let s=Number(n),i=`follow=1&payload=1${r?"&journal=all":""}${o?"&pendin\
g=all":""}`;for(let c=s===1?e:void 0;;){let u=1e3;try{let{url:f,response:d}=await t.open(`/v1/entrie\
s?from=${s}&${i}`);if(r&&d.headers.get("Juno-Journal")!=="all")throw await d.body.cancel(),new Y("th\
e gateway has postings of journal commands only: upgrade it");if(o&&d.headers.get("Juno-Pending")!==
"all")throw await d.body.cancel(),new Y("the gateway has no pending_changes: upgrade it and the node\
s");for await(let l of yf(d,t,f)){let p=Fo(s,()=>pf(JSON.parse(l),s,c)),x=p.payload===void 0&&p.type===
"command"?(await gt(t,e,s)).r:void 0,g=Fo(s,()=>gf(p,x?.entry.payload));try{Fo(s,()=>{mf(o?aa(p):p,r,
g);let w=o?ca(p,g):!p.pending_changes;h(w,`the content of entry ${s} was altered`)})}catch(w){throw await gs(
t,s),w}[c,s]=[p.hash,s+1],yield p}}catch(f){if(!rt(f))throw f;u=Math.min(Math.max(Tt(f),u),Po)}await t.
limit.pause(u)}}a(da,"followLog");function Fo(t,e){try{return e()}catch(n){throw n instanceof Y?n:new Y(
`entry ${t} is malformed: ${n}`)}}a(Fo,"refuseMalformed");function pf(t,e,n=t.prev_hash){h(t.index===
e,`entry ${e} was left out`);let r=(t.prev_hash??(e===1&&n))===n;h(r,`entry ${e} does not follow the\
 one before it`),_(n,32),_(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,
BigInt(Date.parse(t.time))],u={term:i,time:c,type:Oe.indexOf(t.type),payloadHash:t.payload_hash};for(let l=Oe.
length;u.type<0&&l<256;l++)if(t.hash===J(n,BigInt(e),{...u,type:l}))throw new Ie(`the type of entry ${e}`);
let f=t.term===ht(i)&&t.time===_e(c),d=t.hash===J(n,BigInt(e),u);return h(f&&d,`entry ${e} was alter\
ed`),t}a(pf,"checkLink");function gf(t,e){let n=`the content of entry ${t.index} was altered`,r=t.payload===
void 0?e:_(t.payload);if(h(!r||D("",r)===t.payload_hash,n),t.type==="key"&&delete t.command,t.type!==
"command"){h(!t.command,n);return}let[o,s]=[$(r,he),t.command];return h(s.key===o.key&&BigInt(s.request)===
o.request,n),(s.text??"")!==o.text&&(h(o.language===3&&Ji(o.text),n),s.text=Qi(o.text)),o}a(gf,"chec\
kContent");function mf(t,e,n){let r=`the content of entry ${t.index} was altered`,o=t.time.slice(0,10);
if(t.type==="noop"||t.type==="term-start")return h(ra(t,o),r);if(!n)return h(!t.journal&&!t.pending,
r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="applied";h(c&&ta(n.text,t.pending,
s.client),r)}if(!t.journal)return;let i=n.language===3?ea(n.text,t.journal,o,s.client):e&&na(t.journal,
o);h(i&&s.status==="applied",r)}a(mf,"checkMovements");async function*yf(t,e,n){let[r,o]=[t.body.getReader(),
new TextDecoder];try{for(let s="";;){let{done:i,value:c}=await e.failover.readFeed(n,r.read());if(i)
return;let u=(s+o.decode(c,{stream:!0})).split(`
`);s=u.pop(),yield*u.filter(Boolean)}}finally{await r.cancel()}}a(yf,"lines");var ha=1e3,Go="SELECT kind FROM accounts WHERE name = ? LIMIT 1",la={sql:a(t=>`SELECT log_index, op,\
 side, amount, currency, balance_after, actor, reference, date, memo, committed_at FROM postings WHE\
RE account = ? AND log_index >= ? ${t}`,"sql"),key:["log_index","op"],fields:"index _ side amount cu\
rrency balance_after client reference date memo committed_at"},pa={sql:a(t=>`SELECT log_index, refer\
ence, side, p.currency, sum(p.amount), p.actor, holder, expires_at FROM pending_postings p JOIN pend\
ing_entries USING (reference, log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= \
? ${t} GROUP BY 1, 2, 3, 4, 6, 7, 8`,"sql"),key:["log_index","reference","side","p.currency"],fields:"\
index reference side currency amount client holder expires_at"};async function Ko(t,e,n){let r=await t.
run({sql:Go,at:n},[e]);if(r.rows.length)return r;throw Bt(404,"E-NOACCT",`there is no account ${JSON.
stringify(e)}`)}a(Ko,"requireAccount");async function ga(t,e,n){let{rows:r}=await t.run({sql:"SELECT\
 1 FROM currencies WHERE name = ?",at:n},[e]);if(!r.length)throw Bt(404,"E-CURRENCY",`there is no cu\
rrency ${JSON.stringify(e)}`)}a(ga,"requireCurrency");async function*zo(t,{sql:e,key:n,fields:r},o,s){
Ge(o,"account");let i=(await Ko(t,o,s.at)).head.index,c=r.split(" ");for(let u=[];;){let f=u.length?
`AND (${n}) > (${n.map(()=>"?")})`:"",d={sql:`${e(f)} ORDER BY ${n} LIMIT ${ha}`,at:i},{rows:l}=await t.
run(d,[o,u[0]??s.start??1,...u]);for(let p of l){let m=Object.fromEntries(c.map((x,g)=>[x,p[g]]));delete m.
_,yield{...m,side:m.side==="D"?"debit":"credit"}}if(l.length<ha)return;u=l.at(-1).slice(0,n.length)}}
a(zo,"accountRows");function wf(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(wf,"typed");function ma(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(ma,"ratio");
function xf(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[ma(n),ma(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(xf,"sameArgument");async function ya(t,e,n,r){
if(jo.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let{headers:o,text:s}=await t.send("/v1/query/receipt",n),i=o.get("Juno-Warning");i&&console.warn(
`juno: ${i}`);let c=rn(s,e),u=a(w=>w.replace(/^[ \t\r\n]+/,""),"trimmed");h(u(c.sql)===u(n.sql),"the\
 receipt is of another statement");let{dialect:f="juno",timezone:d="",scope:l,...p}=c.settings;h(r||
!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=f===(n.dialect||
"juno")&&d===(n.timezone??"");h(m&&!Object.keys(p).length,"the receipt has other settings"),h(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let x=JSON.parse(JSON.stringify(n.args)).
map(wf),g=x.length===c.args.length&&c.args.every((w,T)=>w.name===void 0&&xf(x[T],w));return h(g,"the\
 receipt has other arguments"),s}a(ya,"fetchQueryReceipt");var Wo=2,ba=1025,wa=1n<<22n,va=a(t=>t+wa+sn()%wa,"farAhead");function Ea(t,e){let n=D("juno1/client-\
batch",H(t.join(`
`))).slice(0,32);return[Gr(`Group key ${de(e)} digest "${n}"`,t[0]),...t.slice(1)]}a(Ea,"keyedTexts");
function bf(t){let e=t.map(n=>D("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)n.push(
r+1<e.length?D("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(bf,"rootOf");function vf(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(vf,"joinAll");function Oa(t,e,n,r){
let o=_(t.id),s=I(K(257,2),o),i=te(yr()),c=r.map((d,l)=>I(s,te(n+BigInt(l)),i,K(Le(d),1),me(H(d)))),
u=I(te(n),te(c.length)),f=I(K(Wo,1),o,u,_(bf(c)));return vf([f,Kt(t,ft,e,f),...c.map(me)])}a(Oa,"sig\
nBatch");function xa(t){let e=new qe(t);return Ve(e),e.sized(524288)}a(xa,"firstCommand");async function Aa(t,e){
try{return{...await t.ask("/v1/batches",{batch:Jt(e)}),command:Jt(xa(e))}}catch(n){if(!(n instanceof
G)||n.status!==409)throw n;let r=an(xa(e));if(!r)throw n;let o=new ke(`409: the gateway says that th\
e requests from ${r} on are used or too old, which cannot be verified: check that the batch is not i\
n the log before you send it again`);throw o.details=n.details,o}}a(Aa,"submitBatchOnce");var Ef="SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?";async function Of(t,e){
let n=a(async({id:o})=>(await t.ask(`/v1/keys/${o}`)).client,"owner");if(e.length)return Promise.all(
e.map(n));let r=(await t.send("/v1/genesis")).headers.get("Juno-Signer");if(r)return new URLSearchParams(
r).getAll("client");throw new G("the gateway names no client that it signs as: open the ledger with \
a key")}a(Of,"signerNames");async function Ta(t,e,n){let r=await t.retryRead(c=>Of(c,e)),{rows:o}=await t.
run(Ef,[n,r.join(",")]),s=["status","code","message","value"].flatMap(c=>{let u=o.filter(([f])=>f===
c).map(([,f])=>f);return u.length?[[c,u.join(`
`)]]:[]}),i=o.filter(([c])=>c==="change").map(([,c,u,f])=>({item:c,before:u,after:f}));return{...Object.
fromEntries(s),changes:i}}a(Ta,"tryCommand");var vr=class{static{a(this,"Turns")}waiting=new Set;running=new Set;async take(e,n,r){let o={alone:e,
begin:a(()=>{},"begin")},s=new Promise(i=>o.begin=i);this.waiting.add(o),this.admit();try{return await n.
wait(s),await r()}finally{this.waiting.delete(o),this.running.delete(o),this.admit()}}admit(){for(let e of this.
waiting){let[n]=this.running;if(n&&(n.alone||e.alone||this.running.size===256))return;this.waiting.delete(
e),this.running.add(e),e.begin()}}};var Ra=63,Af=64,Tf=256n,Rf=2048n,Sf=1024,fn=class t extends it{constructor(n,r,o){super();this.gateway=
n;this.key=r;this.hash=o}gateway;key;hash;static{a(this,"Ledger")}numbers={next:1n};rules=new Set;outcomes=[];turns=new vr;cosigners=[];static async open(n,r={}){
let o=new ur(new ir(n),r.token,new pt(r.timeout)),s=o.withLimit(o.limit.started()),{genesis:i}=await s.
get("/v1/genesis"),c=$(Qt(i),Te).ledger,u=new t(o,r.key,c);if(h((r.ledger??c)===c,`${u.url} serves l\
edger ${c}`),!r.key)return u;let f=await s.get(`/v1/keys/${r.key.id}`);return u.numbers.next=BigInt(
f.next_request),u}get url(){return this.gateway.addresses.current}withOptions(n){ot(n,["timeout","si\
gnal","cosigners"]);let{limit:r}=this.gateway,{timeout:o=r.timeout,signal:s=r.signal,cosigners:i}=n,
c=this.withLimit(new pt(o,s));if(i===void 0)return c;if(!this.key)throw new TypeError("cosigners nee\
d a ledger that is opened with a key");if(!i.every(f=>f?.id))throw new TypeError("a cosigner is a ke\
y from readKey");if(new Set([this.key,...i].map(f=>f.id)).size<=i.length||i.length>Ra)throw new RangeError(
`want at most ${Ra} different cosigners besides the sender`);return c.cosigners=[...i].sort((f,d)=>f.
id<d.id?-1:1),c}withLimit(n){let r=this.gateway.withLimit(n);return Object.assign(Object.create(Object.
getPrototypeOf(this)),this,{gateway:r})}started(){return this.withLimit(this.gateway.limit.started())}async skipUsedNumbers(n){
let{numbers:r}=this,o=await this.gateway.ask(`/v1/keys/${this.key.id}`),s=BigInt(o.highest_request??
o.next_request-1);s-r.next>=n&&(r.next=s+1n+sn()%Tf)}sign(n,r=bn(n),o=0){let{key:s,cosigners:i}=this;
if(!s)throw new Error("a command has to be signed: open the ledger with a key");let c=I(te(this.numbers.
next++),te(o||yr())),u=i.map(({id:m})=>_(m)),f=I(K(u.length?258:256,2),_(s.id),c),d=u.length?[te(0),
te(u.length),...u]:[],l=I(f,K(r,1),me(H(n)),...d),p=i.map(m=>Kt(m,oe,this.hash,l));return I(l,Kt(s,oe,
this.hash,I(l,...p)),...p)}async submit(n,r){let{gateway:o}=this.started(),s=a(d=>new Fe(n,d),"unkno\
wn"),i=a(()=>Zi(o,this.hash,n),"taken"),c=n[0]===Wo?Aa:Wi,f=await Do(a(()=>c(o,n,i),"attempt"),o.limit,
s,r);return this.outcomes.push({...f})>Sf&&this.outcomes.shift(),f}async send(n,r){let o=this.started(),
s=a(()=>o.submit(o.sign(n),r),"attempt");return this.turns.take(!1,o.gateway.limit,()=>o.renumbering(
n,s))}async renumbering(n,r){for(let o=1;;o++){let s=o===1?Rf:0n;this.key&&await this.skipUsedNumbers(
s).catch(()=>{});try{return await r()}catch(i){if(!(i instanceof De||i instanceof ke&&vn(n))||o===Af)
throw i}}}sendBatch(n,r,o){let{numbers:s}=this,i=Ea(r,o??wr()),c=i.length>=ba,u=a(async()=>{let f=c?
va(s.next):s.next,d=f+BigInt(i.length);c||(s.next=d);let l=await this.submit(Oa(n,this.hash,f,i));return s.
next<d&&(s.next=d),l},"attempt");return this.turns.take(c,this.gateway.limit,()=>this.renumbering(i[0],
u))}async requireRules(n){let r=new Map(n.filter(o=>o.needs).map(o=>[o.rules,o.needs]));for(let[o=ls,
s]of r)this.rules.has(o)||await ms(this.gateway,s,o)&&this.rules.add(o)}async write(n,r){let o=r();return this.
started().sendWrite(o,Nt(n,[o]))}async sendWrite(n,r){return await this.requireRules([n]),this.key?this.
send(r?Tn(n.text,r):n.text):this.haveSigned(n,r??wr())}async haveSigned({method:n,path:r,body:o},s){
let{gateway:i}=this;i.addresses.urls.length>1&&await this.requireRules([{needs:"an unsigned write th\
rough several gateways",rules:hs}]);let c=a(u=>new Fe(new Uint8Array,u,s),"unknown");return Do(()=>i.
ask(r,o,n,s),i.limit,c)}get dryRun(){return new $n(async(n,r)=>{let[o,s]=[r(),this.started()];if(Nt(
n,[o]))throw new TypeError("a dry run takes no idempotencyKey");return await s.requireRules([o]),Ta(
s.gateway,this.key?[this.key,...this.cosigners]:[],o.text)})}async postAll(n,r={}){return this.started().
sendAll(Ps(n),r,!0)}async applyAll(n,r={}){return this.started().sendAll(Xr(n),r,this.cosigners.length>
0)}async sendAll(n,r,o){st(r,[]);let s=Nt(r,n);if(!n.length)throw new RangeError("a batch has no ent\
ries");if(await this.requireRules(n),!this.key)return this.sendWrite(Qr(n),s);if(o&&Cs(n))return Ms(
await this.sendWrite(Qr(n),s),n.length);if(this.cosigners.length)throw new RangeError("a cosigned ba\
tch is one Group: at most 65,000 bytes, no groups");let i=n.map(c=>c.text);return this.sendBatch(this.
key,i,s)}async applyEach(n,r={}){st(r,[]);let[o,s]=[Xr(n),this.started()],i=Nt(r,o)??wr();if(o.length>
Zr)throw new RangeError(`applyEach takes at most ${Zr} commands`);if(await s.requireRules(o),o.length&&
!this.key){let u={method:"POST",path:"/v1/batches/each",body:Jr(o)};return(await s.haveSigned(u,i)).
outcomes}let c=[];try{if(o.length){let u=await s.send(Tn("(now)",i));if(u.code==="E-IDEMPOTENCY")return o.
map(()=>u)}for(let[u,{text:f}]of o.entries())c.push(await s.send(Tn(f,`${i} ${u}`)))}catch(u){throw!c.
length&&!(u instanceof Fe)?u:new Fe(new Uint8Array,u,i)}return c}async balance(n,r,o={}){ot(o,["at"]),
Ge(n,"account");let{gateway:s}=this.started(),i=await s.get("/v1/balances",{account:n,...o}),c=i.balances.
find(d=>d.currency===r);if(c)return c;let u=(await Ko(s,n,i.index)).rows[0][0];return await ga(s,r,i.
index),{account:n,kind:u,currency:r,balance:"0",book_balance:"0",...{pending_debits:"0",pending_credits:"\
0",available:"0"}}}async balances(n,r={}){if(n==="")throw new RangeError("account is empty");n===void 0&&
arguments.length===1&&console.warn("juno: account is undefined, so these are the balances of all acc\
ounts");let{gateway:o}=this.started(),s=r.date===void 0?void 0:Pt(r.date),i=[];for(let c=r.at,u;;){let f=await o.
get("/v1/balances",{account:n,date:s,at:c,after:u});if(i.push(...f.balances),f.next===null)break;[c,
u]=[f.index,f.next]}return n&&!i.length&&!(await o.run(Go,[n])).rows.length&&console.warn(`juno: the\
re is no account ${JSON.stringify(n)}`),i}postings(n,r={}){return ot(r,["start","at"]),zo(this.gateway,
la,n,r)}openHolds(n,r={}){return ot(r,["at"]),zo(this.gateway,pa,n,r)}async lookup(n,{client:r,at:o}={}){
try{let{entries:s}=await this.gateway.get("/v1/journal",{reference:n,client:r,at:o});return s.map(ki)}catch(s){
if(!(s instanceof G)||s.status!==409)throw s;let i=`409: ${JSON.stringify(n)} is a pending entry: se\
e lookupPending`;throw Object.assign(new $t(i),{details:s.details})}}async lookupPending(n,{client:r,
at:o}={}){let s=this.started();await s.requireRules([{needs:"a pending entry"}]);let{entries:i}=await s.
gateway.get("/v1/pending",{reference:n,client:r,at:o});return i.map(({life:c,...u})=>({...u,tags:u.tags??
{},..._o(c)}))}async query(n,...r){return(await this.gateway.run(n,r)).rows}async rows(n,...r){let{columns:o,
rows:s}=await this.gateway.run(n,r),i=o.map(({name:u})=>u),c=i.find((u,f)=>i.indexOf(u)<f);if(c!==void 0)
throw new RangeError(`two columns are named ${JSON.stringify(c)}: rename one with AS`);return s.map(
u=>Object.fromEntries(i.map((f,d)=>[f,u[d]])))}async queryReceipt(n,...r){let o=typeof n!="string"&&
n.limited===!0,s=en(n,r);return this.gateway.retryRead(i=>ya(i,this.hash,s,o))}async receipt(n){let r=this.
outcomes.filter(o=>Number(o.index)===Number(n));return(await this.agreeingReceipt(n,r)).text}agreeingReceipt(n,r){
return this.gateway.retryRead(async o=>{let s=await gt(o,this.hash,n);for(let i of r)await Yi(o,this.
hash,s.r,i);return s})}async prove(n,r=[],o){if(!n.command)throw new RangeError("the gateway signed \
this command: verify its receipt instead");let{text:s,r:i}=await this.agreeingReceipt(n.index,[n]),c=Je(
s,this.hash,r,o);if(!i.result)throw new Xe("the receipt holds no result",c);return c}follow(n=1,{journal:r,
pending:o}={}){if(r!==void 0&&r!=="all")throw new TypeError('journal: want "all"');if(o!==void 0&&o!==
"all")throw new TypeError('pending: want "all"');return da(this.gateway,this.hash,n,!!(r??o),!!o)}async proveEntry(n,r=[],o){
let{text:s,r:i}=await this.agreeingReceipt(n.index,[]),c=J(i.before,i.entry.index,i.entry)===n.hash;
return h(c,`entry ${n.index} of the feed is not the ledger's`),Je(s,this.hash,r,o)}};function kf(t,e){if(!globalThis.process?.getBuiltinModule)throw new Error("Scratch needs Node 20.16 \
or later");let n=process.getBuiltinModule("node:child_process").spawn(t,e),{createInterface:r}=process.
getBuiltinModule("node:readline"),o=r({input:n.stdout})[Symbol.asyncIterator](),s="",i=a(u=>s=(s+u).
slice(-2e3),"note");n.on("error",i),n.stdin.on("error",i),n.stderr.on("data",i);let c=new Promise(u=>n.
on("close",u));return{send:a(u=>{n.stdin.write(u+`
`)},"send"),async reply(){let{done:u,value:f}=await o.next();if(!u)return JSON.parse(f);throw await c,
new Error(`the scratch ledger has stopped: ${s}`)},async stop(){n.stdin.end(),await c}}}a(kf,"spawnG\
ateway");var Vo=class t{constructor(e,n,r){this.gateway=e;this.clients=n;this.newest=r}gateway;clients;newest;static{
a(this,"Scratch")}static async start(e=["operator"],{program:n="juno"}={}){if(!Array.isArray(e)||!e.
length)throw new TypeError("want a list of clients");let r=["gateway","--scratch",e.join(","),"--sig\
n-as",e[0]],o=kf(n,r);return new t(o,e,await o.reply())}get url(){return this.newest.url}get now(){return new Date(
this.newest.time)}key(e){if(!this.clients.includes(e))throw new RangeError(`there is no client ${e}:\
 want one of ${this.clients.join(", ")}`);let{readFileSync:n}=process.getBuiltinModule("node:fs");return bo(
n(`${this.newest.directory}/keys/${e}.key`,"utf8"))}async ledger(e){return fn.open(this.url,{key:this.
key(e)})}async advance(e){this.gateway.send(`advance ${xn(e)}`),this.newest=await this.gateway.reply()}close(){
return this.gateway.stop()}};export{_n as Batch,fn as Ledger,Ie as Newer,ke as NumberTooOld,De as NumberUsed,$t as PendingReference,
G as Problem,Y as Refused,Vo as Scratch,ue as Unavailable,Fe as Unknown,Xe as UnprovenResult,xu as credit,
wu as debit,Xn as formats,Gn as goodSignature,Uo as isQueryReceipt,Le as languageOf,bo as readKey,Je as verify,
hu as verifyExport,rn as verifyQuery,Se as visible,$ as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
