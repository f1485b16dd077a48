// Built of src by: npm run build
var Go=Object.defineProperty;var Yo=(t,e)=>{for(var n in e)Go(t,n,{get:e[n],enumerable:!0})};var Xo=t=>t/2**32|0,Wo=t=>t>>>0;function cr(t,e,n,r){let o=Xo(n),s=Wo(n);t.setUint32(e,r?s:o,r),t.setUint32(
e+4,r?o:s,r)}function bt(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}var Et=t=>t?`"${t}" `:"";function xe(t,e=""){if(typeof t!="number")throw new TypeError(Et(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(Et(e)+"expected integer >= 0, got "+t);return t}function ur(t,e=""){if(typeof t!="boolean")throw new TypeError(Et(e)+"expected boolean, got type="+typeof t);
return t}function de(t,e,n=""){if(bt(t)&&(e===void 0||t.length===e))return t;e!==void 0&&xe(e,"lengt\
h");let r=bt(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,i=Et(n)+
"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}function un(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}function hr(t,e){de(t,void 0,"output");let n=e.outputLen;if(!(t.length>=
n))throw new RangeError('"output" expected length >= '+n)}function vt(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}function hn(t){return new DataView(t.buffer,
t.byteOffset,t.byteLength)}var dr=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Jo=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function K(t){if(de(t),dr)return t.toHex();
let e=[],n="";for(let r of t)e.push(Jo[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}function fr(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}function ve(t){
if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);if(dr)try{return Uint8Array.
fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(o.message):o}let e=t.length,n=e/2;
if(e%2)throw new RangeError("hex string expected, got unpadded hex of length "+e);let r=new Uint8Array(
n);for(let o=0,s=0;o<n;o++,s+=2){let i=fr(t.charCodeAt(s)),a=fr(t.charCodeAt(s+1));if(i===void 0||a===
void 0){let c=t[s]+t[s+1];throw new RangeError('hex string expected, got non-hex character "'+c+'" a\
t index '+s)}r[o]=i*16+a}return r}function L(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];de(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}function dn(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,a=Object.
prototype.hasOwnProperty,c=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign((u,d)=>r&&d!==void 0||!i(u)||s(u)!==o||c.call(u)!=="Uint8Array"||a.call(u,"leng\
th")||a.call(u,"buffer")||a.call(u,"byteOffset")||a.call(u,"byteLength")||u.length>e?t(u,d):n(u,u.length),
t))}function Qo(t,e,n){let r=e(void 0);return t.outputLen=r.outputLen,t.blockLen=r.blockLen,t.canXOF=
r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(t)}function ln(t,e){return Qo((r,o)=>{
let s=t(o);try{return s.update(r).digest()}catch(i){throw s.destroy(),i}},t,e)}function lr(t=32){xe(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}var pn=t=>({
oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])});var nt=class{blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
xe(e,"blockLen"),xe(n,"outputLen"),xe(r,"padOffset"),ur(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=hn(this.buffer)}update(e){un(this),de(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let a=0;a<s;){let c=Math.min(o-this.pos,
s-a);if(c===o){if(s-a<2*o&&e.byteLength-a>=o){r.set(s===o?e:e.subarray(a,a+o)),this.process(n,0),r.fill(
0),a+=o,i=!0;continue}let f=hn(e);for(;o<=s-a;a+=o)this.process(f,a);i=!0;continue}r.set(a===0&&c===
s?e:e.subarray(a,a+c),this.pos),this.pos+=c,a+=c,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){un(this),hr(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),cr(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let a=this.outputLen,c=a/
4,f=this.get();if(a%4||c>f.length)throw new Error("invalid outputLen");for(let u=0,d=0;u<c;u++,d+=4){
let l=f[u];s?(e[d]=l,e[d+1]=l>>>8,e[d+2]=l>>>16,e[d+3]=l>>>24):(e[d]=l>>>24,e[d+1]=l>>>16,e[d+2]=l>>>
8,e[d+3]=l)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function yn(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let a=e(o)%1*4294967296|0;t[s++]=
a,r=(r<<5)-r+a|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}var gn=yn(new Uint32Array(
8),Math.sqrt,-1516613119);var mn=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var pr=yn(new Int32Array(64),Math.cbrt,-366505483),Ot=new Int32Array(new ArrayBuffer(64)),xn=!1;function mr(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}var es=new Int32Array(8);function xr(t,e){let n=t[0],
r=t[1],o=t[2],s=t[3],i=t[4],a=t[5],c=t[6],f=t[7],u=0,d=0;for(let l=0;l<64;l+=2){let p=l&15,x=e[p];if(l>=
16){let v=e[p+1&15],B=e[p+14&15];x=(x+((v>>>7|v<<25)^(v>>>18|v<<14)^v>>>3)|0)+(e[p+9&15]+((B>>>17|B<<
15)^(B>>>19|B<<13)^B>>>10)|0)|0,e[p]=x}u=((f+pr[l]|0)+x|0)+(c^i&(a^c))|0,u=u+((i>>>6|i<<26)^(i>>>11|
i<<21)^(i>>>25|i<<7))|0,d=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=c,c=a,a=i,
i=s+u|0,s=o,o=r,r=n,n=u+d|0;let m=l+1&15,g=e[m];if(l>=16){let v=e[m+1&15],B=e[m+14&15];g=(g+((v>>>7|
v<<25)^(v>>>18|v<<14)^v>>>3)|0)+(e[m+9&15]+((B>>>17|B<<15)^(B>>>19|B<<13)^B>>>10)|0)|0,e[m]=g}u=((f+
pr[l+1]|0)+g|0)+(c^i&(a^c))|0,u=u+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,d=((n>>>2|n<<30)^(n>>>
13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=c,c=a,a=i,i=s+u|0,s=o,o=r,r=n,n=u+d|0}t[0]=n+t[0]|0,t[1]=
r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=a+t[5]|0,t[6]=c+t[6]|0,t[7]=f+t[7]|0}function ts(t,e,n,r,o,s){
s.set(n);for(let a=0;;a+=64){let c=Math.min(64,Math.max(0,e-a)),f=0;for(;f+4<=c;f+=4){let p=a+f;o[f>>>
2]=t[p]<<24|t[p+1]<<16|t[p+2]<<8|t[p+3]}for(let p=f>>>2;p<16;p++)o[p]=0;let u=0,d=24;for(;f<c;f++,d-=
8)u|=t[a+f]<<d;e>=a&&c<64&&(o[f>>>2]=u|128<<d);let l=e-a<56;if(l&&(o[15]=e*8),xr(s,o),l)break}let i=new Uint8Array(
r);for(let a=0;a<r;a+=4)mr(i,a,s[a>>>2]);return i}function ns(t,e,n,r){let o=!xn,s=o?Ot:new Int32Array(
16),i=o?es:new Int32Array(8);o&&(xn=!0);try{return ts(t,e,n,r,s,i)}finally{for(let a=0;a<16;a++)s[a]=
0;for(let a=0;a<8;a++)i[a]=0;o&&(xn=!1)}}function rs(t,e){let n=t.outputLen;return dn(t,119,(r,o)=>ns(
r,o,e,n))}var bn=class extends nt{S;constructor(e,n){super(64,e,8,!1);let r=new Int32Array(8);r.set(
n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(
e)}process(e,n){for(let r=0;r<16;r++,n+=4)Ot[r]=e.getInt32(n,!1);xr(this.S,Ot)}roundClean(){for(let e=0;e<
16;e++)Ot[e]=0}destroy(){this.destroyed=!0,this.buffer.fill(0);for(let e=0;e<8;e++)this.S[e]=0}},En=class extends bn{constructor(){
super(32,gn)}};var yr=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let a=2;for(;s%a;)a++;if(a<s)continue;let c=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),u;
do u=f,f=(n*u+c/(u*u))/r;while(f<u);t[i++]=Number(u/o),t[i++]=Number(u%o)}return t})(),Bt=new Uint32Array(
16),At=new Uint32Array(16),os=new Int32Array(16),wn=!1;function wr(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,a=t[4]|0,c=t[5]|0,f=t[6]|0,u=t[7]|0,d=t[8]|0,l=t[9]|0,p=t[10]|0,x=t[11]|0,m=t[12]|0,g=t[13]|
0,v=t[14]|0,B=t[15]|0;for(let b=0;b<80;b++){let w=b&15;if(b>=16){let E=e[w+1&15],R=n[w+1&15],k=e[w+14&
15],$=n[w+14&15],V=E>>>1^R<<31^E>>>8^R<<24^E>>>7,J=E<<31^R>>>1^E<<24^R>>>8^E<<25^R>>>7,ee=k>>>19^$<<
13^k<<3^$>>>29^k>>>6,re=k<<13^$>>>19^k>>>29^$<<3^k<<26^$>>>6,oe=n[w+9&15]+n[w]+(J>>>0)+(re>>>0);e[w]=
e[w+9&15]+e[w]+V+ee+(oe/2**32|0),n[w]=oe}let y=d>>>14^l<<18^d>>>18^l<<14^d<<23^l>>>9,I=d<<18^l>>>14^
d<<14^l>>>18^d>>>9^l<<23,H=(B>>>0)+yr[2*b+1]+n[w]+((g^l&(x^g))>>>0)+(I>>>0),q=v+yr[2*b]+e[w]+(m^d&(p^
m))+y,_=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,S=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,M=r&s^a&(r^s),U=o&
i^c&(o^i);v=m,B=g,m=p,g=x,p=d,x=l;let T=(u>>>0)+H;d=f+q+(T/2**32|0)|0,l=T|0,f=a,u=c,a=s,c=i,s=r,i=o;
let A=H+(S>>>0)+(U>>>0);r=q+_+M+(A/2**32|0)|0,o=A|0}let O=(t[1]>>>0)+(o>>>0);t[0]+=r+(O/2**32|0),t[1]=
O,O=(t[3]>>>0)+(i>>>0),t[2]+=s+(O/2**32|0),t[3]=O,O=(t[5]>>>0)+(c>>>0),t[4]+=a+(O/2**32|0),t[5]=O,O=
(t[7]>>>0)+(u>>>0),t[6]+=f+(O/2**32|0),t[7]=O,O=(t[9]>>>0)+(l>>>0),t[8]+=d+(O/2**32|0),t[9]=O,O=(t[11]>>>
0)+(x>>>0),t[10]+=p+(O/2**32|0),t[11]=O,O=(t[13]>>>0)+(g>>>0),t[12]+=m+(O/2**32|0),t[13]=O,O=(t[15]>>>
0)+(B>>>0),t[14]+=v+(O/2**32|0),t[15]=O}function gr(t,e,n){if(n+4<=e)return t[n]<<24|t[n+1]<<16|t[n+
2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}function ss(t,e,n,r,o,s,i){
o.set(n);let a=e<112?128:256;for(let f=0;f<a;f+=128){for(let u=0;u<16;u++)s[u]=gr(t,e,f+u*8),i[u]=gr(
t,e,f+u*8+4);f+128===a&&(i[15]=e*8),wr(o,s,i)}let c=new Uint8Array(r);for(let f=0;f<r;f+=4)mr(c,f,o[f>>>
2]);return c}function is(t,e,n,r){let o=!wn,s=o?os:new Int32Array(16),i=o?Bt:new Uint32Array(16),a=o?
At:new Uint32Array(16);o&&(wn=!0);try{return ss(t,e,n,r,s,i,a)}finally{vt(s,i,a),o&&(wn=!1)}}function as(t,e){
let n=t.outputLen;return dn(t,239,(r,o)=>is(r,o,e,n))}var vn=class extends nt{S;constructor(e,n){super(
128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){return(e||=new this.constructor).
S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=8)Bt[r]=e.getUint32(n),At[r]=
e.getUint32(n+4);wr(this.S,Bt,At)}roundClean(){vt(Bt,At)}destroy(){this.destroyed=!0,vt(this.buffer,
this.S)}},On=class extends vn{constructor(){super(64,mn)}};var br=rs(ln(()=>new En,pn(1)),gn);var Bn=as(ln(()=>new On,pn(3)),mn);var X=class extends Error{};function h(t,e){if(!t)throw new X(e)}function P(t,e){let n=typeof t=="st\
ring"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return h(n&&(e??t.length/2)*2===t.length,"bad hexadecim\
al digits"),ve(t)}var W=t=>new TextEncoder().encode(t),cs=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});
function An(t){try{return cs.decode(t)}catch{throw new X("a text that is not UTF-8")}}function C(t,...e){
let n=e.map(r=>typeof r=="string"?ve(r):r);return K(br(L(W(t),...n)))}function ie(t,e){return ve(BigInt(
t).toString(16).padStart(2*e,"0"))}function Ve(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(
n&127n)|128);return Uint8Array.from([...e,Number(n)])}var Rt=t=>L(Ve(t.length),t),Oe=2n**64n-1n,Tt=2n**
63n-1n,le=(t,e)=>t.index===e.index&&t.hash===e.hash,Ze=class{constructor(e){this.data=e}data;at=0;bytes(e){
return h(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}, fewer are left`),this.at+=e,this.
data.subarray(this.at-e,this.at)}hex(e){return K(this.bytes(e))}u64(e=Oe){let n=BigInt("0x"+this.hex(
8));return h(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(this.hex(4),16)}byte(...e){
let n=this.bytes(1)[0];return h(e.includes(n),`${n} at ${this.at}, this program knows ${e}`),n}uvarint(e=Oe){
let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(
o&127)<<r,!(o>127))return h(n<=e,`${n} at ${this.at}, at most ${e}`),h(o>0||r===0n,"a number that is\
 longer than it has to be"),n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return An(
this.sized(e))}line(){let e=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with contr\
ol characters"),e}name(){let e=this.line();return h(e,"an empty name"),e}position(){return{index:this.
u64(),hash:this.hex(32)}}list(e,n){let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));
return r}since(e){return this.data.subarray(e,this.at)}};function N(t,e){let n=new Ze(t),r=e(n);return h(
n.at===t.length,`${t.length-n.at} bytes left over`),r}function St(t){let e=t.map(n=>K(W(n)));return e.
every((n,r)=>r===0||e[r-1]<n)}var fs=ArrayBuffer,z=Uint8Array,kt=Uint16Array,us=Int16Array;var _t=Int32Array,Rn=function(t,e,n){if(z.prototype.slice)return z.prototype.slice.call(t,e,n);(e==null||
e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new z(n-e);return r.set(t.subarray(e,n)),r},ot=function(t,e,n,r){
if(z.prototype.fill)return z.prototype.fill.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==null||r>t.length)&&
(r=t.length);n<r;++n)t[n]=e;return t},hs=function(t,e,n,r){if(z.prototype.copyWithin)return z.prototype.
copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]};var ds=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],F=function(t,e,n){var r=new Error(e||ds[t]);if(r.
code=t,Error.captureStackTrace&&Error.captureStackTrace(r,F),!n)throw r;return r},Er=function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},ls=function(t,e){return(t[e]|t[e+1]<<8|t[e+2]<<16|
t[e+3]<<24)>>>0},ps=function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){var r=t[4],o=r>>
5&1,s=r>>2&1,i=r&3,a=r>>6;r&8&&F(0);var c=6-o,f=i==3?4:i,u=Er(t,c,f);c+=f;var d=a?1<<a:o,l=Er(t,c,d)+
(a==1&&256),p=l;if(!o){var x=1<<10+(t[5]>>3);p=x+(x>>3)*(t[5]&7)}p>2145386496&&F(1);var m=new z((e==
1?l||p:e?0:p)+12);return m[0]=1,m[4]=4,m[8]=8,{b:c+d,y:0,l:0,d:u,w:e&&e!=1?e:m.subarray(12),e:p,o:new _t(
m.buffer,0,3),u:l,c:s,m:Math.min(131072,p)}}else if((n>>4|t[3]<<20)==25481893)return ls(t,4)+8;F(0)},
He=function(t){for(var e=0;1<<e<=t;++e);return e-1},st=function(t,e,n){var r=(e<<3)+4,o=(t[e]&15)+5;
o>n&&F(3);for(var s=1<<o,i=s,a=-1,c=-1,f=-1,u=s,d=new fs(512+(s<<2)),l=new us(d,0,256),p=new kt(d,0,
256),x=new kt(d,512,s),m=512+(s<<1),g=new z(d,m,s),v=new z(d,m+s);a<255&&i>0;){var B=He(i+1),O=r>>3,
b=(1<<B+1)-1,w=(t[O]|t[O+1]<<8|t[O+2]<<16)>>(r&7)&b,y=(1<<B)-1,I=b-i-1,H=w&y;if(H<I?(r+=B,w=H):(r+=B+
1,w>y&&(w-=I)),l[++a]=--w,w==-1?(i+=w,g[--u]=a):i-=w,!w)do{var q=r>>3;c=(t[q]|t[q+1]<<8)>>(r&7)&3,r+=
2,a+=c}while(c==3)}(a>255||i)&&F(0);for(var _=0,S=(s>>1)+(s>>3)+3,M=s-1,U=0;U<=a;++U){var T=l[U];if(T<
1){p[U]=-T;continue}for(f=0;f<T;++f){g[_]=U;do _=_+S&M;while(_>=u)}}for(_&&F(0),f=0;f<s;++f){var A=p[g[f]]++,
E=v[f]=o-He(A);x[f]=(A<<E)-s}return[r+7>>3,{b:o,s:g,n:v,t:x}]},ys=function(t,e){var n=0,r=-1,o=new z(
292),s=t[e],i=o.subarray(0,256),a=o.subarray(256,268),c=new kt(o.buffer,268);if(s<128){var f=st(t,e+
1,6),u=f[0],d=f[1];e+=s;var l=u<<3,p=t[e];p||F(0);for(var x=0,m=0,g=d.b,v=g,B=(++e<<3)-8+He(p);B-=g,
!(B<l);){var O=B>>3;if(x+=(t[O]|t[O+1]<<8)>>(B&7)&(1<<g)-1,i[++r]=d.s[x],B-=v,B<l)break;O=B>>3,m+=(t[O]|
t[O+1]<<8)>>(B&7)&(1<<v)-1,i[++r]=d.s[m],g=d.n[x],x=d.t[x],v=d.n[m],m=d.t[m]}++r>255&&F(0)}else{for(r=
s-127;n<r;n+=2){var b=t[++e];i[n]=b>>4,i[n+1]=b&15}++e}var w=0;for(n=0;n<r;++n){var y=i[n];y>11&&F(0),
w+=y&&1<<y-1}var I=He(w)+1,H=1<<I,q=H-w;for(q&q-1&&F(0),i[r++]=He(q)+1,n=0;n<r;++n){var y=i[n];++a[i[n]=
y&&I+1-y]}var _=new z(H<<1),S=_.subarray(0,H),M=_.subarray(H);for(c[I]=0,n=I;n>0;--n){var U=c[n];ot(
M,n,U,c[n-1]=U+a[n]*(1<<I-n))}for(c[0]!=H&&F(0),n=0;n<r;++n){var T=i[n];if(T){var A=c[T];ot(S,n,A,c[T]=
A+(1<<I-T))}}return[e,{n:M,b:I,s:S}]},gs=st(new z([81,16,99,140,49,198,24,99,12,33,196,24,99,102,102,
134,70,146,4]),0,6)[1],ms=st(new z([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,68,68,68,68,
68,68,68,68,36,9]),0,6)[1],xs=st(new z([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],Or=function(t,e){
for(var n=t.length,r=new _t(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},Tn=new z(new _t([0,0,0,0,16843009,
50528770,134678020,202050057,269422093]).buffer,0,36),ws=Or(Tn,0),Sn=new z(new _t([0,0,0,0,0,0,0,0,16843009,
50528770,117769220,185207048,252579084,16]).buffer,0,53),bs=Or(Sn,3),rt=function(t,e,n){var r=t.length,
o=e.length,s=t[r-1],i=(1<<n.b)-1,a=-n.b;s||F(0);for(var c=0,f=n.b,u=(r<<3)-8+He(s)-f,d=-1;u>a&&d<o;){
var l=u>>3,p=(t[l]|t[l+1]<<8|t[l+2]<<16)>>(u&7);c=(c<<f|p)&i,e[++d]=n.s[c],u-=f=n.n[c]}(u!=a||d+1!=o)&&
F(0)},Es=function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<1,a=s+i;rt(t.subarray(r,r+=t[0]|t[1]<<8),e.
subarray(0,s),n),rt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(s,i),n),rt(t.subarray(r,r+=t[4]|t[5]<<8),
e.subarray(i,a),n),rt(t.subarray(r),e.subarray(a),n)},vs=function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;
e.l=s&1;var a=s>>3|t[o+1]<<5|t[o+2]<<13,c=(o+=3)+a;if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(ot(
n,t[o],e.y,e.y+=a),n):ot(new z(a),t[o]));if(!(c>t.length)){if(i==0)return e.b=c,n?(n.set(t.subarray(
o,c),e.y),e.y+=a,n):Rn(t,o,c);if(i==2){var f=t[o],u=f&3,d=f>>2&3,l=f>>4,p=0,x=0;u<2?d&1?l|=t[++o]<<4|
(d&2&&t[++o]<<12):l=f>>3:(x=d,d<2?(l|=(t[++o]&63)<<4,p=t[o]>>6|t[++o]<<2):d==2?(l|=t[++o]<<4|(t[++o]&
3)<<12,p=t[o]>>2|t[++o]<<6):(l|=t[++o]<<4|(t[++o]&63)<<12,p=t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var m=n?
n.subarray(e.y,e.y+e.m):new z(e.m),g=m.length-l;if(u==0)m.set(t.subarray(o,o+=l),g);else if(u==1)ot(
m,t[o++],g);else{var v=e.h;if(u==2){var B=ys(t,o);p+=o-(o=B[0]),e.h=v=B[1]}else v||F(0);(x?Es:rt)(t.
subarray(o,o+=p),m.subarray(g),v)}var O=t[o++];if(O){O==255?O=(t[o++]|t[o++]<<8)+32512:O>127&&(O=O-128<<
8|t[o++]);var b=t[o++];b&3&&F(0);for(var w=[ms,xs,gs],y=2;y>-1;--y){var I=b>>(y<<1)+2&3;if(I==1){var H=new z(
[0,0,t[o++]]);w[y]={s:H.subarray(2,3),n:H.subarray(0,1),t:new kt(H.buffer,0,1),b:0}}else I==2?(r=st(
t,o,9-(y&1)),o=r[0],w[y]=r[1]):I==3&&(e.t||F(0),w[y]=e.t[y])}var q=e.t=w,_=q[0],S=q[1],M=q[2],U=t[c-
1];U||F(0);var T=(c<<3)-8+He(U)-M.b,A=T>>3,E=0,R=(t[A]|t[A+1]<<8)>>(T&7)&(1<<M.b)-1;A=(T-=S.b)>>3;var k=(t[A]|
t[A+1]<<8)>>(T&7)&(1<<S.b)-1;A=(T-=_.b)>>3;var $=(t[A]|t[A+1]<<8)>>(T&7)&(1<<_.b)-1;for(++O;--O;){var V=M.
s[R],J=M.n[R],ee=_.s[$],re=_.n[$],oe=S.s[k],me=S.n[k];A=(T-=oe)>>3;var $e=1<<oe,se=$e+((t[A]|t[A+1]<<
8|t[A+2]<<16|t[A+3]<<24)>>>(T&7)&$e-1);A=(T-=Sn[ee])>>3;var Ee=bs[ee]+((t[A]|t[A+1]<<8|t[A+2]<<16)>>
(T&7)&(1<<Sn[ee])-1);A=(T-=Tn[V])>>3;var Ne=ws[V]+((t[A]|t[A+1]<<8|t[A+2]<<16)>>(T&7)&(1<<Tn[V])-1);
if(A=(T-=J)>>3,R=M.t[R]+((t[A]|t[A+1]<<8)>>(T&7)&(1<<J)-1),A=(T-=re)>>3,$=_.t[$]+((t[A]|t[A+1]<<8)>>
(T&7)&(1<<re)-1),A=(T-=me)>>3,k=S.t[k]+((t[A]|t[A+1]<<8)>>(T&7)&(1<<me)-1),se>3)e.o[2]=e.o[1],e.o[1]=
e.o[0],e.o[0]=se-=3;else{var Le=se-(Ne!=0);Le?(se=Le==3?e.o[0]-1:e.o[Le],Le>1&&(e.o[2]=e.o[1]),e.o[1]=
e.o[0],e.o[0]=se):se=e.o[0]}for(var y=0;y<Ne;++y)m[E+y]=m[g+y];E+=Ne,g+=Ne;var ze=E-se;if(ze<0){var Ke=-ze,
Vo=e.e+ze;Ke>Ee&&(Ke=Ee);for(var y=0;y<Ke;++y)m[E+y]=e.w[Vo+y];E+=Ke,Ee-=Ke,ze=0}for(var y=0;y<Ee;++y)
m[E+y]=m[ze+y];E+=Ee}if(E!=g)for(;g<m.length;)m[E++]=m[g++];else E=m.length;n?e.y+=E:m=Rn(m,0,E)}else if(n){
if(e.y+=l,g)for(var y=0;y<l;++y)m[y]=m[g+y]}else g&&(m=Rn(m,g));return e.b=c,m}F(2)}},vr=function(t,e){
if(t.length==1)return t[0];for(var n=new z(e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}
return n};var Br=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return t.prototype.push=function(e,n){
if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(r),this.s-=r}var o=e.length,
s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new z(0),!0);return}s<5&&F(5)}else if(s<18){this.c.push(
e),this.l=s;return}if(this.l&&(this.c.push(e),e=vr(this.c,s),this.c=[],this.l=0),typeof(this.s=ps(e))==
"number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.z||3)){n&&F(5),this.c.push(e),
this.l=s;return}if(this.l&&(this.c.push(e),e=vr(this.c,s),this.c=[],this.l=0),!this.z&&s<(this.z=e[this.
s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&F(5),this.c.push(e),this.l=s;return}else
this.z=0;for(;;){var i=vs(e,this.s);if(i)this.ondata(i,!1),hs(this.s.w,0,i.length),this.s.w.set(i,this.
s.w.length-i.length);else{n&&F(5);var a=e.subarray(this.s.b);this.s.b=0,this.c.push(a),this.l+=a.length;
return}if(this.s.l){var c=e.subarray(this.s.b);this.s=this.s.c*4,this.push(c,n);return}}}else n&&F(5)},
t})();var Vt={};Yo(Vt,{CONFIG:()=>Te,TYPES:()=>we,chainHash:()=>ne,readAnswer:()=>Vn,readBatchHead:()=>We,
readCertificate:()=>Pe,readChange:()=>pt,readCommand:()=>ae,readEntry:()=>Me,readGenesis:()=>Ce,readHeader:()=>lt,
readKeyChange:()=>yt,readMembership:()=>Kn,readModeChange:()=>Zn,readProof:()=>Kt,readResult:()=>Zt});function $t(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}var Q=(t,e,n)=>de(t,e,n),Ge=xe;function Be(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}var Ar=(t,e)=>Object.prototype.
hasOwnProperty.call(t,e);function j(t,e){let n=t;if(Ar(n,e))return t[e];if(e in n){for(let r=Object.
getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Ar(r,e)){if(r===Object.prototype)return;throw new TypeError(
`param "${String(e)}" is invalid: expected own property`)}}}function Ue(t,e){if(typeof t!="function")
throw new TypeError(`"${e}" is invalid: expected function, got ${typeof t}`);return t}var Tr=K,kn=(...t)=>L(
...t),Sr=t=>ve(t),it=bt,_n=t=>lr(t),It=BigInt(0),Rr=BigInt(1),Os=t=>t?`"${t}" `:"";function ce(t,e=""){
if(typeof t!="boolean")throw new TypeError(Os(e)+"expected boolean, got type="+typeof t);return t}function Bs(t){
if(typeof t=="bigint"){if(!Ae(t))throw new RangeError("positive bigint expected, got "+t)}else Ge(t);
return t}function at(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expect\
ed number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(
n+"expected safe integer, got "+t)}}function kr(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?It:BigInt("0x"+t)}function Nt(t){return kr(K(t))}function Ye(t){return kr(K(Re(de(t)).reverse()))}
function In(t,e){if(xe(e),e===0)throw new Error("zero output length is invalid");t=Bs(t);let n=e*2,r=t.
toString(16);if(r.length>n)throw new RangeError("number is too large");return ve(r.padStart(n,"0"))}
function _r(t,e){return In(t,e).reverse()}function Re(t){return Uint8Array.from(Q(t))}function Ae(t){return typeof t=="bigint"&&It<=t}function $n(t,e,n){return Ae(t)&&Ae(e)&&Ae(n)&&e<=t&&
t<n}function Nn(t,e,n,r){if(!$n(e,n,r))throw new RangeError("expected valid "+t+": "+n+" <= n < "+r+
", got "+e)}function Hn(t){if(t<It)throw new Error("expected non-negative bigint, got "+t);return t===
It?0:t.toString(2).length}var Ir=t=>(Ge(t,"n"),(Rr<<BigInt(t))-Rr);function pe(t,e={},n={},r="object"){Be(t,r),Be(e,"fields"),Be(n,"optFields");function o(i,a,c){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,u;if(!c&&a==="function")u=t[i];else try{u=j(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(c&&u===void 0)return;let d=typeof u;
if(d!==a||u===null)throw new TypeError(`${f} is invalid: expected ${a}, got ${d}`)}let s=(i,a)=>Object.
entries(i).forEach(([c,f])=>o(c,f,a));s(e,!1),s(n,!0)}var G=BigInt(0),D=BigInt(1),qe=BigInt(2),Hr=BigInt(3),Un=BigInt(4),Ur=BigInt(5),As=BigInt(7),qr=BigInt(
8),Rs=BigInt(9),Ts=BigInt(15),Mr=BigInt(16),Ss=BigInt("0x10000000000000000");function Z(t,e){if(e<=G)
throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=G?n:e+n}function ks(t,e,n){
if(n<=D)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof e);if(e<G)throw new Error("invalid exponent, negati\
ves unsupported");if(e===G)return D;if(e===D)return t;let r=t%n;if(r<G&&(r+=n),e<Ss){let a=D;for(;e>
G;)e&D&&(a=a*r%n),r=r*r%n,e>>=D;return a}let o=[];for(;e>G;)o.push(Number(e&Ts)),e>>=Un;let s=new Array(
16);s[0]=D,s[1]=r;for(let a=2;a<16;a++)s[a]=s[a-1]*r%n;let i=s[o[o.length-1]];for(let a=o.length-2;a>=
0;a--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let c=o[a];c!==0&&(i=i*s[c]%n)}return i}function fe(t,e,n){if(n<=
D)throw new Error("pow2: expected modulus > 1, got "+n);if(e<G)throw new Error("pow2: expected non-n\
egative exponent, got "+e);let r=t;for(;e-- >G;)r*=r,r%=n;return r}function $r(t,e){if(t===G)throw new Error(
"invert: expected non-zero number");if(e<=D)throw new Error("invert: expected modulus > 1, got "+e);
let n=Z(t,e),r=e,o=G,s=D;for(;n!==G;){let a=r/n,c=r-n*a,f=o-s*a;r=n,n=c,o=s,s=f}if(r!==D)throw new Error(
"invert: does not exist");return Z(o,e)}function qn(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}function Mn(t,e){
if((t&D)===G)throw new Error(e+": expected odd modulus, got "+t)}function Cr(t,e){let n=t,r=(n.ORDER+
D)/Un,o=n.pow(e,r);return qn(n,o,e),o}function _s(t,e){let n=t,r=(n.ORDER-Ur)/qr,o=n.mul(e,qe),s=n.pow(
o,r),i=n.mul(e,s),a=n.mul(n.mul(i,qe),s),c=n.mul(i,n.sub(a,n.ONE));return qn(n,c,e),c}function Is(t){
let e=qt(t),n=Pr(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+As)/Mr;return((a,c)=>{let f=a,
u=f.pow(c,i),d=f.mul(u,r),l=f.mul(u,o),p=f.mul(u,s),x=f.eql(f.sqr(d),c),m=f.eql(f.sqr(l),c);u=f.cmov(
u,d,x),d=f.cmov(p,l,m);let g=f.eql(f.sqr(d),c),v=f.cmov(u,d,g);return qn(f,v,c),v})}function Pr(t){if(t<
Hr)throw new Error("sqrt is not defined for small field");Mn(t,"tonelliShanks");let e=t-D,n=0;for(;e%
qe===G;)e/=qe,n++;let r=qe,o=qt(t);for(;ct(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square \
root: probably non-prime P");if(n===1)return Cr;let s=o.pow(r,e),i=(e+D)/qe;return function(c,f){let u=c;
if(u.is0(f))return f;if(ct(u,f)!==1)throw new Error("Cannot find square root");let d=n,l=u.mul(u.ONE,
s),p=u.pow(f,e),x=u.pow(f,i);for(;!u.eql(p,u.ONE);){if(u.is0(p))throw new Error("Cannot find square \
root: probably non-prime P");let m=1,g=u.sqr(p);for(;!u.eql(g,u.ONE);)if(m++,g=u.sqr(g),m===d)throw new Error(
"Cannot find square root");let v=D<<BigInt(d-m-1),B=u.pow(l,v);d=m,l=u.sqr(B),p=u.mul(p,l),x=u.mul(x,
B)}return x}}function $s(t){return Mn(t,"Fp.sqrt"),t%Un===Hr?Cr:t%qr===Ur?_s:t%Mr===Rs?Is(t):Pr(t)}var jr=(t,e)=>(Z(
t,e)&D)===D,Ns=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function Xe(t){if(Be(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);at(t.BYTES,"BYTES"),at(t.BITS,"BIT\
S");for(let e of Ns)Ue(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=D)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}function Ut(t,e,n=!1){Xe(t),$t(e,"nums"),ce(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((a,c,f)=>r.is0(c)?a:(o[f]=a,r.mul(a,c)),r.ONE),i=r.inv(s);return e.reduceRight((a,c,f)=>r.
is0(c)?a:(o[f]=r.mul(a,o[f]),r.mul(a,c)),i),o}function ct(t,e){Xe(t);let n=t;Mn(n.ORDER,"FpLegendre");let r=(n.ORDER-D)/qe,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),a=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!a)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}function Hs(t,e){if(e!==void 0&&Ge(e),t<=G)throw new Error("invalid n length: expected positive n, g\
ot "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=Hn(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}var Nr=new WeakMap,
Ht=class{ORDER;BITS;BYTES;isLE;ZERO=G;ONE=D;_lengths;_mod;constructor(e,n={}){if(e<=D)throw new Error(
"invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,pe(n,{},{BITS:"number",sqrt:"functio\
n",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=j(n,"BITS"),s=j(n,"sqrt"),i=j(
n,"isLE"),a=j(n,"allowedLengths"),c=j(n,"modFromBytes");typeof o=="number"&&(r=o),typeof s=="functio\
n"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="boolean"&&(this.isLE=i),a&&
(this._lengths=Object.freeze(a.slice())),typeof c=="boolean"&&(this._mod=c);let{nBitLength:f,nByteLength:u}=Hs(
e,r);if(u>2048)throw new Error("invalid field: expected ORDER of <= 2048 bytes");this.ORDER=e,this.BITS=
f,this.BYTES=u,Object.freeze(this)}create(e){return Z(e,this.ORDER)}isValid(e){if(typeof e!="bigint")
throw new TypeError("invalid field element: expected bigint, got "+typeof e);return G<=e&&e<this.ORDER}is0(e){
return e===G}isValidNot0(e){return!this.is0(e)&&this.isValid(e)}isOdd(e){return(e&D)===D}neg(e){return Z(
-e,this.ORDER)}eql(e,n){return e===n}sqr(e){return Z(e*e,this.ORDER)}add(e,n){return Z(e+n,this.ORDER)}sub(e,n){
return Z(e-n,this.ORDER)}mul(e,n){return Z(e*n,this.ORDER)}pow(e,n){return ks(e,n,this.ORDER)}div(e,n){
return Z(e*$r(n,this.ORDER),this.ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){
return e*n}inv(e){return $r(e,this.ORDER)}sqrt(e){let n=Nr.get(this);return n||Nr.set(this,n=$s(this.
ORDER)),n(this,e)}toBytes(e){return this.isLE?_r(e,this.BYTES):In(e,this.BYTES)}fromBytes(e,n=!1){Q(
e),ce(n,"skipValidation");let{_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:a}=this;if(r){if(e.length<1||!r.
includes(e.length)||e.length>o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);
let f=new Uint8Array(o);f.set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fr\
omBytes: expected "+o+" bytes, got "+e.length);let c=s?Ye(e):Nt(e);if(a&&(c=Z(c,i)),!n&&!this.isValid(
c))throw new Error("invalid field element: outside of range 0..ORDER");return c}invertBatch(e){return Ut(
this,e,!0)}cmov(e,n,r){return ce(r,"condition"),r?n:e}};function qt(t,e={}){return Object.freeze(Ht.
prototype),new Ht(t,e)}var jn=BigInt(0),ft=BigInt(1),Us=BigInt(4),Cn=16,Fr=128,qs=5,Dr=2**31;function ut(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);Ue(e.fromAffine,"\
Point.fromAffine"),Ue(e.fromBytes,"Point.fromBytes"),Ue(e.fromHex,"Point.fromHex"),Be(e.BASE,"Point.\
BASE"),Be(e.ZERO,"Point.ZERO"),Xe(e.Fp),Xe(e.Fn)}function zr(t,e){ut(t),Kr(e,t);let n=Ut(t.Fp,e.map(
r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}function Ms(t,e,n=1){if(Ge(t,"windowSiz\
e"),t<n||t>e)throw new RangeError("invalid window size, expected ["+n+".."+e+"], got W="+t)}function Cs(t,e){
let n=t*(4*e+128);if(n>Dr)throw new RangeError("invalid window size: table would need ~"+Math.ceil(n/
2**20)+" MiB, max "+Dr/2**20+" MiB")}function Ps(t,e){if(t!==void 0){Ue(t,"randomBytes");try{let n=t(
e);if(!it(n)||n.length!==e)return}catch{return}return t}}function Kr(t,e){$t(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}function js(t,e,n){if(!Array.isArray(
t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?e.isValid(r):Ae(r)&&
r<n))throw new Error("invalid scalar at index "+o)})}var Zr=new WeakMap;function Pn(t){return Zr.get(
t)||1}function Fs(t,e){let n=t.double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}function Ds(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>jn;){let i=0;t&ft&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=ft}return s}function Ls(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(e),a=[];for(let c=0;c<
n;c++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=ft),a.push(f)}if(t!==jn)throw new Error("invalid wnaf");
return a}function zs(t,e,n){let r=0;for(let s of n)r=Math.max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){
s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){let a=n[i][s];if(a){let c=e[i][Math.abs(a)-1>>1];
o=o.add(a<0?c.negate():c)}}}return o}var Mt=class{Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
ut(e),this.randomBytes=Ps(n,Cn),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],a=e;for(let c=0;c<o;c++){let f=a;for(let u=0;u<s;u++)i.push(f),
f=f.add(a);a=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),a=Ls(n,r,o),c=this.ZERO,f=this.BASE;for(let u=0;u<o;u++){let d=a[u],l=u*i,p=Math.
abs(d)-1,x=s[l];for(let g=1;g<i;g++)x=g===p?s[l+g]:x;let m=x.negate();d===0?f=f.add(s[l]):c=c.add(d<
0?m:x)}return{p:c,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(a=>a.W===
e&&a.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!$n(n,ft,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=Pn(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+Fr,s=this.randomBytes(Cn);if(!it(s)||s.length!==Cn)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Nt(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=qs,s=1<<o,i=Ir(o),a=new Array(s);a[0]=this.ZERO;for(let u=1;u<s;u++)a[u]=a[u-1].add(e);let c=Math.
ceil(r/o),f=this.ZERO;for(let u=c-1;u>=0;u--){if(u!==c-1)for(let p=0;p<o;p++)f=f.double();let d=Number(
n>>BigInt(u*o)&i),l=a[0];for(let p=1;p<s;p++)l=p===d?a[p]:l;f=f.add(l)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===ft?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!Ae(n))throw new Error("invalid scalar");let o=Pn(e);if(o===1||n>=this.Point.Fn.ORDER)return Ks(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),Ms(n,this.bits);let r=Math.ceil((this.bits+Fr)/n)+1;Cs(r*2**(n-1),this.Point.Fp.
BYTES),Zr.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return Pn(e)!==1}};function Ks(t,e,n,r=!1){
if(ut(t),Kr(e,t),ce(r,"allowOversized"),js(n,t.Fn,r?t.Fn.ORDER**Us:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>Fs(i,4)),s=n.map(i=>Ds(i,4));return zs(
t.ZERO,o,s)}function Lr(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return Xe(e),e}else return qt(t,{isLE:n})}function Vr(t,e,n={},r){if(t!=="weierstrass"&&t!=="e\
dwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===void 0&&(r=t==="edw\
ards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);pe(n);let o=t==="w\
eierstrass"?"b":"d",s={};for(let c of["p","n","h","Gx","Gy","a",o]){let f=j(e,c);f!==void 0&&(s[c]=f)}
for(let c of["p","n","h"]){let f=s[c];if(!(Ae(f)&&f!==jn))throw new Error(`CURVE.${c} must be positi\
ve bigint`)}let i=Lr(s.p,j(n,"Fp"),r),a=Lr(s.n,j(n,"Fn"),r);for(let c of["Gx","Gy","a",o])if(!i.isValid(
s[c]))throw new Error(`CURVE.${c} must be valid field element of CURVE.Fp`);return e=Object.freeze({
...e,...s}),{CURVE:e,Fp:i,Fn:a}}function Gr(t,e){return function(r){let o=t(r);return{secretKey:o,publicKey:e(
o)}}}var Ct=BigInt(0),ht=BigInt(1),Pt=BigInt(2),Zs=BigInt(4),Yr=BigInt(8);function Vs(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),a=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,a)}function Xr(t,e={}){
pe(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=Vr("edwards",t,n,j(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.
CURVE,{h:a}=i;if(ct(o,i.a)!==1)throw new Error("edwards: CURVE.a must be a square in Fp for complete\
 addition formulas");if(ct(o,i.d)!==-1)throw new Error("edwards: CURVE.d must be a non-square in Fp \
for complete addition formulas");pe(n,{},{uvRatio:"function",randomBytes:"function"});let c=j(n,"ran\
domBytes")??_n,f=j(n,"uvRatio"),u=Pt<<BigInt(o.BYTES*8)-ht;if(!o.isLE)throw new RangeError("edwards:\
 Fp must be little-endian");if(o.ORDER>=u>>ht)throw new RangeError("edwards: Fp needs a spare top bi\
t for the sign of x, use wider Fp");function d(O){if(!o.isOdd)throw new Error("Field does not have .\
isOdd()");return o.isOdd(O)}let l=f===void 0?(O,b)=>{try{return{isValid:!0,value:o.sqrt(o.div(O,b))}}catch{
return{isValid:!1,value:Ct}}}:f;if(!Vs(o,i,i.Gx,i.Gy))throw new Error("bad curve params: generator p\
oint");let p=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.mul(i.a,O);function x(O,b,w=!1){
let y=w?ht:Ct;return Nn("coordinate "+O,b,y,o.ORDER),b}function m(O){if(!(O instanceof g))throw new Error(
"EdwardsPoint expected")}class g{static BASE=new g(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new g(
o.ZERO,o.ONE,o.ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(b,w,y,I){this.X=x("x",b),this.
Y=x("y",w),this.Z=x("z",y,!0),this.T=x("t",I),Object.freeze(this)}static CURVE(){return i}static fromAffine(b){
if(b instanceof g)throw new Error("extended point not allowed");let{x:w,y}=b||{};return x("x",w),x("\
y",y),new g(w,y,o.ONE,o.mul(w,y))}static fromBytes(b,w=!1){let y=o.BYTES,{a:I,d:H}=i;b=Re(Q(b,y,"poi\
nt")),ce(w,"zip215");let q=Re(b),_=b[y-1];q[y-1]=_&-129;let S=Ye(q),M=w?u:o.ORDER;Nn("point.y",S,Ct,
M);let U=o.sqr(S),T=o.sub(U,o.ONE),A=o.sub(o.mulN(H,U),I),{isValid:E,value:R}=l(T,A);if(!E)throw new RangeError(
"bad point: invalid y coordinate");let k=d(R),$=(_&128)!==0;if(!w&&o.is0(R)&&$)throw new RangeError(
"bad point: x=0 and x_0=1");return $!==k&&(R=o.neg(R)),g.fromAffine({x:R,y:w?o.create(S):S})}static fromHex(b,w=!1){
return g.fromBytes(Sr(b),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(b=6,w=!0){
return ce(w,"isLazy"),B.setWindowSize(this,b),w||this.multiply(Pt),this}assertValidity(){let b=this,
{a:w,d:y}=i;if(b.is0())throw new RangeError("bad point: ZERO");let{X:I,Y:H,Z:q,T:_}=b,S=o.sqr(I),M=o.
sqr(H),U=o.sqr(q),T=o.sqr(U),A=o.mul(S,w),E=o.mul(o.add(A,M),U),R=o.add(T,o.mul(y,o.mul(S,M)));if(!o.
eql(E,R))throw new RangeError("bad point: equation left != right (1)");let k=o.mul(I,H),$=o.mul(q,_);
if(!o.eql(k,$))throw new RangeError("bad point: equation left != right (2)")}equals(b){m(b);let{X:w,
Y:y,Z:I}=this,{X:H,Y:q,Z:_}=b,S=o.mul(w,_),M=o.mul(H,I),U=o.mul(y,_),T=o.mul(q,I);return o.eql(S,M)&&
o.eql(U,T)}is0(){return this.equals(g.ZERO)}negate(){return new g(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:b,Y:w,Z:y}=this,I=o.sqr(b),H=o.sqr(w),q=o.mul(o.sqr(y),Pt),_=p(I),S=o.addN(b,
w),M=o.sub(o.subN(o.sqr(S),I),H),U=o.addN(_,H),T=o.subN(U,q),A=o.subN(_,H),E=o.mul(M,T),R=o.mul(U,A),
k=o.mul(M,A),$=o.mul(T,U);return new g(E,R,$,k)}add(b){m(b);let{d:w}=i,{X:y,Y:I,Z:H,T:q}=this,{X:_,Y:S,
Z:M,T:U}=b,T=o.mul(y,_),A=o.mul(I,S),E=o.mul(o.mulN(q,w),U),R=o.mul(H,M),k=o.sub(o.subN(o.mulN(o.addN(
y,I),o.addN(_,S)),T),A),$=o.subN(R,E),V=o.addN(R,E),J=o.sub(A,p(T)),ee=o.mul(k,$),re=o.mul(V,J),oe=o.
mul(k,J),me=o.mul($,V);return new g(ee,re,me,oe)}subtract(b){return m(b),this.add(b.negate())}multiply(b){
if(!s.isValidNot0(b))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:y}=B.
mulSecret(this,b,a,v);return v([w,y])[0]}multiplyUnsafe(b){if(!s.isValid(b))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return b===Ct?g.ZERO:this.is0()||b===ht?this:B.mulUnsafe(
this,b,v)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return B.mulUnsafe(this,i.
n).is0()}toAffine(b){let w=this,y=b;if(y!=null&&typeof y!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof y);let{X:I,Y:H,Z:q}=w,_=w.is0();y==null&&(y=_?o.create(Yr):o.inv(
q));let S=o.mul(I,y),M=o.mul(H,y),U=o.mul(q,y);if(_)return{x:o.ZERO,y:o.ONE};if(!o.eql(U,o.ONE))throw new Error(
"invZ was invalid");return{x:S,y:M}}clearCofactor(){return a===ht?this:a===Pt?this.double():a===Zs?this.
double().double():a===Yr?this.double().double().double():this.multiplyUnsafe(a)}toBytes(){let{x:b,y:w}=this.
toAffine(),y=o.toBytes(w);return y[y.length-1]|=d(b)?128:0,y}toHex(){return Tr(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let v=O=>zr(g,O),B=new Mt(g,c);return B.bits>=6&&
g.BASE.precompute(6),Object.freeze(g.prototype),Object.freeze(g),g}function Wr(t,e,n={}){if(ut(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;pe(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=j(o,"prehash"),{BASE:i,Fp:a,Fn:c}=t;if(!c.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,u=2*a.BYTES;if(f!==void 0&&(at(f,"hash.outputLen"),f!==u))throw new Error(
`hash.outputLen must be ${u}, got ${f}`);let d=j(o,"randomBytes")??_n,l=j(o,"toMontgomery"),p=j(o,"t\
oMontgomerySecret"),x=j(o,"adjustScalarBytes"),m=x===void 0?E=>E:x,g=j(o,"domain"),v=g===void 0?(E,R,k)=>{
if(ce(k,"phflag"),R.length||k)throw new Error("Contexts/pre-hash are not supported");return E}:g;function B(E){
return c.create(Ye(E))}function O(E){let R=S.secretKey;Q(E,S.secretKey,"secretKey");let k=Q(r(E),2*R,
"hashedSecretKey"),$=m(k.slice(0,R)),V=k.slice(R,2*R),J=B($);return{head:$,prefix:V,scalar:J}}function b(E){
let{head:R,prefix:k,scalar:$}=O(E),V=i.multiply($),J=V.toBytes();return{head:R,prefix:k,scalar:$,point:V,
pointBytes:J}}function w(E){return b(E).pointBytes}function y(E=Uint8Array.of(),...R){let k=kn(...R);
return B(r(v(k,Q(E,void 0,"context"),!!s)))}function I(E,R,k={}){pe(k,{},{},"options"),E=Re(Q(E,void 0,
"message"));let $=j(k,"context");$!==void 0&&($=Re(Q($,void 0,"context"))),s&&(E=s(E));let{prefix:V,
scalar:J,pointBytes:ee}=b(R),re=y($,V,E),oe=i.multiply(re).toBytes(),me=y($,oe,ee,E),$e=c.create(re+
me*J);if(!c.isValid($e))throw new Error("sign failed: invalid s");let se=kn(oe,c.toBytes($e));return Q(
se,S.signature,"result")}let H={zip215:j(o,"zip215")};function q(E,R,k,$=H){pe($);let V=j($,"context"),
J=j($,"zip215"),ee=J===void 0?!!H.zip215:J,re=S.signature;E=Re(Q(E,re,"signature")),R=Q(R,void 0,"me\
ssage"),k=Re(Q(k,S.publicKey,"publicKey")),ee!==void 0&&ce(ee,"zip215"),v(Uint8Array.of(),V===void 0?
Uint8Array.of():Q(V,void 0,"context"),!!s),s&&(R=s(R));let oe=re/2,me=E.subarray(0,oe),$e=Ye(E.subarray(
oe,re)),se,Ee,Ne;try{se=t.fromBytes(k,ee),Ee=t.fromBytes(me,ee),Ne=i.multiplyUnsafe($e)}catch{return!1}
if(!ee&&se.isSmallOrder())return!1;let Le=y(V,me,k,R);return Ee.add(se.multiplyUnsafe(Le)).subtract(
Ne).clearCofactor().is0()}let _=a.BYTES,S={secretKey:_,publicKey:_,signature:2*_,seed:_};function M(E){
return E=E===void 0?d(S.seed):E,Q(E,S.seed,"seed")}function U(E){return it(E)&&E.length===S.secretKey}
function T(E,R){R!==void 0&&ce(R,"zip215");try{return!!t.fromBytes(E,R===void 0?H.zip215:R)}catch{return!1}}
let A={getExtendedPublicKey:b,randomSecretKey:M,isValidSecretKey:U,isValidPublicKey:T,toMontgomery(E){
if(l===void 0)throw new Error("Montgomery conversion is not supported for this curve");return l(t.fromBytes(
E))},toMontgomerySecret(E){if(p===void 0)throw new Error("Montgomery conversion is not supported for\
 this curve");return p(E)}};return Object.freeze(S),Object.freeze(A),Object.freeze({keygen:Gr(M,w),getPublicKey:w,
sign:I,verify:q,utils:A,Point:t,lengths:S})}var Fn=BigInt(1),Jr=BigInt(2);var Gs=BigInt(5),Ys=BigInt(8),Dn=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Xs={p:Dn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Ys,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function Ws(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Dn,a=t*t%
s*t%s,c=fe(a,Jr,s)*a%s,f=fe(c,Fn,s)*t%s,u=fe(f,Gs,s)*f%s,d=fe(u,e,s)*u%s,l=fe(d,n,s)*d%s,p=fe(l,r,s)*
l%s,x=fe(p,o,s)*p%s,m=fe(x,o,s)*p%s,g=fe(m,e,s)*u%s;return{pow_p_5_8:fe(g,Jr,s)*t%s,b2:a}}function to(t){
return t[0]&=248,t[31]&=127,t[31]|=64,t}var Qr=BigInt("196811613767075059568070793049885420154460665\
15923890162744021073123829784752");function Js(t,e){let n=Dn,r=Z(e*e*e,n),o=Z(r*r*e,n),s=Ws(t*o).pow_p_5_8,
i=Z(t*r*s,n),a=Z(e*i*i,n),c=i,f=Z(i*Qr,n),u=a===t,d=a===Z(-t,n),l=a===Z(-t*Qr,n);return u&&(i=c),(d||
l)&&(i=f),jr(i,n)&&(i=Z(-i,n)),{isValid:u||d,value:i}}var Ln=Xr(Xs,{uvRatio:Js}),eo=Ln.Fp;function Qs(t){
let{y:e}=t;return eo.toBytes(eo.div(Fn+e,Fn-e))}function ei(t){let e=Ln.Fp.BYTES;return de(t,e),to(Bn(
t.subarray(0,e))).slice(0,e)}function ti(t){return Wr(Ln,Bn,Object.assign({adjustScalarBytes:to,toMontgomery:Qs,toMontgomerySecret:ei,
zip215:!0},t))}var dt=ti({});var jt=globalThis.process?.versions?.node?await import("node:crypto"):void 0,no=t=>jt?.randomBytes(t)??
crypto.getRandomValues(new Uint8Array(t));function Ft(t,e,n){if(jt){let o={kty:"OKP",crv:"Ed25519",x:Buffer.
from(t,"hex").toString("base64url")};try{let s=jt.createPublicKey({key:o,format:"jwk"});if(jt.verify(
null,e,s,n))return!0}catch{}}return dt.verify(n,e,P(t,32),{zip215:!0})}function ue(t){let e=!1;try{e=
!dt.Point.fromHex(t,!1).isSmallOrder()}catch{}h(e,`${t} is no public key, or a weak one`)}var Y=t=>C(
"",t).slice(0,16),Dt="0".repeat(16),te=1,Lt=2,ro=3,oo=7,so=9,io=10,ao=11,zt=15;function co(t,e,n){return L(
W("juno1"),ie(t,1),P(e),n)}function he(t,e,n,r,o,s){let i=Ft(t,co(e,n,r),o);h(i,`the signature of ${s}\
 is not one of key ${Y(t)}`)}function ni(t){let e=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.
exec(t);h(e,"this is no key file");let n=P(e[2]),r=K(dt.getPublicKey(n));return h(r===e[1],"the publ\
ic key in the file is not that of the secret"),{secret:n,id:Y(r)}}function fo(t,e,n,r){return dt.sign(
co(e,n,r),t.secret)}var we=["","term-start","command","batch","config","key","mode","noop"],Te=4;function lt(t){let[e,n,
r]=[t.u64(),t.u64(Tt),t.byte(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}function Me(t){
let[e,n,r]=[t.u64(),t.u64(),t.u64(Tt)],[o,s]=[t.byte(1,2,3,4,5,6,7),t.sized(524288)];return h(e,"ent\
ry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:C("",s)}}function ne(t,e,n){let r=L(ie(e,
8),ie(n.term,8),ie(n.time,8),ie(n.type,1));return C("juno1/entry",t,r,n.payloadHash)}function Kn(t){
let e=t.at;t.byte(1);let n=t.u32(),r=v=>({node:v.u32(),address:v.line(),key:v.hex(32)}),[o,s]=[t.list(
100,r),t.list(1e3,r)],i=t.list(100,v=>({name:v.name(),key:v.hex(32)})),[a,c]=[Number(t.uvarint(100n)),
t.u32()];h(t.uvarint(),"no checkpoints");let f=[...o,...s,...i].map(v=>v.key),u=new Map(f.map(v=>[Y(
v),v])),d=new Map(o.map(v=>[v.node,v.key])),l=[...o,...s].map(v=>v.node);for(let v of[o,s]){let B=v.
every((O,b)=>b===0||v[b-1].node<O.node);h(B,"nodes that are not in order")}h(St(i.map(v=>v.name)),"a\
dministrators that are not in order"),h(!l.includes(0)&&new Set(l).size===l.length,"a node twice, or\
 node 0"),h(u.size===f.length&&!u.has(Dt),"a key that is there twice"),h(a<=i.length,"more approvals\
 wanted than there are administrators"),h(d.has(c),"a first leader who does not vote");let p=new Map(
i.map(v=>[Y(v.key),v.key])),x=Math.floor((o.length-1)/3),m=Math.ceil((o.length+x+1)/2),g=C("juno1/co\
nfig",t.since(e));return{epoch:n,voters:d,admins:p,keys:u,threshold:a,faulty:x,quorum:m,hash:g}}function Ce(t){
let e=t.byte(1,2);t.u64(Tt),t.bytes(32);let n=t.byte(0,1)===1,r=Kn(t),o=a=>({name:a.name(),role:a.byte(
1,2),key:a.hex(32)}),s=t.list(1e4,o);e===2&&t.byte(1,2),h(r.epoch===0,"a genesis of a later epoch"),
h(new Set(s.map(a=>a.name)).size===s.length,"a client twice");let i=new Set(s.map(a=>Y(a.key)));h(i.
size===s.length&&!i.has(Dt),"a client's key that is there twice");for(let a of[...r.keys.values(),...s.
map(c=>c.key)])ue(a);return{ledger:C("juno1/genesis",t.data),open:n,membership:r,clients:s}}function ri(t){
let e=t.at;t.byte(1);let[n,r,o]=[t.u64(),t.u32(),t.byte(0,1,2,3)];o&1&&t.position();let s=o&2?t.position():
void 0;t.position(),h(r,"a vote of node 0");let i=t.since(e);return{term:n,node:r,prepared:s,body:i,
key:t.hex(8),signature:t.bytes(64)}}function Pe(t){let e=Kt(t);return h(e.before&&e.first,"a certifi\
cate that does not stand alone"),{...e,before:e.before,first:e.first}}function Kt(t){t.byte(1),t.byte(
2);let e=t.byte(0,1),[n,r,o]=[t.u64(),t.position(),t.list(100,ri)];if(!e)return{term:n,at:r,votes:o,
headers:[]};let[s,i]=[t.hex(32),lt(t)];return{term:n,at:r,votes:o,before:s,first:i,headers:[i,...t.list(
65536,lt)]}}function zn(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(
St(n.map(r=>r.id)),"approvals that are not in order"),n}function pt(t){t.byte(1);let[e,n]=[t.hex(32),
Kn(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:zn(t),approvals:zn(t)}}function Zn(t){
let e=t.byte(1,2)===2,[n,r]=[(e?t.byte(3):t.byte(0,1))===1,t.uvarint()];return t.text(1024),{upgrade:e,
halted:n,nonce:r,body:t.since(0),approvals:zn(t,100)}}function ae(t){t.byte(1);let[e,n,r,o]=[t.byte(
0,1,2),t.hex(8),t.uvarint(),t.uvarint()],[s,i]=[t.bytes(1)[0],t.text(65536)],a=e===2?t.uvarint():0n,
c=e===2?t.list(63,x=>x.hex(8)):[];h(e!==2||a||c.length,"a long form without a reason"),h(St(c)&&!c.includes(
n),"cosigners that are not in order"),h(r,"request 0");let f=t.since(0),u=e===1?new Uint8Array:t.bytes(
64),d=c.map(()=>t.bytes(64)),l=L(f,...d);return{kind:te,...{form:e,key:n,request:r,expires:o,language:s,
text:i,gas:a,cosigners:c},cosigned:f,cosignatures:d,body:l,signature:u}}function We(t){t.byte(1);let[
e,n,r]=[t.hex(8),t.uvarint(),t.uvarint(4095n)];h(r&&n&&n+r<=Oe,"a batch without commands or numbers");
let[o,s]=[t.hex(32),t.since(0)];return{kind:Lt,key:e,first:n,count:r,root:o,body:s,signature:t.bytes(
64)}}function yt(t){t.byte(1);let[e,n,r]=[t.byte(1,2,3),t.hex(8),t.uvarint()],[o,s,i,a]=[t.name(),t.
byte(1,2),t.hex(32),t.hex(8)],c=t.since(0),f=t.bytes(64);h(r,"request 0"),h(/[^0]/.test(i)===(e!==3),
"with or without a new key"),h(f.some(Boolean)===(e!==3),"with or without a proof of possession"),h(
a!==Dt==(e!==1),"with or without a key that ends");let u=t.since(0);return{kind:io,key:n,request:r,...{
action:e,client:o,role:s,fresh:i,ends:a,unsigned:c,possessed:f},body:u,signature:t.bytes(64)}}function Zt(t){
let e=t.at,[n,r,o,s]=[t.byte(1,2),t.byte(1,2),t.text(32),t.text(65536)];n===2&&(h(t.uvarint(),"a pro\
gram that cost nothing"),t.text(128),t.bytes(32));let i=C("juno1/result",t.since(e)),a=t.text(65536);
return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),{code:o,value:s,message:a,
hash:i}}function Vn(t){t.byte(1);let[e,n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();h(
e&&r&&s.index,"an answer of nobody or to nothing");let i=t.since(0),a=Zt(t),c={node:e,client:n,request:r,
command:o,at:s,result:a},f=L(i,P(a.hash));return{...c,body:f,key:t.hex(8),signature:t.bytes(64)}}var Gt="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",Je=t=>Number(
t>>32n);function gt(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=Je(r.term)+(r.type===Te?1:0);h(Je(e.term)===
o,"an entry of another epoch"),h(e.term>=r.term&&e.time>=r.time,"a term or a time that goes back")})}
function uo(t,e,n){let r=[];for(let i of n.headers){let a=n.at.index+BigInt(r.length);if(a>>64n)break;
r.push(ne(r.at(-1)??n.before,a,i))}h(n.at.index&&r[0]===n.at.hash,"a certificate of another entry th\
an it brings"),gt(n.headers);let o=n.first.type===Te&&Je(n.first.term)===Je(n.term);h(n.first.term===
n.term||o,"a certificate of another term than its entry"),h(Je(n.term)===e.epoch,`a certificate not \
of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[a,c]=[`node${i.node}`,e.voters.get(i.node)],
f=c&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${a} that does not count`),s.push(i.node);let u=i.
prepared&&r[Number(i.prepared.index-n.at.index)]===i.prepared.hash;h(u,`a vote of ${a} for something\
 else`),h(i.key===Y(c),`a vote under a key that is not that of ${a}`),he(c,ro,t,i.body,i.signature,a)}
return h(s.length>=e.quorum,`${s.length} votes, ${e.quorum} are a quorum`),s}function Yt(t){return{members:t.
membership,begin:{index:0n,hash:t.ledger},time:0n}}function Xt(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,a={index:r.index,hash:ne(o,r.index,r)};h(r.type===Te&&le(a,s.at),"an epoch that ends wit\
h another entry");let c=r.index>e.begin.index&&r.time>=e.time;h(c,"an epoch that ends too early"),h(
r.index>1n||o===t,"a first entry that does not follow the genesis"),uo(t,i,s);let f=N(r.payload,pt);
return Gn(t,i,f),{members:f.next,begin:a,time:r.time}}function Gn(t,e,n){let{next:r,approvals:o,possessed:s,
body:i}=n;h(n.previous===e.hash,"a change of other members"),h(r.epoch===e.epoch+1,"an epoch that is\
 not the next one"),Yn(t,e,so,i,o);let a=[...r.keys.keys()].filter(c=>!e.keys.has(c));h(a.length===s.
length,"not one proof of possession for each new key");for(let{id:c,signature:f}of s){let u=r.keys.get(
c);h(u&&a.includes(c),"a proof of possession of a key that is not new"),ue(u),he(u,zt,t,i,f,"a proof\
 of possession")}}function Yn(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;h(s,"a change th\
at too few approved");for(let{id:i,signature:a}of o){let c=e.admins.get(i);h(c,`an approval by ${i},\
 who is no administrator`),he(c,n,t,r,a,"an approval")}}function Wt(t,e,n){let r=Jt(e,n.term,n.at),o=uo(
t,r.members,n),s=e[r.members.epoch+1],i=!s||n.first.type!==Te||le(n.at,s.begin);return h(i,"an epoch\
 with two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:o}}
function Jt(t,e,n){let r=Je(e),[o,s]=[t[r],t[r+1]];h(o,`epoch ${r}, whose members are not proven`),h(
n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<s.begin.index||le(
n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}function Qt(t,e,n,r){let[o,s]=[t,0];
for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path that is too sho\
rt"),o=e%2n===0n?C("",o,i):C("",i,o)}return h(s===r.length,"a path that is too long"),o}function oi(t,e){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(t.subarray(0,16)));
h(n,"this is no export");let r=ai(ii(t.subarray(16)),n[1]!=="1",e),{ledger:o,tip:s}=r;r.settle(!0),h(
le(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",Gt];return e||i.push("not proven: that this is the \
ledger you mean; compare its hash"),i}var si=1<<29;function ii(t){let e=[],n=0,r=new Br(o=>{n+=o.length,
h(n<=si,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.push(
t,!0),L(...e)}catch(o){throw o instanceof X?o:new X(`this export is damaged: ${o}`)}}var[en,Xn,Wn,Jn,
ho]=[1,4,5,6,7];function ai(t,e,n){let r=new Ze(t),o=e?[en,ho,Xn,Jn]:[en,Xn,Wn,Jn],s,i=-1;for(;;){let a=r.
at,c=r.byte(1,2,3,4,5,6,7);h(c!==2&&c!==3,"it begins with a state: only whole ledgers are checked he\
re");let f=new Ze(r.bytes(r.u32()));r.bytes(4);let u=o.indexOf(e&&c===Wn?Xn:c),d=u>i||u===i&&c!==en;
if(h(f.data.length&&d,`a frame of type ${c} in the wrong place`),i=u,c===en){let l=N(f.data,Ce);h((n??
l.ledger)===l.ledger,`it is of ledger ${l.ledger}`),s=new Qn(l);continue}if(h(s,"an export without a\
 genesis"),c===Jn){let[l,p,x]=[f.u64(),f.u64(),f.hex(32)],m=!l&&p===s.tip.index&&f.at===f.data.length;
return h(m&&x===C("",t.subarray(0,a)),"an export that was changed"),h(r.at===t.length,"something beh\
ind the end"),s}if(c===ho)s.end(N(f.data,ci));else if(c===Wn)s.record(f,e);else for(;f.at<f.data.length;)
s.append(Me(f))}}function ci(t){let[e,n]=[t.hex(32),Me(t)];return{before:e,entry:n,certificate:Pe(t)}}
var fi=2,lo=4096n,Qn=class{ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};batch;constructor(e){this.ledger=e.ledger,this.epochs=[Yt(e)],this.tip=this.proven=
{index:0n,hash:e.ledger},this.hashes=[e.ledger],this.members=e.membership;for(let{name:n,role:r,key:o}of e.
clients)this.keys.set(Y(o),{client:n,role:r,key:o})}end(e){let n=Number(e.certificate.term>>32n),r=this.
epochs[n+1];if(!r){this.epochs.push(Xt(this.ledger,this.epochs.at(-1),e));return}let{index:o}=e.entry,
s={index:o,hash:ne(e.before,o,e.entry)};h(le(r.begin,s),`epoch ${n} with two ends`)}record(e,n){let[
r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);if(h(!n||o<=this.tip.index,"a record befo\
re its entry"),r===32){let i=N(s,Kt);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,a]=N(s,d=>(d.byte(1),[d.sized(524288),Pe(d)])),
{first:c,before:f}=a,u=c.type===Te&&c.payloadHash===C("",i);h(u&&a.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:a,entry:{index:o,payload:i,...c}})}}settle(e){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(d=>d.prepared?.index??0n).reduce((d,l)=>d>l?d:l,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!e)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let a=n.before??this.hashes[i-1],c=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),u=n.first?n.headers:f;Wt(this.ledger,this.epochs,{...n,before:a,first:c,headers:u}),n.at.
index>this.proven.index&&(this.proven=n.at)}if(e)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(e){h(e.index===this.
tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&gt([n,e]),
this.judge(e);let{payload:r,...o}=e;this.headers.push(o),this.tip={index:e.index,hash:ne(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}judge(e){let n=we[e.type];if(n==="command")return this.command(
e);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=N(e.payload,We);h(!this.mode.
halted,"a batch while the ledger is halted"),this.check(this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n===
"key")this.changeKey(e);else if(n==="config"){let r=N(e.payload,pt);Gn(this.ledger,this.members,r),this.
members=r.next}else if(n==="mode"){let r=N(e.payload,Zn);h(r.nonce>this.mode.nonce,"a halt or resume\
 that was there before");let o=this.members;if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].
map(i=>[Y(i),i]));o={...o,admins:s,threshold:s.size}}Yn(this.ledger,o,ao,r.body,r.approvals),this.mode=
r}else h(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=N(e.payload,
ae);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);if(h(!n.expires||
n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),s.push(C("\0",e.payload)),!(s.length<o.count)&&(h(ui(s)===o.root,"a batch of other co\
mmands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return h(r&&n.index<=
(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){he(e.key,n.kind,this.ledger,n.body,n.
signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%lo),s=r.highest-
n<lo&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,n>r.highest&&
(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=N(e.payload,yt),r=this.signer(
n.key,e);this.check(r,n);let o=this.keys.get(n.ends),s=c=>c?.client===n.client&&c.until===void 0,i=r.
role===fi;if(n.action===1)h(i&&![...this.keys.values()].some(s),"a client that cannot be registered");else{
h(o&&s(o),"a key that has ended, or is of somebody else");let c=n.action===2?r===o&&r.role===n.role:
r.client===n.client;h(c||i&&n.action===3,"a key that somebody else changed"),o.until=e.index}if(this.
use(r.client,n.request),n.action===3)return;let a=Y(n.fresh);ue(n.fresh),h(!this.keys.has(a),"a new \
key that is not new"),he(n.fresh,zt,this.ledger,n.unsigned,n.possessed,"a new key"),this.keys.set(a,
{client:n.client,role:n.role,key:n.fresh})}};function ui(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:C("",r,o))}t=e}return t[0]}var yo="##CODE",hi=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
di=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|Group)([ \t\r\n"{]|$)/,li=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function tn(t){let e=t.replace(/^[ \t\r\n]+/,""),n=e.includes(yo);if(di.test(e)&&(!n||po(e,!1)))return 3;
if(n&&/^[(;]/.test(e)&&po(e,!0))return 2;if(hi.test(e))return 0;let r=[...e.matchAll(li)].some(o=>o[1]);
return e.startsWith("transfer(")||n||r?1:2}function po(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){
let i=t[s];if(o)o=i!==`
`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(yo,s))return!1}}return!r&&n===0}var pi=/^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]/,
go=t=>pi.test(t)&&tn(t)===3;var ye=class extends Error{status=0;details={}},ge=class extends ye{},Se=class extends ye{status=409},
ke=class extends ye{status=409},Qe=class extends Error{constructor(n,r,o){let s=o?`repeat the call w\
ith the idempotency key ${JSON.stringify(o)}`:"submit the same payload again";super(`the command may\
 be in the ledger: ${s}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey},rn=t=>new Promise(
e=>setTimeout(e,t)),mo=t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),on=t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),yi=6e4,nn=class{constructor(e,n){this.url=e;this.token=n}url;token;async open(e,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+e,{headers:o,...n});if(s.ok)return s;throw mi(s.status,
await s.text())}async ask(e,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{},i=AbortSignal.
timeout(yi);return(await this.open(e,{...s,signal:i},o)).json()}async query(e,n){let r=n.map(o=>typeof o==
"bigint"?gi(o):o);return(await this.ask("/v1/query",{sql:e,args:r})).rows}},gi=t=>({type:BigInt.asIntN(
64,t)===t?"integer":"amount",value:String(t)});function mi(t,e){let n=[408,429].includes(t)||t>=500?
ge:ye,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}return r}function xi(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}function wi(t,e,n){return{account:t,
side:"credit",amount:e,currency:n}}function xo(t){let e=t.postings.map(n=>{let r=typeof n.debit=="st\
ring"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.currency}});return{...t,
tags:t.tags??{},postings:e}}var wo=4,bi=100,Ei=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function vi(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?An(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}function Oi(t){h(t.length<=bi,"a number of more than 100 char\
acters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);h(e,`${t}, which no receipt has`);let[,n="",r="",
o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-s.length,a=i>=0&&
i<20?BigInt(s+"0".repeat(i)):-1n;return h(a>=0n&&a<=Oe,`${t} is not an integer from 0 to 2^64-1`),a}
function bo(t){let e=vi(t);JSON.parse(e);let n=e.matchAll(Ei),r=()=>n.next().value[0];function o(s,i){
if(s[0]==='"'){let c=JSON.parse(s);return h(!/\p{Surrogate}/u.test(c),"an unpaired surrogate"),c}if(s!==
"{"&&s!=="[")return Oi(s);if(h(i<wo,`nested more than ${wo} levels deep`),s==="["){let c=[];for(;(s=
r())!=="]";)c.push(o(s,i+1));return c}let a=Object.create(null);for(;(s=r())!=="}";){let c=o(s,i);h(
!(c in a),`duplicate key ${JSON.stringify(c.slice(0,40))}`),a[c]=o(r(),i+1)}return a}return o(r(),0)}
function be(t){return typeof t=="string"?JSON.stringify(t):typeof t!="object"?String(t):Array.isArray(
t)?`[${t.map(be)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${be(n)}:${be(t[n])}`)}\
}`}var Eo="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",vo=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function er(t){let e="";try{e=atob(t??"")}catch{}return h(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}function Oo({checkpoint:t,path:e}){h(W(t).length<=65536,"a checkpoint of more \
than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),h(e.length<=64,
"a path that is too long"),e.forEach(f=>P(f,32));let n=t.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),er(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let a=o.map(f=>{let[u,d,...l]=f.split(" ");h(u==="\u2014"&&d&&!vo.test(d),"a signature of nob\
ody");let p=er(l.join(" "));return h(p.length>=5,"a signature that is none"),{name:d,data:p}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:K(i),signatures:a,path:e}}function Bo(t){let[e,n,...r]=t.
split("+"),o=er(r.join("+"));h(e&&!vo.test(e)&&o.length===33&&o[0]===4,"no key of a witness");let s=K(
o.subarray(1));return ue(s),h(C(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}function Ao(t,e,n,r,o){
if(t){h(t.origin==="juno/"+e,"a checkpoint of another ledger"),h(n.index<=t.size,"an entry that witn\
esses have not seen");let a=Qt(C("\0",n.hash),n.index-1n,t.size,t.path);h(a===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];h(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:a,data:c}of t.signatures){let f=r.find(x=>x.name===
a&&x.id===K(c.subarray(0,4)));if(!f||s.has(f.key))continue;let u=BigInt("0x"+K(c.subarray(4,12)).padStart(
1,"0")),d=W(`cosignature/v1
time ${u}
${t.text}`),l=c.length===76&&u<=253402300799n;h(l&&Ft(f.key,d,c.subarray(12)),`${a} did not sign tha\
t`);let p=new Date(Number(u)*1e3).toISOString();s.set(f.key,`${a} has seen it in the one history tha\
t it knows, at ${p} or before`)}let i=new Set(r.map(a=>a.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(a=>`proven: ${a}`)}function cn(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}var an=t=>`${t>>32n}.${t&0xffffffffn}`,_e=class extends X{proven;constructor(e,n){
super(e),this.proven=n}};function Bi(t){let{status:e,code:n,value:r,message:o}=t,s=L(ie(["ok","refus\
ed"].indexOf(e)+1,1),sn(n),sn(r)),i={status:e,code:n,value:r,message:o},a=BigInt(t.gas??0);return a&&
(h(a>0n&&a<=Oe,"gas that is no number"),i={...i,gas:a,at:t.at||void 0,effects:t.effects},s=L(s,Ve(a),
sn(t.at??""),P(t.effects,32))),s=L(ie(a?2:1,1),s,sn(o)),{...N(s,Zt),status:e,words:i}}function sn(t){
return h(typeof t=="string","a field of the result that is not a string"),Rt(W(t))}function Ai(t,e){
switch(we[t]){case"command":return N(e,ae);case"batch":return N(e,We);case"key":return N(e,yt)}}function Ri(t){
let{batch:e,answers:n,links:r,certificate:o}=t,s=N(P(t.entry.bytes),Me),i=a=>({before:mt(a.previous_hash),
entry:N(P(a.entry),Me),certificate:N(P(a.certificate),Pe)});return h(r.length<=65536&&t.epochs.length<=
4096,"too many links or epochs"),{entry:s,before:mt(t.entry.previous_hash),signed:Ai(s.type,s.payload),
signer:t.signer===void 0?void 0:mt(t.signer),cosigners:(t.cosigners??[]).map(mt),head:e&&N(P(e.head),
We),path:(e?.path??[]).map(mt),result:t.result&&Bi(t.result),answers:n.map(a=>N(P(a.bytes),Vn)),links:r.
map(a=>N(P(a),lt)),certificate:N(P(o.bytes),Pe),ends:t.epochs.map(i),genesis:N(P(t.genesis),Ce),seen:t.
witnessed===void 0?void 0:Oo(t.witnessed)}}function mt(t){return P(t,32),t}var Ro=t=>t.length?t:void 0;
function Ti(t,e){let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===te){let{key:u,request:d,
expires:l,language:p,text:x}=o;i={key:u,request:d,expires:l,language:p,text:x},i={...i,gas:o.gas||void 0,
cosigners:Ro(o.cosigners)}}let a=s&&o?.kind===te?o.request-s.first:0n,c=s&&{place:a,count:s.count,head:e.
batch.head,path:e.batch.path},f=r.votes.map(u=>`node${u.node}`);return{format:t.seen?"juno receipt 2":
"juno receipt 1",cluster:t.genesis.ledger,entry:{index:n.index,hash:ne(t.before,n.index,n),term:an(n.
term),time:cn(n.time),type:we[n.type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},
signer:e.signer,cosigners:Ro(t.cosigners),batch:c,result:t.result?.words,answers:t.answers.map((u,d)=>({
node:`node${u.node}`,bytes:e.answers[d].bytes})),links:e.links,certificate:{index:r.at.index,term:an(
r.term),nodes:f,bytes:e.certificate.bytes},epochs:t.ends.map(({entry:u},d)=>{let{previous_hash:l,entry:p,
certificate:x}=e.epochs[d];return{index:u.index,previous_hash:l,entry:p,certificate:x}}),genesis:e.genesis,
witnessed:t.seen&&{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}function tr(t){h(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=bo(t),n=Ri(e);return h(be(e)===be(Ti(n,e)),"words \
that are not those of its bytes"),n}catch(e){throw e instanceof X?e:new X(`this is no receipt: ${e}`)}}
function je(t,e,n=[],r=n.length){let o=tr(typeof t=="string"?W(t):t),{entry:s,certificate:i,links:a}=o,
c=o.genesis.ledger;h(e===void 0||e===c,`it is of ledger ${c}`);let f=[Yt(o.genesis)];for(let B of o.
ends)f.push(Xt(c,f.at(-1),B));let{members:u,voted:d}=Wt(c,f,i);h(s.index>1n||o.before===c,"a first e\
ntry that does not follow the genesis");let l={index:s.index,hash:ne(o.before,s.index,s)};if(Jt(f,s.
term,l),le(l,i.at))h(!a.length,"links that lead nowhere");else{let B=l;for(let b of a){let w=B.index+
1n;B={index:w,hash:ne(B.hash,w,b)},Jt(f,b.term,B)}let O=B.index+1n===i.at.index&&B.hash===i.before;h(
O,"a chain that does not lead to the certificate"),gt([s,...a,i.first])}let p=`entry ${s.index} (${we[s.
type]}) of ${cn(s.time)}`,x=Si(o),{result:m,problem:g}=ki(o,l,f.at(-1).members),v=[`proven: ${p} is \
in ledger ${c}`,`proven: its chain hash is ${l.hash}, and with it everything before it`,`because ${d.
length} of the ${u.voters.size} voters of epoch ${u.epoch} signed that entry ${i.at.index} is final:\
 ${d.map(B=>`node${B}`).join(", ")}`,...x,...m,...Ao(o.seen,c,l,n.map(Bo),r),`assumed: at most ${u.faulty}\
 of those ${u.voters.size} voters lie`,n.length?Eo:Gt];if(e||v.push("not proven: that this is the le\
dger you mean; compare its hash"),g)throw new _e(g,v);return v}function To(t,e){let n=t.genesis.clients.
find(r=>r.key===e)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:
"attested only: whose key that is; the genesis does not know it, the voters accepted it"}function Si(t){
let{signed:e,signer:n,head:r}=t,o=t.genesis.ledger;if(!e)return h(!n&&!t.cosigners.length&&!r,"a sig\
ner, of an entry that has none"),[];let s=e;if(e.kind===te&&e.form===1){h(r&&r.key===e.key,"a comman\
d of a batch, without the head of its batch");let f=e.request-r.first;h(f>=0n&&f<r.count,"a command \
that is not in its batch");let u=Qt(C("\0",t.entry.payload),f,r.count,t.path);h(u===r.root,"a comman\
d that is not in its batch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&Y(n)===s.key,
"the key of somebody who did not sign"),ue(n),he(n,s.kind,o,s.body,s.signature,"the client");let i=e.
kind===te?`request ${e.request}, ${JSON.stringify(e.text)}`:"it",a=[`proven: key ${s.key} signed ${i}`,
To(t,n)],c=[...t.cosigners];return e.kind===te&&e.cosigners.forEach((f,u)=>{let d=c[0];if(!d||Y(d)!==
f){a.push(`not proven: that key ${f} signed it, which it names`);return}ue(d),he(d,te,o,e.cosigned,e.
cosignatures[u],"a cosigner"),a.push(`proven: key ${f} signed it too`,To(t,d)),c.shift()}),h(!c.length,
"a key of no cosigner"),a}function ki(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===te?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};h(r&&r.kind!==Lt,"a result of an entr\
y that has none");let i=t.genesis.clients.find(p=>p.key===t.signer)?.name??s[0]?.client,a=new Set;for(let p of s){
let[x,m]=[`node${p.node}`,n.voters.get(p.node)],g=p.client===i&&p.request===r.request&&le(p.at,e);h(
g&&p.command===t.entry.payloadHash,"an answer about something else"),h(p.result.hash===o.hash,"an an\
swer with another result"),h(m&&!a.has(p.node),`an answer of ${x}, who is no voter or answered twice`),
h(p.key===Y(m),`an answer under a key that is not that of ${x}`),he(m,oo,t.genesis.ledger,p.body,p.signature,
x),a.add(p.node)}let c=s.some(p=>p.result.message===o.message);if(h(c||!s.length,"a message that is \
not that of any answer"),a.size<=n.faulty){let p=`it has ${a.size} of the ${n.faulty+1} voter signat\
ures that it needs`;return{result:[],problem:`the result is not proven: ${p}; the entry itself is pr\
oven`}}let f=o.value&&JSON.stringify(o.value),u=[o.status,o.code,f].filter(Boolean).join(" "),d=`${a.
size}, it takes ${n.faulty+1}`,l=`voters of epoch ${n.epoch} who signed that`;return{result:[`proven\
: its result is ${u}; ${l}: ${d}`]}}var nr=2n**52n,xt=()=>BigInt("0x"+K(no(8))),So=()=>nr+xt()%nr;function rr(t){try{let{expires:e,request:n}=N(
t,ae);return e/nr===1n?n:void 0}catch(e){if(e instanceof X)return;throw e}}async function fn(t,e,n){
let r="SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[o]=await t.query(r,[e,n]);
if(!o)throw new ge(`the gateway does not show request ${n} of ${e} yet`);return Number(o[0])}async function _i(t,e,n,r){
async function o(s){return(await t.ask(`/v1/entries/${s}`)).payload_hash===C("",r)}return!e.replayed&&
await o(e.index)?!0:o(await fn(t,e.client,n))}var Ii=({details:{reason:t,title:e}})=>t?t==="number_t\
oo_old":String(e).includes("too old");async function ko(t,e,n){let[r,o]=[mo(e),rr(e)],s=await t.ask(
"/v1/commands",{command:r}).catch(i=>{if(!o||!(i instanceof ye)||i.status!==409)throw i;if(!Ii(i))return;
let a=new ke(`409: the gateway says that request ${o} is too old, which cannot be verified: check th\
at the command is not in the log before you send it again`);throw a.details=i.details,a});try{if(s&&
(!o||await _i(t,s,o,e)))return{...s,command:r};await n()}catch(i){let a=`the outcome of request ${o}\
 cannot be confirmed: ${i}`;throw new ge(a,{cause:i})}throw new Se(`409: request ${o} is that of ano\
ther command`)}async function or(t,e,n){let r;for(let o=0;o<e;o++){r&&await rn(50*2**o);try{return await t()}catch(s){
let i=s instanceof ye&&!(s instanceof ge);if(s instanceof Se||s instanceof ke||i&&!r)throw s;if(r=s,
i)break}}throw n(r)}async function Ie(t,e,n){let r=await(await t.open(`/v1/entries/${n}/receipt`)).text(),o=tr(W(r));return h(
o.genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}function _o({entry:t,signed:e},n){if(rr(
n)||e?.kind!==te)return t.payloadHash===C("",n);let r=s=>`${s.key} ${s.request} ${s.language} ${s.gas}\
 ${s.cosigners}`,o=N(n,ae);return r(e)===r(o)&&e.text===o.text}async function sr(t,e,n,r){let[o,s]=[
on(r.command),n.entry.index],i=`entry ${s} is not the command that was sent`;if(!_o(n,o)){h(r.replayed,
i);let l=await fn(t,r.client,N(o,ae).request),{text:p,r:x}=await Ie(t,e,l);je(p,e),h(_o(x,o)&&x.result&&
!x.result.words.gas,i),h(x.result.value.startsWith(`replay of entry ${s} at `),i)}if(!n.result)return;
let{status:a,code:c,value:f}=n.result,u=c===(r.code??"")&&f===(r.value??""),d=r.status===(a==="ok"?"\
applied":"refused");h(u&&d,`entry ${s} has another result`)}async function Io(t,e,n){let r=N(n,ae),{
client:o}=await t.ask(`/v1/keys/${r.key}`),s=await fn(t,o,r.request),{text:i,r:a}=await Ie(t,e,s),{answers:c}=a;
try{je(i,e)}catch(l){if(!(l instanceof _e))throw l;c=[]}let{signed:f}=a;if(h(f?.kind===te,`entry ${s}\
 is not a command`),h(f.request===r.request,`entry ${s} has another request number`),h(f.expires!==r.
expires,`entry ${s} is the command that was sent`),f.key===r.key)return;let u=l=>a.genesis.clients.find(
p=>Y(p.key)===l)?.name,d=c[0]?.client??u(f.key);h(d&&d===u(r.key),`entry ${s} is not proven to be th\
is client's`)}var $i=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var $o=(t,e)=>e?$o(e,t%e):t;function wt(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&$i.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),a=s?BigInt(s):10n**BigInt(o.length),[c,f]=[i&&e[0]==="-"?"-":
"",$o(i,a)];[i,a]=[i/f,a/f];for(let u=0,d=1n;1n<<BigInt(u)<=a;u++,d*=10n){if(d%a)continue;let l=String(
i*d/a).padStart(u+1,"0");return c+(u?`${l.slice(0,-u)}.${l.slice(-u)}`:l)}return`${c}${i}%${a}`}var No=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,Ni=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Hi={n:`
`,r:"\r",t:"	"},Fe=t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Hi[r]??r);function Ho(t){let e=t.match(No)??[];return e[0]==="Group"&&e.slice(0,e.indexOf(
"{")).includes("key")}function Uo(t){let[,e,n=t]=Ni.exec(t)??[];return e?Fe(e):n}function qo(t,e,n){
let r=t.matchAll(No),o=()=>r.next().value?.[0]??"",s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!==
"Post"&&i!=="Reverse")continue;let[{expected:a,end:c},f]=[Ui(i,o,n),e[s++]];if(!f)return!1;let u=a.postings&&
f.postings.map(d=>({...d,amount:wt(d.amount)}));if(be({...f,postings:u})!==be(a))return!1;if(c==="ru\
n")return!0}return s===e.length}function Ui(t,e,n){let r={date:n},o=Object.create(null),s=[];t==="Re\
verse"&&(r.reverses=Fe(e()));let i=e();for(;!["",";","}","run"].includes(i);i=e())if(i==="date"&&(r.
date=e()),i==="ref"&&(r.reference=Fe(e())),i==="memo"&&(r.memo=Fe(e())||void 0),i==="tag"&&(o[Fe(e())]=
Fe(e()),r.tags=o),i==="debit"||i==="credit"){let[a,c,f]=[Fe(e()),wt(e()),e()];s.push({account:a,side:i,
amount:c,currency:f}),r.postings=s}return{expected:r,end:i}}async function*Co(t,e,n){let r=Number(n);for(let o=r===1?e:void 0;;await rn(1e3))try{let s=await t.open(
`/v1/entries?from=${r}&follow=1&payload=1`);for await(let i of Ci(s.body)){let a=Mo(r,()=>qi(JSON.parse(
i),r,o)),f=a.payload===void 0&&a.type==="command"?(await Ie(t,e,r)).r:void 0;Mo(r,()=>Mi(a,f?.entry.
payload)),[o,r]=[a.hash,r+1],yield a}}catch(s){if(!(s instanceof TypeError||s instanceof ge))throw s}}
function Mo(t,e){try{return e()}catch(n){throw n instanceof X?n:new X(`entry ${t} is malformed: ${n}`)}}
function qi(t,e,n=t.prev_hash){h(t.index===e,`entry ${e} was left out`);let r=(t.prev_hash??(e===1&&
n))===n;h(r,`entry ${e} does not follow the one before it`),P(n,32),P(t.payload_hash,32);let[o,s]=t.
term.split(".").map(BigInt),[i,a]=[o<<32n|s,BigInt(Date.parse(t.time))],c={term:i,time:a,type:we.indexOf(
t.type),payloadHash:t.payload_hash},f=t.term===an(i)&&t.time===cn(a),u=t.hash===ne(n,BigInt(e),c);return h(
f&&u,`entry ${e} was altered`),t}function Mi(t,e){let n=`the content of entry ${t.index} was altered`,
r=t.payload===void 0?e:P(t.payload);if(h(!r||C("",r)===t.payload_hash,n),t.type!=="command")return h(
!t.command&&!t.journal,n);let[o,s]=[N(r,ae),t.command];if(h(s.key===o.key&&BigInt(s.request)===o.request,
n),(s.text??"")!==o.text&&(h(o.language===3&&Ho(o.text),n),s.text=Uo(o.text)),!t.journal)return;let i=o.
language===3&&s.status==="applied";h(i&&qo(o.text,t.journal,t.time.slice(0,10)),n)}async function*Ci(t){
let[e,n]=[t.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await e.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await e.cancel()}}var Pi={'"':'\\"',"\\":"\\\\","\n":"\\n"};function De(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");let e=n=>Pi[n]??`\\u{${n.charCodeAt(0).toString(16)}}`;return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}function et(t,e,n){if(typeof t=="string"&&new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(
`"${String(t).slice(0,80)}" is not ${n}`)}var ir=t=>et(t,"\\d{4}-\\d\\d-\\d\\d","a date such as 2026\
-01-31");function Po(t){if(Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(
`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>K(W(e))<K(W(n))?-1:1)}var tt=class{words;body={};constructor(e,n,r){
this.words=[e];for(let o of Object.keys(n))if(![...r,"tags","idempotencyKey"].includes(o))throw new TypeError(
`there is no option ${o}`)}write(e,n){return{text:this.words.join(" "),method:e,path:n,body:this.body}}name(e,n,r){
if(r==="")throw new RangeError(`${n} is empty`);this.words.push(`${e} ${De(r)}`.trimStart()),this.body[n]=
r}choice(e,n,r){n!==void 0&&(this.words.push(e,et(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=wt(
e);return this.words.push(r,et(n,"[A-Z][A-Z0-9]{0,31}","a currency such as USD")),r}limit(e,n,r){if(n===
void 0||typeof n=="string")return this.choice(e,n,r);let o={};for(let[s,i]of Po(n))this.words.push(e),
o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[n,r]of Po(e))this.words.push("tag",De(n),De(r)),
this.body.tags={...e}}header({reference:e,date:n,memo:r,tags:o}){e!==void 0&&this.name("ref","refere\
nce",e),n!==void 0&&this.words.push("date",this.body.date=ir(n)),r!==void 0&&r!==""&&this.name("memo",
"memo",r),this.tags(o)}postings(e){if(!e.length)throw new RangeError("an entry has no postings");this.
body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&this.words.push(`${this.words.pop()}\
,`),this.words.push(et(r,"debit|credit","debit or credit"),De(n));let a=this.money(o,s);if(a[0]!=="-")
return{account:n,[r]:a,currency:s};throw new RangeError(`${a}: a posting has no sign; swap debit and\
 credit instead`)})}settings({kind:e,floor:n,ceiling:r,tags:o}){this.choice("kind",e,"asset|liabilit\
y|equity|income|expense"),this.limit("floor",n,"none|0"),this.limit("ceiling",r,"none"),this.tags(o)}},
jo=["reference","date","memo"],Fo=["kind","floor","ceiling"];function Do(t,e){let n=new tt("Post",e,
jo);return n.header(e),n.postings(t),n.write("POST","/v1/journal")}function Lo(t,e){let n=new tt("Re\
verse",e,jo);return n.name("","reverses",t),n.header(e),n.write("POST","/v1/journal/reversals")}function zo(t,e){
let n=new tt("Open",e,[...Fo,"owner"]);return n.name("","name",t),e.owner!==void 0&&n.name("owner","\
owner",e.owner),n.settings(e),n.write("POST","/v1/accounts")}function Ko(t,e){let n=new tt(`SetAccou\
nt ${De(t)}`,e,[...Fo,"status"]);if(n.choice("status",e.status,"open|frozen|closed"),n.settings(e),!Object.
keys(n.body).length)throw new RangeError("no setting to change");return n.write("PATCH",`/v1/account\
s/${encodeURIComponent(t)}`)}var Zo=8,Fi=64,Di=256n,Li=2048n,zi=1024,ar=class t{constructor(e,n,r,o){this.url=e;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;next=1n;outcomes=[];static async open(e,n={}){let r=new nn(e,
n.token),{genesis:o}=await r.ask("/v1/genesis"),s=N(on(o),Ce).ledger;h((n.ledger??s)===s,`${e} serve\
s ledger ${s}`);let i=new t(e,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).next_request)),
i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(e){let n=await this.
numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=e&&(this.next=r+1n+xt()%Di)}sign(e,n=tn(
e),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed: open the ledger with a ke\
y");let s=L(Ve(this.next++),Ve(r||So()),ie(n,1)),i=L(ie(256,2),P(o.id),s,Rt(W(e)));return L(i,fo(o,te,
this.hash,i))}async submit(e,n=Zo){let r=i=>new Qe(e,i),o=()=>Io(this.gateway,this.hash,e),s=await or(
()=>ko(this.gateway,e,o),n,r);return this.outcomes.push({...s})>zi&&this.outcomes.shift(),s}async send(e,n){
for(let r=1;;r++){let o=r===1?Li:0n;this.key&&await this.skipUsedNumbers(o).catch(()=>{});try{return await this.
submit(this.sign(e),n)}catch(s){if(!(s instanceof Se||s instanceof ke&&go(e))||r===Fi)throw s}}}write({
text:e,method:n,path:r,body:o},s){if(s!==void 0&&et(s,"[!-~]{1,200}","an idempotency key: 1 to 200 v\
isible ASCII characters"),this.key)return this.send(s?`Group key ${De(s)} { ${e} }`:e);let a=s??`${xt().
toString(16)}-${xt().toString(16)}`;return or(()=>this.gateway.ask(r,o,n,a),Zo,f=>new Qe(new Uint8Array,
f,a))}async post(e,n={}){return this.write(Do(e,n),n.idempotencyKey)}async reverse(e,n={}){return this.
write(Lo(e,n),n.idempotencyKey)}async openAccount(e,n={}){return this.write(zo(e,n),n.idempotencyKey)}async setAccount(e,n){
return this.write(Ko(e,n),n.idempotencyKey)}get(e,n){let o=Object.entries(n).filter(([,s])=>s!==void 0).
map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.gateway.ask(`${e}?${o.join("&")}`)}async balances(e,n={}){
if(e==="")throw new RangeError("account is empty");let r=n.date===void 0?void 0:ir(n.date),o=[];for(let s=n.
at,i;;){let a=await this.get("/v1/balances",{account:e,date:r,at:s,after:i});if(o.push(...a.balances),
a.next===null)return o;[s,i]=[a.index,a.next]}}async lookup(e,{client:n,at:r}={}){let{entries:o}=await this.
get("/v1/journal",{reference:e,client:n,at:r});return o.map(xo)}async query(e,...n){return this.gateway.
query(e,n)}async receipt(e){let{text:n,r}=await Ie(this.gateway,this.hash,e);for(let o of this.outcomes.
filter(s=>Number(s.index)===Number(e)))await sr(this.gateway,this.hash,r,o);return n}async prove(e,n=[],r){
if(!e.command)throw new RangeError("the gateway signed this command: verify its receipt instead");let{
text:o,r:s}=await Ie(this.gateway,this.hash,e.index);await sr(this.gateway,this.hash,s,e);let i=je(o,
this.hash,n,r);if(!s.result)throw new _e("the receipt holds no result",i);return i}follow(e=1){return Co(
this.gateway,this.hash,e)}async proveEntry(e,n=[],r){let{text:o,r:s}=await Ie(this.gateway,this.hash,
e.index),i=ne(s.before,s.entry.index,s.entry)===e.hash;return h(i,`entry ${e.index} of the feed is n\
ot the ledger's`),je(o,this.hash,n,r)}};export{ar as Ledger,ke as NumberTooOld,Se as NumberUsed,ye as Problem,X as Refused,ge as Unavailable,
Qe as Unknown,_e as UnprovenResult,wi as credit,xi as debit,Vt as formats,Ft as goodSignature,tn as languageOf,
ni as readKey,je as verify,oi as verifyExport,N as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
