// Built of src by: npm run build
var Kr=Object.defineProperty;var a=(e,t)=>Kr(e,"name",{value:t,configurable:!0});var Ds=(e,t)=>{for(var n in t)Kr(e,n,{get:t[n],enumerable:!0})};var Fs=a(e=>e/2**32|0,"fromNumH"),Ls=a(e=>e>>>0,"fromNumL");function Gr(e,t,n,r){let o=Fs(n),s=Ls(n);
e.setUint32(t,r?s:o,r),e.setUint32(t+4,r?o:s,r)}a(Gr,"setU64FromNum");function qt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}a(qt,"isBytes");var Dt=a(e=>e?`"${e}" `:"","at\
itle");function Se(e,t=""){if(typeof e!="number")throw new TypeError(Dt(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(Dt(t)+"expected integer >= 0, got "+e);return e}
a(Se,"anumber");function Zr(e,t=""){if(typeof e!="boolean")throw new TypeError(Dt(t)+"expected boolean, got type="+typeof e);
return e}a(Zr,"abool");function ve(e,t,n=""){if(qt(e)&&(t===void 0||e.length===t))return e;t!==void 0&&
Se(t,"length");let r=qt(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,
i=Dt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(ve,"abytes");function Pn(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}a(Pn,"aexists");function Yr(e,t){ve(e,void 0,"output");let n=t.outputLen;
if(!(e.length>=n))throw new RangeError('"output" expected length >= '+n)}a(Yr,"aoutput");function Ft(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}a(Ft,"clean");function jn(e){return new DataView(
e.buffer,e.byteOffset,e.byteLength)}a(jn,"createView");var Wr=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",zs=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function M(e){if(ve(e),Wr)return e.toHex();
let t=[],n="";for(let r of e)t.push(zs[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}a(M,"bytesToHex");function Vr(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}
a(Vr,"asciiToBase16");function Ne(e){if(typeof e!="string")throw new TypeError("hex string expected,\
 got "+typeof e);if(Wr)try{return Uint8Array.fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let t=e.length,n=t/2;if(t%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+t);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Vr(e.charCodeAt(s)),c=Vr(
e.charCodeAt(s+1));if(i===void 0||c===void 0){let f=e[s]+e[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+f+'" at index '+s)}r[o]=i*16+c}return r}a(Ne,"hexToBytes");function P(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];ve(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}a(P,"concatBytes");function qn(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,f=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||f.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>t?e(d,l):n(d,d.
length),"oneShot"),e))}a(qn,"_wrapShortHash");function Ks(e,t,n){let r=t(void 0);return e.outputLen=
r.outputLen,e.blockLen=r.blockLen,e.canXOF=r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(
e)}a(Ks,"_initHasher");function Dn(e,t){return Ks(a((r,o)=>{let s=e(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),e,t)}a(Dn,"_createHasher");function Xr(e=32){Se(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}a(Xr,"rando\
mBytes");var Fn=a(e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),"oidNist");var pt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
Se(t,"blockLen"),Se(n,"outputLen"),Se(r,"padOffset"),Zr(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=jn(this.buffer)}update(t){Pn(this),ve(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let c=0;c<s;){let f=Math.min(o-this.pos,
s-c);if(f===o){if(s-c<2*o&&t.byteLength-c>=o){r.set(s===o?t:t.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let u=jn(t);for(;o<=s-c;c+=o)this.process(u,c);i=!0;continue}r.set(c===0&&f===
s?t:t.subarray(c,c+f),this.pos),this.pos+=f,c+=f,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){Pn(this),Yr(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),Gr(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,f=c/
4,u=this.get();if(c%4||f>u.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<f;d++,l+=4){
let p=u[d];s?(t[l]=p,t[l+1]=p>>>8,t[l+2]=p>>>16,t[l+3]=p>>>24):(t[l]=p>>>24,t[l+1]=p>>>16,t[l+2]=p>>>
8,t[l+3]=p)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Ln(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=t(o)%1*4294967296|0;e[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}a(Ln,"_primeRoots");var zn=Ln(
new Uint32Array(8),Math.sqrt,-1516613119);var Kn=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Qr=Ln(new Int32Array(64),Math.cbrt,-366505483),Lt=new Int32Array(new ArrayBuffer(64)),Gn=!1;function to(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}a(to,"setBig32");var Gs=new Int32Array(8);function no(e,t){
let n=e[0],r=e[1],o=e[2],s=e[3],i=e[4],c=e[5],f=e[6],u=e[7],d=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
g=t[y];if(p>=16){let A=t[y+1&15],w=t[y+14&15];g=(g+((A>>>7|A<<25)^(A>>>18|A<<14)^A>>>3)|0)+(t[y+9&15]+
((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,t[y]=g}d=((u+Qr[p]|0)+g|0)+(f^i&(c^f))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
u=f,f=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let m=p+1&15,b=t[m];if(p>=16){let A=t[m+1&15],w=t[m+14&15];b=
(b+((A>>>7|A<<25)^(A>>>18|A<<14)^A>>>3)|0)+(t[m+9&15]+((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,t[m]=
b}d=((u+Qr[p+1]|0)+b|0)+(f^i&(c^f))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,u=f,f=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}e[0]=n+e[0]|
0,e[1]=r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=c+e[5]|0,e[6]=f+e[6]|0,e[7]=u+e[7]|0}
a(no,"sha256Compress");function Vs(e,t,n,r,o,s){s.set(n);for(let c=0;;c+=64){let f=Math.min(64,Math.
max(0,t-c)),u=0;for(;u+4<=f;u+=4){let y=c+u;o[u>>>2]=e[y]<<24|e[y+1]<<16|e[y+2]<<8|e[y+3]}for(let y=u>>>
2;y<16;y++)o[y]=0;let d=0,l=24;for(;u<f;u++,l-=8)d|=e[c+u]<<l;t>=c&&f<64&&(o[u>>>2]=d|128<<l);let p=t-
c<56;if(p&&(o[15]=t*8),no(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)to(i,c,s[c>>>2]);
return i}a(Vs,"sha256OneShotCore");function Zs(e,t,n,r){let o=!Gn,s=o?Lt:new Int32Array(16),i=o?Gs:new Int32Array(
8);o&&(Gn=!0);try{return Vs(e,t,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(Gn=!1)}}a(Zs,"sha256HashOneShot");function Ys(e,t){let n=e.outputLen;return qn(e,119,(r,o)=>Zs(
r,o,t,n))}a(Ys,"sha256Wrap");var Zn=class extends pt{static{a(this,"SHA2_32B")}S;constructor(t,n){super(
64,t,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=4)Lt[r]=t.getInt32(
n,!1);no(this.S,Lt)}roundClean(){for(let t=0;t<16;t++)Lt[t]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let t=0;t<8;t++)this.S[t]=0}},Yn=class extends Zn{static{a(this,"_SHA256")}constructor(){
super(32,zn)}};var Jr=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let f=t(s)<<t(192),u=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),d;
do d=u,u=(n*d+f/(d*d))/r;while(u<d);e[i++]=Number(d/o),e[i++]=Number(d%o)}return e})(),zt=new Uint32Array(
16),Kt=new Uint32Array(16),Ws=new Int32Array(16),Vn=!1;function ro(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,c=e[4]|0,f=e[5]|0,u=e[6]|0,d=e[7]|0,l=e[8]|0,p=e[9]|0,y=e[10]|0,g=e[11]|0,m=e[12]|0,b=e[13]|
0,A=e[14]|0,w=e[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let R=t[E+1&15],T=n[E+1&15],N=t[E+14&
15],C=n[E+14&15],J=R>>>1^T<<31^R>>>8^T<<24^R>>>7,te=R<<31^T>>>1^R<<24^T>>>8^R<<25^T>>>7,re=N>>>19^C<<
13^N<<3^C>>>29^N>>>6,ce=N<<13^C>>>19^N>>>29^C<<3^N<<26^C>>>6,fe=n[E+9&15]+n[E]+(te>>>0)+(ce>>>0);t[E]=
t[E+9&15]+t[E]+J+re+(fe/2**32|0),n[E]=fe}let x=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,$=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,U=(w>>>0)+Jr[2*O+1]+n[E]+((b^p&(g^b))>>>0)+($>>>0),j=A+Jr[2*O]+t[E]+(m^l&(y^
m))+x,H=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),D=o&
i^f&(o^i);A=m,w=b,m=y,b=g,y=l,g=p;let S=(d>>>0)+U;l=u+j+(S/2**32|0)|0,p=S|0,u=c,d=f,c=s,f=i,s=r,i=o;
let B=U+(I>>>0)+(D>>>0);r=j+H+F+(B/2**32|0)|0,o=B|0}let v=(e[1]>>>0)+(o>>>0);e[0]+=r+(v/2**32|0),e[1]=
v,v=(e[3]>>>0)+(i>>>0),e[2]+=s+(v/2**32|0),e[3]=v,v=(e[5]>>>0)+(f>>>0),e[4]+=c+(v/2**32|0),e[5]=v,v=
(e[7]>>>0)+(d>>>0),e[6]+=u+(v/2**32|0),e[7]=v,v=(e[9]>>>0)+(p>>>0),e[8]+=l+(v/2**32|0),e[9]=v,v=(e[11]>>>
0)+(g>>>0),e[10]+=y+(v/2**32|0),e[11]=v,v=(e[13]>>>0)+(b>>>0),e[12]+=m+(v/2**32|0),e[13]=v,v=(e[15]>>>
0)+(w>>>0),e[14]+=A+(v/2**32|0),e[15]=v}a(ro,"sha512Compress");function eo(e,t,n){if(n+4<=t)return e[n]<<
24|e[n+1]<<16|e[n+2]<<8|e[n+3];let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}
a(eo,"sha512PaddedWord");function Xs(e,t,n,r,o,s,i){o.set(n);let c=t<112?128:256;for(let u=0;u<c;u+=
128){for(let d=0;d<16;d++)s[d]=eo(e,t,u+d*8),i[d]=eo(e,t,u+d*8+4);u+128===c&&(i[15]=t*8),ro(o,s,i)}let f=new Uint8Array(
r);for(let u=0;u<r;u+=4)to(f,u,o[u>>>2]);return f}a(Xs,"sha512OneShotCore");function Qs(e,t,n,r){let o=!Vn,
s=o?Ws:new Int32Array(16),i=o?zt:new Uint32Array(16),c=o?Kt:new Uint32Array(16);o&&(Vn=!0);try{return Xs(
e,t,n,r,s,i,c)}finally{Ft(s,i,c),o&&(Vn=!1)}}a(Qs,"sha512HashOneShot");function Js(e,t){let n=e.outputLen;
return qn(e,239,(r,o)=>Qs(r,o,t,n))}a(Js,"sha512Wrap");var Wn=class extends pt{static{a(this,"SHA2_6\
4B")}S;constructor(t,n){super(128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){
return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,
n+=8)zt[r]=t.getUint32(n),Kt[r]=t.getUint32(n+4);ro(this.S,zt,Kt)}roundClean(){Ft(zt,Kt)}destroy(){this.
destroyed=!0,Ft(this.buffer,this.S)}},Xn=class extends Wn{static{a(this,"_SHA512")}constructor(){super(
64,Kn)}};var yt=Ys(Dn(()=>new Yn,Fn(1)),zn);var Qn=Js(Dn(()=>new Xn,Fn(3)),Kn);var W=class extends Error{static{a(this,"Refused")}constructor(t,n){super(t&&it(t),n)}},ei=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function it(e){let t=a(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return e.replace(
ei,n=>n.split("").map(t).join(""))}a(it,"visible");function h(e,t){if(!e)throw new W(t)}a(h,"want");
function _(e,t){let n=typeof e=="string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/
2)*2===e.length,"bad hexadecimal digits"),Ne(e)}a(_,"unhex");var q=a(e=>new TextEncoder().encode(e),
"utf8"),ti=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function Jn(e){try{return ti.decode(e)}catch{
throw new W("a text that is not UTF-8")}}a(Jn,"fromUTF8");function L(e,...t){let n=t.map(r=>typeof r==
"string"?Ne(r):r);return M(yt(P(q(e),...n)))}a(L,"hash");function V(e,t){return Ne(BigInt(e).toString(
16).padStart(2*t,"0"))}a(V,"fixed");function pe(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}a(pe,"uvarint");var Ee=a(e=>P(pe(e.length),e),
"sized"),ae=2n**64n-1n,gt=2n**63n-1n,oe=a((e,t)=>e.index===t.index&&e.hash===t.hash,"same"),st=class{constructor(t){
this.data=t}data;static{a(this,"Reader")}at=0;bytes(t){return h(t<=this.data.length-this.at,`${t} by\
tes wanted at ${this.at}, fewer are left`),this.at+=t,this.data.subarray(this.at-t,this.at)}hex(t){return M(
this.bytes(t))}u64(t=ae){let n=BigInt("0x"+this.hex(8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...t){let n=this.bytes(1)[0];return h(t.includes(n),`${n}\
 at ${this.at}, this program knows ${t}`),n}uvarint(t=ae){let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(n<=t,`${n} a\
t ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(t){
return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return Jn(this.sized(t))}line(){let t=this.
text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with control characters"),t}name(){let t=this.
line();return h(t,"an empty name"),t}position(){return{index:this.u64(),hash:this.hex(32)}}list(t,n){
let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));return r}since(t){return this.data.
subarray(t,this.at)}};function k(e,t){let n=new st(e),r=t(n);return h(n.at===e.length,`${e.length-n.
at} bytes left over`),r}a(k,"whole");function Gt(e){let t=e.map(n=>M(q(n)));return t.every((n,r)=>r===
0||t[r-1]<n)}a(Gt,"ascend");var ni=ArrayBuffer,Z=Uint8Array,Vt=Uint16Array,ri=Int16Array;var Zt=Int32Array,er=a(function(e,t,n){if(Z.prototype.slice)return Z.prototype.slice.call(e,t,n);(t==
null||t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new Z(n-t);return r.set(e.subarray(t,n)),
r},"slc"),wt=a(function(e,t,n,r){if(Z.prototype.fill)return Z.prototype.fill.call(e,t,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;++n)e[n]=t;return e},"fill"),oi=a(function(e,t,n,r){
if(Z.prototype.copyWithin)return Z.prototype.copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]},"cpw");var si=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],K=a(function(e,t,n){var r=new Error(t||si[e]);
if(r.code=e,Error.captureStackTrace&&Error.captureStackTrace(r,K),!n)throw r;return r},"err"),oo=a(function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},"rb"),ii=a(function(e,t){return(e[t]|e[t+1]<<8|e[t+
2]<<16|e[t+3]<<24)>>>0},"b4"),ai=a(function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){
var r=e[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&K(0);var f=6-o,u=i==3?4:i,d=oo(e,f,u);f+=u;var l=c?1<<
c:o,p=oo(e,f,l)+(c==1&&256),y=p;if(!o){var g=1<<10+(e[5]>>3);y=g+(g>>3)*(e[5]&7)}y>2145386496&&K(1);
var m=new Z((t==1?p||y:t?0:y)+12);return m[0]=1,m[4]=4,m[8]=8,{b:f+l,y:0,l:0,d,w:t&&t!=1?t:m.subarray(
12),e:y,o:new Zt(m.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|e[3]<<20)==25481893)return ii(
e,4)+8;K(0)},"rzfh"),Ve=a(function(e){for(var t=0;1<<t<=e;++t);return t-1},"msb"),xt=a(function(e,t,n){
var r=(t<<3)+4,o=(e[t]&15)+5;o>n&&K(3);for(var s=1<<o,i=s,c=-1,f=-1,u=-1,d=s,l=new ni(512+(s<<2)),p=new ri(
l,0,256),y=new Vt(l,0,256),g=new Vt(l,512,s),m=512+(s<<1),b=new Z(l,m,s),A=new Z(l,m+s);c<255&&i>0;){
var w=Ve(i+1),v=r>>3,O=(1<<w+1)-1,E=(e[v]|e[v+1]<<8|e[v+2]<<16)>>(r&7)&O,x=(1<<w)-1,$=O-i-1,U=E&x;if(U<
$?(r+=w,E=U):(r+=w+1,E>x&&(E-=$)),p[++c]=--E,E==-1?(i+=E,b[--d]=c):i-=E,!E)do{var j=r>>3;f=(e[j]|e[j+
1]<<8)>>(r&7)&3,r+=2,c+=f}while(f==3)}(c>255||i)&&K(0);for(var H=0,I=(s>>1)+(s>>3)+3,F=s-1,D=0;D<=c;++D){
var S=p[D];if(S<1){y[D]=-S;continue}for(u=0;u<S;++u){b[H]=D;do H=H+I&F;while(H>=d)}}for(H&&K(0),u=0;u<
s;++u){var B=y[b[u]]++,R=A[u]=o-Ve(B);g[u]=(B<<R)-s}return[r+7>>3,{b:o,s:b,n:A,t:g}]},"rfse"),ci=a(function(e,t){
var n=0,r=-1,o=new Z(292),s=e[t],i=o.subarray(0,256),c=o.subarray(256,268),f=new Vt(o.buffer,268);if(s<
128){var u=xt(e,t+1,6),d=u[0],l=u[1];t+=s;var p=d<<3,y=e[t];y||K(0);for(var g=0,m=0,b=l.b,A=b,w=(++t<<
3)-8+Ve(y);w-=b,!(w<p);){var v=w>>3;if(g+=(e[v]|e[v+1]<<8)>>(w&7)&(1<<b)-1,i[++r]=l.s[g],w-=A,w<p)break;
v=w>>3,m+=(e[v]|e[v+1]<<8)>>(w&7)&(1<<A)-1,i[++r]=l.s[m],b=l.n[g],g=l.t[g],A=l.n[m],m=l.t[m]}++r>255&&
K(0)}else{for(r=s-127;n<r;n+=2){var O=e[++t];i[n]=O>>4,i[n+1]=O&15}++t}var E=0;for(n=0;n<r;++n){var x=i[n];
x>11&&K(0),E+=x&&1<<x-1}var $=Ve(E)+1,U=1<<$,j=U-E;for(j&j-1&&K(0),i[r++]=Ve(j)+1,n=0;n<r;++n){var x=i[n];
++c[i[n]=x&&$+1-x]}var H=new Z(U<<1),I=H.subarray(0,U),F=H.subarray(U);for(f[$]=0,n=$;n>0;--n){var D=f[n];
wt(F,n,D,f[n-1]=D+c[n]*(1<<$-n))}for(f[0]!=U&&K(0),n=0;n<r;++n){var S=i[n];if(S){var B=f[S];wt(I,n,B,
f[S]=B+(1<<$-S))}}return[t,{n:F,b:$,s:I}]},"rhu"),fi=xt(new Z([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],ui=xt(new Z([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],hi=xt(new Z([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
io=a(function(e,t){for(var n=e.length,r=new Zt(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},"b2bl"),tr=new Z(
new Zt([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),di=io(tr,0),nr=new Z(
new Zt([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),li=io(nr,3),
mt=a(function(e,t,n){var r=e.length,o=t.length,s=e[r-1],i=(1<<n.b)-1,c=-n.b;s||K(0);for(var f=0,u=n.
b,d=(r<<3)-8+Ve(s)-u,l=-1;d>c&&l<o;){var p=d>>3,y=(e[p]|e[p+1]<<8|e[p+2]<<16)>>(d&7);f=(f<<u|y)&i,t[++l]=
n.s[f],d-=u=n.n[f]}(d!=c||l+1!=o)&&K(0)},"dhu"),pi=a(function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<
1,c=s+i;mt(e.subarray(r,r+=e[0]|e[1]<<8),t.subarray(0,s),n),mt(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(
s,i),n),mt(e.subarray(r,r+=e[4]|e[5]<<8),t.subarray(i,c),n),mt(e.subarray(r),t.subarray(c),n)},"dhu4"),
yi=a(function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;t.l=s&1;var c=s>>3|e[o+1]<<5|e[o+2]<<13,f=(o+=3)+c;
if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(wt(n,e[o],t.y,t.y+=c),n):wt(new Z(c),e[o]));if(!(f>e.length)){
if(i==0)return t.b=f,n?(n.set(e.subarray(o,f),t.y),t.y+=c,n):er(e,o,f);if(i==2){var u=e[o],d=u&3,l=u>>
2&3,p=u>>4,y=0,g=0;d<2?l&1?p|=e[++o]<<4|(l&2&&e[++o]<<12):p=u>>3:(g=l,l<2?(p|=(e[++o]&63)<<4,y=e[o]>>
6|e[++o]<<2):l==2?(p|=e[++o]<<4|(e[++o]&3)<<12,y=e[o]>>2|e[++o]<<6):(p|=e[++o]<<4|(e[++o]&63)<<12,y=
e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var m=n?n.subarray(t.y,t.y+t.m):new Z(t.m),b=m.length-p;if(d==0)m.
set(e.subarray(o,o+=p),b);else if(d==1)wt(m,e[o++],b);else{var A=t.h;if(d==2){var w=ci(e,o);y+=o-(o=
w[0]),t.h=A=w[1]}else A||K(0);(g?pi:mt)(e.subarray(o,o+=y),m.subarray(b),A)}var v=e[o++];if(v){v==255?
v=(e[o++]|e[o++]<<8)+32512:v>127&&(v=v-128<<8|e[o++]);var O=e[o++];O&3&&K(0);for(var E=[ui,hi,fi],x=2;x>
-1;--x){var $=O>>(x<<1)+2&3;if($==1){var U=new Z([0,0,e[o++]]);E[x]={s:U.subarray(2,3),n:U.subarray(
0,1),t:new Vt(U.buffer,0,1),b:0}}else $==2?(r=xt(e,o,9-(x&1)),o=r[0],E[x]=r[1]):$==3&&(t.t||K(0),E[x]=
t.t[x])}var j=t.t=E,H=j[0],I=j[1],F=j[2],D=e[f-1];D||K(0);var S=(f<<3)-8+Ve(D)-F.b,B=S>>3,R=0,T=(e[B]|
e[B+1]<<8)>>(S&7)&(1<<F.b)-1;B=(S-=I.b)>>3;var N=(e[B]|e[B+1]<<8)>>(S&7)&(1<<I.b)-1;B=(S-=H.b)>>3;var C=(e[B]|
e[B+1]<<8)>>(S&7)&(1<<H.b)-1;for(++v;--v;){var J=F.s[T],te=F.n[T],re=H.s[C],ce=H.n[C],fe=I.s[N],ke=I.
n[N];B=(S-=fe)>>3;var Ke=1<<fe,ue=Ke+((e[B]|e[B+1]<<8|e[B+2]<<16|e[B+3]<<24)>>>(S&7)&Ke-1);B=(S-=nr[re])>>
3;var _e=li[re]+((e[B]|e[B+1]<<8|e[B+2]<<16)>>(S&7)&(1<<nr[re])-1);B=(S-=tr[J])>>3;var Ge=di[J]+((e[B]|
e[B+1]<<8|e[B+2]<<16)>>(S&7)&(1<<tr[J])-1);if(B=(S-=te)>>3,T=F.t[T]+((e[B]|e[B+1]<<8)>>(S&7)&(1<<te)-
1),B=(S-=ce)>>3,C=H.t[C]+((e[B]|e[B+1]<<8)>>(S&7)&(1<<ce)-1),B=(S-=ke)>>3,N=I.t[N]+((e[B]|e[B+1]<<8)>>
(S&7)&(1<<ke)-1),ue>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=ue-=3;else{var nt=ue-(Ge!=0);nt?(ue=nt==3?t.
o[0]-1:t.o[nt],nt>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=ue):ue=t.o[0]}for(var x=0;x<Ge;++x)m[R+x]=
m[b+x];R+=Ge,b+=Ge;var rt=R-ue;if(rt<0){var ot=-rt,qs=t.e+rt;ot>_e&&(ot=_e);for(var x=0;x<ot;++x)m[R+
x]=t.w[qs+x];R+=ot,_e-=ot,rt=0}for(var x=0;x<_e;++x)m[R+x]=m[rt+x];R+=_e}if(R!=b)for(;b<m.length;)m[R++]=
m[b++];else R=m.length;n?t.y+=R:m=er(m,0,R)}else if(n){if(t.y+=p,b)for(var x=0;x<p;++x)m[x]=m[b+x]}else
b&&(m=er(m,b));return t.b=f,m}K(2)}},"rzb"),so=a(function(e,t){if(e.length==1)return e[0];for(var n=new Z(
t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}return n},"cct");var ao=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return a(e,"Decompress"),
e.prototype.push=function(t,n){if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(
r),this.s-=r}var o=t.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Z(0),!0);return}s<5&&
K(5)}else if(s<18){this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=so(this.c,s),this.c=[],
this.l=0),typeof(this.s=ai(t))=="number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&K(5),this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=so(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=t[this.s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&K(
5),this.c.push(t),this.l=s;return}else this.z=0;for(;;){var i=yi(t,this.s);if(i)this.ondata(i,!1),oi(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&K(5);var c=t.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var f=t.subarray(this.s.b);this.s=this.
s.c*4,this.push(f,n);return}}}else n&&K(5)},e})();var pn={};Ds(pn,{CONFIG:()=>xe,TYPES:()=>$e,chainHash:()=>X,readAnswer:()=>br,readBatchHead:()=>ht,readCertificate:()=>Ie,
readChange:()=>kt,readCommand:()=>de,readEntry:()=>Re,readGenesis:()=>be,readHeader:()=>We,readKeyChange:()=>St,
readMembership:()=>hn,readModeChange:()=>xr,readProof:()=>dn,readResult:()=>ln});function Wt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}a(Wt,"aarray");var ne=a((e,t,n)=>ve(e,t,n),
"abytes"),at=Se;function He(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}a(He,"aobject");var co=a(
(e,t)=>Object.prototype.hasOwnProperty.call(e,t),"hasOwn");function z(e,t){let n=e;if(co(n,t))return e[t];
if(t in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(co(r,t)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(t)}" is invalid: expected own property`)}}}
a(z,"_getOwnOption");function Ze(e,t){if(typeof e!="function")throw new TypeError(`"${t}" is invalid\
: expected function, got ${typeof e}`);return e}a(Ze,"afunction");var uo=M,rr=a((...e)=>P(...e),"con\
catBytes"),ho=a(e=>Ne(e),"hexToBytes"),bt=qt,or=a(e=>Xr(e),"randomBytes"),Yt=BigInt(0),fo=BigInt(1),
gi=a(e=>e?`"${e}" `:"","atitle");function ye(e,t=""){if(typeof e!="boolean")throw new TypeError(gi(t)+
"expected boolean, got type="+typeof e);return e}a(ye,"abool");function mi(e){if(typeof e=="bigint"){
if(!Ue(e))throw new RangeError("positive bigint expected, got "+e)}else at(e);return e}a(mi,"abignum\
ber");function vt(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expected \
number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(n+
"expected safe integer, got "+e)}}a(vt,"asafenumber");function lo(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?Yt:BigInt("0x"+e)}a(lo,"hexToNumber");function Xt(e){return lo(M(e))}a(Xt,"bytesToNumberBE");function ct(e){
return lo(M(Ce(ve(e)).reverse()))}a(ct,"bytesToNumberLE");function sr(e,t){if(Se(t),t===0)throw new Error(
"zero output length is invalid");e=mi(e);let n=t*2,r=e.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ne(r.padStart(n,"0"))}a(sr,"numberToBytesBE");function po(e,t){return sr(
e,t).reverse()}a(po,"numberToBytesLE");function Ce(e){return Uint8Array.from(ne(e))}a(Ce,"copyBytes");function Ue(e){return typeof e=="bigint"&&Yt<=e}a(Ue,"isPosBig");function ir(e,t,n){return Ue(e)&&Ue(
t)&&Ue(n)&&t<=e&&e<n}a(ir,"inRange");function ar(e,t,n,r){if(!ir(t,n,r))throw new RangeError("expect\
ed valid "+e+": "+n+" <= n < "+r+", got "+t)}a(ar,"aInRange");function cr(e){if(e<Yt)throw new Error(
"expected non-negative bigint, got "+e);return e===Yt?0:e.toString(2).length}a(cr,"bitLen");var yo=a(e=>(at(e,"n"),(fo<<BigInt(e))-fo),"bitMask");function Oe(e,t={},n={},r="object"){He(e,r),He(t,"fields"),He(n,"optFields");function o(i,c,f){let u=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!f&&c==="function")d=e[i];else try{d=z(e,
i)}catch{throw new TypeError(`${u} is invalid: expected own property`)}if(f&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${u} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([f,u])=>o(f,u,c)),"iter");s(t,!1),s(n,!0)}a(Oe,"validateOb\
ject");var ee=BigInt(0),G=BigInt(1),Ye=BigInt(2),wo=BigInt(3),fr=BigInt(4),xo=BigInt(5),wi=BigInt(7),bo=BigInt(
8),xi=BigInt(9),bi=BigInt(15),vo=BigInt(16),vi=BigInt("0x10000000000000000");function Q(e,t){if(t<=ee)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=ee?n:t+n}a(Q,"mod");function Ei(e,t,n){
if(n<=G)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<ee)throw new Error("invalid exponent, negat\
ives unsupported");if(t===ee)return G;if(t===G)return e;let r=e%n;if(r<ee&&(r+=n),t<vi){let c=G;for(;t>
ee;)t&G&&(c=c*r%n),r=r*r%n,t>>=G;return c}let o=[];for(;t>ee;)o.push(Number(t&bi)),t>>=fr;let s=new Array(
16);s[0]=G,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let f=o[c];f!==0&&(i=i*s[f]%n)}return i}a(Ei,"pow");function we(e,t,n){
if(n<=G)throw new Error("pow2: expected modulus > 1, got "+n);if(t<ee)throw new Error("pow2: expecte\
d non-negative exponent, got "+t);let r=e;for(;t-- >ee;)r*=r,r%=n;return r}a(we,"pow2");function go(e,t){
if(e===ee)throw new Error("invert: expected non-zero number");if(t<=G)throw new Error("invert: expec\
ted modulus > 1, got "+t);let n=Q(e,t),r=t,o=ee,s=G;for(;n!==ee;){let c=r/n,f=r-n*c,u=o-s*c;r=n,n=f,
o=s,s=u}if(r!==G)throw new Error("invert: does not exist");return Q(o,t)}a(go,"invert");function ur(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}a(ur,"as\
sertIsSquare");function hr(e,t){if((e&G)===ee)throw new Error(t+": expected odd modulus, got "+e)}a(
hr,"aoddModulus");function Eo(e,t){let n=e,r=(n.ORDER+G)/fr,o=n.pow(t,r);return ur(n,o,t),o}a(Eo,"sq\
rt3mod4");function Oi(e,t){let n=e,r=(n.ORDER-xo)/bo,o=n.mul(t,Ye),s=n.pow(o,r),i=n.mul(t,s),c=n.mul(
n.mul(i,Ye),s),f=n.mul(i,n.sub(c,n.ONE));return ur(n,f,t),f}a(Oi,"sqrt5mod8");function Ri(e){let t=en(
e),n=Oo(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+wi)/vo;return((c,f)=>{let u=c,d=u.pow(f,
i),l=u.mul(d,r),p=u.mul(d,o),y=u.mul(d,s),g=u.eql(u.sqr(l),f),m=u.eql(u.sqr(p),f);d=u.cmov(d,l,g),l=
u.cmov(y,p,m);let b=u.eql(u.sqr(l),f),A=u.cmov(d,l,b);return ur(u,A,f),A})}a(Ri,"sqrt9mod16");function Oo(e){
if(e<wo)throw new Error("sqrt is not defined for small field");hr(e,"tonelliShanks");let t=e-G,n=0;for(;t%
Ye===ee;)t/=Ye,n++;let r=Ye,o=en(e);for(;Et(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Eo;let s=o.pow(r,t),i=(t+G)/Ye;return a(function(f,u){
let d=f;if(d.is0(u))return u;if(Et(d,u)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),y=d.pow(u,t),g=d.pow(u,i);for(;!d.eql(y,d.ONE);){if(d.is0(y))throw new Error("Cannot find s\
quare root: probably non-prime P");let m=1,b=d.sqr(y);for(;!d.eql(b,d.ONE);)if(m++,b=d.sqr(b),m===l)
throw new Error("Cannot find square root");let A=G<<BigInt(l-m-1),w=d.pow(p,A);l=m,p=d.sqr(w),y=d.mul(
y,p),g=d.mul(g,w)}return g},"tonelliSlow")}a(Oo,"tonelliShanks");function Ai(e){return hr(e,"Fp.sqrt"),
e%fr===wo?Eo:e%bo===xo?Oi:e%vo===xi?Ri(e):Oo(e)}a(Ai,"FpSqrt");var Ro=a((e,t)=>(Q(e,t)&G)===G,"isNeg\
ativeLE"),Bi=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function ft(e){if(He(e,"field"),typeof e.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof e.ORDER);vt(e.BYTES,"BYTES"),vt(e.BITS,"BIT\
S");for(let t of Bi)Ze(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(e.ORDER<=G)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);
return e}a(ft,"validateField");function Jt(e,t,n=!1){ft(e),Wt(t,"nums"),ye(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((c,f,u)=>r.is0(f)?c:(o[u]=c,r.mul(c,f)),r.ONE),i=r.inv(s);return t.reduceRight((c,f,u)=>r.
is0(f)?c:(o[u]=r.mul(c,o[u]),r.mul(c,f)),i),o}a(Jt,"FpInvertBatch");function Et(e,t){ft(e);let n=e;hr(n.ORDER,"FpLegendre");let r=(n.ORDER-G)/Ye,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Et,"FpLegendre");function Ti(e,t){if(t!==void 0&&at(t),e<=ee)throw new Error("invalid n length: expected positive n, \
got "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=cr(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(Ti,"nLengt\
h");var mo=new WeakMap,Qt=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ee;ONE=G;_lengths;_mod;constructor(t,n={}){
if(t<=G)throw new Error("invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,Oe(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=z(n,"B\
ITS"),s=z(n,"sqrt"),i=z(n,"isLE"),c=z(n,"allowedLengths"),f=z(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof f=="boolean"&&(this._mod=f);
let{nBitLength:u,nByteLength:d}=Ti(t,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=t,this.BITS=u,this.BYTES=d,Object.freeze(this)}create(t){return Q(t,this.
ORDER)}isValid(t){if(typeof t!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof t);return ee<=t&&t<this.ORDER}is0(t){return t===ee}isValidNot0(t){return!this.is0(t)&&
this.isValid(t)}isOdd(t){return(t&G)===G}neg(t){return Q(-t,this.ORDER)}eql(t,n){return t===n}sqr(t){
return Q(t*t,this.ORDER)}add(t,n){return Q(t+n,this.ORDER)}sub(t,n){return Q(t-n,this.ORDER)}mul(t,n){
return Q(t*n,this.ORDER)}pow(t,n){return Ei(t,n,this.ORDER)}div(t,n){return Q(t*go(n,this.ORDER),this.
ORDER)}sqrN(t){return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){return t*n}inv(t){return go(
t,this.ORDER)}sqrt(t){let n=mo.get(this);return n||mo.set(this,n=Ai(this.ORDER)),n(this,t)}toBytes(t){
return this.isLE?po(t,this.BYTES):sr(t,this.BYTES)}fromBytes(t,n=!1){ne(t),ye(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(t.length<1||!r.includes(t.length)||t.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+t.length);let u=new Uint8Array(o);u.
set(t,s?0:u.length-t.length),t=u}if(t.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+t.length);let f=s?ct(t):Xt(t);if(c&&(f=Q(f,i)),!n&&!this.isValid(f))throw new Error("inva\
lid field element: outside of range 0..ORDER");return f}invertBatch(t){return Jt(this,t,!0)}cmov(t,n,r){
return ye(r,"condition"),r?n:t}};function en(e,t={}){return Object.freeze(Qt.prototype),new Qt(e,t)}
a(en,"Field");var pr=BigInt(0),Ot=BigInt(1),ki=BigInt(4),dr=16,Ao=128,Si=5,Bo=2**31;function Rt(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Ze(t.fromAffine,"\
Point.fromAffine"),Ze(t.fromBytes,"Point.fromBytes"),Ze(t.fromHex,"Point.fromHex"),He(t.BASE,"Point.\
BASE"),He(t.ZERO,"Point.ZERO"),ft(t.Fp),ft(t.Fn)}a(Rt,"validatePointCons");function ko(e,t){Rt(e),So(
t,e);let n=Jt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}a(ko,"normaliz\
eZ");function $i(e,t,n=1){if(at(e,"windowSize"),e<n||e>t)throw new RangeError("invalid window size, \
expected ["+n+".."+t+"], got W="+e)}a($i,"validateW");function Ii(e,t){let n=e*(4*t+128);if(n>Bo)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Bo/2**20+" MiB")}a(Ii,"val\
idateTableBytes");function _i(e,t){if(e!==void 0){Ze(e,"randomBytes");try{let n=e(t);if(!bt(n)||n.length!==
t)return}catch{return}return e}}a(_i,"probeRandomBytes");function So(e,t){Wt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}a(So,"validateMSMPoints");function Ni(e,t,n){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?
t.isValid(r):Ue(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(Ni,"validateMSMScalars");
var $o=new WeakMap;function lr(e){return $o.get(e)||1}a(lr,"getWindowSize");function Hi(e,t){let n=e.
double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}a(Hi,"oddMultiples");function Ui(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>pr;){let i=0;e&Ot&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=Ot}return s}a(Ui,"wnafDigits");function Ci(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(
t),c=[];for(let f=0;f<n;f++){let u=Number(e&s);e>>=i,u>o&&(u-=r,e+=Ot),c.push(u)}if(e!==pr)throw new Error(
"invalid wnaf");return c}a(Ci,"signedWindowDigits");function Mi(e,t,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let f=t[i][Math.abs(c)-1>>1];o=o.add(c<0?f.negate():f)}}}return o}a(Mi,"wnafWalk");
var tn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
Rt(t),this.randomBytes=_i(n,dr),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=t;for(let f=0;f<o;f++){let u=c;for(let d=0;d<s;d++)i.push(u),
u=u.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),c=Ci(n,r,o),f=this.ZERO,u=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,y=Math.
abs(l)-1,g=s[p];for(let b=1;b<i;b++)g=b===y?s[p+b]:g;let m=g.negate();l===0?u=u.add(s[p]):f=f.add(l<
0?m:g)}return{p:f,f:u}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.
W===t&&c.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!ir(n,Ot,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=lr(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+Ao,s=this.randomBytes(dr);if(!bt(s)||s.length!==dr)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Xt(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=Si,s=1<<o,i=yo(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(t);let f=Math.
ceil(r/o),u=this.ZERO;for(let d=f-1;d>=0;d--){if(d!==f-1)for(let y=0;y<o;y++)u=u.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let y=1;y<s;y++)p=y===l?c[y]:p;u=u.add(p)}return{p:u,f:u}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===Ot?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!Ue(n))throw new Error("invalid scalar");let o=lr(t);if(o===1||n>=this.Point.Fn.ORDER)return Pi(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),$i(n,this.bits);let r=Math.ceil((this.bits+Ao)/n)+1;Ii(r*2**(n-1),this.Point.Fp.
BYTES),$o.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return lr(t)!==1}};function Pi(e,t,n,r=!1){
if(Rt(e),So(t,e),ye(r,"allowOversized"),Ni(n,e.Fn,r?e.Fn.ORDER**ki:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>Hi(i,4)),s=n.map(i=>Ui(i,4));return Mi(
e.ZERO,o,s)}a(Pi,"mulAddUnsafe");function To(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return ft(t),t}else return en(e,{isLE:n})}a(To,"createField");function Io(e,t,n={},r){if(e!=="\
weierstrass"&&e!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);
Oe(n);let o=e==="weierstrass"?"b":"d",s={};for(let f of["p","n","h","Gx","Gy","a",o]){let u=z(t,f);u!==
void 0&&(s[f]=u)}for(let f of["p","n","h"]){let u=s[f];if(!(Ue(u)&&u!==pr))throw new Error(`CURVE.${f}\
 must be positive bigint`)}let i=To(s.p,z(n,"Fp"),r),c=To(s.n,z(n,"Fn"),r);for(let f of["Gx","Gy","a",
o])if(!i.isValid(s[f]))throw new Error(`CURVE.${f} must be valid field element of CURVE.Fp`);return t=
Object.freeze({...t,...s}),{CURVE:t,Fp:i,Fn:c}}a(Io,"createCurveFields");function _o(e,t){return a(function(r){
let o=e(r);return{secretKey:o,publicKey:t(o)}},"keygen")}a(_o,"createKeygen");var nn=BigInt(0),At=BigInt(1),rn=BigInt(2),ji=BigInt(4),No=BigInt(8);function qi(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,c)}a(qi,"i\
sEdValidXY");function Ho(e,t={}){Oe(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=Io("edwards",e,n,
z(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Et(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Et(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Oe(n,{},{uvRatio:"function",randomBytes:"\
function"});let f=z(n,"randomBytes")??or,u=z(n,"uvRatio"),d=rn<<BigInt(o.BYTES*8)-At;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>At)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}a(l,"isOdd");let p=u===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:nn}}}:u;if(!qi(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function g(v,O,E=!1){let x=E?At:nn;return ar("coordinate "+v,O,x,o.ORDER),O}a(g,"acoord");
function m(v){if(!(v instanceof b))throw new Error("EdwardsPoint expected")}a(m,"aedpoint");class b{static{
a(this,"Point")}static BASE=new b(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new b(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,x,$){this.X=g("x",O),this.Y=g("y",E),this.
Z=g("z",x,!0),this.T=g("t",$),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
b)throw new Error("extended point not allowed");let{x:E,y:x}=O||{};return g("x",E),g("y",x),new b(E,
x,o.ONE,o.mul(E,x))}static fromBytes(O,E=!1){let x=o.BYTES,{a:$,d:U}=i;O=Ce(ne(O,x,"point")),ye(E,"z\
ip215");let j=Ce(O),H=O[x-1];j[x-1]=H&-129;let I=ct(j),F=E?d:o.ORDER;ar("point.y",I,nn,F);let D=o.sqr(
I),S=o.sub(D,o.ONE),B=o.sub(o.mulN(U,D),$),{isValid:R,value:T}=p(S,B);if(!R)throw new RangeError("ba\
d point: invalid y coordinate");let N=l(T),C=(H&128)!==0;if(!E&&o.is0(T)&&C)throw new RangeError("ba\
d point: x=0 and x_0=1");return C!==N&&(T=o.neg(T)),b.fromAffine({x:T,y:E?o.create(I):I})}static fromHex(O,E=!1){
return b.fromBytes(ho(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return ye(E,"isLazy"),w.setWindowSize(this,O),E||this.multiply(rn),this}assertValidity(){let O=this,
{a:E,d:x}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:$,Y:U,Z:j,T:H}=O,I=o.sqr($),F=o.
sqr(U),D=o.sqr(j),S=o.sqr(D),B=o.mul(I,E),R=o.mul(o.add(B,F),D),T=o.add(S,o.mul(x,o.mul(I,F)));if(!o.
eql(R,T))throw new RangeError("bad point: equation left != right (1)");let N=o.mul($,U),C=o.mul(j,H);
if(!o.eql(N,C))throw new RangeError("bad point: equation left != right (2)")}equals(O){m(O);let{X:E,
Y:x,Z:$}=this,{X:U,Y:j,Z:H}=O,I=o.mul(E,H),F=o.mul(U,$),D=o.mul(x,H),S=o.mul(j,$);return o.eql(I,F)&&
o.eql(D,S)}is0(){return this.equals(b.ZERO)}negate(){return new b(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:x}=this,$=o.sqr(O),U=o.sqr(E),j=o.mul(o.sqr(x),rn),H=y($),I=o.addN(O,
E),F=o.sub(o.subN(o.sqr(I),$),U),D=o.addN(H,U),S=o.subN(D,j),B=o.subN(H,U),R=o.mul(F,S),T=o.mul(D,B),
N=o.mul(F,B),C=o.mul(S,D);return new b(R,T,C,N)}add(O){m(O);let{d:E}=i,{X:x,Y:$,Z:U,T:j}=this,{X:H,Y:I,
Z:F,T:D}=O,S=o.mul(x,H),B=o.mul($,I),R=o.mul(o.mulN(j,E),D),T=o.mul(U,F),N=o.sub(o.subN(o.mulN(o.addN(
x,$),o.addN(H,I)),S),B),C=o.subN(T,R),J=o.addN(T,R),te=o.sub(B,y(S)),re=o.mul(N,C),ce=o.mul(J,te),fe=o.
mul(N,te),ke=o.mul(C,J);return new b(re,ce,ke,fe)}subtract(O){return m(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:x}=w.
mulSecret(this,O,c,A);return A([E,x])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===nn?b.ZERO:this.is0()||O===At?this:w.mulUnsafe(
this,O,A)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return w.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,x=O;if(x!=null&&typeof x!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof x);let{X:$,Y:U,Z:j}=E,H=E.is0();x==null&&(x=H?o.create(No):o.inv(
j));let I=o.mul($,x),F=o.mul(U,x),D=o.mul(j,x);if(H)return{x:o.ZERO,y:o.ONE};if(!o.eql(D,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:F}}clearCofactor(){return c===At?this:c===rn?this.double():c===ji?this.
double().double():c===No?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:O,y:E}=this.
toAffine(),x=o.toBytes(E);return x[x.length-1]|=l(O)?128:0,x}toHex(){return uo(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let A=a(v=>ko(b,v),"normalize"),w=new tn(b,f);return w.
bits>=6&&b.BASE.precompute(6),Object.freeze(b.prototype),Object.freeze(b),b}a(Ho,"edwards");function Uo(e,t,n={}){if(Rt(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;Oe(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=z(o,"prehash"),{BASE:i,Fp:c,Fn:f}=e;if(!f.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let u=r.outputLen,d=2*c.BYTES;if(u!==void 0&&(vt(u,"hash.outputLen"),u!==d))throw new Error(
`hash.outputLen must be ${d}, got ${u}`);let l=z(o,"randomBytes")??or,p=z(o,"toMontgomery"),y=z(o,"t\
oMontgomerySecret"),g=z(o,"adjustScalarBytes"),m=g===void 0?R=>R:g,b=z(o,"domain"),A=b===void 0?(R,T,N)=>{
if(ye(N,"phflag"),T.length||N)throw new Error("Contexts/pre-hash are not supported");return R}:b;function w(R){
return f.create(ct(R))}a(w,"modN_LE");function v(R){let T=I.secretKey;ne(R,I.secretKey,"secretKey");
let N=ne(r(R),2*T,"hashedSecretKey"),C=m(N.slice(0,T)),J=N.slice(T,2*T),te=w(C);return{head:C,prefix:J,
scalar:te}}a(v,"getPrivateScalar");function O(R){let{head:T,prefix:N,scalar:C}=v(R),J=i.multiply(C),
te=J.toBytes();return{head:T,prefix:N,scalar:C,point:J,pointBytes:te}}a(O,"getExtendedPublicKey");function E(R){
return O(R).pointBytes}a(E,"getPublicKey");function x(R=Uint8Array.of(),...T){let N=rr(...T);return w(
r(A(N,ne(R,void 0,"context"),!!s)))}a(x,"hashDomainToScalar");function $(R,T,N={}){Oe(N,{},{},"optio\
ns"),R=Ce(ne(R,void 0,"message"));let C=z(N,"context");C!==void 0&&(C=Ce(ne(C,void 0,"context"))),s&&
(R=s(R));let{prefix:J,scalar:te,pointBytes:re}=O(T),ce=x(C,J,R),fe=i.multiply(ce).toBytes(),ke=x(C,fe,
re,R),Ke=f.create(ce+ke*te);if(!f.isValid(Ke))throw new Error("sign failed: invalid s");let ue=rr(fe,
f.toBytes(Ke));return ne(ue,I.signature,"result")}a($,"sign");let U={zip215:z(o,"zip215")};function j(R,T,N,C=U){
Oe(C);let J=z(C,"context"),te=z(C,"zip215"),re=te===void 0?!!U.zip215:te,ce=I.signature;R=Ce(ne(R,ce,
"signature")),T=ne(T,void 0,"message"),N=Ce(ne(N,I.publicKey,"publicKey")),re!==void 0&&ye(re,"zip21\
5"),A(Uint8Array.of(),J===void 0?Uint8Array.of():ne(J,void 0,"context"),!!s),s&&(T=s(T));let fe=ce/2,
ke=R.subarray(0,fe),Ke=ct(R.subarray(fe,ce)),ue,_e,Ge;try{ue=e.fromBytes(N,re),_e=e.fromBytes(ke,re),
Ge=i.multiplyUnsafe(Ke)}catch{return!1}if(!re&&ue.isSmallOrder())return!1;let nt=x(J,ke,N,T);return _e.
add(ue.multiplyUnsafe(nt)).subtract(Ge).clearCofactor().is0()}a(j,"verify");let H=c.BYTES,I={secretKey:H,
publicKey:H,signature:2*H,seed:H};function F(R){return R=R===void 0?l(I.seed):R,ne(R,I.seed,"seed")}
a(F,"randomSecretKey");function D(R){return bt(R)&&R.length===I.secretKey}a(D,"isValidSecretKey");function S(R,T){
T!==void 0&&ye(T,"zip215");try{return!!e.fromBytes(R,T===void 0?U.zip215:T)}catch{return!1}}a(S,"isV\
alidPublicKey");let B={getExtendedPublicKey:O,randomSecretKey:F,isValidSecretKey:D,isValidPublicKey:S,
toMontgomery(R){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(e.fromBytes(R))},toMontgomerySecret(R){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(R)}};return Object.freeze(I),Object.freeze(B),Object.freeze(
{keygen:_o(F,E),getPublicKey:E,sign:$,verify:j,utils:B,Point:e,lengths:I})}a(Uo,"eddsa");var yr=BigInt(1),Co=BigInt(2);var Di=BigInt(5),Fi=BigInt(8),gr=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Li={p:gr,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Fi,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function zi(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=gr,c=e*e%
s*e%s,f=we(c,Co,s)*c%s,u=we(f,yr,s)*e%s,d=we(u,Di,s)*u%s,l=we(d,t,s)*d%s,p=we(l,n,s)*l%s,y=we(p,r,s)*
p%s,g=we(y,o,s)*y%s,m=we(g,o,s)*y%s,b=we(m,t,s)*d%s;return{pow_p_5_8:we(b,Co,s)*e%s,b2:c}}a(zi,"ed25\
519_pow_2_252_3");function jo(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}a(jo,"adjustScalarBytes");var Mo=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function Ki(e,t){let n=gr,
r=Q(t*t*t,n),o=Q(r*r*t,n),s=zi(e*o).pow_p_5_8,i=Q(e*r*s,n),c=Q(t*i*i,n),f=i,u=Q(i*Mo,n),d=c===e,l=c===
Q(-e,n),p=c===Q(-e*Mo,n);return d&&(i=f),(l||p)&&(i=u),Ro(i,n)&&(i=Q(-i,n)),{isValid:d||l,value:i}}a(
Ki,"uvRatio");var mr=Ho(Li,{uvRatio:Ki}),Po=mr.Fp;function Gi(e){let{y:t}=e;return Po.toBytes(Po.div(
yr+t,yr-t))}a(Gi,"toMontgomery");function Vi(e){let t=mr.Fp.BYTES;return ve(e,t),jo(Qn(e.subarray(0,
t))).slice(0,t)}a(Vi,"toMontgomerySecret");function Zi(e){return Uo(mr,Qn,Object.assign({adjustScalarBytes:jo,toMontgomery:Gi,toMontgomerySecret:Vi,
zip215:!0},e))}a(Zi,"ed");var Bt=Zi({});var on=globalThis.process?.versions?.node?await import("node:crypto"):void 0,qo=a(e=>on?.randomBytes(
e)??crypto.getRandomValues(new Uint8Array(e)),"randomBytes");function sn(e,t,n){if(on){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=on.createPublicKey({key:o,
format:"jwk"});if(on.verify(null,t,s,n))return!0}catch{}}return Bt.verify(n,t,_(e,32),{zip215:!0})}a(
sn,"goodSignature");function ge(e){let t=!1;try{t=!Bt.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,
`${e} is no public key, or a weak one`)}a(ge,"checkKey");var Y=a(e=>L("",e).slice(0,16),"keyID"),an="\
0".repeat(16),se=1,cn=2,Do=3,Fo=7,fn=9,Lo=10,Tt=11,un=15;function zo(e,t,n){return P(q("juno1"),V(e,
1),_(t),n)}a(zo,"toBeSigned");function he(e,t,n,r,o,s){let i=sn(e,zo(t,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${Y(e)}`)}a(he,"checkSignature");function Yi(e){let t="this client reads pla\
in key files only";h(!e.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${t}\
: see juno key decrypt`),h(!e.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${t}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(e);h(n,"this is no key fil\
e");let r=_(n[2]),o=M(Bt.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Y(o)}}a(Yi,"readKey");function Ko(e,t,n,r){return Bt.sign(zo(t,n,r),e.secret)}
a(Ko,"sign");var $e=["","term-start","command","batch","config","key","mode","noop"],xe=4;function We(e){let[t,n,
r]=[e.u64(),e.u64(gt),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}a(We,
"readHeader");function Re(e){let[t,n,r]=[e.u64(),e.u64(),e.u64(gt)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(
524288)];return h(t,"entry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:L("",s)}}a(Re,"re\
adEntry");function X(e,t,n){let r=P(V(t,8),V(n.term,8),V(n.time,8),V(n.type,1));return L("juno1/entr\
y",e,r,n.payloadHash)}a(X,"chainHash");function hn(e){let t=e.at;e.byte(1);let n=e.u32(),r=a(w=>({node:w.
u32(),address:w.line(),key:w.hex(32)}),"member"),[o,s]=[e.list(100,r),e.list(1e3,r)],i=e.list(100,w=>({
name:w.name(),key:w.hex(32)})),[c,f]=[Number(e.uvarint(100n)),e.u32()];h(e.uvarint(),"no checkpoints");
let u=[...o,...s,...i].map(w=>w.key),d=new Map(u.map(w=>[Y(w),w])),l=new Map(o.map(w=>[w.node,w.key])),
p=[...o,...s].map(w=>w.node);for(let w of[o,s]){let v=w.every((O,E)=>E===0||w[E-1].node<O.node);h(v,
"nodes that are not in order")}h(Gt(i.map(w=>w.name)),"administrators that are not in order"),h(!p.includes(
0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===u.length&&!d.has(an),"a key tha\
t is there twice"),h(c<=i.length,"more approvals wanted than there are administrators"),h(l.has(f),"\
a first leader who does not vote");let y=new Map(i.map(w=>[Y(w.key),w.key])),g=new Map(i.map(w=>[Y(w.
key),w.name])),m=Math.floor((o.length-1)/3),b=Math.ceil((o.length+m+1)/2),A=L("juno1/config",e.since(
t));return{epoch:n,voters:l,admins:y,names:g,keys:d,threshold:c,faulty:m,quorum:b,hash:A}}a(hn,"read\
Membership");function be(e){let t=e.byte(1,2,3),n=t===3?e.at:e.at-1,r=t===3?e.byte(1,2):t;e.u64(gt);
let o=e.bytes(32),s=e.byte(0,1)===1,i=hn(e),c=a(v=>({name:v.name(),role:v.byte(1,2),key:v.hex(32)}),
"client"),f=e.list(1e4,c),u=r===2?e.byte(1,2):0,d=a((v,O)=>String.fromCharCode(...o.subarray(v,O)),"\
tag"),l=u===2&&d(0,11)==="juno1/rules"&&o[11]>=3,p=l?o[11]:0,y=l&&d(12,20)==="/protect";h(!y||i.threshold,
"client protection without administrators"),h(i.epoch===0,"a genesis of a later epoch"),h(new Set(f.
map(v=>v.name)).size===f.length,"a client twice");let g=new Set(f.map(v=>Y(v.key)));h(g.size===f.length&&
!g.has(an),"a client's key that is there twice");for(let v of[...i.keys.values(),...f.map(O=>O.key)])
ge(v);let m=L("juno1/genesis",e.since(n)),b=t===3?e.list(64,Wi):[];h(t!==3||b.length,"a recovered le\
dger without a recovery");let[A,w]=[m,0];for(let{ends:v,predecessor:O,term:E,next:x,at:$}of b)w+=v.length+
1,h(O===A,"a recovery of another ledger"),h(Number(E>>32n)+1===w&&x.epoch===w,"a recovery of another\
 epoch"),A=$.hash;return{ledger:A,open:s,membership:i,clients:f,upgraded:l,rules:p,protects:y,origin:m,
recoveries:b}}a(be,"readGenesis");function Wi(e){let t=a(w=>({before:w.hex(32),entry:Re(w),certificate:wr(
w)}),"end"),n=e.list(65536,t),[r,o,s]=[e.u64(),e.u64(gt),e.sized(524288)],i=e.byte(0,1)?wr(e):void 0,
[c,f]=[ut(e,100),ut(e,100)],u=k(s,w=>{w.byte(2);let[v,O]=[w.hex(32),hn(w)];return{previous:v,next:O,
predecessor:w.hex(32),head:w.position()}}),{head:d,next:l}=u;h(d.index<2n**63n-1n,"a recovery after \
too many entries");for(let w of l.keys.values())ge(w);let[p,y]=[d.index+1n,L("",s)],g={index:p,hash:X(
d.hash,p,{term:r,time:o,type:xe,payloadHash:y})},m=a(w=>M(V(w,8)),"u64"),b=`${m(r)}${m(o)}04${y}`,A=`\
010201${m(r)}${m(p)}${g.hash}00${d.hash}${b}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,
halts:f,...u,at:g,end:A}}a(Wi,"readRecovery");function Xi(e){let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),
e.u32(),e.byte(0,1,2,3)],s=o&1?e.position():void 0,i=o&2?e.position():void 0,c=e.position();h(r,"a v\
ote of node 0");let f=e.since(t);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:f,key:e.
hex(8),signature:e.bytes(64)}}a(Xi,"readVote");function Ie(e){let t=dn(e);return h(t.before&&t.first,
"a certificate that does not stand alone"),{...t,before:t.before,first:t.first}}a(Ie,"readCertificat\
e");function dn(e){let t=wr(e);return h(!t.prepare,"no commit certificate"),t}a(dn,"readProof");function wr(e){
let t=e.at;e.byte(1);let[n,r]=[e.byte(1,2)===1,e.byte(0,1)],[o,s,i]=[e.u64(),e.position(),e.list(100,
Xi)];if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:e.since(t)};let[c,f]=[e.hex(32),We(
e)],u=[f,...e.list(65536,We)];return{term:o,at:s,votes:i,before:c,first:f,headers:u,prepare:n,bytes:e.
since(t)}}a(wr,"readAny");function ut(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));
return h(Gt(n.map(r=>r.id)),"approvals that are not in order"),n}a(ut,"readApprovals");function kt(e){
e.byte(1);let[t,n]=[e.hex(32),hn(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:ut(e),approvals:ut(
e)}}a(kt,"readChange");function xr(e){let t=e.byte(1,2,3),n=t===2,r=n?e.byte(3,4):0,[o,s]=[!n&&e.byte(
0,1)===1,e.uvarint()],[i,c]=t===3?[!1,o]:[o,void 0];e.text(1024);let f=e.since(0);return{upgrade:n,rules:r,
halted:i,protects:c,nonce:s,body:f,approvals:ut(e,100)}}a(xr,"readModeChange");function de(e){e.byte(
1);let[t,n,r,o]=[e.byte(0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(65536)],
c=t===2?e.uvarint():0n,f=t===2?e.list(63,g=>g.hex(8)):[];h(t!==2||c||f.length,"a long form without a\
 reason"),h(Gt(f)&&!f.includes(n),"cosigners that are not in order"),h(r,"request 0");let u=e.since(
0),d=t===1?new Uint8Array:e.bytes(64),l=f.map(()=>e.bytes(64)),p=P(u,...l);return{kind:se,...{form:t,
key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:f},cosigned:u,cosignatures:l,body:p,signature:d}}
a(de,"readCommand");function ht(e){let t=e.byte(1,2)===2,[n,r,o]=[e.hex(8),e.uvarint(),e.uvarint(t?110000n:
4095n)];h(o&&r&&r+o<=ae,"a batch without commands or numbers");let[s,i]=[e.hex(32),e.since(0)];return{
kind:cn,atomic:t,key:n,first:r,count:o,root:s,body:i,signature:e.bytes(64)}}a(ht,"readBatchHead");function St(e){
let t=e.byte(1,2),[n,r,o]=[e.byte(1,3,t===1?2:4),e.hex(8),e.uvarint()],s=e.at,[i,c,f]=[e.name(),e.byte(
1,2),e.hex(32)],u=P(q("juno1/request"),e.since(s),V(0,1)),d=e.hex(8),l=P(q("juno1/key-approval"),V(n,
1),e.since(s)),p=e.since(0),y=e.bytes(64),g=t===2?ut(e,100):[];h(o,"request 0"),h(/[^0]/.test(f)===(n!==
3),"with or without a new key"),h(y.some(Boolean)===(n!==3),"with or without a proof of possession"),
h(d!==an==(n!==1),"with or without a key that ends");let m=e.since(0);return{kind:Lo,key:r,request:o,
...{action:n,client:i,role:c,fresh:f,ends:d,unsigned:p,possessed:y},...{version:t,requested:u,approved:l,
approvals:g},body:m,signature:e.bytes(64)}}a(St,"readKeyChange");function ln(e){let t=e.at,[n,r,o,s]=[
e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(h(e.uvarint(),"a program that cost nothing"),
e.text(128),e.bytes(32));let i=L("juno1/result",e.since(t)),c=e.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).
test(o),`status ${r}, code ${o}`),{code:o,value:s,message:c,hash:i}}a(ln,"readResult");function br(e){
e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],s=e.position();h(t&&r&&s.index,"an answe\
r of nobody or to nothing");let i=e.since(0),c=ln(e),f={node:t,client:n,request:r,command:o,at:s,result:c},
u=P(i,_(c.hash));return{...f,body:u,key:e.hex(8),signature:e.bytes(64)}}a(br,"readAnswer");var yn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",le=a(e=>Number(
e>>32n),"epochOf");function $t(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=le(r.term)+(r.type===xe?1:
0);h(le(t.term)===o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time \
that goes back")})}a($t,"checkOrder");function gn(e,t,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(X(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),$t(n.headers);let o=n.first.type===xe&&le(n.first.term)===
le(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(le(n.term)===
t.epoch,`a certificate not of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[c,f]=[`node${i.node}`,
t.voters.get(i.node)],u=f&&!s.includes(i.node)&&i.term===n.term;h(u,`a vote of ${c} that does not co\
unt`),s.push(i.node);let d=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.prepared)||n.prepare&&
d(i.accepted),`a vote of ${c} for something else`),h(i.key===Y(f),`a vote under a key that is not th\
at of ${c}`),he(f,Do,e,i.body,i.signature,c)}return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum}\
 are a quorum`),s}a(gn,"checkCertificate");function Go(e){return{members:e.membership,begin:{index:0n,
hash:e.origin},time:0n}}a(Go,"firstEpoch");function It(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,c={index:r.index,hash:X(o,r.index,r)};h(r.type===xe&&oe(c,s.at),"an epoch that ends with\
 another entry");let f=r.index>t.begin.index&&r.time>=t.time;h(f,"an epoch that ends too early"),h(r.
index>1n||o===t.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,"an epoch whose end\
 is not committed"),gn(e,i,s);let u=k(r.payload,kt);return vr(e,i,u),{members:u.next,begin:c,time:r.
time}}a(It,"nextEpoch");function vr(e,t,n){let{next:r,approvals:o,possessed:s,body:i}=n;h(n.previous===
t.hash,"a change of other members"),h(r.epoch===t.epoch+1,"an epoch that is not the next one"),Me(e,
t,fn,i,o);let c=[...r.keys.keys()].filter(f=>!t.keys.has(f));h(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:f,signature:u}of s){let d=r.keys.get(f);h(d&&c.includes(f),
"a proof of possession of a key that is not new"),ge(d),he(d,un,e,i,u,"a proof of possession")}}a(vr,
"checkChange");function Me(e,t,n,r,o){let s=t.threshold>0&&o.length>=t.threshold;h(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let f=t.admins.get(i);h(f,`an approval by ${i}, wh\
o is no administrator`),he(f,n,e,r,c,"an approval")}}a(Me,"checkApprovals");function mn(e,t,n){let r=Pe(
t,n.term,n.at),o=t[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=gn(e,r.members,n),i=!o||n.first.type!==xe||oe(n.at,o.begin);return h(i,"an epoch w\
ith two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
mn,"checkFinal");function Pe(e,t,n){let r=le(t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members a\
re not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||oe(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(Pe,"inForce");function wn(e,t,n,r){
let[o,s]=[e,0];for(;n>1n;t/=2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path \
that is too short"),o=t%2n===0n?L("",o,i):L("",i,o)}return h(s===r.length,"a path that is too long"),
o}a(wn,"merkleRoot");function Ae(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}a(Ae,"timeText");var Xe=a(e=>`${e>>32n}.${e&0xffffffffn}`,
"termText");function _t(e,t){return e.recoveries.find(r=>le(t)<=le(r.term))?.predecessor??e.ledger}a(_t,"idOf");
function Qe(e,t=[]){let n=[Go(e)],r=a(s=>X(s.before,s.entry.index,s.entry)+M(s.certificate.bytes),"n\
ame"),o=[];for(let s of e.recoveries){for(let{before:i,entry:c,certificate:f}of s.ends){h(f.before&&
f.first,"a certificate that does not stand alone");let u={before:i,entry:c,certificate:{...f,before:f.
before,first:f.first}};n.push(It(s.predecessor,n.at(-1),u)),o.push(r(u))}n.push(Qi(n,s)),o.push(s.at.
hash+s.end)}return t.forEach((s,i)=>{i>=o.length?n.push(It(e.ledger,n.at(-1),s)):h(r(s)===o[i],"an e\
nd of an epoch that is not the genesis's")}),n}a(Qe,"proveEpochs");function Qi(e,t){let[{members:n,begin:r,
time:o},s]=[e.at(-1),t.certificate],[i,c,f]=[r,BigInt(n.epoch)<<32n,o];if(s){let{before:y,first:g}=s;
h(y&&g,"a certificate that does not stand alone"),Pe(e,s.term,s.at),gn(t.predecessor,n,{...s,before:y,
first:g}),i=g.type===xe?{index:s.at.index-1n,hash:y}:s.at,[c,f]=[s.term,g.time>f?g.time:f]}h(oe(t.head,
i),"a recovery after another entry than the certified one"),h(t.term===c&&t.time>=f,"a recovery of a\
nother term, or before its head"),h(t.previous===n.hash,"a recovery of other members"),Me(t.predecessor,
n,fn,_("02"+t.at.hash),t.approvals);let u=P(_("0101"),pe(ae),Ee(q(`superseded by ledger ${t.at.hash}`)));
Me(t.predecessor,n,Tt,u,t.halts);let d=i.index;if(s?.prepare){let y=s.votes.map(m=>m.committed.index).
sort((m,b)=>m>b?-1:+(m<b)),g=y[n.faulty]>r.index?y[n.faulty]:r.index;g<d&&(d=g)}let l=[...n.names].filter(
([y])=>t.approvals.some(g=>g.id===y)),p={...t,committed:d,names:l.map(([,y])=>y)};return{members:t.next,
begin:t.at,time:t.time,recovery:p}}a(Qi,"recoveredEpoch");var Vo=a(e=>e.flatMap(t=>t.recovery??[]),"\
recoveriesOf");function xn(e){let t=Vo(e).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor}\
 after entry ${r.head.index}/${r.head.hash}, by a recovery dated ${Ae(r.time)} that these administra\
tors of epoch ${le(r.term)} approved: ${it(r.names.join(", "))}`);return t.length?[...t,"not proven:\
 that a recovery lost no entries, or that no other ledger continues the same one"]:[]}a(xn,"recovery\
Sentences");function bn(e,t,n){let r=t&&k(t,be),o=[void 0,e.ledger,r?.ledger].includes(n);return h(o,
`it is of ledger ${e.ledger}`),r}a(bn,"readSuccessor");function vn(e,t,n){if(!t)return xn(e.epochs);
let r=Qe(t);if(t.ledger!==e.ledger){let s=Vo(r).find(f=>f.predecessor===e.ledger);h(s,`it is of ledg\
er ${e.ledger}, which the successor does not continue`);let c=e.epochs.slice(0,le(s.term)+1).every((f,u)=>oe(
f.begin,r[u].begin));h(c,"two histories: an epoch with two ends"),Ji(e,s)}let o=[`proven: entry ${e.
index} is in the history of ledger ${t.ledger}`];return n!==t.ledger&&o.push("not proven: that this \
is the successor you mean; compare its hash"),[...o,...xn(r)]}a(vn,"lineage");function Ji(e,t){let n=e.
chain[Number(t.head.index-e.index)];n!==t.head.hash&&(h(e.index<t.head.index&&e.term<=t.term,`lost i\
n the recovery: the receipt proves entry ${e.index} of ledger ${e.ledger}, and ledger ${t.at.hash} d\
oes not have it: that one continues after entry ${t.head.index}/${t.head.hash}`),h(e.index<=t.committed||
!n&&e.committedIn<=t.term,`the genesis does not show whether the entry is inherited: the entries aft\
er ${t.committed} were only prepared when ledger ${e.ledger} was recovered; verify the successor's d\
irectory or export with --known ${e.index}/${e.chain[0]}`))}a(Ji,"checkInherited");function ea(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=ra(na(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
oe(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",...xn(r.epochs),yn];return t||i.push("not proven: t\
hat this is the ledger you mean; compare its hash"),i}a(ea,"verifyExport");var ta=1<<29;function na(e){
let t=[],n=0,r=new ao(o=>{n+=o.length,h(n<=ta,"more than 512 MiB of contents, which juno verify can \
check"),t.push(o)});try{return r.push(e,!0),P(...t)}catch(o){throw o instanceof W?o:new W(`this expo\
rt is damaged: ${o}`)}}a(na,"unpack");var[En,Er,Or,Rr,Zo]=[1,4,5,6,7];function ra(e,t,n){let r=new st(
e),o=t?[En,Zo,Er,Rr]:[En,Er,Or,Rr],s,i=-1;for(;;){let c=r.at,f=r.byte(1,2,3,4,5,6,7);h(f!==2&&f!==3,
"it begins with a state: only whole ledgers are checked here");let u=new st(r.bytes(r.u32()));r.bytes(
4);let d=o.indexOf(t&&f===Or?Er:f),l=d>i||d===i&&f!==En;if(h(u.data.length&&l,`a frame of type ${f} \
in the wrong place`),i=d,f===En){let p=k(u.data,be);h((n??p.ledger)===p.ledger,`it is of ledger ${p.
ledger}`),s=new Br(p);continue}if(h(s,"an export without a genesis"),f===Rr){let[p,y,g]=[u.u64(),u.u64(),
u.hex(32)],m=!p&&y===s.tip.index&&u.at===u.data.length;return h(m&&g===L("",e.subarray(0,c)),"an exp\
ort that was changed"),h(r.at===e.length,"something behind the end"),s}if(f===Zo)s.end(k(u.data,oa));else if(f===
Or)s.record(u,t);else for(;u.at<u.data.length;)s.append(Re(u))}}a(ra,"readFrames");function oa(e){let[
t,n]=[e.hex(32),Re(e)];return{before:t,entry:n,certificate:Ie(e)}}a(oa,"readEnd");var Ar=2,Yo=4096n,
Br=class{constructor(t){this.genesis=t;this.ledger=t.ledger,this.signing=t.origin,this.epochs=Qe(t),
this.tip=this.proven={index:0n,hash:t.origin},this.hashes=[t.origin],this.members=t.membership,this.
upgraded=t.upgraded,this.rules=t.rules,this.protection={on:t.protects,nonce:0n};for(let{name:n,role:r,
key:o}of t.clients)this.keys.set(Y(o),{client:n,role:r,key:o}),this.lines.set(n,[Y(o)])}genesis;static{
a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(t){let n=Number(t.certificate.
term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(It(this.ledger,this.epochs.at(-1),t));return}let{
index:o}=t.entry,s={index:o,hash:X(t.before,o,t.entry)};h(oe(r.begin,s),`epoch ${n} with two ends`)}record(t,n){
let[r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record \
before its entry"),r===32){let i=k(s,dn);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=k(s,l=>(l.byte(1),[l.sized(524288),Ie(l)])),
{first:f,before:u}=c,d=f.type===xe&&f.payloadHash===L("",i);h(d&&c.at.index===o,"a record that speak\
s of another entry"),this.end({before:u,certificate:c,entry:{index:o,payload:i,...f}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let c=n.before??this.hashes[i-1],f=n.first??this.headers[i],u=this.headers.slice(i,
Number(o)+1),d=n.first?n.headers:u;mn(_t(this.genesis,n.term),this.epochs,{...n,before:c,first:f,headers:d}),
n.at.index>this.proven.index&&(this.proven=n.at)}if(t){h(!this.batch?.head.atomic,"an atomic batch t\
hat is not complete");for(let{begin:n}of this.epochs){let r=this.hashes[Number(n.index)];h((r??n.hash)===
n.hash,"an epoch that ended with another entry")}}}append(t){h(t.index===this.tip.index+1n,`entry ${t.
index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&$t([n,t]);let r=this.genesis.recoveries.
find(i=>i.at.index===t.index);r?this.recover(t,r):this.judge(t);let{payload:o,...s}=t;this.headers.push(
s),this.tip={index:t.index,hash:X(this.tip.hash,t.index,t)},this.hashes.push(this.tip.hash)}recover(t,n){
h(!this.batch,"a batch that is not complete"),h(X(this.tip.hash,t.index,t)===n.at.hash,"another entr\
y than the recovery"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===ae&&(this.mode=
{halted:!1,nonce:0n})}judge(t){let n=$e[t.type];if(n==="command")return this.command(t);if(h(!this.batch,
"a batch that is not complete"),n==="batch"){let r=k(t.payload,ht);h(!this.mode.halted,"a batch whil\
e the ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(t);else if(n===
"config"){let r=k(t.payload,kt);vr(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=k(t.payload,xr);if(r.protects!==void 0){h(this.upgraded,"client protection before rules ve\
rsion 3"),h(r.nonce>this.protection.nonce,"a change of protection that was there before"),Me(this.signing,
this.members,Tt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}h(r.nonce>this.
mode.nonce,"a halt or resume that was there before");let o=this.members;if(r.upgrade&&!o.threshold){
let s=new Map([...o.voters.values()].map(i=>[Y(i),i]));o={...o,admins:s,threshold:s.size}}Me(this.signing,
o,Tt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,r.rules)}else
h(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=k(t.payload,de);
h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(h(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),h(!o.atomic||t.time===this.headers.at(-1)?.time,"an atomic batch of two times"),s.push(
L("\0",t.payload)),!(s.length<o.count)&&(h(sa(s)===o.root,"a batch of other commands than were signe\
d"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return h(r&&n.index<=(r.until??n.index),`e\
ntry ${n.index} by key ${t}`),r}check(t,n){he(t.key,n.kind,this.signing,n.body,n.signature,t.client)}use(t,n){
let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%Yo),s=r.highest-n<Yo&&r.used[o]!==n;h(n>
r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&(r.highest=n),this.requests.
set(t,r),this.signed++}changeKey(t){let n=k(t.payload,St),r=this.signer(n.key,t);this.check(r,n),h(n.
version===1||this.upgraded,"a key change of version 2 before rules version 3");let o=this.lines.get(
n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;if(n.action===1)h(!s||n.version===
1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(n.ends):o.at(-1)===n.ends;h(d&&(i||
n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(n,r,s),this.use(r.client,
n.request),i&&(s.until=t.index),n.action===3)return;let c=Y(n.fresh);ge(n.fresh),h(!this.keys.has(c),
"a new key that is not new");let[f,u]=n.version===1?[this.signing,n.unsigned]:["00".repeat(32),n.requested];
he(n.fresh,un,f,u,n.possessed,"a new key"),this.keys.set(c,{client:n.client,role:n.role,key:n.fresh}),
n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(t,n,r){let o=n.client===t.client;
if(h(!(o&&t.action===4),"a key that its own client replaced"),t.approvals.length)Me(this.signing,this.
members,t.kind,t.approved,t.approvals);else if(t.action===2)h(o&&n.role===t.role,"a key that somebod\
y else rotated");else if(!(o&&t.action===3)){h(n.role===Ar,"a key that a client changed for another");
let s=t.action===3?r?.role===Ar:r||t.role===Ar;h(!(this.protection.on&&s),"a key change that adminis\
trators must approve")}}};function sa(e){for(;e.length>1;){let t=[];for(let n=0;n<e.length;n+=2){let[
r,o]=[e[n],e[n+1]];t.push(o===void 0?r:L("",r,o))}e=t}return e[0]}a(sa,"rootOf");var Je="##CODE",ia=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Nt=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)([ \t\r\n"{]|$)/,aa=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function kr(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(Je);if(Nt.test(t)&&(!n||Wo(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&Wo(t,!0))return 2;if(ia.test(t))return 0;let r=[...t.matchAll(aa)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}a(kr,"languageOf");var ca=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect)[ \t\r\n"{(])))/,
fa=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function Xo(e){let t=kr(e),[n,r]=[e.indexOf(Je),e.lastIndexOf(Je)];if(n<0)return t;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(e.slice(n+Je.length));if(t===1&&!o&&ua(e.slice(0,n))||(t!==1||r>n)&&ha(e.slice(r+Je.length)))throw new TypeError(
`the text has two readings: ${Je} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return t}a(Xo,"onlyLanguageOf");function ua(e){let t=ca.exec(e);if(!t)return!1;let{
quoted:n,comment:r,loose:o}=Tr(e,t[1]?-1/0:1);return t[1]&&o?!1:n||r&&!Tr(e,1/0).closed}a(ua,"opensC\
ode");function ha(e){let t=fa.exec(e);return t!==null&&(!t[1]||Tr(e,-1/0).closed)}a(ha,"isWhole");function Tr(e,t){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<e.length;i++){let c=e[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=t:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Tr,"o\
penAtEnd");function Wo(e,t){let[n,r,o]=[0,!1,!1];for(let s=0;s<e.length;s++){let i=e[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(Je,s))return!1}}return!r&&n===0}a(Wo,"marksAr\
eText");var da=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*")( +id +"([^"\\]|\\.)*")? +(ref|key) +"[^"]/,
Qo=a(e=>da.test(e)&&kr(e)===3,"isIdempotent");var Be=class extends Error{static{a(this,"Problem")}status=0;details={}},Te=class extends Be{static{
a(this,"Unavailable")}},je=class extends Be{static{a(this,"NumberUsed")}status=409},qe=class extends Be{static{
a(this,"NumberTooOld")}status=409},dt=class extends Error{constructor(n,r,o){let s=o?`repeat the cal\
l with the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command \
may be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}},Rn=a(e=>new Promise(t=>setTimeout(t,e)),"pause"),Jo=a(e=>btoa(Array.from(e,t=>String.
fromCharCode(t)).join("")),"toBase64"),An=a(e=>Uint8Array.from(atob(e),t=>t.charCodeAt(0)),"fromBase\
64"),la=6e4,On=class{constructor(t,n){this.url=t;this.token=n}url;token;static{a(this,"Gateway")}async open(t,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+t,{headers:o,...n});if(s.ok)return s;throw ya(s.status,
await s.text())}send(t,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(t,
{...s,signal:AbortSignal.timeout(la)},o)}async ask(t,n,r="POST",o){return(await this.send(t,n,r,o)).
json()}async query(t,n){return(await this.ask("/v1/query",Sr(t,n))).rows}};function Sr(e,t){let n=t.
map(o=>typeof o=="bigint"?pa(o):o),r={...typeof e=="string"?{sql:e}:e,args:n};return delete r.limited,
r}a(Sr,"questionBody");var pa=a(e=>({type:BigInt.asIntN(64,e)===e?"integer":"amount",value:String(e)}),
"bigArgument");function ya(e,t){let n=[408,429].includes(e)||e>=500?Te:Be,r=new n(`${e}: ${t}`);r.status=
e;try{r.details={...JSON.parse(t)}}catch{}return r}a(ya,"problemOf");function ga(e,t,n){return{account:e,side:"debit",amount:t,currency:n}}a(ga,"debit");function ma(e,t,n){
return{account:e,side:"credit",amount:t,currency:n}}a(ma,"credit");function es(e){let t=e.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...e,tags:e.tags??{},postings:t}}a(es,"postedEntry");var wa=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var ts=a((e,t)=>t?ts(t,e%t):e,"gcd");function De(e){if(typeof e!="string"&&typeof e!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof e} ${e}`);let t=String(e),n=t.length<=1e3&&wa.exec(
t);if(!n)throw new RangeError(`"${t.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[f,u]=[i&&t[0]==="-"?"-":
"",ts(i,c)];[i,c]=[i/u,c/u];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return f+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${f}${i}%${c}`}a(De,
"amountText");var $r="[A-Z][A-Z0-9]{0,31}",Tn="asset|liability|equity|income|expense",kn="open|frozen|closed",xa={
'"':'\\"',"\\":"\\\\","\n":"\\n"};function Fe(e){if(typeof e!="string")throw new TypeError(`want a s\
tring, not ${e}`);if(/\p{Surrogate}/u.test(e))throw new RangeError("a text has an unpaired surrogate");
if(e.includes("\0"))throw new RangeError("a text contains a zero byte");let t=a(n=>xa[n]??`\\u{${n.charCodeAt(
0).toString(16)}}`,"escape");return`"${e.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,t)}"`}a(Fe,"quote");
function os(e,t){let n=`Group key ${Fe(t)}`;return Nt.test(e)?e.startsWith("Group")?n+e.slice(5):`${n}\
 { ${e} }`:`${n} { Do ${Fe(e)} }`}a(os,"withKey");function Sn(e,t){for(let n of Object.keys(e))if(n!==
"idempotencyKey"&&!t.includes(n))throw new TypeError(`there is no option ${n}`)}a(Sn,"checkOptions");
var ns=256;function Bn(e,t){let n=Fe(e);if(e==="")throw new RangeError(`${t} is empty`);if(q(e).length>
ns)throw new RangeError(`${t} has more than ${ns} bytes`);if(/\p{Cc}/u.test(e))throw new RangeError(
`${t} has a control character`);return n}a(Bn,"quoteName");function me(e,t,n){if(typeof e=="string"&&
new RegExp(`^(${t})$`).test(e))return e;throw new RangeError(`"${String(e).slice(0,80)}" is not ${n}`)}
a(me,"bareWord");function Ht(e){if(me(e,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date such as 2026-01-31"),
new Date(e).toJSON()?.startsWith(e))return e;throw new RangeError(`there is no day ${e}`)}a(Ht,"date\
Text");function rs(e){if(Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(`\
want a plain object, not ${e}`);return Object.entries(e).sort(([t],[n])=>M(q(t))<M(q(n))?-1:1)}a(rs,
"sorted");var lt=class{static{a(this,"Clauses")}words;body={};constructor(t,n,r){this.words=[t],Sn(n,
[...r,"tags"])}write(t,n){return{text:this.words.join(" "),method:t,path:n,body:this.body}}name(t,n,r){
this.words.push(`${t} ${Bn(r,n)}`.trimStart()),this.body[n]=r}choice(t,n,r){n!==void 0&&(this.words.
push(t,me(n,r,`one of ${r}`)),this.body[t]=n)}money(t,n){let r=De(t);return this.words.push(r,me(n,$r,
"a currency such as USD")),r}limit(t,n,r){if(n===void 0||typeof n=="string")return this.choice(t,n,r);
let o={};for(let[s,i]of rs(n))this.words.push(t),o[s]=this.money(i,s),this.body[t]=o}tags(t={}){for(let[
n,r]of rs(t))this.words.push("tag",Bn(n,"the key of a tag"),Fe(r)),this.body.tags={...t}}header({id:t,
reference:n,date:r,memo:o,tags:s}){t!==void 0&&this.name("id","id",t),n!==void 0&&this.name("ref","r\
eference",n),r!==void 0&&this.words.push("date",this.body.date=Ht(r)),o!==void 0&&o!==""&&this.words.
push("memo",Fe(this.body.memo=o)),this.tags(s)}postings(t){if(!t.length)throw new RangeError("an ent\
ry has no postings");this.body.postings=t.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.
push(`${this.words.pop()},`),this.words.push(me(r,"debit|credit","debit or credit")),this.words.push(
Bn(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(
`${c}: a posting has no sign; swap debit and credit instead`)})}settings({kind:t,floor:n,ceiling:r,tags:o}){
this.choice("kind",t,Tn),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},
ss=["id","reference","date","memo"],is=["kind","floor","ceiling"];function $n(e,t){let n=new lt("Pos\
t",t,ss);return n.header(t),n.postings(e),n.write("POST","/v1/journal")}a($n,"post");function as(e,t){
let n=new lt("Reverse",t,ss);return n.name("","reverses",e),n.header(t),n.write("POST","/v1/journal/\
reversals")}a(as,"reverse");function cs(e,t){let n=new lt("Open",t,[...is,"owner"]);return n.name("",
"name",e),t.owner!==void 0&&n.name("owner","owner",t.owner),n.settings(t),n.write("POST","/v1/accoun\
ts")}a(cs,"openAccount");function fs(e,t){let n=`SetAccount ${Bn(e,"name")}`,r=new lt(n,t,[...is,"st\
atus"]);if(r.choice("status",t.status,kn),r.settings(t),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(e)}`);return e!=="."&&
e!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(fs,"setAccount");var us=11e4,va=15<<20,Ea=65e3;function Oa(e,t){try{let{postings:n,...r}=e;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return $n(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${t}]: ${n.message}`),
n}}a(Oa,"entryWrite");function hs(e,t){let[n,r]=[[],[]],o=0;for(let[i,c]of e.entries()){let{text:f,body:u}=Oa(
c,i);if(o+=q(f).length,i===us||o>va)throw new RangeError(`a batch holds at most ${us} entries, 15 Mi\
B of text`);if(t&&o+i*2>Ea)throw new RangeError(`with a signing key the entries are one command, and\
 only ${i} of them fit; for more, open the ledger without a key, so that the gateway signs`);t&&n.push(
f),r.push(u)}if(!r.length)throw new RangeError("a batch has no entries");return{text:`Group { ${n.join(
"; ")} }`,method:"POST",path:"/v1/batches",body:{entries:r}}}a(hs,"batchWrite");function ds(e,t){let{
status:n,message:r=""}=e,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refused"||
!o&&t>1)return e;let i=Number(s)-1;return{...e,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(ds,"nameRefusedEntry");var ls=4,Ra=100,Aa=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Ba(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?Jn(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}a(Ba,"decode");function Ta(e){h(e.length<=Ra,"a number of mor\
e than 100 characters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);h(t,`${e}, which no receipt has`);
let[,n="",r="",o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=ae,`${e} is not an integer from\
 0 to 2^64-1`),c}a(Ta,"exactInteger");function Ut(e,t=!1){let n=Ba(e);JSON.parse(n);let r=n.matchAll(
Aa),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let u=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(u),"an unpaired surrogate"),u}if(t&&i==="null")return null;if(i!=="{"&&i!=="[")return Ta(i);if(h(
c<ls,`nested more than ${ls} levels deep`),i==="["){let u=[];for(;(i=o())!=="]";)u.push(s(i,c+1));return u}
let f=Object.create(null);for(;(i=o())!=="}";){let u=s(i,c);h(!(u in f),`duplicate key ${JSON.stringify(
u.slice(0,40))}`),f[u]=s(o(),c+1)}return f}return a(s,"read"),s(o(),0)}a(Ut,"parseJSON");function ie(e){
return typeof e=="string"?JSON.stringify(e):typeof e!="object"||e===null?String(e):Array.isArray(e)?
`[${e.map(ie)}]`:`{${Object.keys(e).filter(n=>e[n]!==void 0).sort().map(n=>`${ie(n)}:${ie(e[n])}`)}}`}
a(ie,"canonical");var ps="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",ys=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Ir(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}a(Ir,"unbase64");function In({checkpoint:e,path:t}){h(q(e).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),
h(t.length<=64,"a path that is too long"),t.forEach(u=>_(u,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Ir(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(u=>{let[d,l,...p]=u.split(" ");h(d==="\u2014"&&l&&!ys.test(l),"a signature of nob\
ody");let y=Ir(p.join(" "));return h(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:t}}a(In,"readSeen");function _n(e){
let[t,n,...r]=e.split("+"),o=Ir(r.join("+"));h(t&&!ys.test(t)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return ge(s),h(L(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}a(_n,"readWitness");function Nn(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let c=wn(L("\0",n.hash),n.index-1n,e.size,e.path);h(c===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];h(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:f}of e.signatures){let u=r.find(g=>g.name===
c&&g.id===M(f.subarray(0,4)));if(!u||s.has(u.key))continue;let d=BigInt("0x"+M(f.subarray(4,12)).padStart(
1,"0")),l=q(`cosignature/v1
time ${d}
${e.text}`),p=f.length===76&&d<=253402300799n;h(p&&sn(u.key,l,f.subarray(12)),`${c} did not sign tha\
t`);let y=new Date(Number(d)*1e3).toISOString();s.set(u.key,`${c} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Nn,"checkSeen");var _r=["any","integer","text","amount","real","bytes","boolean","index","time"],ka=_r.slice(1,6),Sa={
any:"text",index:"integer",time:"text"};function Hn(e){return h(_r.includes(e),"an unknown type"),Uint8Array.
of(_r.indexOf(e))}a(Hn,"typeByte");function Ct(e){return h(typeof e=="string","a text that is not a \
string"),Ee(q(e))}a(Ct,"textBytes");function $a(e){if(!Number.isFinite(e))return String(e);if(e===0)
return Object.is(e,-0)?"-0.0":"0.0";let t=Math.abs(e);return t<1e-4||t>=1e16?e.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(e)?`${e}.0`:String(e)}a($a,"realText");function Ia(e){let t=new Uint8Array(
8),n=new DataView(t.buffer);return e.startsWith("NaN:")?(t.set(_(e.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(e)),h(e!=="NaN"&&$a(Number(e))===e,"a value th\
at is not of type real")),t}a(Ia,"realBytes");function _a(e,t){if(e==="time"){let r=/^\d{4}-/.test(t)?
Date.parse(t):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===t;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(t)&&BigInt.asIntN(64,BigInt(t))===BigInt(
t);return h(n,`a value that is not of type ${e}`),BigInt(t)}a(_a,"integerOf");function gs(e){return h(
e==="true"||e==="false","a value that is not of type boolean"),+(e==="true")}a(gs,"truth");function Nr(e,t){
h(typeof t=="string"&&e!=="any","a value that is not a string, or has no type");let n=Hn(e);return e===
"text"||e==="amount"?P(n,Ct(t)):e==="bytes"?P(n,Ee(_(t))):e==="real"?P(n,Ia(t)):e==="boolean"?P(n,V(
gs(t),1)):P(n,V(BigInt.asUintN(64,_a(e,t)),8))}a(Nr,"valueBytes");var Hr=a(e=>JSON.stringify(Object.
keys(e).sort()),"fieldsOf");function ms(e){if(Hr(e)==='["type","value"]')return Nr(e.type,e.value);h(
Hr(e)==='["hex","type"]'&&["text","amount"].includes(e.type),"a bad value");let t=_(e.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(t);return h(M(q(n))!==e.hex,"UTF-8 in hexadecimal digits"),P(Hn(e.type),
Ee(t))}a(ms,"typedBytes");function ws({name:e,...t}){let n=e===void 0||e!==null&&/^[A-Za-z_]\w{0,63}$/.
test(e);h(n,"an argument with a name that no parameter has");let r=t.type==="null"&&Hr(t)==='["type"\
]';return P(Ct(e??""),r?Uint8Array.of(0):ms(t))}a(ws,"argumentBytes");function xs(e,t){let n=Sa[e]??
e;if(t===null)return Uint8Array.of(0);if(typeof t=="string")return n==="boolean"?Nr("integer",String(
gs(t))):Nr(n,t);let o=n==="boolean"&&t.type==="integer"&&/^[01]$/.test(t.value??"")||t.type===n&&t.value!==
void 0;return h(ka.includes(t.type)&&!o,"a cell with a type that it cannot have"),ms(t)}a(xs,"cellBy\
tes");var Un="juno query receipt 1",Na=18,Ha=1e6,bs=["dialect","timezone","quotients","parameters","user",
"database","scope"],Ur=/^[ \t\r\n]*set/i,Ua="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Cr(e){try{let t=typeof e=="string"?q(e):e;return t.length>32<<20?!1:Ut(t,!0).format.
startsWith(Un.slice(0,-1))}catch{return!1}}a(Cr,"isQueryReceipt");function Ca(e){let t=e.at;e.byte(1);
let n={node:e.u32(),term:e.u64(),asked:e.hex(32),at:e.position()};return h(n.node,"a reading of no n\
ode"),{...n,answer:e.hex(32),body:e.since(t),key:e.hex(8),signature:e.bytes(64)}}a(Ca,"readReading");
function Ma({sql:e,settings:t,args:n,at:r}){let o=a(([f,u])=>bs.includes(f)&&u!=="","known"),s=typeof t==
"object"&&!Array.isArray(t);h(s&&Object.entries(t).every(o),"a bad setting"),h(typeof e=="string"&&!Ur.
test(e),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=bs.filter(f=>f in t).map(f=>`${f} = '${t[f].replaceAll("'","''")}'`).join(
", "),c=yt.create().update(q("juno1/typed-query"));return c.update(Ct(i?`SET STATEMENT ${i} FOR ${e}`:
e)),c.update(pe(0)).update(V(r,8)).update(pe(n.length)),n.forEach(f=>c.update(ws(f))),M(c.digest())}
a(Ma,"questionHash");function Pa({columns:e,rows:t}){h(e.length&&t.length*e.length<=Ha,"no columns, \
or too many cells");let n=yt.create().update(q("juno1/rows")).update(pe(e.length));return e.forEach(
({name:r,type:o})=>n.update(Ct(r)).update(Hn(o))),t.forEach(r=>{h(Array.isArray(r)&&r.length===e.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(xs(e[s].type,o)))}),M(
n.update(Uint8Array.of(0)).update(V(t.length,8)).digest())}a(Pa,"rowsHash");function ja(e){h(e.format===
Un,`this program knows the format "${Un}"`),h(e.epochs.length<=4096&&e.readings.length<=100,"too man\
y epochs or readings");let{index:t,previous_hash:n}=e.position;h(typeof t=="bigint","an index that i\
s no number");let r=k(_(e.position.header),We);return{words:e,genesis:k(_(e.genesis),be),ends:e.epochs.
map(o=>({before:M(_(o.previous_hash,32)),entry:k(_(o.entry),Re),certificate:k(_(o.certificate),Ie)})),
header:r,asked:Ma(e.query),at:{index:t,hash:X(M(_(n,32)),t,r)},answer:Pa(e),readings:e.readings.map(
o=>k(_(o.bytes),Ca)),seen:e.witnessed===void 0?void 0:In(e.witnessed)}}a(ja,"readParts");function qa(e){
let t=e.words,{sql:n,settings:r,args:o,at:s}=t.query,{previous_hash:i,header:c}=t.position,[f,u]=[Xe(
e.header.term),Ae(e.header.time)];return{format:Un,cluster:e.genesis.ledger,query:{sql:n,settings:r,
args:o,at:s},columns:t.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:t.rows,position:{...e.
at,term:f,time:u,previous_hash:i,header:c},readings:e.readings.map((d,l)=>({node:`node${d.node}`,bytes:t.
readings[l].bytes})),epochs:t.epochs.map(({previous_hash:d,entry:l,certificate:p},y)=>({index:e.ends[y].
entry.index,previous_hash:d,entry:l,certificate:p})),genesis:t.genesis,witnessed:t.witnessed&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(qa,"inWords");function Da(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=Ut(e,!0),n=ja(t);return h(ie(t)===ie(qa(n)),"words that are no\
t those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no query receipt: ${t}`)}}a(
Da,"readQueryReceipt");function Fa(e,t){let n=[];for(let o of e.readings){let[s,i]=[`node${o.node}`,
t.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),h(le(o.term)===
t.epoch,`${s} signed in another epoch`),h(o.key===Y(i),`a signature under a key that is not that of ${s}`),
he(i,Na,e.genesis.ledger,o.body,o.signature,s),h(o.asked===e.asked,`${s} signed another statement, s\
etting, argument or index`),h(oe(o.at,e.at),`${s} signed another position`),h(o.answer===e.answer,`${s}\
 signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${t.faulty+1} voter signatures`;
return h(n.length>t.faulty,`the result has ${r} that it needs`),n}a(Fa,"checkReadings");function Mt(e,t,n=[],r=n.
length,o){let s=Da(typeof e=="string"?q(e):e),{query:i,columns:c,rows:f,position:u}=s.words,[d,{index:l,
hash:p}]=[s.genesis.ledger,s.at],y=bn(s.genesis,o,t),g=Qe(s.genesis,s.ends);h(l>=i.at,"a position be\
fore the entry that was asked for");let m=l>1n||u.previous_hash===s.genesis.origin;h(m,"a first entr\
y that follows no genesis"),h(s.header.time>=Pe(g,s.header.term,s.at).time,"an entry older than its \
epoch");let[b,A]=[g.at(-1).members,Ae(s.header.time)],w=Fa(s,b),v=Nn(s.seen,d,s.at,n.map(_n),r),O={ledger:d,
epochs:g,index:l,term:s.header.term,chain:[p],committedIn:ae},E=[`proven: that is the result at entr\
y ${l} of ${A} in ledger ${d}`,`because ${w.length} of the ${b.voters.size} voters of epoch ${b.epoch}\
 signed that, and it takes ${b.faulty+1}: ${w.join(", ")}`,`proven: the chain hash of entry ${l} is ${p}`,
...v.map(x=>`${x}; witnesses check the entry, and not the rows`),...vn(O,y,t),`assumed: at most ${b.
faulty} of those ${b.voters.size} voters lie`,Ua,"not proven: that later entries have not changed th\
e result"];return t||E.push("not proven: that this is the ledger you mean; compare its hash"),{ledger:d,
...i,index:l,hash:p,time:A,columns:c,rows:f,proven:E}}a(Mt,"verifyQuery");function vs(e){let t=a(r=>it(
ie(r)),"json"),n={dialect:"juno",timezone:"UTC",...e.settings};return[`proven: the statement ${t(e.sql)}`,
`with settings ${t(n)} and arguments ${t(e.args)}`,`has the columns ${t(e.columns)}`,`and exactly ${e.
rows.length} ${e.rows.length===1?"row":"rows"}:`,...e.rows.map(r=>`    ${t(r)}`),...e.proven]}a(vs,"\
querySentences");var Le=class extends W{static{a(this,"UnprovenResult")}proven;constructor(t,n){super(t),this.proven=
n}};function La(e){let{status:t,code:n,value:r,message:o}=e,s=P(V(["ok","refused"].indexOf(t)+1,1),Cn(
n),Cn(r)),i={status:t,code:n,value:r,message:o},c=BigInt(e.gas??0);return c&&(h(c>0n&&c<=ae,"gas tha\
t is no number"),i={...i,gas:c,at:e.at||void 0,effects:e.effects},s=P(s,pe(c),Cn(e.at??""),_(e.effects,
32))),s=P(V(c?2:1,1),s,Cn(o)),{...k(s,ln),status:t,words:i}}a(La,"readClaimed");function Cn(e){return h(
typeof e=="string","a field of the result that is not a string"),Ee(q(e))}a(Cn,"text");function za(e,t){
switch($e[e]){case"command":return k(t,de);case"batch":return k(t,ht);case"key":return k(t,St)}}a(za,
"readSigned");function Ka(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=k(_(e.entry.bytes),Re),
i=a(c=>({before:Pt(c.previous_hash),entry:k(_(c.entry),Re),certificate:k(_(c.certificate),Ie)}),"rea\
dEnd");return h(r.length<=131072&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:Pt(
e.entry.previous_hash),signed:za(s.type,s.payload),signer:e.signer===void 0?void 0:Pt(e.signer),cosigners:(e.
cosigners??[]).map(Pt),head:t&&k(_(t.head),ht),path:(t?.path??[]).map(Pt),result:e.result&&La(e.result),
answers:n.map(c=>k(_(c.bytes),br)),links:r.map(c=>k(_(c),We)),certificate:k(_(o.bytes),Ie),ends:e.epochs.
map(i),genesis:k(_(e.genesis),be),seen:e.witnessed===void 0?void 0:In(e.witnessed)}}a(Ka,"readParts");
function Pt(e){return _(e,32),e}a(Pt,"hex32");var Es=a(e=>e.length?e:void 0,"unlessEmpty");function Ga(e,t){
let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===se){let{key:d,request:l,expires:p,language:y,
text:g}=o;i={key:d,request:l,expires:p,language:y,text:g},i={...i,gas:o.gas||void 0,cosigners:Es(o.cosigners)}}
let c=s&&o?.kind===se?o.request-s.first:0n,f=s&&{place:c,count:s.count,head:t.batch.head,path:t.batch.
path},u=r.votes.map(d=>`node${d.node}`);return{format:e.seen?"juno receipt 2":"juno receipt 1",cluster:e.
genesis.ledger,entry:{index:n.index,hash:X(e.before,n.index,n),term:Xe(n.term),time:Ae(n.time),type:$e[n.
type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},signer:t.signer,cosigners:Es(
e.cosigners),batch:f,result:e.result?.words,answers:e.answers.map((d,l)=>({node:`node${d.node}`,bytes:t.
answers[l].bytes})),links:t.links,certificate:{index:r.at.index,term:Xe(r.term),nodes:u,bytes:t.certificate.
bytes},epochs:e.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:y,certificate:g}=t.epochs[l];return{
index:d.index,previous_hash:p,entry:y,certificate:g}}),genesis:t.genesis,witnessed:e.seen&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(Ga,"inWords");function Mr(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=Ut(e),n=Ka(t);return h(ie(t)===ie(Ga(n,t)),"words that are not\
 those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no receipt: ${t}`)}}a(Mr,"rea\
dReceipt");function et(e,t,n=[],r=n.length,o){if(Cr(e))return vs(Mt(e,t,n,r,o));let s=Mr(typeof e=="\
string"?q(e):e),{entry:i,certificate:c,links:f}=s,u=s.genesis.ledger,d=bn(s.genesis,o,t),l=Qe(s.genesis,
s.ends),{members:p,voted:y}=mn(_t(s.genesis,c.term),l,c);h(i.index>1n||s.before===s.genesis.origin,"\
a first entry that follows no genesis");let g={index:i.index,hash:X(s.before,i.index,i)};Pe(l,i.term,
g);let m=[g.hash];if(oe(g,c.at))h(!f.length,"links that lead nowhere");else{let x=g;for(let U of f){
let j=x.index+1n;x={index:j,hash:X(x.hash,j,U)},Pe(l,U.term,x),m.push(x.hash)}let $=x.index+1n===c.at.
index&&x.hash===c.before;h($,"a chain that does not lead to the certificate"),$t([i,...f,c.first]),m.
push(c.at.hash)}let b=`entry ${i.index} (${$e[i.type]}) of ${Ae(i.time)}`,A=Va(s),{result:w,problem:v}=Za(
s,g,l.at(-1).members),O={ledger:u,epochs:l,index:i.index,term:i.term,chain:m,committedIn:c.term},E=[
`proven: ${b} is in ledger ${u}`,`proven: its chain hash is ${g.hash}, and with it everything before\
 it`,y.length?`because ${y.length} of the ${p.voters.size} voters of epoch ${p.epoch} signed that en\
try ${c.at.index} is final: ${y.map(x=>`node${x}`).join(", ")}`:`because the chain leads to the reco\
very at index ${c.at.index}, which the ledger's id covers; no voter attests that entry`,...A,...w,...Nn(
s.seen,u,g,n.map(_n),r),...vn(O,d,t),`assumed: at most ${p.faulty} of those ${p.voters.size} voters \
lie`,n.length?ps:yn];if(t||E.push("not proven: that this is the ledger you mean; compare its hash"),
v)throw new Le(v,E);return E}a(et,"verify");function Os(e,t){let n=e.genesis.clients.find(r=>r.key===
t)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested on\
ly: whose key that is; the genesis does not know it, the voters accepted it"}a(Os,"owner");function Va(e){
let{signed:t,signer:n,head:r}=e,o=_t(e.genesis,e.entry.term);if(!t)return h(!n&&!e.cosigners.length&&
!r,"a signer, of an entry that has none"),[];let s=t;if(t.kind===se&&t.form===1){h(r&&r.key===t.key,
"a command of a batch, without the head of its batch");let u=t.request-r.first;h(u>=0n&&u<r.count,"a\
 command that is not in its batch");let d=wn(L("\0",e.entry.payload),u,r.count,e.path);h(d===r.root,
"a command that is not in its batch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Y(n)===
s.key,"the key of somebody who did not sign"),ge(n),he(n,s.kind,o,s.body,s.signature,"the client");let i=t.
kind===se?`request ${t.request}, ${JSON.stringify(t.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,
Os(e,n)],f=[...e.cosigners];return t.kind===se&&t.cosigners.forEach((u,d)=>{let l=f[0];if(!l||Y(l)!==
u){c.push(`not proven: that key ${u} signed it, which it names`);return}ge(l),he(l,se,o,t.cosigned,t.
cosignatures[d],"a cosigner"),c.push(`proven: key ${u} signed it too`,Os(e,l)),f.shift()}),h(!f.length,
"a key of no cosigner"),c}a(Va,"checkSigner");function Za(e,t,n){let{signed:r,result:o,answers:s}=e;
if(!o)return h(!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===
se?"; the receipt holds no result, and the command may have been refused":"")]:[]};h(r&&r.kind!==cn,
"a result of an entry that has none");let i=e.genesis.clients.find(y=>y.key===e.signer)?.name??s[0]?.
client,c=new Set;for(let y of s){let[g,m]=[`node${y.node}`,n.voters.get(y.node)],b=y.client===i&&y.request===
r.request&&oe(y.at,t);h(b&&y.command===e.entry.payloadHash,"an answer about something else"),h(y.result.
hash===o.hash,"an answer with another result"),h(m&&!c.has(y.node),`an answer of ${g}, who is no vot\
er or answered twice`),h(y.key===Y(m),`an answer under a key that is not that of ${g}`),he(m,Fo,e.genesis.
ledger,y.body,y.signature,g),c.add(y.node)}let f=s.some(y=>y.result.message===o.message);if(h(f||!s.
length,"a message that is not that of any answer"),c.size<=n.faulty){let y=`it has ${c.size} of the ${n.
faulty+1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${y}; \
the entry itself is proven`}}let u=o.value&&JSON.stringify(o.value),d=[o.status,o.code,u].filter(Boolean).
join(" "),l=`${c.size}, it takes ${n.faulty+1}`,p=`voters of epoch ${n.epoch} who signed that`;return{
result:[`proven: its result is ${d}; ${p}: ${l}`]}}a(Za,"checkResult");var Pr=2n**52n,jt=a(()=>BigInt("0x"+M(qo(8))),"random64"),Rs=a(()=>Pr+jt()%Pr,"newCallTag");function jr(e){
try{let{expires:t,request:n}=k(e,de);return t/Pr===1n?n:void 0}catch(t){if(t instanceof W)return;throw t}}
a(jr,"taggedRequest");async function Mn(e,t,n){let r="SELECT log_index FROM commands WHERE client = \
? AND request_id = ?",[o]=await e.query(r,[t,n]);if(!o)throw new Te(`the gateway does not show reque\
st ${n} of ${t} yet`);return Number(o[0])}a(Mn,"findRequest");async function Ya(e,t,n,r){async function o(s){
return(await e.ask(`/v1/entries/${s}`)).payload_hash===L("",r)}return a(o,"isAt"),!t.replayed&&await o(
t.index)?!0:o(await Mn(e,t.client,n))}a(Ya,"isOwn");var Wa=a(({details:{reason:e,title:t}})=>e?e==="\
number_too_old":String(t).includes("too old"),"isTooOld");async function As(e,t,n){let[r,o]=[Jo(t),jr(
t)],s=await e.ask("/v1/commands",{command:r}).catch(i=>{if(!o||!(i instanceof Be)||i.status!==409)throw i;
if(!Wa(i))return;let c=new qe(`409: the gateway says that request ${o} is too old, which cannot be v\
erified: check that the command is not in the log before you send it again`);throw c.details=i.details,
c});try{if(s&&(!o||await Ya(e,s,o,t)))return{...s,command:r};await n()}catch(i){let c=`the outcome o\
f request ${o} cannot be confirmed: ${i}`;throw new Te(c,{cause:i})}throw new je(`409: request ${o} \
is that of another command`)}a(As,"submitOnce");async function qr(e,t,n){let r;for(let o=0;o<t;o++){
r&&await Rn(50*2**o);try{return await e()}catch(s){let i=s instanceof Be&&!(s instanceof Te);if(s instanceof
je||s instanceof qe||i&&!r)throw s;if(r=s,i)break}}throw n(r)}a(qr,"untilKnown");async function ze(e,t,n){let r=await(await e.open(`/v1/entries/${n}/receipt`)).text(),o=Mr(q(r));return h(
o.genesis.ledger===t,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(ze,"fetchReceipt");function Bs({entry:e,
signed:t},n){if(jr(n)||t?.kind!==se)return e.payloadHash===L("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=k(n,de);return r(t)===r(o)&&t.text===o.text}a(Bs,
"isOfPayload");async function Dr(e,t,n,r){let[o,s]=[An(r.command),n.entry.index],i=`entry ${s} is no\
t the command that was sent`;if(!Bs(n,o)){h(r.replayed,i);let p=await Mn(e,r.client,k(o,de).request),
{text:y,r:g}=await ze(e,t,p);et(y,t),h(Bs(g,o)&&g.result&&!g.result.words.gas,i),h(g.result.value.startsWith(
`replay of entry ${s} at `),i)}if(!n.result)return;let{status:c,code:f,value:u}=n.result,d=f===(r.code??
"")&&u===(r.value??""),l=r.status===(c==="ok"?"applied":"refused");h(d&&l,`entry ${s} has another re\
sult`)}a(Dr,"checkOutcome");async function Ts(e,t,n){let r=k(n,de),{client:o}=await e.ask(`/v1/keys/${r.
key}`),s=await Mn(e,o,r.request),{text:i,r:c}=await ze(e,t,s),{answers:f}=c;try{et(i,t)}catch(p){if(!(p instanceof
Le))throw p;f=[]}let{signed:u}=c;if(h(u?.kind===se,`entry ${s} is not a command`),h(u.request===r.request,
`entry ${s} has another request number`),h(u.expires!==r.expires,`entry ${s} is the command that was\
 sent`),u.key===r.key)return;let d=a(p=>c.genesis.clients.find(y=>Y(y.key)===p)?.name,"owner"),l=f[0]?.
client??d(u.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(Ts,"proveTaken");var Xa=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,Qa=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
Ja=["id","ref","date","memo","kind","owner","status"],ec={"\n":"\\n","#":"\\u{23}"},Fr=a(e=>e==="?"||
e.length>1&&e[0]==="'","isValue"),Lr=class{constructor(t,n){this.rest=t;this.args=n}rest;args;static{
a(this,"Template")}peek(){return Xa.exec(this.rest)?.[0]??""}take(){let t=this.peek();return this.rest=
this.rest.trimStart().slice(t.length),t}value(t){if(t!=="?")return t.slice(1,-1).replaceAll("''","'");
if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.args.
shift()}journal(){let t=[],n=[];for(let r=this.take();r;r=this.take()){if(Fr(r)){let o=this.value(r);
if(o===null&&Ja.includes(t.at(-1))){t.pop(),n.pop();continue}t.push(tc(n.slice(-3).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.
test(r))t.push(r==="run"?`run ${this.program()}`:r);else throw new RangeError(`syntax error near ${r.
slice(0,80)}; a parameter is ?`);n.push(Fr(r)||r[0]==='"'?"?":r)}return t.reduce((r,o)=>r+(",;".includes(
o)?"":" ")+o)}program(){if(this.peek()!=="("){let r=this.argument();if(r[0]!=="(")throw new RangeError(
"want a call such as module.function!(?, 12.50)");return r}let t=this.rest.trimStart(),n=0;for(let{0:r,
index:o}of t.matchAll(Qa))if(n+=+(r==="(")-+(r===")"),!n)return this.rest=t.slice(o+1),t.slice(0,o+1);
throw new RangeError("a parenthesis is not closed")}argument(){let t=this.take();if(Fr(t))return nc(
this.value(t));if(/^-?\d/.test(t))return De(t);if(me(t,"[A-Za-z_][\\w.!?>-]*","a function, a number,\
 a 'text' or a parameter ?"),this.peek()!=="(")return/^(null|true|false)$/i.test(t)?t.toLowerCase().
replace("null","none"):t;this.take();let n=[t];for(;this.peek()!==")";){if(n.length>1&&this.take()!==
",")throw new RangeError(`want a comma or ) after an argument of ${t}`);n.push(this.argument())}return this.
take(),`(${n.join(" ")})`}};function ks(e,t){let n=new Lr(e,[...t]),r=Nt.test(n.peek())?n.journal():
n.program();if(n.peek())throw new RangeError(`syntax error near ${n.peek().slice(0,80)}`);if(n.args.
length)throw new RangeError("there are more arguments than parameters; none is inside (\u2026) or quotes");
return r}a(ks,"bindCommand");function Ss(e){if(Number.isSafeInteger(e))return String(e);let t=typeof e==
"object"&&e&&"type"in e&&e.type==="amount";return De(t?e.value:e)}a(Ss,"numberText");function tc(e,t){
let n=a(o=>new RegExp(`(^| )(${o.source})$`).test(e),"follows"),r=t;return n(/date|CloseBooks/)?Ht(r):
n(/kind/)?me(r,Tn,`one of ${Tn}`):n(/status/)?me(r,kn,`one of ${kn}`):n(/floor|ceiling|batch|SetQuota \?/)&&
t==="none"?t:n(/floor|ceiling|batch|version|since|(SetQuota|debit|credit) \?/)?Ss(t):n(/(floor|ceiling|(debit|credit) \?) [^a-z ]+|expect \?/)?
me(r,$r,"a currency such as USD"):n(/SetQuota \? [^ ]+/)?me(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):Fe(
r)}a(tc,"fieldText");function nc(e){return e===null?"none":typeof e=="boolean"?String(e):e instanceof
Uint8Array?`0h${M(e)}`:e instanceof Date?`@${e.toISOString()}`:typeof e!="string"?Ss(e):(Fe(e),`"${e.
replace(/["\\\n#]/g,t=>ec[t]??`\\${t}`)}"`)}a(nc,"programText");var $s=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,rc=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
oc={n:`
`,r:"\r",t:"	"},tt=a(e=>e.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(t,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):oc[r]??r),"unquote");function Is(e){let t=e.match($s)??[];return t[0]==="Group"&&t.slice(
0,t.indexOf("{")).includes("key")}a(Is,"hasIdempotencyKey");function _s(e){let[,t,n=e]=rc.exec(e)??[];
return t?tt(t):n}a(_s,"withoutIdempotencyKey");function Ns(e,t,n){let r=e.matchAll($s),o=a(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:c,end:f},u]=[sc(i,o,n),t[s++]];if(!u)return!1;let d=c.postings&&u.postings.map(
l=>({...l,amount:De(l.amount)}));if(ie({...u,postings:d})!==ie(c))return!1;if(f==="run")return!0}return s===
t.length}a(Ns,"journalMatches");function Hs(e,t){let n={...e[0],memo:void 0,postings:void 0};return e.
length===1&&ie(n)===ie({date:t})}a(Hs,"isPlainEntry");function sc(e,t,n){let r={date:n},o=Object.create(
null),s=[];e==="Reverse"&&(r.reverses=tt(t()));let i=t();for(;!["",";","}","run"].includes(i);i=t())
if(i==="date"&&(r.date=t()),i==="ref"&&(r.reference=tt(t())),i==="memo"&&(r.memo=tt(t())||void 0),i===
"tag"&&(o[tt(t())]=tt(t()),r.tags=o),i==="debit"||i==="credit"){let[c,f,u]=[tt(t()),De(t()),t()];s.push(
{account:c,side:i,amount:f,currency:u}),r.postings=s}return{expected:r,end:i}}a(sc,"expectedEntry");async function*Cs(e,t,n,r){let o=Number(n),s=`follow=1&payload=1${r?"&journal=all":""}`;for(let i=o===
1?t:void 0;;await Rn(1e3))try{let c=await e.open(`/v1/entries?from=${o}&${s}`);if(r&&c.headers.get("\
Juno-Journal")!=="all")throw await c.body.cancel(),new W("the gateway has postings of journal comman\
ds only: upgrade it");for await(let f of cc(c.body)){let u=Us(o,()=>ic(JSON.parse(f),o,i)),l=u.payload===
void 0&&u.type==="command"?(await ze(e,t,o)).r:void 0;Us(o,()=>ac(u,r,l?.entry.payload)),[i,o]=[u.hash,
o+1],yield u}}catch(c){if(!(c instanceof TypeError||c instanceof Te))throw c}}a(Cs,"followLog");function Us(e,t){
try{return t()}catch(n){throw n instanceof W?n:new W(`entry ${e} is malformed: ${n}`)}}a(Us,"refuseM\
alformed");function ic(e,t,n=e.prev_hash){h(e.index===t,`entry ${t} was left out`);let r=(e.prev_hash??
(t===1&&n))===n;h(r,`entry ${t} does not follow the one before it`),_(n,32),_(e.payload_hash,32);let[
o,s]=e.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.parse(e.time))],f={term:i,time:c,type:$e.
indexOf(e.type),payloadHash:e.payload_hash},u=e.term===Xe(i)&&e.time===Ae(c),d=e.hash===X(n,BigInt(t),
f);return h(u&&d,`entry ${t} was altered`),e}a(ic,"checkLink");function ac(e,t,n){let r=`the content\
 of entry ${e.index} was altered`,o=e.payload===void 0?n:_(e.payload);if(h(!o||L("",o)===e.payload_hash,
r),e.type==="key"&&delete e.command,e.type!=="command")return h(!e.command&&!e.journal,r);let[s,i]=[
k(o,de),e.command];if(h(i.key===s.key&&BigInt(i.request)===s.request,r),(i.text??"")!==s.text&&(h(s.
language===3&&Is(s.text),r),i.text=_s(s.text)),!e.journal)return;let c=e.time.slice(0,10),f=s.language===
3?Ns(s.text,e.journal,c):t&&Hs(e.journal,c);h(f&&i.status==="applied",r)}a(ac,"checkContent");async function*cc(e){
let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await t.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}a(cc,"lines");function fc(e){return e===null?{type:"null"}:typeof e=="object"?e:typeof e!="number"?{type:typeof e==
"boolean"?"boolean":"text",value:String(e)}:{type:Number.isInteger(e)&&Math.abs(e)<2**63?"integer":"\
amount",value:`${e}`}}a(fc,"typed");function Ms(e){let[,t,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(e.replaceAll(",",""))??[];if(t)return[BigInt(t+n),BigInt(r)*10n**BigInt(n.length)]}a(Ms,"ratio");
function uc(e,t){if(e.type==="null"||e.type==="any")return t.type==="null";let[n,r]=[e.value,t.value];
if(e.type!==t.type||n===void 0||r===void 0)return!1;if(e.type==="real")return Number(n)===Number(r);
if(e.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(e.type))return n===
r;let[o,s]=[Ms(n),Ms(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(uc,"sameArgument");async function Ps(e,t,n,r){
if(Ur.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await(await e.send("/v1/query/receipt",n)).text(),s=Mt(o,t),i=a(g=>g.replace(/^[ \t\r\n]+/,
""),"trimmed");h(i(s.sql)===i(n.sql),"the receipt is of another statement");let{dialect:c="juno",timezone:f="",
scope:u,...d}=s.settings;h(r||!u,"the receipt is limited to some accounts; pass limited: true to acc\
ept that");let l=c===(n.dialect||"juno")&&f===(n.timezone??"");h(l&&!Object.keys(d).length,"the rece\
ipt has other settings"),h(!n.at||s.at===BigInt(n.at),`the receipt was asked at entry ${s.at}`);let p=JSON.
parse(JSON.stringify(n.args)).map(fc),y=p.length===s.args.length&&s.args.every((g,m)=>g.name===void 0&&
uc(p[m],g));return h(y,"the receipt has other arguments"),o}a(Ps,"fetchQueryReceipt");var js=8,hc=64,dc=256n,lc=2048n,pc=1024,zr=class e{constructor(t,n,r,o){this.url=t;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;outcomes=[];static async open(t,n={}){
let r=new On(t,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=k(An(o),be).ledger;h((n.ledger??s)===
s,`${t} serves ledger ${s}`);let i=new e(t,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(t){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=t&&(this.next=
r+1n+jt()%dc)}sign(t,n=Xo(t),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=P(pe(this.next++),pe(r||Rs()),V(n,1)),i=P(V(256,2),_(o.id),s,Ee(
q(t)));return P(i,Ko(o,se,this.hash,i))}async submit(t,n=js){let r=a(i=>new dt(t,i),"unknown"),o=a(()=>Ts(
this.gateway,this.hash,t),"taken"),s=await qr(()=>As(this.gateway,t,o),n,r);return this.outcomes.push(
{...s})>pc&&this.outcomes.shift(),s}async send(t,n){for(let r=1;;r++){let o=r===1?lc:0n;this.key&&await this.
skipUsedNumbers(o).catch(()=>{});try{return await this.submit(this.sign(t),n)}catch(s){if(!(s instanceof
je||s instanceof qe&&Qo(t))||r===hc)throw s}}}write({text:t,method:n,path:r,body:o},s){if(s!==void 0&&
me(s,"[!-~]{1,200}","an idempotency key: 1 to 200 visible ASCII characters"),this.key)return this.send(
s?os(t,s):t);let c=s??`${jt().toString(16)}-${jt().toString(16)}`;return qr(()=>this.gateway.ask(r,o,
n,c),js,a(u=>new dt(new Uint8Array,u,c),"unknown"))}async post(t,n={}){return this.write($n(t,n),n.idempotencyKey)}async postAll(t,n={}){
Sn(n,[]);let r=await this.write(hs(t,!!this.key),n.idempotencyKey);return this.key?ds(r,t.length):r}async call(t,...n){
let r=typeof t=="string"?{text:t}:t;Sn(r,["text"]);let o=ks(r.text,n),s={text:o,method:"POST",path:"\
/v1/commands",body:{text:o}};return this.write(s,r.idempotencyKey)}async reverse(t,n={}){return this.
write(as(t,n),n.idempotencyKey)}async openAccount(t,n={}){return this.write(cs(t,n),n.idempotencyKey)}async setAccount(t,n){
return this.write(fs(t,n),n.idempotencyKey)}get(t,n){let o=Object.entries(n).filter(([,s])=>s!==void 0).
map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.gateway.ask(`${t}?${o.join("&")}`)}async balances(t,n={}){
if(t==="")throw new RangeError("account is empty");let r=n.date===void 0?void 0:Ht(n.date),o=[];for(let s=n.
at,i;;){let c=await this.get("/v1/balances",{account:t,date:r,at:s,after:i});if(o.push(...c.balances),
c.next===null)return o;[s,i]=[c.index,c.next]}}async lookup(t,{client:n,at:r}={}){let{entries:o}=await this.
get("/v1/journal",{reference:t,client:n,at:r});return o.map(es)}async query(t,...n){return this.gateway.
query(t,n)}async queryReceipt(t,...n){let r=typeof t!="string"&&t.limited===!0;return Ps(this.gateway,
this.hash,Sr(t,n),r)}async receipt(t){let{text:n,r}=await ze(this.gateway,this.hash,t);for(let o of this.
outcomes.filter(s=>Number(s.index)===Number(t)))await Dr(this.gateway,this.hash,r,o);return n}async prove(t,n=[],r){
if(!t.command)throw new RangeError("the gateway signed this command: verify its receipt instead");let{
text:o,r:s}=await ze(this.gateway,this.hash,t.index);await Dr(this.gateway,this.hash,s,t);let i=et(o,
this.hash,n,r);if(!s.result)throw new Le("the receipt holds no result",i);return i}follow(t=1,{journal:n}={}){
if(n!==void 0&&n!=="all")throw new TypeError('journal: want "all"');return Cs(this.gateway,this.hash,
t,n==="all")}async proveEntry(t,n=[],r){let{text:o,r:s}=await ze(this.gateway,this.hash,t.index),i=X(
s.before,s.entry.index,s.entry)===t.hash;return h(i,`entry ${t.index} of the feed is not the ledger'\
s`),et(o,this.hash,n,r)}};export{zr as Ledger,qe as NumberTooOld,je as NumberUsed,Be as Problem,W as Refused,Te as Unavailable,
dt as Unknown,Le as UnprovenResult,ma as credit,ga as debit,pn as formats,sn as goodSignature,Cr as isQueryReceipt,
kr as languageOf,Yi as readKey,et as verify,ea as verifyExport,Mt as verifyQuery,it as visible,k as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
