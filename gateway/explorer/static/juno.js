// Built of src by: npm run build
var Mr=Object.defineProperty;var c=(e,t)=>Mr(e,"name",{value:t,configurable:!0});var ks=(e,t)=>{for(var n in t)Mr(e,n,{get:t[n],enumerable:!0})};var Ss=c(e=>e/2**32|0,"fromNumH"),$s=c(e=>e>>>0,"fromNumL");function qr(e,t,n,r){let o=Ss(n),s=$s(n);
e.setUint32(t,r?s:o,r),e.setUint32(t+4,r?o:s,r)}c(qr,"setU64FromNum");function qt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}c(qt,"isBytes");var Pt=c(e=>e?`"${e}" `:"","at\
itle");function ke(e,t=""){if(typeof e!="number")throw new TypeError(Pt(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(Pt(t)+"expected integer >= 0, got "+e);return e}
c(ke,"anumber");function jr(e,t=""){if(typeof e!="boolean")throw new TypeError(Pt(t)+"expected boolean, got type="+typeof e);
return e}c(jr,"abool");function be(e,t,n=""){if(qt(e)&&(t===void 0||e.length===t))return e;t!==void 0&&
ke(t,"length");let r=qt(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,
i=Pt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}c(be,"abytes");function _n(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}c(_n,"aexists");function Fr(e,t){be(e,void 0,"output");let n=t.outputLen;
if(!(e.length>=n))throw new RangeError('"output" expected length >= '+n)}c(Fr,"aoutput");function jt(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}c(jt,"clean");function Nn(e){return new DataView(
e.buffer,e.byteOffset,e.byteLength)}c(Nn,"createView");var Dr=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Is=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function P(e){if(be(e),Dr)return e.toHex();
let t=[],n="";for(let r of e)t.push(Is[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}c(P,"bytesToHex");function Pr(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}
c(Pr,"asciiToBase16");function _e(e){if(typeof e!="string")throw new TypeError("hex string expected,\
 got "+typeof e);if(Dr)try{return Uint8Array.fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let t=e.length,n=t/2;if(t%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+t);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Pr(e.charCodeAt(s)),a=Pr(
e.charCodeAt(s+1));if(i===void 0||a===void 0){let f=e[s]+e[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+f+'" at index '+s)}r[o]=i*16+a}return r}c(_e,"hexToBytes");function M(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];be(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}c(M,"concatBytes");function Hn(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,a=Object.
prototype.hasOwnProperty,f=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(c((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||f.call(d)!=="Uint8Array"||a.call(d,"le\
ngth")||a.call(d,"buffer")||a.call(d,"byteOffset")||a.call(d,"byteLength")||d.length>t?e(d,l):n(d,d.
length),"oneShot"),e))}c(Hn,"_wrapShortHash");function _s(e,t,n){let r=t(void 0);return e.outputLen=
r.outputLen,e.blockLen=r.blockLen,e.canXOF=r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(
e)}c(_s,"_initHasher");function Un(e,t){return _s(c((r,o)=>{let s=e(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),e,t)}c(Un,"_createHasher");function Lr(e=32){ke(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}c(Lr,"rando\
mBytes");var Cn=c(e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),"oidNist");var dt=class{static{c(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
ke(t,"blockLen"),ke(n,"outputLen"),ke(r,"padOffset"),jr(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=Nn(this.buffer)}update(t){_n(this),be(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let a=0;a<s;){let f=Math.min(o-this.pos,
s-a);if(f===o){if(s-a<2*o&&t.byteLength-a>=o){r.set(s===o?t:t.subarray(a,a+o)),this.process(n,0),r.fill(
0),a+=o,i=!0;continue}let u=Nn(t);for(;o<=s-a;a+=o)this.process(u,a);i=!0;continue}r.set(a===0&&f===
s?t:t.subarray(a,a+f),this.pos),this.pos+=f,a+=f,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){_n(this),Fr(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),qr(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let a=this.outputLen,f=a/
4,u=this.get();if(a%4||f>u.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<f;d++,l+=4){
let p=u[d];s?(t[l]=p,t[l+1]=p>>>8,t[l+2]=p>>>16,t[l+3]=p>>>24):(t[l]=p>>>24,t[l+1]=p>>>16,t[l+2]=p>>>
8,t[l+3]=p)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Mn(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let a=t(o)%1*4294967296|0;e[s++]=
a,r=(r<<5)-r+a|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}c(Mn,"_primeRoots");var qn=Mn(
new Uint32Array(8),Math.sqrt,-1516613119);var Pn=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var zr=Mn(new Int32Array(64),Math.cbrt,-366505483),Ft=new Int32Array(new ArrayBuffer(64)),jn=!1;function Kr(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}c(Kr,"setBig32");var Ns=new Int32Array(8);function Zr(e,t){
let n=e[0],r=e[1],o=e[2],s=e[3],i=e[4],a=e[5],f=e[6],u=e[7],d=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
g=t[y];if(p>=16){let A=t[y+1&15],x=t[y+14&15];g=(g+((A>>>7|A<<25)^(A>>>18|A<<14)^A>>>3)|0)+(t[y+9&15]+
((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,t[y]=g}d=((u+zr[p]|0)+g|0)+(f^i&(a^f))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
u=f,f=a,a=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let m=p+1&15,b=t[m];if(p>=16){let A=t[m+1&15],x=t[m+14&15];b=
(b+((A>>>7|A<<25)^(A>>>18|A<<14)^A>>>3)|0)+(t[m+9&15]+((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,t[m]=
b}d=((u+zr[p+1]|0)+b|0)+(f^i&(a^f))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,u=f,f=a,a=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}e[0]=n+e[0]|
0,e[1]=r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=a+e[5]|0,e[6]=f+e[6]|0,e[7]=u+e[7]|0}
c(Zr,"sha256Compress");function Hs(e,t,n,r,o,s){s.set(n);for(let a=0;;a+=64){let f=Math.min(64,Math.
max(0,t-a)),u=0;for(;u+4<=f;u+=4){let y=a+u;o[u>>>2]=e[y]<<24|e[y+1]<<16|e[y+2]<<8|e[y+3]}for(let y=u>>>
2;y<16;y++)o[y]=0;let d=0,l=24;for(;u<f;u++,l-=8)d|=e[a+u]<<l;t>=a&&f<64&&(o[u>>>2]=d|128<<l);let p=t-
a<56;if(p&&(o[15]=t*8),Zr(s,o),p)break}let i=new Uint8Array(r);for(let a=0;a<r;a+=4)Kr(i,a,s[a>>>2]);
return i}c(Hs,"sha256OneShotCore");function Us(e,t,n,r){let o=!jn,s=o?Ft:new Int32Array(16),i=o?Ns:new Int32Array(
8);o&&(jn=!0);try{return Hs(e,t,n,r,s,i)}finally{for(let a=0;a<16;a++)s[a]=0;for(let a=0;a<8;a++)i[a]=
0;o&&(jn=!1)}}c(Us,"sha256HashOneShot");function Cs(e,t){let n=e.outputLen;return Hn(e,119,(r,o)=>Us(
r,o,t,n))}c(Cs,"sha256Wrap");var Dn=class extends dt{static{c(this,"SHA2_32B")}S;constructor(t,n){super(
64,t,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=4)Ft[r]=t.getInt32(
n,!1);Zr(this.S,Ft)}roundClean(){for(let t=0;t<16;t++)Ft[t]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let t=0;t<8;t++)this.S[t]=0}},Ln=class extends Dn{static{c(this,"_SHA256")}constructor(){
super(32,qn)}};var Gr=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let a=2;for(;s%a;)a++;if(a<s)continue;let f=t(s)<<t(192),u=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),d;
do d=u,u=(n*d+f/(d*d))/r;while(u<d);e[i++]=Number(d/o),e[i++]=Number(d%o)}return e})(),Dt=new Uint32Array(
16),Lt=new Uint32Array(16),Ms=new Int32Array(16),Fn=!1;function Yr(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,a=e[4]|0,f=e[5]|0,u=e[6]|0,d=e[7]|0,l=e[8]|0,p=e[9]|0,y=e[10]|0,g=e[11]|0,m=e[12]|0,b=e[13]|
0,A=e[14]|0,x=e[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let R=t[E+1&15],T=n[E+1&15],N=t[E+14&
15],C=n[E+14&15],J=R>>>1^T<<31^R>>>8^T<<24^R>>>7,te=R<<31^T>>>1^R<<24^T>>>8^R<<25^T>>>7,re=N>>>19^C<<
13^N<<3^C>>>29^N>>>6,ce=N<<13^C>>>19^N>>>29^C<<3^N<<26^C>>>6,fe=n[E+9&15]+n[E]+(te>>>0)+(ce>>>0);t[E]=
t[E+9&15]+t[E]+J+re+(fe/2**32|0),n[E]=fe}let w=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,$=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,U=(x>>>0)+Gr[2*O+1]+n[E]+((b^p&(g^b))>>>0)+($>>>0),q=A+Gr[2*O]+t[E]+(m^l&(y^
m))+w,H=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,D=r&s^a&(r^s),j=o&
i^f&(o^i);A=m,x=b,m=y,b=g,y=l,g=p;let S=(d>>>0)+U;l=u+q+(S/2**32|0)|0,p=S|0,u=a,d=f,a=s,f=i,s=r,i=o;
let B=U+(I>>>0)+(j>>>0);r=q+H+D+(B/2**32|0)|0,o=B|0}let v=(e[1]>>>0)+(o>>>0);e[0]+=r+(v/2**32|0),e[1]=
v,v=(e[3]>>>0)+(i>>>0),e[2]+=s+(v/2**32|0),e[3]=v,v=(e[5]>>>0)+(f>>>0),e[4]+=a+(v/2**32|0),e[5]=v,v=
(e[7]>>>0)+(d>>>0),e[6]+=u+(v/2**32|0),e[7]=v,v=(e[9]>>>0)+(p>>>0),e[8]+=l+(v/2**32|0),e[9]=v,v=(e[11]>>>
0)+(g>>>0),e[10]+=y+(v/2**32|0),e[11]=v,v=(e[13]>>>0)+(b>>>0),e[12]+=m+(v/2**32|0),e[13]=v,v=(e[15]>>>
0)+(x>>>0),e[14]+=A+(v/2**32|0),e[15]=v}c(Yr,"sha512Compress");function Vr(e,t,n){if(n+4<=t)return e[n]<<
24|e[n+1]<<16|e[n+2]<<8|e[n+3];let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}
c(Vr,"sha512PaddedWord");function qs(e,t,n,r,o,s,i){o.set(n);let a=t<112?128:256;for(let u=0;u<a;u+=
128){for(let d=0;d<16;d++)s[d]=Vr(e,t,u+d*8),i[d]=Vr(e,t,u+d*8+4);u+128===a&&(i[15]=t*8),Yr(o,s,i)}let f=new Uint8Array(
r);for(let u=0;u<r;u+=4)Kr(f,u,o[u>>>2]);return f}c(qs,"sha512OneShotCore");function Ps(e,t,n,r){let o=!Fn,
s=o?Ms:new Int32Array(16),i=o?Dt:new Uint32Array(16),a=o?Lt:new Uint32Array(16);o&&(Fn=!0);try{return qs(
e,t,n,r,s,i,a)}finally{jt(s,i,a),o&&(Fn=!1)}}c(Ps,"sha512HashOneShot");function js(e,t){let n=e.outputLen;
return Hn(e,239,(r,o)=>Ps(r,o,t,n))}c(js,"sha512Wrap");var zn=class extends dt{static{c(this,"SHA2_6\
4B")}S;constructor(t,n){super(128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){
return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,
n+=8)Dt[r]=t.getUint32(n),Lt[r]=t.getUint32(n+4);Yr(this.S,Dt,Lt)}roundClean(){jt(Dt,Lt)}destroy(){this.
destroyed=!0,jt(this.buffer,this.S)}},Gn=class extends zn{static{c(this,"_SHA512")}constructor(){super(
64,Pn)}};var lt=Cs(Un(()=>new Ln,Cn(1)),qn);var Vn=js(Un(()=>new Gn,Cn(3)),Pn);var W=class extends Error{static{c(this,"Refused")}constructor(t,n){super(t&&rt(t),n)}},Fs=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function rt(e){let t=c(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return e.replace(
Fs,n=>n.split("").map(t).join(""))}c(rt,"visible");function h(e,t){if(!e)throw new W(t)}c(h,"want");
function _(e,t){let n=typeof e=="string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/
2)*2===e.length,"bad hexadecimal digits"),_e(e)}c(_,"unhex");var F=c(e=>new TextEncoder().encode(e),
"utf8"),Ds=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function Kn(e){try{return Ds.decode(e)}catch{
throw new W("a text that is not UTF-8")}}c(Kn,"fromUTF8");function L(e,...t){let n=t.map(r=>typeof r==
"string"?_e(r):r);return P(lt(M(F(e),...n)))}c(L,"hash");function K(e,t){return _e(BigInt(e).toString(
16).padStart(2*t,"0"))}c(K,"fixed");function pe(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}c(pe,"uvarint");var ve=c(e=>M(pe(e.length),e),
"sized"),ae=2n**64n-1n,pt=2n**63n-1n,oe=c((e,t)=>e.index===t.index&&e.hash===t.hash,"same"),nt=class{constructor(t){
this.data=t}data;static{c(this,"Reader")}at=0;bytes(t){return h(t<=this.data.length-this.at,`${t} by\
tes wanted at ${this.at}, fewer are left`),this.at+=t,this.data.subarray(this.at-t,this.at)}hex(t){return P(
this.bytes(t))}u64(t=ae){let n=BigInt("0x"+this.hex(8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...t){let n=this.bytes(1)[0];return h(t.includes(n),`${n}\
 at ${this.at}, this program knows ${t}`),n}uvarint(t=ae){let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(n<=t,`${n} a\
t ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(t){
return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return Kn(this.sized(t))}line(){let t=this.
text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with control characters"),t}name(){let t=this.
line();return h(t,"an empty name"),t}position(){return{index:this.u64(),hash:this.hex(32)}}list(t,n){
let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));return r}since(t){return this.data.
subarray(t,this.at)}};function k(e,t){let n=new nt(e),r=t(n);return h(n.at===e.length,`${e.length-n.
at} bytes left over`),r}c(k,"whole");function zt(e){let t=e.map(n=>P(F(n)));return t.every((n,r)=>r===
0||t[r-1]<n)}c(zt,"ascend");var Ls=ArrayBuffer,Z=Uint8Array,Gt=Uint16Array,zs=Int16Array;var Vt=Int32Array,Zn=c(function(e,t,n){if(Z.prototype.slice)return Z.prototype.slice.call(e,t,n);(t==
null||t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new Z(n-t);return r.set(e.subarray(t,n)),
r},"slc"),gt=c(function(e,t,n,r){if(Z.prototype.fill)return Z.prototype.fill.call(e,t,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;++n)e[n]=t;return e},"fill"),Gs=c(function(e,t,n,r){
if(Z.prototype.copyWithin)return Z.prototype.copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]},"cpw");var Vs=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],G=c(function(e,t,n){var r=new Error(t||Vs[e]);
if(r.code=e,Error.captureStackTrace&&Error.captureStackTrace(r,G),!n)throw r;return r},"err"),Wr=c(function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},"rb"),Ks=c(function(e,t){return(e[t]|e[t+1]<<8|e[t+
2]<<16|e[t+3]<<24)>>>0},"b4"),Zs=c(function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){
var r=e[4],o=r>>5&1,s=r>>2&1,i=r&3,a=r>>6;r&8&&G(0);var f=6-o,u=i==3?4:i,d=Wr(e,f,u);f+=u;var l=a?1<<
a:o,p=Wr(e,f,l)+(a==1&&256),y=p;if(!o){var g=1<<10+(e[5]>>3);y=g+(g>>3)*(e[5]&7)}y>2145386496&&G(1);
var m=new Z((t==1?p||y:t?0:y)+12);return m[0]=1,m[4]=4,m[8]=8,{b:f+l,y:0,l:0,d,w:t&&t!=1?t:m.subarray(
12),e:y,o:new Vt(m.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|e[3]<<20)==25481893)return Ks(
e,4)+8;G(0)},"rzfh"),ze=c(function(e){for(var t=0;1<<t<=e;++t);return t-1},"msb"),mt=c(function(e,t,n){
var r=(t<<3)+4,o=(e[t]&15)+5;o>n&&G(3);for(var s=1<<o,i=s,a=-1,f=-1,u=-1,d=s,l=new Ls(512+(s<<2)),p=new zs(
l,0,256),y=new Gt(l,0,256),g=new Gt(l,512,s),m=512+(s<<1),b=new Z(l,m,s),A=new Z(l,m+s);a<255&&i>0;){
var x=ze(i+1),v=r>>3,O=(1<<x+1)-1,E=(e[v]|e[v+1]<<8|e[v+2]<<16)>>(r&7)&O,w=(1<<x)-1,$=O-i-1,U=E&w;if(U<
$?(r+=x,E=U):(r+=x+1,E>w&&(E-=$)),p[++a]=--E,E==-1?(i+=E,b[--d]=a):i-=E,!E)do{var q=r>>3;f=(e[q]|e[q+
1]<<8)>>(r&7)&3,r+=2,a+=f}while(f==3)}(a>255||i)&&G(0);for(var H=0,I=(s>>1)+(s>>3)+3,D=s-1,j=0;j<=a;++j){
var S=p[j];if(S<1){y[j]=-S;continue}for(u=0;u<S;++u){b[H]=j;do H=H+I&D;while(H>=d)}}for(H&&G(0),u=0;u<
s;++u){var B=y[b[u]]++,R=A[u]=o-ze(B);g[u]=(B<<R)-s}return[r+7>>3,{b:o,s:b,n:A,t:g}]},"rfse"),Ys=c(function(e,t){
var n=0,r=-1,o=new Z(292),s=e[t],i=o.subarray(0,256),a=o.subarray(256,268),f=new Gt(o.buffer,268);if(s<
128){var u=mt(e,t+1,6),d=u[0],l=u[1];t+=s;var p=d<<3,y=e[t];y||G(0);for(var g=0,m=0,b=l.b,A=b,x=(++t<<
3)-8+ze(y);x-=b,!(x<p);){var v=x>>3;if(g+=(e[v]|e[v+1]<<8)>>(x&7)&(1<<b)-1,i[++r]=l.s[g],x-=A,x<p)break;
v=x>>3,m+=(e[v]|e[v+1]<<8)>>(x&7)&(1<<A)-1,i[++r]=l.s[m],b=l.n[g],g=l.t[g],A=l.n[m],m=l.t[m]}++r>255&&
G(0)}else{for(r=s-127;n<r;n+=2){var O=e[++t];i[n]=O>>4,i[n+1]=O&15}++t}var E=0;for(n=0;n<r;++n){var w=i[n];
w>11&&G(0),E+=w&&1<<w-1}var $=ze(E)+1,U=1<<$,q=U-E;for(q&q-1&&G(0),i[r++]=ze(q)+1,n=0;n<r;++n){var w=i[n];
++a[i[n]=w&&$+1-w]}var H=new Z(U<<1),I=H.subarray(0,U),D=H.subarray(U);for(f[$]=0,n=$;n>0;--n){var j=f[n];
gt(D,n,j,f[n-1]=j+a[n]*(1<<$-n))}for(f[0]!=U&&G(0),n=0;n<r;++n){var S=i[n];if(S){var B=f[S];gt(I,n,B,
f[S]=B+(1<<$-S))}}return[t,{n:D,b:$,s:I}]},"rhu"),Ws=mt(new Z([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Xs=mt(new Z([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Qs=mt(new Z([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Qr=c(function(e,t){for(var n=e.length,r=new Vt(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},"b2bl"),Yn=new Z(
new Vt([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Js=Qr(Yn,0),Wn=new Z(
new Vt([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),ei=Qr(Wn,3),
yt=c(function(e,t,n){var r=e.length,o=t.length,s=e[r-1],i=(1<<n.b)-1,a=-n.b;s||G(0);for(var f=0,u=n.
b,d=(r<<3)-8+ze(s)-u,l=-1;d>a&&l<o;){var p=d>>3,y=(e[p]|e[p+1]<<8|e[p+2]<<16)>>(d&7);f=(f<<u|y)&i,t[++l]=
n.s[f],d-=u=n.n[f]}(d!=a||l+1!=o)&&G(0)},"dhu"),ti=c(function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<
1,a=s+i;yt(e.subarray(r,r+=e[0]|e[1]<<8),t.subarray(0,s),n),yt(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(
s,i),n),yt(e.subarray(r,r+=e[4]|e[5]<<8),t.subarray(i,a),n),yt(e.subarray(r),t.subarray(a),n)},"dhu4"),
ni=c(function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;t.l=s&1;var a=s>>3|e[o+1]<<5|e[o+2]<<13,f=(o+=3)+a;
if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(gt(n,e[o],t.y,t.y+=a),n):gt(new Z(a),e[o]));if(!(f>e.length)){
if(i==0)return t.b=f,n?(n.set(e.subarray(o,f),t.y),t.y+=a,n):Zn(e,o,f);if(i==2){var u=e[o],d=u&3,l=u>>
2&3,p=u>>4,y=0,g=0;d<2?l&1?p|=e[++o]<<4|(l&2&&e[++o]<<12):p=u>>3:(g=l,l<2?(p|=(e[++o]&63)<<4,y=e[o]>>
6|e[++o]<<2):l==2?(p|=e[++o]<<4|(e[++o]&3)<<12,y=e[o]>>2|e[++o]<<6):(p|=e[++o]<<4|(e[++o]&63)<<12,y=
e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var m=n?n.subarray(t.y,t.y+t.m):new Z(t.m),b=m.length-p;if(d==0)m.
set(e.subarray(o,o+=p),b);else if(d==1)gt(m,e[o++],b);else{var A=t.h;if(d==2){var x=Ys(e,o);y+=o-(o=
x[0]),t.h=A=x[1]}else A||G(0);(g?ti:yt)(e.subarray(o,o+=y),m.subarray(b),A)}var v=e[o++];if(v){v==255?
v=(e[o++]|e[o++]<<8)+32512:v>127&&(v=v-128<<8|e[o++]);var O=e[o++];O&3&&G(0);for(var E=[Xs,Qs,Ws],w=2;w>
-1;--w){var $=O>>(w<<1)+2&3;if($==1){var U=new Z([0,0,e[o++]]);E[w]={s:U.subarray(2,3),n:U.subarray(
0,1),t:new Gt(U.buffer,0,1),b:0}}else $==2?(r=mt(e,o,9-(w&1)),o=r[0],E[w]=r[1]):$==3&&(t.t||G(0),E[w]=
t.t[w])}var q=t.t=E,H=q[0],I=q[1],D=q[2],j=e[f-1];j||G(0);var S=(f<<3)-8+ze(j)-D.b,B=S>>3,R=0,T=(e[B]|
e[B+1]<<8)>>(S&7)&(1<<D.b)-1;B=(S-=I.b)>>3;var N=(e[B]|e[B+1]<<8)>>(S&7)&(1<<I.b)-1;B=(S-=H.b)>>3;var C=(e[B]|
e[B+1]<<8)>>(S&7)&(1<<H.b)-1;for(++v;--v;){var J=D.s[T],te=D.n[T],re=H.s[C],ce=H.n[C],fe=I.s[N],Te=I.
n[N];B=(S-=fe)>>3;var De=1<<fe,ue=De+((e[B]|e[B+1]<<8|e[B+2]<<16|e[B+3]<<24)>>>(S&7)&De-1);B=(S-=Wn[re])>>
3;var Ie=ei[re]+((e[B]|e[B+1]<<8|e[B+2]<<16)>>(S&7)&(1<<Wn[re])-1);B=(S-=Yn[J])>>3;var Le=Js[J]+((e[B]|
e[B+1]<<8|e[B+2]<<16)>>(S&7)&(1<<Yn[J])-1);if(B=(S-=te)>>3,T=D.t[T]+((e[B]|e[B+1]<<8)>>(S&7)&(1<<te)-
1),B=(S-=ce)>>3,C=H.t[C]+((e[B]|e[B+1]<<8)>>(S&7)&(1<<ce)-1),B=(S-=Te)>>3,N=I.t[N]+((e[B]|e[B+1]<<8)>>
(S&7)&(1<<Te)-1),ue>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=ue-=3;else{var Je=ue-(Le!=0);Je?(ue=Je==3?t.
o[0]-1:t.o[Je],Je>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=ue):ue=t.o[0]}for(var w=0;w<Le;++w)m[R+w]=
m[b+w];R+=Le,b+=Le;var et=R-ue;if(et<0){var tt=-et,Ts=t.e+et;tt>Ie&&(tt=Ie);for(var w=0;w<tt;++w)m[R+
w]=t.w[Ts+w];R+=tt,Ie-=tt,et=0}for(var w=0;w<Ie;++w)m[R+w]=m[et+w];R+=Ie}if(R!=b)for(;b<m.length;)m[R++]=
m[b++];else R=m.length;n?t.y+=R:m=Zn(m,0,R)}else if(n){if(t.y+=p,b)for(var w=0;w<p;++w)m[w]=m[b+w]}else
b&&(m=Zn(m,b));return t.b=f,m}G(2)}},"rzb"),Xr=c(function(e,t){if(e.length==1)return e[0];for(var n=new Z(
t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}return n},"cct");var Jr=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return c(e,"Decompress"),
e.prototype.push=function(t,n){if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(
r),this.s-=r}var o=t.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Z(0),!0);return}s<5&&
G(5)}else if(s<18){this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=Xr(this.c,s),this.c=[],
this.l=0),typeof(this.s=Zs(t))=="number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&G(5),this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=Xr(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=t[this.s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&G(
5),this.c.push(t),this.l=s;return}else this.z=0;for(;;){var i=ni(t,this.s);if(i)this.ondata(i,!1),Gs(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&G(5);var a=t.subarray(this.s.b);
this.s.b=0,this.c.push(a),this.l+=a.length;return}if(this.s.l){var f=t.subarray(this.s.b);this.s=this.
s.c*4,this.push(f,n);return}}}else n&&G(5)},e})();var dn={};ks(dn,{CONFIG:()=>xe,TYPES:()=>Se,chainHash:()=>X,readAnswer:()=>pr,readBatchHead:()=>ct,readCertificate:()=>$e,
readChange:()=>Bt,readCommand:()=>de,readEntry:()=>Oe,readGenesis:()=>we,readHeader:()=>Ke,readKeyChange:()=>Tt,
readMembership:()=>fn,readModeChange:()=>lr,readProof:()=>un,readResult:()=>hn});function Zt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}c(Zt,"aarray");var ne=c((e,t,n)=>be(e,t,n),
"abytes"),ot=ke;function Ne(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}c(Ne,"aobject");var eo=c(
(e,t)=>Object.prototype.hasOwnProperty.call(e,t),"hasOwn");function z(e,t){let n=e;if(eo(n,t))return e[t];
if(t in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(eo(r,t)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(t)}" is invalid: expected own property`)}}}
c(z,"_getOwnOption");function Ge(e,t){if(typeof e!="function")throw new TypeError(`"${t}" is invalid\
: expected function, got ${typeof e}`);return e}c(Ge,"afunction");var no=P,Xn=c((...e)=>M(...e),"con\
catBytes"),ro=c(e=>_e(e),"hexToBytes"),xt=qt,Qn=c(e=>Lr(e),"randomBytes"),Kt=BigInt(0),to=BigInt(1),
ri=c(e=>e?`"${e}" `:"","atitle");function ye(e,t=""){if(typeof e!="boolean")throw new TypeError(ri(t)+
"expected boolean, got type="+typeof e);return e}c(ye,"abool");function oi(e){if(typeof e=="bigint"){
if(!He(e))throw new RangeError("positive bigint expected, got "+e)}else ot(e);return e}c(oi,"abignum\
ber");function wt(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expected \
number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(n+
"expected safe integer, got "+e)}}c(wt,"asafenumber");function oo(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?Kt:BigInt("0x"+e)}c(oo,"hexToNumber");function Yt(e){return oo(P(e))}c(Yt,"bytesToNumberBE");function st(e){
return oo(P(Ue(be(e)).reverse()))}c(st,"bytesToNumberLE");function Jn(e,t){if(ke(t),t===0)throw new Error(
"zero output length is invalid");e=oi(e);let n=t*2,r=e.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return _e(r.padStart(n,"0"))}c(Jn,"numberToBytesBE");function so(e,t){return Jn(
e,t).reverse()}c(so,"numberToBytesLE");function Ue(e){return Uint8Array.from(ne(e))}c(Ue,"copyBytes");function He(e){return typeof e=="bigint"&&Kt<=e}c(He,"isPosBig");function er(e,t,n){return He(e)&&He(
t)&&He(n)&&t<=e&&e<n}c(er,"inRange");function tr(e,t,n,r){if(!er(t,n,r))throw new RangeError("expect\
ed valid "+e+": "+n+" <= n < "+r+", got "+t)}c(tr,"aInRange");function nr(e){if(e<Kt)throw new Error(
"expected non-negative bigint, got "+e);return e===Kt?0:e.toString(2).length}c(nr,"bitLen");var io=c(e=>(ot(e,"n"),(to<<BigInt(e))-to),"bitMask");function Ee(e,t={},n={},r="object"){Ne(e,r),Ne(t,"fields"),Ne(n,"optFields");function o(i,a,f){let u=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!f&&a==="function")d=e[i];else try{d=z(e,
i)}catch{throw new TypeError(`${u} is invalid: expected own property`)}if(f&&d===void 0)return;let l=typeof d;
if(l!==a||d===null)throw new TypeError(`${u} is invalid: expected ${a}, got ${l}`)}c(o,"checkField");
let s=c((i,a)=>Object.entries(i).forEach(([f,u])=>o(f,u,a)),"iter");s(t,!1),s(n,!0)}c(Ee,"validateOb\
ject");var ee=BigInt(0),V=BigInt(1),Ve=BigInt(2),fo=BigInt(3),rr=BigInt(4),uo=BigInt(5),si=BigInt(7),ho=BigInt(
8),ii=BigInt(9),ai=BigInt(15),lo=BigInt(16),ci=BigInt("0x10000000000000000");function Q(e,t){if(t<=ee)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=ee?n:t+n}c(Q,"mod");function fi(e,t,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<ee)throw new Error("invalid exponent, negat\
ives unsupported");if(t===ee)return V;if(t===V)return e;let r=e%n;if(r<ee&&(r+=n),t<ci){let a=V;for(;t>
ee;)t&V&&(a=a*r%n),r=r*r%n,t>>=V;return a}let o=[];for(;t>ee;)o.push(Number(t&ai)),t>>=rr;let s=new Array(
16);s[0]=V,s[1]=r;for(let a=2;a<16;a++)s[a]=s[a-1]*r%n;let i=s[o[o.length-1]];for(let a=o.length-2;a>=
0;a--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let f=o[a];f!==0&&(i=i*s[f]%n)}return i}c(fi,"pow");function me(e,t,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(t<ee)throw new Error("pow2: expecte\
d non-negative exponent, got "+t);let r=e;for(;t-- >ee;)r*=r,r%=n;return r}c(me,"pow2");function ao(e,t){
if(e===ee)throw new Error("invert: expected non-zero number");if(t<=V)throw new Error("invert: expec\
ted modulus > 1, got "+t);let n=Q(e,t),r=t,o=ee,s=V;for(;n!==ee;){let a=r/n,f=r-n*a,u=o-s*a;r=n,n=f,
o=s,s=u}if(r!==V)throw new Error("invert: does not exist");return Q(o,t)}c(ao,"invert");function or(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}c(or,"as\
sertIsSquare");function sr(e,t){if((e&V)===ee)throw new Error(t+": expected odd modulus, got "+e)}c(
sr,"aoddModulus");function po(e,t){let n=e,r=(n.ORDER+V)/rr,o=n.pow(t,r);return or(n,o,t),o}c(po,"sq\
rt3mod4");function ui(e,t){let n=e,r=(n.ORDER-uo)/ho,o=n.mul(t,Ve),s=n.pow(o,r),i=n.mul(t,s),a=n.mul(
n.mul(i,Ve),s),f=n.mul(i,n.sub(a,n.ONE));return or(n,f,t),f}c(ui,"sqrt5mod8");function hi(e){let t=Qt(
e),n=yo(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+si)/lo;return((a,f)=>{let u=a,d=u.pow(f,
i),l=u.mul(d,r),p=u.mul(d,o),y=u.mul(d,s),g=u.eql(u.sqr(l),f),m=u.eql(u.sqr(p),f);d=u.cmov(d,l,g),l=
u.cmov(y,p,m);let b=u.eql(u.sqr(l),f),A=u.cmov(d,l,b);return or(u,A,f),A})}c(hi,"sqrt9mod16");function yo(e){
if(e<fo)throw new Error("sqrt is not defined for small field");sr(e,"tonelliShanks");let t=e-V,n=0;for(;t%
Ve===ee;)t/=Ve,n++;let r=Ve,o=Qt(e);for(;bt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return po;let s=o.pow(r,t),i=(t+V)/Ve;return c(function(f,u){
let d=f;if(d.is0(u))return u;if(bt(d,u)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),y=d.pow(u,t),g=d.pow(u,i);for(;!d.eql(y,d.ONE);){if(d.is0(y))throw new Error("Cannot find s\
quare root: probably non-prime P");let m=1,b=d.sqr(y);for(;!d.eql(b,d.ONE);)if(m++,b=d.sqr(b),m===l)
throw new Error("Cannot find square root");let A=V<<BigInt(l-m-1),x=d.pow(p,A);l=m,p=d.sqr(x),y=d.mul(
y,p),g=d.mul(g,x)}return g},"tonelliSlow")}c(yo,"tonelliShanks");function di(e){return sr(e,"Fp.sqrt"),
e%rr===fo?po:e%ho===uo?ui:e%lo===ii?hi(e):yo(e)}c(di,"FpSqrt");var go=c((e,t)=>(Q(e,t)&V)===V,"isNeg\
ativeLE"),li=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function it(e){if(Ne(e,"field"),typeof e.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof e.ORDER);wt(e.BYTES,"BYTES"),wt(e.BITS,"BIT\
S");for(let t of li)Ge(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(e.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);
return e}c(it,"validateField");function Xt(e,t,n=!1){it(e),Zt(t,"nums"),ye(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((a,f,u)=>r.is0(f)?a:(o[u]=a,r.mul(a,f)),r.ONE),i=r.inv(s);return t.reduceRight((a,f,u)=>r.
is0(f)?a:(o[u]=r.mul(a,o[u]),r.mul(a,f)),i),o}c(Xt,"FpInvertBatch");function bt(e,t){it(e);let n=e;sr(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/Ve,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),a=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!a)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}c(bt,"FpLegendre");function pi(e,t){if(t!==void 0&&ot(t),e<=ee)throw new Error("invalid n length: expected positive n, \
got "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=nr(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}c(pi,"nLengt\
h");var co=new WeakMap,Wt=class{static{c(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ee;ONE=V;_lengths;_mod;constructor(t,n={}){
if(t<=V)throw new Error("invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,Ee(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=z(n,"B\
ITS"),s=z(n,"sqrt"),i=z(n,"isLE"),a=z(n,"allowedLengths"),f=z(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),a&&(this._lengths=Object.freeze(a.slice())),typeof f=="boolean"&&(this._mod=f);
let{nBitLength:u,nByteLength:d}=pi(t,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=t,this.BITS=u,this.BYTES=d,Object.freeze(this)}create(t){return Q(t,this.
ORDER)}isValid(t){if(typeof t!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof t);return ee<=t&&t<this.ORDER}is0(t){return t===ee}isValidNot0(t){return!this.is0(t)&&
this.isValid(t)}isOdd(t){return(t&V)===V}neg(t){return Q(-t,this.ORDER)}eql(t,n){return t===n}sqr(t){
return Q(t*t,this.ORDER)}add(t,n){return Q(t+n,this.ORDER)}sub(t,n){return Q(t-n,this.ORDER)}mul(t,n){
return Q(t*n,this.ORDER)}pow(t,n){return fi(t,n,this.ORDER)}div(t,n){return Q(t*ao(n,this.ORDER),this.
ORDER)}sqrN(t){return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){return t*n}inv(t){return ao(
t,this.ORDER)}sqrt(t){let n=co.get(this);return n||co.set(this,n=di(this.ORDER)),n(this,t)}toBytes(t){
return this.isLE?so(t,this.BYTES):Jn(t,this.BYTES)}fromBytes(t,n=!1){ne(t),ye(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:a}=this;if(r){if(t.length<1||!r.includes(t.length)||t.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+t.length);let u=new Uint8Array(o);u.
set(t,s?0:u.length-t.length),t=u}if(t.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+t.length);let f=s?st(t):Yt(t);if(a&&(f=Q(f,i)),!n&&!this.isValid(f))throw new Error("inva\
lid field element: outside of range 0..ORDER");return f}invertBatch(t){return Xt(this,t,!0)}cmov(t,n,r){
return ye(r,"condition"),r?n:t}};function Qt(e,t={}){return Object.freeze(Wt.prototype),new Wt(e,t)}
c(Qt,"Field");var cr=BigInt(0),vt=BigInt(1),yi=BigInt(4),ir=16,mo=128,gi=5,xo=2**31;function Et(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Ge(t.fromAffine,"\
Point.fromAffine"),Ge(t.fromBytes,"Point.fromBytes"),Ge(t.fromHex,"Point.fromHex"),Ne(t.BASE,"Point.\
BASE"),Ne(t.ZERO,"Point.ZERO"),it(t.Fp),it(t.Fn)}c(Et,"validatePointCons");function bo(e,t){Et(e),vo(
t,e);let n=Xt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}c(bo,"normaliz\
eZ");function mi(e,t,n=1){if(ot(e,"windowSize"),e<n||e>t)throw new RangeError("invalid window size, \
expected ["+n+".."+t+"], got W="+e)}c(mi,"validateW");function xi(e,t){let n=e*(4*t+128);if(n>xo)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+xo/2**20+" MiB")}c(xi,"val\
idateTableBytes");function wi(e,t){if(e!==void 0){Ge(e,"randomBytes");try{let n=e(t);if(!xt(n)||n.length!==
t)return}catch{return}return e}}c(wi,"probeRandomBytes");function vo(e,t){Zt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}c(vo,"validateMSMPoints");function bi(e,t,n){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?
t.isValid(r):He(r)&&r<n))throw new Error("invalid scalar at index "+o)})}c(bi,"validateMSMScalars");
var Eo=new WeakMap;function ar(e){return Eo.get(e)||1}c(ar,"getWindowSize");function vi(e,t){let n=e.
double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}c(vi,"oddMultiples");function Ei(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>cr;){let i=0;e&vt&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=vt}return s}c(Ei,"wnafDigits");function Oi(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(
t),a=[];for(let f=0;f<n;f++){let u=Number(e&s);e>>=i,u>o&&(u-=r,e+=vt),a.push(u)}if(e!==cr)throw new Error(
"invalid wnaf");return a}c(Oi,"signedWindowDigits");function Ri(e,t,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let a=n[i][s];if(a){let f=t[i][Math.abs(a)-1>>1];o=o.add(a<0?f.negate():f)}}}return o}c(Ri,"wnafWalk");
var Jt=class{static{c(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
Et(t),this.randomBytes=wi(n,ir),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],a=t;for(let f=0;f<o;f++){let u=a;for(let d=0;d<s;d++)i.push(u),
u=u.add(a);a=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),a=Oi(n,r,o),f=this.ZERO,u=this.BASE;for(let d=0;d<o;d++){let l=a[d],p=d*i,y=Math.
abs(l)-1,g=s[p];for(let b=1;b<i;b++)g=b===y?s[p+b]:g;let m=g.negate();l===0?u=u.add(s[p]):f=f.add(l<
0?m:g)}return{p:f,f:u}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(a=>a.
W===t&&a.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!er(n,vt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=ar(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+mo,s=this.randomBytes(ir);if(!xt(s)||s.length!==ir)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Yt(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=gi,s=1<<o,i=io(o),a=new Array(s);a[0]=this.ZERO;for(let d=1;d<s;d++)a[d]=a[d-1].add(t);let f=Math.
ceil(r/o),u=this.ZERO;for(let d=f-1;d>=0;d--){if(d!==f-1)for(let y=0;y<o;y++)u=u.double();let l=Number(
n>>BigInt(d*o)&i),p=a[0];for(let y=1;y<s;y++)p=y===l?a[y]:p;u=u.add(p)}return{p:u,f:u}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===vt?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!He(n))throw new Error("invalid scalar");let o=ar(t);if(o===1||n>=this.Point.Fn.ORDER)return Ai(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),mi(n,this.bits);let r=Math.ceil((this.bits+mo)/n)+1;xi(r*2**(n-1),this.Point.Fp.
BYTES),Eo.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return ar(t)!==1}};function Ai(e,t,n,r=!1){
if(Et(e),vo(t,e),ye(r,"allowOversized"),bi(n,e.Fn,r?e.Fn.ORDER**yi:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>vi(i,4)),s=n.map(i=>Ei(i,4));return Ri(
e.ZERO,o,s)}c(Ai,"mulAddUnsafe");function wo(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return it(t),t}else return Qt(e,{isLE:n})}c(wo,"createField");function Oo(e,t,n={},r){if(e!=="\
weierstrass"&&e!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);
Ee(n);let o=e==="weierstrass"?"b":"d",s={};for(let f of["p","n","h","Gx","Gy","a",o]){let u=z(t,f);u!==
void 0&&(s[f]=u)}for(let f of["p","n","h"]){let u=s[f];if(!(He(u)&&u!==cr))throw new Error(`CURVE.${f}\
 must be positive bigint`)}let i=wo(s.p,z(n,"Fp"),r),a=wo(s.n,z(n,"Fn"),r);for(let f of["Gx","Gy","a",
o])if(!i.isValid(s[f]))throw new Error(`CURVE.${f} must be valid field element of CURVE.Fp`);return t=
Object.freeze({...t,...s}),{CURVE:t,Fp:i,Fn:a}}c(Oo,"createCurveFields");function Ro(e,t){return c(function(r){
let o=e(r);return{secretKey:o,publicKey:t(o)}},"keygen")}c(Ro,"createKeygen");var en=BigInt(0),Ot=BigInt(1),tn=BigInt(2),Bi=BigInt(4),Ao=BigInt(8);function Ti(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),a=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,a)}c(Ti,"i\
sEdValidXY");function Bo(e,t={}){Ee(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=Oo("edwards",e,n,
z(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:a}=i;if(bt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(bt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Ee(n,{},{uvRatio:"function",randomBytes:"\
function"});let f=z(n,"randomBytes")??Qn,u=z(n,"uvRatio"),d=tn<<BigInt(o.BYTES*8)-Ot;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>Ot)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}c(l,"isOdd");let p=u===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:en}}}:u;if(!Ti(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function g(v,O,E=!1){let w=E?Ot:en;return tr("coordinate "+v,O,w,o.ORDER),O}c(g,"acoord");
function m(v){if(!(v instanceof b))throw new Error("EdwardsPoint expected")}c(m,"aedpoint");class b{static{
c(this,"Point")}static BASE=new b(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new b(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,w,$){this.X=g("x",O),this.Y=g("y",E),this.
Z=g("z",w,!0),this.T=g("t",$),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
b)throw new Error("extended point not allowed");let{x:E,y:w}=O||{};return g("x",E),g("y",w),new b(E,
w,o.ONE,o.mul(E,w))}static fromBytes(O,E=!1){let w=o.BYTES,{a:$,d:U}=i;O=Ue(ne(O,w,"point")),ye(E,"z\
ip215");let q=Ue(O),H=O[w-1];q[w-1]=H&-129;let I=st(q),D=E?d:o.ORDER;tr("point.y",I,en,D);let j=o.sqr(
I),S=o.sub(j,o.ONE),B=o.sub(o.mulN(U,j),$),{isValid:R,value:T}=p(S,B);if(!R)throw new RangeError("ba\
d point: invalid y coordinate");let N=l(T),C=(H&128)!==0;if(!E&&o.is0(T)&&C)throw new RangeError("ba\
d point: x=0 and x_0=1");return C!==N&&(T=o.neg(T)),b.fromAffine({x:T,y:E?o.create(I):I})}static fromHex(O,E=!1){
return b.fromBytes(ro(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return ye(E,"isLazy"),x.setWindowSize(this,O),E||this.multiply(tn),this}assertValidity(){let O=this,
{a:E,d:w}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:$,Y:U,Z:q,T:H}=O,I=o.sqr($),D=o.
sqr(U),j=o.sqr(q),S=o.sqr(j),B=o.mul(I,E),R=o.mul(o.add(B,D),j),T=o.add(S,o.mul(w,o.mul(I,D)));if(!o.
eql(R,T))throw new RangeError("bad point: equation left != right (1)");let N=o.mul($,U),C=o.mul(q,H);
if(!o.eql(N,C))throw new RangeError("bad point: equation left != right (2)")}equals(O){m(O);let{X:E,
Y:w,Z:$}=this,{X:U,Y:q,Z:H}=O,I=o.mul(E,H),D=o.mul(U,$),j=o.mul(w,H),S=o.mul(q,$);return o.eql(I,D)&&
o.eql(j,S)}is0(){return this.equals(b.ZERO)}negate(){return new b(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:w}=this,$=o.sqr(O),U=o.sqr(E),q=o.mul(o.sqr(w),tn),H=y($),I=o.addN(O,
E),D=o.sub(o.subN(o.sqr(I),$),U),j=o.addN(H,U),S=o.subN(j,q),B=o.subN(H,U),R=o.mul(D,S),T=o.mul(j,B),
N=o.mul(D,B),C=o.mul(S,j);return new b(R,T,C,N)}add(O){m(O);let{d:E}=i,{X:w,Y:$,Z:U,T:q}=this,{X:H,Y:I,
Z:D,T:j}=O,S=o.mul(w,H),B=o.mul($,I),R=o.mul(o.mulN(q,E),j),T=o.mul(U,D),N=o.sub(o.subN(o.mulN(o.addN(
w,$),o.addN(H,I)),S),B),C=o.subN(T,R),J=o.addN(T,R),te=o.sub(B,y(S)),re=o.mul(N,C),ce=o.mul(J,te),fe=o.
mul(N,te),Te=o.mul(C,J);return new b(re,ce,Te,fe)}subtract(O){return m(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:w}=x.
mulSecret(this,O,a,A);return A([E,w])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===en?b.ZERO:this.is0()||O===Ot?this:x.mulUnsafe(
this,O,A)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return x.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,w=O;if(w!=null&&typeof w!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof w);let{X:$,Y:U,Z:q}=E,H=E.is0();w==null&&(w=H?o.create(Ao):o.inv(
q));let I=o.mul($,w),D=o.mul(U,w),j=o.mul(q,w);if(H)return{x:o.ZERO,y:o.ONE};if(!o.eql(j,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:D}}clearCofactor(){return a===Ot?this:a===tn?this.double():a===Bi?this.
double().double():a===Ao?this.double().double().double():this.multiplyUnsafe(a)}toBytes(){let{x:O,y:E}=this.
toAffine(),w=o.toBytes(E);return w[w.length-1]|=l(O)?128:0,w}toHex(){return no(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let A=c(v=>bo(b,v),"normalize"),x=new Jt(b,f);return x.
bits>=6&&b.BASE.precompute(6),Object.freeze(b.prototype),Object.freeze(b),b}c(Bo,"edwards");function To(e,t,n={}){if(Et(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;Ee(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=z(o,"prehash"),{BASE:i,Fp:a,Fn:f}=e;if(!f.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let u=r.outputLen,d=2*a.BYTES;if(u!==void 0&&(wt(u,"hash.outputLen"),u!==d))throw new Error(
`hash.outputLen must be ${d}, got ${u}`);let l=z(o,"randomBytes")??Qn,p=z(o,"toMontgomery"),y=z(o,"t\
oMontgomerySecret"),g=z(o,"adjustScalarBytes"),m=g===void 0?R=>R:g,b=z(o,"domain"),A=b===void 0?(R,T,N)=>{
if(ye(N,"phflag"),T.length||N)throw new Error("Contexts/pre-hash are not supported");return R}:b;function x(R){
return f.create(st(R))}c(x,"modN_LE");function v(R){let T=I.secretKey;ne(R,I.secretKey,"secretKey");
let N=ne(r(R),2*T,"hashedSecretKey"),C=m(N.slice(0,T)),J=N.slice(T,2*T),te=x(C);return{head:C,prefix:J,
scalar:te}}c(v,"getPrivateScalar");function O(R){let{head:T,prefix:N,scalar:C}=v(R),J=i.multiply(C),
te=J.toBytes();return{head:T,prefix:N,scalar:C,point:J,pointBytes:te}}c(O,"getExtendedPublicKey");function E(R){
return O(R).pointBytes}c(E,"getPublicKey");function w(R=Uint8Array.of(),...T){let N=Xn(...T);return x(
r(A(N,ne(R,void 0,"context"),!!s)))}c(w,"hashDomainToScalar");function $(R,T,N={}){Ee(N,{},{},"optio\
ns"),R=Ue(ne(R,void 0,"message"));let C=z(N,"context");C!==void 0&&(C=Ue(ne(C,void 0,"context"))),s&&
(R=s(R));let{prefix:J,scalar:te,pointBytes:re}=O(T),ce=w(C,J,R),fe=i.multiply(ce).toBytes(),Te=w(C,fe,
re,R),De=f.create(ce+Te*te);if(!f.isValid(De))throw new Error("sign failed: invalid s");let ue=Xn(fe,
f.toBytes(De));return ne(ue,I.signature,"result")}c($,"sign");let U={zip215:z(o,"zip215")};function q(R,T,N,C=U){
Ee(C);let J=z(C,"context"),te=z(C,"zip215"),re=te===void 0?!!U.zip215:te,ce=I.signature;R=Ue(ne(R,ce,
"signature")),T=ne(T,void 0,"message"),N=Ue(ne(N,I.publicKey,"publicKey")),re!==void 0&&ye(re,"zip21\
5"),A(Uint8Array.of(),J===void 0?Uint8Array.of():ne(J,void 0,"context"),!!s),s&&(T=s(T));let fe=ce/2,
Te=R.subarray(0,fe),De=st(R.subarray(fe,ce)),ue,Ie,Le;try{ue=e.fromBytes(N,re),Ie=e.fromBytes(Te,re),
Le=i.multiplyUnsafe(De)}catch{return!1}if(!re&&ue.isSmallOrder())return!1;let Je=w(J,Te,N,T);return Ie.
add(ue.multiplyUnsafe(Je)).subtract(Le).clearCofactor().is0()}c(q,"verify");let H=a.BYTES,I={secretKey:H,
publicKey:H,signature:2*H,seed:H};function D(R){return R=R===void 0?l(I.seed):R,ne(R,I.seed,"seed")}
c(D,"randomSecretKey");function j(R){return xt(R)&&R.length===I.secretKey}c(j,"isValidSecretKey");function S(R,T){
T!==void 0&&ye(T,"zip215");try{return!!e.fromBytes(R,T===void 0?U.zip215:T)}catch{return!1}}c(S,"isV\
alidPublicKey");let B={getExtendedPublicKey:O,randomSecretKey:D,isValidSecretKey:j,isValidPublicKey:S,
toMontgomery(R){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(e.fromBytes(R))},toMontgomerySecret(R){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(R)}};return Object.freeze(I),Object.freeze(B),Object.freeze(
{keygen:Ro(D,E),getPublicKey:E,sign:$,verify:q,utils:B,Point:e,lengths:I})}c(To,"eddsa");var fr=BigInt(1),ko=BigInt(2);var ki=BigInt(5),Si=BigInt(8),ur=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),$i={p:ur,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Si,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function Ii(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=ur,a=e*e%
s*e%s,f=me(a,ko,s)*a%s,u=me(f,fr,s)*e%s,d=me(u,ki,s)*u%s,l=me(d,t,s)*d%s,p=me(l,n,s)*l%s,y=me(p,r,s)*
p%s,g=me(y,o,s)*y%s,m=me(g,o,s)*y%s,b=me(m,t,s)*d%s;return{pow_p_5_8:me(b,ko,s)*e%s,b2:a}}c(Ii,"ed25\
519_pow_2_252_3");function Io(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}c(Io,"adjustScalarBytes");var So=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function _i(e,t){let n=ur,
r=Q(t*t*t,n),o=Q(r*r*t,n),s=Ii(e*o).pow_p_5_8,i=Q(e*r*s,n),a=Q(t*i*i,n),f=i,u=Q(i*So,n),d=a===e,l=a===
Q(-e,n),p=a===Q(-e*So,n);return d&&(i=f),(l||p)&&(i=u),go(i,n)&&(i=Q(-i,n)),{isValid:d||l,value:i}}c(
_i,"uvRatio");var hr=Bo($i,{uvRatio:_i}),$o=hr.Fp;function Ni(e){let{y:t}=e;return $o.toBytes($o.div(
fr+t,fr-t))}c(Ni,"toMontgomery");function Hi(e){let t=hr.Fp.BYTES;return be(e,t),Io(Vn(e.subarray(0,
t))).slice(0,t)}c(Hi,"toMontgomerySecret");function Ui(e){return To(hr,Vn,Object.assign({adjustScalarBytes:Io,toMontgomery:Ni,toMontgomerySecret:Hi,
zip215:!0},e))}c(Ui,"ed");var Rt=Ui({});var nn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,_o=c(e=>nn?.randomBytes(
e)??crypto.getRandomValues(new Uint8Array(e)),"randomBytes");function rn(e,t,n){if(nn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=nn.createPublicKey({key:o,
format:"jwk"});if(nn.verify(null,t,s,n))return!0}catch{}}return Rt.verify(n,t,_(e,32),{zip215:!0})}c(
rn,"goodSignature");function ge(e){let t=!1;try{t=!Rt.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,
`${e} is no public key, or a weak one`)}c(ge,"checkKey");var Y=c(e=>L("",e).slice(0,16),"keyID"),on="\
0".repeat(16),se=1,sn=2,No=3,Ho=7,an=9,Uo=10,At=11,cn=15;function Co(e,t,n){return M(F("juno1"),K(e,
1),_(t),n)}c(Co,"toBeSigned");function he(e,t,n,r,o,s){let i=rn(e,Co(t,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${Y(e)}`)}c(he,"checkSignature");function Ci(e){let t="this client reads pla\
in key files only";h(!e.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${t}\
: see juno key decrypt`),h(!e.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${t}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(e);h(n,"this is no key fil\
e");let r=_(n[2]),o=P(Rt.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Y(o)}}c(Ci,"readKey");function Mo(e,t,n,r){return Rt.sign(Co(t,n,r),e.secret)}
c(Mo,"sign");var Se=["","term-start","command","batch","config","key","mode","noop"],xe=4;function Ke(e){let[t,n,
r]=[e.u64(),e.u64(pt),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}c(Ke,
"readHeader");function Oe(e){let[t,n,r]=[e.u64(),e.u64(),e.u64(pt)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(
524288)];return h(t,"entry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:L("",s)}}c(Oe,"re\
adEntry");function X(e,t,n){let r=M(K(t,8),K(n.term,8),K(n.time,8),K(n.type,1));return L("juno1/entr\
y",e,r,n.payloadHash)}c(X,"chainHash");function fn(e){let t=e.at;e.byte(1);let n=e.u32(),r=c(x=>({node:x.
u32(),address:x.line(),key:x.hex(32)}),"member"),[o,s]=[e.list(100,r),e.list(1e3,r)],i=e.list(100,x=>({
name:x.name(),key:x.hex(32)})),[a,f]=[Number(e.uvarint(100n)),e.u32()];h(e.uvarint(),"no checkpoints");
let u=[...o,...s,...i].map(x=>x.key),d=new Map(u.map(x=>[Y(x),x])),l=new Map(o.map(x=>[x.node,x.key])),
p=[...o,...s].map(x=>x.node);for(let x of[o,s]){let v=x.every((O,E)=>E===0||x[E-1].node<O.node);h(v,
"nodes that are not in order")}h(zt(i.map(x=>x.name)),"administrators that are not in order"),h(!p.includes(
0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===u.length&&!d.has(on),"a key tha\
t is there twice"),h(a<=i.length,"more approvals wanted than there are administrators"),h(l.has(f),"\
a first leader who does not vote");let y=new Map(i.map(x=>[Y(x.key),x.key])),g=new Map(i.map(x=>[Y(x.
key),x.name])),m=Math.floor((o.length-1)/3),b=Math.ceil((o.length+m+1)/2),A=L("juno1/config",e.since(
t));return{epoch:n,voters:l,admins:y,names:g,keys:d,threshold:a,faulty:m,quorum:b,hash:A}}c(fn,"read\
Membership");function we(e){let t=e.byte(1,2,3),n=t===3?e.at:e.at-1,r=t===3?e.byte(1,2):t;e.u64(pt);
let o=e.bytes(32),s=e.byte(0,1)===1,i=fn(e),a=c(v=>({name:v.name(),role:v.byte(1,2),key:v.hex(32)}),
"client"),f=e.list(1e4,a),u=r===2?e.byte(1,2):0,d=c((v,O)=>String.fromCharCode(...o.subarray(v,O)),"\
tag"),l=u===2&&d(0,11)==="juno1/rules"&&o[11]>=3,p=l?o[11]:0,y=l&&d(12,20)==="/protect";h(!y||i.threshold,
"client protection without administrators"),h(i.epoch===0,"a genesis of a later epoch"),h(new Set(f.
map(v=>v.name)).size===f.length,"a client twice");let g=new Set(f.map(v=>Y(v.key)));h(g.size===f.length&&
!g.has(on),"a client's key that is there twice");for(let v of[...i.keys.values(),...f.map(O=>O.key)])
ge(v);let m=L("juno1/genesis",e.since(n)),b=t===3?e.list(64,Mi):[];h(t!==3||b.length,"a recovered le\
dger without a recovery");let[A,x]=[m,0];for(let{ends:v,predecessor:O,term:E,next:w,at:$}of b)x+=v.length+
1,h(O===A,"a recovery of another ledger"),h(Number(E>>32n)+1===x&&w.epoch===x,"a recovery of another\
 epoch"),A=$.hash;return{ledger:A,open:s,membership:i,clients:f,upgraded:l,rules:p,protects:y,origin:m,
recoveries:b}}c(we,"readGenesis");function Mi(e){let t=c(x=>({before:x.hex(32),entry:Oe(x),certificate:dr(
x)}),"end"),n=e.list(65536,t),[r,o,s]=[e.u64(),e.u64(pt),e.sized(524288)],i=e.byte(0,1)?dr(e):void 0,
[a,f]=[at(e,100),at(e,100)],u=k(s,x=>{x.byte(2);let[v,O]=[x.hex(32),fn(x)];return{previous:v,next:O,
predecessor:x.hex(32),head:x.position()}}),{head:d,next:l}=u;h(d.index<2n**63n-1n,"a recovery after \
too many entries");for(let x of l.keys.values())ge(x);let[p,y]=[d.index+1n,L("",s)],g={index:p,hash:X(
d.hash,p,{term:r,time:o,type:xe,payloadHash:y})},m=c(x=>P(K(x,8)),"u64"),b=`${m(r)}${m(o)}04${y}`,A=`\
010201${m(r)}${m(p)}${g.hash}00${d.hash}${b}00`;return{ends:n,term:r,time:o,certificate:i,approvals:a,
halts:f,...u,at:g,end:A}}c(Mi,"readRecovery");function qi(e){let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),
e.u32(),e.byte(0,1,2,3)],s=o&1?e.position():void 0,i=o&2?e.position():void 0,a=e.position();h(r,"a v\
ote of node 0");let f=e.since(t);return{term:n,node:r,accepted:s,prepared:i,committed:a,body:f,key:e.
hex(8),signature:e.bytes(64)}}c(qi,"readVote");function $e(e){let t=un(e);return h(t.before&&t.first,
"a certificate that does not stand alone"),{...t,before:t.before,first:t.first}}c($e,"readCertificat\
e");function un(e){let t=dr(e);return h(!t.prepare,"no commit certificate"),t}c(un,"readProof");function dr(e){
let t=e.at;e.byte(1);let[n,r]=[e.byte(1,2)===1,e.byte(0,1)],[o,s,i]=[e.u64(),e.position(),e.list(100,
qi)];if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:e.since(t)};let[a,f]=[e.hex(32),Ke(
e)],u=[f,...e.list(65536,Ke)];return{term:o,at:s,votes:i,before:a,first:f,headers:u,prepare:n,bytes:e.
since(t)}}c(dr,"readAny");function at(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));
return h(zt(n.map(r=>r.id)),"approvals that are not in order"),n}c(at,"readApprovals");function Bt(e){
e.byte(1);let[t,n]=[e.hex(32),fn(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:at(e),approvals:at(
e)}}c(Bt,"readChange");function lr(e){let t=e.byte(1,2,3),n=t===2,r=n?e.byte(3,4):0,[o,s]=[!n&&e.byte(
0,1)===1,e.uvarint()],[i,a]=t===3?[!1,o]:[o,void 0];e.text(1024);let f=e.since(0);return{upgrade:n,rules:r,
halted:i,protects:a,nonce:s,body:f,approvals:at(e,100)}}c(lr,"readModeChange");function de(e){e.byte(
1);let[t,n,r,o]=[e.byte(0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(65536)],
a=t===2?e.uvarint():0n,f=t===2?e.list(63,g=>g.hex(8)):[];h(t!==2||a||f.length,"a long form without a\
 reason"),h(zt(f)&&!f.includes(n),"cosigners that are not in order"),h(r,"request 0");let u=e.since(
0),d=t===1?new Uint8Array:e.bytes(64),l=f.map(()=>e.bytes(64)),p=M(u,...l);return{kind:se,...{form:t,
key:n,request:r,expires:o,language:s,text:i,gas:a,cosigners:f},cosigned:u,cosignatures:l,body:p,signature:d}}
c(de,"readCommand");function ct(e){let t=e.byte(1,2)===2,[n,r,o]=[e.hex(8),e.uvarint(),e.uvarint(t?110000n:
4095n)];h(o&&r&&r+o<=ae,"a batch without commands or numbers");let[s,i]=[e.hex(32),e.since(0)];return{
kind:sn,atomic:t,key:n,first:r,count:o,root:s,body:i,signature:e.bytes(64)}}c(ct,"readBatchHead");function Tt(e){
let t=e.byte(1,2),[n,r,o]=[e.byte(1,3,t===1?2:4),e.hex(8),e.uvarint()],s=e.at,[i,a,f]=[e.name(),e.byte(
1,2),e.hex(32)],u=M(F("juno1/request"),e.since(s),K(0,1)),d=e.hex(8),l=M(F("juno1/key-approval"),K(n,
1),e.since(s)),p=e.since(0),y=e.bytes(64),g=t===2?at(e,100):[];h(o,"request 0"),h(/[^0]/.test(f)===(n!==
3),"with or without a new key"),h(y.some(Boolean)===(n!==3),"with or without a proof of possession"),
h(d!==on==(n!==1),"with or without a key that ends");let m=e.since(0);return{kind:Uo,key:r,request:o,
...{action:n,client:i,role:a,fresh:f,ends:d,unsigned:p,possessed:y},...{version:t,requested:u,approved:l,
approvals:g},body:m,signature:e.bytes(64)}}c(Tt,"readKeyChange");function hn(e){let t=e.at,[n,r,o,s]=[
e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(h(e.uvarint(),"a program that cost nothing"),
e.text(128),e.bytes(32));let i=L("juno1/result",e.since(t)),a=e.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).
test(o),`status ${r}, code ${o}`),{code:o,value:s,message:a,hash:i}}c(hn,"readResult");function pr(e){
e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],s=e.position();h(t&&r&&s.index,"an answe\
r of nobody or to nothing");let i=e.since(0),a=hn(e),f={node:t,client:n,request:r,command:o,at:s,result:a},
u=M(i,_(a.hash));return{...f,body:u,key:e.hex(8),signature:e.bytes(64)}}c(pr,"readAnswer");var ln="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",le=c(e=>Number(
e>>32n),"epochOf");function kt(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=le(r.term)+(r.type===xe?1:
0);h(le(t.term)===o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time \
that goes back")})}c(kt,"checkOrder");function pn(e,t,n){let r=[];for(let i of n.headers){let a=n.at.
index+BigInt(r.length);if(a>>64n)break;r.push(X(r.at(-1)??n.before,a,i))}h(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),kt(n.headers);let o=n.first.type===xe&&le(n.first.term)===
le(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(le(n.term)===
t.epoch,`a certificate not of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[a,f]=[`node${i.node}`,
t.voters.get(i.node)],u=f&&!s.includes(i.node)&&i.term===n.term;h(u,`a vote of ${a} that does not co\
unt`),s.push(i.node);let d=c(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.prepared)||n.prepare&&
d(i.accepted),`a vote of ${a} for something else`),h(i.key===Y(f),`a vote under a key that is not th\
at of ${a}`),he(f,No,e,i.body,i.signature,a)}return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum}\
 are a quorum`),s}c(pn,"checkCertificate");function qo(e){return{members:e.membership,begin:{index:0n,
hash:e.origin},time:0n}}c(qo,"firstEpoch");function St(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,a={index:r.index,hash:X(o,r.index,r)};h(r.type===xe&&oe(a,s.at),"an epoch that ends with\
 another entry");let f=r.index>t.begin.index&&r.time>=t.time;h(f,"an epoch that ends too early"),h(r.
index>1n||o===t.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,"an epoch whose end\
 is not committed"),pn(e,i,s);let u=k(r.payload,Bt);return yr(e,i,u),{members:u.next,begin:a,time:r.
time}}c(St,"nextEpoch");function yr(e,t,n){let{next:r,approvals:o,possessed:s,body:i}=n;h(n.previous===
t.hash,"a change of other members"),h(r.epoch===t.epoch+1,"an epoch that is not the next one"),Ce(e,
t,an,i,o);let a=[...r.keys.keys()].filter(f=>!t.keys.has(f));h(a.length===s.length,"not one proof of\
 possession for each new key");for(let{id:f,signature:u}of s){let d=r.keys.get(f);h(d&&a.includes(f),
"a proof of possession of a key that is not new"),ge(d),he(d,cn,e,i,u,"a proof of possession")}}c(yr,
"checkChange");function Ce(e,t,n,r,o){let s=t.threshold>0&&o.length>=t.threshold;h(s,"a change that \
too few approved");for(let{id:i,signature:a}of o){let f=t.admins.get(i);h(f,`an approval by ${i}, wh\
o is no administrator`),he(f,n,e,r,a,"an approval")}}c(Ce,"checkApprovals");function yn(e,t,n){let r=Me(
t,n.term,n.at),o=t[r.members.epoch+1];if(o?.recovery){if(P(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=pn(e,r.members,n),i=!o||n.first.type!==xe||oe(n.at,o.begin);return h(i,"an epoch w\
ith two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}c(
yn,"checkFinal");function Me(e,t,n){let r=le(t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members a\
re not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||oe(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}c(Me,"inForce");function gn(e,t,n,r){
let[o,s]=[e,0];for(;n>1n;t/=2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path \
that is too short"),o=t%2n===0n?L("",o,i):L("",i,o)}return h(s===r.length,"a path that is too long"),
o}c(gn,"merkleRoot");function Re(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}c(Re,"timeText");var Ze=c(e=>`${e>>32n}.${e&0xffffffffn}`,
"termText");function $t(e,t){return e.recoveries.find(r=>le(t)<=le(r.term))?.predecessor??e.ledger}c($t,"idOf");
function Ye(e,t=[]){let n=[qo(e)],r=c(s=>X(s.before,s.entry.index,s.entry)+P(s.certificate.bytes),"n\
ame"),o=[];for(let s of e.recoveries){for(let{before:i,entry:a,certificate:f}of s.ends){h(f.before&&
f.first,"a certificate that does not stand alone");let u={before:i,entry:a,certificate:{...f,before:f.
before,first:f.first}};n.push(St(s.predecessor,n.at(-1),u)),o.push(r(u))}n.push(Pi(n,s)),o.push(s.at.
hash+s.end)}return t.forEach((s,i)=>{i>=o.length?n.push(St(e.ledger,n.at(-1),s)):h(r(s)===o[i],"an e\
nd of an epoch that is not the genesis's")}),n}c(Ye,"proveEpochs");function Pi(e,t){let[{members:n,begin:r,
time:o},s]=[e.at(-1),t.certificate],[i,a,f]=[r,BigInt(n.epoch)<<32n,o];if(s){let{before:y,first:g}=s;
h(y&&g,"a certificate that does not stand alone"),Me(e,s.term,s.at),pn(t.predecessor,n,{...s,before:y,
first:g}),i=g.type===xe?{index:s.at.index-1n,hash:y}:s.at,[a,f]=[s.term,g.time>f?g.time:f]}h(oe(t.head,
i),"a recovery after another entry than the certified one"),h(t.term===a&&t.time>=f,"a recovery of a\
nother term, or before its head"),h(t.previous===n.hash,"a recovery of other members"),Ce(t.predecessor,
n,an,_("02"+t.at.hash),t.approvals);let u=M(_("0101"),pe(ae),ve(F(`superseded by ledger ${t.at.hash}`)));
Ce(t.predecessor,n,At,u,t.halts);let d=i.index;if(s?.prepare){let y=s.votes.map(m=>m.committed.index).
sort((m,b)=>m>b?-1:+(m<b)),g=y[n.faulty]>r.index?y[n.faulty]:r.index;g<d&&(d=g)}let l=[...n.names].filter(
([y])=>t.approvals.some(g=>g.id===y)),p={...t,committed:d,names:l.map(([,y])=>y)};return{members:t.next,
begin:t.at,time:t.time,recovery:p}}c(Pi,"recoveredEpoch");var Po=c(e=>e.flatMap(t=>t.recovery??[]),"\
recoveriesOf");function mn(e){let t=Po(e).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor}\
 after entry ${r.head.index}/${r.head.hash}, by a recovery dated ${Re(r.time)} that these administra\
tors of epoch ${le(r.term)} approved: ${rt(r.names.join(", "))}`);return t.length?[...t,"not proven:\
 that a recovery lost no entries, or that no other ledger continues the same one"]:[]}c(mn,"recovery\
Sentences");function xn(e,t,n){let r=t&&k(t,we),o=[void 0,e.ledger,r?.ledger].includes(n);return h(o,
`it is of ledger ${e.ledger}`),r}c(xn,"readSuccessor");function wn(e,t,n){if(!t)return mn(e.epochs);
let r=Ye(t);if(t.ledger!==e.ledger){let s=Po(r).find(f=>f.predecessor===e.ledger);h(s,`it is of ledg\
er ${e.ledger}, which the successor does not continue`);let a=e.epochs.slice(0,le(s.term)+1).every((f,u)=>oe(
f.begin,r[u].begin));h(a,"two histories: an epoch with two ends"),ji(e,s)}let o=[`proven: entry ${e.
index} is in the history of ledger ${t.ledger}`];return n!==t.ledger&&o.push("not proven: that this \
is the successor you mean; compare its hash"),[...o,...mn(r)]}c(wn,"lineage");function ji(e,t){let n=e.
chain[Number(t.head.index-e.index)];n!==t.head.hash&&(h(e.index<t.head.index&&e.term<=t.term,`lost i\
n the recovery: the receipt proves entry ${e.index} of ledger ${e.ledger}, and ledger ${t.at.hash} d\
oes not have it: that one continues after entry ${t.head.index}/${t.head.hash}`),h(e.index<=t.committed||
!n&&e.committedIn<=t.term,`the genesis does not show whether the entry is inherited: the entries aft\
er ${t.committed} were only prepared when ledger ${e.ledger} was recovered; verify the successor's d\
irectory or export with --known ${e.index}/${e.chain[0]}`))}c(ji,"checkInherited");function Fi(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=zi(Li(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
oe(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",...mn(r.epochs),ln];return t||i.push("not proven: t\
hat this is the ledger you mean; compare its hash"),i}c(Fi,"verifyExport");var Di=1<<29;function Li(e){
let t=[],n=0,r=new Jr(o=>{n+=o.length,h(n<=Di,"more than 512 MiB of contents, which juno verify can \
check"),t.push(o)});try{return r.push(e,!0),M(...t)}catch(o){throw o instanceof W?o:new W(`this expo\
rt is damaged: ${o}`)}}c(Li,"unpack");var[bn,gr,mr,xr,jo]=[1,4,5,6,7];function zi(e,t,n){let r=new nt(
e),o=t?[bn,jo,gr,xr]:[bn,gr,mr,xr],s,i=-1;for(;;){let a=r.at,f=r.byte(1,2,3,4,5,6,7);h(f!==2&&f!==3,
"it begins with a state: only whole ledgers are checked here");let u=new nt(r.bytes(r.u32()));r.bytes(
4);let d=o.indexOf(t&&f===mr?gr:f),l=d>i||d===i&&f!==bn;if(h(u.data.length&&l,`a frame of type ${f} \
in the wrong place`),i=d,f===bn){let p=k(u.data,we);h((n??p.ledger)===p.ledger,`it is of ledger ${p.
ledger}`),s=new br(p);continue}if(h(s,"an export without a genesis"),f===xr){let[p,y,g]=[u.u64(),u.u64(),
u.hex(32)],m=!p&&y===s.tip.index&&u.at===u.data.length;return h(m&&g===L("",e.subarray(0,a)),"an exp\
ort that was changed"),h(r.at===e.length,"something behind the end"),s}if(f===jo)s.end(k(u.data,Gi));else if(f===
mr)s.record(u,t);else for(;u.at<u.data.length;)s.append(Oe(u))}}c(zi,"readFrames");function Gi(e){let[
t,n]=[e.hex(32),Oe(e)];return{before:t,entry:n,certificate:$e(e)}}c(Gi,"readEnd");var wr=2,Fo=4096n,
br=class{constructor(t){this.genesis=t;this.ledger=t.ledger,this.signing=t.origin,this.epochs=Ye(t),
this.tip=this.proven={index:0n,hash:t.origin},this.hashes=[t.origin],this.members=t.membership,this.
upgraded=t.upgraded,this.rules=t.rules,this.protection={on:t.protects,nonce:0n};for(let{name:n,role:r,
key:o}of t.clients)this.keys.set(Y(o),{client:n,role:r,key:o}),this.lines.set(n,[Y(o)])}genesis;static{
c(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(t){let n=Number(t.certificate.
term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(St(this.ledger,this.epochs.at(-1),t));return}let{
index:o}=t.entry,s={index:o,hash:X(t.before,o,t.entry)};h(oe(r.begin,s),`epoch ${n} with two ends`)}record(t,n){
let[r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record \
before its entry"),r===32){let i=k(s,un);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,a]=k(s,l=>(l.byte(1),[l.sized(524288),$e(l)])),
{first:f,before:u}=a,d=f.type===xe&&f.payloadHash===L("",i);h(d&&a.at.index===o,"a record that speak\
s of another entry"),this.end({before:u,certificate:a,entry:{index:o,payload:i,...f}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let a=n.before??this.hashes[i-1],f=n.first??this.headers[i],u=this.headers.slice(i,
Number(o)+1),d=n.first?n.headers:u;yn($t(this.genesis,n.term),this.epochs,{...n,before:a,first:f,headers:d}),
n.at.index>this.proven.index&&(this.proven=n.at)}if(t)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(t){h(t.index===this.
tip.index+1n,`entry ${t.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&kt([n,t]);
let r=this.genesis.recoveries.find(i=>i.at.index===t.index);r?this.recover(t,r):this.judge(t);let{payload:o,
...s}=t;this.headers.push(s),this.tip={index:t.index,hash:X(this.tip.hash,t.index,t)},this.hashes.push(
this.tip.hash)}recover(t,n){h(!this.batch,"a batch that is not complete"),h(X(this.tip.hash,t.index,
t)===n.at.hash,"another entry than the recovery"),[this.signing,this.members]=[n.at.hash,n.next],this.
mode.nonce===ae&&(this.mode={halted:!1,nonce:0n})}judge(t){let n=Se[t.type];if(n==="command")return this.
command(t);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=k(t.payload,ct);h(!this.
mode.halted,"a batch while the ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before\
 rules version 4"),this.check(this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n==="key")
this.changeKey(t);else if(n==="config"){let r=k(t.payload,Bt);yr(this.signing,this.members,r),this.members=
r.next}else if(n==="mode"){let r=k(t.payload,lr);if(r.protects!==void 0){h(this.upgraded,"client pro\
tection before rules version 3"),h(r.nonce>this.protection.nonce,"a change of protection that was th\
ere before"),Ce(this.signing,this.members,At,r.body,r.approvals),this.protection={on:r.protects,nonce:r.
nonce};return}h(r.nonce>this.mode.nonce,"a halt or resume that was there before");let o=this.members;
if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].map(i=>[Y(i),i]));o={...o,admins:s,
threshold:s.size}}Ce(this.signing,o,At,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.
rules=Math.max(this.rules,r.rules)}else h(t.payload.length===(n==="noop"?0:32),`${n} with another pa\
yload`)}command(t){let n=k(t.payload,de);h(!this.mode.halted,"a command while the ledger is halted");
let r=this.signer(n.key,t);if(h(!n.expires||n.expires>=t.index,"a command that came too late"),this.
use(r.client,n.request),h(n.form===1==!!this.batch,"a command in no batch, or in that of others"),!this.
batch)return this.check(r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(
s.length);h(i,"a command that is not the next one of its batch"),h(!o.atomic||t.time===this.headers.
at(-1)?.time,"an atomic batch of two times"),s.push(L("\0",t.payload)),!(s.length<o.count)&&(h(Vi(s)===
o.root,"a batch of other commands than were signed"),this.batch=void 0)}signer(t,n){let r=this.keys.
get(t);return h(r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${t}`),r}check(t,n){he(t.key,
n.kind,this.signing,n.body,n.signature,t.client)}use(t,n){let r=this.requests.get(t)??{highest:0n,used:[]},
o=Number(n%Fo),s=r.highest-n<Fo&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${t} is there twice`),
r.used[o]=n,n>r.highest&&(r.highest=n),this.requests.set(t,r),this.signed++}changeKey(t){let n=k(t.payload,
Tt),r=this.signer(n.key,t);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2\
 before rules version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===
void 0;if(n.action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;h(d&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=t.index),n.action===3)return;let a=Y(n.fresh);ge(n.fresh),
h(!this.keys.has(a),"a new key that is not new");let[f,u]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];he(n.fresh,cn,f,u,n.possessed,"a new key"),this.keys.set(a,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(a):this.lines.set(n.client,[a])}checkAuthority(t,n,r){
let o=n.client===t.client;if(h(!(o&&t.action===4),"a key that its own client replaced"),t.approvals.
length)Ce(this.signing,this.members,t.kind,t.approved,t.approvals);else if(t.action===2)h(o&&n.role===
t.role,"a key that somebody else rotated");else if(!(o&&t.action===3)){h(n.role===wr,"a key that a c\
lient changed for another");let s=t.action===3?r?.role===wr:r||t.role===wr;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Vi(e){for(;e.length>1;){let t=[];for(let n=0;n<
e.length;n+=2){let[r,o]=[e[n],e[n+1]];t.push(o===void 0?r:L("",r,o))}e=t}return e[0]}c(Vi,"rootOf");var We="##CODE",Ki=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Zi=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)([ \t\r\n"{]|$)/,Yi=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function Er(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(We);if(Zi.test(t)&&(!n||Do(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&Do(t,!0))return 2;if(Ki.test(t))return 0;let r=[...t.matchAll(Yi)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}c(Er,"languageOf");var Wi=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect)[ \t\r\n"{(])))/,
Xi=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function Lo(e){let t=Er(e),[n,r]=[e.indexOf(We),e.lastIndexOf(We)];if(n<0)return t;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(e.slice(n+We.length));if(t===1&&!o&&Qi(e.slice(0,n))||(t!==1||r>n)&&Ji(e.slice(r+We.length)))throw new TypeError(
`the text has two readings: ${We} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return t}c(Lo,"onlyLanguageOf");function Qi(e){let t=Wi.exec(e);if(!t)return!1;let{
quoted:n,comment:r,loose:o}=vr(e,t[1]?-1/0:1);return t[1]&&o?!1:n||r&&!vr(e,1/0).closed}c(Qi,"opensC\
ode");function Ji(e){let t=Xi.exec(e);return t!==null&&(!t[1]||vr(e,-1/0).closed)}c(Ji,"isWhole");function vr(e,t){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<e.length;i++){let a=e[i];o?o=a!==`
`:r&&a==="\\"?i++:r?r=a!=='"':a===";"?o=n>=t:a==="("?n++:a===")"?n--:` 	\r
`.includes(a)||([r,s]=[a==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}c(vr,"o\
penAtEnd");function Do(e,t){let[n,r,o]=[0,!1,!1];for(let s=0;s<e.length;s++){let i=e[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(We,s))return!1}}return!r&&n===0}c(Do,"marksAr\
eText");var ea=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]/,zo=c(e=>ea.test(
e)&&Er(e)===3,"isIdempotent");var Ae=class extends Error{static{c(this,"Problem")}status=0;details={}},Be=class extends Ae{static{
c(this,"Unavailable")}},qe=class extends Ae{static{c(this,"NumberUsed")}status=409},Pe=class extends Ae{static{
c(this,"NumberTooOld")}status=409},ft=class extends Error{constructor(n,r,o){let s=o?`repeat the cal\
l with the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command \
may be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
c(this,"Unknown")}},En=c(e=>new Promise(t=>setTimeout(t,e)),"pause"),Go=c(e=>btoa(Array.from(e,t=>String.
fromCharCode(t)).join("")),"toBase64"),On=c(e=>Uint8Array.from(atob(e),t=>t.charCodeAt(0)),"fromBase\
64"),ta=6e4,vn=class{constructor(t,n){this.url=t;this.token=n}url;token;static{c(this,"Gateway")}async open(t,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+t,{headers:o,...n});if(s.ok)return s;throw ra(s.status,
await s.text())}send(t,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(t,
{...s,signal:AbortSignal.timeout(ta)},o)}async ask(t,n,r="POST",o){return(await this.send(t,n,r,o)).
json()}async query(t,n){return(await this.ask("/v1/query",Or(t,n))).rows}};function Or(e,t){let n=t.
map(o=>typeof o=="bigint"?na(o):o),r={...typeof e=="string"?{sql:e}:e,args:n};return delete r.limited,
r}c(Or,"questionBody");var na=c(e=>({type:BigInt.asIntN(64,e)===e?"integer":"amount",value:String(e)}),
"bigArgument");function ra(e,t){let n=[408,429].includes(e)||e>=500?Be:Ae,r=new n(`${e}: ${t}`);r.status=
e;try{r.details={...JSON.parse(t)}}catch{}return r}c(ra,"problemOf");function oa(e,t,n){return{account:e,side:"debit",amount:t,currency:n}}c(oa,"debit");function sa(e,t,n){
return{account:e,side:"credit",amount:t,currency:n}}c(sa,"credit");function Vo(e){let t=e.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...e,tags:e.tags??{},postings:t}}c(Vo,"postedEntry");var Ko=4,ia=100,aa=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function ca(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?Kn(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}c(ca,"decode");function fa(e){h(e.length<=ia,"a number of mor\
e than 100 characters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);h(t,`${e}, which no receipt has`);
let[,n="",r="",o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,a=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(a>=0n&&a<=ae,`${e} is not an integer from\
 0 to 2^64-1`),a}c(fa,"exactInteger");function It(e,t=!1){let n=ca(e);JSON.parse(n);let r=n.matchAll(
aa),o=c(()=>r.next().value[0],"next");function s(i,a){if(i[0]==='"'){let u=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(u),"an unpaired surrogate"),u}if(t&&i==="null")return null;if(i!=="{"&&i!=="[")return fa(i);if(h(
a<Ko,`nested more than ${Ko} levels deep`),i==="["){let u=[];for(;(i=o())!=="]";)u.push(s(i,a+1));return u}
let f=Object.create(null);for(;(i=o())!=="}";){let u=s(i,a);h(!(u in f),`duplicate key ${JSON.stringify(
u.slice(0,40))}`),f[u]=s(o(),a+1)}return f}return c(s,"read"),s(o(),0)}c(It,"parseJSON");function ie(e){
return typeof e=="string"?JSON.stringify(e):typeof e!="object"||e===null?String(e):Array.isArray(e)?
`[${e.map(ie)}]`:`{${Object.keys(e).filter(n=>e[n]!==void 0).sort().map(n=>`${ie(n)}:${ie(e[n])}`)}}`}
c(ie,"canonical");var Zo="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Yo=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Rr(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}c(Rr,"unbase64");function Rn({checkpoint:e,path:t}){h(F(e).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),
h(t.length<=64,"a path that is too long"),t.forEach(u=>_(u,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Rr(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let a=o.map(u=>{let[d,l,...p]=u.split(" ");h(d==="\u2014"&&l&&!Yo.test(l),"a signature of nob\
ody");let y=Rr(p.join(" "));return h(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:P(i),signatures:a,path:t}}c(Rn,"readSeen");function An(e){
let[t,n,...r]=e.split("+"),o=Rr(r.join("+"));h(t&&!Yo.test(t)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=P(o.subarray(1));return ge(s),h(L(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}c(An,"readWitness");function Bn(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let a=gn(L("\0",n.hash),n.index-1n,e.size,e.path);h(a===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];h(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:a,data:f}of e.signatures){let u=r.find(g=>g.name===
a&&g.id===P(f.subarray(0,4)));if(!u||s.has(u.key))continue;let d=BigInt("0x"+P(f.subarray(4,12)).padStart(
1,"0")),l=F(`cosignature/v1
time ${d}
${e.text}`),p=f.length===76&&d<=253402300799n;h(p&&rn(u.key,l,f.subarray(12)),`${a} did not sign tha\
t`);let y=new Date(Number(d)*1e3).toISOString();s.set(u.key,`${a} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(a=>a.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(a=>`proven: ${a}`)}c(Bn,"checkSeen");var Ar=["any","integer","text","amount","real","bytes","boolean","index","time"],ua=Ar.slice(1,6),ha={
any:"text",index:"integer",time:"text"};function Tn(e){return h(Ar.includes(e),"an unknown type"),Uint8Array.
of(Ar.indexOf(e))}c(Tn,"typeByte");function _t(e){return h(typeof e=="string","a text that is not a \
string"),ve(F(e))}c(_t,"textBytes");function da(e){if(!Number.isFinite(e))return String(e);if(e===0)
return Object.is(e,-0)?"-0.0":"0.0";let t=Math.abs(e);return t<1e-4||t>=1e16?e.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(e)?`${e}.0`:String(e)}c(da,"realText");function la(e){let t=new Uint8Array(
8),n=new DataView(t.buffer);return e.startsWith("NaN:")?(t.set(_(e.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(e)),h(e!=="NaN"&&da(Number(e))===e,"a value th\
at is not of type real")),t}c(la,"realBytes");function pa(e,t){if(e==="time"){let r=/^\d{4}-/.test(t)?
Date.parse(t):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===t;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(t)&&BigInt.asIntN(64,BigInt(t))===BigInt(
t);return h(n,`a value that is not of type ${e}`),BigInt(t)}c(pa,"integerOf");function Wo(e){return h(
e==="true"||e==="false","a value that is not of type boolean"),+(e==="true")}c(Wo,"truth");function Br(e,t){
h(typeof t=="string"&&e!=="any","a value that is not a string, or has no type");let n=Tn(e);return e===
"text"||e==="amount"?M(n,_t(t)):e==="bytes"?M(n,ve(_(t))):e==="real"?M(n,la(t)):e==="boolean"?M(n,K(
Wo(t),1)):M(n,K(BigInt.asUintN(64,pa(e,t)),8))}c(Br,"valueBytes");var Tr=c(e=>JSON.stringify(Object.
keys(e).sort()),"fieldsOf");function Xo(e){if(Tr(e)==='["type","value"]')return Br(e.type,e.value);h(
Tr(e)==='["hex","type"]'&&["text","amount"].includes(e.type),"a bad value");let t=_(e.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(t);return h(P(F(n))!==e.hex,"UTF-8 in hexadecimal digits"),M(Tn(e.type),
ve(t))}c(Xo,"typedBytes");function Qo({name:e,...t}){let n=e===void 0||e!==null&&/^[A-Za-z_]\w{0,63}$/.
test(e);h(n,"an argument with a name that no parameter has");let r=t.type==="null"&&Tr(t)==='["type"\
]';return M(_t(e??""),r?Uint8Array.of(0):Xo(t))}c(Qo,"argumentBytes");function Jo(e,t){let n=ha[e]??
e;if(t===null)return Uint8Array.of(0);if(typeof t=="string")return n==="boolean"?Br("integer",String(
Wo(t))):Br(n,t);let o=n==="boolean"&&t.type==="integer"&&/^[01]$/.test(t.value??"")||t.type===n&&t.value!==
void 0;return h(ua.includes(t.type)&&!o,"a cell with a type that it cannot have"),Xo(t)}c(Jo,"cellBy\
tes");var kn="juno query receipt 1",ya=18,ga=1e6,es=["dialect","timezone","quotients","parameters","user",
"database","scope"],kr=/^[ \t\r\n]*set/i,ma="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Sr(e){try{let t=typeof e=="string"?F(e):e;return t.length>32<<20?!1:It(t,!0).format.
startsWith(kn.slice(0,-1))}catch{return!1}}c(Sr,"isQueryReceipt");function xa(e){let t=e.at;e.byte(1);
let n={node:e.u32(),term:e.u64(),asked:e.hex(32),at:e.position()};return h(n.node,"a reading of no n\
ode"),{...n,answer:e.hex(32),body:e.since(t),key:e.hex(8),signature:e.bytes(64)}}c(xa,"readReading");
function wa({sql:e,settings:t,args:n,at:r}){let o=c(([f,u])=>es.includes(f)&&u!=="","known"),s=typeof t==
"object"&&!Array.isArray(t);h(s&&Object.entries(t).every(o),"a bad setting"),h(typeof e=="string"&&!kr.
test(e),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=es.filter(f=>f in t).map(f=>`${f} = '${t[f].replaceAll("'","''")}'`).join(
", "),a=lt.create().update(F("juno1/typed-query"));return a.update(_t(i?`SET STATEMENT ${i} FOR ${e}`:
e)),a.update(pe(0)).update(K(r,8)).update(pe(n.length)),n.forEach(f=>a.update(Qo(f))),P(a.digest())}
c(wa,"questionHash");function ba({columns:e,rows:t}){h(e.length&&t.length*e.length<=ga,"no columns, \
or too many cells");let n=lt.create().update(F("juno1/rows")).update(pe(e.length));return e.forEach(
({name:r,type:o})=>n.update(_t(r)).update(Tn(o))),t.forEach(r=>{h(Array.isArray(r)&&r.length===e.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Jo(e[s].type,o)))}),P(
n.update(Uint8Array.of(0)).update(K(t.length,8)).digest())}c(ba,"rowsHash");function va(e){h(e.format===
kn,`this program knows the format "${kn}"`),h(e.epochs.length<=4096&&e.readings.length<=100,"too man\
y epochs or readings");let{index:t,previous_hash:n}=e.position;h(typeof t=="bigint","an index that i\
s no number");let r=k(_(e.position.header),Ke);return{words:e,genesis:k(_(e.genesis),we),ends:e.epochs.
map(o=>({before:P(_(o.previous_hash,32)),entry:k(_(o.entry),Oe),certificate:k(_(o.certificate),$e)})),
header:r,asked:wa(e.query),at:{index:t,hash:X(P(_(n,32)),t,r)},answer:ba(e),readings:e.readings.map(
o=>k(_(o.bytes),xa)),seen:e.witnessed===void 0?void 0:Rn(e.witnessed)}}c(va,"readParts");function Ea(e){
let t=e.words,{sql:n,settings:r,args:o,at:s}=t.query,{previous_hash:i,header:a}=t.position,[f,u]=[Ze(
e.header.term),Re(e.header.time)];return{format:kn,cluster:e.genesis.ledger,query:{sql:n,settings:r,
args:o,at:s},columns:t.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:t.rows,position:{...e.
at,term:f,time:u,previous_hash:i,header:a},readings:e.readings.map((d,l)=>({node:`node${d.node}`,bytes:t.
readings[l].bytes})),epochs:t.epochs.map(({previous_hash:d,entry:l,certificate:p},y)=>({index:e.ends[y].
entry.index,previous_hash:d,entry:l,certificate:p})),genesis:t.genesis,witnessed:t.witnessed&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}c(Ea,"inWords");function Oa(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=It(e,!0),n=va(t);return h(ie(t)===ie(Ea(n)),"words that are no\
t those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no query receipt: ${t}`)}}c(
Oa,"readQueryReceipt");function Ra(e,t){let n=[];for(let o of e.readings){let[s,i]=[`node${o.node}`,
t.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),h(le(o.term)===
t.epoch,`${s} signed in another epoch`),h(o.key===Y(i),`a signature under a key that is not that of ${s}`),
he(i,ya,e.genesis.ledger,o.body,o.signature,s),h(o.asked===e.asked,`${s} signed another statement, s\
etting, argument or index`),h(oe(o.at,e.at),`${s} signed another position`),h(o.answer===e.answer,`${s}\
 signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${t.faulty+1} voter signatures`;
return h(n.length>t.faulty,`the result has ${r} that it needs`),n}c(Ra,"checkReadings");function Nt(e,t,n=[],r=n.
length,o){let s=Oa(typeof e=="string"?F(e):e),{query:i,columns:a,rows:f,position:u}=s.words,[d,{index:l,
hash:p}]=[s.genesis.ledger,s.at],y=xn(s.genesis,o,t),g=Ye(s.genesis,s.ends);h(l>=i.at,"a position be\
fore the entry that was asked for");let m=l>1n||u.previous_hash===s.genesis.origin;h(m,"a first entr\
y that follows no genesis"),h(s.header.time>=Me(g,s.header.term,s.at).time,"an entry older than its \
epoch");let[b,A]=[g.at(-1).members,Re(s.header.time)],x=Ra(s,b),v=Bn(s.seen,d,s.at,n.map(An),r),O={ledger:d,
epochs:g,index:l,term:s.header.term,chain:[p],committedIn:ae},E=[`proven: that is the result at entr\
y ${l} of ${A} in ledger ${d}`,`because ${x.length} of the ${b.voters.size} voters of epoch ${b.epoch}\
 signed that, and it takes ${b.faulty+1}: ${x.join(", ")}`,`proven: the chain hash of entry ${l} is ${p}`,
...v.map(w=>`${w}; witnesses check the entry, and not the rows`),...wn(O,y,t),`assumed: at most ${b.
faulty} of those ${b.voters.size} voters lie`,ma,"not proven: that later entries have not changed th\
e result"];return t||E.push("not proven: that this is the ledger you mean; compare its hash"),{ledger:d,
...i,index:l,hash:p,time:A,columns:a,rows:f,proven:E}}c(Nt,"verifyQuery");function ts(e){let t=c(r=>rt(
ie(r)),"json"),n={dialect:"juno",timezone:"UTC",...e.settings};return[`proven: the statement ${t(e.sql)}`,
`with settings ${t(n)} and arguments ${t(e.args)}`,`has the columns ${t(e.columns)}`,`and exactly ${e.
rows.length} ${e.rows.length===1?"row":"rows"}:`,...e.rows.map(r=>`    ${t(r)}`),...e.proven]}c(ts,"\
querySentences");var je=class extends W{static{c(this,"UnprovenResult")}proven;constructor(t,n){super(t),this.proven=
n}};function Aa(e){let{status:t,code:n,value:r,message:o}=e,s=M(K(["ok","refused"].indexOf(t)+1,1),Sn(
n),Sn(r)),i={status:t,code:n,value:r,message:o},a=BigInt(e.gas??0);return a&&(h(a>0n&&a<=ae,"gas tha\
t is no number"),i={...i,gas:a,at:e.at||void 0,effects:e.effects},s=M(s,pe(a),Sn(e.at??""),_(e.effects,
32))),s=M(K(a?2:1,1),s,Sn(o)),{...k(s,hn),status:t,words:i}}c(Aa,"readClaimed");function Sn(e){return h(
typeof e=="string","a field of the result that is not a string"),ve(F(e))}c(Sn,"text");function Ba(e,t){
switch(Se[e]){case"command":return k(t,de);case"batch":return k(t,ct);case"key":return k(t,Tt)}}c(Ba,
"readSigned");function Ta(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=k(_(e.entry.bytes),Oe),
i=c(a=>({before:Ht(a.previous_hash),entry:k(_(a.entry),Oe),certificate:k(_(a.certificate),$e)}),"rea\
dEnd");return h(r.length<=131072&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:Ht(
e.entry.previous_hash),signed:Ba(s.type,s.payload),signer:e.signer===void 0?void 0:Ht(e.signer),cosigners:(e.
cosigners??[]).map(Ht),head:t&&k(_(t.head),ct),path:(t?.path??[]).map(Ht),result:e.result&&Aa(e.result),
answers:n.map(a=>k(_(a.bytes),pr)),links:r.map(a=>k(_(a),Ke)),certificate:k(_(o.bytes),$e),ends:e.epochs.
map(i),genesis:k(_(e.genesis),we),seen:e.witnessed===void 0?void 0:Rn(e.witnessed)}}c(Ta,"readParts");
function Ht(e){return _(e,32),e}c(Ht,"hex32");var ns=c(e=>e.length?e:void 0,"unlessEmpty");function ka(e,t){
let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===se){let{key:d,request:l,expires:p,language:y,
text:g}=o;i={key:d,request:l,expires:p,language:y,text:g},i={...i,gas:o.gas||void 0,cosigners:ns(o.cosigners)}}
let a=s&&o?.kind===se?o.request-s.first:0n,f=s&&{place:a,count:s.count,head:t.batch.head,path:t.batch.
path},u=r.votes.map(d=>`node${d.node}`);return{format:e.seen?"juno receipt 2":"juno receipt 1",cluster:e.
genesis.ledger,entry:{index:n.index,hash:X(e.before,n.index,n),term:Ze(n.term),time:Re(n.time),type:Se[n.
type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},signer:t.signer,cosigners:ns(
e.cosigners),batch:f,result:e.result?.words,answers:e.answers.map((d,l)=>({node:`node${d.node}`,bytes:t.
answers[l].bytes})),links:t.links,certificate:{index:r.at.index,term:Ze(r.term),nodes:u,bytes:t.certificate.
bytes},epochs:e.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:y,certificate:g}=t.epochs[l];return{
index:d.index,previous_hash:p,entry:y,certificate:g}}),genesis:t.genesis,witnessed:e.seen&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}c(ka,"inWords");function $r(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=It(e),n=Ta(t);return h(ie(t)===ie(ka(n,t)),"words that are not\
 those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no receipt: ${t}`)}}c($r,"rea\
dReceipt");function Xe(e,t,n=[],r=n.length,o){if(Sr(e))return ts(Nt(e,t,n,r,o));let s=$r(typeof e=="\
string"?F(e):e),{entry:i,certificate:a,links:f}=s,u=s.genesis.ledger,d=xn(s.genesis,o,t),l=Ye(s.genesis,
s.ends),{members:p,voted:y}=yn($t(s.genesis,a.term),l,a);h(i.index>1n||s.before===s.genesis.origin,"\
a first entry that follows no genesis");let g={index:i.index,hash:X(s.before,i.index,i)};Me(l,i.term,
g);let m=[g.hash];if(oe(g,a.at))h(!f.length,"links that lead nowhere");else{let w=g;for(let U of f){
let q=w.index+1n;w={index:q,hash:X(w.hash,q,U)},Me(l,U.term,w),m.push(w.hash)}let $=w.index+1n===a.at.
index&&w.hash===a.before;h($,"a chain that does not lead to the certificate"),kt([i,...f,a.first]),m.
push(a.at.hash)}let b=`entry ${i.index} (${Se[i.type]}) of ${Re(i.time)}`,A=Sa(s),{result:x,problem:v}=$a(
s,g,l.at(-1).members),O={ledger:u,epochs:l,index:i.index,term:i.term,chain:m,committedIn:a.term},E=[
`proven: ${b} is in ledger ${u}`,`proven: its chain hash is ${g.hash}, and with it everything before\
 it`,y.length?`because ${y.length} of the ${p.voters.size} voters of epoch ${p.epoch} signed that en\
try ${a.at.index} is final: ${y.map(w=>`node${w}`).join(", ")}`:`because the chain leads to the reco\
very at index ${a.at.index}, which the ledger's id covers; no voter attests that entry`,...A,...x,...Bn(
s.seen,u,g,n.map(An),r),...wn(O,d,t),`assumed: at most ${p.faulty} of those ${p.voters.size} voters \
lie`,n.length?Zo:ln];if(t||E.push("not proven: that this is the ledger you mean; compare its hash"),
v)throw new je(v,E);return E}c(Xe,"verify");function rs(e,t){let n=e.genesis.clients.find(r=>r.key===
t)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested on\
ly: whose key that is; the genesis does not know it, the voters accepted it"}c(rs,"owner");function Sa(e){
let{signed:t,signer:n,head:r}=e,o=$t(e.genesis,e.entry.term);if(!t)return h(!n&&!e.cosigners.length&&
!r,"a signer, of an entry that has none"),[];let s=t;if(t.kind===se&&t.form===1){h(r&&r.key===t.key,
"a command of a batch, without the head of its batch");let u=t.request-r.first;h(u>=0n&&u<r.count,"a\
 command that is not in its batch");let d=gn(L("\0",e.entry.payload),u,r.count,e.path);h(d===r.root,
"a command that is not in its batch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Y(n)===
s.key,"the key of somebody who did not sign"),ge(n),he(n,s.kind,o,s.body,s.signature,"the client");let i=t.
kind===se?`request ${t.request}, ${JSON.stringify(t.text)}`:"it",a=[`proven: key ${s.key} signed ${i}`,
rs(e,n)],f=[...e.cosigners];return t.kind===se&&t.cosigners.forEach((u,d)=>{let l=f[0];if(!l||Y(l)!==
u){a.push(`not proven: that key ${u} signed it, which it names`);return}ge(l),he(l,se,o,t.cosigned,t.
cosignatures[d],"a cosigner"),a.push(`proven: key ${u} signed it too`,rs(e,l)),f.shift()}),h(!f.length,
"a key of no cosigner"),a}c(Sa,"checkSigner");function $a(e,t,n){let{signed:r,result:o,answers:s}=e;
if(!o)return h(!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===
se?"; the receipt holds no result, and the command may have been refused":"")]:[]};h(r&&r.kind!==sn,
"a result of an entry that has none");let i=e.genesis.clients.find(y=>y.key===e.signer)?.name??s[0]?.
client,a=new Set;for(let y of s){let[g,m]=[`node${y.node}`,n.voters.get(y.node)],b=y.client===i&&y.request===
r.request&&oe(y.at,t);h(b&&y.command===e.entry.payloadHash,"an answer about something else"),h(y.result.
hash===o.hash,"an answer with another result"),h(m&&!a.has(y.node),`an answer of ${g}, who is no vot\
er or answered twice`),h(y.key===Y(m),`an answer under a key that is not that of ${g}`),he(m,Ho,e.genesis.
ledger,y.body,y.signature,g),a.add(y.node)}let f=s.some(y=>y.result.message===o.message);if(h(f||!s.
length,"a message that is not that of any answer"),a.size<=n.faulty){let y=`it has ${a.size} of the ${n.
faulty+1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${y}; \
the entry itself is proven`}}let u=o.value&&JSON.stringify(o.value),d=[o.status,o.code,u].filter(Boolean).
join(" "),l=`${a.size}, it takes ${n.faulty+1}`,p=`voters of epoch ${n.epoch} who signed that`;return{
result:[`proven: its result is ${d}; ${p}: ${l}`]}}c($a,"checkResult");var Ir=2n**52n,Ut=c(()=>BigInt("0x"+P(_o(8))),"random64"),os=c(()=>Ir+Ut()%Ir,"newCallTag");function _r(e){
try{let{expires:t,request:n}=k(e,de);return t/Ir===1n?n:void 0}catch(t){if(t instanceof W)return;throw t}}
c(_r,"taggedRequest");async function $n(e,t,n){let r="SELECT log_index FROM commands WHERE client = \
? AND request_id = ?",[o]=await e.query(r,[t,n]);if(!o)throw new Be(`the gateway does not show reque\
st ${n} of ${t} yet`);return Number(o[0])}c($n,"findRequest");async function Ia(e,t,n,r){async function o(s){
return(await e.ask(`/v1/entries/${s}`)).payload_hash===L("",r)}return c(o,"isAt"),!t.replayed&&await o(
t.index)?!0:o(await $n(e,t.client,n))}c(Ia,"isOwn");var _a=c(({details:{reason:e,title:t}})=>e?e==="\
number_too_old":String(t).includes("too old"),"isTooOld");async function ss(e,t,n){let[r,o]=[Go(t),_r(
t)],s=await e.ask("/v1/commands",{command:r}).catch(i=>{if(!o||!(i instanceof Ae)||i.status!==409)throw i;
if(!_a(i))return;let a=new Pe(`409: the gateway says that request ${o} is too old, which cannot be v\
erified: check that the command is not in the log before you send it again`);throw a.details=i.details,
a});try{if(s&&(!o||await Ia(e,s,o,t)))return{...s,command:r};await n()}catch(i){let a=`the outcome o\
f request ${o} cannot be confirmed: ${i}`;throw new Be(a,{cause:i})}throw new qe(`409: request ${o} \
is that of another command`)}c(ss,"submitOnce");async function Nr(e,t,n){let r;for(let o=0;o<t;o++){
r&&await En(50*2**o);try{return await e()}catch(s){let i=s instanceof Ae&&!(s instanceof Be);if(s instanceof
qe||s instanceof Pe||i&&!r)throw s;if(r=s,i)break}}throw n(r)}c(Nr,"untilKnown");async function Fe(e,t,n){let r=await(await e.open(`/v1/entries/${n}/receipt`)).text(),o=$r(F(r));return h(
o.genesis.ledger===t,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}c(Fe,"fetchReceipt");function is({entry:e,
signed:t},n){if(_r(n)||t?.kind!==se)return e.payloadHash===L("",n);let r=c(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=k(n,de);return r(t)===r(o)&&t.text===o.text}c(is,
"isOfPayload");async function Hr(e,t,n,r){let[o,s]=[On(r.command),n.entry.index],i=`entry ${s} is no\
t the command that was sent`;if(!is(n,o)){h(r.replayed,i);let p=await $n(e,r.client,k(o,de).request),
{text:y,r:g}=await Fe(e,t,p);Xe(y,t),h(is(g,o)&&g.result&&!g.result.words.gas,i),h(g.result.value.startsWith(
`replay of entry ${s} at `),i)}if(!n.result)return;let{status:a,code:f,value:u}=n.result,d=f===(r.code??
"")&&u===(r.value??""),l=r.status===(a==="ok"?"applied":"refused");h(d&&l,`entry ${s} has another re\
sult`)}c(Hr,"checkOutcome");async function as(e,t,n){let r=k(n,de),{client:o}=await e.ask(`/v1/keys/${r.
key}`),s=await $n(e,o,r.request),{text:i,r:a}=await Fe(e,t,s),{answers:f}=a;try{Xe(i,t)}catch(p){if(!(p instanceof
je))throw p;f=[]}let{signed:u}=a;if(h(u?.kind===se,`entry ${s} is not a command`),h(u.request===r.request,
`entry ${s} has another request number`),h(u.expires!==r.expires,`entry ${s} is the command that was\
 sent`),u.key===r.key)return;let d=c(p=>a.genesis.clients.find(y=>Y(y.key)===p)?.name,"owner"),l=f[0]?.
client??d(u.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}c(as,"proveTaken");var Na=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var cs=c((e,t)=>t?cs(t,e%t):e,"gcd");function Ct(e){if(typeof e!="string"&&typeof e!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof e} ${e}`);let t=String(e),n=t.length<=1e3&&Na.exec(
t);if(!n)throw new RangeError(`"${t.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),a=s?BigInt(s):10n**BigInt(o.length),[f,u]=[i&&t[0]==="-"?"-":
"",cs(i,a)];[i,a]=[i/u,a/u];for(let d=0,l=1n;1n<<BigInt(d)<=a;d++,l*=10n){if(l%a)continue;let p=String(
i*l/a).padStart(d+1,"0");return f+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${f}${i}%${a}`}c(Ct,
"amountText");var fs=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,Ha=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Ua={n:`
`,r:"\r",t:"	"},Qe=c(e=>e.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(t,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Ua[r]??r),"unquote");function us(e){let t=e.match(fs)??[];return t[0]==="Group"&&t.slice(
0,t.indexOf("{")).includes("key")}c(us,"hasIdempotencyKey");function hs(e){let[,t,n=e]=Ha.exec(e)??[];
return t?Qe(t):n}c(hs,"withoutIdempotencyKey");function ds(e,t,n){let r=e.matchAll(fs),o=c(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:a,end:f},u]=[Ca(i,o,n),t[s++]];if(!u)return!1;let d=a.postings&&u.postings.map(
l=>({...l,amount:Ct(l.amount)}));if(ie({...u,postings:d})!==ie(a))return!1;if(f==="run")return!0}return s===
t.length}c(ds,"journalMatches");function ls(e,t){let n={...e[0],memo:void 0,postings:void 0};return e.
length===1&&ie(n)===ie({date:t})}c(ls,"isPlainEntry");function Ca(e,t,n){let r={date:n},o=Object.create(
null),s=[];e==="Reverse"&&(r.reverses=Qe(t()));let i=t();for(;!["",";","}","run"].includes(i);i=t())
if(i==="date"&&(r.date=t()),i==="ref"&&(r.reference=Qe(t())),i==="memo"&&(r.memo=Qe(t())||void 0),i===
"tag"&&(o[Qe(t())]=Qe(t()),r.tags=o),i==="debit"||i==="credit"){let[a,f,u]=[Qe(t()),Ct(t()),t()];s.push(
{account:a,side:i,amount:f,currency:u}),r.postings=s}return{expected:r,end:i}}c(Ca,"expectedEntry");async function*ys(e,t,n,r){let o=Number(n),s=`follow=1&payload=1${r?"&journal=all":""}`;for(let i=o===
1?t:void 0;;await En(1e3))try{let a=await e.open(`/v1/entries?from=${o}&${s}`);if(r&&a.headers.get("\
Juno-Journal")!=="all")throw await a.body.cancel(),new W("the gateway has postings of journal comman\
ds only: upgrade it");for await(let f of Pa(a.body)){let u=ps(o,()=>Ma(JSON.parse(f),o,i)),l=u.payload===
void 0&&u.type==="command"?(await Fe(e,t,o)).r:void 0;ps(o,()=>qa(u,r,l?.entry.payload)),[i,o]=[u.hash,
o+1],yield u}}catch(a){if(!(a instanceof TypeError||a instanceof Be))throw a}}c(ys,"followLog");function ps(e,t){
try{return t()}catch(n){throw n instanceof W?n:new W(`entry ${e} is malformed: ${n}`)}}c(ps,"refuseM\
alformed");function Ma(e,t,n=e.prev_hash){h(e.index===t,`entry ${t} was left out`);let r=(e.prev_hash??
(t===1&&n))===n;h(r,`entry ${t} does not follow the one before it`),_(n,32),_(e.payload_hash,32);let[
o,s]=e.term.split(".").map(BigInt),[i,a]=[o<<32n|s,BigInt(Date.parse(e.time))],f={term:i,time:a,type:Se.
indexOf(e.type),payloadHash:e.payload_hash},u=e.term===Ze(i)&&e.time===Re(a),d=e.hash===X(n,BigInt(t),
f);return h(u&&d,`entry ${t} was altered`),e}c(Ma,"checkLink");function qa(e,t,n){let r=`the content\
 of entry ${e.index} was altered`,o=e.payload===void 0?n:_(e.payload);if(h(!o||L("",o)===e.payload_hash,
r),e.type==="key"&&delete e.command,e.type!=="command")return h(!e.command&&!e.journal,r);let[s,i]=[
k(o,de),e.command];if(h(i.key===s.key&&BigInt(i.request)===s.request,r),(i.text??"")!==s.text&&(h(s.
language===3&&us(s.text),r),i.text=hs(s.text)),!e.journal)return;let a=e.time.slice(0,10),f=s.language===
3?ds(s.text,e.journal,a):t&&ls(e.journal,a);h(f&&i.status==="applied",r)}c(qa,"checkContent");async function*Pa(e){
let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await t.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}c(Pa,"lines");function ja(e){return e===null?{type:"null"}:typeof e=="object"?e:typeof e!="number"?{type:typeof e==
"boolean"?"boolean":"text",value:String(e)}:{type:Number.isInteger(e)&&Math.abs(e)<2**63?"integer":"\
amount",value:`${e}`}}c(ja,"typed");function gs(e){let[,t,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(e.replaceAll(",",""))??[];if(t)return[BigInt(t+n),BigInt(r)*10n**BigInt(n.length)]}c(gs,"ratio");
function Fa(e,t){if(e.type==="null"||e.type==="any")return t.type==="null";let[n,r]=[e.value,t.value];
if(e.type!==t.type||n===void 0||r===void 0)return!1;if(e.type==="real")return Number(n)===Number(r);
if(e.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(e.type))return n===
r;let[o,s]=[gs(n),gs(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}c(Fa,"sameArgument");async function ms(e,t,n,r){
if(kr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await(await e.send("/v1/query/receipt",n)).text(),s=Nt(o,t),i=c(g=>g.replace(/^[ \t\r\n]+/,
""),"trimmed");h(i(s.sql)===i(n.sql),"the receipt is of another statement");let{dialect:a="juno",timezone:f="",
scope:u,...d}=s.settings;h(r||!u,"the receipt is limited to some accounts; pass limited: true to acc\
ept that");let l=a===(n.dialect||"juno")&&f===(n.timezone??"");h(l&&!Object.keys(d).length,"the rece\
ipt has other settings"),h(!n.at||s.at===BigInt(n.at),`the receipt was asked at entry ${s.at}`);let p=JSON.
parse(JSON.stringify(n.args)).map(ja),y=p.length===s.args.length&&s.args.every((g,m)=>g.name===void 0&&
Fa(p[m],g));return h(y,"the receipt has other arguments"),o}c(ms,"fetchQueryReceipt");var Da={'"':'\\"',"\\":"\\\\","\n":"\\n"};function Mt(e){if(typeof e!="string")throw new TypeError(`\
want a string, not ${e}`);if(/\p{Surrogate}/u.test(e))throw new RangeError("a text has an unpaired s\
urrogate");if(e.includes("\0"))throw new RangeError("a text contains a zero byte");let t=c(n=>Da[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${e.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
t)}"`}c(Mt,"quote");var xs=256;function In(e,t){let n=Mt(e);if(e==="")throw new RangeError(`${t} is \
empty`);if(F(e).length>xs)throw new RangeError(`${t} has more than ${xs} bytes`);if(/\p{Cc}/u.test(e))
throw new RangeError(`${t} has a control character`);return n}c(In,"quoteName");function ut(e,t,n){if(typeof e==
"string"&&new RegExp(`^(${t})$`).test(e))return e;throw new RangeError(`"${String(e).slice(0,80)}" i\
s not ${n}`)}c(ut,"bareWord");function Ur(e){if(ut(e,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date such as \
2026-01-31"),new Date(e).toJSON()?.startsWith(e))return e;throw new RangeError(`there is no day ${e}`)}
c(Ur,"dateText");function ws(e){if(Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(
`want a plain object, not ${e}`);return Object.entries(e).sort(([t],[n])=>P(F(t))<P(F(n))?-1:1)}c(ws,
"sorted");var ht=class{static{c(this,"Clauses")}words;body={};constructor(t,n,r){this.words=[t];for(let o of Object.
keys(n))if(![...r,"tags","idempotencyKey"].includes(o))throw new TypeError(`there is no option ${o}`)}write(t,n){
return{text:this.words.join(" "),method:t,path:n,body:this.body}}name(t,n,r){this.words.push(`${t} ${In(
r,n)}`.trimStart()),this.body[n]=r}choice(t,n,r){n!==void 0&&(this.words.push(t,ut(n,r,`one of ${r}`)),
this.body[t]=n)}money(t,n){let r=Ct(t);return this.words.push(r,ut(n,"[A-Z][A-Z0-9]{0,31}","a curren\
cy such as USD")),r}limit(t,n,r){if(n===void 0||typeof n=="string")return this.choice(t,n,r);let o={};
for(let[s,i]of ws(n))this.words.push(t),o[s]=this.money(i,s),this.body[t]=o}tags(t={}){for(let[n,r]of ws(
t))this.words.push("tag",In(n,"the key of a tag"),Mt(r)),this.body.tags={...t}}header({reference:t,date:n,
memo:r,tags:o}){t!==void 0&&this.name("ref","reference",t),n!==void 0&&this.words.push("date",this.body.
date=Ur(n)),r!==void 0&&r!==""&&this.words.push("memo",Mt(this.body.memo=r)),this.tags(o)}postings(t){
if(!t.length)throw new RangeError("an entry has no postings");this.body.postings=t.map(({account:n,side:r,
amount:o,currency:s},i)=>{i&&this.words.push(`${this.words.pop()},`),this.words.push(ut(r,"debit|cre\
dit","debit or credit")),this.words.push(In(n,"account"));let a=this.money(o,s);if(a[0]!=="-")return{
account:n,[r]:a,currency:s};throw new RangeError(`${a}: a posting has no sign; swap debit and credit\
 instead`)})}settings({kind:t,floor:n,ceiling:r,tags:o}){this.choice("kind",t,"asset|liability|equit\
y|income|expense"),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},bs=[
"reference","date","memo"],vs=["kind","floor","ceiling"];function Es(e,t){let n=new ht("Post",t,bs);
return n.header(t),n.postings(e),n.write("POST","/v1/journal")}c(Es,"post");function Os(e,t){let n=new ht(
"Reverse",t,bs);return n.name("","reverses",e),n.header(t),n.write("POST","/v1/journal/reversals")}c(
Os,"reverse");function Rs(e,t){let n=new ht("Open",t,[...vs,"owner"]);return n.name("","name",e),t.owner!==
void 0&&n.name("owner","owner",t.owner),n.settings(t),n.write("POST","/v1/accounts")}c(Rs,"openAccou\
nt");function As(e,t){let n=`SetAccount ${In(e,"name")}`,r=new ht(n,t,[...vs,"status"]);if(r.choice(
"status",t.status,"open|frozen|closed"),r.settings(t),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(e)}`);return e!=="."&&
e!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}c(As,"setAccount");var Bs=8,za=64,Ga=256n,Va=2048n,Ka=1024,Cr=class e{constructor(t,n,r,o){this.url=t;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{c(this,"Ledger")}next=1n;outcomes=[];static async open(t,n={}){
let r=new vn(t,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=k(On(o),we).ledger;h((n.ledger??s)===
s,`${t} serves ledger ${s}`);let i=new e(t,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(t){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=t&&(this.next=
r+1n+Ut()%Ga)}sign(t,n=Lo(t),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=M(pe(this.next++),pe(r||os()),K(n,1)),i=M(K(256,2),_(o.id),s,ve(
F(t)));return M(i,Mo(o,se,this.hash,i))}async submit(t,n=Bs){let r=c(i=>new ft(t,i),"unknown"),o=c(()=>as(
this.gateway,this.hash,t),"taken"),s=await Nr(()=>ss(this.gateway,t,o),n,r);return this.outcomes.push(
{...s})>Ka&&this.outcomes.shift(),s}async send(t,n){for(let r=1;;r++){let o=r===1?Va:0n;this.key&&await this.
skipUsedNumbers(o).catch(()=>{});try{return await this.submit(this.sign(t),n)}catch(s){if(!(s instanceof
qe||s instanceof Pe&&zo(t))||r===za)throw s}}}write({text:t,method:n,path:r,body:o},s){if(s!==void 0&&
ut(s,"[!-~]{1,200}","an idempotency key: 1 to 200 visible ASCII characters"),this.key)return this.send(
s?`Group key ${Mt(s)} { ${t} }`:t);let a=s??`${Ut().toString(16)}-${Ut().toString(16)}`;return Nr(()=>this.
gateway.ask(r,o,n,a),Bs,c(u=>new ft(new Uint8Array,u,a),"unknown"))}async post(t,n={}){return this.write(
Es(t,n),n.idempotencyKey)}async reverse(t,n={}){return this.write(Os(t,n),n.idempotencyKey)}async openAccount(t,n={}){
return this.write(Rs(t,n),n.idempotencyKey)}async setAccount(t,n){return this.write(As(t,n),n.idempotencyKey)}get(t,n){
let o=Object.entries(n).filter(([,s])=>s!==void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.
gateway.ask(`${t}?${o.join("&")}`)}async balances(t,n={}){if(t==="")throw new RangeError("account is\
 empty");let r=n.date===void 0?void 0:Ur(n.date),o=[];for(let s=n.at,i;;){let a=await this.get("/v1/\
balances",{account:t,date:r,at:s,after:i});if(o.push(...a.balances),a.next===null)return o;[s,i]=[a.
index,a.next]}}async lookup(t,{client:n,at:r}={}){let{entries:o}=await this.get("/v1/journal",{reference:t,
client:n,at:r});return o.map(Vo)}async query(t,...n){return this.gateway.query(t,n)}async queryReceipt(t,...n){
let r=typeof t!="string"&&t.limited===!0;return ms(this.gateway,this.hash,Or(t,n),r)}async receipt(t){
let{text:n,r}=await Fe(this.gateway,this.hash,t);for(let o of this.outcomes.filter(s=>Number(s.index)===
Number(t)))await Hr(this.gateway,this.hash,r,o);return n}async prove(t,n=[],r){if(!t.command)throw new RangeError(
"the gateway signed this command: verify its receipt instead");let{text:o,r:s}=await Fe(this.gateway,
this.hash,t.index);await Hr(this.gateway,this.hash,s,t);let i=Xe(o,this.hash,n,r);if(!s.result)throw new je(
"the receipt holds no result",i);return i}follow(t=1,{journal:n}={}){if(n!==void 0&&n!=="all")throw new TypeError(
'journal: want "all"');return ys(this.gateway,this.hash,t,n==="all")}async proveEntry(t,n=[],r){let{
text:o,r:s}=await Fe(this.gateway,this.hash,t.index),i=X(s.before,s.entry.index,s.entry)===t.hash;return h(
i,`entry ${t.index} of the feed is not the ledger's`),Xe(o,this.hash,n,r)}};export{Cr as Ledger,Pe as NumberTooOld,qe as NumberUsed,Ae as Problem,W as Refused,Be as Unavailable,
ft as Unknown,je as UnprovenResult,sa as credit,oa as debit,dn as formats,rn as goodSignature,Sr as isQueryReceipt,
Er as languageOf,Ci as readKey,Xe as verify,Fi as verifyExport,Nt as verifyQuery,rt as visible,k as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
