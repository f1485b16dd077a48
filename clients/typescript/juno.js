// Built of src by: npm run build
var Rr=Object.defineProperty;var a=(e,t)=>Rr(e,"name",{value:t,configurable:!0});var ms=(e,t)=>{for(var n in t)Rr(e,n,{get:t[n],enumerable:!0})};var ws=a(e=>e/2**32|0,"fromNumH"),xs=a(e=>e>>>0,"fromNumL");function Tr(e,t,n,r){let o=ws(n),s=xs(n);
e.setUint32(t,r?s:o,r),e.setUint32(t+4,r?o:s,r)}a(Tr,"setU64FromNum");function _t(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}a(_t,"isBytes");var It=a(e=>e?`"${e}" `:"","at\
itle");function ve(e,t=""){if(typeof e!="number")throw new TypeError(It(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(It(t)+"expected integer >= 0, got "+e);return e}
a(ve,"anumber");function kr(e,t=""){if(typeof e!="boolean")throw new TypeError(It(t)+"expected boolean, got type="+typeof e);
return e}a(kr,"abool");function ye(e,t,n=""){if(_t(e)&&(t===void 0||e.length===t))return e;t!==void 0&&
ve(t,"length");let r=_t(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,
i=It(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(ye,"abytes");function En(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}a(En,"aexists");function $r(e,t){ye(e,void 0,"output");let n=t.outputLen;
if(!(e.length>=n))throw new RangeError('"output" expected length >= '+n)}a($r,"aoutput");function Nt(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}a(Nt,"clean");function On(e){return new DataView(
e.buffer,e.byteOffset,e.byteLength)}a(On,"createView");var _r=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",bs=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function F(e){if(ye(e),_r)return e.toHex();
let t=[],n="";for(let r of e)t.push(bs[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}a(F,"bytesToHex");function Sr(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}
a(Sr,"asciiToBase16");function Te(e){if(typeof e!="string")throw new TypeError("hex string expected,\
 got "+typeof e);if(_r)try{return Uint8Array.fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let t=e.length,n=t/2;if(t%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+t);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=Sr(e.charCodeAt(s)),c=Sr(
e.charCodeAt(s+1));if(i===void 0||c===void 0){let u=e[s]+e[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Te,"hexToBytes");function P(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];ye(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}a(P,"concatBytes");function Bn(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||u.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>t?e(d,l):n(d,d.
length),"oneShot"),e))}a(Bn,"_wrapShortHash");function vs(e,t,n){let r=t(void 0);return e.outputLen=
r.outputLen,e.blockLen=r.blockLen,e.canXOF=r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(
e)}a(vs,"_initHasher");function An(e,t){return vs(a((r,o)=>{let s=e(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),e,t)}a(An,"_createHasher");function Ir(e=32){ve(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}a(Ir,"rando\
mBytes");var Rn=a(e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),"oidNist");var ft=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
ve(t,"blockLen"),ve(n,"outputLen"),ve(r,"padOffset"),kr(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=On(this.buffer)}update(t){En(this),ye(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&t.byteLength-c>=o){r.set(s===o?t:t.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=On(t);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?t:t.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){En(this),$r(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),Tr(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<u;d++,l+=4){
let p=f[d];s?(t[l]=p,t[l+1]=p>>>8,t[l+2]=p>>>16,t[l+3]=p>>>24):(t[l]=p>>>24,t[l+1]=p>>>16,t[l+2]=p>>>
8,t[l+3]=p)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Tn(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=t(o)%1*4294967296|0;e[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}a(Tn,"_primeRoots");var Sn=Tn(
new Uint32Array(8),Math.sqrt,-1516613119);var kn=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Nr=Tn(new Int32Array(64),Math.cbrt,-366505483),Ht=new Int32Array(new ArrayBuffer(64)),$n=!1;function qr(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}a(qr,"setBig32");var Es=new Int32Array(8);function Mr(e,t){
let n=e[0],r=e[1],o=e[2],s=e[3],i=e[4],c=e[5],u=e[6],f=e[7],d=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
x=t[y];if(p>=16){let v=t[y+1&15],A=t[y+14&15];x=(x+((v>>>7|v<<25)^(v>>>18|v<<14)^v>>>3)|0)+(t[y+9&15]+
((A>>>17|A<<15)^(A>>>19|A<<13)^A>>>10)|0)|0,t[y]=x}d=((f+Nr[p]|0)+x|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let w=p+1&15,m=t[w];if(p>=16){let v=t[w+1&15],A=t[w+14&15];m=
(m+((v>>>7|v<<25)^(v>>>18|v<<14)^v>>>3)|0)+(t[w+9&15]+((A>>>17|A<<15)^(A>>>19|A<<13)^A>>>10)|0)|0,t[w]=
m}d=((f+Nr[p+1]|0)+m|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}e[0]=n+e[0]|
0,e[1]=r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=c+e[5]|0,e[6]=u+e[6]|0,e[7]=f+e[7]|0}
a(Mr,"sha256Compress");function Os(e,t,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,t-c)),f=0;for(;f+4<=u;f+=4){let y=c+f;o[f>>>2]=e[y]<<24|e[y+1]<<16|e[y+2]<<8|e[y+3]}for(let y=f>>>
2;y<16;y++)o[y]=0;let d=0,l=24;for(;f<u;f++,l-=8)d|=e[c+f]<<l;t>=c&&u<64&&(o[f>>>2]=d|128<<l);let p=t-
c<56;if(p&&(o[15]=t*8),Mr(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)qr(i,c,s[c>>>2]);
return i}a(Os,"sha256OneShotCore");function Bs(e,t,n,r){let o=!$n,s=o?Ht:new Int32Array(16),i=o?Es:new Int32Array(
8);o&&($n=!0);try{return Os(e,t,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&($n=!1)}}a(Bs,"sha256HashOneShot");function As(e,t){let n=e.outputLen;return Bn(e,119,(r,o)=>Bs(
r,o,t,n))}a(As,"sha256Wrap");var In=class extends ft{static{a(this,"SHA2_32B")}S;constructor(t,n){super(
64,t,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=4)Ht[r]=t.getInt32(
n,!1);Mr(this.S,Ht)}roundClean(){for(let t=0;t<16;t++)Ht[t]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let t=0;t<8;t++)this.S[t]=0}},Nn=class extends In{static{a(this,"_SHA256")}constructor(){
super(32,Sn)}};var Hr=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=t(s)<<t(192),f=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),d;
do d=f,f=(n*d+u/(d*d))/r;while(f<d);e[i++]=Number(d/o),e[i++]=Number(d%o)}return e})(),Ut=new Uint32Array(
16),qt=new Uint32Array(16),Rs=new Int32Array(16),_n=!1;function Cr(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,c=e[4]|0,u=e[5]|0,f=e[6]|0,d=e[7]|0,l=e[8]|0,p=e[9]|0,y=e[10]|0,x=e[11]|0,w=e[12]|0,m=e[13]|
0,v=e[14]|0,A=e[15]|0;for(let E=0;E<80;E++){let b=E&15;if(E>=16){let O=t[b+1&15],T=n[b+1&15],_=t[b+14&
15],U=n[b+14&15],X=O>>>1^T<<31^O>>>8^T<<24^O>>>7,te=O<<31^T>>>1^O<<24^T>>>8^O<<25^T>>>7,re=_>>>19^U<<
13^_<<3^U>>>29^_>>>6,se=_<<13^U>>>19^_>>>29^U<<3^_<<26^U>>>6,ie=n[b+9&15]+n[b]+(te>>>0)+(se>>>0);t[b]=
t[b+9&15]+t[b]+X+re+(ie/2**32|0),n[b]=ie}let g=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,H=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,q=(A>>>0)+Hr[2*E+1]+n[b]+((m^p&(x^m))>>>0)+(H>>>0),C=v+Hr[2*E]+t[b]+(w^l&(y^
w))+g,I=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,$=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,j=r&s^c&(r^s),M=o&
i^u&(o^i);v=w,A=m,w=y,m=x,y=l,x=p;let S=(d>>>0)+q;l=f+C+(S/2**32|0)|0,p=S|0,f=c,d=u,c=s,u=i,s=r,i=o;
let R=q+($>>>0)+(M>>>0);r=C+I+j+(R/2**32|0)|0,o=R|0}let B=(e[1]>>>0)+(o>>>0);e[0]+=r+(B/2**32|0),e[1]=
B,B=(e[3]>>>0)+(i>>>0),e[2]+=s+(B/2**32|0),e[3]=B,B=(e[5]>>>0)+(u>>>0),e[4]+=c+(B/2**32|0),e[5]=B,B=
(e[7]>>>0)+(d>>>0),e[6]+=f+(B/2**32|0),e[7]=B,B=(e[9]>>>0)+(p>>>0),e[8]+=l+(B/2**32|0),e[9]=B,B=(e[11]>>>
0)+(x>>>0),e[10]+=y+(B/2**32|0),e[11]=B,B=(e[13]>>>0)+(m>>>0),e[12]+=w+(B/2**32|0),e[13]=B,B=(e[15]>>>
0)+(A>>>0),e[14]+=v+(B/2**32|0),e[15]=B}a(Cr,"sha512Compress");function Ur(e,t,n){if(n+4<=t)return e[n]<<
24|e[n+1]<<16|e[n+2]<<8|e[n+3];let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}
a(Ur,"sha512PaddedWord");function Ts(e,t,n,r,o,s,i){o.set(n);let c=t<112?128:256;for(let f=0;f<c;f+=
128){for(let d=0;d<16;d++)s[d]=Ur(e,t,f+d*8),i[d]=Ur(e,t,f+d*8+4);f+128===c&&(i[15]=t*8),Cr(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)qr(u,f,o[f>>>2]);return u}a(Ts,"sha512OneShotCore");function Ss(e,t,n,r){let o=!_n,
s=o?Rs:new Int32Array(16),i=o?Ut:new Uint32Array(16),c=o?qt:new Uint32Array(16);o&&(_n=!0);try{return Ts(
e,t,n,r,s,i,c)}finally{Nt(s,i,c),o&&(_n=!1)}}a(Ss,"sha512HashOneShot");function ks(e,t){let n=e.outputLen;
return Bn(e,239,(r,o)=>Ss(r,o,t,n))}a(ks,"sha512Wrap");var Hn=class extends ft{static{a(this,"SHA2_6\
4B")}S;constructor(t,n){super(128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){
return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,
n+=8)Ut[r]=t.getUint32(n),qt[r]=t.getUint32(n+4);Cr(this.S,Ut,qt)}roundClean(){Nt(Ut,qt)}destroy(){this.
destroyed=!0,Nt(this.buffer,this.S)}},Un=class extends Hn{static{a(this,"_SHA512")}constructor(){super(
64,kn)}};var ut=As(An(()=>new Nn,Rn(1)),Sn);var qn=ks(An(()=>new Un,Rn(3)),kn);var Z=class extends Error{static{a(this,"Refused")}constructor(t,n){super(t&&Mt(t),n)}},$s=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function Mt(e){let t=a(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return e.replace(
$s,n=>n.split("").map(t).join(""))}a(Mt,"visible");function h(e,t){if(!e)throw new Z(t)}a(h,"want");
function N(e,t){let n=typeof e=="string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/
2)*2===e.length,"bad hexadecimal digits"),Te(e)}a(N,"unhex");var L=a(e=>new TextEncoder().encode(e),
"utf8"),_s=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function Mn(e){try{return _s.decode(e)}catch{
throw new Z("a text that is not UTF-8")}}a(Mn,"fromUTF8");function D(e,...t){let n=t.map(r=>typeof r==
"string"?Te(r):r);return F(ut(P(L(e),...n)))}a(D,"hash");function Q(e,t){return Te(BigInt(e).toString(
16).padStart(2*t,"0"))}a(Q,"fixed");function ge(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}a(ge,"uvarint");var ke=a(e=>P(ge(e.length),e),
"sized"),Se=2n**64n-1n,Ct=2n**63n-1n,he=a((e,t)=>e.index===t.index&&e.hash===t.hash,"same"),Qe=class{constructor(t){
this.data=t}data;static{a(this,"Reader")}at=0;bytes(t){return h(t<=this.data.length-this.at,`${t} by\
tes wanted at ${this.at}, fewer are left`),this.at+=t,this.data.subarray(this.at-t,this.at)}hex(t){return F(
this.bytes(t))}u64(t=Se){let n=BigInt("0x"+this.hex(8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...t){let n=this.bytes(1)[0];return h(t.includes(n),`${n}\
 at ${this.at}, this program knows ${t}`),n}uvarint(t=Se){let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(n<=t,`${n} a\
t ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(t){
return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return Mn(this.sized(t))}line(){let t=this.
text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with control characters"),t}name(){let t=this.
line();return h(t,"an empty name"),t}position(){return{index:this.u64(),hash:this.hex(32)}}list(t,n){
let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));return r}since(t){return this.data.
subarray(t,this.at)}};function k(e,t){let n=new Qe(e),r=t(n);return h(n.at===e.length,`${e.length-n.
at} bytes left over`),r}a(k,"whole");function Pt(e){let t=e.map(n=>F(L(n)));return t.every((n,r)=>r===
0||t[r-1]<n)}a(Pt,"ascend");var Is=ArrayBuffer,G=Uint8Array,jt=Uint16Array,Ns=Int16Array;var Ft=Int32Array,Cn=a(function(e,t,n){if(G.prototype.slice)return G.prototype.slice.call(e,t,n);(t==
null||t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new G(n-t);return r.set(e.subarray(t,n)),
r},"slc"),dt=a(function(e,t,n,r){if(G.prototype.fill)return G.prototype.fill.call(e,t,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;++n)e[n]=t;return e},"fill"),Hs=a(function(e,t,n,r){
if(G.prototype.copyWithin)return G.prototype.copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]},"cpw");var Us=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],V=a(function(e,t,n){var r=new Error(t||Us[e]);
if(r.code=e,Error.captureStackTrace&&Error.captureStackTrace(r,V),!n)throw r;return r},"err"),Pr=a(function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},"rb"),qs=a(function(e,t){return(e[t]|e[t+1]<<8|e[t+
2]<<16|e[t+3]<<24)>>>0},"b4"),Ms=a(function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){
var r=e[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&V(0);var u=6-o,f=i==3?4:i,d=Pr(e,u,f);u+=f;var l=c?1<<
c:o,p=Pr(e,u,l)+(c==1&&256),y=p;if(!o){var x=1<<10+(e[5]>>3);y=x+(x>>3)*(e[5]&7)}y>2145386496&&V(1);
var w=new G((t==1?p||y:t?0:y)+12);return w[0]=1,w[4]=4,w[8]=8,{b:u+l,y:0,l:0,d,w:t&&t!=1?t:w.subarray(
12),e:y,o:new Ft(w.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|e[3]<<20)==25481893)return qs(
e,4)+8;V(0)},"rzfh"),De=a(function(e){for(var t=0;1<<t<=e;++t);return t-1},"msb"),lt=a(function(e,t,n){
var r=(t<<3)+4,o=(e[t]&15)+5;o>n&&V(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,d=s,l=new Is(512+(s<<2)),p=new Ns(
l,0,256),y=new jt(l,0,256),x=new jt(l,512,s),w=512+(s<<1),m=new G(l,w,s),v=new G(l,w+s);c<255&&i>0;){
var A=De(i+1),B=r>>3,E=(1<<A+1)-1,b=(e[B]|e[B+1]<<8|e[B+2]<<16)>>(r&7)&E,g=(1<<A)-1,H=E-i-1,q=b&g;if(q<
H?(r+=A,b=q):(r+=A+1,b>g&&(b-=H)),p[++c]=--b,b==-1?(i+=b,m[--d]=c):i-=b,!b)do{var C=r>>3;u=(e[C]|e[C+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&V(0);for(var I=0,$=(s>>1)+(s>>3)+3,j=s-1,M=0;M<=c;++M){
var S=p[M];if(S<1){y[M]=-S;continue}for(f=0;f<S;++f){m[I]=M;do I=I+$&j;while(I>=d)}}for(I&&V(0),f=0;f<
s;++f){var R=y[m[f]]++,O=v[f]=o-De(R);x[f]=(R<<O)-s}return[r+7>>3,{b:o,s:m,n:v,t:x}]},"rfse"),Cs=a(function(e,t){
var n=0,r=-1,o=new G(292),s=e[t],i=o.subarray(0,256),c=o.subarray(256,268),u=new jt(o.buffer,268);if(s<
128){var f=lt(e,t+1,6),d=f[0],l=f[1];t+=s;var p=d<<3,y=e[t];y||V(0);for(var x=0,w=0,m=l.b,v=m,A=(++t<<
3)-8+De(y);A-=m,!(A<p);){var B=A>>3;if(x+=(e[B]|e[B+1]<<8)>>(A&7)&(1<<m)-1,i[++r]=l.s[x],A-=v,A<p)break;
B=A>>3,w+=(e[B]|e[B+1]<<8)>>(A&7)&(1<<v)-1,i[++r]=l.s[w],m=l.n[x],x=l.t[x],v=l.n[w],w=l.t[w]}++r>255&&
V(0)}else{for(r=s-127;n<r;n+=2){var E=e[++t];i[n]=E>>4,i[n+1]=E&15}++t}var b=0;for(n=0;n<r;++n){var g=i[n];
g>11&&V(0),b+=g&&1<<g-1}var H=De(b)+1,q=1<<H,C=q-b;for(C&C-1&&V(0),i[r++]=De(C)+1,n=0;n<r;++n){var g=i[n];
++c[i[n]=g&&H+1-g]}var I=new G(q<<1),$=I.subarray(0,q),j=I.subarray(q);for(u[H]=0,n=H;n>0;--n){var M=u[n];
dt(j,n,M,u[n-1]=M+c[n]*(1<<H-n))}for(u[0]!=q&&V(0),n=0;n<r;++n){var S=i[n];if(S){var R=u[S];dt($,n,R,
u[S]=R+(1<<H-S))}}return[t,{n:j,b:H,s:$}]},"rhu"),Ps=lt(new G([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],js=lt(new G([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Fs=lt(new G([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Fr=a(function(e,t){for(var n=e.length,r=new Ft(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},"b2bl"),Pn=new G(
new Ft([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Ds=Fr(Pn,0),jn=new G(
new Ft([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Ls=Fr(jn,3),
ht=a(function(e,t,n){var r=e.length,o=t.length,s=e[r-1],i=(1<<n.b)-1,c=-n.b;s||V(0);for(var u=0,f=n.
b,d=(r<<3)-8+De(s)-f,l=-1;d>c&&l<o;){var p=d>>3,y=(e[p]|e[p+1]<<8|e[p+2]<<16)>>(d&7);u=(u<<f|y)&i,t[++l]=
n.s[u],d-=f=n.n[u]}(d!=c||l+1!=o)&&V(0)},"dhu"),zs=a(function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<
1,c=s+i;ht(e.subarray(r,r+=e[0]|e[1]<<8),t.subarray(0,s),n),ht(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(
s,i),n),ht(e.subarray(r,r+=e[4]|e[5]<<8),t.subarray(i,c),n),ht(e.subarray(r),t.subarray(c),n)},"dhu4"),
Vs=a(function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;t.l=s&1;var c=s>>3|e[o+1]<<5|e[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(dt(n,e[o],t.y,t.y+=c),n):dt(new G(c),e[o]));if(!(u>e.length)){
if(i==0)return t.b=u,n?(n.set(e.subarray(o,u),t.y),t.y+=c,n):Cn(e,o,u);if(i==2){var f=e[o],d=f&3,l=f>>
2&3,p=f>>4,y=0,x=0;d<2?l&1?p|=e[++o]<<4|(l&2&&e[++o]<<12):p=f>>3:(x=l,l<2?(p|=(e[++o]&63)<<4,y=e[o]>>
6|e[++o]<<2):l==2?(p|=e[++o]<<4|(e[++o]&3)<<12,y=e[o]>>2|e[++o]<<6):(p|=e[++o]<<4|(e[++o]&63)<<12,y=
e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var w=n?n.subarray(t.y,t.y+t.m):new G(t.m),m=w.length-p;if(d==0)w.
set(e.subarray(o,o+=p),m);else if(d==1)dt(w,e[o++],m);else{var v=t.h;if(d==2){var A=Cs(e,o);y+=o-(o=
A[0]),t.h=v=A[1]}else v||V(0);(x?zs:ht)(e.subarray(o,o+=y),w.subarray(m),v)}var B=e[o++];if(B){B==255?
B=(e[o++]|e[o++]<<8)+32512:B>127&&(B=B-128<<8|e[o++]);var E=e[o++];E&3&&V(0);for(var b=[js,Fs,Ps],g=2;g>
-1;--g){var H=E>>(g<<1)+2&3;if(H==1){var q=new G([0,0,e[o++]]);b[g]={s:q.subarray(2,3),n:q.subarray(
0,1),t:new jt(q.buffer,0,1),b:0}}else H==2?(r=lt(e,o,9-(g&1)),o=r[0],b[g]=r[1]):H==3&&(t.t||V(0),b[g]=
t.t[g])}var C=t.t=b,I=C[0],$=C[1],j=C[2],M=e[u-1];M||V(0);var S=(u<<3)-8+De(M)-j.b,R=S>>3,O=0,T=(e[R]|
e[R+1]<<8)>>(S&7)&(1<<j.b)-1;R=(S-=$.b)>>3;var _=(e[R]|e[R+1]<<8)>>(S&7)&(1<<$.b)-1;R=(S-=I.b)>>3;var U=(e[R]|
e[R+1]<<8)>>(S&7)&(1<<I.b)-1;for(++B;--B;){var X=j.s[T],te=j.n[T],re=I.s[U],se=I.n[U],ie=$.s[_],be=$.
n[_];R=(S-=ie)>>3;var je=1<<ie,ae=je+((e[R]|e[R+1]<<8|e[R+2]<<16|e[R+3]<<24)>>>(S&7)&je-1);R=(S-=jn[re])>>
3;var Re=Ls[re]+((e[R]|e[R+1]<<8|e[R+2]<<16)>>(S&7)&(1<<jn[re])-1);R=(S-=Pn[X])>>3;var Fe=Ds[X]+((e[R]|
e[R+1]<<8|e[R+2]<<16)>>(S&7)&(1<<Pn[X])-1);if(R=(S-=te)>>3,T=j.t[T]+((e[R]|e[R+1]<<8)>>(S&7)&(1<<te)-
1),R=(S-=se)>>3,U=I.t[U]+((e[R]|e[R+1]<<8)>>(S&7)&(1<<se)-1),R=(S-=be)>>3,_=$.t[_]+((e[R]|e[R+1]<<8)>>
(S&7)&(1<<be)-1),ae>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=ae-=3;else{var Ye=ae-(Fe!=0);Ye?(ae=Ye==3?t.
o[0]-1:t.o[Ye],Ye>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=ae):ae=t.o[0]}for(var g=0;g<Fe;++g)w[O+g]=
w[m+g];O+=Fe,m+=Fe;var We=O-ae;if(We<0){var Xe=-We,gs=t.e+We;Xe>Re&&(Xe=Re);for(var g=0;g<Xe;++g)w[O+
g]=t.w[gs+g];O+=Xe,Re-=Xe,We=0}for(var g=0;g<Re;++g)w[O+g]=w[We+g];O+=Re}if(O!=m)for(;m<w.length;)w[O++]=
w[m++];else O=w.length;n?t.y+=O:w=Cn(w,0,O)}else if(n){if(t.y+=p,m)for(var g=0;g<p;++g)w[g]=w[m+g]}else
m&&(w=Cn(w,m));return t.b=u,w}V(2)}},"rzb"),jr=a(function(e,t){if(e.length==1)return e[0];for(var n=new G(
t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}return n},"cct");var Dr=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return a(e,"Decompress"),
e.prototype.push=function(t,n){if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(
r),this.s-=r}var o=t.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new G(0),!0);return}s<5&&
V(5)}else if(s<18){this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=jr(this.c,s),this.c=[],
this.l=0),typeof(this.s=Ms(t))=="number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&V(5),this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=jr(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=t[this.s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&V(
5),this.c.push(t),this.l=s;return}else this.z=0;for(;;){var i=Vs(t,this.s);if(i)this.ondata(i,!1),Hs(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&V(5);var c=t.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=t.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&V(5)},e})();var on={};ms(on,{CONFIG:()=>Ne,TYPES:()=>Ee,chainHash:()=>ee,readAnswer:()=>sr,readBatchHead:()=>nt,
readCertificate:()=>Ae,readChange:()=>vt,readCommand:()=>fe,readEntry:()=>Oe,readGenesis:()=>Be,readHeader:()=>Ve,
readKeyChange:()=>Et,readMembership:()=>rr,readModeChange:()=>or,readProof:()=>nn,readResult:()=>rn});function Lt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}a(Lt,"aarray");var ne=a((e,t,n)=>ye(e,t,n),
"abytes"),Je=ve;function $e(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}a($e,"aobject");var Lr=a(
(e,t)=>Object.prototype.hasOwnProperty.call(e,t),"hasOwn");function z(e,t){let n=e;if(Lr(n,t))return e[t];
if(t in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Lr(r,t)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(t)}" is invalid: expected own property`)}}}
a(z,"_getOwnOption");function Le(e,t){if(typeof e!="function")throw new TypeError(`"${t}" is invalid\
: expected function, got ${typeof e}`);return e}a(Le,"afunction");var Vr=F,Fn=a((...e)=>P(...e),"con\
catBytes"),Kr=a(e=>Te(e),"hexToBytes"),pt=_t,Dn=a(e=>Ir(e),"randomBytes"),Dt=BigInt(0),zr=BigInt(1),
Ks=a(e=>e?`"${e}" `:"","atitle");function de(e,t=""){if(typeof e!="boolean")throw new TypeError(Ks(t)+
"expected boolean, got type="+typeof e);return e}a(de,"abool");function Gs(e){if(typeof e=="bigint"){
if(!_e(e))throw new RangeError("positive bigint expected, got "+e)}else Je(e);return e}a(Gs,"abignum\
ber");function yt(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expected \
number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(n+
"expected safe integer, got "+e)}}a(yt,"asafenumber");function Gr(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?Dt:BigInt("0x"+e)}a(Gr,"hexToNumber");function zt(e){return Gr(F(e))}a(zt,"bytesToNumberBE");function et(e){
return Gr(F(Ie(ye(e)).reverse()))}a(et,"bytesToNumberLE");function Ln(e,t){if(ve(t),t===0)throw new Error(
"zero output length is invalid");e=Gs(e);let n=t*2,r=e.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Te(r.padStart(n,"0"))}a(Ln,"numberToBytesBE");function Zr(e,t){return Ln(
e,t).reverse()}a(Zr,"numberToBytesLE");function Ie(e){return Uint8Array.from(ne(e))}a(Ie,"copyBytes");function _e(e){return typeof e=="bigint"&&Dt<=e}a(_e,"isPosBig");function zn(e,t,n){return _e(e)&&_e(
t)&&_e(n)&&t<=e&&e<n}a(zn,"inRange");function Vn(e,t,n,r){if(!zn(t,n,r))throw new RangeError("expect\
ed valid "+e+": "+n+" <= n < "+r+", got "+t)}a(Vn,"aInRange");function Kn(e){if(e<Dt)throw new Error(
"expected non-negative bigint, got "+e);return e===Dt?0:e.toString(2).length}a(Kn,"bitLen");var Yr=a(e=>(Je(e,"n"),(zr<<BigInt(e))-zr),"bitMask");function me(e,t={},n={},r="object"){$e(e,r),$e(t,"fields"),$e(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!u&&c==="function")d=e[i];else try{d=z(e,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(t,!1),s(n,!0)}a(me,"validateOb\
ject");var J=BigInt(0),K=BigInt(1),ze=BigInt(2),Qr=BigInt(3),Gn=BigInt(4),Jr=BigInt(5),Zs=BigInt(7),eo=BigInt(
8),Ys=BigInt(9),Ws=BigInt(15),to=BigInt(16),Xs=BigInt("0x10000000000000000");function Y(e,t){if(t<=J)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=J?n:t+n}a(Y,"mod");function Qs(e,t,n){
if(n<=K)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<J)throw new Error("invalid exponent, negati\
ves unsupported");if(t===J)return K;if(t===K)return e;let r=e%n;if(r<J&&(r+=n),t<Xs){let c=K;for(;t>
J;)t&K&&(c=c*r%n),r=r*r%n,t>>=K;return c}let o=[];for(;t>J;)o.push(Number(t&Ws)),t>>=Gn;let s=new Array(
16);s[0]=K,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(Qs,"pow");function le(e,t,n){
if(n<=K)throw new Error("pow2: expected modulus > 1, got "+n);if(t<J)throw new Error("pow2: expected\
 non-negative exponent, got "+t);let r=e;for(;t-- >J;)r*=r,r%=n;return r}a(le,"pow2");function Wr(e,t){
if(e===J)throw new Error("invert: expected non-zero number");if(t<=K)throw new Error("invert: expect\
ed modulus > 1, got "+t);let n=Y(e,t),r=t,o=J,s=K;for(;n!==J;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,o=s,
s=f}if(r!==K)throw new Error("invert: does not exist");return Y(o,t)}a(Wr,"invert");function Zn(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}a(Zn,"as\
sertIsSquare");function Yn(e,t){if((e&K)===J)throw new Error(t+": expected odd modulus, got "+e)}a(Yn,
"aoddModulus");function no(e,t){let n=e,r=(n.ORDER+K)/Gn,o=n.pow(t,r);return Zn(n,o,t),o}a(no,"sqrt3\
mod4");function Js(e,t){let n=e,r=(n.ORDER-Jr)/eo,o=n.mul(t,ze),s=n.pow(o,r),i=n.mul(t,s),c=n.mul(n.
mul(i,ze),s),u=n.mul(i,n.sub(c,n.ONE));return Zn(n,u,t),u}a(Js,"sqrt5mod8");function ei(e){let t=Gt(
e),n=ro(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Zs)/to;return((c,u)=>{let f=c,d=f.pow(u,
i),l=f.mul(d,r),p=f.mul(d,o),y=f.mul(d,s),x=f.eql(f.sqr(l),u),w=f.eql(f.sqr(p),u);d=f.cmov(d,l,x),l=
f.cmov(y,p,w);let m=f.eql(f.sqr(l),u),v=f.cmov(d,l,m);return Zn(f,v,u),v})}a(ei,"sqrt9mod16");function ro(e){
if(e<Qr)throw new Error("sqrt is not defined for small field");Yn(e,"tonelliShanks");let t=e-K,n=0;for(;t%
ze===J;)t/=ze,n++;let r=ze,o=Gt(e);for(;gt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square \
root: probably non-prime P");if(n===1)return no;let s=o.pow(r,t),i=(t+K)/ze;return a(function(u,f){let d=u;
if(d.is0(f))return f;if(gt(d,f)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(d.ONE,
s),y=d.pow(f,t),x=d.pow(f,i);for(;!d.eql(y,d.ONE);){if(d.is0(y))throw new Error("Cannot find square \
root: probably non-prime P");let w=1,m=d.sqr(y);for(;!d.eql(m,d.ONE);)if(w++,m=d.sqr(m),w===l)throw new Error(
"Cannot find square root");let v=K<<BigInt(l-w-1),A=d.pow(p,v);l=w,p=d.sqr(A),y=d.mul(y,p),x=d.mul(x,
A)}return x},"tonelliSlow")}a(ro,"tonelliShanks");function ti(e){return Yn(e,"Fp.sqrt"),e%Gn===Qr?no:
e%eo===Jr?Js:e%to===Ys?ei(e):ro(e)}a(ti,"FpSqrt");var oo=a((e,t)=>(Y(e,t)&K)===K,"isNegativeLE"),ni=[
"create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN",
"mulN","sqrN"];function tt(e){if($e(e,"field"),typeof e.ORDER!="bigint")throw new TypeError('param "\
ORDER" is invalid: expected bigint, got '+typeof e.ORDER);yt(e.BYTES,"BYTES"),yt(e.BITS,"BITS");for(let t of ni)
Le(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expected BYTES/BITS > 0");
if(e.ORDER<=K)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);return e}a(tt,"vali\
dateField");function Kt(e,t,n=!1){tt(e),Lt(t,"nums"),de(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return t.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(Kt,"FpInvertBatch");function gt(e,t){tt(e);let n=e;Yn(n.ORDER,"FpLegendre");let r=(n.ORDER-K)/ze,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(gt,"FpLegendre");function ri(e,t){if(t!==void 0&&Je(t),e<=J)throw new Error("invalid n length: expected positive n, g\
ot "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=Kn(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(ri,"nLengt\
h");var Xr=new WeakMap,Vt=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=J;ONE=K;_lengths;_mod;constructor(t,n={}){
if(t<=K)throw new Error("invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,me(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=z(n,"B\
ITS"),s=z(n,"sqrt"),i=z(n,"isLE"),c=z(n,"allowedLengths"),u=z(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:d}=ri(t,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=t,this.BITS=f,this.BYTES=d,Object.freeze(this)}create(t){return Y(t,this.
ORDER)}isValid(t){if(typeof t!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof t);return J<=t&&t<this.ORDER}is0(t){return t===J}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}isOdd(t){return(t&K)===K}neg(t){return Y(-t,this.ORDER)}eql(t,n){return t===n}sqr(t){return Y(
t*t,this.ORDER)}add(t,n){return Y(t+n,this.ORDER)}sub(t,n){return Y(t-n,this.ORDER)}mul(t,n){return Y(
t*n,this.ORDER)}pow(t,n){return Qs(t,n,this.ORDER)}div(t,n){return Y(t*Wr(n,this.ORDER),this.ORDER)}sqrN(t){
return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){return t*n}inv(t){return Wr(t,this.ORDER)}sqrt(t){
let n=Xr.get(this);return n||Xr.set(this,n=ti(this.ORDER)),n(this,t)}toBytes(t){return this.isLE?Zr(
t,this.BYTES):Ln(t,this.BYTES)}fromBytes(t,n=!1){ne(t),de(n,"skipValidation");let{_lengths:r,BYTES:o,
isLE:s,ORDER:i,_mod:c}=this;if(r){if(t.length<1||!r.includes(t.length)||t.length>o)throw new Error("\
Field.fromBytes: expected "+r+" bytes, got "+t.length);let f=new Uint8Array(o);f.set(t,s?0:f.length-
t.length),t=f}if(t.length!==o)throw new Error("Field.fromBytes: expected "+o+" bytes, got "+t.length);
let u=s?et(t):zt(t);if(c&&(u=Y(u,i)),!n&&!this.isValid(u))throw new Error("invalid field element: ou\
tside of range 0..ORDER");return u}invertBatch(t){return Kt(this,t,!0)}cmov(t,n,r){return de(r,"cond\
ition"),r?n:t}};function Gt(e,t={}){return Object.freeze(Vt.prototype),new Vt(e,t)}a(Gt,"Field");var Qn=BigInt(0),mt=BigInt(1),oi=BigInt(4),Wn=16,so=128,si=5,io=2**31;function wt(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Le(t.fromAffine,"\
Point.fromAffine"),Le(t.fromBytes,"Point.fromBytes"),Le(t.fromHex,"Point.fromHex"),$e(t.BASE,"Point.\
BASE"),$e(t.ZERO,"Point.ZERO"),tt(t.Fp),tt(t.Fn)}a(wt,"validatePointCons");function co(e,t){wt(e),fo(
t,e);let n=Kt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}a(co,"normaliz\
eZ");function ii(e,t,n=1){if(Je(e,"windowSize"),e<n||e>t)throw new RangeError("invalid window size, \
expected ["+n+".."+t+"], got W="+e)}a(ii,"validateW");function ai(e,t){let n=e*(4*t+128);if(n>io)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+io/2**20+" MiB")}a(ai,"val\
idateTableBytes");function ci(e,t){if(e!==void 0){Le(e,"randomBytes");try{let n=e(t);if(!pt(n)||n.length!==
t)return}catch{return}return e}}a(ci,"probeRandomBytes");function fo(e,t){Lt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}a(fo,"validateMSMPoints");function fi(e,t,n){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?
t.isValid(r):_e(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(fi,"validateMSMScalars");
var uo=new WeakMap;function Xn(e){return uo.get(e)||1}a(Xn,"getWindowSize");function ui(e,t){let n=e.
double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}a(ui,"oddMultiples");function hi(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>Qn;){let i=0;e&mt&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=mt}return s}a(hi,"wnafDigits");function di(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(
t),c=[];for(let u=0;u<n;u++){let f=Number(e&s);e>>=i,f>o&&(f-=r,e+=mt),c.push(f)}if(e!==Qn)throw new Error(
"invalid wnaf");return c}a(di,"signedWindowDigits");function li(e,t,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=t[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(li,"wnafWalk");
var Zt=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
wt(t),this.randomBytes=ci(n,Wn),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=t;for(let u=0;u<o;u++){let f=c;for(let d=0;d<s;d++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),c=di(n,r,o),u=this.ZERO,f=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,y=Math.
abs(l)-1,x=s[p];for(let m=1;m<i;m++)x=m===y?s[p+m]:x;let w=x.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?w:x)}return{p:u,f}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
t&&c.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!zn(n,mt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=Xn(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+so,s=this.randomBytes(Wn);if(!pt(s)||s.length!==Wn)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+zt(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=si,s=1<<o,i=Yr(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(t);let u=Math.
ceil(r/o),f=this.ZERO;for(let d=u-1;d>=0;d--){if(d!==u-1)for(let y=0;y<o;y++)f=f.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let y=1;y<s;y++)p=y===l?c[y]:p;f=f.add(p)}return{p:f,f}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===mt?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!_e(n))throw new Error("invalid scalar");let o=Xn(t);if(o===1||n>=this.Point.Fn.ORDER)return pi(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),ii(n,this.bits);let r=Math.ceil((this.bits+so)/n)+1;ai(r*2**(n-1),this.Point.Fp.
BYTES),uo.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return Xn(t)!==1}};function pi(e,t,n,r=!1){
if(wt(e),fo(t,e),de(r,"allowOversized"),fi(n,e.Fn,r?e.Fn.ORDER**oi:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>ui(i,4)),s=n.map(i=>hi(i,4));return li(
e.ZERO,o,s)}a(pi,"mulAddUnsafe");function ao(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return tt(t),t}else return Gt(e,{isLE:n})}a(ao,"createField");function ho(e,t,n={},r){if(e!=="\
weierstrass"&&e!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);
me(n);let o=e==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=z(t,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(_e(f)&&f!==Qn))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=ao(s.p,z(n,"Fp"),r),c=ao(s.n,z(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return t=
Object.freeze({...t,...s}),{CURVE:t,Fp:i,Fn:c}}a(ho,"createCurveFields");function lo(e,t){return a(function(r){
let o=e(r);return{secretKey:o,publicKey:t(o)}},"keygen")}a(lo,"createKeygen");var Yt=BigInt(0),xt=BigInt(1),Wt=BigInt(2),yi=BigInt(4),po=BigInt(8);function gi(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),c=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,c)}a(gi,"i\
sEdValidXY");function yo(e,t={}){me(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=ho("edwards",e,n,
z(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(gt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(gt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");me(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=z(n,"randomBytes")??Dn,f=z(n,"uvRatio"),d=Wt<<BigInt(o.BYTES*8)-xt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>xt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(B){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(B)}a(l,"isOdd");let p=f===void 0?(B,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(B,E))}}catch{return{isValid:!1,value:Yt}}}:f;if(!gi(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?B=>o.neg(B):o.eql(i.a,o.ONE)?B=>B:B=>o.
mul(i.a,B);function x(B,E,b=!1){let g=b?xt:Yt;return Vn("coordinate "+B,E,g,o.ORDER),E}a(x,"acoord");
function w(B){if(!(B instanceof m))throw new Error("EdwardsPoint expected")}a(w,"aedpoint");class m{static{
a(this,"Point")}static BASE=new m(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new m(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,b,g,H){this.X=x("x",E),this.Y=x("y",b),this.
Z=x("z",g,!0),this.T=x("t",H),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
m)throw new Error("extended point not allowed");let{x:b,y:g}=E||{};return x("x",b),x("y",g),new m(b,
g,o.ONE,o.mul(b,g))}static fromBytes(E,b=!1){let g=o.BYTES,{a:H,d:q}=i;E=Ie(ne(E,g,"point")),de(b,"z\
ip215");let C=Ie(E),I=E[g-1];C[g-1]=I&-129;let $=et(C),j=b?d:o.ORDER;Vn("point.y",$,Yt,j);let M=o.sqr(
$),S=o.sub(M,o.ONE),R=o.sub(o.mulN(q,M),H),{isValid:O,value:T}=p(S,R);if(!O)throw new RangeError("ba\
d point: invalid y coordinate");let _=l(T),U=(I&128)!==0;if(!b&&o.is0(T)&&U)throw new RangeError("ba\
d point: x=0 and x_0=1");return U!==_&&(T=o.neg(T)),m.fromAffine({x:T,y:b?o.create($):$})}static fromHex(E,b=!1){
return m.fromBytes(Kr(E),b)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,b=!0){
return de(b,"isLazy"),A.setWindowSize(this,E),b||this.multiply(Wt),this}assertValidity(){let E=this,
{a:b,d:g}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:H,Y:q,Z:C,T:I}=E,$=o.sqr(H),j=o.
sqr(q),M=o.sqr(C),S=o.sqr(M),R=o.mul($,b),O=o.mul(o.add(R,j),M),T=o.add(S,o.mul(g,o.mul($,j)));if(!o.
eql(O,T))throw new RangeError("bad point: equation left != right (1)");let _=o.mul(H,q),U=o.mul(C,I);
if(!o.eql(_,U))throw new RangeError("bad point: equation left != right (2)")}equals(E){w(E);let{X:b,
Y:g,Z:H}=this,{X:q,Y:C,Z:I}=E,$=o.mul(b,I),j=o.mul(q,H),M=o.mul(g,I),S=o.mul(C,H);return o.eql($,j)&&
o.eql(M,S)}is0(){return this.equals(m.ZERO)}negate(){return new m(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:b,Z:g}=this,H=o.sqr(E),q=o.sqr(b),C=o.mul(o.sqr(g),Wt),I=y(H),$=o.addN(E,
b),j=o.sub(o.subN(o.sqr($),H),q),M=o.addN(I,q),S=o.subN(M,C),R=o.subN(I,q),O=o.mul(j,S),T=o.mul(M,R),
_=o.mul(j,R),U=o.mul(S,M);return new m(O,T,U,_)}add(E){w(E);let{d:b}=i,{X:g,Y:H,Z:q,T:C}=this,{X:I,Y:$,
Z:j,T:M}=E,S=o.mul(g,I),R=o.mul(H,$),O=o.mul(o.mulN(C,b),M),T=o.mul(q,j),_=o.sub(o.subN(o.mulN(o.addN(
g,H),o.addN(I,$)),S),R),U=o.subN(T,O),X=o.addN(T,O),te=o.sub(R,y(S)),re=o.mul(_,U),se=o.mul(X,te),ie=o.
mul(_,te),be=o.mul(U,X);return new m(re,se,be,ie)}subtract(E){return w(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:b,f:g}=A.
mulSecret(this,E,c,v);return v([b,g])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Yt?m.ZERO:this.is0()||E===xt?this:A.mulUnsafe(
this,E,v)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return A.mulUnsafe(this,i.
n).is0()}toAffine(E){let b=this,g=E;if(g!=null&&typeof g!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof g);let{X:H,Y:q,Z:C}=b,I=b.is0();g==null&&(g=I?o.create(po):o.inv(
C));let $=o.mul(H,g),j=o.mul(q,g),M=o.mul(C,g);if(I)return{x:o.ZERO,y:o.ONE};if(!o.eql(M,o.ONE))throw new Error(
"invZ was invalid");return{x:$,y:j}}clearCofactor(){return c===xt?this:c===Wt?this.double():c===yi?this.
double().double():c===po?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:b}=this.
toAffine(),g=o.toBytes(b);return g[g.length-1]|=l(E)?128:0,g}toHex(){return Vr(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let v=a(B=>co(m,B),"normalize"),A=new Zt(m,u);return A.
bits>=6&&m.BASE.precompute(6),Object.freeze(m.prototype),Object.freeze(m),m}a(yo,"edwards");function go(e,t,n={}){if(wt(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;me(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=z(o,"prehash"),{BASE:i,Fp:c,Fn:u}=e;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,d=2*c.BYTES;if(f!==void 0&&(yt(f,"hash.outputLen"),f!==d))throw new Error(
`hash.outputLen must be ${d}, got ${f}`);let l=z(o,"randomBytes")??Dn,p=z(o,"toMontgomery"),y=z(o,"t\
oMontgomerySecret"),x=z(o,"adjustScalarBytes"),w=x===void 0?O=>O:x,m=z(o,"domain"),v=m===void 0?(O,T,_)=>{
if(de(_,"phflag"),T.length||_)throw new Error("Contexts/pre-hash are not supported");return O}:m;function A(O){
return u.create(et(O))}a(A,"modN_LE");function B(O){let T=$.secretKey;ne(O,$.secretKey,"secretKey");
let _=ne(r(O),2*T,"hashedSecretKey"),U=w(_.slice(0,T)),X=_.slice(T,2*T),te=A(U);return{head:U,prefix:X,
scalar:te}}a(B,"getPrivateScalar");function E(O){let{head:T,prefix:_,scalar:U}=B(O),X=i.multiply(U),
te=X.toBytes();return{head:T,prefix:_,scalar:U,point:X,pointBytes:te}}a(E,"getExtendedPublicKey");function b(O){
return E(O).pointBytes}a(b,"getPublicKey");function g(O=Uint8Array.of(),...T){let _=Fn(...T);return A(
r(v(_,ne(O,void 0,"context"),!!s)))}a(g,"hashDomainToScalar");function H(O,T,_={}){me(_,{},{},"optio\
ns"),O=Ie(ne(O,void 0,"message"));let U=z(_,"context");U!==void 0&&(U=Ie(ne(U,void 0,"context"))),s&&
(O=s(O));let{prefix:X,scalar:te,pointBytes:re}=E(T),se=g(U,X,O),ie=i.multiply(se).toBytes(),be=g(U,ie,
re,O),je=u.create(se+be*te);if(!u.isValid(je))throw new Error("sign failed: invalid s");let ae=Fn(ie,
u.toBytes(je));return ne(ae,$.signature,"result")}a(H,"sign");let q={zip215:z(o,"zip215")};function C(O,T,_,U=q){
me(U);let X=z(U,"context"),te=z(U,"zip215"),re=te===void 0?!!q.zip215:te,se=$.signature;O=Ie(ne(O,se,
"signature")),T=ne(T,void 0,"message"),_=Ie(ne(_,$.publicKey,"publicKey")),re!==void 0&&de(re,"zip21\
5"),v(Uint8Array.of(),X===void 0?Uint8Array.of():ne(X,void 0,"context"),!!s),s&&(T=s(T));let ie=se/2,
be=O.subarray(0,ie),je=et(O.subarray(ie,se)),ae,Re,Fe;try{ae=e.fromBytes(_,re),Re=e.fromBytes(be,re),
Fe=i.multiplyUnsafe(je)}catch{return!1}if(!re&&ae.isSmallOrder())return!1;let Ye=g(X,be,_,T);return Re.
add(ae.multiplyUnsafe(Ye)).subtract(Fe).clearCofactor().is0()}a(C,"verify");let I=c.BYTES,$={secretKey:I,
publicKey:I,signature:2*I,seed:I};function j(O){return O=O===void 0?l($.seed):O,ne(O,$.seed,"seed")}
a(j,"randomSecretKey");function M(O){return pt(O)&&O.length===$.secretKey}a(M,"isValidSecretKey");function S(O,T){
T!==void 0&&de(T,"zip215");try{return!!e.fromBytes(O,T===void 0?q.zip215:T)}catch{return!1}}a(S,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:j,isValidSecretKey:M,isValidPublicKey:S,
toMontgomery(O){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(e.fromBytes(O))},toMontgomerySecret(O){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(O)}};return Object.freeze($),Object.freeze(R),Object.freeze(
{keygen:lo(j,b),getPublicKey:b,sign:H,verify:C,utils:R,Point:e,lengths:$})}a(go,"eddsa");var Jn=BigInt(1),mo=BigInt(2);var mi=BigInt(5),wi=BigInt(8),er=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),xi={p:er,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:wi,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function bi(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=er,c=e*e%
s*e%s,u=le(c,mo,s)*c%s,f=le(u,Jn,s)*e%s,d=le(f,mi,s)*f%s,l=le(d,t,s)*d%s,p=le(l,n,s)*l%s,y=le(p,r,s)*
p%s,x=le(y,o,s)*y%s,w=le(x,o,s)*y%s,m=le(w,t,s)*d%s;return{pow_p_5_8:le(m,mo,s)*e%s,b2:c}}a(bi,"ed25\
519_pow_2_252_3");function bo(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}a(bo,"adjustScalarBytes");var wo=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function vi(e,t){let n=er,
r=Y(t*t*t,n),o=Y(r*r*t,n),s=bi(e*o).pow_p_5_8,i=Y(e*r*s,n),c=Y(t*i*i,n),u=i,f=Y(i*wo,n),d=c===e,l=c===
Y(-e,n),p=c===Y(-e*wo,n);return d&&(i=u),(l||p)&&(i=f),oo(i,n)&&(i=Y(-i,n)),{isValid:d||l,value:i}}a(
vi,"uvRatio");var tr=yo(xi,{uvRatio:vi}),xo=tr.Fp;function Ei(e){let{y:t}=e;return xo.toBytes(xo.div(
Jn+t,Jn-t))}a(Ei,"toMontgomery");function Oi(e){let t=tr.Fp.BYTES;return ye(e,t),bo(qn(e.subarray(0,
t))).slice(0,t)}a(Oi,"toMontgomerySecret");function Bi(e){return go(tr,qn,Object.assign({adjustScalarBytes:bo,toMontgomery:Ei,toMontgomerySecret:Oi,
zip215:!0},e))}a(Bi,"ed");var bt=Bi({});var Xt=globalThis.process?.versions?.node?await import("node:crypto"):void 0,vo=a(e=>Xt?.randomBytes(
e)??crypto.getRandomValues(new Uint8Array(e)),"randomBytes");function Qt(e,t,n){if(Xt){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=Xt.createPublicKey({key:o,
format:"jwk"});if(Xt.verify(null,t,s,n))return!0}catch{}}return bt.verify(n,t,N(e,32),{zip215:!0})}a(
Qt,"goodSignature");function pe(e){let t=!1;try{t=!bt.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,
`${e} is no public key, or a weak one`)}a(pe,"checkKey");var W=a(e=>D("",e).slice(0,16),"keyID"),Jt="\
0".repeat(16),oe=1,en=2,Eo=3,Oo=7,Bo=9,Ao=10,Ro=11,tn=15;function To(e,t,n){return P(L("juno1"),Q(e,
1),N(t),n)}a(To,"toBeSigned");function ce(e,t,n,r,o,s){let i=Qt(e,To(t,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${W(e)}`)}a(ce,"checkSignature");function Ai(e){let t=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.
exec(e);h(t,"this is no key file");let n=N(t[2]),r=F(bt.getPublicKey(n));return h(r===t[1],"the publ\
ic key in the file is not that of the secret"),{secret:n,id:W(r)}}a(Ai,"readKey");function So(e,t,n,r){
return bt.sign(To(t,n,r),e.secret)}a(So,"sign");var Ee=["","term-start","command","batch","config","key","mode","noop"],Ne=4;function Ve(e){let[t,n,
r]=[e.u64(),e.u64(Ct),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}a(Ve,
"readHeader");function Oe(e){let[t,n,r]=[e.u64(),e.u64(),e.u64(Ct)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(
524288)];return h(t,"entry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}a(Oe,"re\
adEntry");function ee(e,t,n){let r=P(Q(t,8),Q(n.term,8),Q(n.time,8),Q(n.type,1));return D("juno1/ent\
ry",e,r,n.payloadHash)}a(ee,"chainHash");function rr(e){let t=e.at;e.byte(1);let n=e.u32(),r=a(v=>({
node:v.u32(),address:v.line(),key:v.hex(32)}),"member"),[o,s]=[e.list(100,r),e.list(1e3,r)],i=e.list(
100,v=>({name:v.name(),key:v.hex(32)})),[c,u]=[Number(e.uvarint(100n)),e.u32()];h(e.uvarint(),"no ch\
eckpoints");let f=[...o,...s,...i].map(v=>v.key),d=new Map(f.map(v=>[W(v),v])),l=new Map(o.map(v=>[v.
node,v.key])),p=[...o,...s].map(v=>v.node);for(let v of[o,s]){let A=v.every((B,E)=>E===0||v[E-1].node<
B.node);h(A,"nodes that are not in order")}h(Pt(i.map(v=>v.name)),"administrators that are not in or\
der"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===f.length&&!d.
has(Jt),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administrat\
ors"),h(l.has(u),"a first leader who does not vote");let y=new Map(i.map(v=>[W(v.key),v.key])),x=Math.
floor((o.length-1)/3),w=Math.ceil((o.length+x+1)/2),m=D("juno1/config",e.since(t));return{epoch:n,voters:l,
admins:y,keys:d,threshold:c,faulty:x,quorum:w,hash:m}}a(rr,"readMembership");function Be(e){let t=e.
byte(1,2);e.u64(Ct),e.bytes(32);let n=e.byte(0,1)===1,r=rr(e),o=a(c=>({name:c.name(),role:c.byte(1,2),
key:c.hex(32)}),"client"),s=e.list(1e4,o);t===2&&e.byte(1,2),h(r.epoch===0,"a genesis of a later epo\
ch"),h(new Set(s.map(c=>c.name)).size===s.length,"a client twice");let i=new Set(s.map(c=>W(c.key)));
h(i.size===s.length&&!i.has(Jt),"a client's key that is there twice");for(let c of[...r.keys.values(),
...s.map(u=>u.key)])pe(c);return{ledger:D("juno1/genesis",e.data),open:n,membership:r,clients:s}}a(Be,
"readGenesis");function Ri(e){let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),e.u32(),e.byte(0,1,2,3)];o&1&&
e.position();let s=o&2?e.position():void 0;e.position(),h(r,"a vote of node 0");let i=e.since(t);return{
term:n,node:r,prepared:s,body:i,key:e.hex(8),signature:e.bytes(64)}}a(Ri,"readVote");function Ae(e){
let t=nn(e);return h(t.before&&t.first,"a certificate that does not stand alone"),{...t,before:t.before,
first:t.first}}a(Ae,"readCertificate");function nn(e){e.byte(1),e.byte(2);let t=e.byte(0,1),[n,r,o]=[
e.u64(),e.position(),e.list(100,Ri)];if(!t)return{term:n,at:r,votes:o,headers:[]};let[s,i]=[e.hex(32),
Ve(e)];return{term:n,at:r,votes:o,before:s,first:i,headers:[i,...e.list(65536,Ve)]}}a(nn,"readProof");
function nr(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(Pt(n.map(r=>r.
id)),"approvals that are not in order"),n}a(nr,"readApprovals");function vt(e){e.byte(1);let[t,n]=[e.
hex(32),rr(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:nr(e),approvals:nr(e)}}a(vt,"r\
eadChange");function or(e){let t=e.byte(1,2)===2,[n,r]=[(t?e.byte(3):e.byte(0,1))===1,e.uvarint()];return e.
text(1024),{upgrade:t,halted:n,nonce:r,body:e.since(0),approvals:nr(e,100)}}a(or,"readModeChange");function fe(e){
e.byte(1);let[t,n,r,o]=[e.byte(0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(
65536)],c=t===2?e.uvarint():0n,u=t===2?e.list(63,x=>x.hex(8)):[];h(t!==2||c||u.length,"a long form w\
ithout a reason"),h(Pt(u)&&!u.includes(n),"cosigners that are not in order"),h(r,"request 0");let f=e.
since(0),d=t===1?new Uint8Array:e.bytes(64),l=u.map(()=>e.bytes(64)),p=P(f,...l);return{kind:oe,...{
form:t,key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:u},cosigned:f,cosignatures:l,body:p,
signature:d}}a(fe,"readCommand");function nt(e){e.byte(1);let[t,n,r]=[e.hex(8),e.uvarint(),e.uvarint(
4095n)];h(r&&n&&n+r<=Se,"a batch without commands or numbers");let[o,s]=[e.hex(32),e.since(0)];return{
kind:en,key:t,first:n,count:r,root:o,body:s,signature:e.bytes(64)}}a(nt,"readBatchHead");function Et(e){
e.byte(1);let[t,n,r]=[e.byte(1,2,3),e.hex(8),e.uvarint()],[o,s,i,c]=[e.name(),e.byte(1,2),e.hex(32),
e.hex(8)],u=e.since(0),f=e.bytes(64);h(r,"request 0"),h(/[^0]/.test(i)===(t!==3),"with or without a \
new key"),h(f.some(Boolean)===(t!==3),"with or without a proof of possession"),h(c!==Jt==(t!==1),"wi\
th or without a key that ends");let d=e.since(0);return{kind:Ao,key:n,request:r,...{action:t,client:o,
role:s,fresh:i,ends:c,unsigned:u,possessed:f},body:d,signature:e.bytes(64)}}a(Et,"readKeyChange");function rn(e){
let t=e.at,[n,r,o,s]=[e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(h(e.uvarint(),"a pro\
gram that cost nothing"),e.text(128),e.bytes(32));let i=D("juno1/result",e.since(t)),c=e.text(65536);
return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),{code:o,value:s,message:c,
hash:i}}a(rn,"readResult");function sr(e){e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],
s=e.position();h(t&&r&&s.index,"an answer of nobody or to nothing");let i=e.since(0),c=rn(e),u={node:t,
client:n,request:r,command:o,at:s,result:c},f=P(i,N(c.hash));return{...u,body:f,key:e.hex(8),signature:e.
bytes(64)}}a(sr,"readAnswer");var sn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",He=a(e=>Number(
e>>32n),"epochOf");function Ot(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=He(r.term)+(r.type===Ne?1:
0);h(He(t.term)===o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time \
that goes back")})}a(Ot,"checkOrder");function ko(e,t,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(ee(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.
hash,"a certificate of another entry than it brings"),Ot(n.headers);let o=n.first.type===Ne&&He(n.first.
term)===He(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(He(n.
term)===t.epoch,`a certificate not of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`n\
ode${i.node}`,t.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${c} th\
at does not count`),s.push(i.node);let d=i.prepared&&r[Number(i.prepared.index-n.at.index)]===i.prepared.
hash;h(d,`a vote of ${c} for something else`),h(i.key===W(u),`a vote under a key that is not that of\
 ${c}`),ce(u,Eo,e,i.body,i.signature,c)}return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum} \
are a quorum`),s}a(ko,"checkCertificate");function rt(e){return{members:e.membership,begin:{index:0n,
hash:e.ledger},time:0n}}a(rt,"firstEpoch");function ot(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,c={index:r.index,hash:ee(o,r.index,r)};h(r.type===Ne&&he(c,s.at),"an epoch that ends wit\
h another entry");let u=r.index>t.begin.index&&r.time>=t.time;h(u,"an epoch that ends too early"),h(
r.index>1n||o===e,"a first entry that does not follow the genesis"),ko(e,i,s);let f=k(r.payload,vt);
return ir(e,i,f),{members:f.next,begin:c,time:r.time}}a(ot,"nextEpoch");function ir(e,t,n){let{next:r,
approvals:o,possessed:s,body:i}=n;h(n.previous===t.hash,"a change of other members"),h(r.epoch===t.epoch+
1,"an epoch that is not the next one"),ar(e,t,Bo,i,o);let c=[...r.keys.keys()].filter(u=>!t.keys.has(
u));h(c.length===s.length,"not one proof of possession for each new key");for(let{id:u,signature:f}of s){
let d=r.keys.get(u);h(d&&c.includes(u),"a proof of possession of a key that is not new"),pe(d),ce(d,
tn,e,i,f,"a proof of possession")}}a(ir,"checkChange");function ar(e,t,n,r,o){let s=t.threshold>0&&o.
length>=t.threshold;h(s,"a change that too few approved");for(let{id:i,signature:c}of o){let u=t.admins.
get(i);h(u,`an approval by ${i}, who is no administrator`),ce(u,n,e,r,c,"an approval")}}a(ar,"checkA\
pprovals");function an(e,t,n){let r=st(t,n.term,n.at),o=ko(e,r.members,n),s=t[r.members.epoch+1],i=!s||
n.first.type!==Ne||he(n.at,s.begin);return h(i,"an epoch with two ends"),h(n.first.time>=r.time,"an \
entry older than its epoch"),{members:r.members,voted:o}}a(an,"checkFinal");function st(e,t,n){let r=He(
t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members are not proven`),h(n.index>o.begin.index,`an e\
ntry of epoch ${r} before it began`);let i=!s||n.index<s.begin.index||he(n,s.begin);return h(i,`an e\
ntry of epoch ${r} after it ended`),o}a(st,"inForce");function cn(e,t,n,r){let[o,s]=[e,0];for(;n>1n;t/=
2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path that is too short"),o=t%2n===
0n?D("",o,i):D("",i,o)}return h(s===r.length,"a path that is too long"),o}a(cn,"merkleRoot");function Ti(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=$i(ki(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
he(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",sn];return t||i.push("not proven: that this is the \
ledger you mean; compare its hash"),i}a(Ti,"verifyExport");var Si=1<<29;function ki(e){let t=[],n=0,
r=new Dr(o=>{n+=o.length,h(n<=Si,"more than 512 MiB of contents, which juno verify can check"),t.push(
o)});try{return r.push(e,!0),P(...t)}catch(o){throw o instanceof Z?o:new Z(`this export is damaged: ${o}`)}}
a(ki,"unpack");var[fn,cr,fr,ur,$o]=[1,4,5,6,7];function $i(e,t,n){let r=new Qe(e),o=t?[fn,$o,cr,ur]:
[fn,cr,fr,ur],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a sta\
te: only whole ledgers are checked here");let f=new Qe(r.bytes(r.u32()));r.bytes(4);let d=o.indexOf(
t&&u===fr?cr:u),l=d>i||d===i&&u!==fn;if(h(f.data.length&&l,`a frame of type ${u} in the wrong place`),
i=d,u===fn){let p=k(f.data,Be);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new hr(p);
continue}if(h(s,"an export without a genesis"),u===ur){let[p,y,x]=[f.u64(),f.u64(),f.hex(32)],w=!p&&
y===s.tip.index&&f.at===f.data.length;return h(w&&x===D("",e.subarray(0,c)),"an export that was chan\
ged"),h(r.at===e.length,"something behind the end"),s}if(u===$o)s.end(k(f.data,_i));else if(u===fr)s.
record(f,t);else for(;f.at<f.data.length;)s.append(Oe(f))}}a($i,"readFrames");function _i(e){let[t,n]=[
e.hex(32),Oe(e)];return{before:t,entry:n,certificate:Ae(e)}}a(_i,"readEnd");var Ii=2,_o=4096n,hr=class{static{
a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};batch;constructor(t){this.ledger=t.ledger,this.epochs=[rt(t)],this.tip=this.proven=
{index:0n,hash:t.ledger},this.hashes=[t.ledger],this.members=t.membership;for(let{name:n,role:r,key:o}of t.
clients)this.keys.set(W(o),{client:n,role:r,key:o})}end(t){let n=Number(t.certificate.term>>32n),r=this.
epochs[n+1];if(!r){this.epochs.push(ot(this.ledger,this.epochs.at(-1),t));return}let{index:o}=t.entry,
s={index:o,hash:ee(t.before,o,t.entry)};h(he(r.begin,s),`epoch ${n} with two ends`)}record(t,n){let[
r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record befo\
re its entry"),r===32){let i=k(s,nn);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=k(s,l=>(l.byte(1),[l.sized(524288),Ae(l)])),
{first:u,before:f}=c,d=u.type===Ne&&u.payloadHash===D("",i);h(d&&c.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:c,entry:{index:o,payload:i,...u}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let c=n.before??this.hashes[i-1],u=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),d=n.first?n.headers:f;an(this.ledger,this.epochs,{...n,before:c,first:u,headers:d}),n.at.
index>this.proven.index&&(this.proven=n.at)}if(t)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(t){h(t.index===this.
tip.index+1n,`entry ${t.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&Ot([n,t]),
this.judge(t);let{payload:r,...o}=t;this.headers.push(o),this.tip={index:t.index,hash:ee(this.tip.hash,
t.index,t)},this.hashes.push(this.tip.hash)}judge(t){let n=Ee[t.type];if(n==="command")return this.command(
t);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=k(t.payload,nt);h(!this.mode.
halted,"a batch while the ledger is halted"),this.check(this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n===
"key")this.changeKey(t);else if(n==="config"){let r=k(t.payload,vt);ir(this.ledger,this.members,r),this.
members=r.next}else if(n==="mode"){let r=k(t.payload,or);h(r.nonce>this.mode.nonce,"a halt or resume\
 that was there before");let o=this.members;if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].
map(i=>[W(i),i]));o={...o,admins:s,threshold:s.size}}ar(this.ledger,o,Ro,r.body,r.approvals),this.mode=
r}else h(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=k(t.payload,
fe);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(h(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),s.push(D("\0",t.payload)),!(s.length<o.count)&&(h(Ni(s)===o.root,"a batch of other co\
mmands than were signed"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return h(r&&n.index<=
(r.until??n.index),`entry ${n.index} by key ${t}`),r}check(t,n){ce(t.key,n.kind,this.ledger,n.body,n.
signature,t.client)}use(t,n){let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%_o),s=r.highest-
n<_o&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&
(r.highest=n),this.requests.set(t,r),this.signed++}changeKey(t){let n=k(t.payload,Et),r=this.signer(
n.key,t);this.check(r,n);let o=this.keys.get(n.ends),s=a(u=>u?.client===n.client&&u.until===void 0,"\
valid"),i=r.role===Ii;if(n.action===1)h(i&&![...this.keys.values()].some(s),"a client that cannot be\
 registered");else{h(o&&s(o),"a key that has ended, or is of somebody else");let u=n.action===2?r===
o&&r.role===n.role:r.client===n.client;h(u||i&&n.action===3,"a key that somebody else changed"),o.until=
t.index}if(this.use(r.client,n.request),n.action===3)return;let c=W(n.fresh);pe(n.fresh),h(!this.keys.
has(c),"a new key that is not new"),ce(n.fresh,tn,this.ledger,n.unsigned,n.possessed,"a new key"),this.
keys.set(c,{client:n.client,role:n.role,key:n.fresh})}};function Ni(e){for(;e.length>1;){let t=[];for(let n=0;n<
e.length;n+=2){let[r,o]=[e[n],e[n+1]];t.push(o===void 0?r:D("",r,o))}e=t}return e[0]}a(Ni,"rootOf");var No="##CODE",Hi=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Ui=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|Group)([ \t\r\n"{]|$)/,qi=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function un(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(No);if(Ui.test(t)&&(!n||Io(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&Io(t,!0))return 2;if(Hi.test(t))return 0;let r=[...t.matchAll(qi)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}a(un,"languageOf");function Io(e,t){let[n,r,o]=[0,!1,!1];
for(let s=0;s<e.length;s++){let i=e[s];if(o)o=i!==`
`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(No,s))return!1}}return!r&&n===0}a(Io,"marksAr\
eText");var Mi=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]/,Ho=a(e=>Mi.test(
e)&&un(e)===3,"isIdempotent");var we=class extends Error{static{a(this,"Problem")}status=0;details={}},xe=class extends we{static{
a(this,"Unavailable")}},Ue=class extends we{static{a(this,"NumberUsed")}status=409},qe=class extends we{static{
a(this,"NumberTooOld")}status=409},it=class extends Error{constructor(n,r,o){let s=o?`repeat the cal\
l with the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command \
may be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}},dn=a(e=>new Promise(t=>setTimeout(t,e)),"pause"),Uo=a(e=>btoa(Array.from(e,t=>String.
fromCharCode(t)).join("")),"toBase64"),ln=a(e=>Uint8Array.from(atob(e),t=>t.charCodeAt(0)),"fromBase\
64"),Ci=6e4,hn=class{constructor(t,n){this.url=t;this.token=n}url;token;static{a(this,"Gateway")}async open(t,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+t,{headers:o,...n});if(s.ok)return s;throw ji(s.status,
await s.text())}send(t,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(t,
{...s,signal:AbortSignal.timeout(Ci)},o)}async ask(t,n,r="POST",o){return(await this.send(t,n,r,o)).
json()}async query(t,n){return(await this.ask("/v1/query",dr(t,n))).rows}};function dr(e,t){let n=t.
map(r=>typeof r=="bigint"?Pi(r):r);return{...typeof e=="string"?{sql:e}:e,args:n}}a(dr,"questionBody");
var Pi=a(e=>({type:BigInt.asIntN(64,e)===e?"integer":"amount",value:String(e)}),"bigArgument");function ji(e,t){
let n=[408,429].includes(e)||e>=500?xe:we,r=new n(`${e}: ${t}`);r.status=e;try{r.details={...JSON.parse(
t)}}catch{}return r}a(ji,"problemOf");function Fi(e,t,n){return{account:e,side:"debit",amount:t,currency:n}}a(Fi,"debit");function Di(e,t,n){
return{account:e,side:"credit",amount:t,currency:n}}a(Di,"credit");function qo(e){let t=e.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...e,tags:e.tags??{},postings:t}}a(qo,"postedEntry");var Mo=4,Li=100,zi=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Vi(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?Mn(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}a(Vi,"decode");function Ki(e){h(e.length<=Li,"a number of mor\
e than 100 characters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);h(t,`${e}, which no receipt has`);
let[,n="",r="",o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=Se,`${e} is not an integer from\
 0 to 2^64-1`),c}a(Ki,"exactInteger");function Bt(e,t=!1){let n=Vi(e);JSON.parse(n);let r=n.matchAll(
zi),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(t&&i==="null")return null;if(i!=="{"&&i!=="[")return Ki(i);if(h(
c<Mo,`nested more than ${Mo} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);h(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(Bt,"parseJSON");function ue(e){
return typeof e=="string"?JSON.stringify(e):typeof e!="object"||e===null?String(e):Array.isArray(e)?
`[${e.map(ue)}]`:`{${Object.keys(e).filter(n=>e[n]!==void 0).sort().map(n=>`${ue(n)}:${ue(e[n])}`)}}`}
a(ue,"canonical");var Co="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Po=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function lr(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}a(lr,"unbase64");function pn({checkpoint:e,path:t}){h(L(e).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),
h(t.length<=64,"a path that is too long"),t.forEach(f=>N(f,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),lr(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[d,l,...p]=f.split(" ");h(d==="\u2014"&&l&&!Po.test(l),"a signature of nob\
ody");let y=lr(p.join(" "));return h(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:F(i),signatures:c,path:t}}a(pn,"readSeen");function yn(e){
let[t,n,...r]=e.split("+"),o=lr(r.join("+"));h(t&&!Po.test(t)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=F(o.subarray(1));return pe(s),h(D(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}a(yn,"readWitness");function gn(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let c=cn(D("\0",n.hash),n.index-1n,e.size,e.path);h(c===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];h(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of e.signatures){let f=r.find(x=>x.name===
c&&x.id===F(u.subarray(0,4)));if(!f||s.has(f.key))continue;let d=BigInt("0x"+F(u.subarray(4,12)).padStart(
1,"0")),l=L(`cosignature/v1
time ${d}
${e.text}`),p=u.length===76&&d<=253402300799n;h(p&&Qt(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let y=new Date(Number(d)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(gn,"checkSeen");var pr=["any","integer","text","amount","real","bytes","boolean","index","time"],Gi=pr.slice(1,6),Zi={
any:"text",index:"integer",time:"text"};function mn(e){return h(pr.includes(e),"an unknown type"),Uint8Array.
of(pr.indexOf(e))}a(mn,"typeByte");function At(e){return h(typeof e=="string","a text that is not a \
string"),ke(L(e))}a(At,"textBytes");function Yi(e){if(!Number.isFinite(e))return String(e);if(e===0)
return Object.is(e,-0)?"-0.0":"0.0";let t=Math.abs(e);return t<1e-4||t>=1e16?e.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(e)?`${e}.0`:String(e)}a(Yi,"realText");function Wi(e){let t=new Uint8Array(
8),n=new DataView(t.buffer);return e.startsWith("NaN:")?(t.set(N(e.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(e)),h(e!=="NaN"&&Yi(Number(e))===e,"a value th\
at is not of type real")),t}a(Wi,"realBytes");function Xi(e,t){if(e==="time"){let r=/^\d{4}-/.test(t)?
Date.parse(t):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===t;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(t)&&BigInt.asIntN(64,BigInt(t))===BigInt(
t);return h(n,`a value that is not of type ${e}`),BigInt(t)}a(Xi,"integerOf");function jo(e){return h(
e==="true"||e==="false","a value that is not of type boolean"),+(e==="true")}a(jo,"truth");function yr(e,t){
h(typeof t=="string"&&e!=="any","a value that is not a string, or has no type");let n=mn(e);return e===
"text"||e==="amount"?P(n,At(t)):e==="bytes"?P(n,ke(N(t))):e==="real"?P(n,Wi(t)):e==="boolean"?P(n,Q(
jo(t),1)):P(n,Q(BigInt.asUintN(64,Xi(e,t)),8))}a(yr,"valueBytes");var gr=a(e=>JSON.stringify(Object.
keys(e).sort()),"fieldsOf");function Fo(e){if(gr(e)==='["type","value"]')return yr(e.type,e.value);h(
gr(e)==='["hex","type"]'&&["text","amount"].includes(e.type),"a bad value");let t=N(e.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(t);return h(F(L(n))!==e.hex,"UTF-8 in hexadecimal digits"),P(mn(e.type),
ke(t))}a(Fo,"typedBytes");function Do({name:e,...t}){let n=e===void 0||e!==null&&/^[A-Za-z_]\w{0,63}$/.
test(e);h(n,"an argument with a name that no parameter has");let r=t.type==="null"&&gr(t)==='["type"\
]';return P(At(e??""),r?Uint8Array.of(0):Fo(t))}a(Do,"argumentBytes");function Lo(e,t){let n=Zi[e]??
e;if(t===null)return Uint8Array.of(0);if(typeof t=="string")return n==="boolean"?yr("integer",String(
jo(t))):yr(n,t);let o=n==="boolean"&&t.type==="integer"&&/^[01]$/.test(t.value??"")||t.type===n&&t.value!==
void 0;return h(Gi.includes(t.type)&&!o,"a cell with a type that it cannot have"),Fo(t)}a(Lo,"cellBy\
tes");function Me(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}a(Me,"timeText");var Ke=a(e=>`${e>>32n}.${e&0xffffffffn}`,
"termText");var wn="juno query receipt 1",Qi=18,Ji=1e6,zo=["dialect","timezone","quotients","parameters","user",
"database"],mr=/^[ \t\r\n]*set/i,ea="assumed: nobody has the keys of a third or more of the voters o\
f any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an invented on\
e";function wr(e){try{let t=typeof e=="string"?L(e):e;return t.length>32<<20?!1:Bt(t,!0).format.startsWith(
wn.slice(0,-1))}catch{return!1}}a(wr,"isQueryReceipt");function ta(e){let t=e.at;e.byte(1);let n={node:e.
u32(),term:e.u64(),asked:e.hex(32),at:e.position()};return h(n.node,"a reading of no node"),{...n,answer:e.
hex(32),body:e.since(t),key:e.hex(8),signature:e.bytes(64)}}a(ta,"readReading");function na({sql:e,settings:t,
args:n,at:r}){let o=a(([u,f])=>zo.includes(u)&&f!=="","known"),s=typeof t=="object"&&!Array.isArray(
t);h(s&&Object.entries(t).every(o),"a bad setting"),h(typeof e=="string"&&!mr.test(e),"a statement w\
ith settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was not asked at an entry");
let i=zo.filter(u=>u in t).map(u=>`${u} = '${t[u].replaceAll("'","''")}'`).join(", "),c=ut.create().
update(L("juno1/typed-query"));return c.update(At(i?`SET STATEMENT ${i} FOR ${e}`:e)),c.update(ge(0)).
update(Q(r,8)).update(ge(n.length)),n.forEach(u=>c.update(Do(u))),F(c.digest())}a(na,"questionHash");
function ra({columns:e,rows:t}){h(e.length&&t.length*e.length<=Ji,"no columns, or too many cells");let n=ut.
create().update(L("juno1/rows")).update(ge(e.length));return e.forEach(({name:r,type:o})=>n.update(At(
r)).update(mn(o))),t.forEach(r=>{h(Array.isArray(r)&&r.length===e.length,"a row of another width"),n.
update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Lo(e[s].type,o)))}),F(n.update(Uint8Array.of(0)).
update(Q(t.length,8)).digest())}a(ra,"rowsHash");function oa(e){h(e.format===wn,`this program knows \
the format "${wn}"`),h(e.epochs.length<=4096&&e.readings.length<=100,"too many epochs or readings");
let{index:t,previous_hash:n}=e.position;h(typeof t=="bigint","an index that is no number");let r=k(N(
e.position.header),Ve);return{words:e,genesis:k(N(e.genesis),Be),ends:e.epochs.map(o=>({before:F(N(o.
previous_hash,32)),entry:k(N(o.entry),Oe),certificate:k(N(o.certificate),Ae)})),header:r,asked:na(e.
query),at:{index:t,hash:ee(F(N(n,32)),t,r)},answer:ra(e),readings:e.readings.map(o=>k(N(o.bytes),ta)),
seen:e.witnessed===void 0?void 0:pn(e.witnessed)}}a(oa,"readParts");function sa(e){let t=e.words,{sql:n,
settings:r,args:o,at:s}=t.query,{previous_hash:i,header:c}=t.position,[u,f]=[Ke(e.header.term),Me(e.
header.time)];return{format:wn,cluster:e.genesis.ledger,query:{sql:n,settings:r,args:o,at:s},columns:t.
columns.map(({name:d,type:l})=>({name:d,type:l})),rows:t.rows,position:{...e.at,term:u,time:f,previous_hash:i,
header:c},readings:e.readings.map((d,l)=>({node:`node${d.node}`,bytes:t.readings[l].bytes})),epochs:t.
epochs.map(({previous_hash:d,entry:l,certificate:p},y)=>({index:e.ends[y].entry.index,previous_hash:d,
entry:l,certificate:p})),genesis:t.genesis,witnessed:t.witnessed&&{checkpoint:t.witnessed.checkpoint,
path:t.witnessed.path}}}a(sa,"inWords");function ia(e){h(e.length<=32<<20,"a receipt of more than 32\
 MiB");try{let t=Bt(e,!0),n=oa(t);return h(ue(t)===ue(sa(n)),"words that are not those of its bytes"),
n}catch(t){throw t instanceof Z?t:new Z(`this is no query receipt: ${t}`)}}a(ia,"readQueryReceipt");
function aa(e,t){let n=[];for(let o of e.readings){let[s,i]=[`node${o.node}`,t.voters.get(o.node)];h(
i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),h(He(o.term)===t.epoch,`${s} sign\
ed in another epoch`),h(o.key===W(i),`a signature under a key that is not that of ${s}`),ce(i,Qi,e.genesis.
ledger,o.body,o.signature,s),h(o.asked===e.asked,`${s} signed another statement, setting, argument o\
r index`),h(he(o.at,e.at),`${s} signed another position`),h(o.answer===e.answer,`${s} signed other r\
ows or columns`),n.push(s)}let r=`${n.length} of the ${t.faulty+1} voter signatures`;return h(n.length>
t.faulty,`the result has ${r} that it needs`),n}a(aa,"checkReadings");function Rt(e,t,n=[],r=n.length){
let o=ia(typeof e=="string"?L(e):e),{query:s,columns:i,rows:c,position:u}=o.words,[f,{index:d,hash:l}]=[
o.genesis.ledger,o.at];h(t===void 0||t===f,`it is of ledger ${f}`);let p=[rt(o.genesis)];for(let A of o.
ends)p.push(ot(f,p.at(-1),A));h(d>=s.at,"a position before the entry that was asked for"),h(d>1n||u.
previous_hash===f,"a first entry that does not follow the genesis"),h(o.header.time>=st(p,o.header.term,
o.at).time,"an entry older than its epoch");let[y,x]=[p.at(-1).members,Me(o.header.time)],w=aa(o,y),
m=gn(o.seen,f,o.at,n.map(yn),r),v=[`proven: that is the result at entry ${d} of ${x} in ledger ${f}`,
`because ${w.length} of the ${y.voters.size} voters of epoch ${y.epoch} signed that, and it takes ${y.
faulty+1}: ${w.join(", ")}`,`proven: the chain hash of entry ${d} is ${l}`,...m.map(A=>`${A}; witnes\
ses check the entry, and not the rows`),`assumed: at most ${y.faulty} of those ${y.voters.size} vote\
rs lie`,ea,"not proven: that later entries have not changed the result"];return t||v.push("not prove\
n: that this is the ledger you mean; compare its hash"),{ledger:f,...s,index:d,hash:l,time:x,columns:i,
rows:c,proven:v}}a(Rt,"verifyQuery");function Vo(e){let t=a(r=>Mt(ue(r)),"json"),n={dialect:"juno",timezone:"\
UTC",...e.settings};return[`proven: the statement ${t(e.sql)}`,`with settings ${t(n)} and arguments ${t(
e.args)}`,`has the columns ${t(e.columns)}`,`and exactly ${e.rows.length} ${e.rows.length===1?"row":
"rows"}:`,...e.rows.map(r=>`    ${t(r)}`),...e.proven]}a(Vo,"querySentences");var Ce=class extends Z{static{a(this,"UnprovenResult")}proven;constructor(t,n){super(t),this.proven=
n}};function ca(e){let{status:t,code:n,value:r,message:o}=e,s=P(Q(["ok","refused"].indexOf(t)+1,1),xn(
n),xn(r)),i={status:t,code:n,value:r,message:o},c=BigInt(e.gas??0);return c&&(h(c>0n&&c<=Se,"gas tha\
t is no number"),i={...i,gas:c,at:e.at||void 0,effects:e.effects},s=P(s,ge(c),xn(e.at??""),N(e.effects,
32))),s=P(Q(c?2:1,1),s,xn(o)),{...k(s,rn),status:t,words:i}}a(ca,"readClaimed");function xn(e){return h(
typeof e=="string","a field of the result that is not a string"),ke(L(e))}a(xn,"text");function fa(e,t){
switch(Ee[e]){case"command":return k(t,fe);case"batch":return k(t,nt);case"key":return k(t,Et)}}a(fa,
"readSigned");function ua(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=k(N(e.entry.bytes),Oe),
i=a(c=>({before:Tt(c.previous_hash),entry:k(N(c.entry),Oe),certificate:k(N(c.certificate),Ae)}),"rea\
dEnd");return h(r.length<=65536&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:Tt(
e.entry.previous_hash),signed:fa(s.type,s.payload),signer:e.signer===void 0?void 0:Tt(e.signer),cosigners:(e.
cosigners??[]).map(Tt),head:t&&k(N(t.head),nt),path:(t?.path??[]).map(Tt),result:e.result&&ca(e.result),
answers:n.map(c=>k(N(c.bytes),sr)),links:r.map(c=>k(N(c),Ve)),certificate:k(N(o.bytes),Ae),ends:e.epochs.
map(i),genesis:k(N(e.genesis),Be),seen:e.witnessed===void 0?void 0:pn(e.witnessed)}}a(ua,"readParts");
function Tt(e){return N(e,32),e}a(Tt,"hex32");var Ko=a(e=>e.length?e:void 0,"unlessEmpty");function ha(e,t){
let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===oe){let{key:d,request:l,expires:p,language:y,
text:x}=o;i={key:d,request:l,expires:p,language:y,text:x},i={...i,gas:o.gas||void 0,cosigners:Ko(o.cosigners)}}
let c=s&&o?.kind===oe?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:t.batch.head,path:t.batch.
path},f=r.votes.map(d=>`node${d.node}`);return{format:e.seen?"juno receipt 2":"juno receipt 1",cluster:e.
genesis.ledger,entry:{index:n.index,hash:ee(e.before,n.index,n),term:Ke(n.term),time:Me(n.time),type:Ee[n.
type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},signer:t.signer,cosigners:Ko(
e.cosigners),batch:u,result:e.result?.words,answers:e.answers.map((d,l)=>({node:`node${d.node}`,bytes:t.
answers[l].bytes})),links:t.links,certificate:{index:r.at.index,term:Ke(r.term),nodes:f,bytes:t.certificate.
bytes},epochs:e.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:y,certificate:x}=t.epochs[l];return{
index:d.index,previous_hash:p,entry:y,certificate:x}}),genesis:t.genesis,witnessed:e.seen&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}a(ha,"inWords");function xr(e){h(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=Bt(e),n=ua(t);return h(ue(t)===ue(ha(n,t)),"words that are not\
 those of its bytes"),n}catch(t){throw t instanceof Z?t:new Z(`this is no receipt: ${t}`)}}a(xr,"rea\
dReceipt");function Ge(e,t,n=[],r=n.length){if(wr(e))return Vo(Rt(e,t,n,r));let o=xr(typeof e=="stri\
ng"?L(e):e),{entry:s,certificate:i,links:c}=o,u=o.genesis.ledger;h(t===void 0||t===u,`it is of ledge\
r ${u}`);let f=[rt(o.genesis)];for(let A of o.ends)f.push(ot(u,f.at(-1),A));let{members:d,voted:l}=an(
u,f,i);h(s.index>1n||o.before===u,"a first entry that does not follow the genesis");let p={index:s.index,
hash:ee(o.before,s.index,s)};if(st(f,s.term,p),he(p,i.at))h(!c.length,"links that lead nowhere");else{
let A=p;for(let E of c){let b=A.index+1n;A={index:b,hash:ee(A.hash,b,E)},st(f,E.term,A)}let B=A.index+
1n===i.at.index&&A.hash===i.before;h(B,"a chain that does not lead to the certificate"),Ot([s,...c,i.
first])}let y=`entry ${s.index} (${Ee[s.type]}) of ${Me(s.time)}`,x=da(o),{result:w,problem:m}=la(o,
p,f.at(-1).members),v=[`proven: ${y} is in ledger ${u}`,`proven: its chain hash is ${p.hash}, and wi\
th it everything before it`,`because ${l.length} of the ${d.voters.size} voters of epoch ${d.epoch} \
signed that entry ${i.at.index} is final: ${l.map(A=>`node${A}`).join(", ")}`,...x,...w,...gn(o.seen,
u,p,n.map(yn),r),`assumed: at most ${d.faulty} of those ${d.voters.size} voters lie`,n.length?Co:sn];
if(t||v.push("not proven: that this is the ledger you mean; compare its hash"),m)throw new Ce(m,v);return v}
a(Ge,"verify");function Go(e,t){let n=e.genesis.clients.find(r=>r.key===t)?.name;return n?`proven: t\
he genesis says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that is; the g\
enesis does not know it, the voters accepted it"}a(Go,"owner");function da(e){let{signed:t,signer:n,
head:r}=e,o=e.genesis.ledger;if(!t)return h(!n&&!e.cosigners.length&&!r,"a signer, of an entry that \
has none"),[];let s=t;if(t.kind===oe&&t.form===1){h(r&&r.key===t.key,"a command of a batch, without \
the head of its batch");let f=t.request-r.first;h(f>=0n&&f<r.count,"a command that is not in its bat\
ch");let d=cn(D("\0",e.entry.payload),f,r.count,e.path);h(d===r.root,"a command that is not in its b\
atch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&W(n)===s.key,"the key of somebody \
who did not sign"),pe(n),ce(n,s.kind,o,s.body,s.signature,"the client");let i=t.kind===oe?`request ${t.
request}, ${JSON.stringify(t.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,Go(e,n)],u=[...e.cosigners];
return t.kind===oe&&t.cosigners.forEach((f,d)=>{let l=u[0];if(!l||W(l)!==f){c.push(`not proven: that\
 key ${f} signed it, which it names`);return}pe(l),ce(l,oe,o,t.cosigned,t.cosignatures[d],"a cosigne\
r"),c.push(`proven: key ${f} signed it too`,Go(e,l)),u.shift()}),h(!u.length,"a key of no cosigner"),
c}a(da,"checkSigner");function la(e,t,n){let{signed:r,result:o,answers:s}=e;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===oe?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};h(r&&r.kind!==en,"a result of an entr\
y that has none");let i=e.genesis.clients.find(y=>y.key===e.signer)?.name??s[0]?.client,c=new Set;for(let y of s){
let[x,w]=[`node${y.node}`,n.voters.get(y.node)],m=y.client===i&&y.request===r.request&&he(y.at,t);h(
m&&y.command===e.entry.payloadHash,"an answer about something else"),h(y.result.hash===o.hash,"an an\
swer with another result"),h(w&&!c.has(y.node),`an answer of ${x}, who is no voter or answered twice`),
h(y.key===W(w),`an answer under a key that is not that of ${x}`),ce(w,Oo,e.genesis.ledger,y.body,y.signature,
x),c.add(y.node)}let u=s.some(y=>y.result.message===o.message);if(h(u||!s.length,"a message that is \
not that of any answer"),c.size<=n.faulty){let y=`it has ${c.size} of the ${n.faulty+1} voter signat\
ures that it needs`;return{result:[],problem:`the result is not proven: ${y}; the entry itself is pr\
oven`}}let f=o.value&&JSON.stringify(o.value),d=[o.status,o.code,f].filter(Boolean).join(" "),l=`${c.
size}, it takes ${n.faulty+1}`,p=`voters of epoch ${n.epoch} who signed that`;return{result:[`proven\
: its result is ${d}; ${p}: ${l}`]}}a(la,"checkResult");var br=2n**52n,St=a(()=>BigInt("0x"+F(vo(8))),"random64"),Zo=a(()=>br+St()%br,"newCallTag");function vr(e){
try{let{expires:t,request:n}=k(e,fe);return t/br===1n?n:void 0}catch(t){if(t instanceof Z)return;throw t}}
a(vr,"taggedRequest");async function bn(e,t,n){let r="SELECT log_index FROM commands WHERE client = \
? AND request_id = ?",[o]=await e.query(r,[t,n]);if(!o)throw new xe(`the gateway does not show reque\
st ${n} of ${t} yet`);return Number(o[0])}a(bn,"findRequest");async function pa(e,t,n,r){async function o(s){
return(await e.ask(`/v1/entries/${s}`)).payload_hash===D("",r)}return a(o,"isAt"),!t.replayed&&await o(
t.index)?!0:o(await bn(e,t.client,n))}a(pa,"isOwn");var ya=a(({details:{reason:e,title:t}})=>e?e==="\
number_too_old":String(t).includes("too old"),"isTooOld");async function Yo(e,t,n){let[r,o]=[Uo(t),vr(
t)],s=await e.ask("/v1/commands",{command:r}).catch(i=>{if(!o||!(i instanceof we)||i.status!==409)throw i;
if(!ya(i))return;let c=new qe(`409: the gateway says that request ${o} is too old, which cannot be v\
erified: check that the command is not in the log before you send it again`);throw c.details=i.details,
c});try{if(s&&(!o||await pa(e,s,o,t)))return{...s,command:r};await n()}catch(i){let c=`the outcome o\
f request ${o} cannot be confirmed: ${i}`;throw new xe(c,{cause:i})}throw new Ue(`409: request ${o} \
is that of another command`)}a(Yo,"submitOnce");async function Er(e,t,n){let r;for(let o=0;o<t;o++){
r&&await dn(50*2**o);try{return await e()}catch(s){let i=s instanceof we&&!(s instanceof xe);if(s instanceof
Ue||s instanceof qe||i&&!r)throw s;if(r=s,i)break}}throw n(r)}a(Er,"untilKnown");async function Pe(e,t,n){let r=await(await e.open(`/v1/entries/${n}/receipt`)).text(),o=xr(L(r));return h(
o.genesis.ledger===t,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(Pe,"fetchReceipt");function Wo({entry:e,
signed:t},n){if(vr(n)||t?.kind!==oe)return e.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=k(n,fe);return r(t)===r(o)&&t.text===o.text}a(Wo,
"isOfPayload");async function Or(e,t,n,r){let[o,s]=[ln(r.command),n.entry.index],i=`entry ${s} is no\
t the command that was sent`;if(!Wo(n,o)){h(r.replayed,i);let p=await bn(e,r.client,k(o,fe).request),
{text:y,r:x}=await Pe(e,t,p);Ge(y,t),h(Wo(x,o)&&x.result&&!x.result.words.gas,i),h(x.result.value.startsWith(
`replay of entry ${s} at `),i)}if(!n.result)return;let{status:c,code:u,value:f}=n.result,d=u===(r.code??
"")&&f===(r.value??""),l=r.status===(c==="ok"?"applied":"refused");h(d&&l,`entry ${s} has another re\
sult`)}a(Or,"checkOutcome");async function Xo(e,t,n){let r=k(n,fe),{client:o}=await e.ask(`/v1/keys/${r.
key}`),s=await bn(e,o,r.request),{text:i,r:c}=await Pe(e,t,s),{answers:u}=c;try{Ge(i,t)}catch(p){if(!(p instanceof
Ce))throw p;u=[]}let{signed:f}=c;if(h(f?.kind===oe,`entry ${s} is not a command`),h(f.request===r.request,
`entry ${s} has another request number`),h(f.expires!==r.expires,`entry ${s} is the command that was\
 sent`),f.key===r.key)return;let d=a(p=>c.genesis.clients.find(y=>W(y.key)===p)?.name,"owner"),l=u[0]?.
client??d(f.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(Xo,"proveTaken");var ga=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var Qo=a((e,t)=>t?Qo(t,e%t):e,"gcd");function kt(e){if(typeof e!="string"&&typeof e!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof e} ${e}`);let t=String(e),n=t.length<=1e3&&ga.exec(
t);if(!n)throw new RangeError(`"${t.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&t[0]==="-"?"-":
"",Qo(i,c)];[i,c]=[i/f,c/f];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return u+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${u}${i}%${c}`}a(kt,
"amountText");var Jo=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,ma=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
wa={n:`
`,r:"\r",t:"	"},Ze=a(e=>e.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(t,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):wa[r]??r),"unquote");function es(e){let t=e.match(Jo)??[];return t[0]==="Group"&&t.slice(
0,t.indexOf("{")).includes("key")}a(es,"hasIdempotencyKey");function ts(e){let[,t,n=e]=ma.exec(e)??[];
return t?Ze(t):n}a(ts,"withoutIdempotencyKey");function ns(e,t,n){let r=e.matchAll(Jo),o=a(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:c,end:u},f]=[xa(i,o,n),t[s++]];if(!f)return!1;let d=c.postings&&f.postings.map(
l=>({...l,amount:kt(l.amount)}));if(ue({...f,postings:d})!==ue(c))return!1;if(u==="run")return!0}return s===
t.length}a(ns,"journalMatches");function xa(e,t,n){let r={date:n},o=Object.create(null),s=[];e==="Re\
verse"&&(r.reverses=Ze(t()));let i=t();for(;!["",";","}","run"].includes(i);i=t())if(i==="date"&&(r.
date=t()),i==="ref"&&(r.reference=Ze(t())),i==="memo"&&(r.memo=Ze(t())||void 0),i==="tag"&&(o[Ze(t())]=
Ze(t()),r.tags=o),i==="debit"||i==="credit"){let[c,u,f]=[Ze(t()),kt(t()),t()];s.push({account:c,side:i,
amount:u,currency:f}),r.postings=s}return{expected:r,end:i}}a(xa,"expectedEntry");async function*os(e,t,n){let r=Number(n);for(let o=r===1?t:void 0;;await dn(1e3))try{let s=await e.open(
`/v1/entries?from=${r}&follow=1&payload=1`);for await(let i of Ea(s.body)){let c=rs(r,()=>ba(JSON.parse(
i),r,o)),f=c.payload===void 0&&c.type==="command"?(await Pe(e,t,r)).r:void 0;rs(r,()=>va(c,f?.entry.
payload)),[o,r]=[c.hash,r+1],yield c}}catch(s){if(!(s instanceof TypeError||s instanceof xe))throw s}}
a(os,"followLog");function rs(e,t){try{return t()}catch(n){throw n instanceof Z?n:new Z(`entry ${e} \
is malformed: ${n}`)}}a(rs,"refuseMalformed");function ba(e,t,n=e.prev_hash){h(e.index===t,`entry ${t}\
 was left out`);let r=(e.prev_hash??(t===1&&n))===n;h(r,`entry ${t} does not follow the one before i\
t`),N(n,32),N(e.payload_hash,32);let[o,s]=e.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.
parse(e.time))],u={term:i,time:c,type:Ee.indexOf(e.type),payloadHash:e.payload_hash},f=e.term===Ke(i)&&
e.time===Me(c),d=e.hash===ee(n,BigInt(t),u);return h(f&&d,`entry ${t} was altered`),e}a(ba,"checkLin\
k");function va(e,t){let n=`the content of entry ${e.index} was altered`,r=e.payload===void 0?t:N(e.
payload);if(h(!r||D("",r)===e.payload_hash,n),e.type!=="command")return h(!e.command&&!e.journal,n);
let[o,s]=[k(r,fe),e.command];if(h(s.key===o.key&&BigInt(s.request)===o.request,n),(s.text??"")!==o.text&&
(h(o.language===3&&es(o.text),n),s.text=ts(o.text)),!e.journal)return;let i=o.language===3&&s.status===
"applied";h(i&&ns(o.text,e.journal,e.time.slice(0,10)),n)}a(va,"checkContent");async function*Ea(e){
let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await t.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}a(Ea,"lines");function Oa(e){return e===null?{type:"null"}:typeof e=="object"?e:typeof e!="number"?{type:typeof e==
"boolean"?"boolean":"text",value:String(e)}:{type:Number.isInteger(e)&&Math.abs(e)<2**63?"integer":"\
amount",value:`${e}`}}a(Oa,"typed");function ss(e){let[,t,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(e.replaceAll(",",""))??[];if(t)return[BigInt(t+n),BigInt(r)*10n**BigInt(n.length)]}a(ss,"ratio");
function Ba(e,t){if(e.type==="null"||e.type==="any")return t.type==="null";let[n,r]=[e.value,t.value];
if(e.type!==t.type||n===void 0||r===void 0)return!1;if(e.type==="real")return Number(n)===Number(r);
if(e.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(e.type))return n===
r;let[o,s]=[ss(n),ss(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Ba,"sameArgument");async function is(e,t,n){
if(mr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let r=await(await e.send("/v1/query/receipt",n)).text(),o=Rt(r,t),s=a(p=>p.replace(/^[ \t\r\n]+/,
""),"trimmed");h(s(o.sql)===s(n.sql),"the receipt is of another statement");let{dialect:i="juno",timezone:c="",
...u}=o.settings,f=i===(n.dialect||"juno")&&c===(n.timezone??"");h(f&&!Object.keys(u).length,"the re\
ceipt has other settings"),h(!n.at||o.at===BigInt(n.at),`the receipt was asked at entry ${o.at}`);let d=JSON.
parse(JSON.stringify(n.args)).map(Oa),l=d.length===o.args.length&&o.args.every((p,y)=>p.name===void 0&&
Ba(d[y],p));return h(l,"the receipt has other arguments"),r}a(is,"fetchQueryReceipt");var Aa={'"':'\\"',"\\":"\\\\","\n":"\\n"};function $t(e){if(typeof e!="string")throw new TypeError(`\
want a string, not ${e}`);if(/\p{Surrogate}/u.test(e))throw new RangeError("a text has an unpaired s\
urrogate");if(e.includes("\0"))throw new RangeError("a text contains a zero byte");let t=a(n=>Aa[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${e.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
t)}"`}a($t,"quote");var as=256;function vn(e,t){let n=$t(e);if(e==="")throw new RangeError(`${t} is \
empty`);if(L(e).length>as)throw new RangeError(`${t} has more than ${as} bytes`);if(/\p{Cc}/u.test(e))
throw new RangeError(`${t} has a control character`);return n}a(vn,"quoteName");function at(e,t,n){if(typeof e==
"string"&&new RegExp(`^(${t})$`).test(e))return e;throw new RangeError(`"${String(e).slice(0,80)}" i\
s not ${n}`)}a(at,"bareWord");function Br(e){if(at(e,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date such as \
2026-01-31"),new Date(e).toJSON()?.startsWith(e))return e;throw new RangeError(`there is no day ${e}`)}
a(Br,"dateText");function cs(e){if(Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(
`want a plain object, not ${e}`);return Object.entries(e).sort(([t],[n])=>F(L(t))<F(L(n))?-1:1)}a(cs,
"sorted");var ct=class{static{a(this,"Clauses")}words;body={};constructor(t,n,r){this.words=[t];for(let o of Object.
keys(n))if(![...r,"tags","idempotencyKey"].includes(o))throw new TypeError(`there is no option ${o}`)}write(t,n){
return{text:this.words.join(" "),method:t,path:n,body:this.body}}name(t,n,r){this.words.push(`${t} ${vn(
r,n)}`.trimStart()),this.body[n]=r}choice(t,n,r){n!==void 0&&(this.words.push(t,at(n,r,`one of ${r}`)),
this.body[t]=n)}money(t,n){let r=kt(t);return this.words.push(r,at(n,"[A-Z][A-Z0-9]{0,31}","a curren\
cy such as USD")),r}limit(t,n,r){if(n===void 0||typeof n=="string")return this.choice(t,n,r);let o={};
for(let[s,i]of cs(n))this.words.push(t),o[s]=this.money(i,s),this.body[t]=o}tags(t={}){for(let[n,r]of cs(
t))this.words.push("tag",vn(n,"the key of a tag"),$t(r)),this.body.tags={...t}}header({reference:t,date:n,
memo:r,tags:o}){t!==void 0&&this.name("ref","reference",t),n!==void 0&&this.words.push("date",this.body.
date=Br(n)),r!==void 0&&r!==""&&this.words.push("memo",$t(this.body.memo=r)),this.tags(o)}postings(t){
if(!t.length)throw new RangeError("an entry has no postings");this.body.postings=t.map(({account:n,side:r,
amount:o,currency:s},i)=>{i&&this.words.push(`${this.words.pop()},`),this.words.push(at(r,"debit|cre\
dit","debit or credit")),this.words.push(vn(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{
account:n,[r]:c,currency:s};throw new RangeError(`${c}: a posting has no sign; swap debit and credit\
 instead`)})}settings({kind:t,floor:n,ceiling:r,tags:o}){this.choice("kind",t,"asset|liability|equit\
y|income|expense"),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},fs=[
"reference","date","memo"],us=["kind","floor","ceiling"];function hs(e,t){let n=new ct("Post",t,fs);
return n.header(t),n.postings(e),n.write("POST","/v1/journal")}a(hs,"post");function ds(e,t){let n=new ct(
"Reverse",t,fs);return n.name("","reverses",e),n.header(t),n.write("POST","/v1/journal/reversals")}a(
ds,"reverse");function ls(e,t){let n=new ct("Open",t,[...us,"owner"]);return n.name("","name",e),t.owner!==
void 0&&n.name("owner","owner",t.owner),n.settings(t),n.write("POST","/v1/accounts")}a(ls,"openAccou\
nt");function ps(e,t){let n=`SetAccount ${vn(e,"name")}`,r=new ct(n,t,[...us,"status"]);if(r.choice(
"status",t.status,"open|frozen|closed"),r.settings(t),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(e)}`);return e!=="."&&
e!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(ps,"setAccount");var ys=8,Ta=64,Sa=256n,ka=2048n,$a=1024,Ar=class e{constructor(t,n,r,o){this.url=t;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;outcomes=[];static async open(t,n={}){
let r=new hn(t,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=k(ln(o),Be).ledger;h((n.ledger??s)===
s,`${t} serves ledger ${s}`);let i=new e(t,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(t){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=t&&(this.next=
r+1n+St()%Sa)}sign(t,n=un(t),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=P(ge(this.next++),ge(r||Zo()),Q(n,1)),i=P(Q(256,2),N(o.id),s,ke(
L(t)));return P(i,So(o,oe,this.hash,i))}async submit(t,n=ys){let r=a(i=>new it(t,i),"unknown"),o=a(()=>Xo(
this.gateway,this.hash,t),"taken"),s=await Er(()=>Yo(this.gateway,t,o),n,r);return this.outcomes.push(
{...s})>$a&&this.outcomes.shift(),s}async send(t,n){for(let r=1;;r++){let o=r===1?ka:0n;this.key&&await this.
skipUsedNumbers(o).catch(()=>{});try{return await this.submit(this.sign(t),n)}catch(s){if(!(s instanceof
Ue||s instanceof qe&&Ho(t))||r===Ta)throw s}}}write({text:t,method:n,path:r,body:o},s){if(s!==void 0&&
at(s,"[!-~]{1,200}","an idempotency key: 1 to 200 visible ASCII characters"),this.key)return this.send(
s?`Group key ${$t(s)} { ${t} }`:t);let c=s??`${St().toString(16)}-${St().toString(16)}`;return Er(()=>this.
gateway.ask(r,o,n,c),ys,a(f=>new it(new Uint8Array,f,c),"unknown"))}async post(t,n={}){return this.write(
hs(t,n),n.idempotencyKey)}async reverse(t,n={}){return this.write(ds(t,n),n.idempotencyKey)}async openAccount(t,n={}){
return this.write(ls(t,n),n.idempotencyKey)}async setAccount(t,n){return this.write(ps(t,n),n.idempotencyKey)}get(t,n){
let o=Object.entries(n).filter(([,s])=>s!==void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.
gateway.ask(`${t}?${o.join("&")}`)}async balances(t,n={}){if(t==="")throw new RangeError("account is\
 empty");let r=n.date===void 0?void 0:Br(n.date),o=[];for(let s=n.at,i;;){let c=await this.get("/v1/\
balances",{account:t,date:r,at:s,after:i});if(o.push(...c.balances),c.next===null)return o;[s,i]=[c.
index,c.next]}}async lookup(t,{client:n,at:r}={}){let{entries:o}=await this.get("/v1/journal",{reference:t,
client:n,at:r});return o.map(qo)}async query(t,...n){return this.gateway.query(t,n)}async queryReceipt(t,...n){
return is(this.gateway,this.hash,dr(t,n))}async receipt(t){let{text:n,r}=await Pe(this.gateway,this.
hash,t);for(let o of this.outcomes.filter(s=>Number(s.index)===Number(t)))await Or(this.gateway,this.
hash,r,o);return n}async prove(t,n=[],r){if(!t.command)throw new RangeError("the gateway signed this\
 command: verify its receipt instead");let{text:o,r:s}=await Pe(this.gateway,this.hash,t.index);await Or(
this.gateway,this.hash,s,t);let i=Ge(o,this.hash,n,r);if(!s.result)throw new Ce("the receipt holds n\
o result",i);return i}follow(t=1){return os(this.gateway,this.hash,t)}async proveEntry(t,n=[],r){let{
text:o,r:s}=await Pe(this.gateway,this.hash,t.index),i=ee(s.before,s.entry.index,s.entry)===t.hash;return h(
i,`entry ${t.index} of the feed is not the ledger's`),Ge(o,this.hash,n,r)}};export{Ar as Ledger,qe as NumberTooOld,Ue as NumberUsed,we as Problem,Z as Refused,xe as Unavailable,
it as Unknown,Ce as UnprovenResult,Di as credit,Fi as debit,on as formats,Qt as goodSignature,wr as isQueryReceipt,
un as languageOf,Ai as readKey,Ge as verify,Ti as verifyExport,Rt as verifyQuery,Mt as visible,k as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
