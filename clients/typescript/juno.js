// Built of src by: npm run build
var ur=Object.defineProperty;var c=(e,t)=>ur(e,"name",{value:t,configurable:!0});var Jo=(e,t)=>{for(var n in t)ur(e,n,{get:t[n],enumerable:!0})};var Qo=c(e=>e/2**32|0,"fromNumH"),es=c(e=>e>>>0,"fromNumL");function hr(e,t,n,r){let o=Qo(n),s=es(n);
e.setUint32(t,r?s:o,r),e.setUint32(t+4,r?o:s,r)}c(hr,"setU64FromNum");function Et(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}c(Et,"isBytes");var vt=c(e=>e?`"${e}" `:"","at\
itle");function we(e,t=""){if(typeof e!="number")throw new TypeError(vt(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(vt(t)+"expected integer >= 0, got "+e);return e}
c(we,"anumber");function lr(e,t=""){if(typeof e!="boolean")throw new TypeError(vt(t)+"expected boolean, got type="+typeof e);
return e}c(lr,"abool");function le(e,t,n=""){if(Et(e)&&(t===void 0||e.length===t))return e;t!==void 0&&
we(t,"length");let r=Et(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,
i=vt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}c(le,"abytes");function dn(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}c(dn,"aexists");function pr(e,t){le(e,void 0,"output");let n=t.outputLen;
if(!(e.length>=n))throw new RangeError('"output" expected length >= '+n)}c(pr,"aoutput");function Ot(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}c(Ot,"clean");function ln(e){return new DataView(
e.buffer,e.byteOffset,e.byteLength)}c(ln,"createView");var yr=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",ts=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function Z(e){if(le(e),yr)return e.toHex();
let t=[],n="";for(let r of e)t.push(ts[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}c(Z,"bytesToHex");function dr(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}
c(dr,"asciiToBase16");function Oe(e){if(typeof e!="string")throw new TypeError("hex string expected,\
 got "+typeof e);if(yr)try{return Uint8Array.fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let t=e.length,n=t/2;if(t%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+t);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=dr(e.charCodeAt(s)),a=dr(
e.charCodeAt(s+1));if(i===void 0||a===void 0){let f=e[s]+e[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+f+'" at index '+s)}r[o]=i*16+a}return r}c(Oe,"hexToBytes");function z(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];le(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}c(z,"concatBytes");function pn(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,a=Object.
prototype.hasOwnProperty,f=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(c((h,l)=>r&&l!==void 0||!i(h)||s(h)!==o||f.call(h)!=="Uint8Array"||a.call(h,"le\
ngth")||a.call(h,"buffer")||a.call(h,"byteOffset")||a.call(h,"byteLength")||h.length>t?e(h,l):n(h,h.
length),"oneShot"),e))}c(pn,"_wrapShortHash");function ns(e,t,n){let r=t(void 0);return e.outputLen=
r.outputLen,e.blockLen=r.blockLen,e.canXOF=r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(
e)}c(ns,"_initHasher");function yn(e,t){return ns(c((r,o)=>{let s=e(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),e,t)}c(yn,"_createHasher");function gr(e=32){we(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}c(gr,"rando\
mBytes");var gn=c(e=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])}),"oidNist");var nt=class{static{c(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
we(t,"blockLen"),we(n,"outputLen"),we(r,"padOffset"),lr(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=ln(this.buffer)}update(t){dn(this),le(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let a=0;a<s;){let f=Math.min(o-this.pos,
s-a);if(f===o){if(s-a<2*o&&t.byteLength-a>=o){r.set(s===o?t:t.subarray(a,a+o)),this.process(n,0),r.fill(
0),a+=o,i=!0;continue}let u=ln(t);for(;o<=s-a;a+=o)this.process(u,a);i=!0;continue}r.set(a===0&&f===
s?t:t.subarray(a,a+f),this.pos),this.pos+=f,a+=f,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){dn(this),pr(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),hr(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let a=this.outputLen,f=a/
4,u=this.get();if(a%4||f>u.length)throw new Error("invalid outputLen");for(let h=0,l=0;h<f;h++,l+=4){
let p=u[h];s?(t[l]=p,t[l+1]=p>>>8,t[l+2]=p>>>16,t[l+3]=p>>>24):(t[l]=p>>>24,t[l+1]=p>>>16,t[l+2]=p>>>
8,t[l+3]=p)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function mn(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let a=t(o)%1*4294967296|0;e[s++]=
a,r=(r<<5)-r+a|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}c(mn,"_primeRoots");var xn=mn(
new Uint32Array(8),Math.sqrt,-1516613119);var wn=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var mr=mn(new Int32Array(64),Math.cbrt,-366505483),Bt=new Int32Array(new ArrayBuffer(64)),bn=!1;function br(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}c(br,"setBig32");var rs=new Int32Array(8);function Er(e,t){
let n=e[0],r=e[1],o=e[2],s=e[3],i=e[4],a=e[5],f=e[6],u=e[7],h=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
w=t[y];if(p>=16){let O=t[y+1&15],R=t[y+14&15];w=(w+((O>>>7|O<<25)^(O>>>18|O<<14)^O>>>3)|0)+(t[y+9&15]+
((R>>>17|R<<15)^(R>>>19|R<<13)^R>>>10)|0)|0,t[y]=w}h=((u+mr[p]|0)+w|0)+(f^i&(a^f))|0,h=h+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
u=f,f=a,a=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0;let x=p+1&15,m=t[x];if(p>=16){let O=t[x+1&15],R=t[x+14&15];m=
(m+((O>>>7|O<<25)^(O>>>18|O<<14)^O>>>3)|0)+(t[x+9&15]+((R>>>17|R<<15)^(R>>>19|R<<13)^R>>>10)|0)|0,t[x]=
m}h=((u+mr[p+1]|0)+m|0)+(f^i&(a^f))|0,h=h+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,u=f,f=a,a=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0}e[0]=n+e[0]|
0,e[1]=r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=a+e[5]|0,e[6]=f+e[6]|0,e[7]=u+e[7]|0}
c(Er,"sha256Compress");function os(e,t,n,r,o,s){s.set(n);for(let a=0;;a+=64){let f=Math.min(64,Math.
max(0,t-a)),u=0;for(;u+4<=f;u+=4){let y=a+u;o[u>>>2]=e[y]<<24|e[y+1]<<16|e[y+2]<<8|e[y+3]}for(let y=u>>>
2;y<16;y++)o[y]=0;let h=0,l=24;for(;u<f;u++,l-=8)h|=e[a+u]<<l;t>=a&&f<64&&(o[u>>>2]=h|128<<l);let p=t-
a<56;if(p&&(o[15]=t*8),Er(s,o),p)break}let i=new Uint8Array(r);for(let a=0;a<r;a+=4)br(i,a,s[a>>>2]);
return i}c(os,"sha256OneShotCore");function ss(e,t,n,r){let o=!bn,s=o?Bt:new Int32Array(16),i=o?rs:new Int32Array(
8);o&&(bn=!0);try{return os(e,t,n,r,s,i)}finally{for(let a=0;a<16;a++)s[a]=0;for(let a=0;a<8;a++)i[a]=
0;o&&(bn=!1)}}c(ss,"sha256HashOneShot");function is(e,t){let n=e.outputLen;return pn(e,119,(r,o)=>ss(
r,o,t,n))}c(is,"sha256Wrap");var vn=class extends nt{static{c(this,"SHA2_32B")}S;constructor(t,n){super(
64,t,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=4)Bt[r]=t.getInt32(
n,!1);Er(this.S,Bt)}roundClean(){for(let t=0;t<16;t++)Bt[t]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let t=0;t<8;t++)this.S[t]=0}},On=class extends vn{static{c(this,"_SHA256")}constructor(){
super(32,xn)}};var xr=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let a=2;for(;s%a;)a++;if(a<s)continue;let f=t(s)<<t(192),u=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),h;
do h=u,u=(n*h+f/(h*h))/r;while(u<h);e[i++]=Number(h/o),e[i++]=Number(h%o)}return e})(),Rt=new Uint32Array(
16),At=new Uint32Array(16),as=new Int32Array(16),En=!1;function vr(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,a=e[4]|0,f=e[5]|0,u=e[6]|0,h=e[7]|0,l=e[8]|0,p=e[9]|0,y=e[10]|0,w=e[11]|0,x=e[12]|0,m=e[13]|
0,O=e[14]|0,R=e[15]|0;for(let E=0;E<80;E++){let b=E&15;if(E>=16){let v=t[b+1&15],T=n[b+1&15],_=t[b+14&
15],N=n[b+14&15],G=v>>>1^T<<31^v>>>8^T<<24^v>>>7,Q=v<<31^T>>>1^v<<24^T>>>8^v<<25^T>>>7,te=_>>>19^N<<
13^_<<3^N>>>29^_>>>6,oe=_<<13^N>>>19^_>>>29^N<<3^_<<26^N>>>6,se=n[b+9&15]+n[b]+(Q>>>0)+(oe>>>0);t[b]=
t[b+9&15]+t[b]+G+te+(se/2**32|0),n[b]=se}let g=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,$=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,U=(R>>>0)+xr[2*E+1]+n[b]+((m^p&(w^m))>>>0)+($>>>0),M=O+xr[2*E]+t[b]+(x^l&(y^
x))+g,I=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,k=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,C=r&s^a&(r^s),q=o&
i^f&(o^i);O=x,R=m,x=y,m=w,y=l,w=p;let S=(h>>>0)+U;l=u+M+(S/2**32|0)|0,p=S|0,u=a,h=f,a=s,f=i,s=r,i=o;
let A=U+(k>>>0)+(q>>>0);r=M+I+C+(A/2**32|0)|0,o=A|0}let B=(e[1]>>>0)+(o>>>0);e[0]+=r+(B/2**32|0),e[1]=
B,B=(e[3]>>>0)+(i>>>0),e[2]+=s+(B/2**32|0),e[3]=B,B=(e[5]>>>0)+(f>>>0),e[4]+=a+(B/2**32|0),e[5]=B,B=
(e[7]>>>0)+(h>>>0),e[6]+=u+(B/2**32|0),e[7]=B,B=(e[9]>>>0)+(p>>>0),e[8]+=l+(B/2**32|0),e[9]=B,B=(e[11]>>>
0)+(w>>>0),e[10]+=y+(B/2**32|0),e[11]=B,B=(e[13]>>>0)+(m>>>0),e[12]+=x+(B/2**32|0),e[13]=B,B=(e[15]>>>
0)+(R>>>0),e[14]+=O+(B/2**32|0),e[15]=B}c(vr,"sha512Compress");function wr(e,t,n){if(n+4<=t)return e[n]<<
24|e[n+1]<<16|e[n+2]<<8|e[n+3];let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}
c(wr,"sha512PaddedWord");function cs(e,t,n,r,o,s,i){o.set(n);let a=t<112?128:256;for(let u=0;u<a;u+=
128){for(let h=0;h<16;h++)s[h]=wr(e,t,u+h*8),i[h]=wr(e,t,u+h*8+4);u+128===a&&(i[15]=t*8),vr(o,s,i)}let f=new Uint8Array(
r);for(let u=0;u<r;u+=4)br(f,u,o[u>>>2]);return f}c(cs,"sha512OneShotCore");function fs(e,t,n,r){let o=!En,
s=o?as:new Int32Array(16),i=o?Rt:new Uint32Array(16),a=o?At:new Uint32Array(16);o&&(En=!0);try{return cs(
e,t,n,r,s,i,a)}finally{Ot(s,i,a),o&&(En=!1)}}c(fs,"sha512HashOneShot");function us(e,t){let n=e.outputLen;
return pn(e,239,(r,o)=>fs(r,o,t,n))}c(us,"sha512Wrap");var Bn=class extends nt{static{c(this,"SHA2_6\
4B")}S;constructor(t,n){super(128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){
return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,
n+=8)Rt[r]=t.getUint32(n),At[r]=t.getUint32(n+4);vr(this.S,Rt,At)}roundClean(){Ot(Rt,At)}destroy(){this.
destroyed=!0,Ot(this.buffer,this.S)}},Rn=class extends Bn{static{c(this,"_SHA512")}constructor(){super(
64,wn)}};var Or=is(yn(()=>new On,gn(1)),xn);var An=us(yn(()=>new Rn,gn(3)),wn);var J=class extends Error{static{c(this,"Refused")}};function d(e,t){if(!e)throw new J(t)}c(d,"want");
function j(e,t){let n=typeof e=="string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return d(n&&(t??e.length/
2)*2===e.length,"bad hexadecimal digits"),Oe(e)}c(j,"unhex");var Y=c(e=>new TextEncoder().encode(e),
"utf8"),hs=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function Tn(e){try{return hs.decode(e)}catch{
throw new J("a text that is not UTF-8")}}c(Tn,"fromUTF8");function P(e,...t){let n=t.map(r=>typeof r==
"string"?Oe(r):r);return Z(Or(z(Y(e),...n)))}c(P,"hash");function ae(e,t){return Oe(BigInt(e).toString(
16).padStart(2*t,"0"))}c(ae,"fixed");function Ve(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(
Number(n&127n)|128);return Uint8Array.from([...t,Number(n)])}c(Ve,"uvarint");var Tt=c(e=>z(Ve(e.length),
e),"sized"),Be=2n**64n-1n,St=2n**63n-1n,pe=c((e,t)=>e.index===t.index&&e.hash===t.hash,"same"),Ze=class{constructor(t){
this.data=t}data;static{c(this,"Reader")}at=0;bytes(t){return d(t<=this.data.length-this.at,`${t} by\
tes wanted at ${this.at}, fewer are left`),this.at+=t,this.data.subarray(this.at-t,this.at)}hex(t){return Z(
this.bytes(t))}u64(t=Be){let n=BigInt("0x"+this.hex(8));return d(n<=t,`${n} at ${this.at}, at most ${t}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...t){let n=this.bytes(1)[0];return d(t.includes(n),`${n}\
 at ${this.at}, this program knows ${t}`),n}uvarint(t=Be){let n=0n;for(let r=0n;;r+=7n){d(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return d(n<=t,`${n} a\
t ${this.at}, at most ${t}`),d(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(t){
return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return Tn(this.sized(t))}line(){let t=this.
text(256);return d(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with control characters"),t}name(){let t=this.
line();return d(t,"an empty name"),t}position(){return{index:this.u64(),hash:this.hex(32)}}list(t,n){
let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));return r}since(t){return this.data.
subarray(t,this.at)}};function H(e,t){let n=new Ze(e),r=t(n);return d(n.at===e.length,`${e.length-n.
at} bytes left over`),r}c(H,"whole");function kt(e){let t=e.map(n=>Z(Y(n)));return t.every((n,r)=>r===
0||t[r-1]<n)}c(kt,"ascend");var ds=ArrayBuffer,K=Uint8Array,_t=Uint16Array,ls=Int16Array;var It=Int32Array,Sn=c(function(e,t,n){if(K.prototype.slice)return K.prototype.slice.call(e,t,n);(t==
null||t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new K(n-t);return r.set(e.subarray(t,n)),
r},"slc"),ot=c(function(e,t,n,r){if(K.prototype.fill)return K.prototype.fill.call(e,t,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;++n)e[n]=t;return e},"fill"),ps=c(function(e,t,n,r){
if(K.prototype.copyWithin)return K.prototype.copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]},"cpw");var ys=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],D=c(function(e,t,n){var r=new Error(t||ys[e]);
if(r.code=e,Error.captureStackTrace&&Error.captureStackTrace(r,D),!n)throw r;return r},"err"),Br=c(function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},"rb"),gs=c(function(e,t){return(e[t]|e[t+1]<<8|e[t+
2]<<16|e[t+3]<<24)>>>0},"b4"),ms=c(function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){
var r=e[4],o=r>>5&1,s=r>>2&1,i=r&3,a=r>>6;r&8&&D(0);var f=6-o,u=i==3?4:i,h=Br(e,f,u);f+=u;var l=a?1<<
a:o,p=Br(e,f,l)+(a==1&&256),y=p;if(!o){var w=1<<10+(e[5]>>3);y=w+(w>>3)*(e[5]&7)}y>2145386496&&D(1);
var x=new K((t==1?p||y:t?0:y)+12);return x[0]=1,x[4]=4,x[8]=8,{b:f+l,y:0,l:0,d:h,w:t&&t!=1?t:x.subarray(
12),e:y,o:new It(x.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|e[3]<<20)==25481893)return gs(
e,4)+8;D(0)},"rzfh"),Ue=c(function(e){for(var t=0;1<<t<=e;++t);return t-1},"msb"),st=c(function(e,t,n){
var r=(t<<3)+4,o=(e[t]&15)+5;o>n&&D(3);for(var s=1<<o,i=s,a=-1,f=-1,u=-1,h=s,l=new ds(512+(s<<2)),p=new ls(
l,0,256),y=new _t(l,0,256),w=new _t(l,512,s),x=512+(s<<1),m=new K(l,x,s),O=new K(l,x+s);a<255&&i>0;){
var R=Ue(i+1),B=r>>3,E=(1<<R+1)-1,b=(e[B]|e[B+1]<<8|e[B+2]<<16)>>(r&7)&E,g=(1<<R)-1,$=E-i-1,U=b&g;if(U<
$?(r+=R,b=U):(r+=R+1,b>g&&(b-=$)),p[++a]=--b,b==-1?(i+=b,m[--h]=a):i-=b,!b)do{var M=r>>3;f=(e[M]|e[M+
1]<<8)>>(r&7)&3,r+=2,a+=f}while(f==3)}(a>255||i)&&D(0);for(var I=0,k=(s>>1)+(s>>3)+3,C=s-1,q=0;q<=a;++q){
var S=p[q];if(S<1){y[q]=-S;continue}for(u=0;u<S;++u){m[I]=q;do I=I+k&C;while(I>=h)}}for(I&&D(0),u=0;u<
s;++u){var A=y[m[u]]++,v=O[u]=o-Ue(A);w[u]=(A<<v)-s}return[r+7>>3,{b:o,s:m,n:O,t:w}]},"rfse"),xs=c(function(e,t){
var n=0,r=-1,o=new K(292),s=e[t],i=o.subarray(0,256),a=o.subarray(256,268),f=new _t(o.buffer,268);if(s<
128){var u=st(e,t+1,6),h=u[0],l=u[1];t+=s;var p=h<<3,y=e[t];y||D(0);for(var w=0,x=0,m=l.b,O=m,R=(++t<<
3)-8+Ue(y);R-=m,!(R<p);){var B=R>>3;if(w+=(e[B]|e[B+1]<<8)>>(R&7)&(1<<m)-1,i[++r]=l.s[w],R-=O,R<p)break;
B=R>>3,x+=(e[B]|e[B+1]<<8)>>(R&7)&(1<<O)-1,i[++r]=l.s[x],m=l.n[w],w=l.t[w],O=l.n[x],x=l.t[x]}++r>255&&
D(0)}else{for(r=s-127;n<r;n+=2){var E=e[++t];i[n]=E>>4,i[n+1]=E&15}++t}var b=0;for(n=0;n<r;++n){var g=i[n];
g>11&&D(0),b+=g&&1<<g-1}var $=Ue(b)+1,U=1<<$,M=U-b;for(M&M-1&&D(0),i[r++]=Ue(M)+1,n=0;n<r;++n){var g=i[n];
++a[i[n]=g&&$+1-g]}var I=new K(U<<1),k=I.subarray(0,U),C=I.subarray(U);for(f[$]=0,n=$;n>0;--n){var q=f[n];
ot(C,n,q,f[n-1]=q+a[n]*(1<<$-n))}for(f[0]!=U&&D(0),n=0;n<r;++n){var S=i[n];if(S){var A=f[S];ot(k,n,A,
f[S]=A+(1<<$-S))}}return[t,{n:C,b:$,s:k}]},"rhu"),ws=st(new K([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],bs=st(new K([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Es=st(new K([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Ar=c(function(e,t){for(var n=e.length,r=new It(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},"b2bl"),kn=new K(
new It([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),vs=Ar(kn,0),_n=new K(
new It([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Os=Ar(_n,3),
rt=c(function(e,t,n){var r=e.length,o=t.length,s=e[r-1],i=(1<<n.b)-1,a=-n.b;s||D(0);for(var f=0,u=n.
b,h=(r<<3)-8+Ue(s)-u,l=-1;h>a&&l<o;){var p=h>>3,y=(e[p]|e[p+1]<<8|e[p+2]<<16)>>(h&7);f=(f<<u|y)&i,t[++l]=
n.s[f],h-=u=n.n[f]}(h!=a||l+1!=o)&&D(0)},"dhu"),Bs=c(function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<
1,a=s+i;rt(e.subarray(r,r+=e[0]|e[1]<<8),t.subarray(0,s),n),rt(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(
s,i),n),rt(e.subarray(r,r+=e[4]|e[5]<<8),t.subarray(i,a),n),rt(e.subarray(r),t.subarray(a),n)},"dhu4"),
Rs=c(function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;t.l=s&1;var a=s>>3|e[o+1]<<5|e[o+2]<<13,f=(o+=3)+a;
if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(ot(n,e[o],t.y,t.y+=a),n):ot(new K(a),e[o]));if(!(f>e.length)){
if(i==0)return t.b=f,n?(n.set(e.subarray(o,f),t.y),t.y+=a,n):Sn(e,o,f);if(i==2){var u=e[o],h=u&3,l=u>>
2&3,p=u>>4,y=0,w=0;h<2?l&1?p|=e[++o]<<4|(l&2&&e[++o]<<12):p=u>>3:(w=l,l<2?(p|=(e[++o]&63)<<4,y=e[o]>>
6|e[++o]<<2):l==2?(p|=e[++o]<<4|(e[++o]&3)<<12,y=e[o]>>2|e[++o]<<6):(p|=e[++o]<<4|(e[++o]&63)<<12,y=
e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var x=n?n.subarray(t.y,t.y+t.m):new K(t.m),m=x.length-p;if(h==0)x.
set(e.subarray(o,o+=p),m);else if(h==1)ot(x,e[o++],m);else{var O=t.h;if(h==2){var R=xs(e,o);y+=o-(o=
R[0]),t.h=O=R[1]}else O||D(0);(w?Bs:rt)(e.subarray(o,o+=y),x.subarray(m),O)}var B=e[o++];if(B){B==255?
B=(e[o++]|e[o++]<<8)+32512:B>127&&(B=B-128<<8|e[o++]);var E=e[o++];E&3&&D(0);for(var b=[bs,Es,ws],g=2;g>
-1;--g){var $=E>>(g<<1)+2&3;if($==1){var U=new K([0,0,e[o++]]);b[g]={s:U.subarray(2,3),n:U.subarray(
0,1),t:new _t(U.buffer,0,1),b:0}}else $==2?(r=st(e,o,9-(g&1)),o=r[0],b[g]=r[1]):$==3&&(t.t||D(0),b[g]=
t.t[g])}var M=t.t=b,I=M[0],k=M[1],C=M[2],q=e[f-1];q||D(0);var S=(f<<3)-8+Ue(q)-C.b,A=S>>3,v=0,T=(e[A]|
e[A+1]<<8)>>(S&7)&(1<<C.b)-1;A=(S-=k.b)>>3;var _=(e[A]|e[A+1]<<8)>>(S&7)&(1<<k.b)-1;A=(S-=I.b)>>3;var N=(e[A]|
e[A+1]<<8)>>(S&7)&(1<<I.b)-1;for(++B;--B;){var G=C.s[T],Q=C.n[T],te=I.s[N],oe=I.n[N],se=k.s[_],xe=k.
n[_];A=(S-=se)>>3;var Ne=1<<se,ie=Ne+((e[A]|e[A+1]<<8|e[A+2]<<16|e[A+3]<<24)>>>(S&7)&Ne-1);A=(S-=_n[te])>>
3;var ve=Os[te]+((e[A]|e[A+1]<<8|e[A+2]<<16)>>(S&7)&(1<<_n[te])-1);A=(S-=kn[G])>>3;var He=vs[G]+((e[A]|
e[A+1]<<8|e[A+2]<<16)>>(S&7)&(1<<kn[G])-1);if(A=(S-=Q)>>3,T=C.t[T]+((e[A]|e[A+1]<<8)>>(S&7)&(1<<Q)-1),
A=(S-=oe)>>3,N=I.t[N]+((e[A]|e[A+1]<<8)>>(S&7)&(1<<oe)-1),A=(S-=xe)>>3,_=k.t[_]+((e[A]|e[A+1]<<8)>>(S&
7)&(1<<xe)-1),ie>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=ie-=3;else{var Le=ie-(He!=0);Le?(ie=Le==3?t.o[0]-
1:t.o[Le],Le>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=ie):ie=t.o[0]}for(var g=0;g<He;++g)x[v+g]=x[m+g];
v+=He,m+=He;var ze=v-ie;if(ze<0){var Ke=-ze,Wo=t.e+ze;Ke>ve&&(Ke=ve);for(var g=0;g<Ke;++g)x[v+g]=t.w[Wo+
g];v+=Ke,ve-=Ke,ze=0}for(var g=0;g<ve;++g)x[v+g]=x[ze+g];v+=ve}if(v!=m)for(;m<x.length;)x[v++]=x[m++];else
v=x.length;n?t.y+=v:x=Sn(x,0,v)}else if(n){if(t.y+=p,m)for(var g=0;g<p;++g)x[g]=x[m+g]}else m&&(x=Sn(
x,m));return t.b=f,x}D(2)}},"rzb"),Rr=c(function(e,t){if(e.length==1)return e[0];for(var n=new K(t),
r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}return n},"cct");var Tr=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return c(e,"Decompress"),
e.prototype.push=function(t,n){if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(
r),this.s-=r}var o=t.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new K(0),!0);return}s<5&&
D(5)}else if(s<18){this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=Rr(this.c,s),this.c=[],
this.l=0),typeof(this.s=ms(t))=="number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&D(5),this.c.push(t),this.l=s;return}if(this.l&&(this.c.push(t),t=Rr(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=t[this.s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&D(
5),this.c.push(t),this.l=s;return}else this.z=0;for(;;){var i=Rs(t,this.s);if(i)this.ondata(i,!1),ps(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&D(5);var a=t.subarray(this.s.b);
this.s.b=0,this.c.push(a),this.l+=a.length;return}if(this.s.l){var f=t.subarray(this.s.b);this.s=this.
s.c*4,this.push(f,n);return}}}else n&&D(5)},e})();var Gt={};Jo(Gt,{CONFIG:()=>Se,TYPES:()=>be,chainHash:()=>re,readAnswer:()=>Yn,readBatchHead:()=>We,
readCertificate:()=>je,readChange:()=>pt,readCommand:()=>ce,readEntry:()=>Ce,readGenesis:()=>Pe,readHeader:()=>lt,
readKeyChange:()=>yt,readMembership:()=>Vn,readModeChange:()=>Gn,readProof:()=>Zt,readResult:()=>Vt});function Nt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}c(Nt,"aarray");var ee=c((e,t,n)=>le(e,t,n),
"abytes"),Ge=we;function Re(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}c(Re,"aobject");var Sr=c(
(e,t)=>Object.prototype.hasOwnProperty.call(e,t),"hasOwn");function F(e,t){let n=e;if(Sr(n,t))return e[t];
if(t in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Sr(r,t)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(t)}" is invalid: expected own property`)}}}
c(F,"_getOwnOption");function qe(e,t){if(typeof e!="function")throw new TypeError(`"${t}" is invalid\
: expected function, got ${typeof e}`);return e}c(qe,"afunction");var _r=Z,In=c((...e)=>z(...e),"con\
catBytes"),Ir=c(e=>Oe(e),"hexToBytes"),it=Et,$n=c(e=>gr(e),"randomBytes"),$t=BigInt(0),kr=BigInt(1),
As=c(e=>e?`"${e}" `:"","atitle");function fe(e,t=""){if(typeof e!="boolean")throw new TypeError(As(t)+
"expected boolean, got type="+typeof e);return e}c(fe,"abool");function Ts(e){if(typeof e=="bigint"){
if(!Ae(e))throw new RangeError("positive bigint expected, got "+e)}else Ge(e);return e}c(Ts,"abignum\
ber");function at(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expected \
number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(n+
"expected safe integer, got "+e)}}c(at,"asafenumber");function $r(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?$t:BigInt("0x"+e)}c($r,"hexToNumber");function Ht(e){return $r(Z(e))}c(Ht,"bytesToNumberBE");function Ye(e){
return $r(Z(Te(le(e)).reverse()))}c(Ye,"bytesToNumberLE");function Nn(e,t){if(we(t),t===0)throw new Error(
"zero output length is invalid");e=Ts(e);let n=t*2,r=e.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Oe(r.padStart(n,"0"))}c(Nn,"numberToBytesBE");function Nr(e,t){return Nn(
e,t).reverse()}c(Nr,"numberToBytesLE");function Te(e){return Uint8Array.from(ee(e))}c(Te,"copyBytes");function Ae(e){return typeof e=="bigint"&&$t<=e}c(Ae,"isPosBig");function Hn(e,t,n){return Ae(e)&&Ae(
t)&&Ae(n)&&t<=e&&e<n}c(Hn,"inRange");function Un(e,t,n,r){if(!Hn(t,n,r))throw new RangeError("expect\
ed valid "+e+": "+n+" <= n < "+r+", got "+t)}c(Un,"aInRange");function qn(e){if(e<$t)throw new Error(
"expected non-negative bigint, got "+e);return e===$t?0:e.toString(2).length}c(qn,"bitLen");var Hr=c(e=>(Ge(e,"n"),(kr<<BigInt(e))-kr),"bitMask");function ye(e,t={},n={},r="object"){Re(e,r),Re(t,"fields"),Re(n,"optFields");function o(i,a,f){let u=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,h;if(!f&&a==="function")h=e[i];else try{h=F(e,
i)}catch{throw new TypeError(`${u} is invalid: expected own property`)}if(f&&h===void 0)return;let l=typeof h;
if(l!==a||h===null)throw new TypeError(`${u} is invalid: expected ${a}, got ${l}`)}c(o,"checkField");
let s=c((i,a)=>Object.entries(i).forEach(([f,u])=>o(f,u,a)),"iter");s(t,!1),s(n,!0)}c(ye,"validateOb\
ject");var X=BigInt(0),L=BigInt(1),Me=BigInt(2),Mr=BigInt(3),Mn=BigInt(4),Cr=BigInt(5),Ss=BigInt(7),Pr=BigInt(
8),ks=BigInt(9),_s=BigInt(15),jr=BigInt(16),Is=BigInt("0x10000000000000000");function V(e,t){if(t<=X)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=X?n:t+n}c(V,"mod");function $s(e,t,n){
if(n<=L)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<X)throw new Error("invalid exponent, negati\
ves unsupported");if(t===X)return L;if(t===L)return e;let r=e%n;if(r<X&&(r+=n),t<Is){let a=L;for(;t>
X;)t&L&&(a=a*r%n),r=r*r%n,t>>=L;return a}let o=[];for(;t>X;)o.push(Number(t&_s)),t>>=Mn;let s=new Array(
16);s[0]=L,s[1]=r;for(let a=2;a<16;a++)s[a]=s[a-1]*r%n;let i=s[o[o.length-1]];for(let a=o.length-2;a>=
0;a--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let f=o[a];f!==0&&(i=i*s[f]%n)}return i}c($s,"pow");function ue(e,t,n){
if(n<=L)throw new Error("pow2: expected modulus > 1, got "+n);if(t<X)throw new Error("pow2: expected\
 non-negative exponent, got "+t);let r=e;for(;t-- >X;)r*=r,r%=n;return r}c(ue,"pow2");function Ur(e,t){
if(e===X)throw new Error("invert: expected non-zero number");if(t<=L)throw new Error("invert: expect\
ed modulus > 1, got "+t);let n=V(e,t),r=t,o=X,s=L;for(;n!==X;){let a=r/n,f=r-n*a,u=o-s*a;r=n,n=f,o=s,
s=u}if(r!==L)throw new Error("invert: does not exist");return V(o,t)}c(Ur,"invert");function Cn(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}c(Cn,"as\
sertIsSquare");function Pn(e,t){if((e&L)===X)throw new Error(t+": expected odd modulus, got "+e)}c(Pn,
"aoddModulus");function Fr(e,t){let n=e,r=(n.ORDER+L)/Mn,o=n.pow(t,r);return Cn(n,o,t),o}c(Fr,"sqrt3\
mod4");function Ns(e,t){let n=e,r=(n.ORDER-Cr)/Pr,o=n.mul(t,Me),s=n.pow(o,r),i=n.mul(t,s),a=n.mul(n.
mul(i,Me),s),f=n.mul(i,n.sub(a,n.ONE));return Cn(n,f,t),f}c(Ns,"sqrt5mod8");function Hs(e){let t=Mt(
e),n=Dr(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Ss)/jr;return((a,f)=>{let u=a,h=u.pow(f,
i),l=u.mul(h,r),p=u.mul(h,o),y=u.mul(h,s),w=u.eql(u.sqr(l),f),x=u.eql(u.sqr(p),f);h=u.cmov(h,l,w),l=
u.cmov(y,p,x);let m=u.eql(u.sqr(l),f),O=u.cmov(h,l,m);return Cn(u,O,f),O})}c(Hs,"sqrt9mod16");function Dr(e){
if(e<Mr)throw new Error("sqrt is not defined for small field");Pn(e,"tonelliShanks");let t=e-L,n=0;for(;t%
Me===X;)t/=Me,n++;let r=Me,o=Mt(e);for(;ct(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square \
root: probably non-prime P");if(n===1)return Fr;let s=o.pow(r,t),i=(t+L)/Me;return c(function(f,u){let h=f;
if(h.is0(u))return u;if(ct(h,u)!==1)throw new Error("Cannot find square root");let l=n,p=h.mul(h.ONE,
s),y=h.pow(u,t),w=h.pow(u,i);for(;!h.eql(y,h.ONE);){if(h.is0(y))throw new Error("Cannot find square \
root: probably non-prime P");let x=1,m=h.sqr(y);for(;!h.eql(m,h.ONE);)if(x++,m=h.sqr(m),x===l)throw new Error(
"Cannot find square root");let O=L<<BigInt(l-x-1),R=h.pow(p,O);l=x,p=h.sqr(R),y=h.mul(y,p),w=h.mul(w,
R)}return w},"tonelliSlow")}c(Dr,"tonelliShanks");function Us(e){return Pn(e,"Fp.sqrt"),e%Mn===Mr?Fr:
e%Pr===Cr?Ns:e%jr===ks?Hs(e):Dr(e)}c(Us,"FpSqrt");var Lr=c((e,t)=>(V(e,t)&L)===L,"isNegativeLE"),qs=[
"create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div","addN","subN",
"mulN","sqrN"];function Xe(e){if(Re(e,"field"),typeof e.ORDER!="bigint")throw new TypeError('param "\
ORDER" is invalid: expected bigint, got '+typeof e.ORDER);at(e.BYTES,"BYTES"),at(e.BITS,"BITS");for(let t of qs)
qe(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expected BYTES/BITS > 0");
if(e.ORDER<=L)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);return e}c(Xe,"vali\
dateField");function qt(e,t,n=!1){Xe(e),Nt(t,"nums"),fe(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((a,f,u)=>r.is0(f)?a:(o[u]=a,r.mul(a,f)),r.ONE),i=r.inv(s);return t.reduceRight((a,f,u)=>r.
is0(f)?a:(o[u]=r.mul(a,o[u]),r.mul(a,f)),i),o}c(qt,"FpInvertBatch");function ct(e,t){Xe(e);let n=e;Pn(n.ORDER,"FpLegendre");let r=(n.ORDER-L)/Me,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),a=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!a)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}c(ct,"FpLegendre");function Ms(e,t){if(t!==void 0&&Ge(t),e<=X)throw new Error("invalid n length: expected positive n, g\
ot "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=qn(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}c(Ms,"nLengt\
h");var qr=new WeakMap,Ut=class{static{c(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=X;ONE=L;_lengths;_mod;constructor(t,n={}){
if(t<=L)throw new Error("invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,ye(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=F(n,"B\
ITS"),s=F(n,"sqrt"),i=F(n,"isLE"),a=F(n,"allowedLengths"),f=F(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),a&&(this._lengths=Object.freeze(a.slice())),typeof f=="boolean"&&(this._mod=f);
let{nBitLength:u,nByteLength:h}=Ms(t,r);if(h>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=t,this.BITS=u,this.BYTES=h,Object.freeze(this)}create(t){return V(t,this.
ORDER)}isValid(t){if(typeof t!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof t);return X<=t&&t<this.ORDER}is0(t){return t===X}isValidNot0(t){return!this.is0(t)&&this.
isValid(t)}isOdd(t){return(t&L)===L}neg(t){return V(-t,this.ORDER)}eql(t,n){return t===n}sqr(t){return V(
t*t,this.ORDER)}add(t,n){return V(t+n,this.ORDER)}sub(t,n){return V(t-n,this.ORDER)}mul(t,n){return V(
t*n,this.ORDER)}pow(t,n){return $s(t,n,this.ORDER)}div(t,n){return V(t*Ur(n,this.ORDER),this.ORDER)}sqrN(t){
return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){return t*n}inv(t){return Ur(t,this.ORDER)}sqrt(t){
let n=qr.get(this);return n||qr.set(this,n=Us(this.ORDER)),n(this,t)}toBytes(t){return this.isLE?Nr(
t,this.BYTES):Nn(t,this.BYTES)}fromBytes(t,n=!1){ee(t),fe(n,"skipValidation");let{_lengths:r,BYTES:o,
isLE:s,ORDER:i,_mod:a}=this;if(r){if(t.length<1||!r.includes(t.length)||t.length>o)throw new Error("\
Field.fromBytes: expected "+r+" bytes, got "+t.length);let u=new Uint8Array(o);u.set(t,s?0:u.length-
t.length),t=u}if(t.length!==o)throw new Error("Field.fromBytes: expected "+o+" bytes, got "+t.length);
let f=s?Ye(t):Ht(t);if(a&&(f=V(f,i)),!n&&!this.isValid(f))throw new Error("invalid field element: ou\
tside of range 0..ORDER");return f}invertBatch(t){return qt(this,t,!0)}cmov(t,n,r){return fe(r,"cond\
ition"),r?n:t}};function Mt(e,t={}){return Object.freeze(Ut.prototype),new Ut(e,t)}c(Mt,"Field");var Dn=BigInt(0),ft=BigInt(1),Cs=BigInt(4),jn=16,zr=128,Ps=5,Kr=2**31;function ut(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);qe(t.fromAffine,"\
Point.fromAffine"),qe(t.fromBytes,"Point.fromBytes"),qe(t.fromHex,"Point.fromHex"),Re(t.BASE,"Point.\
BASE"),Re(t.ZERO,"Point.ZERO"),Xe(t.Fp),Xe(t.Fn)}c(ut,"validatePointCons");function Vr(e,t){ut(e),Gr(
t,e);let n=qt(e.Fp,t.map(r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}c(Vr,"normaliz\
eZ");function js(e,t,n=1){if(Ge(e,"windowSize"),e<n||e>t)throw new RangeError("invalid window size, \
expected ["+n+".."+t+"], got W="+e)}c(js,"validateW");function Fs(e,t){let n=e*(4*t+128);if(n>Kr)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Kr/2**20+" MiB")}c(Fs,"val\
idateTableBytes");function Ds(e,t){if(e!==void 0){qe(e,"randomBytes");try{let n=e(t);if(!it(n)||n.length!==
t)return}catch{return}return e}}c(Ds,"probeRandomBytes");function Gr(e,t){Nt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}c(Gr,"validateMSMPoints");function Ls(e,t,n){
if(!Array.isArray(e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?
t.isValid(r):Ae(r)&&r<n))throw new Error("invalid scalar at index "+o)})}c(Ls,"validateMSMScalars");
var Yr=new WeakMap;function Fn(e){return Yr.get(e)||1}c(Fn,"getWindowSize");function zs(e,t){let n=e.
double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}c(zs,"oddMultiples");function Ks(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>Dn;){let i=0;e&ft&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=ft}return s}c(Ks,"wnafDigits");function Zs(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(
t),a=[];for(let f=0;f<n;f++){let u=Number(e&s);e>>=i,u>o&&(u-=r,e+=ft),a.push(u)}if(e!==Dn)throw new Error(
"invalid wnaf");return a}c(Zs,"signedWindowDigits");function Vs(e,t,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let a=n[i][s];if(a){let f=t[i][Math.abs(a)-1>>1];o=o.add(a<0?f.negate():f)}}}return o}c(Vs,"wnafWalk");
var Ct=class{static{c(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
ut(t),this.randomBytes=Ds(n,jn),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],a=t;for(let f=0;f<o;f++){let u=a;for(let h=0;h<s;h++)i.push(u),
u=u.add(a);a=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),a=Zs(n,r,o),f=this.ZERO,u=this.BASE;for(let h=0;h<o;h++){let l=a[h],p=h*i,y=Math.
abs(l)-1,w=s[p];for(let m=1;m<i;m++)w=m===y?s[p+m]:w;let x=w.negate();l===0?u=u.add(s[p]):f=f.add(l<
0?x:w)}return{p:f,f:u}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(a=>a.
W===t&&a.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!Hn(n,ft,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=Fn(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+zr,s=this.randomBytes(jn);if(!it(s)||s.length!==jn)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Ht(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=Ps,s=1<<o,i=Hr(o),a=new Array(s);a[0]=this.ZERO;for(let h=1;h<s;h++)a[h]=a[h-1].add(t);let f=Math.
ceil(r/o),u=this.ZERO;for(let h=f-1;h>=0;h--){if(h!==f-1)for(let y=0;y<o;y++)u=u.double();let l=Number(
n>>BigInt(h*o)&i),p=a[0];for(let y=1;y<s;y++)p=y===l?a[y]:p;u=u.add(p)}return{p:u,f:u}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===ft?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!Ae(n))throw new Error("invalid scalar");let o=Fn(t);if(o===1||n>=this.Point.Fn.ORDER)return Gs(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),js(n,this.bits);let r=Math.ceil((this.bits+zr)/n)+1;Fs(r*2**(n-1),this.Point.Fp.
BYTES),Yr.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return Fn(t)!==1}};function Gs(e,t,n,r=!1){
if(ut(e),Gr(t,e),fe(r,"allowOversized"),Ls(n,e.Fn,r?e.Fn.ORDER**Cs:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>zs(i,4)),s=n.map(i=>Ks(i,4));return Vs(
e.ZERO,o,s)}c(Gs,"mulAddUnsafe");function Zr(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return Xe(t),t}else return Mt(e,{isLE:n})}c(Zr,"createField");function Xr(e,t,n={},r){if(e!=="\
weierstrass"&&e!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=e==="edwards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);
ye(n);let o=e==="weierstrass"?"b":"d",s={};for(let f of["p","n","h","Gx","Gy","a",o]){let u=F(t,f);u!==
void 0&&(s[f]=u)}for(let f of["p","n","h"]){let u=s[f];if(!(Ae(u)&&u!==Dn))throw new Error(`CURVE.${f}\
 must be positive bigint`)}let i=Zr(s.p,F(n,"Fp"),r),a=Zr(s.n,F(n,"Fn"),r);for(let f of["Gx","Gy","a",
o])if(!i.isValid(s[f]))throw new Error(`CURVE.${f} must be valid field element of CURVE.Fp`);return t=
Object.freeze({...t,...s}),{CURVE:t,Fp:i,Fn:a}}c(Xr,"createCurveFields");function Wr(e,t){return c(function(r){
let o=e(r);return{secretKey:o,publicKey:t(o)}},"keygen")}c(Wr,"createKeygen");var Pt=BigInt(0),ht=BigInt(1),jt=BigInt(2),Ys=BigInt(4),Jr=BigInt(8);function Xs(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),a=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,a)}c(Xs,"i\
sEdValidXY");function Qr(e,t={}){ye(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=Xr("edwards",e,n,
F(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:a}=i;if(ct(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(ct(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");ye(n,{},{uvRatio:"function",randomBytes:"\
function"});let f=F(n,"randomBytes")??$n,u=F(n,"uvRatio"),h=jt<<BigInt(o.BYTES*8)-ht;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=h>>ht)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(B){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(B)}c(l,"isOdd");let p=u===void 0?(B,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(B,E))}}catch{return{isValid:!1,value:Pt}}}:u;if(!Xs(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?B=>o.neg(B):o.eql(i.a,o.ONE)?B=>B:B=>o.
mul(i.a,B);function w(B,E,b=!1){let g=b?ht:Pt;return Un("coordinate "+B,E,g,o.ORDER),E}c(w,"acoord");
function x(B){if(!(B instanceof m))throw new Error("EdwardsPoint expected")}c(x,"aedpoint");class m{static{
c(this,"Point")}static BASE=new m(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new m(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,b,g,$){this.X=w("x",E),this.Y=w("y",b),this.
Z=w("z",g,!0),this.T=w("t",$),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
m)throw new Error("extended point not allowed");let{x:b,y:g}=E||{};return w("x",b),w("y",g),new m(b,
g,o.ONE,o.mul(b,g))}static fromBytes(E,b=!1){let g=o.BYTES,{a:$,d:U}=i;E=Te(ee(E,g,"point")),fe(b,"z\
ip215");let M=Te(E),I=E[g-1];M[g-1]=I&-129;let k=Ye(M),C=b?h:o.ORDER;Un("point.y",k,Pt,C);let q=o.sqr(
k),S=o.sub(q,o.ONE),A=o.sub(o.mulN(U,q),$),{isValid:v,value:T}=p(S,A);if(!v)throw new RangeError("ba\
d point: invalid y coordinate");let _=l(T),N=(I&128)!==0;if(!b&&o.is0(T)&&N)throw new RangeError("ba\
d point: x=0 and x_0=1");return N!==_&&(T=o.neg(T)),m.fromAffine({x:T,y:b?o.create(k):k})}static fromHex(E,b=!1){
return m.fromBytes(Ir(E),b)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,b=!0){
return fe(b,"isLazy"),R.setWindowSize(this,E),b||this.multiply(jt),this}assertValidity(){let E=this,
{a:b,d:g}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:$,Y:U,Z:M,T:I}=E,k=o.sqr($),C=o.
sqr(U),q=o.sqr(M),S=o.sqr(q),A=o.mul(k,b),v=o.mul(o.add(A,C),q),T=o.add(S,o.mul(g,o.mul(k,C)));if(!o.
eql(v,T))throw new RangeError("bad point: equation left != right (1)");let _=o.mul($,U),N=o.mul(M,I);
if(!o.eql(_,N))throw new RangeError("bad point: equation left != right (2)")}equals(E){x(E);let{X:b,
Y:g,Z:$}=this,{X:U,Y:M,Z:I}=E,k=o.mul(b,I),C=o.mul(U,$),q=o.mul(g,I),S=o.mul(M,$);return o.eql(k,C)&&
o.eql(q,S)}is0(){return this.equals(m.ZERO)}negate(){return new m(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:b,Z:g}=this,$=o.sqr(E),U=o.sqr(b),M=o.mul(o.sqr(g),jt),I=y($),k=o.addN(E,
b),C=o.sub(o.subN(o.sqr(k),$),U),q=o.addN(I,U),S=o.subN(q,M),A=o.subN(I,U),v=o.mul(C,S),T=o.mul(q,A),
_=o.mul(C,A),N=o.mul(S,q);return new m(v,T,N,_)}add(E){x(E);let{d:b}=i,{X:g,Y:$,Z:U,T:M}=this,{X:I,Y:k,
Z:C,T:q}=E,S=o.mul(g,I),A=o.mul($,k),v=o.mul(o.mulN(M,b),q),T=o.mul(U,C),_=o.sub(o.subN(o.mulN(o.addN(
g,$),o.addN(I,k)),S),A),N=o.subN(T,v),G=o.addN(T,v),Q=o.sub(A,y(S)),te=o.mul(_,N),oe=o.mul(G,Q),se=o.
mul(_,Q),xe=o.mul(N,G);return new m(te,oe,xe,se)}subtract(E){return x(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:b,f:g}=R.
mulSecret(this,E,a,O);return O([b,g])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Pt?m.ZERO:this.is0()||E===ht?this:R.mulUnsafe(
this,E,O)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return R.mulUnsafe(this,i.
n).is0()}toAffine(E){let b=this,g=E;if(g!=null&&typeof g!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof g);let{X:$,Y:U,Z:M}=b,I=b.is0();g==null&&(g=I?o.create(Jr):o.inv(
M));let k=o.mul($,g),C=o.mul(U,g),q=o.mul(M,g);if(I)return{x:o.ZERO,y:o.ONE};if(!o.eql(q,o.ONE))throw new Error(
"invZ was invalid");return{x:k,y:C}}clearCofactor(){return a===ht?this:a===jt?this.double():a===Ys?this.
double().double():a===Jr?this.double().double().double():this.multiplyUnsafe(a)}toBytes(){let{x:E,y:b}=this.
toAffine(),g=o.toBytes(b);return g[g.length-1]|=l(E)?128:0,g}toHex(){return _r(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let O=c(B=>Vr(m,B),"normalize"),R=new Ct(m,f);return R.
bits>=6&&m.BASE.precompute(6),Object.freeze(m.prototype),Object.freeze(m),m}c(Qr,"edwards");function eo(e,t,n={}){if(ut(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;ye(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=F(o,"prehash"),{BASE:i,Fp:a,Fn:f}=e;if(!f.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let u=r.outputLen,h=2*a.BYTES;if(u!==void 0&&(at(u,"hash.outputLen"),u!==h))throw new Error(
`hash.outputLen must be ${h}, got ${u}`);let l=F(o,"randomBytes")??$n,p=F(o,"toMontgomery"),y=F(o,"t\
oMontgomerySecret"),w=F(o,"adjustScalarBytes"),x=w===void 0?v=>v:w,m=F(o,"domain"),O=m===void 0?(v,T,_)=>{
if(fe(_,"phflag"),T.length||_)throw new Error("Contexts/pre-hash are not supported");return v}:m;function R(v){
return f.create(Ye(v))}c(R,"modN_LE");function B(v){let T=k.secretKey;ee(v,k.secretKey,"secretKey");
let _=ee(r(v),2*T,"hashedSecretKey"),N=x(_.slice(0,T)),G=_.slice(T,2*T),Q=R(N);return{head:N,prefix:G,
scalar:Q}}c(B,"getPrivateScalar");function E(v){let{head:T,prefix:_,scalar:N}=B(v),G=i.multiply(N),Q=G.
toBytes();return{head:T,prefix:_,scalar:N,point:G,pointBytes:Q}}c(E,"getExtendedPublicKey");function b(v){
return E(v).pointBytes}c(b,"getPublicKey");function g(v=Uint8Array.of(),...T){let _=In(...T);return R(
r(O(_,ee(v,void 0,"context"),!!s)))}c(g,"hashDomainToScalar");function $(v,T,_={}){ye(_,{},{},"optio\
ns"),v=Te(ee(v,void 0,"message"));let N=F(_,"context");N!==void 0&&(N=Te(ee(N,void 0,"context"))),s&&
(v=s(v));let{prefix:G,scalar:Q,pointBytes:te}=E(T),oe=g(N,G,v),se=i.multiply(oe).toBytes(),xe=g(N,se,
te,v),Ne=f.create(oe+xe*Q);if(!f.isValid(Ne))throw new Error("sign failed: invalid s");let ie=In(se,
f.toBytes(Ne));return ee(ie,k.signature,"result")}c($,"sign");let U={zip215:F(o,"zip215")};function M(v,T,_,N=U){
ye(N);let G=F(N,"context"),Q=F(N,"zip215"),te=Q===void 0?!!U.zip215:Q,oe=k.signature;v=Te(ee(v,oe,"s\
ignature")),T=ee(T,void 0,"message"),_=Te(ee(_,k.publicKey,"publicKey")),te!==void 0&&fe(te,"zip215"),
O(Uint8Array.of(),G===void 0?Uint8Array.of():ee(G,void 0,"context"),!!s),s&&(T=s(T));let se=oe/2,xe=v.
subarray(0,se),Ne=Ye(v.subarray(se,oe)),ie,ve,He;try{ie=e.fromBytes(_,te),ve=e.fromBytes(xe,te),He=i.
multiplyUnsafe(Ne)}catch{return!1}if(!te&&ie.isSmallOrder())return!1;let Le=g(G,xe,_,T);return ve.add(
ie.multiplyUnsafe(Le)).subtract(He).clearCofactor().is0()}c(M,"verify");let I=a.BYTES,k={secretKey:I,
publicKey:I,signature:2*I,seed:I};function C(v){return v=v===void 0?l(k.seed):v,ee(v,k.seed,"seed")}
c(C,"randomSecretKey");function q(v){return it(v)&&v.length===k.secretKey}c(q,"isValidSecretKey");function S(v,T){
T!==void 0&&fe(T,"zip215");try{return!!e.fromBytes(v,T===void 0?U.zip215:T)}catch{return!1}}c(S,"isV\
alidPublicKey");let A={getExtendedPublicKey:E,randomSecretKey:C,isValidSecretKey:q,isValidPublicKey:S,
toMontgomery(v){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(e.fromBytes(v))},toMontgomerySecret(v){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(v)}};return Object.freeze(k),Object.freeze(A),Object.freeze(
{keygen:Wr(C,b),getPublicKey:b,sign:$,verify:M,utils:A,Point:e,lengths:k})}c(eo,"eddsa");var Ln=BigInt(1),to=BigInt(2);var Ws=BigInt(5),Js=BigInt(8),zn=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Qs={p:zn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Js,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function ei(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=zn,a=e*e%
s*e%s,f=ue(a,to,s)*a%s,u=ue(f,Ln,s)*e%s,h=ue(u,Ws,s)*u%s,l=ue(h,t,s)*h%s,p=ue(l,n,s)*l%s,y=ue(p,r,s)*
p%s,w=ue(y,o,s)*y%s,x=ue(w,o,s)*y%s,m=ue(x,t,s)*h%s;return{pow_p_5_8:ue(m,to,s)*e%s,b2:a}}c(ei,"ed25\
519_pow_2_252_3");function oo(e){return e[0]&=248,e[31]&=127,e[31]|=64,e}c(oo,"adjustScalarBytes");var no=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function ti(e,t){let n=zn,
r=V(t*t*t,n),o=V(r*r*t,n),s=ei(e*o).pow_p_5_8,i=V(e*r*s,n),a=V(t*i*i,n),f=i,u=V(i*no,n),h=a===e,l=a===
V(-e,n),p=a===V(-e*no,n);return h&&(i=f),(l||p)&&(i=u),Lr(i,n)&&(i=V(-i,n)),{isValid:h||l,value:i}}c(
ti,"uvRatio");var Kn=Qr(Qs,{uvRatio:ti}),ro=Kn.Fp;function ni(e){let{y:t}=e;return ro.toBytes(ro.div(
Ln+t,Ln-t))}c(ni,"toMontgomery");function ri(e){let t=Kn.Fp.BYTES;return le(e,t),oo(An(e.subarray(0,
t))).slice(0,t)}c(ri,"toMontgomerySecret");function oi(e){return eo(Kn,An,Object.assign({adjustScalarBytes:oo,toMontgomery:ni,toMontgomerySecret:ri,
zip215:!0},e))}c(oi,"ed");var dt=oi({});var Ft=globalThis.process?.versions?.node?await import("node:crypto"):void 0,so=c(e=>Ft?.randomBytes(
e)??crypto.getRandomValues(new Uint8Array(e)),"randomBytes");function Dt(e,t,n){if(Ft){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=Ft.createPublicKey({key:o,
format:"jwk"});if(Ft.verify(null,t,s,n))return!0}catch{}}return dt.verify(n,t,j(e,32),{zip215:!0})}c(
Dt,"goodSignature");function he(e){let t=!1;try{t=!dt.Point.fromHex(e,!1).isSmallOrder()}catch{}d(t,
`${e} is no public key, or a weak one`)}c(he,"checkKey");var W=c(e=>P("",e).slice(0,16),"keyID"),Lt="\
0".repeat(16),ne=1,zt=2,io=3,ao=7,co=9,fo=10,uo=11,Kt=15;function ho(e,t,n){return z(Y("juno1"),ae(e,
1),j(t),n)}c(ho,"toBeSigned");function de(e,t,n,r,o,s){let i=Dt(e,ho(t,n,r),o);d(i,`the signature of\
 ${s} is not one of key ${W(e)}`)}c(de,"checkSignature");function si(e){let t=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.
exec(e);d(t,"this is no key file");let n=j(t[2]),r=Z(dt.getPublicKey(n));return d(r===t[1],"the publ\
ic key in the file is not that of the secret"),{secret:n,id:W(r)}}c(si,"readKey");function lo(e,t,n,r){
return dt.sign(ho(t,n,r),e.secret)}c(lo,"sign");var be=["","term-start","command","batch","config","key","mode","noop"],Se=4;function lt(e){let[t,n,
r]=[e.u64(),e.u64(St),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}c(lt,
"readHeader");function Ce(e){let[t,n,r]=[e.u64(),e.u64(),e.u64(St)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(
524288)];return d(t,"entry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:P("",s)}}c(Ce,"re\
adEntry");function re(e,t,n){let r=z(ae(t,8),ae(n.term,8),ae(n.time,8),ae(n.type,1));return P("juno1\
/entry",e,r,n.payloadHash)}c(re,"chainHash");function Vn(e){let t=e.at;e.byte(1);let n=e.u32(),r=c(O=>({
node:O.u32(),address:O.line(),key:O.hex(32)}),"member"),[o,s]=[e.list(100,r),e.list(1e3,r)],i=e.list(
100,O=>({name:O.name(),key:O.hex(32)})),[a,f]=[Number(e.uvarint(100n)),e.u32()];d(e.uvarint(),"no ch\
eckpoints");let u=[...o,...s,...i].map(O=>O.key),h=new Map(u.map(O=>[W(O),O])),l=new Map(o.map(O=>[O.
node,O.key])),p=[...o,...s].map(O=>O.node);for(let O of[o,s]){let R=O.every((B,E)=>E===0||O[E-1].node<
B.node);d(R,"nodes that are not in order")}d(kt(i.map(O=>O.name)),"administrators that are not in or\
der"),d(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),d(h.size===u.length&&!h.
has(Lt),"a key that is there twice"),d(a<=i.length,"more approvals wanted than there are administrat\
ors"),d(l.has(f),"a first leader who does not vote");let y=new Map(i.map(O=>[W(O.key),O.key])),w=Math.
floor((o.length-1)/3),x=Math.ceil((o.length+w+1)/2),m=P("juno1/config",e.since(t));return{epoch:n,voters:l,
admins:y,keys:h,threshold:a,faulty:w,quorum:x,hash:m}}c(Vn,"readMembership");function Pe(e){let t=e.
byte(1,2);e.u64(St),e.bytes(32);let n=e.byte(0,1)===1,r=Vn(e),o=c(a=>({name:a.name(),role:a.byte(1,2),
key:a.hex(32)}),"client"),s=e.list(1e4,o);t===2&&e.byte(1,2),d(r.epoch===0,"a genesis of a later epo\
ch"),d(new Set(s.map(a=>a.name)).size===s.length,"a client twice");let i=new Set(s.map(a=>W(a.key)));
d(i.size===s.length&&!i.has(Lt),"a client's key that is there twice");for(let a of[...r.keys.values(),
...s.map(f=>f.key)])he(a);return{ledger:P("juno1/genesis",e.data),open:n,membership:r,clients:s}}c(Pe,
"readGenesis");function ii(e){let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),e.u32(),e.byte(0,1,2,3)];o&1&&
e.position();let s=o&2?e.position():void 0;e.position(),d(r,"a vote of node 0");let i=e.since(t);return{
term:n,node:r,prepared:s,body:i,key:e.hex(8),signature:e.bytes(64)}}c(ii,"readVote");function je(e){
let t=Zt(e);return d(t.before&&t.first,"a certificate that does not stand alone"),{...t,before:t.before,
first:t.first}}c(je,"readCertificate");function Zt(e){e.byte(1),e.byte(2);let t=e.byte(0,1),[n,r,o]=[
e.u64(),e.position(),e.list(100,ii)];if(!t)return{term:n,at:r,votes:o,headers:[]};let[s,i]=[e.hex(32),
lt(e)];return{term:n,at:r,votes:o,before:s,first:i,headers:[i,...e.list(65536,lt)]}}c(Zt,"readProof");
function Zn(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));return d(kt(n.map(r=>r.
id)),"approvals that are not in order"),n}c(Zn,"readApprovals");function pt(e){e.byte(1);let[t,n]=[e.
hex(32),Vn(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:Zn(e),approvals:Zn(e)}}c(pt,"r\
eadChange");function Gn(e){let t=e.byte(1,2)===2,[n,r]=[(t?e.byte(3):e.byte(0,1))===1,e.uvarint()];return e.
text(1024),{upgrade:t,halted:n,nonce:r,body:e.since(0),approvals:Zn(e,100)}}c(Gn,"readModeChange");function ce(e){
e.byte(1);let[t,n,r,o]=[e.byte(0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(
65536)],a=t===2?e.uvarint():0n,f=t===2?e.list(63,w=>w.hex(8)):[];d(t!==2||a||f.length,"a long form w\
ithout a reason"),d(kt(f)&&!f.includes(n),"cosigners that are not in order"),d(r,"request 0");let u=e.
since(0),h=t===1?new Uint8Array:e.bytes(64),l=f.map(()=>e.bytes(64)),p=z(u,...l);return{kind:ne,...{
form:t,key:n,request:r,expires:o,language:s,text:i,gas:a,cosigners:f},cosigned:u,cosignatures:l,body:p,
signature:h}}c(ce,"readCommand");function We(e){e.byte(1);let[t,n,r]=[e.hex(8),e.uvarint(),e.uvarint(
4095n)];d(r&&n&&n+r<=Be,"a batch without commands or numbers");let[o,s]=[e.hex(32),e.since(0)];return{
kind:zt,key:t,first:n,count:r,root:o,body:s,signature:e.bytes(64)}}c(We,"readBatchHead");function yt(e){
e.byte(1);let[t,n,r]=[e.byte(1,2,3),e.hex(8),e.uvarint()],[o,s,i,a]=[e.name(),e.byte(1,2),e.hex(32),
e.hex(8)],f=e.since(0),u=e.bytes(64);d(r,"request 0"),d(/[^0]/.test(i)===(t!==3),"with or without a \
new key"),d(u.some(Boolean)===(t!==3),"with or without a proof of possession"),d(a!==Lt==(t!==1),"wi\
th or without a key that ends");let h=e.since(0);return{kind:fo,key:n,request:r,...{action:t,client:o,
role:s,fresh:i,ends:a,unsigned:f,possessed:u},body:h,signature:e.bytes(64)}}c(yt,"readKeyChange");function Vt(e){
let t=e.at,[n,r,o,s]=[e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(d(e.uvarint(),"a pro\
gram that cost nothing"),e.text(128),e.bytes(32));let i=P("juno1/result",e.since(t)),a=e.text(65536);
return d((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),{code:o,value:s,message:a,
hash:i}}c(Vt,"readResult");function Yn(e){e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],
s=e.position();d(t&&r&&s.index,"an answer of nobody or to nothing");let i=e.since(0),a=Vt(e),f={node:t,
client:n,request:r,command:o,at:s,result:a},u=z(i,j(a.hash));return{...f,body:u,key:e.hex(8),signature:e.
bytes(64)}}c(Yn,"readAnswer");var Yt="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",Je=c(e=>Number(
e>>32n),"epochOf");function gt(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=Je(r.term)+(r.type===Se?1:
0);d(Je(t.term)===o,"an entry of another epoch"),d(t.term>=r.term&&t.time>=r.time,"a term or a time \
that goes back")})}c(gt,"checkOrder");function po(e,t,n){let r=[];for(let i of n.headers){let a=n.at.
index+BigInt(r.length);if(a>>64n)break;r.push(re(r.at(-1)??n.before,a,i))}d(n.at.index&&r[0]===n.at.
hash,"a certificate of another entry than it brings"),gt(n.headers);let o=n.first.type===Se&&Je(n.first.
term)===Je(n.term);d(n.first.term===n.term||o,"a certificate of another term than its entry"),d(Je(n.
term)===t.epoch,`a certificate not of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[a,f]=[`n\
ode${i.node}`,t.voters.get(i.node)],u=f&&!s.includes(i.node)&&i.term===n.term;d(u,`a vote of ${a} th\
at does not count`),s.push(i.node);let h=i.prepared&&r[Number(i.prepared.index-n.at.index)]===i.prepared.
hash;d(h,`a vote of ${a} for something else`),d(i.key===W(f),`a vote under a key that is not that of\
 ${a}`),de(f,io,e,i.body,i.signature,a)}return d(s.length>=t.quorum,`${s.length} votes, ${t.quorum} \
are a quorum`),s}c(po,"checkCertificate");function Xt(e){return{members:e.membership,begin:{index:0n,
hash:e.ledger},time:0n}}c(Xt,"firstEpoch");function Wt(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,a={index:r.index,hash:re(o,r.index,r)};d(r.type===Se&&pe(a,s.at),"an epoch that ends wit\
h another entry");let f=r.index>t.begin.index&&r.time>=t.time;d(f,"an epoch that ends too early"),d(
r.index>1n||o===e,"a first entry that does not follow the genesis"),po(e,i,s);let u=H(r.payload,pt);
return Xn(e,i,u),{members:u.next,begin:a,time:r.time}}c(Wt,"nextEpoch");function Xn(e,t,n){let{next:r,
approvals:o,possessed:s,body:i}=n;d(n.previous===t.hash,"a change of other members"),d(r.epoch===t.epoch+
1,"an epoch that is not the next one"),Wn(e,t,co,i,o);let a=[...r.keys.keys()].filter(f=>!t.keys.has(
f));d(a.length===s.length,"not one proof of possession for each new key");for(let{id:f,signature:u}of s){
let h=r.keys.get(f);d(h&&a.includes(f),"a proof of possession of a key that is not new"),he(h),de(h,
Kt,e,i,u,"a proof of possession")}}c(Xn,"checkChange");function Wn(e,t,n,r,o){let s=t.threshold>0&&o.
length>=t.threshold;d(s,"a change that too few approved");for(let{id:i,signature:a}of o){let f=t.admins.
get(i);d(f,`an approval by ${i}, who is no administrator`),de(f,n,e,r,a,"an approval")}}c(Wn,"checkA\
pprovals");function Jt(e,t,n){let r=Qt(t,n.term,n.at),o=po(e,r.members,n),s=t[r.members.epoch+1],i=!s||
n.first.type!==Se||pe(n.at,s.begin);return d(i,"an epoch with two ends"),d(n.first.time>=r.time,"an \
entry older than its epoch"),{members:r.members,voted:o}}c(Jt,"checkFinal");function Qt(e,t,n){let r=Je(
t),[o,s]=[e[r],e[r+1]];d(o,`epoch ${r}, whose members are not proven`),d(n.index>o.begin.index,`an e\
ntry of epoch ${r} before it began`);let i=!s||n.index<s.begin.index||pe(n,s.begin);return d(i,`an e\
ntry of epoch ${r} after it ended`),o}c(Qt,"inForce");function en(e,t,n,r){let[o,s]=[e,0];for(;n>1n;t/=
2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];d(i!==void 0,"a path that is too short"),o=t%2n===
0n?P("",o,i):P("",i,o)}return d(s===r.length,"a path that is too long"),o}c(en,"merkleRoot");function ai(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
d(n,"this is no export");let r=ui(fi(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),d(
pe(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",Yt];return t||i.push("not proven: that this is the \
ledger you mean; compare its hash"),i}c(ai,"verifyExport");var ci=1<<29;function fi(e){let t=[],n=0,
r=new Tr(o=>{n+=o.length,d(n<=ci,"more than 512 MiB of contents, which juno verify can check"),t.push(
o)});try{return r.push(e,!0),z(...t)}catch(o){throw o instanceof J?o:new J(`this export is damaged: ${o}`)}}
c(fi,"unpack");var[tn,Jn,Qn,er,yo]=[1,4,5,6,7];function ui(e,t,n){let r=new Ze(e),o=t?[tn,yo,Jn,er]:
[tn,Jn,Qn,er],s,i=-1;for(;;){let a=r.at,f=r.byte(1,2,3,4,5,6,7);d(f!==2&&f!==3,"it begins with a sta\
te: only whole ledgers are checked here");let u=new Ze(r.bytes(r.u32()));r.bytes(4);let h=o.indexOf(
t&&f===Qn?Jn:f),l=h>i||h===i&&f!==tn;if(d(u.data.length&&l,`a frame of type ${f} in the wrong place`),
i=h,f===tn){let p=H(u.data,Pe);d((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new tr(p);
continue}if(d(s,"an export without a genesis"),f===er){let[p,y,w]=[u.u64(),u.u64(),u.hex(32)],x=!p&&
y===s.tip.index&&u.at===u.data.length;return d(x&&w===P("",e.subarray(0,a)),"an export that was chan\
ged"),d(r.at===e.length,"something behind the end"),s}if(f===yo)s.end(H(u.data,hi));else if(f===Qn)s.
record(u,t);else for(;u.at<u.data.length;)s.append(Ce(u))}}c(ui,"readFrames");function hi(e){let[t,n]=[
e.hex(32),Ce(e)];return{before:t,entry:n,certificate:je(e)}}c(hi,"readEnd");var di=2,go=4096n,tr=class{static{
c(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};batch;constructor(t){this.ledger=t.ledger,this.epochs=[Xt(t)],this.tip=this.proven=
{index:0n,hash:t.ledger},this.hashes=[t.ledger],this.members=t.membership;for(let{name:n,role:r,key:o}of t.
clients)this.keys.set(W(o),{client:n,role:r,key:o})}end(t){let n=Number(t.certificate.term>>32n),r=this.
epochs[n+1];if(!r){this.epochs.push(Wt(this.ledger,this.epochs.at(-1),t));return}let{index:o}=t.entry,
s={index:o,hash:re(t.before,o,t.entry)};d(pe(r.begin,s),`epoch ${n} with two ends`)}record(t,n){let[
r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(d(!n||o<=this.tip.index,"a record befo\
re its entry"),r===32){let i=H(s,Zt);d(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,a]=H(s,l=>(l.byte(1),[l.sized(524288),je(l)])),
{first:f,before:u}=a,h=f.type===Se&&f.payloadHash===P("",i);d(h&&a.at.index===o,"a record that speak\
s of another entry"),this.end({before:u,certificate:a,entry:{index:o,payload:i,...f}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);d(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let a=n.before??this.hashes[i-1],f=n.first??this.headers[i],u=this.headers.slice(i,
Number(o)+1),h=n.first?n.headers:u;Jt(this.ledger,this.epochs,{...n,before:a,first:f,headers:h}),n.at.
index>this.proven.index&&(this.proven=n.at)}if(t)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];d((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(t){d(t.index===this.
tip.index+1n,`entry ${t.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&gt([n,t]),
this.judge(t);let{payload:r,...o}=t;this.headers.push(o),this.tip={index:t.index,hash:re(this.tip.hash,
t.index,t)},this.hashes.push(this.tip.hash)}judge(t){let n=be[t.type];if(n==="command")return this.command(
t);if(d(!this.batch,"a batch that is not complete"),n==="batch"){let r=H(t.payload,We);d(!this.mode.
halted,"a batch while the ledger is halted"),this.check(this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n===
"key")this.changeKey(t);else if(n==="config"){let r=H(t.payload,pt);Xn(this.ledger,this.members,r),this.
members=r.next}else if(n==="mode"){let r=H(t.payload,Gn);d(r.nonce>this.mode.nonce,"a halt or resume\
 that was there before");let o=this.members;if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].
map(i=>[W(i),i]));o={...o,admins:s,threshold:s.size}}Wn(this.ledger,o,uo,r.body,r.approvals),this.mode=
r}else d(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=H(t.payload,
ce);d(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(d(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),d(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);d(i,"a command that is not the next one \
of its batch"),s.push(P("\0",t.payload)),!(s.length<o.count)&&(d(li(s)===o.root,"a batch of other co\
mmands than were signed"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return d(r&&n.index<=
(r.until??n.index),`entry ${n.index} by key ${t}`),r}check(t,n){de(t.key,n.kind,this.ledger,n.body,n.
signature,t.client)}use(t,n){let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%go),s=r.highest-
n<go&&r.used[o]!==n;d(n>r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&
(r.highest=n),this.requests.set(t,r),this.signed++}changeKey(t){let n=H(t.payload,yt),r=this.signer(
n.key,t);this.check(r,n);let o=this.keys.get(n.ends),s=c(f=>f?.client===n.client&&f.until===void 0,"\
valid"),i=r.role===di;if(n.action===1)d(i&&![...this.keys.values()].some(s),"a client that cannot be\
 registered");else{d(o&&s(o),"a key that has ended, or is of somebody else");let f=n.action===2?r===
o&&r.role===n.role:r.client===n.client;d(f||i&&n.action===3,"a key that somebody else changed"),o.until=
t.index}if(this.use(r.client,n.request),n.action===3)return;let a=W(n.fresh);he(n.fresh),d(!this.keys.
has(a),"a new key that is not new"),de(n.fresh,Kt,this.ledger,n.unsigned,n.possessed,"a new key"),this.
keys.set(a,{client:n.client,role:n.role,key:n.fresh})}};function li(e){for(;e.length>1;){let t=[];for(let n=0;n<
e.length;n+=2){let[r,o]=[e[n],e[n+1]];t.push(o===void 0?r:P("",r,o))}e=t}return e[0]}c(li,"rootOf");var xo="##CODE",pi=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
yi=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|Group)([ \t\r\n"{]|$)/,gi=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function nn(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(xo);if(yi.test(t)&&(!n||mo(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&mo(t,!0))return 2;if(pi.test(t))return 0;let r=[...t.matchAll(gi)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}c(nn,"languageOf");function mo(e,t){let[n,r,o]=[0,!1,!1];
for(let s=0;s<e.length;s++){let i=e[s];if(o)o=i!==`
`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(xo,s))return!1}}return!r&&n===0}c(mo,"marksAr\
eText");var mi=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]/,wo=c(e=>mi.test(
e)&&nn(e)===3,"isIdempotent");var ge=class extends Error{static{c(this,"Problem")}status=0;details={}},me=class extends ge{static{
c(this,"Unavailable")}},ke=class extends ge{static{c(this,"NumberUsed")}status=409},_e=class extends ge{static{
c(this,"NumberTooOld")}status=409},Qe=class extends Error{constructor(n,r,o){let s=o?`repeat the cal\
l with the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command \
may be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
c(this,"Unknown")}},on=c(e=>new Promise(t=>setTimeout(t,e)),"pause"),bo=c(e=>btoa(Array.from(e,t=>String.
fromCharCode(t)).join("")),"toBase64"),sn=c(e=>Uint8Array.from(atob(e),t=>t.charCodeAt(0)),"fromBase\
64"),xi=6e4,rn=class{constructor(t,n){this.url=t;this.token=n}url;token;static{c(this,"Gateway")}async open(t,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+t,{headers:o,...n});if(s.ok)return s;throw bi(s.status,
await s.text())}async ask(t,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{},i=AbortSignal.
timeout(xi);return(await this.open(t,{...s,signal:i},o)).json()}async query(t,n){let r=n.map(o=>typeof o==
"bigint"?wi(o):o);return(await this.ask("/v1/query",{sql:t,args:r})).rows}},wi=c(e=>({type:BigInt.asIntN(
64,e)===e?"integer":"amount",value:String(e)}),"bigArgument");function bi(e,t){let n=[408,429].includes(
e)||e>=500?me:ge,r=new n(`${e}: ${t}`);r.status=e;try{r.details={...JSON.parse(t)}}catch{}return r}c(
bi,"problemOf");function Ei(e,t,n){return{account:e,side:"debit",amount:t,currency:n}}c(Ei,"debit");function vi(e,t,n){
return{account:e,side:"credit",amount:t,currency:n}}c(vi,"credit");function Eo(e){let t=e.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...e,tags:e.tags??{},postings:t}}c(Eo,"postedEntry");var vo=4,Oi=100,Bi=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Ri(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?Tn(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}c(Ri,"decode");function Ai(e){d(e.length<=Oi,"a number of mor\
e than 100 characters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);d(t,`${e}, which no receipt has`);
let[,n="",r="",o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,a=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return d(a>=0n&&a<=Be,`${e} is not an integer from\
 0 to 2^64-1`),a}c(Ai,"exactInteger");function Oo(e){let t=Ri(e);JSON.parse(t);let n=t.matchAll(Bi),
r=c(()=>n.next().value[0],"next");function o(s,i){if(s[0]==='"'){let f=JSON.parse(s);return d(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(s!=="{"&&s!=="[")return Ai(s);if(d(i<vo,`nested more than ${vo}\
 levels deep`),s==="["){let f=[];for(;(s=r())!=="]";)f.push(o(s,i+1));return f}let a=Object.create(null);
for(;(s=r())!=="}";){let f=o(s,i);d(!(f in a),`duplicate key ${JSON.stringify(f.slice(0,40))}`),a[f]=
o(r(),i+1)}return a}return c(o,"read"),o(r(),0)}c(Oo,"parseJSON");function Ee(e){return typeof e=="s\
tring"?JSON.stringify(e):typeof e!="object"?String(e):Array.isArray(e)?`[${e.map(Ee)}]`:`{${Object.keys(
e).filter(n=>e[n]!==void 0).sort().map(n=>`${Ee(n)}:${Ee(e[n])}`)}}`}c(Ee,"canonical");var Bo="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Ro=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function nr(e){let t="";try{t=atob(e??"")}catch{}return d(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}c(nr,"unbase64");function Ao({checkpoint:e,path:t}){d(Y(e).length<=65536,"a ch\
eckpoint of more than 64 KiB"),d(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),
d(t.length<=64,"a path that is too long"),t.forEach(u=>j(u,32));let n=e.lastIndexOf(`

`);d(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);d(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),d(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),d(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),nr(r[2])];d(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let a=o.map(u=>{let[h,l,...p]=u.split(" ");d(h==="\u2014"&&l&&!Ro.test(l),"a signature of nob\
ody");let y=nr(p.join(" "));return d(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:Z(i),signatures:a,path:t}}c(Ao,"readSeen");function To(e){
let[t,n,...r]=e.split("+"),o=nr(r.join("+"));d(t&&!Ro.test(t)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=Z(o.subarray(1));return he(s),d(P(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}c(To,"readWitness");function So(e,t,n,r,o){
if(e){d(e.origin==="juno/"+t,"a checkpoint of another ledger"),d(n.index<=e.size,"an entry that witn\
esses have not seen");let a=en(P("\0",n.hash),n.index-1n,e.size,e.path);d(a===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return d(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];d(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:a,data:f}of e.signatures){let u=r.find(w=>w.name===
a&&w.id===Z(f.subarray(0,4)));if(!u||s.has(u.key))continue;let h=BigInt("0x"+Z(f.subarray(4,12)).padStart(
1,"0")),l=Y(`cosignature/v1
time ${h}
${e.text}`),p=f.length===76&&h<=253402300799n;d(p&&Dt(u.key,l,f.subarray(12)),`${a} did not sign tha\
t`);let y=new Date(Number(h)*1e3).toISOString();s.set(u.key,`${a} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(a=>a.key)).size===r.length;return d(i,"two witne\
sses with the same key"),d(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),d(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(a=>`proven: ${a}`)}c(So,"checkSeen");function fn(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}c(fn,"timeText");var cn=c(e=>`${e>>32n}.${e&0xffffffffn}`,
"termText"),Ie=class extends J{static{c(this,"UnprovenResult")}proven;constructor(t,n){super(t),this.
proven=n}};function Ti(e){let{status:t,code:n,value:r,message:o}=e,s=z(ae(["ok","refused"].indexOf(t)+
1,1),an(n),an(r)),i={status:t,code:n,value:r,message:o},a=BigInt(e.gas??0);return a&&(d(a>0n&&a<=Be,
"gas that is no number"),i={...i,gas:a,at:e.at||void 0,effects:e.effects},s=z(s,Ve(a),an(e.at??""),j(
e.effects,32))),s=z(ae(a?2:1,1),s,an(o)),{...H(s,Vt),status:t,words:i}}c(Ti,"readClaimed");function an(e){
return d(typeof e=="string","a field of the result that is not a string"),Tt(Y(e))}c(an,"text");function Si(e,t){
switch(be[e]){case"command":return H(t,ce);case"batch":return H(t,We);case"key":return H(t,yt)}}c(Si,
"readSigned");function ki(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=H(j(e.entry.bytes),Ce),
i=c(a=>({before:mt(a.previous_hash),entry:H(j(a.entry),Ce),certificate:H(j(a.certificate),je)}),"rea\
dEnd");return d(r.length<=65536&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:mt(
e.entry.previous_hash),signed:Si(s.type,s.payload),signer:e.signer===void 0?void 0:mt(e.signer),cosigners:(e.
cosigners??[]).map(mt),head:t&&H(j(t.head),We),path:(t?.path??[]).map(mt),result:e.result&&Ti(e.result),
answers:n.map(a=>H(j(a.bytes),Yn)),links:r.map(a=>H(j(a),lt)),certificate:H(j(o.bytes),je),ends:e.epochs.
map(i),genesis:H(j(e.genesis),Pe),seen:e.witnessed===void 0?void 0:Ao(e.witnessed)}}c(ki,"readParts");
function mt(e){return j(e,32),e}c(mt,"hex32");var ko=c(e=>e.length?e:void 0,"unlessEmpty");function _i(e,t){
let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===ne){let{key:h,request:l,expires:p,language:y,
text:w}=o;i={key:h,request:l,expires:p,language:y,text:w},i={...i,gas:o.gas||void 0,cosigners:ko(o.cosigners)}}
let a=s&&o?.kind===ne?o.request-s.first:0n,f=s&&{place:a,count:s.count,head:t.batch.head,path:t.batch.
path},u=r.votes.map(h=>`node${h.node}`);return{format:e.seen?"juno receipt 2":"juno receipt 1",cluster:e.
genesis.ledger,entry:{index:n.index,hash:re(e.before,n.index,n),term:cn(n.term),time:fn(n.time),type:be[n.
type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},signer:t.signer,cosigners:ko(
e.cosigners),batch:f,result:e.result?.words,answers:e.answers.map((h,l)=>({node:`node${h.node}`,bytes:t.
answers[l].bytes})),links:t.links,certificate:{index:r.at.index,term:cn(r.term),nodes:u,bytes:t.certificate.
bytes},epochs:e.ends.map(({entry:h},l)=>{let{previous_hash:p,entry:y,certificate:w}=t.epochs[l];return{
index:h.index,previous_hash:p,entry:y,certificate:w}}),genesis:t.genesis,witnessed:e.seen&&{checkpoint:t.
witnessed.checkpoint,path:t.witnessed.path}}}c(_i,"inWords");function rr(e){d(e.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let t=Oo(e),n=ki(t);return d(Ee(t)===Ee(_i(n,t)),"words that are not\
 those of its bytes"),n}catch(t){throw t instanceof J?t:new J(`this is no receipt: ${t}`)}}c(rr,"rea\
dReceipt");function Fe(e,t,n=[],r=n.length){let o=rr(typeof e=="string"?Y(e):e),{entry:s,certificate:i,
links:a}=o,f=o.genesis.ledger;d(t===void 0||t===f,`it is of ledger ${f}`);let u=[Xt(o.genesis)];for(let R of o.
ends)u.push(Wt(f,u.at(-1),R));let{members:h,voted:l}=Jt(f,u,i);d(s.index>1n||o.before===f,"a first e\
ntry that does not follow the genesis");let p={index:s.index,hash:re(o.before,s.index,s)};if(Qt(u,s.
term,p),pe(p,i.at))d(!a.length,"links that lead nowhere");else{let R=p;for(let E of a){let b=R.index+
1n;R={index:b,hash:re(R.hash,b,E)},Qt(u,E.term,R)}let B=R.index+1n===i.at.index&&R.hash===i.before;d(
B,"a chain that does not lead to the certificate"),gt([s,...a,i.first])}let y=`entry ${s.index} (${be[s.
type]}) of ${fn(s.time)}`,w=Ii(o),{result:x,problem:m}=$i(o,p,u.at(-1).members),O=[`proven: ${y} is \
in ledger ${f}`,`proven: its chain hash is ${p.hash}, and with it everything before it`,`because ${l.
length} of the ${h.voters.size} voters of epoch ${h.epoch} signed that entry ${i.at.index} is final:\
 ${l.map(R=>`node${R}`).join(", ")}`,...w,...x,...So(o.seen,f,p,n.map(To),r),`assumed: at most ${h.faulty}\
 of those ${h.voters.size} voters lie`,n.length?Bo:Yt];if(t||O.push("not proven: that this is the le\
dger you mean; compare its hash"),m)throw new Ie(m,O);return O}c(Fe,"verify");function _o(e,t){let n=e.
genesis.clients.find(r=>r.key===t)?.name;return n?`proven: the genesis says that this is a key of ${JSON.
stringify(n)}`:"attested only: whose key that is; the genesis does not know it, the voters accepted \
it"}c(_o,"owner");function Ii(e){let{signed:t,signer:n,head:r}=e,o=e.genesis.ledger;if(!t)return d(!n&&
!e.cosigners.length&&!r,"a signer, of an entry that has none"),[];let s=t;if(t.kind===ne&&t.form===1){
d(r&&r.key===t.key,"a command of a batch, without the head of its batch");let u=t.request-r.first;d(
u>=0n&&u<r.count,"a command that is not in its batch");let h=en(P("\0",e.entry.payload),u,r.count,e.
path);d(h===r.root,"a command that is not in its batch"),s=r}else d(!r,"a batch, of an entry that is\
 in none");d(n&&W(n)===s.key,"the key of somebody who did not sign"),he(n),de(n,s.kind,o,s.body,s.signature,
"the client");let i=t.kind===ne?`request ${t.request}, ${JSON.stringify(t.text)}`:"it",a=[`proven: k\
ey ${s.key} signed ${i}`,_o(e,n)],f=[...e.cosigners];return t.kind===ne&&t.cosigners.forEach((u,h)=>{
let l=f[0];if(!l||W(l)!==u){a.push(`not proven: that key ${u} signed it, which it names`);return}he(
l),de(l,ne,o,t.cosigned,t.cosignatures[h],"a cosigner"),a.push(`proven: key ${u} signed it too`,_o(e,
l)),f.shift()}),d(!f.length,"a key of no cosigner"),a}c(Ii,"checkSigner");function $i(e,t,n){let{signed:r,
result:o,answers:s}=e;if(!o)return d(!s.length,"answers without a result"),{result:r?["not claimed: \
what came of it"+(r.kind===ne?"; the receipt holds no result, and the command may have been refused":
"")]:[]};d(r&&r.kind!==zt,"a result of an entry that has none");let i=e.genesis.clients.find(y=>y.key===
e.signer)?.name??s[0]?.client,a=new Set;for(let y of s){let[w,x]=[`node${y.node}`,n.voters.get(y.node)],
m=y.client===i&&y.request===r.request&&pe(y.at,t);d(m&&y.command===e.entry.payloadHash,"an answer ab\
out something else"),d(y.result.hash===o.hash,"an answer with another result"),d(x&&!a.has(y.node),`\
an answer of ${w}, who is no voter or answered twice`),d(y.key===W(x),`an answer under a key that is\
 not that of ${w}`),de(x,ao,e.genesis.ledger,y.body,y.signature,w),a.add(y.node)}let f=s.some(y=>y.result.
message===o.message);if(d(f||!s.length,"a message that is not that of any answer"),a.size<=n.faulty){
let y=`it has ${a.size} of the ${n.faulty+1} voter signatures that it needs`;return{result:[],problem:`\
the result is not proven: ${y}; the entry itself is proven`}}let u=o.value&&JSON.stringify(o.value),
h=[o.status,o.code,u].filter(Boolean).join(" "),l=`${a.size}, it takes ${n.faulty+1}`,p=`voters of e\
poch ${n.epoch} who signed that`;return{result:[`proven: its result is ${h}; ${p}: ${l}`]}}c($i,"che\
ckResult");var or=2n**52n,xt=c(()=>BigInt("0x"+Z(so(8))),"random64"),Io=c(()=>or+xt()%or,"newCallTag");function sr(e){
try{let{expires:t,request:n}=H(e,ce);return t/or===1n?n:void 0}catch(t){if(t instanceof J)return;throw t}}
c(sr,"taggedRequest");async function un(e,t,n){let r="SELECT log_index FROM commands WHERE client = \
? AND request_id = ?",[o]=await e.query(r,[t,n]);if(!o)throw new me(`the gateway does not show reque\
st ${n} of ${t} yet`);return Number(o[0])}c(un,"findRequest");async function Ni(e,t,n,r){async function o(s){
return(await e.ask(`/v1/entries/${s}`)).payload_hash===P("",r)}return c(o,"isAt"),!t.replayed&&await o(
t.index)?!0:o(await un(e,t.client,n))}c(Ni,"isOwn");var Hi=c(({details:{reason:e,title:t}})=>e?e==="\
number_too_old":String(t).includes("too old"),"isTooOld");async function $o(e,t,n){let[r,o]=[bo(t),sr(
t)],s=await e.ask("/v1/commands",{command:r}).catch(i=>{if(!o||!(i instanceof ge)||i.status!==409)throw i;
if(!Hi(i))return;let a=new _e(`409: the gateway says that request ${o} is too old, which cannot be v\
erified: check that the command is not in the log before you send it again`);throw a.details=i.details,
a});try{if(s&&(!o||await Ni(e,s,o,t)))return{...s,command:r};await n()}catch(i){let a=`the outcome o\
f request ${o} cannot be confirmed: ${i}`;throw new me(a,{cause:i})}throw new ke(`409: request ${o} \
is that of another command`)}c($o,"submitOnce");async function ir(e,t,n){let r;for(let o=0;o<t;o++){
r&&await on(50*2**o);try{return await e()}catch(s){let i=s instanceof ge&&!(s instanceof me);if(s instanceof
ke||s instanceof _e||i&&!r)throw s;if(r=s,i)break}}throw n(r)}c(ir,"untilKnown");async function $e(e,t,n){let r=await(await e.open(`/v1/entries/${n}/receipt`)).text(),o=rr(Y(r));return d(
o.genesis.ledger===t,`the receipt is of ledger ${o.genesis.ledger}`),d(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}c($e,"fetchReceipt");function No({entry:e,
signed:t},n){if(sr(n)||t?.kind!==ne)return e.payloadHash===P("",n);let r=c(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=H(n,ce);return r(t)===r(o)&&t.text===o.text}c(No,
"isOfPayload");async function ar(e,t,n,r){let[o,s]=[sn(r.command),n.entry.index],i=`entry ${s} is no\
t the command that was sent`;if(!No(n,o)){d(r.replayed,i);let p=await un(e,r.client,H(o,ce).request),
{text:y,r:w}=await $e(e,t,p);Fe(y,t),d(No(w,o)&&w.result&&!w.result.words.gas,i),d(w.result.value.startsWith(
`replay of entry ${s} at `),i)}if(!n.result)return;let{status:a,code:f,value:u}=n.result,h=f===(r.code??
"")&&u===(r.value??""),l=r.status===(a==="ok"?"applied":"refused");d(h&&l,`entry ${s} has another re\
sult`)}c(ar,"checkOutcome");async function Ho(e,t,n){let r=H(n,ce),{client:o}=await e.ask(`/v1/keys/${r.
key}`),s=await un(e,o,r.request),{text:i,r:a}=await $e(e,t,s),{answers:f}=a;try{Fe(i,t)}catch(p){if(!(p instanceof
Ie))throw p;f=[]}let{signed:u}=a;if(d(u?.kind===ne,`entry ${s} is not a command`),d(u.request===r.request,
`entry ${s} has another request number`),d(u.expires!==r.expires,`entry ${s} is the command that was\
 sent`),u.key===r.key)return;let h=c(p=>a.genesis.clients.find(y=>W(y.key)===p)?.name,"owner"),l=f[0]?.
client??h(u.key);d(l&&l===h(r.key),`entry ${s} is not proven to be this client's`)}c(Ho,"proveTaken");var Ui=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var Uo=c((e,t)=>t?Uo(t,e%t):e,"gcd");function wt(e){if(typeof e!="string"&&typeof e!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof e} ${e}`);let t=String(e),n=t.length<=1e3&&Ui.exec(
t);if(!n)throw new RangeError(`"${t.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),a=s?BigInt(s):10n**BigInt(o.length),[f,u]=[i&&t[0]==="-"?"-":
"",Uo(i,a)];[i,a]=[i/u,a/u];for(let h=0,l=1n;1n<<BigInt(h)<=a;h++,l*=10n){if(l%a)continue;let p=String(
i*l/a).padStart(h+1,"0");return f+(h?`${p.slice(0,-h)}.${p.slice(-h)}`:p)}return`${f}${i}%${a}`}c(wt,
"amountText");var qo=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,qi=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Mi={n:`
`,r:"\r",t:"	"},De=c(e=>e.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(t,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Mi[r]??r),"unquote");function Mo(e){let t=e.match(qo)??[];return t[0]==="Group"&&t.slice(
0,t.indexOf("{")).includes("key")}c(Mo,"hasIdempotencyKey");function Co(e){let[,t,n=e]=qi.exec(e)??[];
return t?De(t):n}c(Co,"withoutIdempotencyKey");function Po(e,t,n){let r=e.matchAll(qo),o=c(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:a,end:f},u]=[Ci(i,o,n),t[s++]];if(!u)return!1;let h=a.postings&&u.postings.map(
l=>({...l,amount:wt(l.amount)}));if(Ee({...u,postings:h})!==Ee(a))return!1;if(f==="run")return!0}return s===
t.length}c(Po,"journalMatches");function Ci(e,t,n){let r={date:n},o=Object.create(null),s=[];e==="Re\
verse"&&(r.reverses=De(t()));let i=t();for(;!["",";","}","run"].includes(i);i=t())if(i==="date"&&(r.
date=t()),i==="ref"&&(r.reference=De(t())),i==="memo"&&(r.memo=De(t())||void 0),i==="tag"&&(o[De(t())]=
De(t()),r.tags=o),i==="debit"||i==="credit"){let[a,f,u]=[De(t()),wt(t()),t()];s.push({account:a,side:i,
amount:f,currency:u}),r.postings=s}return{expected:r,end:i}}c(Ci,"expectedEntry");async function*Fo(e,t,n){let r=Number(n);for(let o=r===1?t:void 0;;await on(1e3))try{let s=await e.open(
`/v1/entries?from=${r}&follow=1&payload=1`);for await(let i of Fi(s.body)){let a=jo(r,()=>Pi(JSON.parse(
i),r,o)),u=a.payload===void 0&&a.type==="command"?(await $e(e,t,r)).r:void 0;jo(r,()=>ji(a,u?.entry.
payload)),[o,r]=[a.hash,r+1],yield a}}catch(s){if(!(s instanceof TypeError||s instanceof me))throw s}}
c(Fo,"followLog");function jo(e,t){try{return t()}catch(n){throw n instanceof J?n:new J(`entry ${e} \
is malformed: ${n}`)}}c(jo,"refuseMalformed");function Pi(e,t,n=e.prev_hash){d(e.index===t,`entry ${t}\
 was left out`);let r=(e.prev_hash??(t===1&&n))===n;d(r,`entry ${t} does not follow the one before i\
t`),j(n,32),j(e.payload_hash,32);let[o,s]=e.term.split(".").map(BigInt),[i,a]=[o<<32n|s,BigInt(Date.
parse(e.time))],f={term:i,time:a,type:be.indexOf(e.type),payloadHash:e.payload_hash},u=e.term===cn(i)&&
e.time===fn(a),h=e.hash===re(n,BigInt(t),f);return d(u&&h,`entry ${t} was altered`),e}c(Pi,"checkLin\
k");function ji(e,t){let n=`the content of entry ${e.index} was altered`,r=e.payload===void 0?t:j(e.
payload);if(d(!r||P("",r)===e.payload_hash,n),e.type!=="command")return d(!e.command&&!e.journal,n);
let[o,s]=[H(r,ce),e.command];if(d(s.key===o.key&&BigInt(s.request)===o.request,n),(s.text??"")!==o.text&&
(d(o.language===3&&Mo(o.text),n),s.text=Co(o.text)),!e.journal)return;let i=o.language===3&&s.status===
"applied";d(i&&Po(o.text,e.journal,e.time.slice(0,10)),n)}c(ji,"checkContent");async function*Fi(e){
let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await t.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}c(Fi,"lines");var Di={'"':'\\"',"\\":"\\\\","\n":"\\n"};function bt(e){if(typeof e!="string")throw new TypeError(`\
want a string, not ${e}`);if(/\p{Surrogate}/u.test(e))throw new RangeError("a text has an unpaired s\
urrogate");if(e.includes("\0"))throw new RangeError("a text contains a zero byte");let t=c(n=>Di[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${e.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
t)}"`}c(bt,"quote");var Do=256;function hn(e,t){let n=bt(e);if(e==="")throw new RangeError(`${t} is \
empty`);if(Y(e).length>Do)throw new RangeError(`${t} has more than ${Do} bytes`);if(/\p{Cc}/u.test(e))
throw new RangeError(`${t} has a control character`);return n}c(hn,"quoteName");function et(e,t,n){if(typeof e==
"string"&&new RegExp(`^(${t})$`).test(e))return e;throw new RangeError(`"${String(e).slice(0,80)}" i\
s not ${n}`)}c(et,"bareWord");function cr(e){if(et(e,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date such as \
2026-01-31"),new Date(e).toJSON()?.startsWith(e))return e;throw new RangeError(`there is no day ${e}`)}
c(cr,"dateText");function Lo(e){if(Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(
`want a plain object, not ${e}`);return Object.entries(e).sort(([t],[n])=>Z(Y(t))<Z(Y(n))?-1:1)}c(Lo,
"sorted");var tt=class{static{c(this,"Clauses")}words;body={};constructor(t,n,r){this.words=[t];for(let o of Object.
keys(n))if(![...r,"tags","idempotencyKey"].includes(o))throw new TypeError(`there is no option ${o}`)}write(t,n){
return{text:this.words.join(" "),method:t,path:n,body:this.body}}name(t,n,r){this.words.push(`${t} ${hn(
r,n)}`.trimStart()),this.body[n]=r}choice(t,n,r){n!==void 0&&(this.words.push(t,et(n,r,`one of ${r}`)),
this.body[t]=n)}money(t,n){let r=wt(t);return this.words.push(r,et(n,"[A-Z][A-Z0-9]{0,31}","a curren\
cy such as USD")),r}limit(t,n,r){if(n===void 0||typeof n=="string")return this.choice(t,n,r);let o={};
for(let[s,i]of Lo(n))this.words.push(t),o[s]=this.money(i,s),this.body[t]=o}tags(t={}){for(let[n,r]of Lo(
t))this.words.push("tag",hn(n,"the key of a tag"),bt(r)),this.body.tags={...t}}header({reference:t,date:n,
memo:r,tags:o}){t!==void 0&&this.name("ref","reference",t),n!==void 0&&this.words.push("date",this.body.
date=cr(n)),r!==void 0&&r!==""&&this.words.push("memo",bt(this.body.memo=r)),this.tags(o)}postings(t){
if(!t.length)throw new RangeError("an entry has no postings");this.body.postings=t.map(({account:n,side:r,
amount:o,currency:s},i)=>{i&&this.words.push(`${this.words.pop()},`),this.words.push(et(r,"debit|cre\
dit","debit or credit")),this.words.push(hn(n,"account"));let a=this.money(o,s);if(a[0]!=="-")return{
account:n,[r]:a,currency:s};throw new RangeError(`${a}: a posting has no sign; swap debit and credit\
 instead`)})}settings({kind:t,floor:n,ceiling:r,tags:o}){this.choice("kind",t,"asset|liability|equit\
y|income|expense"),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},zo=[
"reference","date","memo"],Ko=["kind","floor","ceiling"];function Zo(e,t){let n=new tt("Post",t,zo);
return n.header(t),n.postings(e),n.write("POST","/v1/journal")}c(Zo,"post");function Vo(e,t){let n=new tt(
"Reverse",t,zo);return n.name("","reverses",e),n.header(t),n.write("POST","/v1/journal/reversals")}c(
Vo,"reverse");function Go(e,t){let n=new tt("Open",t,[...Ko,"owner"]);return n.name("","name",e),t.owner!==
void 0&&n.name("owner","owner",t.owner),n.settings(t),n.write("POST","/v1/accounts")}c(Go,"openAccou\
nt");function Yo(e,t){let n=`SetAccount ${hn(e,"name")}`,r=new tt(n,t,[...Ko,"status"]);if(r.choice(
"status",t.status,"open|frozen|closed"),r.settings(t),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(e)}`);return e!=="."&&
e!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}c(Yo,"setAccount");var Xo=8,zi=64,Ki=256n,Zi=2048n,Vi=1024,fr=class e{constructor(t,n,r,o){this.url=t;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{c(this,"Ledger")}next=1n;outcomes=[];static async open(t,n={}){
let r=new rn(t,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=H(sn(o),Pe).ledger;d((n.ledger??s)===
s,`${t} serves ledger ${s}`);let i=new e(t,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(t){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=t&&(this.next=
r+1n+xt()%Ki)}sign(t,n=nn(t),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=z(Ve(this.next++),Ve(r||Io()),ae(n,1)),i=z(ae(256,2),j(o.id),s,Tt(
Y(t)));return z(i,lo(o,ne,this.hash,i))}async submit(t,n=Xo){let r=c(i=>new Qe(t,i),"unknown"),o=c(()=>Ho(
this.gateway,this.hash,t),"taken"),s=await ir(()=>$o(this.gateway,t,o),n,r);return this.outcomes.push(
{...s})>Vi&&this.outcomes.shift(),s}async send(t,n){for(let r=1;;r++){let o=r===1?Zi:0n;this.key&&await this.
skipUsedNumbers(o).catch(()=>{});try{return await this.submit(this.sign(t),n)}catch(s){if(!(s instanceof
ke||s instanceof _e&&wo(t))||r===zi)throw s}}}write({text:t,method:n,path:r,body:o},s){if(s!==void 0&&
et(s,"[!-~]{1,200}","an idempotency key: 1 to 200 visible ASCII characters"),this.key)return this.send(
s?`Group key ${bt(s)} { ${t} }`:t);let a=s??`${xt().toString(16)}-${xt().toString(16)}`;return ir(()=>this.
gateway.ask(r,o,n,a),Xo,c(u=>new Qe(new Uint8Array,u,a),"unknown"))}async post(t,n={}){return this.write(
Zo(t,n),n.idempotencyKey)}async reverse(t,n={}){return this.write(Vo(t,n),n.idempotencyKey)}async openAccount(t,n={}){
return this.write(Go(t,n),n.idempotencyKey)}async setAccount(t,n){return this.write(Yo(t,n),n.idempotencyKey)}get(t,n){
let o=Object.entries(n).filter(([,s])=>s!==void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.
gateway.ask(`${t}?${o.join("&")}`)}async balances(t,n={}){if(t==="")throw new RangeError("account is\
 empty");let r=n.date===void 0?void 0:cr(n.date),o=[];for(let s=n.at,i;;){let a=await this.get("/v1/\
balances",{account:t,date:r,at:s,after:i});if(o.push(...a.balances),a.next===null)return o;[s,i]=[a.
index,a.next]}}async lookup(t,{client:n,at:r}={}){let{entries:o}=await this.get("/v1/journal",{reference:t,
client:n,at:r});return o.map(Eo)}async query(t,...n){return this.gateway.query(t,n)}async receipt(t){
let{text:n,r}=await $e(this.gateway,this.hash,t);for(let o of this.outcomes.filter(s=>Number(s.index)===
Number(t)))await ar(this.gateway,this.hash,r,o);return n}async prove(t,n=[],r){if(!t.command)throw new RangeError(
"the gateway signed this command: verify its receipt instead");let{text:o,r:s}=await $e(this.gateway,
this.hash,t.index);await ar(this.gateway,this.hash,s,t);let i=Fe(o,this.hash,n,r);if(!s.result)throw new Ie(
"the receipt holds no result",i);return i}follow(t=1){return Fo(this.gateway,this.hash,t)}async proveEntry(t,n=[],r){
let{text:o,r:s}=await $e(this.gateway,this.hash,t.index),i=re(s.before,s.entry.index,s.entry)===t.hash;
return d(i,`entry ${t.index} of the feed is not the ledger's`),Fe(o,this.hash,n,r)}};export{fr as Ledger,_e as NumberTooOld,ke as NumberUsed,ge as Problem,J as Refused,me as Unavailable,
Qe as Unknown,Ie as UnprovenResult,vi as credit,Ei as debit,Gt as formats,Dt as goodSignature,nn as languageOf,
si as readKey,Fe as verify,ai as verifyExport,H as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
