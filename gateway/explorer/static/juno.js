// Built of src by: npm run build
var Jr=Object.defineProperty;var a=(e,t)=>Jr(e,"name",{value:t,configurable:!0});var ti=(e,t)=>{for(var n in t)Jr(e,n,{get:t[n],enumerable:!0})};var ni=a(e=>e/2**32|0,"fromNumH"),ri=a(e=>e>>>0,"fromNumL");function eo(e,t,n,r){let o=ni(n),s=ri(n);
e.setUint32(t,r?s:o,r),e.setUint32(t+4,r?o:s,r)}a(eo,"setU64FromNum");function zt(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}a(zt,"isBytes");var Kt=a(e=>e?`"${e}" `:"","at\
itle");function _e(e,t=""){if(typeof e!="number")throw new TypeError(Kt(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(Kt(t)+"expected integer >= 0, got "+e);return e}
a(_e,"anumber");function no(e,t=""){if(typeof e!="boolean")throw new TypeError(Kt(t)+"expected boolean, got type="+typeof e);
return e}a(no,"abool");function Oe(e,t,n=""){if(zt(e)&&(t===void 0||e.length===t))return e;t!==void 0&&
_e(t,"length");let r=zt(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,
i=Kt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Oe,"abytes");function Ln(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}a(Ln,"aexists");function ro(e,t){Oe(e,void 0,"output");let n=t.outputLen;
if(!(e.length>=n))throw new RangeError('"output" expected length >= '+n)}a(ro,"aoutput");function Gt(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}a(Gt,"clean");function zn(e){return new DataView(
e.buffer,e.byteOffset,e.byteLength)}a(zn,"createView");var oo=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",oi=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function q(e){if(Oe(e),oo)return e.toHex();
let t=[],n="";for(let r of e)t.push(oi[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}a(q,"bytesToHex");function to(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}
a(to,"asciiToBase16");function Ce(e){if(typeof e!="string")throw new TypeError("hex string expected,\
 got "+typeof e);if(oo)try{return Uint8Array.fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let t=e.length,n=t/2;if(t%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+t);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=to(e.charCodeAt(s)),c=to(
e.charCodeAt(s+1));if(i===void 0||c===void 0){let f=e[s]+e[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+f+'" at index '+s)}r[o]=i*16+c}return r}a(Ce,"hexToBytes");function N(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];Oe(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}a(N,"concatBytes");function Kn(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,f=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||f.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>t?e(d,l):n(d,d.
length),"oneShot"),e))}a(Kn,"_wrapShortHash");function si(e,t,n){let r=t(void 0);return e.outputLen=
r.outputLen,e.blockLen=r.blockLen,e.canXOF=r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(
e)}a(si,"_initHasher");function Gn(e,t){return si(a((r,o)=>{let s=e(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),e,t)}a(Gn,"_createHasher");function so(e=32){_e(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}a(so,"rando\
mBytes");var Vn=a(e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),"oidNist");var yt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
_e(t,"blockLen"),_e(n,"outputLen"),_e(r,"padOffset"),no(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=zn(this.buffer)}update(t){Ln(this),Oe(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let c=0;c<s;){let f=Math.min(o-this.pos,
s-c);if(f===o){if(s-c<2*o&&t.byteLength-c>=o){r.set(s===o?t:t.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let u=zn(t);for(;o<=s-c;c+=o)this.process(u,c);i=!0;continue}r.set(c===0&&f===
s?t:t.subarray(c,c+f),this.pos),this.pos+=f,c+=f,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){Ln(this),ro(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),eo(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,f=c/
4,u=this.get();if(c%4||f>u.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<f;d++,l+=4){
let p=u[d];s?(t[l]=p,t[l+1]=p>>>8,t[l+2]=p>>>16,t[l+3]=p>>>24):(t[l]=p>>>24,t[l+1]=p>>>16,t[l+2]=p>>>
8,t[l+3]=p)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Zn(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=t(o)%1*4294967296|0;e[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}a(Zn,"_primeRoots");var Yn=Zn(
new Uint32Array(8),Math.sqrt,-1516613119);var Wn=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var io=Zn(new Int32Array(64),Math.cbrt,-366505483),Vt=new Int32Array(new ArrayBuffer(64)),Xn=!1;function fo(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}a(fo,"setBig32");var ii=new Int32Array(8);function uo(e,t){
let n=e[0],r=e[1],o=e[2],s=e[3],i=e[4],c=e[5],f=e[6],u=e[7],d=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
g=t[y];if(p>=16){let R=t[y+1&15],x=t[y+14&15];g=(g+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(t[y+9&15]+
((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,t[y]=g}d=((u+io[p]|0)+g|0)+(f^i&(c^f))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
u=f,f=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let m=p+1&15,w=t[m];if(p>=16){let R=t[m+1&15],x=t[m+14&15];w=
(w+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(t[m+9&15]+((x>>>17|x<<15)^(x>>>19|x<<13)^x>>>10)|0)|0,t[m]=
w}d=((u+io[p+1]|0)+w|0)+(f^i&(c^f))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,u=f,f=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}e[0]=n+e[0]|
0,e[1]=r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=c+e[5]|0,e[6]=f+e[6]|0,e[7]=u+e[7]|0}
a(uo,"sha256Compress");function ai(e,t,n,r,o,s){s.set(n);for(let c=0;;c+=64){let f=Math.min(64,Math.
max(0,t-c)),u=0;for(;u+4<=f;u+=4){let y=c+u;o[u>>>2]=e[y]<<24|e[y+1]<<16|e[y+2]<<8|e[y+3]}for(let y=u>>>
2;y<16;y++)o[y]=0;let d=0,l=24;for(;u<f;u++,l-=8)d|=e[c+u]<<l;t>=c&&f<64&&(o[u>>>2]=d|128<<l);let p=t-
c<56;if(p&&(o[15]=t*8),uo(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)fo(i,c,s[c>>>2]);
return i}a(ai,"sha256OneShotCore");function ci(e,t,n,r){let o=!Xn,s=o?Vt:new Int32Array(16),i=o?ii:new Int32Array(
8);o&&(Xn=!0);try{return ai(e,t,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(Xn=!1)}}a(ci,"sha256HashOneShot");function fi(e,t){let n=e.outputLen;return Kn(e,119,(r,o)=>ci(
r,o,t,n))}a(fi,"sha256Wrap");var Jn=class extends yt{static{a(this,"SHA2_32B")}S;constructor(t,n){super(
64,t,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=4)Vt[r]=t.getInt32(
n,!1);uo(this.S,Vt)}roundClean(){for(let t=0;t<16;t++)Vt[t]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let t=0;t<8;t++)this.S[t]=0}},er=class extends Jn{static{a(this,"_SHA256")}constructor(){
super(32,Yn)}};var ao=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let f=t(s)<<t(192),u=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),d;
do d=u,u=(n*d+f/(d*d))/r;while(u<d);e[i++]=Number(d/o),e[i++]=Number(d%o)}return e})(),Zt=new Uint32Array(
16),Yt=new Uint32Array(16),ui=new Int32Array(16),Qn=!1;function ho(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,c=e[4]|0,f=e[5]|0,u=e[6]|0,d=e[7]|0,l=e[8]|0,p=e[9]|0,y=e[10]|0,g=e[11]|0,m=e[12]|0,w=e[13]|
0,R=e[14]|0,x=e[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let A=t[E+1&15],k=n[E+1&15],H=t[E+14&
15],M=n[E+14&15],J=A>>>1^k<<31^A>>>8^k<<24^A>>>7,ne=A<<31^k>>>1^A<<24^k>>>8^A<<25^k>>>7,se=H>>>19^M<<
13^H<<3^M>>>29^H>>>6,ue=H<<13^M>>>19^H>>>29^M<<3^H<<26^M>>>6,he=n[E+9&15]+n[E]+(ne>>>0)+(ue>>>0);t[E]=
t[E+9&15]+t[E]+J+se+(he/2**32|0),n[E]=he}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,I=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,C=(x>>>0)+ao[2*O+1]+n[E]+((w^p&(g^w))>>>0)+(I>>>0),j=R+ao[2*O]+t[E]+(m^l&(y^
m))+b,U=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,_=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,L=r&s^c&(r^s),F=o&
i^f&(o^i);R=m,x=w,m=y,w=g,y=l,g=p;let S=(d>>>0)+C;l=u+j+(S/2**32|0)|0,p=S|0,u=c,d=f,c=s,f=i,s=r,i=o;
let B=C+(_>>>0)+(F>>>0);r=j+U+L+(B/2**32|0)|0,o=B|0}let v=(e[1]>>>0)+(o>>>0);e[0]+=r+(v/2**32|0),e[1]=
v,v=(e[3]>>>0)+(i>>>0),e[2]+=s+(v/2**32|0),e[3]=v,v=(e[5]>>>0)+(f>>>0),e[4]+=c+(v/2**32|0),e[5]=v,v=
(e[7]>>>0)+(d>>>0),e[6]+=u+(v/2**32|0),e[7]=v,v=(e[9]>>>0)+(p>>>0),e[8]+=l+(v/2**32|0),e[9]=v,v=(e[11]>>>
0)+(g>>>0),e[10]+=y+(v/2**32|0),e[11]=v,v=(e[13]>>>0)+(w>>>0),e[12]+=m+(v/2**32|0),e[13]=v,v=(e[15]>>>
0)+(x>>>0),e[14]+=R+(v/2**32|0),e[15]=v}a(ho,"sha512Compress");function co(e,t,n){if(n+4<=t)return e[n]<<
24|e[n+1]<<16|e[n+2]<<8|e[n+3];let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}
a(co,"sha512PaddedWord");function hi(e,t,n,r,o,s,i){o.set(n);let c=t<112?128:256;for(let u=0;u<c;u+=
128){for(let d=0;d<16;d++)s[d]=co(e,t,u+d*8),i[d]=co(e,t,u+d*8+4);u+128===c&&(i[15]=t*8),ho(o,s,i)}let f=new Uint8Array(
r);for(let u=0;u<r;u+=4)fo(f,u,o[u>>>2]);return f}a(hi,"sha512OneShotCore");function di(e,t,n,r){let o=!Qn,
s=o?ui:new Int32Array(16),i=o?Zt:new Uint32Array(16),c=o?Yt:new Uint32Array(16);o&&(Qn=!0);try{return hi(
e,t,n,r,s,i,c)}finally{Gt(s,i,c),o&&(Qn=!1)}}a(di,"sha512HashOneShot");function li(e,t){let n=e.outputLen;
return Kn(e,239,(r,o)=>di(r,o,t,n))}a(li,"sha512Wrap");var tr=class extends yt{static{a(this,"SHA2_6\
4B")}S;constructor(t,n){super(128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){
return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,
n+=8)Zt[r]=t.getUint32(n),Yt[r]=t.getUint32(n+4);ho(this.S,Zt,Yt)}roundClean(){Gt(Zt,Yt)}destroy(){this.
destroyed=!0,Gt(this.buffer,this.S)}},nr=class extends tr{static{a(this,"_SHA512")}constructor(){super(
64,Wn)}};var mt=fi(Gn(()=>new er,Vn(1)),Yn);var rr=li(Gn(()=>new nr,Vn(3)),Wn);var W=class extends Error{static{a(this,"Refused")}constructor(t,n){super(t&&ct(t),n)}},pi=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function ct(e){let t=a(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return e.replace(
pi,n=>n.split("").map(t).join(""))}a(ct,"visible");function h(e,t){if(!e)throw new W(t)}a(h,"want");
function $(e,t){let n=typeof e=="string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/
2)*2===e.length,"bad hexadecimal digits"),Ce(e)}a($,"unhex");var P=a(e=>new TextEncoder().encode(e),
"utf8"),yi=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function or(e){try{return yi.decode(e)}catch{
throw new W("a text that is not UTF-8")}}a(or,"fromUTF8");function D(e,...t){let n=t.map(r=>typeof r==
"string"?Ce(r):r);return q(mt(N(P(e),...n)))}a(D,"hash");function z(e,t){return Ce(BigInt(e).toString(
16).padStart(2*t,"0"))}a(z,"fixed");function te(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}a(te,"uvarint");var le=a(e=>N(te(e.length),e),
"sized"),ce=2n**64n-1n,gt=2n**63n-1n,ie=a((e,t)=>e.index===t.index&&e.hash===t.hash,"same"),Pe=class{constructor(t){
this.data=t}data;static{a(this,"Reader")}at=0;bytes(t){return h(t<=this.data.length-this.at,`${t} by\
tes wanted at ${this.at}, fewer are left`),this.at+=t,this.data.subarray(this.at-t,this.at)}hex(t){return q(
this.bytes(t))}u64(t=ce){let n=BigInt("0x"+this.hex(8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...t){let n=this.bytes(1)[0];return h(t.includes(n),`${n}\
 at ${this.at}, this program knows ${t}`),n}uvarint(t=ce){let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(n<=t,`${n} a\
t ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(t){
return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return or(this.sized(t))}line(){let t=this.
text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with control characters"),t}name(){let t=this.
line();return h(t,"an empty name"),t}position(){return{index:this.u64(),hash:this.hex(32)}}list(t,n){
let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));return r}since(t){return this.data.
subarray(t,this.at)}};function T(e,t){let n=new Pe(e),r=t(n);return h(n.at===e.length,`${e.length-n.
at} bytes left over`),r}a(T,"whole");function Wt(e){let t=e.map(n=>q(P(n)));return t.every((n,r)=>r===
0||t[r-1]<n)}a(Wt,"ascend");var mi=ArrayBuffer,Z=Uint8Array,Xt=Uint16Array,gi=Int16Array;var Qt=Int32Array,sr=a(function(e,t,n){if(Z.prototype.slice)return Z.prototype.slice.call(e,t,n);(t==
null||t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new Z(n-t);return r.set(e.subarray(t,n)),
r},"slc"),wt=a(function(e,t,n,r){if(Z.prototype.fill)return Z.prototype.fill.call(e,t,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;++n)e[n]=t;return e},"fill"),xi=a(function(e,t,n,r){
if(Z.prototype.copyWithin)return Z.prototype.copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]},"cpw");var wi=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],G=a(function(e,t,n){var r=new Error(t||wi[e]);
if(r.code=e,Error.captureStackTrace&&Error.captureStackTrace(r,G),!n)throw r;return r},"err"),lo=a(function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},"rb"),bi=a(function(e,t){return(e[t]|e[t+1]<<8|e[t+
2]<<16|e[t+3]<<24)>>>0},"b4"),vi=a(function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){
var r=e[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&G(0);var f=6-o,u=i==3?4:i,d=lo(e,f,u);f+=u;var l=c?1<<
c:o,p=lo(e,f,l)+(c==1&&256),y=p;if(!o){var g=1<<10+(e[5]>>3);y=g+(g>>3)*(e[5]&7)}y>2145386496&&G(1);
var m=new Z((t==1?p||y:t?0:y)+12);return m[0]=1,m[4]=4,m[8]=8,{b:f+l,y:0,l:0,d,w:t&&t!=1?t:m.subarray(
12),e:y,o:new Qt(m.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|e[3]<<20)==25481893)return bi(
e,4)+8;G(0)},"rzfh"),We=a(function(e){for(var t=0;1<<t<=e;++t);return t-1},"msb"),bt=a(function(e,t,n){
var r=(t<<3)+4,o=(e[t]&15)+5;o>n&&G(3);for(var s=1<<o,i=s,c=-1,f=-1,u=-1,d=s,l=new mi(512+(s<<2)),p=new gi(
l,0,256),y=new Xt(l,0,256),g=new Xt(l,512,s),m=512+(s<<1),w=new Z(l,m,s),R=new Z(l,m+s);c<255&&i>0;){
var x=We(i+1),v=r>>3,O=(1<<x+1)-1,E=(e[v]|e[v+1]<<8|e[v+2]<<16)>>(r&7)&O,b=(1<<x)-1,I=O-i-1,C=E&b;if(C<
I?(r+=x,E=C):(r+=x+1,E>b&&(E-=I)),p[++c]=--E,E==-1?(i+=E,w[--d]=c):i-=E,!E)do{var j=r>>3;f=(e[j]|e[j+
1]<<8)>>(r&7)&3,r+=2,c+=f}while(f==3)}(c>255||i)&&G(0);for(var U=0,_=(s>>1)+(s>>3)+3,L=s-1,F=0;F<=c;++F){
var S=p[F];if(S<1){y[F]=-S;continue}for(u=0;u<S;++u){w[U]=F;do U=U+_&L;while(U>=d)}}for(U&&G(0),u=0;u<
s;++u){var B=y[w[u]]++,A=R[u]=o-We(B);g[u]=(B<<A)-s}return[r+7>>3,{b:o,s:w,n:R,t:g}]},"rfse"),Ei=a(function(e,t){
var n=0,r=-1,o=new Z(292),s=e[t],i=o.subarray(0,256),c=o.subarray(256,268),f=new Xt(o.buffer,268);if(s<
128){var u=bt(e,t+1,6),d=u[0],l=u[1];t+=s;var p=d<<3,y=e[t];y||G(0);for(var g=0,m=0,w=l.b,R=w,x=(++t<<
3)-8+We(y);x-=w,!(x<p);){var v=x>>3;if(g+=(e[v]|e[v+1]<<8)>>(x&7)&(1<<w)-1,i[++r]=l.s[g],x-=R,x<p)break;
v=x>>3,m+=(e[v]|e[v+1]<<8)>>(x&7)&(1<<R)-1,i[++r]=l.s[m],w=l.n[g],g=l.t[g],R=l.n[m],m=l.t[m]}++r>255&&
G(0)}else{for(r=s-127;n<r;n+=2){var O=e[++t];i[n]=O>>4,i[n+1]=O&15}++t}var E=0;for(n=0;n<r;++n){var b=i[n];
b>11&&G(0),E+=b&&1<<b-1}var I=We(E)+1,C=1<<I,j=C-E;for(j&j-1&&G(0),i[r++]=We(j)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&I+1-b]}var U=new Z(C<<1),_=U.subarray(0,C),L=U.subarray(C);for(f[I]=0,n=I;n>0;--n){var F=f[n];
wt(L,n,F,f[n-1]=F+c[n]*(1<<I-n))}for(f[0]!=C&&G(0),n=0;n<r;++n){var S=i[n];if(S){var B=f[S];wt(_,n,B,
f[S]=B+(1<<I-S))}}return[t,{n:L,b:I,s:_}]},"rhu"),Oi=bt(new Z([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Ai=bt(new Z([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Ri=bt(new Z([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
yo=a(function(e,t){for(var n=e.length,r=new Qt(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},"b2bl"),ir=new Z(
new Qt([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Bi=yo(ir,0),ar=new Z(
new Qt([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),ki=yo(ar,3),
xt=a(function(e,t,n){var r=e.length,o=t.length,s=e[r-1],i=(1<<n.b)-1,c=-n.b;s||G(0);for(var f=0,u=n.
b,d=(r<<3)-8+We(s)-u,l=-1;d>c&&l<o;){var p=d>>3,y=(e[p]|e[p+1]<<8|e[p+2]<<16)>>(d&7);f=(f<<u|y)&i,t[++l]=
n.s[f],d-=u=n.n[f]}(d!=c||l+1!=o)&&G(0)},"dhu"),Ti=a(function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<
1,c=s+i;xt(e.subarray(r,r+=e[0]|e[1]<<8),t.subarray(0,s),n),xt(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(
s,i),n),xt(e.subarray(r,r+=e[4]|e[5]<<8),t.subarray(i,c),n),xt(e.subarray(r),t.subarray(c),n)},"dhu4"),
Si=a(function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;t.l=s&1;var c=s>>3|e[o+1]<<5|e[o+2]<<13,f=(o+=3)+c;
if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(wt(n,e[o],t.y,t.y+=c),n):wt(new Z(c),e[o]));if(!(f>e.length)){
if(i==0)return t.b=f,n?(n.set(e.subarray(o,f),t.y),t.y+=c,n):sr(e,o,f);if(i==2){var u=e[o],d=u&3,l=u>>
2&3,p=u>>4,y=0,g=0;d<2?l&1?p|=e[++o]<<4|(l&2&&e[++o]<<12):p=u>>3:(g=l,l<2?(p|=(e[++o]&63)<<4,y=e[o]>>
6|e[++o]<<2):l==2?(p|=e[++o]<<4|(e[++o]&3)<<12,y=e[o]>>2|e[++o]<<6):(p|=e[++o]<<4|(e[++o]&63)<<12,y=
e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var m=n?n.subarray(t.y,t.y+t.m):new Z(t.m),w=m.length-p;if(d==0)m.
set(e.subarray(o,o+=p),w);else if(d==1)wt(m,e[o++],w);else{var R=t.h;if(d==2){var x=Ei(e,o);y+=o-(o=
x[0]),t.h=R=x[1]}else R||G(0);(g?Ti:xt)(e.subarray(o,o+=y),m.subarray(w),R)}var v=e[o++];if(v){v==255?
v=(e[o++]|e[o++]<<8)+32512:v>127&&(v=v-128<<8|e[o++]);var O=e[o++];O&3&&G(0);for(var E=[Ai,Ri,Oi],b=2;b>
-1;--b){var I=O>>(b<<1)+2&3;if(I==1){var C=new Z([0,0,e[o++]]);E[b]={s:C.subarray(2,3),n:C.subarray(
0,1),t:new Xt(C.buffer,0,1),b:0}}else I==2?(r=bt(e,o,9-(b&1)),o=r[0],E[b]=r[1]):I==3&&(t.t||G(0),E[b]=
t.t[b])}var j=t.t=E,U=j[0],_=j[1],L=j[2],F=e[f-1];F||G(0);var S=(f<<3)-8+We(F)-L.b,B=S>>3,A=0,k=(e[B]|
e[B+1]<<8)>>(S&7)&(1<<L.b)-1;B=(S-=_.b)>>3;var H=(e[B]|e[B+1]<<8)>>(S&7)&(1<<_.b)-1;B=(S-=U.b)>>3;var M=(e[B]|
e[B+1]<<8)>>(S&7)&(1<<U.b)-1;for(++v;--v;){var J=L.s[k],ne=L.n[k],se=U.s[M],ue=U.n[M],he=_.s[H],Ie=_.
n[H];B=(S-=he)>>3;var Ze=1<<he,de=Ze+((e[B]|e[B+1]<<8|e[B+2]<<16|e[B+3]<<24)>>>(S&7)&Ze-1);B=(S-=ar[se])>>
3;var Ue=ki[se]+((e[B]|e[B+1]<<8|e[B+2]<<16)>>(S&7)&(1<<ar[se])-1);B=(S-=ir[J])>>3;var Ye=Bi[J]+((e[B]|
e[B+1]<<8|e[B+2]<<16)>>(S&7)&(1<<ir[J])-1);if(B=(S-=ne)>>3,k=L.t[k]+((e[B]|e[B+1]<<8)>>(S&7)&(1<<ne)-
1),B=(S-=ue)>>3,M=U.t[M]+((e[B]|e[B+1]<<8)>>(S&7)&(1<<ue)-1),B=(S-=Ie)>>3,H=_.t[H]+((e[B]|e[B+1]<<8)>>
(S&7)&(1<<Ie)-1),de>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=de-=3;else{var st=de-(Ye!=0);st?(de=st==3?t.
o[0]-1:t.o[st],st>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=de):de=t.o[0]}for(var b=0;b<Ye;++b)m[A+b]=
m[w+b];A+=Ye,w+=Ye;var it=A-de;if(it<0){var at=-it,ei=t.e+it;at>Ue&&(at=Ue);for(var b=0;b<at;++b)m[A+
b]=t.w[ei+b];A+=at,Ue-=at,it=0}for(var b=0;b<Ue;++b)m[A+b]=m[it+b];A+=Ue}if(A!=w)for(;w<m.length;)m[A++]=
m[w++];else A=m.length;n?t.y+=A:m=sr(m,0,A)}else if(n){if(t.y+=p,w)for(var b=0;b<p;++b)m[b]=m[w+b]}else
w&&(m=sr(m,w));return t.b=f,m}G(2)}},"rzb"),po=a(function(e,t){if(e.length==1)return e[0];for(var n=new Z(
t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}return n},"cct");var mo=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return a(e,"Decompress"),
e.prototype.push=function(t,n){if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(
r),this.s-=r}var o=t.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Z(0),!0);return}s<5&&
G(5)}else if(s<18){this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=po(this.c,s),this.c=[],
this.l=0),typeof(this.s=vi(t))=="number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&G(5),this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=po(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=t[this.s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&G(
5),this.c.push(t),this.l=s;return}else this.z=0;for(;;){var i=Si(t,this.s);if(i)this.ondata(i,!1),xi(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&G(5);var c=t.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var f=t.subarray(this.s.b);this.s=this.
s.c*4,this.push(f,n);return}}}else n&&G(5)},e})();var xn={};ti(xn,{CONFIG:()=>be,TYPES:()=>Re,chainHash:()=>X,readAnswer:()=>Br,readBatchHead:()=>De,readCertificate:()=>Ne,
readChange:()=>St,readCommand:()=>fe,readEntry:()=>Be,readGenesis:()=>ve,readHeader:()=>et,readKeyChange:()=>$t,
readMembership:()=>yn,readModeChange:()=>Rr,readProof:()=>mn,readResult:()=>gn});function en(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}a(en,"aarray");var re=a((e,t,n)=>Oe(e,t,n),
"abytes"),ft=_e;function Me(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}a(Me,"aobject");var go=a(
(e,t)=>Object.prototype.hasOwnProperty.call(e,t),"hasOwn");function K(e,t){let n=e;if(go(n,t))return e[t];
if(t in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(go(r,t)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(t)}" is invalid: expected own property`)}}}
a(K,"_getOwnOption");function Xe(e,t){if(typeof e!="function")throw new TypeError(`"${t}" is invalid\
: expected function, got ${typeof e}`);return e}a(Xe,"afunction");var wo=q,cr=a((...e)=>N(...e),"con\
catBytes"),bo=a(e=>Ce(e),"hexToBytes"),vt=zt,fr=a(e=>so(e),"randomBytes"),Jt=BigInt(0),xo=BigInt(1),
$i=a(e=>e?`"${e}" `:"","atitle");function me(e,t=""){if(typeof e!="boolean")throw new TypeError($i(t)+
"expected boolean, got type="+typeof e);return e}a(me,"abool");function Ii(e){if(typeof e=="bigint"){
if(!qe(e))throw new RangeError("positive bigint expected, got "+e)}else ft(e);return e}a(Ii,"abignum\
ber");function Et(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expected \
number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(n+
"expected safe integer, got "+e)}}a(Et,"asafenumber");function vo(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?Jt:BigInt("0x"+e)}a(vo,"hexToNumber");function tn(e){return vo(q(e))}a(tn,"bytesToNumberBE");function ut(e){
return vo(q(je(Oe(e)).reverse()))}a(ut,"bytesToNumberLE");function ur(e,t){if(_e(t),t===0)throw new Error(
"zero output length is invalid");e=Ii(e);let n=t*2,r=e.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ce(r.padStart(n,"0"))}a(ur,"numberToBytesBE");function Eo(e,t){return ur(
e,t).reverse()}a(Eo,"numberToBytesLE");function je(e){return Uint8Array.from(re(e))}a(je,"copyBytes");function qe(e){return typeof e=="bigint"&&Jt<=e}a(qe,"isPosBig");function hr(e,t,n){return qe(e)&&qe(
t)&&qe(n)&&t<=e&&e<n}a(hr,"inRange");function dr(e,t,n,r){if(!hr(t,n,r))throw new RangeError("expect\
ed valid "+e+": "+n+" <= n < "+r+", got "+t)}a(dr,"aInRange");function lr(e){if(e<Jt)throw new Error(
"expected non-negative bigint, got "+e);return e===Jt?0:e.toString(2).length}a(lr,"bitLen");var Oo=a(e=>(ft(e,"n"),(xo<<BigInt(e))-xo),"bitMask");function Ae(e,t={},n={},r="object"){Me(e,r),Me(t,"fields"),Me(n,"optFields");function o(i,c,f){let u=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!f&&c==="function")d=e[i];else try{d=K(e,
i)}catch{throw new TypeError(`${u} is invalid: expected own property`)}if(f&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${u} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([f,u])=>o(f,u,c)),"iter");s(t,!1),s(n,!0)}a(Ae,"validateOb\
ject");var ee=BigInt(0),V=BigInt(1),Qe=BigInt(2),Bo=BigInt(3),pr=BigInt(4),ko=BigInt(5),_i=BigInt(7),To=BigInt(
8),Ni=BigInt(9),Hi=BigInt(15),So=BigInt(16),Ui=BigInt("0x10000000000000000");function Q(e,t){if(t<=ee)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=ee?n:t+n}a(Q,"mod");function Ci(e,t,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<ee)throw new Error("invalid exponent, negat\
ives unsupported");if(t===ee)return V;if(t===V)return e;let r=e%n;if(r<ee&&(r+=n),t<Ui){let c=V;for(;t>
ee;)t&V&&(c=c*r%n),r=r*r%n,t>>=V;return c}let o=[];for(;t>ee;)o.push(Number(t&Hi)),t>>=pr;let s=new Array(
16);s[0]=V,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let f=o[c];f!==0&&(i=i*s[f]%n)}return i}a(Ci,"pow");function we(e,t,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(t<ee)throw new Error("pow2: expecte\
d non-negative exponent, got "+t);let r=e;for(;t-- >ee;)r*=r,r%=n;return r}a(we,"pow2");function Ao(e,t){
if(e===ee)throw new Error("invert: expected non-zero number");if(t<=V)throw new Error("invert: expec\
ted modulus > 1, got "+t);let n=Q(e,t),r=t,o=ee,s=V;for(;n!==ee;){let c=r/n,f=r-n*c,u=o-s*c;r=n,n=f,
o=s,s=u}if(r!==V)throw new Error("invert: does not exist");return Q(o,t)}a(Ao,"invert");function yr(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}a(yr,"as\
sertIsSquare");function mr(e,t){if((e&V)===ee)throw new Error(t+": expected odd modulus, got "+e)}a(
mr,"aoddModulus");function $o(e,t){let n=e,r=(n.ORDER+V)/pr,o=n.pow(t,r);return yr(n,o,t),o}a($o,"sq\
rt3mod4");function Pi(e,t){let n=e,r=(n.ORDER-ko)/To,o=n.mul(t,Qe),s=n.pow(o,r),i=n.mul(t,s),c=n.mul(
n.mul(i,Qe),s),f=n.mul(i,n.sub(c,n.ONE));return yr(n,f,t),f}a(Pi,"sqrt5mod8");function Mi(e){let t=on(
e),n=Io(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+_i)/So;return((c,f)=>{let u=c,d=u.pow(f,
i),l=u.mul(d,r),p=u.mul(d,o),y=u.mul(d,s),g=u.eql(u.sqr(l),f),m=u.eql(u.sqr(p),f);d=u.cmov(d,l,g),l=
u.cmov(y,p,m);let w=u.eql(u.sqr(l),f),R=u.cmov(d,l,w);return yr(u,R,f),R})}a(Mi,"sqrt9mod16");function Io(e){
if(e<Bo)throw new Error("sqrt is not defined for small field");mr(e,"tonelliShanks");let t=e-V,n=0;for(;t%
Qe===ee;)t/=Qe,n++;let r=Qe,o=on(e);for(;Ot(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return $o;let s=o.pow(r,t),i=(t+V)/Qe;return a(function(f,u){
let d=f;if(d.is0(u))return u;if(Ot(d,u)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),y=d.pow(u,t),g=d.pow(u,i);for(;!d.eql(y,d.ONE);){if(d.is0(y))throw new Error("Cannot find s\
quare root: probably non-prime P");let m=1,w=d.sqr(y);for(;!d.eql(w,d.ONE);)if(m++,w=d.sqr(w),m===l)
throw new Error("Cannot find square root");let R=V<<BigInt(l-m-1),x=d.pow(p,R);l=m,p=d.sqr(x),y=d.mul(
y,p),g=d.mul(g,x)}return g},"tonelliSlow")}a(Io,"tonelliShanks");function qi(e){return mr(e,"Fp.sqrt"),
e%pr===Bo?$o:e%To===ko?Pi:e%So===Ni?Mi(e):Io(e)}a(qi,"FpSqrt");var _o=a((e,t)=>(Q(e,t)&V)===V,"isNeg\
ativeLE"),ji=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function ht(e){if(Me(e,"field"),typeof e.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof e.ORDER);Et(e.BYTES,"BYTES"),Et(e.BITS,"BIT\
S");for(let t of ji)Xe(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(e.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);
return e}a(ht,"validateField");function rn(e,t,n=!1){ht(e),en(t,"nums"),me(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((c,f,u)=>r.is0(f)?c:(o[u]=c,r.mul(c,f)),r.ONE),i=r.inv(s);return t.reduceRight((c,f,u)=>r.
is0(f)?c:(o[u]=r.mul(c,o[u]),r.mul(c,f)),i),o}a(rn,"FpInvertBatch");function Ot(e,t){ht(e);let n=e;mr(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/Qe,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Ot,"FpLegendre");function Di(e,t){if(t!==void 0&&ft(t),e<=ee)throw new Error("invalid n length: expected positive n, \
got "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=lr(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(Di,"nLengt\
h");var Ro=new WeakMap,nn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ee;ONE=V;_lengths;_mod;constructor(t,n={}){
if(t<=V)throw new Error("invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,Ae(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=K(n,"B\
ITS"),s=K(n,"sqrt"),i=K(n,"isLE"),c=K(n,"allowedLengths"),f=K(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof f=="boolean"&&(this._mod=f);
let{nBitLength:u,nByteLength:d}=Di(t,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=t,this.BITS=u,this.BYTES=d,Object.freeze(this)}create(t){return Q(t,this.
ORDER)}isValid(t){if(typeof t!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof t);return ee<=t&&t<this.ORDER}is0(t){return t===ee}isValidNot0(t){return!this.is0(t)&&
this.isValid(t)}isOdd(t){return(t&V)===V}neg(t){return Q(-t,this.ORDER)}eql(t,n){return t===n}sqr(t){
return Q(t*t,this.ORDER)}add(t,n){return Q(t+n,this.ORDER)}sub(t,n){return Q(t-n,this.ORDER)}mul(t,n){
return Q(t*n,this.ORDER)}pow(t,n){return Ci(t,n,this.ORDER)}div(t,n){return Q(t*Ao(n,this.ORDER),this.
ORDER)}sqrN(t){return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){return t*n}inv(t){return Ao(
t,this.ORDER)}sqrt(t){let n=Ro.get(this);return n||Ro.set(this,n=qi(this.ORDER)),n(this,t)}toBytes(t){
return this.isLE?Eo(t,this.BYTES):ur(t,this.BYTES)}fromBytes(t,n=!1){re(t),me(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(t.length<1||!r.includes(t.length)||t.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+t.length);let u=new Uint8Array(o);u.
set(t,s?0:u.length-t.length),t=u}if(t.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+t.length);let f=s?ut(t):tn(t);if(c&&(f=Q(f,i)),!n&&!this.isValid(f))throw new Error("inva\
lid field element: outside of range 0..ORDER");return f}invertBatch(t){return rn(this,t,!0)}cmov(t,n,r){
return me(r,"condition"),r?n:t}};function on(e,t={}){return Object.freeze(nn.prototype),new nn(e,t)}
a(on,"Field");var wr=BigInt(0),At=BigInt(1),Fi=BigInt(4),gr=16,No=128,Li=5,Ho=2**31;function Rt(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Xe(t.fromAffine,"\
Point.fromAffine"),Xe(t.fromBytes,"Point.fromBytes"),Xe(t.fromHex,"Point.fromHex"),Me(t.BASE,"Point.\
BASE"),Me(t.ZERO,"Point.ZERO"),ht(t.Fp),ht(t.Fn)}a(Rt,"validatePointCons");function Co(e,t){Rt(e),Po(
t,e);let n=rn(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}a(Co,"normaliz\
eZ");function zi(e,t,n=1){if(ft(e,"windowSize"),e<n||e>t)throw new RangeError("invalid window size, \
expected ["+n+".."+t+"], got W="+e)}a(zi,"validateW");function Ki(e,t){let n=e*(4*t+128);if(n>Ho)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Ho/2**20+" MiB")}a(Ki,"val\
idateTableBytes");function Gi(e,t){if(e!==void 0){Xe(e,"randomBytes");try{let n=e(t);if(!vt(n)||n.length!==
t)return}catch{return}return e}}a(Gi,"probeRandomBytes");function Po(e,t){en(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}a(Po,"validateMSMPoints");function Vi(e,t,n){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?
t.isValid(r):qe(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(Vi,"validateMSMScalars");
var Mo=new WeakMap;function xr(e){return Mo.get(e)||1}a(xr,"getWindowSize");function Zi(e,t){let n=e.
double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}a(Zi,"oddMultiples");function Yi(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>wr;){let i=0;e&At&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=At}return s}a(Yi,"wnafDigits");function Wi(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(
t),c=[];for(let f=0;f<n;f++){let u=Number(e&s);e>>=i,u>o&&(u-=r,e+=At),c.push(u)}if(e!==wr)throw new Error(
"invalid wnaf");return c}a(Wi,"signedWindowDigits");function Xi(e,t,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let f=t[i][Math.abs(c)-1>>1];o=o.add(c<0?f.negate():f)}}}return o}a(Xi,"wnafWalk");
var sn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
Rt(t),this.randomBytes=Gi(n,gr),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=t;for(let f=0;f<o;f++){let u=c;for(let d=0;d<s;d++)i.push(u),
u=u.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),c=Wi(n,r,o),f=this.ZERO,u=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,y=Math.
abs(l)-1,g=s[p];for(let w=1;w<i;w++)g=w===y?s[p+w]:g;let m=g.negate();l===0?u=u.add(s[p]):f=f.add(l<
0?m:g)}return{p:f,f:u}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.
W===t&&c.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!hr(n,At,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=xr(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+No,s=this.randomBytes(gr);if(!vt(s)||s.length!==gr)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+tn(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=Li,s=1<<o,i=Oo(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(t);let f=Math.
ceil(r/o),u=this.ZERO;for(let d=f-1;d>=0;d--){if(d!==f-1)for(let y=0;y<o;y++)u=u.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let y=1;y<s;y++)p=y===l?c[y]:p;u=u.add(p)}return{p:u,f:u}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===At?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!qe(n))throw new Error("invalid scalar");let o=xr(t);if(o===1||n>=this.Point.Fn.ORDER)return Qi(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),zi(n,this.bits);let r=Math.ceil((this.bits+No)/n)+1;Ki(r*2**(n-1),this.Point.Fp.
BYTES),Mo.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return xr(t)!==1}};function Qi(e,t,n,r=!1){
if(Rt(e),Po(t,e),me(r,"allowOversized"),Vi(n,e.Fn,r?e.Fn.ORDER**Fi:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>Zi(i,4)),s=n.map(i=>Yi(i,4));return Xi(
e.ZERO,o,s)}a(Qi,"mulAddUnsafe");function Uo(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return ht(t),t}else return on(e,{isLE:n})}a(Uo,"createField");function qo(e,t,n={},r){if(e!=="\
weierstrass"&&e!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);
Ae(n);let o=e==="weierstrass"?"b":"d",s={};for(let f of["p","n","h","Gx","Gy","a",o]){let u=K(t,f);u!==
void 0&&(s[f]=u)}for(let f of["p","n","h"]){let u=s[f];if(!(qe(u)&&u!==wr))throw new Error(`CURVE.${f}\
 must be positive bigint`)}let i=Uo(s.p,K(n,"Fp"),r),c=Uo(s.n,K(n,"Fn"),r);for(let f of["Gx","Gy","a",
o])if(!i.isValid(s[f]))throw new Error(`CURVE.${f} must be valid field element of CURVE.Fp`);return t=
Object.freeze({...t,...s}),{CURVE:t,Fp:i,Fn:c}}a(qo,"createCurveFields");function jo(e,t){return a(function(r){
let o=e(r);return{secretKey:o,publicKey:t(o)}},"keygen")}a(jo,"createKeygen");var an=BigInt(0),Bt=BigInt(1),cn=BigInt(2),Ji=BigInt(4),Do=BigInt(8);function ea(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,c)}a(ea,"i\
sEdValidXY");function Fo(e,t={}){Ae(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=qo("edwards",e,n,
K(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Ot(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Ot(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Ae(n,{},{uvRatio:"function",randomBytes:"\
function"});let f=K(n,"randomBytes")??fr,u=K(n,"uvRatio"),d=cn<<BigInt(o.BYTES*8)-Bt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>Bt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}a(l,"isOdd");let p=u===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:an}}}:u;if(!ea(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function g(v,O,E=!1){let b=E?Bt:an;return dr("coordinate "+v,O,b,o.ORDER),O}a(g,"acoord");
function m(v){if(!(v instanceof w))throw new Error("EdwardsPoint expected")}a(m,"aedpoint");class w{static{
a(this,"Point")}static BASE=new w(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new w(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,b,I){this.X=g("x",O),this.Y=g("y",E),this.
Z=g("z",b,!0),this.T=g("t",I),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
w)throw new Error("extended point not allowed");let{x:E,y:b}=O||{};return g("x",E),g("y",b),new w(E,
b,o.ONE,o.mul(E,b))}static fromBytes(O,E=!1){let b=o.BYTES,{a:I,d:C}=i;O=je(re(O,b,"point")),me(E,"z\
ip215");let j=je(O),U=O[b-1];j[b-1]=U&-129;let _=ut(j),L=E?d:o.ORDER;dr("point.y",_,an,L);let F=o.sqr(
_),S=o.sub(F,o.ONE),B=o.sub(o.mulN(C,F),I),{isValid:A,value:k}=p(S,B);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let H=l(k),M=(U&128)!==0;if(!E&&o.is0(k)&&M)throw new RangeError("ba\
d point: x=0 and x_0=1");return M!==H&&(k=o.neg(k)),w.fromAffine({x:k,y:E?o.create(_):_})}static fromHex(O,E=!1){
return w.fromBytes(bo(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return me(E,"isLazy"),x.setWindowSize(this,O),E||this.multiply(cn),this}assertValidity(){let O=this,
{a:E,d:b}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:I,Y:C,Z:j,T:U}=O,_=o.sqr(I),L=o.
sqr(C),F=o.sqr(j),S=o.sqr(F),B=o.mul(_,E),A=o.mul(o.add(B,L),F),k=o.add(S,o.mul(b,o.mul(_,L)));if(!o.
eql(A,k))throw new RangeError("bad point: equation left != right (1)");let H=o.mul(I,C),M=o.mul(j,U);
if(!o.eql(H,M))throw new RangeError("bad point: equation left != right (2)")}equals(O){m(O);let{X:E,
Y:b,Z:I}=this,{X:C,Y:j,Z:U}=O,_=o.mul(E,U),L=o.mul(C,I),F=o.mul(b,U),S=o.mul(j,I);return o.eql(_,L)&&
o.eql(F,S)}is0(){return this.equals(w.ZERO)}negate(){return new w(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:b}=this,I=o.sqr(O),C=o.sqr(E),j=o.mul(o.sqr(b),cn),U=y(I),_=o.addN(O,
E),L=o.sub(o.subN(o.sqr(_),I),C),F=o.addN(U,C),S=o.subN(F,j),B=o.subN(U,C),A=o.mul(L,S),k=o.mul(F,B),
H=o.mul(L,B),M=o.mul(S,F);return new w(A,k,M,H)}add(O){m(O);let{d:E}=i,{X:b,Y:I,Z:C,T:j}=this,{X:U,Y:_,
Z:L,T:F}=O,S=o.mul(b,U),B=o.mul(I,_),A=o.mul(o.mulN(j,E),F),k=o.mul(C,L),H=o.sub(o.subN(o.mulN(o.addN(
b,I),o.addN(U,_)),S),B),M=o.subN(k,A),J=o.addN(k,A),ne=o.sub(B,y(S)),se=o.mul(H,M),ue=o.mul(J,ne),he=o.
mul(H,ne),Ie=o.mul(M,J);return new w(se,ue,Ie,he)}subtract(O){return m(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:b}=x.
mulSecret(this,O,c,R);return R([E,b])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===an?w.ZERO:this.is0()||O===Bt?this:x.mulUnsafe(
this,O,R)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return x.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,b=O;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:I,Y:C,Z:j}=E,U=E.is0();b==null&&(b=U?o.create(Do):o.inv(
j));let _=o.mul(I,b),L=o.mul(C,b),F=o.mul(j,b);if(U)return{x:o.ZERO,y:o.ONE};if(!o.eql(F,o.ONE))throw new Error(
"invZ was invalid");return{x:_,y:L}}clearCofactor(){return c===Bt?this:c===cn?this.double():c===Ji?this.
double().double():c===Do?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:O,y:E}=this.
toAffine(),b=o.toBytes(E);return b[b.length-1]|=l(O)?128:0,b}toHex(){return wo(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let R=a(v=>Co(w,v),"normalize"),x=new sn(w,f);return x.
bits>=6&&w.BASE.precompute(6),Object.freeze(w.prototype),Object.freeze(w),w}a(Fo,"edwards");function Lo(e,t,n={}){if(Rt(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;Ae(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=K(o,"prehash"),{BASE:i,Fp:c,Fn:f}=e;if(!f.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let u=r.outputLen,d=2*c.BYTES;if(u!==void 0&&(Et(u,"hash.outputLen"),u!==d))throw new Error(
`hash.outputLen must be ${d}, got ${u}`);let l=K(o,"randomBytes")??fr,p=K(o,"toMontgomery"),y=K(o,"t\
oMontgomerySecret"),g=K(o,"adjustScalarBytes"),m=g===void 0?A=>A:g,w=K(o,"domain"),R=w===void 0?(A,k,H)=>{
if(me(H,"phflag"),k.length||H)throw new Error("Contexts/pre-hash are not supported");return A}:w;function x(A){
return f.create(ut(A))}a(x,"modN_LE");function v(A){let k=_.secretKey;re(A,_.secretKey,"secretKey");
let H=re(r(A),2*k,"hashedSecretKey"),M=m(H.slice(0,k)),J=H.slice(k,2*k),ne=x(M);return{head:M,prefix:J,
scalar:ne}}a(v,"getPrivateScalar");function O(A){let{head:k,prefix:H,scalar:M}=v(A),J=i.multiply(M),
ne=J.toBytes();return{head:k,prefix:H,scalar:M,point:J,pointBytes:ne}}a(O,"getExtendedPublicKey");function E(A){
return O(A).pointBytes}a(E,"getPublicKey");function b(A=Uint8Array.of(),...k){let H=cr(...k);return x(
r(R(H,re(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function I(A,k,H={}){Ae(H,{},{},"optio\
ns"),A=je(re(A,void 0,"message"));let M=K(H,"context");M!==void 0&&(M=je(re(M,void 0,"context"))),s&&
(A=s(A));let{prefix:J,scalar:ne,pointBytes:se}=O(k),ue=b(M,J,A),he=i.multiply(ue).toBytes(),Ie=b(M,he,
se,A),Ze=f.create(ue+Ie*ne);if(!f.isValid(Ze))throw new Error("sign failed: invalid s");let de=cr(he,
f.toBytes(Ze));return re(de,_.signature,"result")}a(I,"sign");let C={zip215:K(o,"zip215")};function j(A,k,H,M=C){
Ae(M);let J=K(M,"context"),ne=K(M,"zip215"),se=ne===void 0?!!C.zip215:ne,ue=_.signature;A=je(re(A,ue,
"signature")),k=re(k,void 0,"message"),H=je(re(H,_.publicKey,"publicKey")),se!==void 0&&me(se,"zip21\
5"),R(Uint8Array.of(),J===void 0?Uint8Array.of():re(J,void 0,"context"),!!s),s&&(k=s(k));let he=ue/2,
Ie=A.subarray(0,he),Ze=ut(A.subarray(he,ue)),de,Ue,Ye;try{de=e.fromBytes(H,se),Ue=e.fromBytes(Ie,se),
Ye=i.multiplyUnsafe(Ze)}catch{return!1}if(!se&&de.isSmallOrder())return!1;let st=b(J,Ie,H,k);return Ue.
add(de.multiplyUnsafe(st)).subtract(Ye).clearCofactor().is0()}a(j,"verify");let U=c.BYTES,_={secretKey:U,
publicKey:U,signature:2*U,seed:U};function L(A){return A=A===void 0?l(_.seed):A,re(A,_.seed,"seed")}
a(L,"randomSecretKey");function F(A){return vt(A)&&A.length===_.secretKey}a(F,"isValidSecretKey");function S(A,k){
k!==void 0&&me(k,"zip215");try{return!!e.fromBytes(A,k===void 0?C.zip215:k)}catch{return!1}}a(S,"isV\
alidPublicKey");let B={getExtendedPublicKey:O,randomSecretKey:L,isValidSecretKey:F,isValidPublicKey:S,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(e.fromBytes(A))},toMontgomerySecret(A){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(A)}};return Object.freeze(_),Object.freeze(B),Object.freeze(
{keygen:jo(L,E),getPublicKey:E,sign:I,verify:j,utils:B,Point:e,lengths:_})}a(Lo,"eddsa");var br=BigInt(1),zo=BigInt(2);var ta=BigInt(5),na=BigInt(8),vr=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),ra={p:vr,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:na,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function oa(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=vr,c=e*e%
s*e%s,f=we(c,zo,s)*c%s,u=we(f,br,s)*e%s,d=we(u,ta,s)*u%s,l=we(d,t,s)*d%s,p=we(l,n,s)*l%s,y=we(p,r,s)*
p%s,g=we(y,o,s)*y%s,m=we(g,o,s)*y%s,w=we(m,t,s)*d%s;return{pow_p_5_8:we(w,zo,s)*e%s,b2:c}}a(oa,"ed25\
519_pow_2_252_3");function Vo(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}a(Vo,"adjustScalarBytes");var Ko=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function sa(e,t){let n=vr,
r=Q(t*t*t,n),o=Q(r*r*t,n),s=oa(e*o).pow_p_5_8,i=Q(e*r*s,n),c=Q(t*i*i,n),f=i,u=Q(i*Ko,n),d=c===e,l=c===
Q(-e,n),p=c===Q(-e*Ko,n);return d&&(i=f),(l||p)&&(i=u),_o(i,n)&&(i=Q(-i,n)),{isValid:d||l,value:i}}a(
sa,"uvRatio");var Er=Fo(ra,{uvRatio:sa}),Go=Er.Fp;function ia(e){let{y:t}=e;return Go.toBytes(Go.div(
br+t,br-t))}a(ia,"toMontgomery");function aa(e){let t=Er.Fp.BYTES;return Oe(e,t),Vo(rr(e.subarray(0,
t))).slice(0,t)}a(aa,"toMontgomerySecret");function ca(e){return Lo(Er,rr,Object.assign({adjustScalarBytes:Vo,toMontgomery:ia,toMontgomerySecret:aa,
zip215:!0},e))}a(ca,"ed");var kt=ca({});var fn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Or=a(e=>fn?.randomBytes(
e)??crypto.getRandomValues(new Uint8Array(e)),"randomBytes");function un(e,t,n){if(fn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=fn.createPublicKey({key:o,
format:"jwk"});if(fn.verify(null,t,s,n))return!0}catch{}}return kt.verify(n,t,$(e,32),{zip215:!0})}a(
un,"goodSignature");function ge(e){let t=!1;try{t=!kt.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,
`${e} is no public key, or a weak one`)}a(ge,"checkKey");var Y=a(e=>D("",e).slice(0,16),"keyID"),hn="\
0".repeat(16),oe=1,Je=2,Zo=3,Yo=7,dn=9,Wo=10,Tt=11,ln=15;function Xo(e,t,n){return N(P("juno1"),z(e,
1),$(t),n)}a(Xo,"toBeSigned");function pe(e,t,n,r,o,s){let i=un(e,Xo(t,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${Y(e)}`)}a(pe,"checkSignature");function fa(e){let t="this client reads pla\
in key files only";h(!e.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${t}\
: see juno key decrypt`),h(!e.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${t}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(e);h(n,"this is no key fil\
e");let r=$(n[2]),o=q(kt.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Y(o)}}a(fa,"readKey");function pn(e,t,n,r){return kt.sign(Xo(t,n,r),e.secret)}
a(pn,"sign");var Re=["","term-start","command","batch","config","key","mode","noop"],be=4;function et(e){let[t,n,
r]=[e.u64(),e.u64(gt),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}a(et,
"readHeader");function Be(e){let[t,n,r]=[e.u64(),e.u64(),e.u64(gt)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(
524288)];return h(t,"entry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}a(Be,"re\
adEntry");function X(e,t,n){let r=N(z(t,8),z(n.term,8),z(n.time,8),z(n.type,1));return D("juno1/entr\
y",e,r,n.payloadHash)}a(X,"chainHash");function yn(e){let t=e.at;e.byte(1);let n=e.u32(),r=a(x=>({node:x.
u32(),address:x.line(),key:x.hex(32)}),"member"),[o,s]=[e.list(100,r),e.list(1e3,r)],i=e.list(100,x=>({
name:x.name(),key:x.hex(32)})),[c,f]=[Number(e.uvarint(100n)),e.u32()];h(e.uvarint(),"no checkpoints");
let u=[...o,...s,...i].map(x=>x.key),d=new Map(u.map(x=>[Y(x),x])),l=new Map(o.map(x=>[x.node,x.key])),
p=[...o,...s].map(x=>x.node);for(let x of[o,s]){let v=x.every((O,E)=>E===0||x[E-1].node<O.node);h(v,
"nodes that are not in order")}h(Wt(i.map(x=>x.name)),"administrators that are not in order"),h(!p.includes(
0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===u.length&&!d.has(hn),"a key tha\
t is there twice"),h(c<=i.length,"more approvals wanted than there are administrators"),h(l.has(f),"\
a first leader who does not vote");let y=new Map(i.map(x=>[Y(x.key),x.key])),g=new Map(i.map(x=>[Y(x.
key),x.name])),m=Math.floor((o.length-1)/3),w=Math.ceil((o.length+m+1)/2),R=D("juno1/config",e.since(
t));return{epoch:n,voters:l,admins:y,names:g,keys:d,threshold:c,faulty:m,quorum:w,hash:R}}a(yn,"read\
Membership");function ve(e){let t=e.byte(1,2,3),n=t===3?e.at:e.at-1,r=t===3?e.byte(1,2):t;e.u64(gt);
let o=e.bytes(32),s=e.byte(0,1)===1,i=yn(e),c=a(v=>({name:v.name(),role:v.byte(1,2),key:v.hex(32)}),
"client"),f=e.list(1e4,c),u=r===2?e.byte(1,2):0,d=a((v,O)=>String.fromCharCode(...o.subarray(v,O)),"\
tag"),l=u===2&&d(0,11)==="juno1/rules"&&o[11]>=3,p=l?o[11]:0,y=l&&d(12,20)==="/protect";h(!y||i.threshold,
"client protection without administrators"),h(i.epoch===0,"a genesis of a later epoch"),h(new Set(f.
map(v=>v.name)).size===f.length,"a client twice");let g=new Set(f.map(v=>Y(v.key)));h(g.size===f.length&&
!g.has(hn),"a client's key that is there twice");for(let v of[...i.keys.values(),...f.map(O=>O.key)])
ge(v);let m=D("juno1/genesis",e.since(n)),w=t===3?e.list(64,ua):[];h(t!==3||w.length,"a recovered le\
dger without a recovery");let[R,x]=[m,0];for(let{ends:v,predecessor:O,term:E,next:b,at:I}of w)x+=v.length+
1,h(O===R,"a recovery of another ledger"),h(Number(E>>32n)+1===x&&b.epoch===x,"a recovery of another\
 epoch"),R=I.hash;return{ledger:R,open:s,membership:i,clients:f,upgraded:l,rules:p,protects:y,origin:m,
recoveries:w}}a(ve,"readGenesis");function ua(e){let t=a(x=>({before:x.hex(32),entry:Be(x),certificate:Ar(
x)}),"end"),n=e.list(65536,t),[r,o,s]=[e.u64(),e.u64(gt),e.sized(524288)],i=e.byte(0,1)?Ar(e):void 0,
[c,f]=[dt(e,100),dt(e,100)],u=T(s,x=>{x.byte(2);let[v,O]=[x.hex(32),yn(x)];return{previous:v,next:O,
predecessor:x.hex(32),head:x.position()}}),{head:d,next:l}=u;h(d.index<2n**63n-1n,"a recovery after \
too many entries");for(let x of l.keys.values())ge(x);let[p,y]=[d.index+1n,D("",s)],g={index:p,hash:X(
d.hash,p,{term:r,time:o,type:be,payloadHash:y})},m=a(x=>q(z(x,8)),"u64"),w=`${m(r)}${m(o)}04${y}`,R=`\
010201${m(r)}${m(p)}${g.hash}00${d.hash}${w}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,
halts:f,...u,at:g,end:R}}a(ua,"readRecovery");function ha(e){let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),
e.u32(),e.byte(0,1,2,3)],s=o&1?e.position():void 0,i=o&2?e.position():void 0,c=e.position();h(r,"a v\
ote of node 0");let f=e.since(t);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:f,key:e.
hex(8),signature:e.bytes(64)}}a(ha,"readVote");function Ne(e){let t=mn(e);return h(t.before&&t.first,
"a certificate that does not stand alone"),{...t,before:t.before,first:t.first}}a(Ne,"readCertificat\
e");function mn(e){let t=Ar(e);return h(!t.prepare,"no commit certificate"),t}a(mn,"readProof");function Ar(e){
let t=e.at;e.byte(1);let[n,r]=[e.byte(1,2)===1,e.byte(0,1)],[o,s,i]=[e.u64(),e.position(),e.list(100,
ha)];if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:e.since(t)};let[c,f]=[e.hex(32),et(
e)],u=[f,...e.list(65536,et)];return{term:o,at:s,votes:i,before:c,first:f,headers:u,prepare:n,bytes:e.
since(t)}}a(Ar,"readAny");function dt(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));
return h(Wt(n.map(r=>r.id)),"approvals that are not in order"),n}a(dt,"readApprovals");function St(e){
e.byte(1);let[t,n]=[e.hex(32),yn(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:dt(e),approvals:dt(
e)}}a(St,"readChange");function Rr(e){let t=e.byte(1,2,3),n=t===2,r=n?e.byte(3,4):0,[o,s]=[!n&&e.byte(
0,1)===1,e.uvarint()],[i,c]=t===3?[!1,o]:[o,void 0];e.text(1024);let f=e.since(0);return{upgrade:n,rules:r,
halted:i,protects:c,nonce:s,body:f,approvals:dt(e,100)}}a(Rr,"readModeChange");function fe(e){e.byte(
1);let[t,n,r,o]=[e.byte(0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(65536)],
c=t===2?e.uvarint():0n,f=t===2?e.list(63,g=>g.hex(8)):[];h(t!==2||c||f.length,"a long form without a\
 reason"),h(Wt(f)&&!f.includes(n),"cosigners that are not in order"),h(r,"request 0");let u=e.since(
0),d=t===1?new Uint8Array:e.bytes(64),l=f.map(()=>e.bytes(64)),p=N(u,...l);return{kind:oe,...{form:t,
key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:f},cosigned:u,cosignatures:l,body:p,signature:d}}
a(fe,"readCommand");function De(e){let t=e.byte(1,2)===2,[n,r,o]=[e.hex(8),e.uvarint(),e.uvarint(t?110000n:
4095n)];h(o&&r&&r+o<=ce,"a batch without commands or numbers");let[s,i]=[e.hex(32),e.since(0)];return{
kind:Je,atomic:t,key:n,first:r,count:o,root:s,body:i,signature:e.bytes(64)}}a(De,"readBatchHead");function $t(e){
let t=e.byte(1,2),[n,r,o]=[e.byte(1,3,t===1?2:4),e.hex(8),e.uvarint()],s=e.at,[i,c,f]=[e.name(),e.byte(
1,2),e.hex(32)],u=N(P("juno1/request"),e.since(s),z(0,1)),d=e.hex(8),l=N(P("juno1/key-approval"),z(n,
1),e.since(s)),p=e.since(0),y=e.bytes(64),g=t===2?dt(e,100):[];h(o,"request 0"),h(/[^0]/.test(f)===(n!==
3),"with or without a new key"),h(y.some(Boolean)===(n!==3),"with or without a proof of possession"),
h(d!==hn==(n!==1),"with or without a key that ends");let m=e.since(0);return{kind:Wo,key:r,request:o,
...{action:n,client:i,role:c,fresh:f,ends:d,unsigned:p,possessed:y},...{version:t,requested:u,approved:l,
approvals:g},body:m,signature:e.bytes(64)}}a($t,"readKeyChange");function gn(e){let t=e.at,[n,r,o,s]=[
e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(h(e.uvarint(),"a program that cost nothing"),
e.text(128),e.bytes(32));let i=D("juno1/result",e.since(t)),c=e.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).
test(o),`status ${r}, code ${o}`),{code:o,value:s,message:c,hash:i}}a(gn,"readResult");function Br(e){
e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],s=e.position();h(t&&r&&s.index,"an answe\
r of nobody or to nothing");let i=e.since(0),c=gn(e),f={node:t,client:n,request:r,command:o,at:s,result:c},
u=N(i,$(c.hash));return{...f,body:u,key:e.hex(8),signature:e.bytes(64)}}a(Br,"readAnswer");var wn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",ye=a(e=>Number(
e>>32n),"epochOf");function It(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=ye(r.term)+(r.type===be?1:
0);h(ye(t.term)===o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time \
that goes back")})}a(It,"checkOrder");function bn(e,t,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(X(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),It(n.headers);let o=n.first.type===be&&ye(n.first.term)===
ye(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(ye(n.term)===
t.epoch,`a certificate not of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[c,f]=[`node${i.node}`,
t.voters.get(i.node)],u=f&&!s.includes(i.node)&&i.term===n.term;h(u,`a vote of ${c} that does not co\
unt`),s.push(i.node);let d=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.prepared)||n.prepare&&
d(i.accepted),`a vote of ${c} for something else`),h(i.key===Y(f),`a vote under a key that is not th\
at of ${c}`),pe(f,Zo,e,i.body,i.signature,c)}return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum}\
 are a quorum`),s}a(bn,"checkCertificate");function Qo(e){return{members:e.membership,begin:{index:0n,
hash:e.origin},time:0n}}a(Qo,"firstEpoch");function _t(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,c={index:r.index,hash:X(o,r.index,r)};h(r.type===be&&ie(c,s.at),"an epoch that ends with\
 another entry");let f=r.index>t.begin.index&&r.time>=t.time;h(f,"an epoch that ends too early"),h(r.
index>1n||o===t.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,"an epoch whose end\
 is not committed"),bn(e,i,s);let u=T(r.payload,St);return kr(e,i,u),{members:u.next,begin:c,time:r.
time}}a(_t,"nextEpoch");function kr(e,t,n){let{next:r,approvals:o,possessed:s,body:i}=n;h(n.previous===
t.hash,"a change of other members"),h(r.epoch===t.epoch+1,"an epoch that is not the next one"),Fe(e,
t,dn,i,o);let c=[...r.keys.keys()].filter(f=>!t.keys.has(f));h(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:f,signature:u}of s){let d=r.keys.get(f);h(d&&c.includes(f),
"a proof of possession of a key that is not new"),ge(d),pe(d,ln,e,i,u,"a proof of possession")}}a(kr,
"checkChange");function Fe(e,t,n,r,o){let s=t.threshold>0&&o.length>=t.threshold;h(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let f=t.admins.get(i);h(f,`an approval by ${i}, wh\
o is no administrator`),pe(f,n,e,r,c,"an approval")}}a(Fe,"checkApprovals");function vn(e,t,n){let r=Le(
t,n.term,n.at),o=t[r.members.epoch+1];if(o?.recovery){if(q(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=bn(e,r.members,n),i=!o||n.first.type!==be||ie(n.at,o.begin);return h(i,"an epoch w\
ith two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
vn,"checkFinal");function Le(e,t,n){let r=ye(t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members a\
re not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||ie(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(Le,"inForce");function En(e,t,n,r){
let[o,s]=[e,0];for(;n>1n;t/=2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path \
that is too short"),o=t%2n===0n?D("",o,i):D("",i,o)}return h(s===r.length,"a path that is too long"),
o}a(En,"merkleRoot");function ke(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}a(ke,"timeText");var tt=a(e=>`${e>>32n}.${e&0xffffffffn}`,
"termText");function Nt(e,t){return e.recoveries.find(r=>ye(t)<=ye(r.term))?.predecessor??e.ledger}a(Nt,"idOf");
function nt(e,t=[]){let n=[Qo(e)],r=a(s=>X(s.before,s.entry.index,s.entry)+q(s.certificate.bytes),"n\
ame"),o=[];for(let s of e.recoveries){for(let{before:i,entry:c,certificate:f}of s.ends){h(f.before&&
f.first,"a certificate that does not stand alone");let u={before:i,entry:c,certificate:{...f,before:f.
before,first:f.first}};n.push(_t(s.predecessor,n.at(-1),u)),o.push(r(u))}n.push(da(n,s)),o.push(s.at.
hash+s.end)}return t.forEach((s,i)=>{i>=o.length?n.push(_t(e.ledger,n.at(-1),s)):h(r(s)===o[i],"an e\
nd of an epoch that is not the genesis's")}),n}a(nt,"proveEpochs");function da(e,t){let[{members:n,begin:r,
time:o},s]=[e.at(-1),t.certificate],[i,c,f]=[r,BigInt(n.epoch)<<32n,o];if(s){let{before:y,first:g}=s;
h(y&&g,"a certificate that does not stand alone"),Le(e,s.term,s.at),bn(t.predecessor,n,{...s,before:y,
first:g}),i=g.type===be?{index:s.at.index-1n,hash:y}:s.at,[c,f]=[s.term,g.time>f?g.time:f]}h(ie(t.head,
i),"a recovery after another entry than the certified one"),h(t.term===c&&t.time>=f,"a recovery of a\
nother term, or before its head"),h(t.previous===n.hash,"a recovery of other members"),Fe(t.predecessor,
n,dn,$("02"+t.at.hash),t.approvals);let u=N($("0101"),te(ce),le(P(`superseded by ledger ${t.at.hash}`)));
Fe(t.predecessor,n,Tt,u,t.halts);let d=i.index;if(s?.prepare){let y=s.votes.map(m=>m.committed.index).
sort((m,w)=>m>w?-1:+(m<w)),g=y[n.faulty]>r.index?y[n.faulty]:r.index;g<d&&(d=g)}let l=[...n.names].filter(
([y])=>t.approvals.some(g=>g.id===y)),p={...t,committed:d,names:l.map(([,y])=>y)};return{members:t.next,
begin:t.at,time:t.time,recovery:p}}a(da,"recoveredEpoch");var Jo=a(e=>e.flatMap(t=>t.recovery??[]),"\
recoveriesOf");function On(e){let t=Jo(e).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor}\
 after entry ${r.head.index}/${r.head.hash}, by a recovery dated ${ke(r.time)} that these administra\
tors of epoch ${ye(r.term)} approved: ${ct(r.names.join(", "))}`);return t.length?[...t,"not proven:\
 that a recovery lost no entries, or that no other ledger continues the same one"]:[]}a(On,"recovery\
Sentences");function An(e,t,n){let r=t&&T(t,ve),o=[void 0,e.ledger,r?.ledger].includes(n);return h(o,
`it is of ledger ${e.ledger}`),r}a(An,"readSuccessor");function Rn(e,t,n){if(!t)return On(e.epochs);
let r=nt(t);if(t.ledger!==e.ledger){let s=Jo(r).find(f=>f.predecessor===e.ledger);h(s,`it is of ledg\
er ${e.ledger}, which the successor does not continue`);let c=e.epochs.slice(0,ye(s.term)+1).every((f,u)=>ie(
f.begin,r[u].begin));h(c,"two histories: an epoch with two ends"),la(e,s)}let o=[`proven: entry ${e.
index} is in the history of ledger ${t.ledger}`];return n!==t.ledger&&o.push("not proven: that this \
is the successor you mean; compare its hash"),[...o,...On(r)]}a(Rn,"lineage");function la(e,t){let n=e.
chain[Number(t.head.index-e.index)];n!==t.head.hash&&(h(e.index<t.head.index&&e.term<=t.term,`lost i\
n the recovery: the receipt proves entry ${e.index} of ledger ${e.ledger}, and ledger ${t.at.hash} d\
oes not have it: that one continues after entry ${t.head.index}/${t.head.hash}`),h(e.index<=t.committed||
!n&&e.committedIn<=t.term,`the genesis does not show whether the entry is inherited: the entries aft\
er ${t.committed} were only prepared when ledger ${e.ledger} was recovered; verify the successor's d\
irectory or export with --known ${e.index}/${e.chain[0]}`))}a(la,"checkInherited");function pa(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=ga(ma(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
ie(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",...On(r.epochs),wn];return t||i.push("not proven: t\
hat this is the ledger you mean; compare its hash"),i}a(pa,"verifyExport");var ya=1<<29;function ma(e){
let t=[],n=0,r=new mo(o=>{n+=o.length,h(n<=ya,"more than 512 MiB of contents, which juno verify can \
check"),t.push(o)});try{return r.push(e,!0),N(...t)}catch(o){throw o instanceof W?o:new W(`this expo\
rt is damaged: ${o}`)}}a(ma,"unpack");var[Bn,Tr,Sr,$r,es]=[1,4,5,6,7];function ga(e,t,n){let r=new Pe(
e),o=t?[Bn,es,Tr,$r]:[Bn,Tr,Sr,$r],s,i=-1;for(;;){let c=r.at,f=r.byte(1,2,3,4,5,6,7);h(f!==2&&f!==3,
"it begins with a state: only whole ledgers are checked here");let u=new Pe(r.bytes(r.u32()));r.bytes(
4);let d=o.indexOf(t&&f===Sr?Tr:f),l=d>i||d===i&&f!==Bn;if(h(u.data.length&&l,`a frame of type ${f} \
in the wrong place`),i=d,f===Bn){let p=T(u.data,ve);h((n??p.ledger)===p.ledger,`it is of ledger ${p.
ledger}`),s=new _r(p);continue}if(h(s,"an export without a genesis"),f===$r){let[p,y,g]=[u.u64(),u.u64(),
u.hex(32)],m=!p&&y===s.tip.index&&u.at===u.data.length;return h(m&&g===D("",e.subarray(0,c)),"an exp\
ort that was changed"),h(r.at===e.length,"something behind the end"),s}if(f===es)s.end(T(u.data,xa));else if(f===
Sr)s.record(u,t);else for(;u.at<u.data.length;)s.append(Be(u))}}a(ga,"readFrames");function xa(e){let[
t,n]=[e.hex(32),Be(e)];return{before:t,entry:n,certificate:Ne(e)}}a(xa,"readEnd");var Ir=2,ts=4096n,
_r=class{constructor(t){this.genesis=t;this.ledger=t.ledger,this.signing=t.origin,this.epochs=nt(t),
this.tip=this.proven={index:0n,hash:t.origin},this.hashes=[t.origin],this.members=t.membership,this.
upgraded=t.upgraded,this.rules=t.rules,this.protection={on:t.protects,nonce:0n};for(let{name:n,role:r,
key:o}of t.clients)this.keys.set(Y(o),{client:n,role:r,key:o}),this.lines.set(n,[Y(o)])}genesis;static{
a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(t){let n=Number(t.certificate.
term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(_t(this.ledger,this.epochs.at(-1),t));return}let{
index:o}=t.entry,s={index:o,hash:X(t.before,o,t.entry)};h(ie(r.begin,s),`epoch ${n} with two ends`)}record(t,n){
let[r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record \
before its entry"),r===32){let i=T(s,mn);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=T(s,l=>(l.byte(1),[l.sized(524288),Ne(l)])),
{first:f,before:u}=c,d=f.type===be&&f.payloadHash===D("",i);h(d&&c.at.index===o,"a record that speak\
s of another entry"),this.end({before:u,certificate:c,entry:{index:o,payload:i,...f}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let c=n.before??this.hashes[i-1],f=n.first??this.headers[i],u=this.headers.slice(i,
Number(o)+1),d=n.first?n.headers:u;vn(Nt(this.genesis,n.term),this.epochs,{...n,before:c,first:f,headers:d}),
n.at.index>this.proven.index&&(this.proven=n.at)}if(t){h(!this.batch?.head.atomic,"an atomic batch t\
hat is not complete");for(let{begin:n}of this.epochs){let r=this.hashes[Number(n.index)];h((r??n.hash)===
n.hash,"an epoch that ended with another entry")}}}append(t){h(t.index===this.tip.index+1n,`entry ${t.
index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&It([n,t]);let r=this.genesis.recoveries.
find(i=>i.at.index===t.index);r?this.recover(t,r):this.judge(t);let{payload:o,...s}=t;this.headers.push(
s),this.tip={index:t.index,hash:X(this.tip.hash,t.index,t)},this.hashes.push(this.tip.hash)}recover(t,n){
h(!this.batch,"a batch that is not complete"),h(X(this.tip.hash,t.index,t)===n.at.hash,"another entr\
y than the recovery"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===ce&&(this.mode=
{halted:!1,nonce:0n})}judge(t){let n=Re[t.type];if(n==="command")return this.command(t);if(h(!this.batch,
"a batch that is not complete"),n==="batch"){let r=T(t.payload,De);h(!this.mode.halted,"a batch whil\
e the ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(t);else if(n===
"config"){let r=T(t.payload,St);kr(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=T(t.payload,Rr);if(r.protects!==void 0){h(this.upgraded,"client protection before rules ve\
rsion 3"),h(r.nonce>this.protection.nonce,"a change of protection that was there before"),Fe(this.signing,
this.members,Tt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}h(r.nonce>this.
mode.nonce,"a halt or resume that was there before");let o=this.members;if(r.upgrade&&!o.threshold){
let s=new Map([...o.voters.values()].map(i=>[Y(i),i]));o={...o,admins:s,threshold:s.size}}Fe(this.signing,
o,Tt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,r.rules)}else
h(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=T(t.payload,fe);
h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(h(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),h(!o.atomic||t.time===this.headers.at(-1)?.time,"an atomic batch of two times"),s.push(
D("\0",t.payload)),!(s.length<o.count)&&(h(wa(s)===o.root,"a batch of other commands than were signe\
d"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return h(r&&n.index<=(r.until??n.index),`e\
ntry ${n.index} by key ${t}`),r}check(t,n){pe(t.key,n.kind,this.signing,n.body,n.signature,t.client)}use(t,n){
let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%ts),s=r.highest-n<ts&&r.used[o]!==n;h(n>
r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&(r.highest=n),this.requests.
set(t,r),this.signed++}changeKey(t){let n=T(t.payload,$t),r=this.signer(n.key,t);this.check(r,n),h(n.
version===1||this.upgraded,"a key change of version 2 before rules version 3");let o=this.lines.get(
n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;if(n.action===1)h(!s||n.version===
1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(n.ends):o.at(-1)===n.ends;h(d&&(i||
n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(n,r,s),this.use(r.client,
n.request),i&&(s.until=t.index),n.action===3)return;let c=Y(n.fresh);ge(n.fresh),h(!this.keys.has(c),
"a new key that is not new");let[f,u]=n.version===1?[this.signing,n.unsigned]:["00".repeat(32),n.requested];
pe(n.fresh,ln,f,u,n.possessed,"a new key"),this.keys.set(c,{client:n.client,role:n.role,key:n.fresh}),
n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(t,n,r){let o=n.client===t.client;
if(h(!(o&&t.action===4),"a key that its own client replaced"),t.approvals.length)Fe(this.signing,this.
members,t.kind,t.approved,t.approvals);else if(t.action===2)h(o&&n.role===t.role,"a key that somebod\
y else rotated");else if(!(o&&t.action===3)){h(n.role===Ir,"a key that a client changed for another");
let s=t.action===3?r?.role===Ir:r||t.role===Ir;h(!(this.protection.on&&s),"a key change that adminis\
trators must approve")}}};function wa(e){for(;e.length>1;){let t=[];for(let n=0;n<e.length;n+=2){let[
r,o]=[e[n],e[n+1]];t.push(o===void 0?r:D("",r,o))}e=t}return e[0]}a(wa,"rootOf");var rt="##CODE",ba=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Ht=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)([ \t\r\n"{]|$)/,va=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function Hr(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(rt);if(Ht.test(t)&&(!n||ns(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&ns(t,!0))return 2;if(ba.test(t))return 0;let r=[...t.matchAll(va)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}a(Hr,"languageOf");var Ea=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect)[ \t\r\n"{(])))/,
Oa=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function rs(e){let t=Hr(e),[n,r]=[e.indexOf(rt),e.lastIndexOf(rt)];if(n<0)return t;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(e.slice(n+rt.length));if(t===1&&!o&&Aa(e.slice(0,n))||(t!==1||r>n)&&Ra(e.slice(r+rt.length)))throw new TypeError(
`the text has two readings: ${rt} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return t}a(rs,"onlyLanguageOf");function Aa(e){let t=Ea.exec(e);if(!t)return!1;let{
quoted:n,comment:r,loose:o}=Nr(e,t[1]?-1/0:1);return t[1]&&o?!1:n||r&&!Nr(e,1/0).closed}a(Aa,"opensC\
ode");function Ra(e){let t=Oa.exec(e);return t!==null&&(!t[1]||Nr(e,-1/0).closed)}a(Ra,"isWhole");function Nr(e,t){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<e.length;i++){let c=e[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=t:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Nr,"o\
penAtEnd");function ns(e,t){let[n,r,o]=[0,!1,!1];for(let s=0;s<e.length;s++){let i=e[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(rt,s))return!1}}return!r&&n===0}a(ns,"marksAr\
eText");var Ba=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*")( +id +"([^"\\]|\\.)*")? +(ref|key) +"[^"]/,
os=a(e=>Ba.test(e)&&Hr(e)===3,"isIdempotent");var xe=class extends Error{static{a(this,"Problem")}status=0;details={}},Te=class extends xe{static{
a(this,"Unavailable")}},ze=class extends xe{static{a(this,"NumberUsed")}status=409},Se=class extends xe{static{
a(this,"NumberTooOld")}status=409},lt=class extends Error{constructor(n,r,o){let s=o?`repeat the cal\
l with the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command \
may be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}},Tn=a(e=>new Promise(t=>setTimeout(t,e)),"pause"),Ut=a(e=>btoa(Array.from(e,t=>String.
fromCharCode(t)).join("")),"toBase64"),Ct=a(e=>Uint8Array.from(atob(e),t=>t.charCodeAt(0)),"fromBase\
64"),ka=6e4,kn=class{constructor(t,n){this.url=t;this.token=n}url;token;static{a(this,"Gateway")}async open(t,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+t,{headers:o,...n});if(s.ok)return s;throw Sa(s.status,
await s.text())}send(t,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(t,
{...s,signal:AbortSignal.timeout(ka)},o)}async ask(t,n,r="POST",o){return(await this.send(t,n,r,o)).
json()}async query(t,n){return(await this.ask("/v1/query",Ur(t,n))).rows}};function Ur(e,t){let n=t.
map(o=>typeof o=="bigint"?Ta(o):o),r={...typeof e=="string"?{sql:e}:e,args:n};return delete r.limited,
r}a(Ur,"questionBody");var Ta=a(e=>({type:BigInt.asIntN(64,e)===e?"integer":"amount",value:String(e)}),
"bigArgument");function Sa(e,t){let n=[408,429].includes(e)||e>=500?Te:xe,r=new n(`${e}: ${t}`);r.status=
e;try{r.details={...JSON.parse(t)}}catch{}return r}a(Sa,"problemOf");function $a(e,t,n){return{account:e,side:"debit",amount:t,currency:n}}a($a,"debit");function Ia(e,t,n){
return{account:e,side:"credit",amount:t,currency:n}}a(Ia,"credit");function ss(e){let t=e.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...e,tags:e.tags??{},postings:t}}a(ss,"postedEntry");var _a=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var is=a((e,t)=>t?is(t,e%t):e,"gcd");function Ke(e){if(typeof e!="string"&&typeof e!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof e} ${e}`);let t=String(e),n=t.length<=1e3&&_a.exec(
t);if(!n)throw new RangeError(`"${t.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[f,u]=[i&&t[0]==="-"?"-":
"",is(i,c)];[i,c]=[i/u,c/u];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return f+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${f}${i}%${c}`}a(Ke,
"amountText");var Cr="[A-Z][A-Z0-9]{0,31}",$n="asset|liability|equity|income|expense",In="open|frozen|closed",Na={
'"':'\\"',"\\":"\\\\","\n":"\\n"};function $e(e){if(typeof e!="string")throw new TypeError(`want a s\
tring, not ${e}`);if(/\p{Surrogate}/u.test(e))throw new RangeError("a text has an unpaired surrogate");
if(e.includes("\0"))throw new RangeError("a text contains a zero byte");let t=a(n=>Na[n]??`\\u{${n.charCodeAt(
0).toString(16)}}`,"escape");return`"${e.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,t)}"`}a($e,"quote");
function fs(e,t){let n=`Group key ${$e(t)}`;return Ht.test(e)?e.startsWith("Group")?n+e.slice(5):`${n}\
 { ${e} }`:`${n} { Do ${$e(e)} }`}a(fs,"withKey");function _n(e,t){for(let n of Object.keys(e))if(n!==
"idempotencyKey"&&!t.includes(n))throw new TypeError(`there is no option ${n}`)}a(_n,"checkOptions");
var as=256;function Sn(e,t){let n=$e(e);if(e==="")throw new RangeError(`${t} is empty`);if(P(e).length>
as)throw new RangeError(`${t} has more than ${as} bytes`);if(/\p{Cc}/u.test(e))throw new RangeError(
`${t} has a control character`);return n}a(Sn,"quoteName");function Ee(e,t,n){if(typeof e=="string"&&
new RegExp(`^(${t})$`).test(e))return e;throw new RangeError(`"${String(e).slice(0,80)}" is not ${n}`)}
a(Ee,"bareWord");function Pr(e){e!==void 0&&Ee(e,"[!-~]{1,200}","an idempotency key: 1 to 200 visibl\
e ASCII characters")}a(Pr,"checkIdempotencyKey");function Pt(e){if(Ee(e,"(?!0000)\\d{4}-\\d\\d-\\d\\d",
"a date such as 2026-01-31"),new Date(e).toJSON()?.startsWith(e))return e;throw new RangeError(`ther\
e is no day ${e}`)}a(Pt,"dateText");function cs(e){if(Object.prototype.toString.call(e)!=="[object O\
bject]")throw new TypeError(`want a plain object, not ${e}`);return Object.entries(e).sort(([t],[n])=>q(
P(t))<q(P(n))?-1:1)}a(cs,"sorted");var pt=class{static{a(this,"Clauses")}words;body={};constructor(t,n,r){
this.words=[t],_n(n,[...r,"tags"])}write(t,n){return{text:this.words.join(" "),method:t,path:n,body:this.
body}}name(t,n,r){this.words.push(`${t} ${Sn(r,n)}`.trimStart()),this.body[n]=r}choice(t,n,r){n!==void 0&&
(this.words.push(t,Ee(n,r,`one of ${r}`)),this.body[t]=n)}money(t,n){let r=Ke(t);return this.words.push(
r,Ee(n,Cr,"a currency such as USD")),r}limit(t,n,r){if(n===void 0||typeof n=="string")return this.choice(
t,n,r);let o={};for(let[s,i]of cs(n))this.words.push(t),o[s]=this.money(i,s),this.body[t]=o}tags(t={}){
for(let[n,r]of cs(t))this.words.push("tag",Sn(n,"the key of a tag"),$e(r)),this.body.tags={...t}}header({
id:t,reference:n,date:r,memo:o,tags:s}){t!==void 0&&this.name("id","id",t),n!==void 0&&this.name("re\
f","reference",n),r!==void 0&&this.words.push("date",this.body.date=Pt(r)),o!==void 0&&o!==""&&this.
words.push("memo",$e(this.body.memo=o)),this.tags(s)}postings(t){if(!t.length)throw new RangeError("\
an entry has no postings");this.body.postings=t.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&
this.words.push(`${this.words.pop()},`),this.words.push(Ee(r,"debit|credit","debit or credit")),this.
words.push(Sn(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(
`${c}: a posting has no sign; swap debit and credit instead`)})}settings({kind:t,floor:n,ceiling:r,tags:o}){
this.choice("kind",t,$n),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},
us=["id","reference","date","memo"],hs=["kind","floor","ceiling"];function Nn(e,t){let n=new pt("Pos\
t",t,us);return n.header(t),n.postings(e),n.write("POST","/v1/journal")}a(Nn,"post");function ds(e,t){
let n=new pt("Reverse",t,us);return n.name("","reverses",e),n.header(t),n.write("POST","/v1/journal/\
reversals")}a(ds,"reverse");function ls(e,t){let n=new pt("Open",t,[...hs,"owner"]);return n.name("",
"name",e),t.owner!==void 0&&n.name("owner","owner",t.owner),n.settings(t),n.write("POST","/v1/accoun\
ts")}a(ls,"openAccount");function ps(e,t){let n=`SetAccount ${Sn(e,"name")}`,r=new pt(n,t,[...hs,"st\
atus"]);if(r.choice("status",t.status,In),r.settings(t),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(e)}`);return e!=="."&&
e!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(ps,"setAccount");var ys=11e4,Ua=15<<20,Ca=65e3;function Pa(e,t){try{let{postings:n,...r}=e;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return Nn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${t}]: ${n.message}`),
n}}a(Pa,"entryWrite");function ms(e){let t=[],n=0;for(let[r,o]of e.entries()){let s=Pa(o,r);if(n+=P(
s.text).length,r===ys||n>Ua)throw new RangeError(`a batch holds at most ${ys} entries, 15 MiB of tex\
t`);t.push(s)}if(!t.length)throw new RangeError("a batch has no entries");return t}a(ms,"entryWrites");
var gs=a(e=>e.map(t=>t.text).join("; "),"statements"),xs=a(e=>P(gs(e)).length<=Ca,"fitsGroup");function ws(e){
let t={entries:e.map(n=>n.body)};return{text:`Group { ${gs(e)} }`,method:"POST",path:"/v1/batches",body:t}}
a(ws,"batchWrite");function bs(e,t){let{status:n,message:r=""}=e,[o="",s=1]=/^statement (\d+) of the group: /.
exec(r)??[];if(n!=="refused"||!o&&t>1)return e;let i=Number(s)-1;return{...e,entry:i,message:`entrie\
s[${i}]: ${r.slice(o.length)}`}}a(bs,"nameRefusedEntry");var vs=4,Ma=100,qa=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function ja(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?or(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}a(ja,"decode");function Da(e){h(e.length<=Ma,"a number of mor\
e than 100 characters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);h(t,`${e}, which no receipt has`);
let[,n="",r="",o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=ce,`${e} is not an integer from\
 0 to 2^64-1`),c}a(Da,"exactInteger");function Mt(e,t=!1){let n=ja(e);JSON.parse(n);let r=n.matchAll(
qa),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let u=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(u),"an unpaired surrogate"),u}if(t&&i==="null")return null;if(i!=="{"&&i!=="[")return Da(i);if(h(
c<vs,`nested more than ${vs} levels deep`),i==="["){let u=[];for(;(i=o())!=="]";)u.push(s(i,c+1));return u}
let f=Object.create(null);for(;(i=o())!=="}";){let u=s(i,c);h(!(u in f),`duplicate key ${JSON.stringify(
u.slice(0,40))}`),f[u]=s(o(),c+1)}return f}return a(s,"read"),s(o(),0)}a(Mt,"parseJSON");function ae(e){
return typeof e=="string"?JSON.stringify(e):typeof e!="object"||e===null?String(e):Array.isArray(e)?
`[${e.map(ae)}]`:`{${Object.keys(e).filter(n=>e[n]!==void 0).sort().map(n=>`${ae(n)}:${ae(e[n])}`)}}`}
a(ae,"canonical");var Es="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Os=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Mr(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}a(Mr,"unbase64");function Hn({checkpoint:e,path:t}){h(P(e).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),
h(t.length<=64,"a path that is too long"),t.forEach(u=>$(u,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Mr(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(u=>{let[d,l,...p]=u.split(" ");h(d==="\u2014"&&l&&!Os.test(l),"a signature of nob\
ody");let y=Mr(p.join(" "));return h(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:q(i),signatures:c,path:t}}a(Hn,"readSeen");function Un(e){
let[t,n,...r]=e.split("+"),o=Mr(r.join("+"));h(t&&!Os.test(t)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=q(o.subarray(1));return ge(s),h(D(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}a(Un,"readWitness");function Cn(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let c=En(D("\0",n.hash),n.index-1n,e.size,e.path);h(c===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];h(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:f}of e.signatures){let u=r.find(g=>g.name===
c&&g.id===q(f.subarray(0,4)));if(!u||s.has(u.key))continue;let d=BigInt("0x"+q(f.subarray(4,12)).padStart(
1,"0")),l=P(`cosignature/v1
time ${d}
${e.text}`),p=f.length===76&&d<=253402300799n;h(p&&un(u.key,l,f.subarray(12)),`${c} did not sign tha\
t`);let y=new Date(Number(d)*1e3).toISOString();s.set(u.key,`${c} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Cn,"checkSeen");var qr=["any","integer","text","amount","real","bytes","boolean","index","time"],Fa=qr.slice(1,6),La={
any:"text",index:"integer",time:"text"};function Pn(e){return h(qr.includes(e),"an unknown type"),Uint8Array.
of(qr.indexOf(e))}a(Pn,"typeByte");function qt(e){return h(typeof e=="string","a text that is not a \
string"),le(P(e))}a(qt,"textBytes");function za(e){if(!Number.isFinite(e))return String(e);if(e===0)
return Object.is(e,-0)?"-0.0":"0.0";let t=Math.abs(e);return t<1e-4||t>=1e16?e.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(e)?`${e}.0`:String(e)}a(za,"realText");function Ka(e){let t=new Uint8Array(
8),n=new DataView(t.buffer);return e.startsWith("NaN:")?(t.set($(e.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(e)),h(e!=="NaN"&&za(Number(e))===e,"a value th\
at is not of type real")),t}a(Ka,"realBytes");function Ga(e,t){if(e==="time"){let r=/^\d{4}-/.test(t)?
Date.parse(t):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===t;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(t)&&BigInt.asIntN(64,BigInt(t))===BigInt(
t);return h(n,`a value that is not of type ${e}`),BigInt(t)}a(Ga,"integerOf");function As(e){return h(
e==="true"||e==="false","a value that is not of type boolean"),+(e==="true")}a(As,"truth");function jr(e,t){
h(typeof t=="string"&&e!=="any","a value that is not a string, or has no type");let n=Pn(e);return e===
"text"||e==="amount"?N(n,qt(t)):e==="bytes"?N(n,le($(t))):e==="real"?N(n,Ka(t)):e==="boolean"?N(n,z(
As(t),1)):N(n,z(BigInt.asUintN(64,Ga(e,t)),8))}a(jr,"valueBytes");var Dr=a(e=>JSON.stringify(Object.
keys(e).sort()),"fieldsOf");function Rs(e){if(Dr(e)==='["type","value"]')return jr(e.type,e.value);h(
Dr(e)==='["hex","type"]'&&["text","amount"].includes(e.type),"a bad value");let t=$(e.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(t);return h(q(P(n))!==e.hex,"UTF-8 in hexadecimal digits"),N(Pn(e.type),
le(t))}a(Rs,"typedBytes");function Bs({name:e,...t}){let n=e===void 0||e!==null&&/^[A-Za-z_]\w{0,63}$/.
test(e);h(n,"an argument with a name that no parameter has");let r=t.type==="null"&&Dr(t)==='["type"\
]';return N(qt(e??""),r?Uint8Array.of(0):Rs(t))}a(Bs,"argumentBytes");function ks(e,t){let n=La[e]??
e;if(t===null)return Uint8Array.of(0);if(typeof t=="string")return n==="boolean"?jr("integer",String(
As(t))):jr(n,t);let o=n==="boolean"&&t.type==="integer"&&/^[01]$/.test(t.value??"")||t.type===n&&t.value!==
void 0;return h(Fa.includes(t.type)&&!o,"a cell with a type that it cannot have"),Rs(t)}a(ks,"cellBy\
tes");var Mn="juno query receipt 1",Va=18,Za=1e6,Ts=["dialect","timezone","quotients","parameters","user",
"database","scope"],Fr=/^[ \t\r\n]*set/i,Ya="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Lr(e){try{let t=typeof e=="string"?P(e):e;return t.length>32<<20?!1:Mt(t,!0).format.
startsWith(Mn.slice(0,-1))}catch{return!1}}a(Lr,"isQueryReceipt");function Wa(e){let t=e.at;e.byte(1);
let n={node:e.u32(),term:e.u64(),asked:e.hex(32),at:e.position()};return h(n.node,"a reading of no n\
ode"),{...n,answer:e.hex(32),body:e.since(t),key:e.hex(8),signature:e.bytes(64)}}a(Wa,"readReading");
function Xa({sql:e,settings:t,args:n,at:r}){let o=a(([f,u])=>Ts.includes(f)&&u!=="","known"),s=typeof t==
"object"&&!Array.isArray(t);h(s&&Object.entries(t).every(o),"a bad setting"),h(typeof e=="string"&&!Fr.
test(e),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=Ts.filter(f=>f in t).map(f=>`${f} = '${t[f].replaceAll("'","''")}'`).join(
", "),c=mt.create().update(P("juno1/typed-query"));return c.update(qt(i?`SET STATEMENT ${i} FOR ${e}`:
e)),c.update(te(0)).update(z(r,8)).update(te(n.length)),n.forEach(f=>c.update(Bs(f))),q(c.digest())}
a(Xa,"questionHash");function Qa({columns:e,rows:t}){h(e.length&&t.length*e.length<=Za,"no columns, \
or too many cells");let n=mt.create().update(P("juno1/rows")).update(te(e.length));return e.forEach(
({name:r,type:o})=>n.update(qt(r)).update(Pn(o))),t.forEach(r=>{h(Array.isArray(r)&&r.length===e.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(ks(e[s].type,o)))}),q(
n.update(Uint8Array.of(0)).update(z(t.length,8)).digest())}a(Qa,"rowsHash");function Ja(e){h(e.format===
Mn,`this program knows the format "${Mn}"`),h(e.epochs.length<=4096&&e.readings.length<=100,"too man\
y epochs or readings");let{index:t,previous_hash:n}=e.position;h(typeof t=="bigint","an index that i\
s no number");let r=T($(e.position.header),et);return{words:e,genesis:T($(e.genesis),ve),ends:e.epochs.
map(o=>({before:q($(o.previous_hash,32)),entry:T($(o.entry),Be),certificate:T($(o.certificate),Ne)})),
header:r,asked:Xa(e.query),at:{index:t,hash:X(q($(n,32)),t,r)},answer:Qa(e),readings:e.readings.map(
o=>T($(o.bytes),Wa)),seen:e.witnessed===void 0?void 0:Hn(e.witnessed)}}a(Ja,"readParts");function ec(e){
let t=e.words,{sql:n,settings:r,args:o,at:s}=t.query,{previous_hash:i,header:c}=t.position,[f,u]=[tt(
e.header.term),ke(e.header.time)];return{format:Mn,cluster:e.genesis.ledger,query:{sql:n,settings:r,
args:o,at:s},columns:t.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:t.rows,position:{...e.
at,term:f,time:u,previous_hash:i,header:c},readings:e.readings.map((d,l)=>({node:`node${d.node}`,bytes:t.
readings[l].bytes})),epochs:t.epochs.map(({previous_hash:d,entry:l,certificate:p},y)=>({index:e.ends[y].
entry.index,previous_hash:d,entry:l,certificate:p})),genesis:t.genesis,witnessed:t.witnessed&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(ec,"inWords");function tc(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=Mt(e,!0),n=Ja(t);return h(ae(t)===ae(ec(n)),"words that are no\
t those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no query receipt: ${t}`)}}a(
tc,"readQueryReceipt");function nc(e,t){let n=[];for(let o of e.readings){let[s,i]=[`node${o.node}`,
t.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),h(ye(o.term)===
t.epoch,`${s} signed in another epoch`),h(o.key===Y(i),`a signature under a key that is not that of ${s}`),
pe(i,Va,e.genesis.ledger,o.body,o.signature,s),h(o.asked===e.asked,`${s} signed another statement, s\
etting, argument or index`),h(ie(o.at,e.at),`${s} signed another position`),h(o.answer===e.answer,`${s}\
 signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${t.faulty+1} voter signatures`;
return h(n.length>t.faulty,`the result has ${r} that it needs`),n}a(nc,"checkReadings");function jt(e,t,n=[],r=n.
length,o){let s=tc(typeof e=="string"?P(e):e),{query:i,columns:c,rows:f,position:u}=s.words,[d,{index:l,
hash:p}]=[s.genesis.ledger,s.at],y=An(s.genesis,o,t),g=nt(s.genesis,s.ends);h(l>=i.at,"a position be\
fore the entry that was asked for");let m=l>1n||u.previous_hash===s.genesis.origin;h(m,"a first entr\
y that follows no genesis"),h(s.header.time>=Le(g,s.header.term,s.at).time,"an entry older than its \
epoch");let[w,R]=[g.at(-1).members,ke(s.header.time)],x=nc(s,w),v=Cn(s.seen,d,s.at,n.map(Un),r),O={ledger:d,
epochs:g,index:l,term:s.header.term,chain:[p],committedIn:ce},E=[`proven: that is the result at entr\
y ${l} of ${R} in ledger ${d}`,`because ${x.length} of the ${w.voters.size} voters of epoch ${w.epoch}\
 signed that, and it takes ${w.faulty+1}: ${x.join(", ")}`,`proven: the chain hash of entry ${l} is ${p}`,
...v.map(b=>`${b}; witnesses check the entry, and not the rows`),...Rn(O,y,t),`assumed: at most ${w.
faulty} of those ${w.voters.size} voters lie`,Ya,"not proven: that later entries have not changed th\
e result"];return t||E.push("not proven: that this is the ledger you mean; compare its hash"),{ledger:d,
...i,index:l,hash:p,time:R,columns:c,rows:f,proven:E}}a(jt,"verifyQuery");function Ss(e){let t=a(r=>ct(
ae(r)),"json"),n={dialect:"juno",timezone:"UTC",...e.settings};return[`proven: the statement ${t(e.sql)}`,
`with settings ${t(n)} and arguments ${t(e.args)}`,`has the columns ${t(e.columns)}`,`and exactly ${e.
rows.length} ${e.rows.length===1?"row":"rows"}:`,...e.rows.map(r=>`    ${t(r)}`),...e.proven]}a(Ss,"\
querySentences");var Ge=class extends W{static{a(this,"UnprovenResult")}proven;constructor(t,n){super(t),this.proven=
n}};function rc(e){let{status:t,code:n,value:r,message:o}=e,s=N(z(["ok","refused"].indexOf(t)+1,1),qn(
n),qn(r)),i={status:t,code:n,value:r,message:o},c=BigInt(e.gas??0);return c&&(h(c>0n&&c<=ce,"gas tha\
t is no number"),i={...i,gas:c,at:e.at||void 0,effects:e.effects},s=N(s,te(c),qn(e.at??""),$(e.effects,
32))),s=N(z(c?2:1,1),s,qn(o)),{...T(s,gn),status:t,words:i}}a(rc,"readClaimed");function qn(e){return h(
typeof e=="string","a field of the result that is not a string"),le(P(e))}a(qn,"text");function oc(e,t){
switch(Re[e]){case"command":return T(t,fe);case"batch":return T(t,De);case"key":return T(t,$t)}}a(oc,
"readSigned");function sc(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=T($(e.entry.bytes),Be),
i=a(c=>({before:Dt(c.previous_hash),entry:T($(c.entry),Be),certificate:T($(c.certificate),Ne)}),"rea\
dEnd");return h(r.length<=131072&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:Dt(
e.entry.previous_hash),signed:oc(s.type,s.payload),signer:e.signer===void 0?void 0:Dt(e.signer),cosigners:(e.
cosigners??[]).map(Dt),head:t&&T($(t.head),De),path:(t?.path??[]).map(Dt),result:e.result&&rc(e.result),
answers:n.map(c=>T($(c.bytes),Br)),links:r.map(c=>T($(c),et)),certificate:T($(o.bytes),Ne),ends:e.epochs.
map(i),genesis:T($(e.genesis),ve),seen:e.witnessed===void 0?void 0:Hn(e.witnessed)}}a(sc,"readParts");
function Dt(e){return $(e,32),e}a(Dt,"hex32");var $s=a(e=>e.length?e:void 0,"unlessEmpty");function ic(e,t){
let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===oe){let{key:d,request:l,expires:p,language:y,
text:g}=o;i={key:d,request:l,expires:p,language:y,text:g},i={...i,gas:o.gas||void 0,cosigners:$s(o.cosigners)}}
let c=s&&o?.kind===oe?o.request-s.first:0n,f=s&&{place:c,count:s.count,head:t.batch.head,path:t.batch.
path},u=r.votes.map(d=>`node${d.node}`);return{format:e.seen?"juno receipt 2":"juno receipt 1",cluster:e.
genesis.ledger,entry:{index:n.index,hash:X(e.before,n.index,n),term:tt(n.term),time:ke(n.time),type:Re[n.
type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},signer:t.signer,cosigners:$s(
e.cosigners),batch:f,result:e.result?.words,answers:e.answers.map((d,l)=>({node:`node${d.node}`,bytes:t.
answers[l].bytes})),links:t.links,certificate:{index:r.at.index,term:tt(r.term),nodes:u,bytes:t.certificate.
bytes},epochs:e.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:y,certificate:g}=t.epochs[l];return{
index:d.index,previous_hash:p,entry:y,certificate:g}}),genesis:t.genesis,witnessed:e.seen&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(ic,"inWords");function zr(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=Mt(e),n=sc(t);return h(ae(t)===ae(ic(n,t)),"words that are not\
 those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no receipt: ${t}`)}}a(zr,"rea\
dReceipt");function Ve(e,t,n=[],r=n.length,o){if(Lr(e))return Ss(jt(e,t,n,r,o));let s=zr(typeof e=="\
string"?P(e):e),{entry:i,certificate:c,links:f}=s,u=s.genesis.ledger,d=An(s.genesis,o,t),l=nt(s.genesis,
s.ends),{members:p,voted:y}=vn(Nt(s.genesis,c.term),l,c);h(i.index>1n||s.before===s.genesis.origin,"\
a first entry that follows no genesis");let g={index:i.index,hash:X(s.before,i.index,i)};Le(l,i.term,
g);let m=[g.hash];if(ie(g,c.at))h(!f.length,"links that lead nowhere");else{let b=g;for(let C of f){
let j=b.index+1n;b={index:j,hash:X(b.hash,j,C)},Le(l,C.term,b),m.push(b.hash)}let I=b.index+1n===c.at.
index&&b.hash===c.before;h(I,"a chain that does not lead to the certificate"),It([i,...f,c.first]),m.
push(c.at.hash)}let w=`entry ${i.index} (${Re[i.type]}) of ${ke(i.time)}`,R=ac(s),{result:x,problem:v}=cc(
s,g,l.at(-1).members),O={ledger:u,epochs:l,index:i.index,term:i.term,chain:m,committedIn:c.term},E=[
`proven: ${w} is in ledger ${u}`,`proven: its chain hash is ${g.hash}, and with it everything before\
 it`,y.length?`because ${y.length} of the ${p.voters.size} voters of epoch ${p.epoch} signed that en\
try ${c.at.index} is final: ${y.map(b=>`node${b}`).join(", ")}`:`because the chain leads to the reco\
very at index ${c.at.index}, which the ledger's id covers; no voter attests that entry`,...R,...x,...Cn(
s.seen,u,g,n.map(Un),r),...Rn(O,d,t),`assumed: at most ${p.faulty} of those ${p.voters.size} voters \
lie`,n.length?Es:wn];if(t||E.push("not proven: that this is the ledger you mean; compare its hash"),
v)throw new Ge(v,E);return E}a(Ve,"verify");function Is(e,t){let n=e.genesis.clients.find(r=>r.key===
t)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested on\
ly: whose key that is; the genesis does not know it, the voters accepted it"}a(Is,"owner");function ac(e){
let{signed:t,signer:n,head:r}=e,o=Nt(e.genesis,e.entry.term);if(!t)return h(!n&&!e.cosigners.length&&
!r,"a signer, of an entry that has none"),[];let s=t;if(t.kind===oe&&t.form===1){h(r&&r.key===t.key,
"a command of a batch, without the head of its batch");let u=t.request-r.first;h(u>=0n&&u<r.count,"a\
 command that is not in its batch");let d=En(D("\0",e.entry.payload),u,r.count,e.path);h(d===r.root,
"a command that is not in its batch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Y(n)===
s.key,"the key of somebody who did not sign"),ge(n),pe(n,s.kind,o,s.body,s.signature,"the client");let i=t.
kind===oe?`request ${t.request}, ${JSON.stringify(t.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,
Is(e,n)],f=[...e.cosigners];return t.kind===oe&&t.cosigners.forEach((u,d)=>{let l=f[0];if(!l||Y(l)!==
u){c.push(`not proven: that key ${u} signed it, which it names`);return}ge(l),pe(l,oe,o,t.cosigned,t.
cosignatures[d],"a cosigner"),c.push(`proven: key ${u} signed it too`,Is(e,l)),f.shift()}),h(!f.length,
"a key of no cosigner"),c}a(ac,"checkSigner");function cc(e,t,n){let{signed:r,result:o,answers:s}=e;
if(!o)return h(!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===
oe?"; the receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","te\
rm-start"].includes(Re[e.entry.type]??"")&&o.words.gas;h(i||r&&r.kind!==Je,"a result of an entry tha\
t has none");let c=r&&r.kind!==Je?r.request:e.entry.index,f=e.genesis.clients.find(m=>m.key===e.signer)?.
name??s[0]?.client,u=new Set;for(let m of s){let[w,R]=[`node${m.node}`,n.voters.get(m.node)],x=m.client===
f&&m.request===c&&ie(m.at,t);h(x&&m.command===e.entry.payloadHash,"an answer about something else"),
h(m.result.hash===o.hash,"an answer with another result"),h(R&&!u.has(m.node),`an answer of ${w}, wh\
o is no voter or answered twice`),h(m.key===Y(R),`an answer under a key that is not that of ${w}`),pe(
R,Yo,e.genesis.ledger,m.body,m.signature,w),u.add(m.node)}let d=s.some(m=>m.result.message===o.message);
if(h(d||!s.length,"a message that is not that of any answer"),u.size<=n.faulty){let m=`it has ${u.size}\
 of the ${n.faulty+1} voter signatures that it needs`;return{result:[],problem:`the result is not pr\
oven: ${m}; the entry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].
filter(Boolean).join(" "),y=`${u.size}, it takes ${n.faulty+1}`,g=`voters of epoch ${n.epoch} who si\
gned that`;return{result:[`proven: its result is ${p}; ${g}: ${y}`]}}a(cc,"checkResult");var Kr=2n**52n,Ft=a(()=>BigInt("0x"+q(Or(8))),"random64"),jn=a(()=>Kr+Ft()%Kr,"newCallTag"),Gr=a(()=>q(
Or(16)),"newIdempotencyKey");function Lt(e){try{let{expires:t,request:n}=T(e,fe);return t/Kr===1n?n:
void 0}catch(t){if(t instanceof W)return;throw t}}a(Lt,"taggedRequest");async function Dn(e,t,n){let r="\
SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[o]=await e.query(r,[t,n]);if(!o)
throw new Te(`the gateway does not show request ${n} of ${t} yet`);return Number(o[0])}a(Dn,"findReq\
uest");async function fc(e,t,n,r){async function o(s){return(await e.ask(`/v1/entries/${s}`)).payload_hash===
D("",r)}return a(o,"isAt"),!t.replayed&&await o(t.index)?!0:o(await Dn(e,t.client,n))}a(fc,"isOwn");
var uc=a(({details:{reason:e,title:t}})=>e?e==="number_too_old":String(t).includes("too old"),"isToo\
Old");async function _s(e,t,n){let[r,o]=[Ut(t),Lt(t)],s=await e.ask("/v1/commands",{command:r}).catch(
i=>{if(!o||!(i instanceof xe)||i.status!==409)throw i;if(!uc(i))return;let c=new Se(`409: the gatewa\
y says that request ${o} is too old, which cannot be verified: check that the command is not in the \
log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await fc(e,s,o,t)))return{
...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be confirmed: ${i}`;throw new Te(
c,{cause:i})}throw new ze(`409: request ${o} is that of another command`)}a(_s,"submitOnce");async function Vr(e,t,n){
let r;for(let o=0;o<t;o++){r&&await Tn(50*2**o);try{return await e()}catch(s){let i=s instanceof xe&&
!(s instanceof Te);if(s instanceof ze||s instanceof Se||i&&!r)throw s;if(r=s,i)break}}throw n(r)}a(Vr,
"untilKnown");async function He(e,t,n){let r=await(await e.open(`/v1/entries/${n}/receipt`)).text(),o=zr(P(r));return h(
o.genesis.ledger===t,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(He,"fetchReceipt");function Ns({entry:e,
signed:t},n){if(Lt(n)||t?.kind!==oe)return e.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=T(n,fe);return r(t)===r(o)&&t.text===o.text}a(Ns,
"isOfPayload");async function hc(e,t,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===oe&&s.request-
o.first===BigInt(r);h(c,`entry ${i.index} is not command ${r} of a batch`);let f=await He(e,t,Number(
i.index)-r);return Ve(f.text,t),f.r}a(hc,"firstOfBatch");async function dc(e,t,n,r){let[o,s]=[Ct(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!Ns(n,o)){h(r.replayed,i);let c=await Dn(
e,r.client,T(o,fe).request),{text:f,r:u}=await He(e,t,c);Ve(f,t),h(Ns(u,o)&&u.result&&!u.result.words.
gas,i),h(u.result.value.startsWith(`replay of entry ${s} at `),i)}}a(dc,"checkSent");async function Zr(e,t,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&T(Ct(r.command),fe).form===1?await hc(e,t,n,s):n;if(await dc(e,
t,c,r),!n.result)return;let{status:f,code:u,value:d}=n.result,l=u===(r.code??"")&&d===(r.value??""),
p=r.status===(f==="ok"?"applied":"refused");h(l&&p,`entry ${o} has another result`)}a(Zr,"checkOutco\
me");async function Hs(e,t,n){let r=T(n,fe),{client:o}=await e.ask(`/v1/keys/${r.key}`),s=await Dn(e,
o,r.request),{text:i,r:c}=await He(e,t,s),{answers:f}=c;try{Ve(i,t)}catch(p){if(!(p instanceof Ge))throw p;
f=[]}let{signed:u}=c;if(h(u?.kind===oe,`entry ${s} is not a command`),h(u.request===r.request,`entry\
 ${s} has another request number`),h(u.expires!==r.expires,`entry ${s} is the command that was sent`),
u.key===r.key)return;let d=a(p=>c.genesis.clients.find(y=>Y(y.key)===p)?.name,"owner"),l=f[0]?.client??
d(u.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(Hs,"proveTaken");var lc=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,pc=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
yc=["id","ref","date","memo","kind","owner","status"],mc={"\n":"\\n","#":"\\u{23}"},Yr=a(e=>e==="?"||
e.length>1&&e[0]==="'","isValue"),Wr=class{constructor(t,n){this.rest=t;this.args=n}rest;args;static{
a(this,"Template")}peek(){return lc.exec(this.rest)?.[0]??""}take(){let t=this.peek();return this.rest=
this.rest.trimStart().slice(t.length),t}value(t){if(t!=="?")return t.slice(1,-1).replaceAll("''","'");
if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.args.
shift()}journal(){let t=[],n=[];for(let r=this.take();r;r=this.take()){if(Yr(r)){let o=this.value(r);
if(o===null&&yc.includes(t.at(-1))){t.pop(),n.pop();continue}t.push(gc(n.slice(-3).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.
test(r))t.push(r==="run"?`run ${this.program()}`:r);else throw new RangeError(`syntax error near ${r.
slice(0,80)}; a parameter is ?`);n.push(Yr(r)||r[0]==='"'?"?":r)}return t.reduce((r,o)=>r+(",;".includes(
o)?"":" ")+o)}program(){if(this.peek()!=="("){let r=this.argument();if(r[0]!=="(")throw new RangeError(
"want a call such as module.function!(?, 12.50)");return r}let t=this.rest.trimStart(),n=0;for(let{0:r,
index:o}of t.matchAll(pc))if(n+=+(r==="(")-+(r===")"),!n)return this.rest=t.slice(o+1),t.slice(0,o+1);
throw new RangeError("a parenthesis is not closed")}argument(){let t=this.take();if(Yr(t))return xc(
this.value(t));if(/^-?\d/.test(t))return Ke(t);if(Ee(t,"[A-Za-z_][\\w.!?>-]*","a function, a number,\
 a 'text' or a parameter ?"),this.peek()!=="(")return/^(null|true|false)$/i.test(t)?t.toLowerCase().
replace("null","none"):t;this.take();let n=[t];for(;this.peek()!==")";){if(n.length>1&&this.take()!==
",")throw new RangeError(`want a comma or ) after an argument of ${t}`);n.push(this.argument())}return this.
take(),`(${n.join(" ")})`}};function Us(e,t){let n=new Wr(e,[...t]),r=Ht.test(n.peek())?n.journal():
n.program();if(n.peek())throw new RangeError(`syntax error near ${n.peek().slice(0,80)}`);if(n.args.
length)throw new RangeError("there are more arguments than parameters; none is inside (\u2026) or quotes");
return r}a(Us,"bindCommand");function Cs(e){if(Number.isSafeInteger(e))return String(e);let t=typeof e==
"object"&&e&&"type"in e&&e.type==="amount";return Ke(t?e.value:e)}a(Cs,"numberText");function gc(e,t){
let n=a(o=>new RegExp(`(^| )(${o.source})$`).test(e),"follows"),r=t;return n(/date|CloseBooks/)?Pt(r):
n(/kind/)?Ee(r,$n,`one of ${$n}`):n(/status/)?Ee(r,In,`one of ${In}`):n(/floor|ceiling|batch|SetQuota \?/)&&
t==="none"?t:n(/floor|ceiling|batch|version|since|(SetQuota|debit|credit) \?/)?Cs(t):n(/(floor|ceiling|(debit|credit) \?) [^a-z ]+|expect \?/)?
Ee(r,Cr,"a currency such as USD"):n(/SetQuota \? [^ ]+/)?Ee(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):$e(
r)}a(gc,"fieldText");function xc(e){return e===null?"none":typeof e=="boolean"?String(e):e instanceof
Uint8Array?`0h${q(e)}`:e instanceof Date?`@${e.toISOString()}`:typeof e!="string"?Cs(e):($e(e),`"${e.
replace(/["\\\n#]/g,t=>mc[t]??`\\${t}`)}"`)}a(xc,"programText");var Ps=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,wc=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
bc={n:`
`,r:"\r",t:"	"},ot=a(e=>e.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(t,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):bc[r]??r),"unquote");function Ms(e){let t=e.match(Ps)??[];return t[0]==="Group"&&t.slice(
0,t.indexOf("{")).includes("key")}a(Ms,"hasIdempotencyKey");function qs(e){let[,t,n=e]=wc.exec(e)??[];
return t?ot(t):n}a(qs,"withoutIdempotencyKey");function js(e,t,n){let r=e.matchAll(Ps),o=a(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:c,end:f},u]=[vc(i,o,n),t[s++]];if(!u)return!1;let d=c.postings&&u.postings.map(
l=>({...l,amount:Ke(l.amount)}));if(ae({...u,postings:d})!==ae(c))return!1;if(f==="run")return!0}return s===
t.length}a(js,"journalMatches");function Ds(e,t){let n={...e[0],memo:void 0,postings:void 0};return e.
length===1&&ae(n)===ae({date:t})}a(Ds,"isPlainEntry");function vc(e,t,n){let r={date:n},o=Object.create(
null),s=[];e==="Reverse"&&(r.reverses=ot(t()));let i=t();for(;!["",";","}","run"].includes(i);i=t())
if(i==="date"&&(r.date=t()),i==="ref"&&(r.reference=ot(t())),i==="memo"&&(r.memo=ot(t())||void 0),i===
"tag"&&(o[ot(t())]=ot(t()),r.tags=o),i==="debit"||i==="credit"){let[c,f,u]=[ot(t()),Ke(t()),t()];s.push(
{account:c,side:i,amount:f,currency:u}),r.postings=s}return{expected:r,end:i}}a(vc,"expectedEntry");async function*Ls(e,t,n,r){let o=Number(n),s=`follow=1&payload=1${r?"&journal=all":""}`;for(let i=o===
1?t:void 0;;await Tn(1e3))try{let c=await e.open(`/v1/entries?from=${o}&${s}`);if(r&&c.headers.get("\
Juno-Journal")!=="all")throw await c.body.cancel(),new W("the gateway has postings of journal comman\
ds only: upgrade it");for await(let f of Ac(c.body)){let u=Fs(o,()=>Ec(JSON.parse(f),o,i)),l=u.payload===
void 0&&u.type==="command"?(await He(e,t,o)).r:void 0;Fs(o,()=>Oc(u,r,l?.entry.payload)),[i,o]=[u.hash,
o+1],yield u}}catch(c){if(!(c instanceof TypeError||c instanceof Te))throw c}}a(Ls,"followLog");function Fs(e,t){
try{return t()}catch(n){throw n instanceof W?n:new W(`entry ${e} is malformed: ${n}`)}}a(Fs,"refuseM\
alformed");function Ec(e,t,n=e.prev_hash){h(e.index===t,`entry ${t} was left out`);let r=(e.prev_hash??
(t===1&&n))===n;h(r,`entry ${t} does not follow the one before it`),$(n,32),$(e.payload_hash,32);let[
o,s]=e.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.parse(e.time))],f={term:i,time:c,type:Re.
indexOf(e.type),payloadHash:e.payload_hash},u=e.term===tt(i)&&e.time===ke(c),d=e.hash===X(n,BigInt(t),
f);return h(u&&d,`entry ${t} was altered`),e}a(Ec,"checkLink");function Oc(e,t,n){let r=`the content\
 of entry ${e.index} was altered`,o=e.payload===void 0?n:$(e.payload);if(h(!o||D("",o)===e.payload_hash,
r),e.type==="key"&&delete e.command,e.type!=="command")return h(!e.command&&!e.journal,r);let[s,i]=[
T(o,fe),e.command];if(h(i.key===s.key&&BigInt(i.request)===s.request,r),(i.text??"")!==s.text&&(h(s.
language===3&&Ms(s.text),r),i.text=qs(s.text)),!e.journal)return;let c=e.time.slice(0,10),f=s.language===
3?js(s.text,e.journal,c):t&&Ds(e.journal,c);h(f&&i.status==="applied",r)}a(Oc,"checkContent");async function*Ac(e){
let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await t.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}a(Ac,"lines");function Rc(e){return e===null?{type:"null"}:typeof e=="object"?e:typeof e!="number"?{type:typeof e==
"boolean"?"boolean":"text",value:String(e)}:{type:Number.isInteger(e)&&Math.abs(e)<2**63?"integer":"\
amount",value:`${e}`}}a(Rc,"typed");function zs(e){let[,t,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(e.replaceAll(",",""))??[];if(t)return[BigInt(t+n),BigInt(r)*10n**BigInt(n.length)]}a(zs,"ratio");
function Bc(e,t){if(e.type==="null"||e.type==="any")return t.type==="null";let[n,r]=[e.value,t.value];
if(e.type!==t.type||n===void 0||r===void 0)return!1;if(e.type==="real")return Number(n)===Number(r);
if(e.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(e.type))return n===
r;let[o,s]=[zs(n),zs(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Bc,"sameArgument");async function Ks(e,t,n,r){
if(Fr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await(await e.send("/v1/query/receipt",n)).text(),s=jt(o,t),i=a(g=>g.replace(/^[ \t\r\n]+/,
""),"trimmed");h(i(s.sql)===i(n.sql),"the receipt is of another statement");let{dialect:c="juno",timezone:f="",
scope:u,...d}=s.settings;h(r||!u,"the receipt is limited to some accounts; pass limited: true to acc\
ept that");let l=c===(n.dialect||"juno")&&f===(n.timezone??"");h(l&&!Object.keys(d).length,"the rece\
ipt has other settings"),h(!n.at||s.at===BigInt(n.at),`the receipt was asked at entry ${s.at}`);let p=JSON.
parse(JSON.stringify(n.args)).map(Rc),y=p.length===s.args.length&&s.args.every((g,m)=>g.name===void 0&&
Bc(p[m],g));return h(y,"the receipt has other arguments"),o}a(Ks,"fetchQueryReceipt");var Xr=2,Zs=1025,Gs=1n<<22n,Ys=a(e=>e+Gs+Ft()%Gs,"farAhead");function Ws(e,t){let n=D("juno1/client-\
batch",P(e.join(`
`))).slice(0,32);return[`Group key ${$e(t)} digest "${n}" { ${e[0]} }`,...e.slice(1)]}a(Ws,"keyedTex\
ts");function kc(e){let t=e.map(n=>D("\0",n));for(;t.length>1;){let n=[];for(let r=0;r<t.length;r+=2)
n.push(r+1<t.length?D("",t[r],t[r+1]):t[r]);t=n}return t[0]}a(kc,"rootOf");function Tc(e){let t=new Uint8Array(
e.reduce((r,o)=>r+o.length,0)),n=0;for(let r of e)t.set(r,n),n+=r.length;return t}a(Tc,"joinAll");function Xs(e,t,n,r){
let o=$(e.id),s=N(z(257,2),o),i=N(te(jn()),z(3,1)),c=r.map((d,l)=>N(s,te(n+BigInt(l)),i,le(P(d)))),f=N(
te(n),te(c.length)),u=N(z(Xr,1),o,f,$(kc(c)));return Tc([u,pn(e,Je,t,u),...c.map(le)])}a(Xs,"signBat\
ch");function Vs(e){let t=new Pe(e);return De(t),t.sized(524288)}a(Vs,"firstCommand");async function Qs(e,t){
try{return{...await e.ask("/v1/batches",{batch:Ut(t)}),command:Ut(Vs(t))}}catch(n){if(!(n instanceof
xe)||n.status!==409)throw n;let r=Lt(Vs(t));if(!r)throw n;let o=new Se(`409: the gateway says that t\
he requests from ${r} on are used or too old, which cannot be verified: check that the batch is not \
in the log before you send it again`);throw o.details=n.details,o}}a(Qs,"submitBatchOnce");var Fn=class{static{a(this,"Turns")}running=new Set;alone;take(t,n){let r=Promise.all(t?[...this.running]:
[this.alone]).then(n),o=a(()=>this.running.delete(s),"end"),s=r.then(o,o);return this.running.add(s),
t&&(this.alone=s),r}};var Js=8,Sc=64,$c=256n,Ic=2048n,_c=1024,Qr=class e{constructor(t,n,r,o){this.url=t;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;outcomes=[];turns=new Fn;static async open(t,n={}){
let r=new kn(t,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=T(Ct(o),ve).ledger;h((n.ledger??s)===
s,`${t} serves ledger ${s}`);let i=new e(t,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(t){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=t&&(this.next=
r+1n+Ft()%$c)}sign(t,n=rs(t),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=N(te(this.next++),te(r||jn()),z(n,1)),i=N(z(256,2),$(o.id),s,le(
P(t)));return N(i,pn(o,oe,this.hash,i))}async submit(t,n=Js){let r=a(c=>new lt(t,c),"unknown"),o=a(()=>Hs(
this.gateway,this.hash,t),"taken"),s=t[0]===Xr?Qs:_s,i=await Vr(()=>s(this.gateway,t,o),n,r);return this.
outcomes.push({...i})>_c&&this.outcomes.shift(),i}async send(t,n){let r=a(()=>this.submit(this.sign(
t),n),"attempt");return this.turns.take(!1,()=>this.renumbering(t,r))}async renumbering(t,n){for(let r=1;;r++){
let o=r===1?Ic:0n;this.key&&await this.skipUsedNumbers(o).catch(()=>{});try{return await n()}catch(s){
if(!(s instanceof ze||s instanceof Se&&os(t))||r===Sc)throw s}}}sendBatch(t,n,r){Pr(r);let o=Ws(n,r??
Gr()),s=o.length>=Zs,i=a(async()=>{let c=s?Ys(this.next):this.next,f=c+BigInt(o.length);s||(this.next=
f);let u=await this.submit(Xs(t,this.hash,c,o));return this.next<f&&(this.next=f),u},"attempt");return this.
turns.take(s,()=>this.renumbering(o[0],i))}write({text:t,method:n,path:r,body:o},s){if(Pr(s),this.key)
return this.send(s?fs(t,s):t);let i=s??Gr();return Vr(()=>this.gateway.ask(r,o,n,i),Js,a(f=>new lt(new Uint8Array,
f,i),"unknown"))}async post(t,n={}){return this.write(Nn(t,n),n.idempotencyKey)}async postAll(t,n={}){
_n(n,[]);let r=ms(t);if(this.key&&!xs(r)){let s=r.map(i=>i.text);return this.sendBatch(this.key,s,n.
idempotencyKey)}let o=await this.write(ws(r),n.idempotencyKey);return this.key?bs(o,t.length):o}async call(t,...n){
let r=typeof t=="string"?{text:t}:t;_n(r,["text"]);let o=Us(r.text,n),s={text:o,method:"POST",path:"\
/v1/commands",body:{text:o}};return this.write(s,r.idempotencyKey)}async reverse(t,n={}){return this.
write(ds(t,n),n.idempotencyKey)}async openAccount(t,n={}){return this.write(ls(t,n),n.idempotencyKey)}async setAccount(t,n){
return this.write(ps(t,n),n.idempotencyKey)}get(t,n){let o=Object.entries(n).filter(([,s])=>s!==void 0).
map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.gateway.ask(`${t}?${o.join("&")}`)}async balances(t,n={}){
if(t==="")throw new RangeError("account is empty");let r=n.date===void 0?void 0:Pt(n.date),o=[];for(let s=n.
at,i;;){let c=await this.get("/v1/balances",{account:t,date:r,at:s,after:i});if(o.push(...c.balances),
c.next===null)return o;[s,i]=[c.index,c.next]}}async lookup(t,{client:n,at:r}={}){let{entries:o}=await this.
get("/v1/journal",{reference:t,client:n,at:r});return o.map(ss)}async query(t,...n){return this.gateway.
query(t,n)}async queryReceipt(t,...n){let r=typeof t!="string"&&t.limited===!0;return Ks(this.gateway,
this.hash,Ur(t,n),r)}async receipt(t){let{text:n,r}=await He(this.gateway,this.hash,t);for(let o of this.
outcomes.filter(s=>Number(s.index)===Number(t)))await Zr(this.gateway,this.hash,r,o);return n}async prove(t,n=[],r){
if(!t.command)throw new RangeError("the gateway signed this command: verify its receipt instead");let{
text:o,r:s}=await He(this.gateway,this.hash,t.index);await Zr(this.gateway,this.hash,s,t);let i=Ve(o,
this.hash,n,r);if(!s.result)throw new Ge("the receipt holds no result",i);return i}follow(t=1,{journal:n}={}){
if(n!==void 0&&n!=="all")throw new TypeError('journal: want "all"');return Ls(this.gateway,this.hash,
t,n==="all")}async proveEntry(t,n=[],r){let{text:o,r:s}=await He(this.gateway,this.hash,t.index),i=X(
s.before,s.entry.index,s.entry)===t.hash;return h(i,`entry ${t.index} of the feed is not the ledger'\
s`),Ve(o,this.hash,n,r)}};export{Qr as Ledger,Se as NumberTooOld,ze as NumberUsed,xe as Problem,W as Refused,Te as Unavailable,
lt as Unknown,Ge as UnprovenResult,Ia as credit,$a as debit,xn as formats,un as goodSignature,Lr as isQueryReceipt,
Hr as languageOf,fa as readKey,Ve as verify,pa as verifyExport,jt as verifyQuery,ct as visible,T as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
