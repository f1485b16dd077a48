// Built of src by: npm run build
var kr=Object.defineProperty;var a=(e,t)=>kr(e,"name",{value:t,configurable:!0});var ws=(e,t)=>{for(var n in t)kr(e,n,{get:t[n],enumerable:!0})};var xs=a(e=>e/2**32|0,"fromNumH"),bs=a(e=>e>>>0,"fromNumL");function Sr(e,t,n,r){let o=xs(n),s=bs(n);
e.setUint32(t,r?s:o,r),e.setUint32(t+4,r?o:s,r)}a(Sr,"setU64FromNum");function _t(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}a(_t,"isBytes");var Nt=a(e=>e?`"${e}" `:"","at\
itle");function ve(e,t=""){if(typeof e!="number")throw new TypeError(Nt(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(Nt(t)+"expected integer >= 0, got "+e);return e}
a(ve,"anumber");function Ir(e,t=""){if(typeof e!="boolean")throw new TypeError(Nt(t)+"expected boolean, got type="+typeof e);
return e}a(Ir,"abool");function ye(e,t,n=""){if(_t(e)&&(t===void 0||e.length===t))return e;t!==void 0&&
ve(t,"length");let r=_t(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,
i=Nt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(ye,"abytes");function Bn(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}a(Bn,"aexists");function _r(e,t){ye(e,void 0,"output");let n=t.outputLen;
if(!(e.length>=n))throw new RangeError('"output" expected length >= '+n)}a(_r,"aoutput");function Ht(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}a(Ht,"clean");function An(e){return new DataView(
e.buffer,e.byteOffset,e.byteLength)}a(An,"createView");var Nr=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",vs=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function D(e){if(ye(e),Nr)return e.toHex();
let t=[],n="";for(let r of e)t.push(vs[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}a(D,"bytesToHex");function $r(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}
a($r,"asciiToBase16");function Te(e){if(typeof e!="string")throw new TypeError("hex string expected,\
 got "+typeof e);if(Nr)try{return Uint8Array.fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let t=e.length,n=t/2;if(t%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+t);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=$r(e.charCodeAt(s)),c=$r(
e.charCodeAt(s+1));if(i===void 0||c===void 0){let u=e[s]+e[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Te,"hexToBytes");function C(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];ye(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}a(C,"concatBytes");function Rn(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||u.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>t?e(d,l):n(d,d.
length),"oneShot"),e))}a(Rn,"_wrapShortHash");function Es(e,t,n){let r=t(void 0);return e.outputLen=
r.outputLen,e.blockLen=r.blockLen,e.canXOF=r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(
e)}a(Es,"_initHasher");function Tn(e,t){return Es(a((r,o)=>{let s=e(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),e,t)}a(Tn,"_createHasher");function Hr(e=32){ve(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}a(Hr,"rando\
mBytes");var kn=a(e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),"oidNist");var ft=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
ve(t,"blockLen"),ve(n,"outputLen"),ve(r,"padOffset"),Ir(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=An(this.buffer)}update(t){Bn(this),ye(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&t.byteLength-c>=o){r.set(s===o?t:t.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=An(t);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?t:t.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){Bn(this),_r(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),Sr(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<u;d++,l+=4){
let p=f[d];s?(t[l]=p,t[l+1]=p>>>8,t[l+2]=p>>>16,t[l+3]=p>>>24):(t[l]=p>>>24,t[l+1]=p>>>16,t[l+2]=p>>>
8,t[l+3]=p)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Sn(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=t(o)%1*4294967296|0;e[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}a(Sn,"_primeRoots");var $n=Sn(
new Uint32Array(8),Math.sqrt,-1516613119);var In=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Ur=Sn(new Int32Array(64),Math.cbrt,-366505483),Ut=new Int32Array(new ArrayBuffer(64)),_n=!1;function Mr(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}a(Mr,"setBig32");var Os=new Int32Array(8);function Pr(e,t){
let n=e[0],r=e[1],o=e[2],s=e[3],i=e[4],c=e[5],u=e[6],f=e[7],d=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
g=t[y];if(p>=16){let b=t[y+1&15],A=t[y+14&15];g=(g+((b>>>7|b<<25)^(b>>>18|b<<14)^b>>>3)|0)+(t[y+9&15]+
((A>>>17|A<<15)^(A>>>19|A<<13)^A>>>10)|0)|0,t[y]=g}d=((f+Ur[p]|0)+g|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let m=p+1&15,x=t[m];if(p>=16){let b=t[m+1&15],A=t[m+14&15];x=
(x+((b>>>7|b<<25)^(b>>>18|b<<14)^b>>>3)|0)+(t[m+9&15]+((A>>>17|A<<15)^(A>>>19|A<<13)^A>>>10)|0)|0,t[m]=
x}d=((f+Ur[p+1]|0)+x|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}e[0]=n+e[0]|
0,e[1]=r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=c+e[5]|0,e[6]=u+e[6]|0,e[7]=f+e[7]|0}
a(Pr,"sha256Compress");function Bs(e,t,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,t-c)),f=0;for(;f+4<=u;f+=4){let y=c+f;o[f>>>2]=e[y]<<24|e[y+1]<<16|e[y+2]<<8|e[y+3]}for(let y=f>>>
2;y<16;y++)o[y]=0;let d=0,l=24;for(;f<u;f++,l-=8)d|=e[c+f]<<l;t>=c&&u<64&&(o[f>>>2]=d|128<<l);let p=t-
c<56;if(p&&(o[15]=t*8),Pr(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)Mr(i,c,s[c>>>2]);
return i}a(Bs,"sha256OneShotCore");function As(e,t,n,r){let o=!_n,s=o?Ut:new Int32Array(16),i=o?Os:new Int32Array(
8);o&&(_n=!0);try{return Bs(e,t,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(_n=!1)}}a(As,"sha256HashOneShot");function Rs(e,t){let n=e.outputLen;return Rn(e,119,(r,o)=>As(
r,o,t,n))}a(Rs,"sha256Wrap");var Hn=class extends ft{static{a(this,"SHA2_32B")}S;constructor(t,n){super(
64,t,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=4)Ut[r]=t.getInt32(
n,!1);Pr(this.S,Ut)}roundClean(){for(let t=0;t<16;t++)Ut[t]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let t=0;t<8;t++)this.S[t]=0}},Un=class extends Hn{static{a(this,"_SHA256")}constructor(){
super(32,$n)}};var qr=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=t(s)<<t(192),f=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),d;
do d=f,f=(n*d+u/(d*d))/r;while(f<d);e[i++]=Number(d/o),e[i++]=Number(d%o)}return e})(),qt=new Uint32Array(
16),Ct=new Uint32Array(16),Ts=new Int32Array(16),Nn=!1;function jr(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,c=e[4]|0,u=e[5]|0,f=e[6]|0,d=e[7]|0,l=e[8]|0,p=e[9]|0,y=e[10]|0,g=e[11]|0,m=e[12]|0,x=e[13]|
0,b=e[14]|0,A=e[15]|0;for(let E=0;E<80;E++){let v=E&15;if(E>=16){let O=t[v+1&15],T=n[v+1&15],I=t[v+14&
15],U=n[v+14&15],Q=O>>>1^T<<31^O>>>8^T<<24^O>>>7,te=O<<31^T>>>1^O<<24^T>>>8^O<<25^T>>>7,re=I>>>19^U<<
13^I<<3^U>>>29^I>>>6,se=I<<13^U>>>19^I>>>29^U<<3^I<<26^U>>>6,ie=n[v+9&15]+n[v]+(te>>>0)+(se>>>0);t[v]=
t[v+9&15]+t[v]+Q+re+(ie/2**32|0),n[v]=ie}let w=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,H=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,q=(A>>>0)+qr[2*E+1]+n[v]+((x^p&(g^x))>>>0)+(H>>>0),P=b+qr[2*E]+t[v]+(m^l&(y^
m))+w,_=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,$=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,j=r&s^c&(r^s),M=o&
i^u&(o^i);b=m,A=x,m=y,x=g,y=l,g=p;let k=(d>>>0)+q;l=f+P+(k/2**32|0)|0,p=k|0,f=c,d=u,c=s,u=i,s=r,i=o;
let R=q+($>>>0)+(M>>>0);r=P+_+j+(R/2**32|0)|0,o=R|0}let B=(e[1]>>>0)+(o>>>0);e[0]+=r+(B/2**32|0),e[1]=
B,B=(e[3]>>>0)+(i>>>0),e[2]+=s+(B/2**32|0),e[3]=B,B=(e[5]>>>0)+(u>>>0),e[4]+=c+(B/2**32|0),e[5]=B,B=
(e[7]>>>0)+(d>>>0),e[6]+=f+(B/2**32|0),e[7]=B,B=(e[9]>>>0)+(p>>>0),e[8]+=l+(B/2**32|0),e[9]=B,B=(e[11]>>>
0)+(g>>>0),e[10]+=y+(B/2**32|0),e[11]=B,B=(e[13]>>>0)+(x>>>0),e[12]+=m+(B/2**32|0),e[13]=B,B=(e[15]>>>
0)+(A>>>0),e[14]+=b+(B/2**32|0),e[15]=B}a(jr,"sha512Compress");function Cr(e,t,n){if(n+4<=t)return e[n]<<
24|e[n+1]<<16|e[n+2]<<8|e[n+3];let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}
a(Cr,"sha512PaddedWord");function ks(e,t,n,r,o,s,i){o.set(n);let c=t<112?128:256;for(let f=0;f<c;f+=
128){for(let d=0;d<16;d++)s[d]=Cr(e,t,f+d*8),i[d]=Cr(e,t,f+d*8+4);f+128===c&&(i[15]=t*8),jr(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)Mr(u,f,o[f>>>2]);return u}a(ks,"sha512OneShotCore");function Ss(e,t,n,r){let o=!Nn,
s=o?Ts:new Int32Array(16),i=o?qt:new Uint32Array(16),c=o?Ct:new Uint32Array(16);o&&(Nn=!0);try{return ks(
e,t,n,r,s,i,c)}finally{Ht(s,i,c),o&&(Nn=!1)}}a(Ss,"sha512HashOneShot");function $s(e,t){let n=e.outputLen;
return Rn(e,239,(r,o)=>Ss(r,o,t,n))}a($s,"sha512Wrap");var qn=class extends ft{static{a(this,"SHA2_6\
4B")}S;constructor(t,n){super(128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){
return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,
n+=8)qt[r]=t.getUint32(n),Ct[r]=t.getUint32(n+4);jr(this.S,qt,Ct)}roundClean(){Ht(qt,Ct)}destroy(){this.
destroyed=!0,Ht(this.buffer,this.S)}},Cn=class extends qn{static{a(this,"_SHA512")}constructor(){super(
64,In)}};var ut=Rs(Tn(()=>new Un,kn(1)),$n);var Mn=$s(Tn(()=>new Cn,kn(3)),In);var W=class extends Error{static{a(this,"Refused")}constructor(t,n){super(t&&Mt(t),n)}},Is=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function Mt(e){let t=a(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return e.replace(
Is,n=>n.split("").map(t).join(""))}a(Mt,"visible");function h(e,t){if(!e)throw new W(t)}a(h,"want");
function N(e,t){let n=typeof e=="string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/
2)*2===e.length,"bad hexadecimal digits"),Te(e)}a(N,"unhex");var F=a(e=>new TextEncoder().encode(e),
"utf8"),_s=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function Pn(e){try{return _s.decode(e)}catch{
throw new W("a text that is not UTF-8")}}a(Pn,"fromUTF8");function L(e,...t){let n=t.map(r=>typeof r==
"string"?Te(r):r);return D(ut(C(F(e),...n)))}a(L,"hash");function Z(e,t){return Te(BigInt(e).toString(
16).padStart(2*t,"0"))}a(Z,"fixed");function ge(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}a(ge,"uvarint");var Se=a(e=>C(ge(e.length),e),
"sized"),ke=2n**64n-1n,Pt=2n**63n-1n,he=a((e,t)=>e.index===t.index&&e.hash===t.hash,"same"),Qe=class{constructor(t){
this.data=t}data;static{a(this,"Reader")}at=0;bytes(t){return h(t<=this.data.length-this.at,`${t} by\
tes wanted at ${this.at}, fewer are left`),this.at+=t,this.data.subarray(this.at-t,this.at)}hex(t){return D(
this.bytes(t))}u64(t=ke){let n=BigInt("0x"+this.hex(8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...t){let n=this.bytes(1)[0];return h(t.includes(n),`${n}\
 at ${this.at}, this program knows ${t}`),n}uvarint(t=ke){let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(n<=t,`${n} a\
t ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(t){
return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return Pn(this.sized(t))}line(){let t=this.
text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with control characters"),t}name(){let t=this.
line();return h(t,"an empty name"),t}position(){return{index:this.u64(),hash:this.hex(32)}}list(t,n){
let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));return r}since(t){return this.data.
subarray(t,this.at)}};function S(e,t){let n=new Qe(e),r=t(n);return h(n.at===e.length,`${e.length-n.
at} bytes left over`),r}a(S,"whole");function jt(e){let t=e.map(n=>D(F(n)));return t.every((n,r)=>r===
0||t[r-1]<n)}a(jt,"ascend");var Ns=ArrayBuffer,G=Uint8Array,Ft=Uint16Array,Hs=Int16Array;var Dt=Int32Array,jn=a(function(e,t,n){if(G.prototype.slice)return G.prototype.slice.call(e,t,n);(t==
null||t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new G(n-t);return r.set(e.subarray(t,n)),
r},"slc"),dt=a(function(e,t,n,r){if(G.prototype.fill)return G.prototype.fill.call(e,t,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;++n)e[n]=t;return e},"fill"),Us=a(function(e,t,n,r){
if(G.prototype.copyWithin)return G.prototype.copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]},"cpw");var qs=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],V=a(function(e,t,n){var r=new Error(t||qs[e]);
if(r.code=e,Error.captureStackTrace&&Error.captureStackTrace(r,V),!n)throw r;return r},"err"),Fr=a(function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},"rb"),Cs=a(function(e,t){return(e[t]|e[t+1]<<8|e[t+
2]<<16|e[t+3]<<24)>>>0},"b4"),Ms=a(function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){
var r=e[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&V(0);var u=6-o,f=i==3?4:i,d=Fr(e,u,f);u+=f;var l=c?1<<
c:o,p=Fr(e,u,l)+(c==1&&256),y=p;if(!o){var g=1<<10+(e[5]>>3);y=g+(g>>3)*(e[5]&7)}y>2145386496&&V(1);
var m=new G((t==1?p||y:t?0:y)+12);return m[0]=1,m[4]=4,m[8]=8,{b:u+l,y:0,l:0,d,w:t&&t!=1?t:m.subarray(
12),e:y,o:new Dt(m.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|e[3]<<20)==25481893)return Cs(
e,4)+8;V(0)},"rzfh"),De=a(function(e){for(var t=0;1<<t<=e;++t);return t-1},"msb"),lt=a(function(e,t,n){
var r=(t<<3)+4,o=(e[t]&15)+5;o>n&&V(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,d=s,l=new Ns(512+(s<<2)),p=new Hs(
l,0,256),y=new Ft(l,0,256),g=new Ft(l,512,s),m=512+(s<<1),x=new G(l,m,s),b=new G(l,m+s);c<255&&i>0;){
var A=De(i+1),B=r>>3,E=(1<<A+1)-1,v=(e[B]|e[B+1]<<8|e[B+2]<<16)>>(r&7)&E,w=(1<<A)-1,H=E-i-1,q=v&w;if(q<
H?(r+=A,v=q):(r+=A+1,v>w&&(v-=H)),p[++c]=--v,v==-1?(i+=v,x[--d]=c):i-=v,!v)do{var P=r>>3;u=(e[P]|e[P+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&V(0);for(var _=0,$=(s>>1)+(s>>3)+3,j=s-1,M=0;M<=c;++M){
var k=p[M];if(k<1){y[M]=-k;continue}for(f=0;f<k;++f){x[_]=M;do _=_+$&j;while(_>=d)}}for(_&&V(0),f=0;f<
s;++f){var R=y[x[f]]++,O=b[f]=o-De(R);g[f]=(R<<O)-s}return[r+7>>3,{b:o,s:x,n:b,t:g}]},"rfse"),Ps=a(function(e,t){
var n=0,r=-1,o=new G(292),s=e[t],i=o.subarray(0,256),c=o.subarray(256,268),u=new Ft(o.buffer,268);if(s<
128){var f=lt(e,t+1,6),d=f[0],l=f[1];t+=s;var p=d<<3,y=e[t];y||V(0);for(var g=0,m=0,x=l.b,b=x,A=(++t<<
3)-8+De(y);A-=x,!(A<p);){var B=A>>3;if(g+=(e[B]|e[B+1]<<8)>>(A&7)&(1<<x)-1,i[++r]=l.s[g],A-=b,A<p)break;
B=A>>3,m+=(e[B]|e[B+1]<<8)>>(A&7)&(1<<b)-1,i[++r]=l.s[m],x=l.n[g],g=l.t[g],b=l.n[m],m=l.t[m]}++r>255&&
V(0)}else{for(r=s-127;n<r;n+=2){var E=e[++t];i[n]=E>>4,i[n+1]=E&15}++t}var v=0;for(n=0;n<r;++n){var w=i[n];
w>11&&V(0),v+=w&&1<<w-1}var H=De(v)+1,q=1<<H,P=q-v;for(P&P-1&&V(0),i[r++]=De(P)+1,n=0;n<r;++n){var w=i[n];
++c[i[n]=w&&H+1-w]}var _=new G(q<<1),$=_.subarray(0,q),j=_.subarray(q);for(u[H]=0,n=H;n>0;--n){var M=u[n];
dt(j,n,M,u[n-1]=M+c[n]*(1<<H-n))}for(u[0]!=q&&V(0),n=0;n<r;++n){var k=i[n];if(k){var R=u[k];dt($,n,R,
u[k]=R+(1<<H-k))}}return[t,{n:j,b:H,s:$}]},"rhu"),js=lt(new G([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Fs=lt(new G([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Ds=lt(new G([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Lr=a(function(e,t){for(var n=e.length,r=new Dt(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},"b2bl"),Fn=new G(
new Dt([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Ls=Lr(Fn,0),Dn=new G(
new Dt([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),zs=Lr(Dn,3),
ht=a(function(e,t,n){var r=e.length,o=t.length,s=e[r-1],i=(1<<n.b)-1,c=-n.b;s||V(0);for(var u=0,f=n.
b,d=(r<<3)-8+De(s)-f,l=-1;d>c&&l<o;){var p=d>>3,y=(e[p]|e[p+1]<<8|e[p+2]<<16)>>(d&7);u=(u<<f|y)&i,t[++l]=
n.s[u],d-=f=n.n[u]}(d!=c||l+1!=o)&&V(0)},"dhu"),Vs=a(function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<
1,c=s+i;ht(e.subarray(r,r+=e[0]|e[1]<<8),t.subarray(0,s),n),ht(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(
s,i),n),ht(e.subarray(r,r+=e[4]|e[5]<<8),t.subarray(i,c),n),ht(e.subarray(r),t.subarray(c),n)},"dhu4"),
Ks=a(function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;t.l=s&1;var c=s>>3|e[o+1]<<5|e[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(dt(n,e[o],t.y,t.y+=c),n):dt(new G(c),e[o]));if(!(u>e.length)){
if(i==0)return t.b=u,n?(n.set(e.subarray(o,u),t.y),t.y+=c,n):jn(e,o,u);if(i==2){var f=e[o],d=f&3,l=f>>
2&3,p=f>>4,y=0,g=0;d<2?l&1?p|=e[++o]<<4|(l&2&&e[++o]<<12):p=f>>3:(g=l,l<2?(p|=(e[++o]&63)<<4,y=e[o]>>
6|e[++o]<<2):l==2?(p|=e[++o]<<4|(e[++o]&3)<<12,y=e[o]>>2|e[++o]<<6):(p|=e[++o]<<4|(e[++o]&63)<<12,y=
e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var m=n?n.subarray(t.y,t.y+t.m):new G(t.m),x=m.length-p;if(d==0)m.
set(e.subarray(o,o+=p),x);else if(d==1)dt(m,e[o++],x);else{var b=t.h;if(d==2){var A=Ps(e,o);y+=o-(o=
A[0]),t.h=b=A[1]}else b||V(0);(g?Vs:ht)(e.subarray(o,o+=y),m.subarray(x),b)}var B=e[o++];if(B){B==255?
B=(e[o++]|e[o++]<<8)+32512:B>127&&(B=B-128<<8|e[o++]);var E=e[o++];E&3&&V(0);for(var v=[Fs,Ds,js],w=2;w>
-1;--w){var H=E>>(w<<1)+2&3;if(H==1){var q=new G([0,0,e[o++]]);v[w]={s:q.subarray(2,3),n:q.subarray(
0,1),t:new Ft(q.buffer,0,1),b:0}}else H==2?(r=lt(e,o,9-(w&1)),o=r[0],v[w]=r[1]):H==3&&(t.t||V(0),v[w]=
t.t[w])}var P=t.t=v,_=P[0],$=P[1],j=P[2],M=e[u-1];M||V(0);var k=(u<<3)-8+De(M)-j.b,R=k>>3,O=0,T=(e[R]|
e[R+1]<<8)>>(k&7)&(1<<j.b)-1;R=(k-=$.b)>>3;var I=(e[R]|e[R+1]<<8)>>(k&7)&(1<<$.b)-1;R=(k-=_.b)>>3;var U=(e[R]|
e[R+1]<<8)>>(k&7)&(1<<_.b)-1;for(++B;--B;){var Q=j.s[T],te=j.n[T],re=_.s[U],se=_.n[U],ie=$.s[I],be=$.
n[I];R=(k-=ie)>>3;var je=1<<ie,ae=je+((e[R]|e[R+1]<<8|e[R+2]<<16|e[R+3]<<24)>>>(k&7)&je-1);R=(k-=Dn[re])>>
3;var Re=zs[re]+((e[R]|e[R+1]<<8|e[R+2]<<16)>>(k&7)&(1<<Dn[re])-1);R=(k-=Fn[Q])>>3;var Fe=Ls[Q]+((e[R]|
e[R+1]<<8|e[R+2]<<16)>>(k&7)&(1<<Fn[Q])-1);if(R=(k-=te)>>3,T=j.t[T]+((e[R]|e[R+1]<<8)>>(k&7)&(1<<te)-
1),R=(k-=se)>>3,U=_.t[U]+((e[R]|e[R+1]<<8)>>(k&7)&(1<<se)-1),R=(k-=be)>>3,I=$.t[I]+((e[R]|e[R+1]<<8)>>
(k&7)&(1<<be)-1),ae>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=ae-=3;else{var Ye=ae-(Fe!=0);Ye?(ae=Ye==3?t.
o[0]-1:t.o[Ye],Ye>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=ae):ae=t.o[0]}for(var w=0;w<Fe;++w)m[O+w]=
m[x+w];O+=Fe,x+=Fe;var We=O-ae;if(We<0){var Xe=-We,ms=t.e+We;Xe>Re&&(Xe=Re);for(var w=0;w<Xe;++w)m[O+
w]=t.w[ms+w];O+=Xe,Re-=Xe,We=0}for(var w=0;w<Re;++w)m[O+w]=m[We+w];O+=Re}if(O!=x)for(;x<m.length;)m[O++]=
m[x++];else O=m.length;n?t.y+=O:m=jn(m,0,O)}else if(n){if(t.y+=p,x)for(var w=0;w<p;++w)m[w]=m[x+w]}else
x&&(m=jn(m,x));return t.b=u,m}V(2)}},"rzb"),Dr=a(function(e,t){if(e.length==1)return e[0];for(var n=new G(
t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}return n},"cct");var zr=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return a(e,"Decompress"),
e.prototype.push=function(t,n){if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(
r),this.s-=r}var o=t.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new G(0),!0);return}s<5&&
V(5)}else if(s<18){this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=Dr(this.c,s),this.c=[],
this.l=0),typeof(this.s=Ms(t))=="number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&V(5),this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=Dr(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=t[this.s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&V(
5),this.c.push(t),this.l=s;return}else this.z=0;for(;;){var i=Ks(t,this.s);if(i)this.ondata(i,!1),Us(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&V(5);var c=t.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=t.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&V(5)},e})();var an={};ws(an,{CONFIG:()=>Ne,TYPES:()=>Ee,chainHash:()=>ee,readAnswer:()=>ar,readBatchHead:()=>nt,
readCertificate:()=>Ae,readChange:()=>vt,readCommand:()=>fe,readEntry:()=>Oe,readGenesis:()=>Be,readHeader:()=>Ve,
readKeyChange:()=>Et,readMembership:()=>sr,readModeChange:()=>ir,readProof:()=>on,readResult:()=>sn});function zt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}a(zt,"aarray");var ne=a((e,t,n)=>ye(e,t,n),
"abytes"),Je=ve;function $e(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}a($e,"aobject");var Vr=a(
(e,t)=>Object.prototype.hasOwnProperty.call(e,t),"hasOwn");function z(e,t){let n=e;if(Vr(n,t))return e[t];
if(t in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Vr(r,t)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(t)}" is invalid: expected own property`)}}}
a(z,"_getOwnOption");function Le(e,t){if(typeof e!="function")throw new TypeError(`"${t}" is invalid\
: expected function, got ${typeof e}`);return e}a(Le,"afunction");var Gr=D,Ln=a((...e)=>C(...e),"con\
catBytes"),Zr=a(e=>Te(e),"hexToBytes"),pt=_t,zn=a(e=>Hr(e),"randomBytes"),Lt=BigInt(0),Kr=BigInt(1),
Gs=a(e=>e?`"${e}" `:"","atitle");function de(e,t=""){if(typeof e!="boolean")throw new TypeError(Gs(t)+
"expected boolean, got type="+typeof e);return e}a(de,"abool");function Zs(e){if(typeof e=="bigint"){
if(!Ie(e))throw new RangeError("positive bigint expected, got "+e)}else Je(e);return e}a(Zs,"abignum\
ber");function yt(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expected \
number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(n+
"expected safe integer, got "+e)}}a(yt,"asafenumber");function Yr(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?Lt:BigInt("0x"+e)}a(Yr,"hexToNumber");function Vt(e){return Yr(D(e))}a(Vt,"bytesToNumberBE");function et(e){
return Yr(D(_e(ye(e)).reverse()))}a(et,"bytesToNumberLE");function Vn(e,t){if(ve(t),t===0)throw new Error(
"zero output length is invalid");e=Zs(e);let n=t*2,r=e.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Te(r.padStart(n,"0"))}a(Vn,"numberToBytesBE");function Wr(e,t){return Vn(
e,t).reverse()}a(Wr,"numberToBytesLE");function _e(e){return Uint8Array.from(ne(e))}a(_e,"copyBytes");function Ie(e){return typeof e=="bigint"&&Lt<=e}a(Ie,"isPosBig");function Kn(e,t,n){return Ie(e)&&Ie(
t)&&Ie(n)&&t<=e&&e<n}a(Kn,"inRange");function Gn(e,t,n,r){if(!Kn(t,n,r))throw new RangeError("expect\
ed valid "+e+": "+n+" <= n < "+r+", got "+t)}a(Gn,"aInRange");function Zn(e){if(e<Lt)throw new Error(
"expected non-negative bigint, got "+e);return e===Lt?0:e.toString(2).length}a(Zn,"bitLen");var Xr=a(e=>(Je(e,"n"),(Kr<<BigInt(e))-Kr),"bitMask");function me(e,t={},n={},r="object"){$e(e,r),$e(t,"fields"),$e(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!u&&c==="function")d=e[i];else try{d=z(e,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(t,!1),s(n,!0)}a(me,"validateOb\
ject");var J=BigInt(0),K=BigInt(1),ze=BigInt(2),eo=BigInt(3),Yn=BigInt(4),to=BigInt(5),Ys=BigInt(7),no=BigInt(
8),Ws=BigInt(9),Xs=BigInt(15),ro=BigInt(16),Qs=BigInt("0x10000000000000000");function X(e,t){if(t<=J)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=J?n:t+n}a(X,"mod");function Js(e,t,n){
if(n<=K)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<J)throw new Error("invalid exponent, negati\
ves unsupported");if(t===J)return K;if(t===K)return e;let r=e%n;if(r<J&&(r+=n),t<Qs){let c=K;for(;t>
J;)t&K&&(c=c*r%n),r=r*r%n,t>>=K;return c}let o=[];for(;t>J;)o.push(Number(t&Xs)),t>>=Yn;let s=new Array(
16);s[0]=K,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(Js,"pow");function le(e,t,n){
if(n<=K)throw new Error("pow2: expected modulus > 1, got "+n);if(t<J)throw new Error("pow2: expected\
 non-negative exponent, got "+t);let r=e;for(;t-- >J;)r*=r,r%=n;return r}a(le,"pow2");function Qr(e,t){
if(e===J)throw new Error("invert: expected non-zero number");if(t<=K)throw new Error("invert: expect\
ed modulus > 1, got "+t);let n=X(e,t),r=t,o=J,s=K;for(;n!==J;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,o=s,
s=f}if(r!==K)throw new Error("invert: does not exist");return X(o,t)}a(Qr,"invert");function Wn(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}a(Wn,"as\
sertIsSquare");function Xn(e,t){if((e&K)===J)throw new Error(t+": expected odd modulus, got "+e)}a(Xn,
"aoddModulus");function oo(e,t){let n=e,r=(n.ORDER+K)/Yn,o=n.pow(t,r);return Wn(n,o,t),o}a(oo,"sqrt3\
mod4");function ei(e,t){let n=e,r=(n.ORDER-to)/no,o=n.mul(t,ze),s=n.pow(o,r),i=n.mul(t,s),c=n.mul(n.
mul(i,ze),s),u=n.mul(i,n.sub(c,n.ONE));return Wn(n,u,t),u}a(ei,"sqrt5mod8");function ti(e){let t=Zt(
e),n=so(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Ys)/ro;return((c,u)=>{let f=c,d=f.pow(u,
i),l=f.mul(d,r),p=f.mul(d,o),y=f.mul(d,s),g=f.eql(f.sqr(l),u),m=f.eql(f.sqr(p),u);d=f.cmov(d,l,g),l=
f.cmov(y,p,m);let x=f.eql(f.sqr(l),u),b=f.cmov(d,l,x);return Wn(f,b,u),b})}a(ti,"sqrt9mod16");function so(e){
if(e<eo)throw new Error("sqrt is not defined for small field");Xn(e,"tonelliShanks");let t=e-K,n=0;for(;t%
ze===J;)t/=ze,n++;let r=ze,o=Zt(e);for(;gt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square \
root: probably non-prime P");if(n===1)return oo;let s=o.pow(r,t),i=(t+K)/ze;return a(function(u,f){let d=u;
if(d.is0(f))return f;if(gt(d,f)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(d.ONE,
s),y=d.pow(f,t),g=d.pow(f,i);for(;!d.eql(y,d.ONE);){if(d.is0(y))throw new Error("Cannot find square \
root: probably non-prime P");let m=1,x=d.sqr(y);for(;!d.eql(x,d.ONE);)if(m++,x=d.sqr(x),m===l)throw new Error(
"Cannot find square root");let b=K<<BigInt(l-m-1),A=d.pow(p,b);l=m,p=d.sqr(A),y=d.mul(y,p),g=d.mul(g,
A)}return g},"tonelliSlow")}a(so,"tonelliShanks");function ni(e){return Xn(e,"Fp.sqrt"),e%Yn===eo?oo:
e%no===to?ei:e%ro===Ws?ti(e):so(e)}a(ni,"FpSqrt");var io=a((e,t)=>(X(e,t)&K)===K,"isNegativeLE"),ri=[
"create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN",
"mulN","sqrN"];function tt(e){if($e(e,"field"),typeof e.ORDER!="bigint")throw new TypeError('param "\
ORDER" is invalid: expected bigint, got '+typeof e.ORDER);yt(e.BYTES,"BYTES"),yt(e.BITS,"BITS");for(let t of ri)
Le(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expected BYTES/BITS > 0");
if(e.ORDER<=K)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);return e}a(tt,"vali\
dateField");function Gt(e,t,n=!1){tt(e),zt(t,"nums"),de(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return t.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(Gt,"FpInvertBatch");function gt(e,t){tt(e);let n=e;Xn(n.ORDER,"FpLegendre");let r=(n.ORDER-K)/ze,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(gt,"FpLegendre");function oi(e,t){if(t!==void 0&&Je(t),e<=J)throw new Error("invalid n length: expected positive n, g\
ot "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=Zn(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(oi,"nLengt\
h");var Jr=new WeakMap,Kt=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=J;ONE=K;_lengths;_mod;constructor(t,n={}){
if(t<=K)throw new Error("invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,me(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=z(n,"B\
ITS"),s=z(n,"sqrt"),i=z(n,"isLE"),c=z(n,"allowedLengths"),u=z(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:d}=oi(t,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=t,this.BITS=f,this.BYTES=d,Object.freeze(this)}create(t){return X(t,this.
ORDER)}isValid(t){if(typeof t!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof t);return J<=t&&t<this.ORDER}is0(t){return t===J}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}isOdd(t){return(t&K)===K}neg(t){return X(-t,this.ORDER)}eql(t,n){return t===n}sqr(t){return X(
t*t,this.ORDER)}add(t,n){return X(t+n,this.ORDER)}sub(t,n){return X(t-n,this.ORDER)}mul(t,n){return X(
t*n,this.ORDER)}pow(t,n){return Js(t,n,this.ORDER)}div(t,n){return X(t*Qr(n,this.ORDER),this.ORDER)}sqrN(t){
return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){return t*n}inv(t){return Qr(t,this.ORDER)}sqrt(t){
let n=Jr.get(this);return n||Jr.set(this,n=ni(this.ORDER)),n(this,t)}toBytes(t){return this.isLE?Wr(
t,this.BYTES):Vn(t,this.BYTES)}fromBytes(t,n=!1){ne(t),de(n,"skipValidation");let{_lengths:r,BYTES:o,
isLE:s,ORDER:i,_mod:c}=this;if(r){if(t.length<1||!r.includes(t.length)||t.length>o)throw new Error("\
Field.fromBytes: expected "+r+" bytes, got "+t.length);let f=new Uint8Array(o);f.set(t,s?0:f.length-
t.length),t=f}if(t.length!==o)throw new Error("Field.fromBytes: expected "+o+" bytes, got "+t.length);
let u=s?et(t):Vt(t);if(c&&(u=X(u,i)),!n&&!this.isValid(u))throw new Error("invalid field element: ou\
tside of range 0..ORDER");return u}invertBatch(t){return Gt(this,t,!0)}cmov(t,n,r){return de(r,"cond\
ition"),r?n:t}};function Zt(e,t={}){return Object.freeze(Kt.prototype),new Kt(e,t)}a(Zt,"Field");var er=BigInt(0),mt=BigInt(1),si=BigInt(4),Qn=16,ao=128,ii=5,co=2**31;function wt(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Le(t.fromAffine,"\
Point.fromAffine"),Le(t.fromBytes,"Point.fromBytes"),Le(t.fromHex,"Point.fromHex"),$e(t.BASE,"Point.\
BASE"),$e(t.ZERO,"Point.ZERO"),tt(t.Fp),tt(t.Fn)}a(wt,"validatePointCons");function uo(e,t){wt(e),ho(
t,e);let n=Gt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}a(uo,"normaliz\
eZ");function ai(e,t,n=1){if(Je(e,"windowSize"),e<n||e>t)throw new RangeError("invalid window size, \
expected ["+n+".."+t+"], got W="+e)}a(ai,"validateW");function ci(e,t){let n=e*(4*t+128);if(n>co)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+co/2**20+" MiB")}a(ci,"val\
idateTableBytes");function fi(e,t){if(e!==void 0){Le(e,"randomBytes");try{let n=e(t);if(!pt(n)||n.length!==
t)return}catch{return}return e}}a(fi,"probeRandomBytes");function ho(e,t){zt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}a(ho,"validateMSMPoints");function ui(e,t,n){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?
t.isValid(r):Ie(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(ui,"validateMSMScalars");
var lo=new WeakMap;function Jn(e){return lo.get(e)||1}a(Jn,"getWindowSize");function hi(e,t){let n=e.
double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}a(hi,"oddMultiples");function di(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>er;){let i=0;e&mt&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=mt}return s}a(di,"wnafDigits");function li(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(
t),c=[];for(let u=0;u<n;u++){let f=Number(e&s);e>>=i,f>o&&(f-=r,e+=mt),c.push(f)}if(e!==er)throw new Error(
"invalid wnaf");return c}a(li,"signedWindowDigits");function pi(e,t,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=t[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(pi,"wnafWalk");
var Yt=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
wt(t),this.randomBytes=fi(n,Qn),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=t;for(let u=0;u<o;u++){let f=c;for(let d=0;d<s;d++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),c=li(n,r,o),u=this.ZERO,f=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,y=Math.
abs(l)-1,g=s[p];for(let x=1;x<i;x++)g=x===y?s[p+x]:g;let m=g.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?m:g)}return{p:u,f}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
t&&c.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!Kn(n,mt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=Jn(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+ao,s=this.randomBytes(Qn);if(!pt(s)||s.length!==Qn)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Vt(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=ii,s=1<<o,i=Xr(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(t);let u=Math.
ceil(r/o),f=this.ZERO;for(let d=u-1;d>=0;d--){if(d!==u-1)for(let y=0;y<o;y++)f=f.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let y=1;y<s;y++)p=y===l?c[y]:p;f=f.add(p)}return{p:f,f}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===mt?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!Ie(n))throw new Error("invalid scalar");let o=Jn(t);if(o===1||n>=this.Point.Fn.ORDER)return yi(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),ai(n,this.bits);let r=Math.ceil((this.bits+ao)/n)+1;ci(r*2**(n-1),this.Point.Fp.
BYTES),lo.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return Jn(t)!==1}};function yi(e,t,n,r=!1){
if(wt(e),ho(t,e),de(r,"allowOversized"),ui(n,e.Fn,r?e.Fn.ORDER**si:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>hi(i,4)),s=n.map(i=>di(i,4));return pi(
e.ZERO,o,s)}a(yi,"mulAddUnsafe");function fo(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return tt(t),t}else return Zt(e,{isLE:n})}a(fo,"createField");function po(e,t,n={},r){if(e!=="\
weierstrass"&&e!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);
me(n);let o=e==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=z(t,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(Ie(f)&&f!==er))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=fo(s.p,z(n,"Fp"),r),c=fo(s.n,z(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return t=
Object.freeze({...t,...s}),{CURVE:t,Fp:i,Fn:c}}a(po,"createCurveFields");function yo(e,t){return a(function(r){
let o=e(r);return{secretKey:o,publicKey:t(o)}},"keygen")}a(yo,"createKeygen");var Wt=BigInt(0),xt=BigInt(1),Xt=BigInt(2),gi=BigInt(4),go=BigInt(8);function mi(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,c)}a(mi,"i\
sEdValidXY");function mo(e,t={}){me(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=po("edwards",e,n,
z(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(gt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(gt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");me(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=z(n,"randomBytes")??zn,f=z(n,"uvRatio"),d=Xt<<BigInt(o.BYTES*8)-xt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>xt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(B){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(B)}a(l,"isOdd");let p=f===void 0?(B,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(B,E))}}catch{return{isValid:!1,value:Wt}}}:f;if(!mi(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?B=>o.neg(B):o.eql(i.a,o.ONE)?B=>B:B=>o.
mul(i.a,B);function g(B,E,v=!1){let w=v?xt:Wt;return Gn("coordinate "+B,E,w,o.ORDER),E}a(g,"acoord");
function m(B){if(!(B instanceof x))throw new Error("EdwardsPoint expected")}a(m,"aedpoint");class x{static{
a(this,"Point")}static BASE=new x(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new x(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,v,w,H){this.X=g("x",E),this.Y=g("y",v),this.
Z=g("z",w,!0),this.T=g("t",H),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
x)throw new Error("extended point not allowed");let{x:v,y:w}=E||{};return g("x",v),g("y",w),new x(v,
w,o.ONE,o.mul(v,w))}static fromBytes(E,v=!1){let w=o.BYTES,{a:H,d:q}=i;E=_e(ne(E,w,"point")),de(v,"z\
ip215");let P=_e(E),_=E[w-1];P[w-1]=_&-129;let $=et(P),j=v?d:o.ORDER;Gn("point.y",$,Wt,j);let M=o.sqr(
$),k=o.sub(M,o.ONE),R=o.sub(o.mulN(q,M),H),{isValid:O,value:T}=p(k,R);if(!O)throw new RangeError("ba\
d point: invalid y coordinate");let I=l(T),U=(_&128)!==0;if(!v&&o.is0(T)&&U)throw new RangeError("ba\
d point: x=0 and x_0=1");return U!==I&&(T=o.neg(T)),x.fromAffine({x:T,y:v?o.create($):$})}static fromHex(E,v=!1){
return x.fromBytes(Zr(E),v)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,v=!0){
return de(v,"isLazy"),A.setWindowSize(this,E),v||this.multiply(Xt),this}assertValidity(){let E=this,
{a:v,d:w}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:H,Y:q,Z:P,T:_}=E,$=o.sqr(H),j=o.
sqr(q),M=o.sqr(P),k=o.sqr(M),R=o.mul($,v),O=o.mul(o.add(R,j),M),T=o.add(k,o.mul(w,o.mul($,j)));if(!o.
eql(O,T))throw new RangeError("bad point: equation left != right (1)");let I=o.mul(H,q),U=o.mul(P,_);
if(!o.eql(I,U))throw new RangeError("bad point: equation left != right (2)")}equals(E){m(E);let{X:v,
Y:w,Z:H}=this,{X:q,Y:P,Z:_}=E,$=o.mul(v,_),j=o.mul(q,H),M=o.mul(w,_),k=o.mul(P,H);return o.eql($,j)&&
o.eql(M,k)}is0(){return this.equals(x.ZERO)}negate(){return new x(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:v,Z:w}=this,H=o.sqr(E),q=o.sqr(v),P=o.mul(o.sqr(w),Xt),_=y(H),$=o.addN(E,
v),j=o.sub(o.subN(o.sqr($),H),q),M=o.addN(_,q),k=o.subN(M,P),R=o.subN(_,q),O=o.mul(j,k),T=o.mul(M,R),
I=o.mul(j,R),U=o.mul(k,M);return new x(O,T,U,I)}add(E){m(E);let{d:v}=i,{X:w,Y:H,Z:q,T:P}=this,{X:_,Y:$,
Z:j,T:M}=E,k=o.mul(w,_),R=o.mul(H,$),O=o.mul(o.mulN(P,v),M),T=o.mul(q,j),I=o.sub(o.subN(o.mulN(o.addN(
w,H),o.addN(_,$)),k),R),U=o.subN(T,O),Q=o.addN(T,O),te=o.sub(R,y(k)),re=o.mul(I,U),se=o.mul(Q,te),ie=o.
mul(I,te),be=o.mul(U,Q);return new x(re,se,be,ie)}subtract(E){return m(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:v,f:w}=A.
mulSecret(this,E,c,b);return b([v,w])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Wt?x.ZERO:this.is0()||E===xt?this:A.mulUnsafe(
this,E,b)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return A.mulUnsafe(this,i.
n).is0()}toAffine(E){let v=this,w=E;if(w!=null&&typeof w!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof w);let{X:H,Y:q,Z:P}=v,_=v.is0();w==null&&(w=_?o.create(go):o.inv(
P));let $=o.mul(H,w),j=o.mul(q,w),M=o.mul(P,w);if(_)return{x:o.ZERO,y:o.ONE};if(!o.eql(M,o.ONE))throw new Error(
"invZ was invalid");return{x:$,y:j}}clearCofactor(){return c===xt?this:c===Xt?this.double():c===gi?this.
double().double():c===go?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:v}=this.
toAffine(),w=o.toBytes(v);return w[w.length-1]|=l(E)?128:0,w}toHex(){return Gr(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let b=a(B=>uo(x,B),"normalize"),A=new Yt(x,u);return A.
bits>=6&&x.BASE.precompute(6),Object.freeze(x.prototype),Object.freeze(x),x}a(mo,"edwards");function wo(e,t,n={}){if(wt(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;me(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=z(o,"prehash"),{BASE:i,Fp:c,Fn:u}=e;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,d=2*c.BYTES;if(f!==void 0&&(yt(f,"hash.outputLen"),f!==d))throw new Error(
`hash.outputLen must be ${d}, got ${f}`);let l=z(o,"randomBytes")??zn,p=z(o,"toMontgomery"),y=z(o,"t\
oMontgomerySecret"),g=z(o,"adjustScalarBytes"),m=g===void 0?O=>O:g,x=z(o,"domain"),b=x===void 0?(O,T,I)=>{
if(de(I,"phflag"),T.length||I)throw new Error("Contexts/pre-hash are not supported");return O}:x;function A(O){
return u.create(et(O))}a(A,"modN_LE");function B(O){let T=$.secretKey;ne(O,$.secretKey,"secretKey");
let I=ne(r(O),2*T,"hashedSecretKey"),U=m(I.slice(0,T)),Q=I.slice(T,2*T),te=A(U);return{head:U,prefix:Q,
scalar:te}}a(B,"getPrivateScalar");function E(O){let{head:T,prefix:I,scalar:U}=B(O),Q=i.multiply(U),
te=Q.toBytes();return{head:T,prefix:I,scalar:U,point:Q,pointBytes:te}}a(E,"getExtendedPublicKey");function v(O){
return E(O).pointBytes}a(v,"getPublicKey");function w(O=Uint8Array.of(),...T){let I=Ln(...T);return A(
r(b(I,ne(O,void 0,"context"),!!s)))}a(w,"hashDomainToScalar");function H(O,T,I={}){me(I,{},{},"optio\
ns"),O=_e(ne(O,void 0,"message"));let U=z(I,"context");U!==void 0&&(U=_e(ne(U,void 0,"context"))),s&&
(O=s(O));let{prefix:Q,scalar:te,pointBytes:re}=E(T),se=w(U,Q,O),ie=i.multiply(se).toBytes(),be=w(U,ie,
re,O),je=u.create(se+be*te);if(!u.isValid(je))throw new Error("sign failed: invalid s");let ae=Ln(ie,
u.toBytes(je));return ne(ae,$.signature,"result")}a(H,"sign");let q={zip215:z(o,"zip215")};function P(O,T,I,U=q){
me(U);let Q=z(U,"context"),te=z(U,"zip215"),re=te===void 0?!!q.zip215:te,se=$.signature;O=_e(ne(O,se,
"signature")),T=ne(T,void 0,"message"),I=_e(ne(I,$.publicKey,"publicKey")),re!==void 0&&de(re,"zip21\
5"),b(Uint8Array.of(),Q===void 0?Uint8Array.of():ne(Q,void 0,"context"),!!s),s&&(T=s(T));let ie=se/2,
be=O.subarray(0,ie),je=et(O.subarray(ie,se)),ae,Re,Fe;try{ae=e.fromBytes(I,re),Re=e.fromBytes(be,re),
Fe=i.multiplyUnsafe(je)}catch{return!1}if(!re&&ae.isSmallOrder())return!1;let Ye=w(Q,be,I,T);return Re.
add(ae.multiplyUnsafe(Ye)).subtract(Fe).clearCofactor().is0()}a(P,"verify");let _=c.BYTES,$={secretKey:_,
publicKey:_,signature:2*_,seed:_};function j(O){return O=O===void 0?l($.seed):O,ne(O,$.seed,"seed")}
a(j,"randomSecretKey");function M(O){return pt(O)&&O.length===$.secretKey}a(M,"isValidSecretKey");function k(O,T){
T!==void 0&&de(T,"zip215");try{return!!e.fromBytes(O,T===void 0?q.zip215:T)}catch{return!1}}a(k,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:j,isValidSecretKey:M,isValidPublicKey:k,
toMontgomery(O){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(e.fromBytes(O))},toMontgomerySecret(O){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(O)}};return Object.freeze($),Object.freeze(R),Object.freeze(
{keygen:yo(j,v),getPublicKey:v,sign:H,verify:P,utils:R,Point:e,lengths:$})}a(wo,"eddsa");var tr=BigInt(1),xo=BigInt(2);var wi=BigInt(5),xi=BigInt(8),nr=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),bi={p:nr,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:xi,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function vi(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=nr,c=e*e%
s*e%s,u=le(c,xo,s)*c%s,f=le(u,tr,s)*e%s,d=le(f,wi,s)*f%s,l=le(d,t,s)*d%s,p=le(l,n,s)*l%s,y=le(p,r,s)*
p%s,g=le(y,o,s)*y%s,m=le(g,o,s)*y%s,x=le(m,t,s)*d%s;return{pow_p_5_8:le(x,xo,s)*e%s,b2:c}}a(vi,"ed25\
519_pow_2_252_3");function Eo(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}a(Eo,"adjustScalarBytes");var bo=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function Ei(e,t){let n=nr,
r=X(t*t*t,n),o=X(r*r*t,n),s=vi(e*o).pow_p_5_8,i=X(e*r*s,n),c=X(t*i*i,n),u=i,f=X(i*bo,n),d=c===e,l=c===
X(-e,n),p=c===X(-e*bo,n);return d&&(i=u),(l||p)&&(i=f),io(i,n)&&(i=X(-i,n)),{isValid:d||l,value:i}}a(
Ei,"uvRatio");var rr=mo(bi,{uvRatio:Ei}),vo=rr.Fp;function Oi(e){let{y:t}=e;return vo.toBytes(vo.div(
tr+t,tr-t))}a(Oi,"toMontgomery");function Bi(e){let t=rr.Fp.BYTES;return ye(e,t),Eo(Mn(e.subarray(0,
t))).slice(0,t)}a(Bi,"toMontgomerySecret");function Ai(e){return wo(rr,Mn,Object.assign({adjustScalarBytes:Eo,toMontgomery:Oi,toMontgomerySecret:Bi,
zip215:!0},e))}a(Ai,"ed");var bt=Ai({});var Qt=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Oo=a(e=>Qt?.randomBytes(
e)??crypto.getRandomValues(new Uint8Array(e)),"randomBytes");function Jt(e,t,n){if(Qt){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=Qt.createPublicKey({key:o,
format:"jwk"});if(Qt.verify(null,t,s,n))return!0}catch{}}return bt.verify(n,t,N(e,32),{zip215:!0})}a(
Jt,"goodSignature");function pe(e){let t=!1;try{t=!bt.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,
`${e} is no public key, or a weak one`)}a(pe,"checkKey");var Y=a(e=>L("",e).slice(0,16),"keyID"),en="\
0".repeat(16),oe=1,tn=2,Bo=3,Ao=7,Ro=9,To=10,or=11,nn=15;function ko(e,t,n){return C(F("juno1"),Z(e,
1),N(t),n)}a(ko,"toBeSigned");function ce(e,t,n,r,o,s){let i=Jt(e,ko(t,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${Y(e)}`)}a(ce,"checkSignature");function Ri(e){let t="this client reads pla\
in key files only";h(!e.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${t}\
: see juno key decrypt`),h(!e.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${t}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(e);h(n,"this is no key fil\
e");let r=N(n[2]),o=D(bt.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Y(o)}}a(Ri,"readKey");function So(e,t,n,r){return bt.sign(ko(t,n,r),e.secret)}
a(So,"sign");var Ee=["","term-start","command","batch","config","key","mode","noop"],Ne=4;function Ve(e){let[t,n,
r]=[e.u64(),e.u64(Pt),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}a(Ve,
"readHeader");function Oe(e){let[t,n,r]=[e.u64(),e.u64(),e.u64(Pt)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(
524288)];return h(t,"entry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:L("",s)}}a(Oe,"re\
adEntry");function ee(e,t,n){let r=C(Z(t,8),Z(n.term,8),Z(n.time,8),Z(n.type,1));return L("juno1/ent\
ry",e,r,n.payloadHash)}a(ee,"chainHash");function sr(e){let t=e.at;e.byte(1);let n=e.u32(),r=a(b=>({
node:b.u32(),address:b.line(),key:b.hex(32)}),"member"),[o,s]=[e.list(100,r),e.list(1e3,r)],i=e.list(
100,b=>({name:b.name(),key:b.hex(32)})),[c,u]=[Number(e.uvarint(100n)),e.u32()];h(e.uvarint(),"no ch\
eckpoints");let f=[...o,...s,...i].map(b=>b.key),d=new Map(f.map(b=>[Y(b),b])),l=new Map(o.map(b=>[b.
node,b.key])),p=[...o,...s].map(b=>b.node);for(let b of[o,s]){let A=b.every((B,E)=>E===0||b[E-1].node<
B.node);h(A,"nodes that are not in order")}h(jt(i.map(b=>b.name)),"administrators that are not in or\
der"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===f.length&&!d.
has(en),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administrat\
ors"),h(l.has(u),"a first leader who does not vote");let y=new Map(i.map(b=>[Y(b.key),b.key])),g=Math.
floor((o.length-1)/3),m=Math.ceil((o.length+g+1)/2),x=L("juno1/config",e.since(t));return{epoch:n,voters:l,
admins:y,keys:d,threshold:c,faulty:g,quorum:m,hash:x}}a(sr,"readMembership");function Be(e){let t=e.
byte(1,2);e.u64(Pt);let n=e.bytes(32),r=e.byte(0,1)===1,o=sr(e),s=a(p=>({name:p.name(),role:p.byte(1,
2),key:p.hex(32)}),"client"),i=e.list(1e4,s),c=t===2?e.byte(1,2):0,u=a((p,y)=>String.fromCharCode(...n.
subarray(p,y)),"tag"),f=c===2&&u(0,11)==="juno1/rules"&&n[11]>=3,d=f&&u(12,20)==="/protect";h(!d||o.
threshold,"client protection without administrators"),h(o.epoch===0,"a genesis of a later epoch"),h(
new Set(i.map(p=>p.name)).size===i.length,"a client twice");let l=new Set(i.map(p=>Y(p.key)));h(l.size===
i.length&&!l.has(en),"a client's key that is there twice");for(let p of[...o.keys.values(),...i.map(
y=>y.key)])pe(p);return{ledger:L("juno1/genesis",e.data),open:r,membership:o,clients:i,upgraded:f,protects:d}}
a(Be,"readGenesis");function Ti(e){let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),e.u32(),e.byte(0,1,2,3)];
o&1&&e.position();let s=o&2?e.position():void 0;e.position(),h(r,"a vote of node 0");let i=e.since(t);
return{term:n,node:r,prepared:s,body:i,key:e.hex(8),signature:e.bytes(64)}}a(Ti,"readVote");function Ae(e){
let t=on(e);return h(t.before&&t.first,"a certificate that does not stand alone"),{...t,before:t.before,
first:t.first}}a(Ae,"readCertificate");function on(e){e.byte(1),e.byte(2);let t=e.byte(0,1),[n,r,o]=[
e.u64(),e.position(),e.list(100,Ti)];if(!t)return{term:n,at:r,votes:o,headers:[]};let[s,i]=[e.hex(32),
Ve(e)];return{term:n,at:r,votes:o,before:s,first:i,headers:[i,...e.list(65536,Ve)]}}a(on,"readProof");
function rn(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(jt(n.map(r=>r.
id)),"approvals that are not in order"),n}a(rn,"readApprovals");function vt(e){e.byte(1);let[t,n]=[e.
hex(32),sr(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:rn(e),approvals:rn(e)}}a(vt,"r\
eadChange");function ir(e){let t=e.byte(1,2,3),n=t===2,[r,o]=[(n?e.byte(3):e.byte(0,1))===1,e.uvarint()],
[s,i]=t===3?[!1,r]:[r,void 0];return e.text(1024),{upgrade:n,halted:s,protects:i,nonce:o,body:e.since(
0),approvals:rn(e,100)}}a(ir,"readModeChange");function fe(e){e.byte(1);let[t,n,r,o]=[e.byte(0,1,2),
e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(65536)],c=t===2?e.uvarint():0n,u=t===2?
e.list(63,g=>g.hex(8)):[];h(t!==2||c||u.length,"a long form without a reason"),h(jt(u)&&!u.includes(
n),"cosigners that are not in order"),h(r,"request 0");let f=e.since(0),d=t===1?new Uint8Array:e.bytes(
64),l=u.map(()=>e.bytes(64)),p=C(f,...l);return{kind:oe,...{form:t,key:n,request:r,expires:o,language:s,
text:i,gas:c,cosigners:u},cosigned:f,cosignatures:l,body:p,signature:d}}a(fe,"readCommand");function nt(e){
e.byte(1);let[t,n,r]=[e.hex(8),e.uvarint(),e.uvarint(4095n)];h(r&&n&&n+r<=ke,"a batch without comman\
ds or numbers");let[o,s]=[e.hex(32),e.since(0)];return{kind:tn,key:t,first:n,count:r,root:o,body:s,signature:e.
bytes(64)}}a(nt,"readBatchHead");function Et(e){let t=e.byte(1,2),[n,r,o]=[e.byte(1,3,t===1?2:4),e.hex(
8),e.uvarint()],s=e.at,[i,c,u]=[e.name(),e.byte(1,2),e.hex(32)],f=C(F("juno1/request"),e.since(s),Z(
0,1)),d=e.hex(8),l=C(F("juno1/key-approval"),Z(n,1),e.since(s)),p=e.since(0),y=e.bytes(64),g=t===2?rn(
e,100):[];h(o,"request 0"),h(/[^0]/.test(u)===(n!==3),"with or without a new key"),h(y.some(Boolean)===
(n!==3),"with or without a proof of possession"),h(d!==en==(n!==1),"with or without a key that ends");
let m=e.since(0);return{kind:To,key:r,request:o,...{action:n,client:i,role:c,fresh:u,ends:d,unsigned:p,
possessed:y},...{version:t,requested:f,approved:l,approvals:g},body:m,signature:e.bytes(64)}}a(Et,"r\
eadKeyChange");function sn(e){let t=e.at,[n,r,o,s]=[e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];
n===2&&(h(e.uvarint(),"a program that cost nothing"),e.text(128),e.bytes(32));let i=L("juno1/result",
e.since(t)),c=e.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),
{code:o,value:s,message:c,hash:i}}a(sn,"readResult");function ar(e){e.byte(1);let[t,n,r,o]=[e.u32(),
e.name(),e.u64(),e.hex(32)],s=e.position();h(t&&r&&s.index,"an answer of nobody or to nothing");let i=e.
since(0),c=sn(e),u={node:t,client:n,request:r,command:o,at:s,result:c},f=C(i,N(c.hash));return{...u,
body:f,key:e.hex(8),signature:e.bytes(64)}}a(ar,"readAnswer");var cn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",He=a(e=>Number(
e>>32n),"epochOf");function Ot(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=He(r.term)+(r.type===Ne?1:
0);h(He(t.term)===o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time \
that goes back")})}a(Ot,"checkOrder");function $o(e,t,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(ee(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.
hash,"a certificate of another entry than it brings"),Ot(n.headers);let o=n.first.type===Ne&&He(n.first.
term)===He(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(He(n.
term)===t.epoch,`a certificate not of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`n\
ode${i.node}`,t.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${c} th\
at does not count`),s.push(i.node);let d=i.prepared&&r[Number(i.prepared.index-n.at.index)]===i.prepared.
hash;h(d,`a vote of ${c} for something else`),h(i.key===Y(u),`a vote under a key that is not that of\
 ${c}`),ce(u,Bo,e,i.body,i.signature,c)}return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum} \
are a quorum`),s}a($o,"checkCertificate");function rt(e){return{members:e.membership,begin:{index:0n,
hash:e.ledger},time:0n}}a(rt,"firstEpoch");function ot(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,c={index:r.index,hash:ee(o,r.index,r)};h(r.type===Ne&&he(c,s.at),"an epoch that ends wit\
h another entry");let u=r.index>t.begin.index&&r.time>=t.time;h(u,"an epoch that ends too early"),h(
r.index>1n||o===e,"a first entry that does not follow the genesis"),$o(e,i,s);let f=S(r.payload,vt);
return cr(e,i,f),{members:f.next,begin:c,time:r.time}}a(ot,"nextEpoch");function cr(e,t,n){let{next:r,
approvals:o,possessed:s,body:i}=n;h(n.previous===t.hash,"a change of other members"),h(r.epoch===t.epoch+
1,"an epoch that is not the next one"),Bt(e,t,Ro,i,o);let c=[...r.keys.keys()].filter(u=>!t.keys.has(
u));h(c.length===s.length,"not one proof of possession for each new key");for(let{id:u,signature:f}of s){
let d=r.keys.get(u);h(d&&c.includes(u),"a proof of possession of a key that is not new"),pe(d),ce(d,
nn,e,i,f,"a proof of possession")}}a(cr,"checkChange");function Bt(e,t,n,r,o){let s=t.threshold>0&&o.
length>=t.threshold;h(s,"a change that too few approved");for(let{id:i,signature:c}of o){let u=t.admins.
get(i);h(u,`an approval by ${i}, who is no administrator`),ce(u,n,e,r,c,"an approval")}}a(Bt,"checkA\
pprovals");function fn(e,t,n){let r=st(t,n.term,n.at),o=$o(e,r.members,n),s=t[r.members.epoch+1],i=!s||
n.first.type!==Ne||he(n.at,s.begin);return h(i,"an epoch with two ends"),h(n.first.time>=r.time,"an \
entry older than its epoch"),{members:r.members,voted:o}}a(fn,"checkFinal");function st(e,t,n){let r=He(
t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members are not proven`),h(n.index>o.begin.index,`an e\
ntry of epoch ${r} before it began`);let i=!s||n.index<s.begin.index||he(n,s.begin);return h(i,`an e\
ntry of epoch ${r} after it ended`),o}a(st,"inForce");function un(e,t,n,r){let[o,s]=[e,0];for(;n>1n;t/=
2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path that is too short"),o=t%2n===
0n?L("",o,i):L("",i,o)}return h(s===r.length,"a path that is too long"),o}a(un,"merkleRoot");function ki(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=Ii($i(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
he(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",cn];return t||i.push("not proven: that this is the \
ledger you mean; compare its hash"),i}a(ki,"verifyExport");var Si=1<<29;function $i(e){let t=[],n=0,
r=new zr(o=>{n+=o.length,h(n<=Si,"more than 512 MiB of contents, which juno verify can check"),t.push(
o)});try{return r.push(e,!0),C(...t)}catch(o){throw o instanceof W?o:new W(`this export is damaged: ${o}`)}}
a($i,"unpack");var[hn,fr,ur,hr,Io]=[1,4,5,6,7];function Ii(e,t,n){let r=new Qe(e),o=t?[hn,Io,fr,hr]:
[hn,fr,ur,hr],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a sta\
te: only whole ledgers are checked here");let f=new Qe(r.bytes(r.u32()));r.bytes(4);let d=o.indexOf(
t&&u===ur?fr:u),l=d>i||d===i&&u!==hn;if(h(f.data.length&&l,`a frame of type ${u} in the wrong place`),
i=d,u===hn){let p=S(f.data,Be);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new lr(p);
continue}if(h(s,"an export without a genesis"),u===hr){let[p,y,g]=[f.u64(),f.u64(),f.hex(32)],m=!p&&
y===s.tip.index&&f.at===f.data.length;return h(m&&g===L("",e.subarray(0,c)),"an export that was chan\
ged"),h(r.at===e.length,"something behind the end"),s}if(u===Io)s.end(S(f.data,_i));else if(u===ur)s.
record(f,t);else for(;f.at<f.data.length;)s.append(Oe(f))}}a(Ii,"readFrames");function _i(e){let[t,n]=[
e.hex(32),Oe(e)];return{before:t,entry:n,certificate:Ae(e)}}a(_i,"readEnd");var dr=2,_o=4096n,lr=class{static{
a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};upgraded;protection;lines=new Map;batch;constructor(t){this.ledger=t.ledger,this.
epochs=[rt(t)],this.tip=this.proven={index:0n,hash:t.ledger},this.hashes=[t.ledger],this.members=t.membership,
this.upgraded=t.upgraded,this.protection={on:t.protects,nonce:0n};for(let{name:n,role:r,key:o}of t.clients)
this.keys.set(Y(o),{client:n,role:r,key:o}),this.lines.set(n,[Y(o)])}end(t){let n=Number(t.certificate.
term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(ot(this.ledger,this.epochs.at(-1),t));return}let{
index:o}=t.entry,s={index:o,hash:ee(t.before,o,t.entry)};h(he(r.begin,s),`epoch ${n} with two ends`)}record(t,n){
let[r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record \
before its entry"),r===32){let i=S(s,on);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=S(s,l=>(l.byte(1),[l.sized(524288),Ae(l)])),
{first:u,before:f}=c,d=u.type===Ne&&u.payloadHash===L("",i);h(d&&c.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:c,entry:{index:o,payload:i,...u}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let c=n.before??this.hashes[i-1],u=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),d=n.first?n.headers:f;fn(this.ledger,this.epochs,{...n,before:c,first:u,headers:d}),n.at.
index>this.proven.index&&(this.proven=n.at)}if(t)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(t){h(t.index===this.
tip.index+1n,`entry ${t.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&Ot([n,t]),
this.judge(t);let{payload:r,...o}=t;this.headers.push(o),this.tip={index:t.index,hash:ee(this.tip.hash,
t.index,t)},this.hashes.push(this.tip.hash)}judge(t){let n=Ee[t.type];if(n==="command")return this.command(
t);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=S(t.payload,nt);h(!this.mode.
halted,"a batch while the ledger is halted"),this.check(this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n===
"key")this.changeKey(t);else if(n==="config"){let r=S(t.payload,vt);cr(this.ledger,this.members,r),this.
members=r.next}else if(n==="mode"){let r=S(t.payload,ir);if(r.protects!==void 0){h(this.upgraded,"cl\
ient protection before rules version 3"),h(r.nonce>this.protection.nonce,"a change of protection tha\
t was there before"),Bt(this.ledger,this.members,or,r.body,r.approvals),this.protection={on:r.protects,
nonce:r.nonce};return}h(r.nonce>this.mode.nonce,"a halt or resume that was there before");let o=this.
members;if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].map(i=>[Y(i),i]));o={...o,admins:s,
threshold:s.size}}Bt(this.ledger,o,or,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade}else
h(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=S(t.payload,fe);
h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(h(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),s.push(L("\0",t.payload)),!(s.length<o.count)&&(h(Ni(s)===o.root,"a batch of other co\
mmands than were signed"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return h(r&&n.index<=
(r.until??n.index),`entry ${n.index} by key ${t}`),r}check(t,n){ce(t.key,n.kind,this.ledger,n.body,n.
signature,t.client)}use(t,n){let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%_o),s=r.highest-
n<_o&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&
(r.highest=n),this.requests.set(t,r),this.signed++}changeKey(t){let n=S(t.payload,Et),r=this.signer(
n.key,t);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2 before rules vers\
ion 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;if(n.
action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(n.ends):
o.at(-1)===n.ends;h(d&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=t.index),n.action===3)return;let c=Y(n.fresh);pe(n.fresh),
h(!this.keys.has(c),"a new key that is not new");let[u,f]=n.version===1?[this.ledger,n.unsigned]:["0\
0".repeat(32),n.requested];ce(n.fresh,nn,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(t,n,r){
let o=n.client===t.client;if(h(!(o&&t.action===4),"a key that its own client replaced"),t.approvals.
length)Bt(this.ledger,this.members,t.kind,t.approved,t.approvals);else if(t.action===2)h(o&&n.role===
t.role,"a key that somebody else rotated");else if(!(o&&t.action===3)){h(n.role===dr,"a key that a c\
lient changed for another");let s=t.action===3?r?.role===dr:r||t.role===dr;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Ni(e){for(;e.length>1;){let t=[];for(let n=0;n<
e.length;n+=2){let[r,o]=[e[n],e[n+1]];t.push(o===void 0?r:L("",r,o))}e=t}return e[0]}a(Ni,"rootOf");var Ho="##CODE",Hi=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Ui=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)([ \t\r\n"{]|$)/,qi=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function dn(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(Ho);if(Ui.test(t)&&(!n||No(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&No(t,!0))return 2;if(Hi.test(t))return 0;let r=[...t.matchAll(qi)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}a(dn,"languageOf");function No(e,t){let[n,r,o]=[0,!1,!1];
for(let s=0;s<e.length;s++){let i=e[s];if(o)o=i!==`
`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(Ho,s))return!1}}return!r&&n===0}a(No,"marksAr\
eText");var Ci=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]/,Uo=a(e=>Ci.test(
e)&&dn(e)===3,"isIdempotent");var we=class extends Error{static{a(this,"Problem")}status=0;details={}},xe=class extends we{static{
a(this,"Unavailable")}},Ue=class extends we{static{a(this,"NumberUsed")}status=409},qe=class extends we{static{
a(this,"NumberTooOld")}status=409},it=class extends Error{constructor(n,r,o){let s=o?`repeat the cal\
l with the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command \
may be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}},pn=a(e=>new Promise(t=>setTimeout(t,e)),"pause"),qo=a(e=>btoa(Array.from(e,t=>String.
fromCharCode(t)).join("")),"toBase64"),yn=a(e=>Uint8Array.from(atob(e),t=>t.charCodeAt(0)),"fromBase\
64"),Mi=6e4,ln=class{constructor(t,n){this.url=t;this.token=n}url;token;static{a(this,"Gateway")}async open(t,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+t,{headers:o,...n});if(s.ok)return s;throw ji(s.status,
await s.text())}send(t,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(t,
{...s,signal:AbortSignal.timeout(Mi)},o)}async ask(t,n,r="POST",o){return(await this.send(t,n,r,o)).
json()}async query(t,n){return(await this.ask("/v1/query",pr(t,n))).rows}};function pr(e,t){let n=t.
map(o=>typeof o=="bigint"?Pi(o):o),r={...typeof e=="string"?{sql:e}:e,args:n};return delete r.limited,
r}a(pr,"questionBody");var Pi=a(e=>({type:BigInt.asIntN(64,e)===e?"integer":"amount",value:String(e)}),
"bigArgument");function ji(e,t){let n=[408,429].includes(e)||e>=500?xe:we,r=new n(`${e}: ${t}`);r.status=
e;try{r.details={...JSON.parse(t)}}catch{}return r}a(ji,"problemOf");function Fi(e,t,n){return{account:e,side:"debit",amount:t,currency:n}}a(Fi,"debit");function Di(e,t,n){
return{account:e,side:"credit",amount:t,currency:n}}a(Di,"credit");function Co(e){let t=e.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...e,tags:e.tags??{},postings:t}}a(Co,"postedEntry");var Mo=4,Li=100,zi=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Vi(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?Pn(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}a(Vi,"decode");function Ki(e){h(e.length<=Li,"a number of mor\
e than 100 characters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);h(t,`${e}, which no receipt has`);
let[,n="",r="",o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=ke,`${e} is not an integer from\
 0 to 2^64-1`),c}a(Ki,"exactInteger");function At(e,t=!1){let n=Vi(e);JSON.parse(n);let r=n.matchAll(
zi),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(t&&i==="null")return null;if(i!=="{"&&i!=="[")return Ki(i);if(h(
c<Mo,`nested more than ${Mo} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);h(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(At,"parseJSON");function ue(e){
return typeof e=="string"?JSON.stringify(e):typeof e!="object"||e===null?String(e):Array.isArray(e)?
`[${e.map(ue)}]`:`{${Object.keys(e).filter(n=>e[n]!==void 0).sort().map(n=>`${ue(n)}:${ue(e[n])}`)}}`}
a(ue,"canonical");var Po="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",jo=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function yr(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}a(yr,"unbase64");function gn({checkpoint:e,path:t}){h(F(e).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),
h(t.length<=64,"a path that is too long"),t.forEach(f=>N(f,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),yr(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[d,l,...p]=f.split(" ");h(d==="\u2014"&&l&&!jo.test(l),"a signature of nob\
ody");let y=yr(p.join(" "));return h(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:D(i),signatures:c,path:t}}a(gn,"readSeen");function mn(e){
let[t,n,...r]=e.split("+"),o=yr(r.join("+"));h(t&&!jo.test(t)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=D(o.subarray(1));return pe(s),h(L(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}a(mn,"readWitness");function wn(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let c=un(L("\0",n.hash),n.index-1n,e.size,e.path);h(c===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];h(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of e.signatures){let f=r.find(g=>g.name===
c&&g.id===D(u.subarray(0,4)));if(!f||s.has(f.key))continue;let d=BigInt("0x"+D(u.subarray(4,12)).padStart(
1,"0")),l=F(`cosignature/v1
time ${d}
${e.text}`),p=u.length===76&&d<=253402300799n;h(p&&Jt(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let y=new Date(Number(d)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(wn,"checkSeen");var gr=["any","integer","text","amount","real","bytes","boolean","index","time"],Gi=gr.slice(1,6),Zi={
any:"text",index:"integer",time:"text"};function xn(e){return h(gr.includes(e),"an unknown type"),Uint8Array.
of(gr.indexOf(e))}a(xn,"typeByte");function Rt(e){return h(typeof e=="string","a text that is not a \
string"),Se(F(e))}a(Rt,"textBytes");function Yi(e){if(!Number.isFinite(e))return String(e);if(e===0)
return Object.is(e,-0)?"-0.0":"0.0";let t=Math.abs(e);return t<1e-4||t>=1e16?e.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(e)?`${e}.0`:String(e)}a(Yi,"realText");function Wi(e){let t=new Uint8Array(
8),n=new DataView(t.buffer);return e.startsWith("NaN:")?(t.set(N(e.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(e)),h(e!=="NaN"&&Yi(Number(e))===e,"a value th\
at is not of type real")),t}a(Wi,"realBytes");function Xi(e,t){if(e==="time"){let r=/^\d{4}-/.test(t)?
Date.parse(t):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===t;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(t)&&BigInt.asIntN(64,BigInt(t))===BigInt(
t);return h(n,`a value that is not of type ${e}`),BigInt(t)}a(Xi,"integerOf");function Fo(e){return h(
e==="true"||e==="false","a value that is not of type boolean"),+(e==="true")}a(Fo,"truth");function mr(e,t){
h(typeof t=="string"&&e!=="any","a value that is not a string, or has no type");let n=xn(e);return e===
"text"||e==="amount"?C(n,Rt(t)):e==="bytes"?C(n,Se(N(t))):e==="real"?C(n,Wi(t)):e==="boolean"?C(n,Z(
Fo(t),1)):C(n,Z(BigInt.asUintN(64,Xi(e,t)),8))}a(mr,"valueBytes");var wr=a(e=>JSON.stringify(Object.
keys(e).sort()),"fieldsOf");function Do(e){if(wr(e)==='["type","value"]')return mr(e.type,e.value);h(
wr(e)==='["hex","type"]'&&["text","amount"].includes(e.type),"a bad value");let t=N(e.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(t);return h(D(F(n))!==e.hex,"UTF-8 in hexadecimal digits"),C(xn(e.type),
Se(t))}a(Do,"typedBytes");function Lo({name:e,...t}){let n=e===void 0||e!==null&&/^[A-Za-z_]\w{0,63}$/.
test(e);h(n,"an argument with a name that no parameter has");let r=t.type==="null"&&wr(t)==='["type"\
]';return C(Rt(e??""),r?Uint8Array.of(0):Do(t))}a(Lo,"argumentBytes");function zo(e,t){let n=Zi[e]??
e;if(t===null)return Uint8Array.of(0);if(typeof t=="string")return n==="boolean"?mr("integer",String(
Fo(t))):mr(n,t);let o=n==="boolean"&&t.type==="integer"&&/^[01]$/.test(t.value??"")||t.type===n&&t.value!==
void 0;return h(Gi.includes(t.type)&&!o,"a cell with a type that it cannot have"),Do(t)}a(zo,"cellBy\
tes");function Ce(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}a(Ce,"timeText");var Ke=a(e=>`${e>>32n}.${e&0xffffffffn}`,
"termText");var bn="juno query receipt 1",Qi=18,Ji=1e6,Vo=["dialect","timezone","quotients","parameters","user",
"database","scope"],xr=/^[ \t\r\n]*set/i,ea="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function br(e){try{let t=typeof e=="string"?F(e):e;return t.length>32<<20?!1:At(t,!0).format.
startsWith(bn.slice(0,-1))}catch{return!1}}a(br,"isQueryReceipt");function ta(e){let t=e.at;e.byte(1);
let n={node:e.u32(),term:e.u64(),asked:e.hex(32),at:e.position()};return h(n.node,"a reading of no n\
ode"),{...n,answer:e.hex(32),body:e.since(t),key:e.hex(8),signature:e.bytes(64)}}a(ta,"readReading");
function na({sql:e,settings:t,args:n,at:r}){let o=a(([u,f])=>Vo.includes(u)&&f!=="","known"),s=typeof t==
"object"&&!Array.isArray(t);h(s&&Object.entries(t).every(o),"a bad setting"),h(typeof e=="string"&&!xr.
test(e),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=Vo.filter(u=>u in t).map(u=>`${u} = '${t[u].replaceAll("'","''")}'`).join(
", "),c=ut.create().update(F("juno1/typed-query"));return c.update(Rt(i?`SET STATEMENT ${i} FOR ${e}`:
e)),c.update(ge(0)).update(Z(r,8)).update(ge(n.length)),n.forEach(u=>c.update(Lo(u))),D(c.digest())}
a(na,"questionHash");function ra({columns:e,rows:t}){h(e.length&&t.length*e.length<=Ji,"no columns, \
or too many cells");let n=ut.create().update(F("juno1/rows")).update(ge(e.length));return e.forEach(
({name:r,type:o})=>n.update(Rt(r)).update(xn(o))),t.forEach(r=>{h(Array.isArray(r)&&r.length===e.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(zo(e[s].type,o)))}),D(
n.update(Uint8Array.of(0)).update(Z(t.length,8)).digest())}a(ra,"rowsHash");function oa(e){h(e.format===
bn,`this program knows the format "${bn}"`),h(e.epochs.length<=4096&&e.readings.length<=100,"too man\
y epochs or readings");let{index:t,previous_hash:n}=e.position;h(typeof t=="bigint","an index that i\
s no number");let r=S(N(e.position.header),Ve);return{words:e,genesis:S(N(e.genesis),Be),ends:e.epochs.
map(o=>({before:D(N(o.previous_hash,32)),entry:S(N(o.entry),Oe),certificate:S(N(o.certificate),Ae)})),
header:r,asked:na(e.query),at:{index:t,hash:ee(D(N(n,32)),t,r)},answer:ra(e),readings:e.readings.map(
o=>S(N(o.bytes),ta)),seen:e.witnessed===void 0?void 0:gn(e.witnessed)}}a(oa,"readParts");function sa(e){
let t=e.words,{sql:n,settings:r,args:o,at:s}=t.query,{previous_hash:i,header:c}=t.position,[u,f]=[Ke(
e.header.term),Ce(e.header.time)];return{format:bn,cluster:e.genesis.ledger,query:{sql:n,settings:r,
args:o,at:s},columns:t.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:t.rows,position:{...e.
at,term:u,time:f,previous_hash:i,header:c},readings:e.readings.map((d,l)=>({node:`node${d.node}`,bytes:t.
readings[l].bytes})),epochs:t.epochs.map(({previous_hash:d,entry:l,certificate:p},y)=>({index:e.ends[y].
entry.index,previous_hash:d,entry:l,certificate:p})),genesis:t.genesis,witnessed:t.witnessed&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(sa,"inWords");function ia(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=At(e,!0),n=oa(t);return h(ue(t)===ue(sa(n)),"words that are no\
t those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no query receipt: ${t}`)}}a(
ia,"readQueryReceipt");function aa(e,t){let n=[];for(let o of e.readings){let[s,i]=[`node${o.node}`,
t.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),h(He(o.term)===
t.epoch,`${s} signed in another epoch`),h(o.key===Y(i),`a signature under a key that is not that of ${s}`),
ce(i,Qi,e.genesis.ledger,o.body,o.signature,s),h(o.asked===e.asked,`${s} signed another statement, s\
etting, argument or index`),h(he(o.at,e.at),`${s} signed another position`),h(o.answer===e.answer,`${s}\
 signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${t.faulty+1} voter signatures`;
return h(n.length>t.faulty,`the result has ${r} that it needs`),n}a(aa,"checkReadings");function Tt(e,t,n=[],r=n.
length){let o=ia(typeof e=="string"?F(e):e),{query:s,columns:i,rows:c,position:u}=o.words,[f,{index:d,
hash:l}]=[o.genesis.ledger,o.at];h(t===void 0||t===f,`it is of ledger ${f}`);let p=[rt(o.genesis)];for(let A of o.
ends)p.push(ot(f,p.at(-1),A));h(d>=s.at,"a position before the entry that was asked for"),h(d>1n||u.
previous_hash===f,"a first entry that does not follow the genesis"),h(o.header.time>=st(p,o.header.term,
o.at).time,"an entry older than its epoch");let[y,g]=[p.at(-1).members,Ce(o.header.time)],m=aa(o,y),
x=wn(o.seen,f,o.at,n.map(mn),r),b=[`proven: that is the result at entry ${d} of ${g} in ledger ${f}`,
`because ${m.length} of the ${y.voters.size} voters of epoch ${y.epoch} signed that, and it takes ${y.
faulty+1}: ${m.join(", ")}`,`proven: the chain hash of entry ${d} is ${l}`,...x.map(A=>`${A}; witnes\
ses check the entry, and not the rows`),`assumed: at most ${y.faulty} of those ${y.voters.size} vote\
rs lie`,ea,"not proven: that later entries have not changed the result"];return t||b.push("not prove\
n: that this is the ledger you mean; compare its hash"),{ledger:f,...s,index:d,hash:l,time:g,columns:i,
rows:c,proven:b}}a(Tt,"verifyQuery");function Ko(e){let t=a(r=>Mt(ue(r)),"json"),n={dialect:"juno",timezone:"\
UTC",...e.settings};return[`proven: the statement ${t(e.sql)}`,`with settings ${t(n)} and arguments ${t(
e.args)}`,`has the columns ${t(e.columns)}`,`and exactly ${e.rows.length} ${e.rows.length===1?"row":
"rows"}:`,...e.rows.map(r=>`    ${t(r)}`),...e.proven]}a(Ko,"querySentences");var Me=class extends W{static{a(this,"UnprovenResult")}proven;constructor(t,n){super(t),this.proven=
n}};function ca(e){let{status:t,code:n,value:r,message:o}=e,s=C(Z(["ok","refused"].indexOf(t)+1,1),vn(
n),vn(r)),i={status:t,code:n,value:r,message:o},c=BigInt(e.gas??0);return c&&(h(c>0n&&c<=ke,"gas tha\
t is no number"),i={...i,gas:c,at:e.at||void 0,effects:e.effects},s=C(s,ge(c),vn(e.at??""),N(e.effects,
32))),s=C(Z(c?2:1,1),s,vn(o)),{...S(s,sn),status:t,words:i}}a(ca,"readClaimed");function vn(e){return h(
typeof e=="string","a field of the result that is not a string"),Se(F(e))}a(vn,"text");function fa(e,t){
switch(Ee[e]){case"command":return S(t,fe);case"batch":return S(t,nt);case"key":return S(t,Et)}}a(fa,
"readSigned");function ua(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=S(N(e.entry.bytes),Oe),
i=a(c=>({before:kt(c.previous_hash),entry:S(N(c.entry),Oe),certificate:S(N(c.certificate),Ae)}),"rea\
dEnd");return h(r.length<=65536&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:kt(
e.entry.previous_hash),signed:fa(s.type,s.payload),signer:e.signer===void 0?void 0:kt(e.signer),cosigners:(e.
cosigners??[]).map(kt),head:t&&S(N(t.head),nt),path:(t?.path??[]).map(kt),result:e.result&&ca(e.result),
answers:n.map(c=>S(N(c.bytes),ar)),links:r.map(c=>S(N(c),Ve)),certificate:S(N(o.bytes),Ae),ends:e.epochs.
map(i),genesis:S(N(e.genesis),Be),seen:e.witnessed===void 0?void 0:gn(e.witnessed)}}a(ua,"readParts");
function kt(e){return N(e,32),e}a(kt,"hex32");var Go=a(e=>e.length?e:void 0,"unlessEmpty");function ha(e,t){
let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===oe){let{key:d,request:l,expires:p,language:y,
text:g}=o;i={key:d,request:l,expires:p,language:y,text:g},i={...i,gas:o.gas||void 0,cosigners:Go(o.cosigners)}}
let c=s&&o?.kind===oe?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:t.batch.head,path:t.batch.
path},f=r.votes.map(d=>`node${d.node}`);return{format:e.seen?"juno receipt 2":"juno receipt 1",cluster:e.
genesis.ledger,entry:{index:n.index,hash:ee(e.before,n.index,n),term:Ke(n.term),time:Ce(n.time),type:Ee[n.
type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},signer:t.signer,cosigners:Go(
e.cosigners),batch:u,result:e.result?.words,answers:e.answers.map((d,l)=>({node:`node${d.node}`,bytes:t.
answers[l].bytes})),links:t.links,certificate:{index:r.at.index,term:Ke(r.term),nodes:f,bytes:t.certificate.
bytes},epochs:e.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:y,certificate:g}=t.epochs[l];return{
index:d.index,previous_hash:p,entry:y,certificate:g}}),genesis:t.genesis,witnessed:e.seen&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(ha,"inWords");function vr(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=At(e),n=ua(t);return h(ue(t)===ue(ha(n,t)),"words that are not\
 those of its bytes"),n}catch(t){throw t instanceof W?t:new W(`this is no receipt: ${t}`)}}a(vr,"rea\
dReceipt");function Ge(e,t,n=[],r=n.length){if(br(e))return Ko(Tt(e,t,n,r));let o=vr(typeof e=="stri\
ng"?F(e):e),{entry:s,certificate:i,links:c}=o,u=o.genesis.ledger;h(t===void 0||t===u,`it is of ledge\
r ${u}`);let f=[rt(o.genesis)];for(let A of o.ends)f.push(ot(u,f.at(-1),A));let{members:d,voted:l}=fn(
u,f,i);h(s.index>1n||o.before===u,"a first entry that does not follow the genesis");let p={index:s.index,
hash:ee(o.before,s.index,s)};if(st(f,s.term,p),he(p,i.at))h(!c.length,"links that lead nowhere");else{
let A=p;for(let E of c){let v=A.index+1n;A={index:v,hash:ee(A.hash,v,E)},st(f,E.term,A)}let B=A.index+
1n===i.at.index&&A.hash===i.before;h(B,"a chain that does not lead to the certificate"),Ot([s,...c,i.
first])}let y=`entry ${s.index} (${Ee[s.type]}) of ${Ce(s.time)}`,g=da(o),{result:m,problem:x}=la(o,
p,f.at(-1).members),b=[`proven: ${y} is in ledger ${u}`,`proven: its chain hash is ${p.hash}, and wi\
th it everything before it`,`because ${l.length} of the ${d.voters.size} voters of epoch ${d.epoch} \
signed that entry ${i.at.index} is final: ${l.map(A=>`node${A}`).join(", ")}`,...g,...m,...wn(o.seen,
u,p,n.map(mn),r),`assumed: at most ${d.faulty} of those ${d.voters.size} voters lie`,n.length?Po:cn];
if(t||b.push("not proven: that this is the ledger you mean; compare its hash"),x)throw new Me(x,b);return b}
a(Ge,"verify");function Zo(e,t){let n=e.genesis.clients.find(r=>r.key===t)?.name;return n?`proven: t\
he genesis says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that is; the g\
enesis does not know it, the voters accepted it"}a(Zo,"owner");function da(e){let{signed:t,signer:n,
head:r}=e,o=e.genesis.ledger;if(!t)return h(!n&&!e.cosigners.length&&!r,"a signer, of an entry that \
has none"),[];let s=t;if(t.kind===oe&&t.form===1){h(r&&r.key===t.key,"a command of a batch, without \
the head of its batch");let f=t.request-r.first;h(f>=0n&&f<r.count,"a command that is not in its bat\
ch");let d=un(L("\0",e.entry.payload),f,r.count,e.path);h(d===r.root,"a command that is not in its b\
atch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Y(n)===s.key,"the key of somebody \
who did not sign"),pe(n),ce(n,s.kind,o,s.body,s.signature,"the client");let i=t.kind===oe?`request ${t.
request}, ${JSON.stringify(t.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,Zo(e,n)],u=[...e.cosigners];
return t.kind===oe&&t.cosigners.forEach((f,d)=>{let l=u[0];if(!l||Y(l)!==f){c.push(`not proven: that\
 key ${f} signed it, which it names`);return}pe(l),ce(l,oe,o,t.cosigned,t.cosignatures[d],"a cosigne\
r"),c.push(`proven: key ${f} signed it too`,Zo(e,l)),u.shift()}),h(!u.length,"a key of no cosigner"),
c}a(da,"checkSigner");function la(e,t,n){let{signed:r,result:o,answers:s}=e;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===oe?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};h(r&&r.kind!==tn,"a result of an entr\
y that has none");let i=e.genesis.clients.find(y=>y.key===e.signer)?.name??s[0]?.client,c=new Set;for(let y of s){
let[g,m]=[`node${y.node}`,n.voters.get(y.node)],x=y.client===i&&y.request===r.request&&he(y.at,t);h(
x&&y.command===e.entry.payloadHash,"an answer about something else"),h(y.result.hash===o.hash,"an an\
swer with another result"),h(m&&!c.has(y.node),`an answer of ${g}, who is no voter or answered twice`),
h(y.key===Y(m),`an answer under a key that is not that of ${g}`),ce(m,Ao,e.genesis.ledger,y.body,y.signature,
g),c.add(y.node)}let u=s.some(y=>y.result.message===o.message);if(h(u||!s.length,"a message that is \
not that of any answer"),c.size<=n.faulty){let y=`it has ${c.size} of the ${n.faulty+1} voter signat\
ures that it needs`;return{result:[],problem:`the result is not proven: ${y}; the entry itself is pr\
oven`}}let f=o.value&&JSON.stringify(o.value),d=[o.status,o.code,f].filter(Boolean).join(" "),l=`${c.
size}, it takes ${n.faulty+1}`,p=`voters of epoch ${n.epoch} who signed that`;return{result:[`proven\
: its result is ${d}; ${p}: ${l}`]}}a(la,"checkResult");var Er=2n**52n,St=a(()=>BigInt("0x"+D(Oo(8))),"random64"),Yo=a(()=>Er+St()%Er,"newCallTag");function Or(e){
try{let{expires:t,request:n}=S(e,fe);return t/Er===1n?n:void 0}catch(t){if(t instanceof W)return;throw t}}
a(Or,"taggedRequest");async function En(e,t,n){let r="SELECT log_index FROM commands WHERE client = \
? AND request_id = ?",[o]=await e.query(r,[t,n]);if(!o)throw new xe(`the gateway does not show reque\
st ${n} of ${t} yet`);return Number(o[0])}a(En,"findRequest");async function pa(e,t,n,r){async function o(s){
return(await e.ask(`/v1/entries/${s}`)).payload_hash===L("",r)}return a(o,"isAt"),!t.replayed&&await o(
t.index)?!0:o(await En(e,t.client,n))}a(pa,"isOwn");var ya=a(({details:{reason:e,title:t}})=>e?e==="\
number_too_old":String(t).includes("too old"),"isTooOld");async function Wo(e,t,n){let[r,o]=[qo(t),Or(
t)],s=await e.ask("/v1/commands",{command:r}).catch(i=>{if(!o||!(i instanceof we)||i.status!==409)throw i;
if(!ya(i))return;let c=new qe(`409: the gateway says that request ${o} is too old, which cannot be v\
erified: check that the command is not in the log before you send it again`);throw c.details=i.details,
c});try{if(s&&(!o||await pa(e,s,o,t)))return{...s,command:r};await n()}catch(i){let c=`the outcome o\
f request ${o} cannot be confirmed: ${i}`;throw new xe(c,{cause:i})}throw new Ue(`409: request ${o} \
is that of another command`)}a(Wo,"submitOnce");async function Br(e,t,n){let r;for(let o=0;o<t;o++){
r&&await pn(50*2**o);try{return await e()}catch(s){let i=s instanceof we&&!(s instanceof xe);if(s instanceof
Ue||s instanceof qe||i&&!r)throw s;if(r=s,i)break}}throw n(r)}a(Br,"untilKnown");async function Pe(e,t,n){let r=await(await e.open(`/v1/entries/${n}/receipt`)).text(),o=vr(F(r));return h(
o.genesis.ledger===t,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(Pe,"fetchReceipt");function Xo({entry:e,
signed:t},n){if(Or(n)||t?.kind!==oe)return e.payloadHash===L("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=S(n,fe);return r(t)===r(o)&&t.text===o.text}a(Xo,
"isOfPayload");async function Ar(e,t,n,r){let[o,s]=[yn(r.command),n.entry.index],i=`entry ${s} is no\
t the command that was sent`;if(!Xo(n,o)){h(r.replayed,i);let p=await En(e,r.client,S(o,fe).request),
{text:y,r:g}=await Pe(e,t,p);Ge(y,t),h(Xo(g,o)&&g.result&&!g.result.words.gas,i),h(g.result.value.startsWith(
`replay of entry ${s} at `),i)}if(!n.result)return;let{status:c,code:u,value:f}=n.result,d=u===(r.code??
"")&&f===(r.value??""),l=r.status===(c==="ok"?"applied":"refused");h(d&&l,`entry ${s} has another re\
sult`)}a(Ar,"checkOutcome");async function Qo(e,t,n){let r=S(n,fe),{client:o}=await e.ask(`/v1/keys/${r.
key}`),s=await En(e,o,r.request),{text:i,r:c}=await Pe(e,t,s),{answers:u}=c;try{Ge(i,t)}catch(p){if(!(p instanceof
Me))throw p;u=[]}let{signed:f}=c;if(h(f?.kind===oe,`entry ${s} is not a command`),h(f.request===r.request,
`entry ${s} has another request number`),h(f.expires!==r.expires,`entry ${s} is the command that was\
 sent`),f.key===r.key)return;let d=a(p=>c.genesis.clients.find(y=>Y(y.key)===p)?.name,"owner"),l=u[0]?.
client??d(f.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(Qo,"proveTaken");var ga=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var Jo=a((e,t)=>t?Jo(t,e%t):e,"gcd");function $t(e){if(typeof e!="string"&&typeof e!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof e} ${e}`);let t=String(e),n=t.length<=1e3&&ga.exec(
t);if(!n)throw new RangeError(`"${t.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&t[0]==="-"?"-":
"",Jo(i,c)];[i,c]=[i/f,c/f];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return u+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${u}${i}%${c}`}a($t,
"amountText");var es=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,ma=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
wa={n:`
`,r:"\r",t:"	"},Ze=a(e=>e.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(t,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):wa[r]??r),"unquote");function ts(e){let t=e.match(es)??[];return t[0]==="Group"&&t.slice(
0,t.indexOf("{")).includes("key")}a(ts,"hasIdempotencyKey");function ns(e){let[,t,n=e]=ma.exec(e)??[];
return t?Ze(t):n}a(ns,"withoutIdempotencyKey");function rs(e,t,n){let r=e.matchAll(es),o=a(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:c,end:u},f]=[xa(i,o,n),t[s++]];if(!f)return!1;let d=c.postings&&f.postings.map(
l=>({...l,amount:$t(l.amount)}));if(ue({...f,postings:d})!==ue(c))return!1;if(u==="run")return!0}return s===
t.length}a(rs,"journalMatches");function xa(e,t,n){let r={date:n},o=Object.create(null),s=[];e==="Re\
verse"&&(r.reverses=Ze(t()));let i=t();for(;!["",";","}","run"].includes(i);i=t())if(i==="date"&&(r.
date=t()),i==="ref"&&(r.reference=Ze(t())),i==="memo"&&(r.memo=Ze(t())||void 0),i==="tag"&&(o[Ze(t())]=
Ze(t()),r.tags=o),i==="debit"||i==="credit"){let[c,u,f]=[Ze(t()),$t(t()),t()];s.push({account:c,side:i,
amount:u,currency:f}),r.postings=s}return{expected:r,end:i}}a(xa,"expectedEntry");async function*ss(e,t,n){let r=Number(n);for(let o=r===1?t:void 0;;await pn(1e3))try{let s=await e.open(
`/v1/entries?from=${r}&follow=1&payload=1`);for await(let i of Ea(s.body)){let c=os(r,()=>ba(JSON.parse(
i),r,o)),f=c.payload===void 0&&c.type==="command"?(await Pe(e,t,r)).r:void 0;os(r,()=>va(c,f?.entry.
payload)),[o,r]=[c.hash,r+1],yield c}}catch(s){if(!(s instanceof TypeError||s instanceof xe))throw s}}
a(ss,"followLog");function os(e,t){try{return t()}catch(n){throw n instanceof W?n:new W(`entry ${e} \
is malformed: ${n}`)}}a(os,"refuseMalformed");function ba(e,t,n=e.prev_hash){h(e.index===t,`entry ${t}\
 was left out`);let r=(e.prev_hash??(t===1&&n))===n;h(r,`entry ${t} does not follow the one before i\
t`),N(n,32),N(e.payload_hash,32);let[o,s]=e.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.
parse(e.time))],u={term:i,time:c,type:Ee.indexOf(e.type),payloadHash:e.payload_hash},f=e.term===Ke(i)&&
e.time===Ce(c),d=e.hash===ee(n,BigInt(t),u);return h(f&&d,`entry ${t} was altered`),e}a(ba,"checkLin\
k");function va(e,t){let n=`the content of entry ${e.index} was altered`,r=e.payload===void 0?t:N(e.
payload);if(h(!r||L("",r)===e.payload_hash,n),e.type!=="command")return h(!e.command&&!e.journal,n);
let[o,s]=[S(r,fe),e.command];if(h(s.key===o.key&&BigInt(s.request)===o.request,n),(s.text??"")!==o.text&&
(h(o.language===3&&ts(o.text),n),s.text=ns(o.text)),!e.journal)return;let i=o.language===3&&s.status===
"applied";h(i&&rs(o.text,e.journal,e.time.slice(0,10)),n)}a(va,"checkContent");async function*Ea(e){
let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await t.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}a(Ea,"lines");function Oa(e){return e===null?{type:"null"}:typeof e=="object"?e:typeof e!="number"?{type:typeof e==
"boolean"?"boolean":"text",value:String(e)}:{type:Number.isInteger(e)&&Math.abs(e)<2**63?"integer":"\
amount",value:`${e}`}}a(Oa,"typed");function is(e){let[,t,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(e.replaceAll(",",""))??[];if(t)return[BigInt(t+n),BigInt(r)*10n**BigInt(n.length)]}a(is,"ratio");
function Ba(e,t){if(e.type==="null"||e.type==="any")return t.type==="null";let[n,r]=[e.value,t.value];
if(e.type!==t.type||n===void 0||r===void 0)return!1;if(e.type==="real")return Number(n)===Number(r);
if(e.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(e.type))return n===
r;let[o,s]=[is(n),is(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Ba,"sameArgument");async function as(e,t,n,r){
if(xr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await(await e.send("/v1/query/receipt",n)).text(),s=Tt(o,t),i=a(g=>g.replace(/^[ \t\r\n]+/,
""),"trimmed");h(i(s.sql)===i(n.sql),"the receipt is of another statement");let{dialect:c="juno",timezone:u="",
scope:f,...d}=s.settings;h(r||!f,"the receipt is limited to some accounts; pass limited: true to acc\
ept that");let l=c===(n.dialect||"juno")&&u===(n.timezone??"");h(l&&!Object.keys(d).length,"the rece\
ipt has other settings"),h(!n.at||s.at===BigInt(n.at),`the receipt was asked at entry ${s.at}`);let p=JSON.
parse(JSON.stringify(n.args)).map(Oa),y=p.length===s.args.length&&s.args.every((g,m)=>g.name===void 0&&
Ba(p[m],g));return h(y,"the receipt has other arguments"),o}a(as,"fetchQueryReceipt");var Aa={'"':'\\"',"\\":"\\\\","\n":"\\n"};function It(e){if(typeof e!="string")throw new TypeError(`\
want a string, not ${e}`);if(/\p{Surrogate}/u.test(e))throw new RangeError("a text has an unpaired s\
urrogate");if(e.includes("\0"))throw new RangeError("a text contains a zero byte");let t=a(n=>Aa[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${e.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
t)}"`}a(It,"quote");var cs=256;function On(e,t){let n=It(e);if(e==="")throw new RangeError(`${t} is \
empty`);if(F(e).length>cs)throw new RangeError(`${t} has more than ${cs} bytes`);if(/\p{Cc}/u.test(e))
throw new RangeError(`${t} has a control character`);return n}a(On,"quoteName");function at(e,t,n){if(typeof e==
"string"&&new RegExp(`^(${t})$`).test(e))return e;throw new RangeError(`"${String(e).slice(0,80)}" i\
s not ${n}`)}a(at,"bareWord");function Rr(e){if(at(e,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date such as \
2026-01-31"),new Date(e).toJSON()?.startsWith(e))return e;throw new RangeError(`there is no day ${e}`)}
a(Rr,"dateText");function fs(e){if(Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(
`want a plain object, not ${e}`);return Object.entries(e).sort(([t],[n])=>D(F(t))<D(F(n))?-1:1)}a(fs,
"sorted");var ct=class{static{a(this,"Clauses")}words;body={};constructor(t,n,r){this.words=[t];for(let o of Object.
keys(n))if(![...r,"tags","idempotencyKey"].includes(o))throw new TypeError(`there is no option ${o}`)}write(t,n){
return{text:this.words.join(" "),method:t,path:n,body:this.body}}name(t,n,r){this.words.push(`${t} ${On(
r,n)}`.trimStart()),this.body[n]=r}choice(t,n,r){n!==void 0&&(this.words.push(t,at(n,r,`one of ${r}`)),
this.body[t]=n)}money(t,n){let r=$t(t);return this.words.push(r,at(n,"[A-Z][A-Z0-9]{0,31}","a curren\
cy such as USD")),r}limit(t,n,r){if(n===void 0||typeof n=="string")return this.choice(t,n,r);let o={};
for(let[s,i]of fs(n))this.words.push(t),o[s]=this.money(i,s),this.body[t]=o}tags(t={}){for(let[n,r]of fs(
t))this.words.push("tag",On(n,"the key of a tag"),It(r)),this.body.tags={...t}}header({reference:t,date:n,
memo:r,tags:o}){t!==void 0&&this.name("ref","reference",t),n!==void 0&&this.words.push("date",this.body.
date=Rr(n)),r!==void 0&&r!==""&&this.words.push("memo",It(this.body.memo=r)),this.tags(o)}postings(t){
if(!t.length)throw new RangeError("an entry has no postings");this.body.postings=t.map(({account:n,side:r,
amount:o,currency:s},i)=>{i&&this.words.push(`${this.words.pop()},`),this.words.push(at(r,"debit|cre\
dit","debit or credit")),this.words.push(On(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{
account:n,[r]:c,currency:s};throw new RangeError(`${c}: a posting has no sign; swap debit and credit\
 instead`)})}settings({kind:t,floor:n,ceiling:r,tags:o}){this.choice("kind",t,"asset|liability|equit\
y|income|expense"),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},us=[
"reference","date","memo"],hs=["kind","floor","ceiling"];function ds(e,t){let n=new ct("Post",t,us);
return n.header(t),n.postings(e),n.write("POST","/v1/journal")}a(ds,"post");function ls(e,t){let n=new ct(
"Reverse",t,us);return n.name("","reverses",e),n.header(t),n.write("POST","/v1/journal/reversals")}a(
ls,"reverse");function ps(e,t){let n=new ct("Open",t,[...hs,"owner"]);return n.name("","name",e),t.owner!==
void 0&&n.name("owner","owner",t.owner),n.settings(t),n.write("POST","/v1/accounts")}a(ps,"openAccou\
nt");function ys(e,t){let n=`SetAccount ${On(e,"name")}`,r=new ct(n,t,[...hs,"status"]);if(r.choice(
"status",t.status,"open|frozen|closed"),r.settings(t),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(e)}`);return e!=="."&&
e!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(ys,"setAccount");var gs=8,Ta=64,ka=256n,Sa=2048n,$a=1024,Tr=class e{constructor(t,n,r,o){this.url=t;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;outcomes=[];static async open(t,n={}){
let r=new ln(t,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=S(yn(o),Be).ledger;h((n.ledger??s)===
s,`${t} serves ledger ${s}`);let i=new e(t,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(t){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=t&&(this.next=
r+1n+St()%ka)}sign(t,n=dn(t),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=C(ge(this.next++),ge(r||Yo()),Z(n,1)),i=C(Z(256,2),N(o.id),s,Se(
F(t)));return C(i,So(o,oe,this.hash,i))}async submit(t,n=gs){let r=a(i=>new it(t,i),"unknown"),o=a(()=>Qo(
this.gateway,this.hash,t),"taken"),s=await Br(()=>Wo(this.gateway,t,o),n,r);return this.outcomes.push(
{...s})>$a&&this.outcomes.shift(),s}async send(t,n){for(let r=1;;r++){let o=r===1?Sa:0n;this.key&&await this.
skipUsedNumbers(o).catch(()=>{});try{return await this.submit(this.sign(t),n)}catch(s){if(!(s instanceof
Ue||s instanceof qe&&Uo(t))||r===Ta)throw s}}}write({text:t,method:n,path:r,body:o},s){if(s!==void 0&&
at(s,"[!-~]{1,200}","an idempotency key: 1 to 200 visible ASCII characters"),this.key)return this.send(
s?`Group key ${It(s)} { ${t} }`:t);let c=s??`${St().toString(16)}-${St().toString(16)}`;return Br(()=>this.
gateway.ask(r,o,n,c),gs,a(f=>new it(new Uint8Array,f,c),"unknown"))}async post(t,n={}){return this.write(
ds(t,n),n.idempotencyKey)}async reverse(t,n={}){return this.write(ls(t,n),n.idempotencyKey)}async openAccount(t,n={}){
return this.write(ps(t,n),n.idempotencyKey)}async setAccount(t,n){return this.write(ys(t,n),n.idempotencyKey)}get(t,n){
let o=Object.entries(n).filter(([,s])=>s!==void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.
gateway.ask(`${t}?${o.join("&")}`)}async balances(t,n={}){if(t==="")throw new RangeError("account is\
 empty");let r=n.date===void 0?void 0:Rr(n.date),o=[];for(let s=n.at,i;;){let c=await this.get("/v1/\
balances",{account:t,date:r,at:s,after:i});if(o.push(...c.balances),c.next===null)return o;[s,i]=[c.
index,c.next]}}async lookup(t,{client:n,at:r}={}){let{entries:o}=await this.get("/v1/journal",{reference:t,
client:n,at:r});return o.map(Co)}async query(t,...n){return this.gateway.query(t,n)}async queryReceipt(t,...n){
let r=typeof t!="string"&&t.limited===!0;return as(this.gateway,this.hash,pr(t,n),r)}async receipt(t){
let{text:n,r}=await Pe(this.gateway,this.hash,t);for(let o of this.outcomes.filter(s=>Number(s.index)===
Number(t)))await Ar(this.gateway,this.hash,r,o);return n}async prove(t,n=[],r){if(!t.command)throw new RangeError(
"the gateway signed this command: verify its receipt instead");let{text:o,r:s}=await Pe(this.gateway,
this.hash,t.index);await Ar(this.gateway,this.hash,s,t);let i=Ge(o,this.hash,n,r);if(!s.result)throw new Me(
"the receipt holds no result",i);return i}follow(t=1){return ss(this.gateway,this.hash,t)}async proveEntry(t,n=[],r){
let{text:o,r:s}=await Pe(this.gateway,this.hash,t.index),i=ee(s.before,s.entry.index,s.entry)===t.hash;
return h(i,`entry ${t.index} of the feed is not the ledger's`),Ge(o,this.hash,n,r)}};export{Tr as Ledger,qe as NumberTooOld,Ue as NumberUsed,we as Problem,W as Refused,xe as Unavailable,
it as Unknown,Me as UnprovenResult,Di as credit,Fi as debit,an as formats,Jt as goodSignature,br as isQueryReceipt,
dn as languageOf,Ri as readKey,Ge as verify,ki as verifyExport,Tt as verifyQuery,Mt as visible,S as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
