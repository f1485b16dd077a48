// Built of src by: npm run build
var ro=Object.defineProperty;var oo=(e,t)=>{for(var n in t)ro(e,n,{get:t[n],enumerable:!0})};var so=e=>e/2**32|0,io=e=>e>>>0;function jn(e,t,n,r){let o=so(n),s=io(n);e.setUint32(t,r?s:o,r),e.setUint32(
t+4,r?o:s,r)}function at(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}var ct=e=>e?`"${e}" `:"";function ye(e,t=""){if(typeof e!="number")throw new TypeError(ct(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(ct(t)+"expected integer >= 0, got "+e);return e}function Ln(e,t=""){if(typeof e!="boolean")throw new TypeError(ct(t)+"expected boolean, got type="+typeof e);
return e}function he(e,t,n=""){if(at(e)&&(t===void 0||e.length===t))return e;t!==void 0&&ye(t,"lengt\
h");let r=at(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,i=ct(n)+
"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}function zt(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}function Dn(e,t){he(e,void 0,"output");let n=t.outputLen;if(!(e.length>=
n))throw new RangeError('"output" expected length >= '+n)}function ft(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function Zt(e){return new DataView(e.buffer,
e.byteOffset,e.byteLength)}var Pn=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",ao=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function J(e){if(he(e),Pn)return e.toHex();
let t=[],n="";for(let r of e)t.push(ao[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}function Fn(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}function ge(e){
if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);if(Pn)try{return Uint8Array.
fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(o.message):o}let t=e.length,n=t/2;
if(t%2)throw new RangeError("hex string expected, got unpadded hex of length "+t);let r=new Uint8Array(
n);for(let o=0,s=0;o<n;o++,s+=2){let i=Fn(e.charCodeAt(s)),a=Fn(e.charCodeAt(s+1));if(i===void 0||a===
void 0){let c=e[s]+e[s+1];throw new RangeError('hex string expected, got non-hex character "'+c+'" a\
t index '+s)}r[o]=i*16+a}return r}function L(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];he(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}function Vt(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,a=Object.
prototype.hasOwnProperty,c=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign((u,d)=>r&&d!==void 0||!i(u)||s(u)!==o||c.call(u)!=="Uint8Array"||a.call(u,"leng\
th")||a.call(u,"buffer")||a.call(u,"byteOffset")||a.call(u,"byteLength")||u.length>t?e(u,d):n(u,u.length),
e))}function co(e,t,n){let r=t(void 0);return e.outputLen=r.outputLen,e.blockLen=r.blockLen,e.canXOF=
r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(e)}function Kt(e,t){return co((r,o)=>{
let s=e(o);try{return s.update(r).digest()}catch(i){throw s.destroy(),i}},e,t)}function zn(e=32){ye(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}var Yt=e=>({
oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])});var ze=class{blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
ye(t,"blockLen"),ye(n,"outputLen"),ye(r,"padOffset"),Ln(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=Zt(this.buffer)}update(t){zt(this),he(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let a=0;a<s;){let c=Math.min(o-this.pos,
s-a);if(c===o){if(s-a<2*o&&t.byteLength-a>=o){r.set(s===o?t:t.subarray(a,a+o)),this.process(n,0),r.fill(
0),a+=o,i=!0;continue}let f=Zt(t);for(;o<=s-a;a+=o)this.process(f,a);i=!0;continue}r.set(a===0&&c===
s?t:t.subarray(a,a+c),this.pos),this.pos+=c,a+=c,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){zt(this),Dn(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),jn(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let a=this.outputLen,c=a/
4,f=this.get();if(a%4||c>f.length)throw new Error("invalid outputLen");for(let u=0,d=0;u<c;u++,d+=4){
let l=f[u];s?(t[d]=l,t[d+1]=l>>>8,t[d+2]=l>>>16,t[d+3]=l>>>24):(t[d]=l>>>24,t[d+1]=l>>>16,t[d+2]=l>>>
8,t[d+3]=l)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Gt(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let a=t(o)%1*4294967296|0;e[s++]=
a,r=(r<<5)-r+a|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}var Xt=Gt(new Uint32Array(
8),Math.sqrt,-1516613119);var Wt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Zn=Gt(new Int32Array(64),Math.cbrt,-366505483),ut=new Int32Array(new ArrayBuffer(64)),Jt=!1;function Yn(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}var fo=new Int32Array(8);function Gn(e,t){let n=e[0],
r=e[1],o=e[2],s=e[3],i=e[4],a=e[5],c=e[6],f=e[7],u=0,d=0;for(let l=0;l<64;l+=2){let p=l&15,b=t[p];if(l>=
16){let v=t[p+1&15],R=t[p+14&15];b=(b+((v>>>7|v<<25)^(v>>>18|v<<14)^v>>>3)|0)+(t[p+9&15]+((R>>>17|R<<
15)^(R>>>19|R<<13)^R>>>10)|0)|0,t[p]=b}u=((f+Zn[l]|0)+b|0)+(c^i&(a^c))|0,u=u+((i>>>6|i<<26)^(i>>>11|
i<<21)^(i>>>25|i<<7))|0,d=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=c,c=a,a=i,
i=s+u|0,s=o,o=r,r=n,n=u+d|0;let y=l+1&15,g=t[y];if(l>=16){let v=t[y+1&15],R=t[y+14&15];g=(g+((v>>>7|
v<<25)^(v>>>18|v<<14)^v>>>3)|0)+(t[y+9&15]+((R>>>17|R<<15)^(R>>>19|R<<13)^R>>>10)|0)|0,t[y]=g}u=((f+
Zn[l+1]|0)+g|0)+(c^i&(a^c))|0,u=u+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,d=((n>>>2|n<<30)^(n>>>
13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=c,c=a,a=i,i=s+u|0,s=o,o=r,r=n,n=u+d|0}e[0]=n+e[0]|0,e[1]=
r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=a+e[5]|0,e[6]=c+e[6]|0,e[7]=f+e[7]|0}function uo(e,t,n,r,o,s){
s.set(n);for(let a=0;;a+=64){let c=Math.min(64,Math.max(0,t-a)),f=0;for(;f+4<=c;f+=4){let p=a+f;o[f>>>
2]=e[p]<<24|e[p+1]<<16|e[p+2]<<8|e[p+3]}for(let p=f>>>2;p<16;p++)o[p]=0;let u=0,d=24;for(;f<c;f++,d-=
8)u|=e[a+f]<<d;t>=a&&c<64&&(o[f>>>2]=u|128<<d);let l=t-a<56;if(l&&(o[15]=t*8),Gn(s,o),l)break}let i=new Uint8Array(
r);for(let a=0;a<r;a+=4)Yn(i,a,s[a>>>2]);return i}function ho(e,t,n,r){let o=!Jt,s=o?ut:new Int32Array(
16),i=o?fo:new Int32Array(8);o&&(Jt=!0);try{return uo(e,t,n,r,s,i)}finally{for(let a=0;a<16;a++)s[a]=
0;for(let a=0;a<8;a++)i[a]=0;o&&(Jt=!1)}}function lo(e,t){let n=e.outputLen;return Vt(e,119,(r,o)=>ho(
r,o,t,n))}var en=class extends ze{S;constructor(t,n){super(64,t,8,!1);let r=new Int32Array(8);r.set(
n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(
t)}process(t,n){for(let r=0;r<16;r++,n+=4)ut[r]=t.getInt32(n,!1);Gn(this.S,ut)}roundClean(){for(let t=0;t<
16;t++)ut[t]=0}destroy(){this.destroyed=!0,this.buffer.fill(0);for(let t=0;t<8;t++)this.S[t]=0}},tn=class extends en{constructor(){
super(32,Xt)}};var Vn=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let a=2;for(;s%a;)a++;if(a<s)continue;let c=t(s)<<t(192),f=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),u;
do u=f,f=(n*u+c/(u*u))/r;while(f<u);e[i++]=Number(u/o),e[i++]=Number(u%o)}return e})(),ht=new Uint32Array(
16),dt=new Uint32Array(16),po=new Int32Array(16),Qt=!1;function Xn(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,a=e[4]|0,c=e[5]|0,f=e[6]|0,u=e[7]|0,d=e[8]|0,l=e[9]|0,p=e[10]|0,b=e[11]|0,y=e[12]|0,g=e[13]|
0,v=e[14]|0,R=e[15]|0;for(let E=0;E<80;E++){let w=E&15;if(E>=16){let x=t[w+1&15],A=n[w+1&15],k=t[w+14&
15],N=n[w+14&15],V=x>>>1^A<<31^x>>>8^A<<24^x>>>7,Y=x<<31^A>>>1^x<<24^A>>>8^x<<25^A>>>7,W=k>>>19^N<<13^
k<<3^N>>>29^k>>>6,Q=k<<13^N>>>19^k>>>29^N<<3^k<<26^N>>>6,ee=n[w+9&15]+n[w]+(Y>>>0)+(Q>>>0);t[w]=t[w+
9&15]+t[w]+V+W+(ee/2**32|0),n[w]=ee}let m=d>>>14^l<<18^d>>>18^l<<14^d<<23^l>>>9,I=d<<18^l>>>14^d<<14^
l>>>18^d>>>9^l<<23,H=(R>>>0)+Vn[2*E+1]+n[w]+((g^l&(b^g))>>>0)+(I>>>0),M=v+Vn[2*E]+t[w]+(y^d&(p^y))+m,
_=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,S=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,U=r&s^a&(r^s),$=o&i^c&(o^
i);v=y,R=g,y=p,g=b,p=d,b=l;let T=(u>>>0)+H;d=f+M+(T/2**32|0)|0,l=T|0,f=a,u=c,a=s,c=i,s=r,i=o;let O=H+
(S>>>0)+($>>>0);r=M+_+U+(O/2**32|0)|0,o=O|0}let B=(e[1]>>>0)+(o>>>0);e[0]+=r+(B/2**32|0),e[1]=B,B=(e[3]>>>
0)+(i>>>0),e[2]+=s+(B/2**32|0),e[3]=B,B=(e[5]>>>0)+(c>>>0),e[4]+=a+(B/2**32|0),e[5]=B,B=(e[7]>>>0)+(u>>>
0),e[6]+=f+(B/2**32|0),e[7]=B,B=(e[9]>>>0)+(l>>>0),e[8]+=d+(B/2**32|0),e[9]=B,B=(e[11]>>>0)+(b>>>0),
e[10]+=p+(B/2**32|0),e[11]=B,B=(e[13]>>>0)+(g>>>0),e[12]+=y+(B/2**32|0),e[13]=B,B=(e[15]>>>0)+(R>>>0),
e[14]+=v+(B/2**32|0),e[15]=B}function Kn(e,t,n){if(n+4<=t)return e[n]<<24|e[n+1]<<16|e[n+2]<<8|e[n+3];
let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}function yo(e,t,n,r,o,s,i){
o.set(n);let a=t<112?128:256;for(let f=0;f<a;f+=128){for(let u=0;u<16;u++)s[u]=Kn(e,t,f+u*8),i[u]=Kn(
e,t,f+u*8+4);f+128===a&&(i[15]=t*8),Xn(o,s,i)}let c=new Uint8Array(r);for(let f=0;f<r;f+=4)Yn(c,f,o[f>>>
2]);return c}function mo(e,t,n,r){let o=!Qt,s=o?po:new Int32Array(16),i=o?ht:new Uint32Array(16),a=o?
dt:new Uint32Array(16);o&&(Qt=!0);try{return yo(e,t,n,r,s,i,a)}finally{ft(s,i,a),o&&(Qt=!1)}}function go(e,t){
let n=e.outputLen;return Vt(e,239,(r,o)=>mo(r,o,t,n))}var nn=class extends ze{S;constructor(t,n){super(
128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){return(t||=new this.constructor).
S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=8)ht[r]=t.getUint32(n),dt[r]=
t.getUint32(n+4);Xn(this.S,ht,dt)}roundClean(){ft(ht,dt)}destroy(){this.destroyed=!0,ft(this.buffer,
this.S)}},rn=class extends nn{constructor(){super(64,Wt)}};var Wn=lo(Kt(()=>new tn,Yt(1)),Xt);var on=go(Kt(()=>new rn,Yt(3)),Wt);var se=class extends Error{};function h(e,t){if(!e)throw new se(t)}function P(e,t){let n=typeof e=="\
string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/2)*2===e.length,"bad hexadec\
imal digits"),ge(e)}var re=e=>new TextEncoder().encode(e),xo=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});
function sn(e){try{return xo.decode(e)}catch{throw new se("a text that is not UTF-8")}}function z(e,...t){
let n=t.map(r=>typeof r=="string"?ge(r):r);return J(Wn(L(re(e),...n)))}function ne(e,t){return ge(BigInt(
e).toString(16).padStart(2*t,"0"))}function Ue(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}var lt=e=>L(Ue(e.length),e),$e=2n**64n-1n,pt=2n**
63n-1n,de=(e,t)=>e.index===t.index&&e.hash===t.hash,Me=class{constructor(t){this.data=t}data;at=0;bytes(t){
return h(t<=this.data.length-this.at,`${t} bytes wanted at ${this.at}, fewer are left`),this.at+=t,this.
data.subarray(this.at-t,this.at)}hex(t){return J(this.bytes(t))}u64(t=$e){let n=BigInt("0x"+this.hex(
8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),n}u32(){return parseInt(this.hex(4),16)}byte(...t){
let n=this.bytes(1)[0];return h(t.includes(n),`${n} at ${this.at}, this program knows ${t}`),n}uvarint(t=$e){
let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(
o&127)<<r,!(o>127))return h(n<=t,`${n} at ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is\
 longer than it has to be"),n}}sized(t){return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return sn(
this.sized(t))}line(){let t=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with contr\
ol characters"),t}name(){let t=this.line();return h(t,"an empty name"),t}position(){return{index:this.
u64(),hash:this.hex(32)}}list(t,n){let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));
return r}since(t){return this.data.subarray(t,this.at)}};function C(e,t){let n=new Me(e),r=t(n);return h(
n.at===e.length,`${e.length-n.at} bytes left over`),r}function yt(e){let t=e.map(n=>J(re(n)));return t.
every((n,r)=>r===0||t[r-1]<n)}var wo=ArrayBuffer,D=Uint8Array,mt=Uint16Array,bo=Int16Array;var gt=Int32Array,an=function(e,t,n){if(D.prototype.slice)return D.prototype.slice.call(e,t,n);(t==null||
t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new D(n-t);return r.set(e.subarray(t,n)),r},Ve=function(e,t,n,r){
if(D.prototype.fill)return D.prototype.fill.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==null||r>e.length)&&
(r=e.length);n<r;++n)e[n]=t;return e},Eo=function(e,t,n,r){if(D.prototype.copyWithin)return D.prototype.
copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]};var vo=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],j=function(e,t,n){var r=new Error(t||vo[e]);if(r.
code=e,Error.captureStackTrace&&Error.captureStackTrace(r,j),!n)throw r;return r},Jn=function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},Bo=function(e,t){return(e[t]|e[t+1]<<8|e[t+2]<<16|
e[t+3]<<24)>>>0},Oo=function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){var r=e[4],o=r>>
5&1,s=r>>2&1,i=r&3,a=r>>6;r&8&&j(0);var c=6-o,f=i==3?4:i,u=Jn(e,c,f);c+=f;var d=a?1<<a:o,l=Jn(e,c,d)+
(a==1&&256),p=l;if(!o){var b=1<<10+(e[5]>>3);p=b+(b>>3)*(e[5]&7)}p>2145386496&&j(1);var y=new D((t==
1?l||p:t?0:p)+12);return y[0]=1,y[4]=4,y[8]=8,{b:c+d,y:0,l:0,d:u,w:t&&t!=1?t:y.subarray(12),e:p,o:new gt(
y.buffer,0,3),u:l,c:s,m:Math.min(131072,p)}}else if((n>>4|e[3]<<20)==25481893)return Bo(e,4)+8;j(0)},
Oe=function(e){for(var t=0;1<<t<=e;++t);return t-1},Ke=function(e,t,n){var r=(t<<3)+4,o=(e[t]&15)+5;
o>n&&j(3);for(var s=1<<o,i=s,a=-1,c=-1,f=-1,u=s,d=new wo(512+(s<<2)),l=new bo(d,0,256),p=new mt(d,0,
256),b=new mt(d,512,s),y=512+(s<<1),g=new D(d,y,s),v=new D(d,y+s);a<255&&i>0;){var R=Oe(i+1),B=r>>3,
E=(1<<R+1)-1,w=(e[B]|e[B+1]<<8|e[B+2]<<16)>>(r&7)&E,m=(1<<R)-1,I=E-i-1,H=w&m;if(H<I?(r+=R,w=H):(r+=R+
1,w>m&&(w-=I)),l[++a]=--w,w==-1?(i+=w,g[--u]=a):i-=w,!w)do{var M=r>>3;c=(e[M]|e[M+1]<<8)>>(r&7)&3,r+=
2,a+=c}while(c==3)}(a>255||i)&&j(0);for(var _=0,S=(s>>1)+(s>>3)+3,U=s-1,$=0;$<=a;++$){var T=l[$];if(T<
1){p[$]=-T;continue}for(f=0;f<T;++f){g[_]=$;do _=_+S&U;while(_>=u)}}for(_&&j(0),f=0;f<s;++f){var O=p[g[f]]++,
x=v[f]=o-Oe(O);b[f]=(O<<x)-s}return[r+7>>3,{b:o,s:g,n:v,t:b}]},Ro=function(e,t){var n=0,r=-1,o=new D(
292),s=e[t],i=o.subarray(0,256),a=o.subarray(256,268),c=new mt(o.buffer,268);if(s<128){var f=Ke(e,t+
1,6),u=f[0],d=f[1];t+=s;var l=u<<3,p=e[t];p||j(0);for(var b=0,y=0,g=d.b,v=g,R=(++t<<3)-8+Oe(p);R-=g,
!(R<l);){var B=R>>3;if(b+=(e[B]|e[B+1]<<8)>>(R&7)&(1<<g)-1,i[++r]=d.s[b],R-=v,R<l)break;B=R>>3,y+=(e[B]|
e[B+1]<<8)>>(R&7)&(1<<v)-1,i[++r]=d.s[y],g=d.n[b],b=d.t[b],v=d.n[y],y=d.t[y]}++r>255&&j(0)}else{for(r=
s-127;n<r;n+=2){var E=e[++t];i[n]=E>>4,i[n+1]=E&15}++t}var w=0;for(n=0;n<r;++n){var m=i[n];m>11&&j(0),
w+=m&&1<<m-1}var I=Oe(w)+1,H=1<<I,M=H-w;for(M&M-1&&j(0),i[r++]=Oe(M)+1,n=0;n<r;++n){var m=i[n];++a[i[n]=
m&&I+1-m]}var _=new D(H<<1),S=_.subarray(0,H),U=_.subarray(H);for(c[I]=0,n=I;n>0;--n){var $=c[n];Ve(
U,n,$,c[n-1]=$+a[n]*(1<<I-n))}for(c[0]!=H&&j(0),n=0;n<r;++n){var T=i[n];if(T){var O=c[T];Ve(S,n,O,c[T]=
O+(1<<I-T))}}return[t,{n:U,b:I,s:S}]},Ao=Ke(new D([81,16,99,140,49,198,24,99,12,33,196,24,99,102,102,
134,70,146,4]),0,6)[1],To=Ke(new D([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,68,68,68,68,
68,68,68,68,36,9]),0,6)[1],So=Ke(new D([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],er=function(e,t){
for(var n=e.length,r=new gt(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},cn=new D(new gt([0,0,0,0,16843009,
50528770,134678020,202050057,269422093]).buffer,0,36),ko=er(cn,0),fn=new D(new gt([0,0,0,0,0,0,0,0,16843009,
50528770,117769220,185207048,252579084,16]).buffer,0,53),_o=er(fn,3),Ze=function(e,t,n){var r=e.length,
o=t.length,s=e[r-1],i=(1<<n.b)-1,a=-n.b;s||j(0);for(var c=0,f=n.b,u=(r<<3)-8+Oe(s)-f,d=-1;u>a&&d<o;){
var l=u>>3,p=(e[l]|e[l+1]<<8|e[l+2]<<16)>>(u&7);c=(c<<f|p)&i,t[++d]=n.s[c],u-=f=n.n[c]}(u!=a||d+1!=o)&&
j(0)},Io=function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<1,a=s+i;Ze(e.subarray(r,r+=e[0]|e[1]<<8),t.
subarray(0,s),n),Ze(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(s,i),n),Ze(e.subarray(r,r+=e[4]|e[5]<<8),
t.subarray(i,a),n),Ze(e.subarray(r),t.subarray(a),n)},No=function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;
t.l=s&1;var a=s>>3|e[o+1]<<5|e[o+2]<<13,c=(o+=3)+a;if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(Ve(
n,e[o],t.y,t.y+=a),n):Ve(new D(a),e[o]));if(!(c>e.length)){if(i==0)return t.b=c,n?(n.set(e.subarray(
o,c),t.y),t.y+=a,n):an(e,o,c);if(i==2){var f=e[o],u=f&3,d=f>>2&3,l=f>>4,p=0,b=0;u<2?d&1?l|=e[++o]<<4|
(d&2&&e[++o]<<12):l=f>>3:(b=d,d<2?(l|=(e[++o]&63)<<4,p=e[o]>>6|e[++o]<<2):d==2?(l|=e[++o]<<4|(e[++o]&
3)<<12,p=e[o]>>2|e[++o]<<6):(l|=e[++o]<<4|(e[++o]&63)<<12,p=e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var y=n?
n.subarray(t.y,t.y+t.m):new D(t.m),g=y.length-l;if(u==0)y.set(e.subarray(o,o+=l),g);else if(u==1)Ve(
y,e[o++],g);else{var v=t.h;if(u==2){var R=Ro(e,o);p+=o-(o=R[0]),t.h=v=R[1]}else v||j(0);(b?Io:Ze)(e.
subarray(o,o+=p),y.subarray(g),v)}var B=e[o++];if(B){B==255?B=(e[o++]|e[o++]<<8)+32512:B>127&&(B=B-128<<
8|e[o++]);var E=e[o++];E&3&&j(0);for(var w=[To,So,Ao],m=2;m>-1;--m){var I=E>>(m<<1)+2&3;if(I==1){var H=new D(
[0,0,e[o++]]);w[m]={s:H.subarray(2,3),n:H.subarray(0,1),t:new mt(H.buffer,0,1),b:0}}else I==2?(r=Ke(
e,o,9-(m&1)),o=r[0],w[m]=r[1]):I==3&&(t.t||j(0),w[m]=t.t[m])}var M=t.t=w,_=M[0],S=M[1],U=M[2],$=e[c-
1];$||j(0);var T=(c<<3)-8+Oe($)-U.b,O=T>>3,x=0,A=(e[O]|e[O+1]<<8)>>(T&7)&(1<<U.b)-1;O=(T-=S.b)>>3;var k=(e[O]|
e[O+1]<<8)>>(T&7)&(1<<S.b)-1;O=(T-=_.b)>>3;var N=(e[O]|e[O+1]<<8)>>(T&7)&(1<<_.b)-1;for(++B;--B;){var V=U.
s[A],Y=U.n[A],W=_.s[N],Q=_.n[N],ee=S.s[k],pe=S.n[k];O=(T-=ee)>>3;var ve=1<<ee,te=ve+((e[O]|e[O+1]<<8|
e[O+2]<<16|e[O+3]<<24)>>>(T&7)&ve-1);O=(T-=fn[W])>>3;var me=_o[W]+((e[O]|e[O+1]<<8|e[O+2]<<16)>>(T&7)&
(1<<fn[W])-1);O=(T-=cn[V])>>3;var Be=ko[V]+((e[O]|e[O+1]<<8|e[O+2]<<16)>>(T&7)&(1<<cn[V])-1);if(O=(T-=
Y)>>3,A=U.t[A]+((e[O]|e[O+1]<<8)>>(T&7)&(1<<Y)-1),O=(T-=Q)>>3,N=_.t[N]+((e[O]|e[O+1]<<8)>>(T&7)&(1<<
Q)-1),O=(T-=pe)>>3,k=S.t[k]+((e[O]|e[O+1]<<8)>>(T&7)&(1<<pe)-1),te>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=
te-=3;else{var Ie=te-(Be!=0);Ie?(te=Ie==3?t.o[0]-1:t.o[Ie],Ie>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=
te):te=t.o[0]}for(var m=0;m<Be;++m)y[x+m]=y[g+m];x+=Be,g+=Be;var Ne=x-te;if(Ne<0){var He=-Ne,no=t.e+
Ne;He>me&&(He=me);for(var m=0;m<He;++m)y[x+m]=t.w[no+m];x+=He,me-=He,Ne=0}for(var m=0;m<me;++m)y[x+m]=
y[Ne+m];x+=me}if(x!=g)for(;g<y.length;)y[x++]=y[g++];else x=y.length;n?t.y+=x:y=an(y,0,x)}else if(n){
if(t.y+=l,g)for(var m=0;m<l;++m)y[m]=y[g+m]}else g&&(y=an(y,g));return t.b=c,y}j(2)}},Qn=function(e,t){
if(e.length==1)return e[0];for(var n=new D(t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}
return n};var tr=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return e.prototype.push=function(t,n){
if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(r),this.s-=r}var o=t.length,
s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new D(0),!0);return}s<5&&j(5)}else if(s<18){this.c.push(
t),this.l=s;return}if(this.l&&(this.c.push(t),t=Qn(this.c,s),this.c=[],this.l=0),typeof(this.s=Oo(t))==
"number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.z||3)){n&&j(5),this.c.push(t),
this.l=s;return}if(this.l&&(this.c.push(t),t=Qn(this.c,s),this.c=[],this.l=0),!this.z&&s<(this.z=t[this.
s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&j(5),this.c.push(t),this.l=s;return}else
this.z=0;for(;;){var i=No(t,this.s);if(i)this.ondata(i,!1),Eo(this.s.w,0,i.length),this.s.w.set(i,this.
s.w.length-i.length);else{n&&j(5);var a=t.subarray(this.s.b);this.s.b=0,this.c.push(a),this.l+=a.length;
return}if(this.s.l){var c=t.subarray(this.s.b);this.s=this.s.c*4,this.push(c,n);return}}}else n&&j(5)},
e})();var Ht={};oo(Ht,{CONFIG:()=>Ee,TYPES:()=>Te,chainHash:()=>ue,readAnswer:()=>kn,readBatchHead:()=>Fe,
readCertificate:()=>_e,readChange:()=>nt,readCommand:()=>rt,readEntry:()=>Se,readGenesis:()=>ke,readHeader:()=>tt,
readKeyChange:()=>ot,readMembership:()=>Tn,readModeChange:()=>Sn,readProof:()=>It,readResult:()=>Nt});function wt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}var G=(e,t,n)=>he(e,t,n),Ce=ye;function xe(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}var nr=(e,t)=>Object.prototype.
hasOwnProperty.call(e,t);function q(e,t){let n=e;if(nr(n,t))return e[t];if(t in n){for(let r=Object.
getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(nr(r,t)){if(r===Object.prototype)return;throw new TypeError(
`param "${String(t)}" is invalid: expected own property`)}}}function Re(e,t){if(typeof e!="function")
throw new TypeError(`"${t}" is invalid: expected function, got ${typeof e}`);return e}var or=J,un=(...e)=>L(
...e),sr=e=>ge(e),Ye=at,hn=e=>zn(e),xt=BigInt(0),rr=BigInt(1),Ho=e=>e?`"${e}" `:"";function oe(e,t=""){
if(typeof e!="boolean")throw new TypeError(Ho(t)+"expected boolean, got type="+typeof e);return e}function $o(e){
if(typeof e=="bigint"){if(!we(e))throw new RangeError("positive bigint expected, got "+e)}else Ce(e);
return e}function Ge(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expect\
ed number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(
n+"expected safe integer, got "+e)}}function ir(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?xt:BigInt("0x"+e)}function bt(e){return ir(J(e))}function qe(e){return ir(J(be(he(e)).reverse()))}
function dn(e,t){if(ye(t),t===0)throw new Error("zero output length is invalid");e=$o(e);let n=t*2,r=e.
toString(16);if(r.length>n)throw new RangeError("number is too large");return ge(r.padStart(n,"0"))}
function ar(e,t){return dn(e,t).reverse()}function be(e){return Uint8Array.from(G(e))}function we(e){return typeof e=="bigint"&&xt<=e}function ln(e,t,n){return we(e)&&we(t)&&we(n)&&t<=e&&
e<n}function pn(e,t,n,r){if(!ln(t,n,r))throw new RangeError("expected valid "+e+": "+n+" <= n < "+r+
", got "+t)}function yn(e){if(e<xt)throw new Error("expected non-negative bigint, got "+e);return e===
xt?0:e.toString(2).length}var cr=e=>(Ce(e,"n"),(rr<<BigInt(e))-rr);function le(e,t={},n={},r="object"){xe(e,r),xe(t,"fields"),xe(n,"optFields");function o(i,a,c){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,u;if(!c&&a==="function")u=e[i];else try{u=q(e,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(c&&u===void 0)return;let d=typeof u;
if(d!==a||u===null)throw new TypeError(`${f} is invalid: expected ${a}, got ${d}`)}let s=(i,a)=>Object.
entries(i).forEach(([c,f])=>o(c,f,a));s(t,!1),s(n,!0)}var K=BigInt(0),F=BigInt(1),Ae=BigInt(2),hr=BigInt(3),mn=BigInt(4),dr=BigInt(5),Mo=BigInt(7),lr=BigInt(
8),Uo=BigInt(9),Co=BigInt(15),pr=BigInt(16),qo=BigInt("0x10000000000000000");function Z(e,t){if(t<=K)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=K?n:t+n}function jo(e,t,n){
if(n<=F)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<K)throw new Error("invalid exponent, negati\
ves unsupported");if(t===K)return F;if(t===F)return e;let r=e%n;if(r<K&&(r+=n),t<qo){let a=F;for(;t>
K;)t&F&&(a=a*r%n),r=r*r%n,t>>=F;return a}let o=[];for(;t>K;)o.push(Number(t&Co)),t>>=mn;let s=new Array(
16);s[0]=F,s[1]=r;for(let a=2;a<16;a++)s[a]=s[a-1]*r%n;let i=s[o[o.length-1]];for(let a=o.length-2;a>=
0;a--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let c=o[a];c!==0&&(i=i*s[c]%n)}return i}function ie(e,t,n){if(n<=
F)throw new Error("pow2: expected modulus > 1, got "+n);if(t<K)throw new Error("pow2: expected non-n\
egative exponent, got "+t);let r=e;for(;t-- >K;)r*=r,r%=n;return r}function fr(e,t){if(e===K)throw new Error(
"invert: expected non-zero number");if(t<=F)throw new Error("invert: expected modulus > 1, got "+t);
let n=Z(e,t),r=t,o=K,s=F;for(;n!==K;){let a=r/n,c=r-n*a,f=o-s*a;r=n,n=c,o=s,s=f}if(r!==F)throw new Error(
"invert: does not exist");return Z(o,t)}function gn(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}function xn(e,t){
if((e&F)===K)throw new Error(t+": expected odd modulus, got "+e)}function yr(e,t){let n=e,r=(n.ORDER+
F)/mn,o=n.pow(t,r);return gn(n,o,t),o}function Fo(e,t){let n=e,r=(n.ORDER-dr)/lr,o=n.mul(t,Ae),s=n.pow(
o,r),i=n.mul(t,s),a=n.mul(n.mul(i,Ae),s),c=n.mul(i,n.sub(a,n.ONE));return gn(n,c,t),c}function Lo(e){
let t=Bt(e),n=mr(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Mo)/pr;return((a,c)=>{let f=a,
u=f.pow(c,i),d=f.mul(u,r),l=f.mul(u,o),p=f.mul(u,s),b=f.eql(f.sqr(d),c),y=f.eql(f.sqr(l),c);u=f.cmov(
u,d,b),d=f.cmov(p,l,y);let g=f.eql(f.sqr(d),c),v=f.cmov(u,d,g);return gn(f,v,c),v})}function mr(e){if(e<
hr)throw new Error("sqrt is not defined for small field");xn(e,"tonelliShanks");let t=e-F,n=0;for(;t%
Ae===K;)t/=Ae,n++;let r=Ae,o=Bt(e);for(;Xe(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square \
root: probably non-prime P");if(n===1)return yr;let s=o.pow(r,t),i=(t+F)/Ae;return function(c,f){let u=c;
if(u.is0(f))return f;if(Xe(u,f)!==1)throw new Error("Cannot find square root");let d=n,l=u.mul(u.ONE,
s),p=u.pow(f,t),b=u.pow(f,i);for(;!u.eql(p,u.ONE);){if(u.is0(p))throw new Error("Cannot find square \
root: probably non-prime P");let y=1,g=u.sqr(p);for(;!u.eql(g,u.ONE);)if(y++,g=u.sqr(g),y===d)throw new Error(
"Cannot find square root");let v=F<<BigInt(d-y-1),R=u.pow(l,v);d=y,l=u.sqr(R),p=u.mul(p,l),b=u.mul(b,
R)}return b}}function Do(e){return xn(e,"Fp.sqrt"),e%mn===hr?yr:e%lr===dr?Fo:e%pr===Uo?Lo(e):mr(e)}var gr=(e,t)=>(Z(
e,t)&F)===F,Po=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function je(e){if(xe(e,"field"),typeof e.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof e.ORDER);Ge(e.BYTES,"BYTES"),Ge(e.BITS,"BIT\
S");for(let t of Po)Re(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(e.ORDER<=F)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);
return e}function vt(e,t,n=!1){je(e),wt(t,"nums"),oe(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((a,c,f)=>r.is0(c)?a:(o[f]=a,r.mul(a,c)),r.ONE),i=r.inv(s);return t.reduceRight((a,c,f)=>r.
is0(c)?a:(o[f]=r.mul(a,o[f]),r.mul(a,c)),i),o}function Xe(e,t){je(e);let n=e;xn(n.ORDER,"FpLegendre");let r=(n.ORDER-F)/Ae,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),a=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!a)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}function zo(e,t){if(t!==void 0&&Ce(t),e<=K)throw new Error("invalid n length: expected positive n, g\
ot "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=yn(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}var ur=new WeakMap,
Et=class{ORDER;BITS;BYTES;isLE;ZERO=K;ONE=F;_lengths;_mod;constructor(t,n={}){if(t<=F)throw new Error(
"invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,le(n,{},{BITS:"number",sqrt:"functio\
n",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=q(n,"BITS"),s=q(n,"sqrt"),i=q(
n,"isLE"),a=q(n,"allowedLengths"),c=q(n,"modFromBytes");typeof o=="number"&&(r=o),typeof s=="functio\
n"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="boolean"&&(this.isLE=i),a&&
(this._lengths=Object.freeze(a.slice())),typeof c=="boolean"&&(this._mod=c);let{nBitLength:f,nByteLength:u}=zo(
t,r);if(u>2048)throw new Error("invalid field: expected ORDER of <= 2048 bytes");this.ORDER=t,this.BITS=
f,this.BYTES=u,Object.freeze(this)}create(t){return Z(t,this.ORDER)}isValid(t){if(typeof t!="bigint")
throw new TypeError("invalid field element: expected bigint, got "+typeof t);return K<=t&&t<this.ORDER}is0(t){
return t===K}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}isOdd(t){return(t&F)===F}neg(t){return Z(
-t,this.ORDER)}eql(t,n){return t===n}sqr(t){return Z(t*t,this.ORDER)}add(t,n){return Z(t+n,this.ORDER)}sub(t,n){
return Z(t-n,this.ORDER)}mul(t,n){return Z(t*n,this.ORDER)}pow(t,n){return jo(t,n,this.ORDER)}div(t,n){
return Z(t*fr(n,this.ORDER),this.ORDER)}sqrN(t){return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){
return t*n}inv(t){return fr(t,this.ORDER)}sqrt(t){let n=ur.get(this);return n||ur.set(this,n=Do(this.
ORDER)),n(this,t)}toBytes(t){return this.isLE?ar(t,this.BYTES):dn(t,this.BYTES)}fromBytes(t,n=!1){G(
t),oe(n,"skipValidation");let{_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:a}=this;if(r){if(t.length<1||!r.
includes(t.length)||t.length>o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+t.length);
let f=new Uint8Array(o);f.set(t,s?0:f.length-t.length),t=f}if(t.length!==o)throw new Error("Field.fr\
omBytes: expected "+o+" bytes, got "+t.length);let c=s?qe(t):bt(t);if(a&&(c=Z(c,i)),!n&&!this.isValid(
c))throw new Error("invalid field element: outside of range 0..ORDER");return c}invertBatch(t){return vt(
this,t,!0)}cmov(t,n,r){return oe(r,"condition"),r?n:t}};function Bt(e,t={}){return Object.freeze(Et.
prototype),new Et(e,t)}var En=BigInt(0),We=BigInt(1),Zo=BigInt(4),wn=16,xr=128,Vo=5,wr=2**31;function Je(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Re(t.fromAffine,"\
Point.fromAffine"),Re(t.fromBytes,"Point.fromBytes"),Re(t.fromHex,"Point.fromHex"),xe(t.BASE,"Point.\
BASE"),xe(t.ZERO,"Point.ZERO"),je(t.Fp),je(t.Fn)}function Er(e,t){Je(e),vr(t,e);let n=vt(e.Fp,t.map(
r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}function Ko(e,t,n=1){if(Ce(e,"windowSiz\
e"),e<n||e>t)throw new RangeError("invalid window size, expected ["+n+".."+t+"], got W="+e)}function Yo(e,t){
let n=e*(4*t+128);if(n>wr)throw new RangeError("invalid window size: table would need ~"+Math.ceil(n/
2**20)+" MiB, max "+wr/2**20+" MiB")}function Go(e,t){if(e!==void 0){Re(e,"randomBytes");try{let n=e(
t);if(!Ye(n)||n.length!==t)return}catch{return}return e}}function vr(e,t){wt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}function Xo(e,t,n){if(!Array.isArray(
e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?t.isValid(r):we(r)&&
r<n))throw new Error("invalid scalar at index "+o)})}var Br=new WeakMap;function bn(e){return Br.get(
e)||1}function Wo(e,t){let n=e.double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}function Jo(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>En;){let i=0;e&We&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=We}return s}function Qo(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(t),a=[];for(let c=0;c<
n;c++){let f=Number(e&s);e>>=i,f>o&&(f-=r,e+=We),a.push(f)}if(e!==En)throw new Error("invalid wnaf");
return a}function es(e,t,n){let r=0;for(let s of n)r=Math.max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){
s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){let a=n[i][s];if(a){let c=t[i][Math.abs(a)-1>>1];
o=o.add(a<0?c.negate():c)}}}return o}var Ot=class{Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
Je(t),this.randomBytes=Go(n,wn),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],a=t;for(let c=0;c<o;c++){let f=a;for(let u=0;u<s;u++)i.push(f),
f=f.add(a);a=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),a=Qo(n,r,o),c=this.ZERO,f=this.BASE;for(let u=0;u<o;u++){let d=a[u],l=u*i,p=Math.
abs(d)-1,b=s[l];for(let g=1;g<i;g++)b=g===p?s[l+g]:b;let y=b.negate();d===0?f=f.add(s[l]):c=c.add(d<
0?y:b)}return{p:c,f}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(a=>a.W===
t&&a.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!ln(n,We,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=bn(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+xr,s=this.randomBytes(wn);if(!Ye(s)||s.length!==wn)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+bt(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=Vo,s=1<<o,i=cr(o),a=new Array(s);a[0]=this.ZERO;for(let u=1;u<s;u++)a[u]=a[u-1].add(t);let c=Math.
ceil(r/o),f=this.ZERO;for(let u=c-1;u>=0;u--){if(u!==c-1)for(let p=0;p<o;p++)f=f.double();let d=Number(
n>>BigInt(u*o)&i),l=a[0];for(let p=1;p<s;p++)l=p===d?a[p]:l;f=f.add(l)}return{p:f,f}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===We?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!we(n))throw new Error("invalid scalar");let o=bn(t);if(o===1||n>=this.Point.Fn.ORDER)return ts(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),Ko(n,this.bits);let r=Math.ceil((this.bits+xr)/n)+1;Yo(r*2**(n-1),this.Point.Fp.
BYTES),Br.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return bn(t)!==1}};function ts(e,t,n,r=!1){
if(Je(e),vr(t,e),oe(r,"allowOversized"),Xo(n,e.Fn,r?e.Fn.ORDER**Zo:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>Wo(i,4)),s=n.map(i=>Jo(i,4));return es(
e.ZERO,o,s)}function br(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return je(t),t}else return Bt(e,{isLE:n})}function Or(e,t,n={},r){if(e!=="weierstrass"&&e!=="e\
dwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===void 0&&(r=e==="edw\
ards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);le(n);let o=e==="w\
eierstrass"?"b":"d",s={};for(let c of["p","n","h","Gx","Gy","a",o]){let f=q(t,c);f!==void 0&&(s[c]=f)}
for(let c of["p","n","h"]){let f=s[c];if(!(we(f)&&f!==En))throw new Error(`CURVE.${c} must be positi\
ve bigint`)}let i=br(s.p,q(n,"Fp"),r),a=br(s.n,q(n,"Fn"),r);for(let c of["Gx","Gy","a",o])if(!i.isValid(
s[c]))throw new Error(`CURVE.${c} must be valid field element of CURVE.Fp`);return t=Object.freeze({
...t,...s}),{CURVE:t,Fp:i,Fn:a}}function Rr(e,t){return function(r){let o=e(r);return{secretKey:o,publicKey:t(
o)}}}var Rt=BigInt(0),Qe=BigInt(1),At=BigInt(2),ns=BigInt(4),Ar=BigInt(8);function rs(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),a=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,a)}function Tr(e,t={}){
le(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=Or("edwards",e,n,q(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.
CURVE,{h:a}=i;if(Xe(o,i.a)!==1)throw new Error("edwards: CURVE.a must be a square in Fp for complete\
 addition formulas");if(Xe(o,i.d)!==-1)throw new Error("edwards: CURVE.d must be a non-square in Fp \
for complete addition formulas");le(n,{},{uvRatio:"function",randomBytes:"function"});let c=q(n,"ran\
domBytes")??hn,f=q(n,"uvRatio"),u=At<<BigInt(o.BYTES*8)-Qe;if(!o.isLE)throw new RangeError("edwards:\
 Fp must be little-endian");if(o.ORDER>=u>>Qe)throw new RangeError("edwards: Fp needs a spare top bi\
t for the sign of x, use wider Fp");function d(B){if(!o.isOdd)throw new Error("Field does not have .\
isOdd()");return o.isOdd(B)}let l=f===void 0?(B,E)=>{try{return{isValid:!0,value:o.sqrt(o.div(B,E))}}catch{
return{isValid:!1,value:Rt}}}:f;if(!rs(o,i,i.Gx,i.Gy))throw new Error("bad curve params: generator p\
oint");let p=o.eql(i.a,o.neg(o.ONE))?B=>o.neg(B):o.eql(i.a,o.ONE)?B=>B:B=>o.mul(i.a,B);function b(B,E,w=!1){
let m=w?Qe:Rt;return pn("coordinate "+B,E,m,o.ORDER),E}function y(B){if(!(B instanceof g))throw new Error(
"EdwardsPoint expected")}class g{static BASE=new g(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new g(
o.ZERO,o.ONE,o.ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,w,m,I){this.X=b("x",E),this.
Y=b("y",w),this.Z=b("z",m,!0),this.T=b("t",I),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){
if(E instanceof g)throw new Error("extended point not allowed");let{x:w,y:m}=E||{};return b("x",w),b(
"y",m),new g(w,m,o.ONE,o.mul(w,m))}static fromBytes(E,w=!1){let m=o.BYTES,{a:I,d:H}=i;E=be(G(E,m,"po\
int")),oe(w,"zip215");let M=be(E),_=E[m-1];M[m-1]=_&-129;let S=qe(M),U=w?u:o.ORDER;pn("point.y",S,Rt,
U);let $=o.sqr(S),T=o.sub($,o.ONE),O=o.sub(o.mulN(H,$),I),{isValid:x,value:A}=l(T,O);if(!x)throw new RangeError(
"bad point: invalid y coordinate");let k=d(A),N=(_&128)!==0;if(!w&&o.is0(A)&&N)throw new RangeError(
"bad point: x=0 and x_0=1");return N!==k&&(A=o.neg(A)),g.fromAffine({x:A,y:w?o.create(S):S})}static fromHex(E,w=!1){
return g.fromBytes(sr(E),w)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,w=!0){
return oe(w,"isLazy"),R.setWindowSize(this,E),w||this.multiply(At),this}assertValidity(){let E=this,
{a:w,d:m}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:I,Y:H,Z:M,T:_}=E,S=o.sqr(I),U=o.
sqr(H),$=o.sqr(M),T=o.sqr($),O=o.mul(S,w),x=o.mul(o.add(O,U),$),A=o.add(T,o.mul(m,o.mul(S,U)));if(!o.
eql(x,A))throw new RangeError("bad point: equation left != right (1)");let k=o.mul(I,H),N=o.mul(M,_);
if(!o.eql(k,N))throw new RangeError("bad point: equation left != right (2)")}equals(E){y(E);let{X:w,
Y:m,Z:I}=this,{X:H,Y:M,Z:_}=E,S=o.mul(w,_),U=o.mul(H,I),$=o.mul(m,_),T=o.mul(M,I);return o.eql(S,U)&&
o.eql($,T)}is0(){return this.equals(g.ZERO)}negate(){return new g(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:w,Z:m}=this,I=o.sqr(E),H=o.sqr(w),M=o.mul(o.sqr(m),At),_=p(I),S=o.addN(E,
w),U=o.sub(o.subN(o.sqr(S),I),H),$=o.addN(_,H),T=o.subN($,M),O=o.subN(_,H),x=o.mul(U,T),A=o.mul($,O),
k=o.mul(U,O),N=o.mul(T,$);return new g(x,A,N,k)}add(E){y(E);let{d:w}=i,{X:m,Y:I,Z:H,T:M}=this,{X:_,Y:S,
Z:U,T:$}=E,T=o.mul(m,_),O=o.mul(I,S),x=o.mul(o.mulN(M,w),$),A=o.mul(H,U),k=o.sub(o.subN(o.mulN(o.addN(
m,I),o.addN(_,S)),T),O),N=o.subN(A,x),V=o.addN(A,x),Y=o.sub(O,p(T)),W=o.mul(k,N),Q=o.mul(V,Y),ee=o.mul(
k,Y),pe=o.mul(N,V);return new g(W,Q,pe,ee)}subtract(E){return y(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:w,f:m}=R.
mulSecret(this,E,a,v);return v([w,m])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===Rt?g.ZERO:this.is0()||E===Qe?this:R.mulUnsafe(
this,E,v)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return R.mulUnsafe(this,i.
n).is0()}toAffine(E){let w=this,m=E;if(m!=null&&typeof m!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof m);let{X:I,Y:H,Z:M}=w,_=w.is0();m==null&&(m=_?o.create(Ar):o.inv(
M));let S=o.mul(I,m),U=o.mul(H,m),$=o.mul(M,m);if(_)return{x:o.ZERO,y:o.ONE};if(!o.eql($,o.ONE))throw new Error(
"invZ was invalid");return{x:S,y:U}}clearCofactor(){return a===Qe?this:a===At?this.double():a===ns?this.
double().double():a===Ar?this.double().double().double():this.multiplyUnsafe(a)}toBytes(){let{x:E,y:w}=this.
toAffine(),m=o.toBytes(w);return m[m.length-1]|=d(E)?128:0,m}toHex(){return or(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let v=B=>Er(g,B),R=new Ot(g,c);return R.bits>=6&&
g.BASE.precompute(6),Object.freeze(g.prototype),Object.freeze(g),g}function Sr(e,t,n={}){if(Je(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;le(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=q(o,"prehash"),{BASE:i,Fp:a,Fn:c}=e;if(!c.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,u=2*a.BYTES;if(f!==void 0&&(Ge(f,"hash.outputLen"),f!==u))throw new Error(
`hash.outputLen must be ${u}, got ${f}`);let d=q(o,"randomBytes")??hn,l=q(o,"toMontgomery"),p=q(o,"t\
oMontgomerySecret"),b=q(o,"adjustScalarBytes"),y=b===void 0?x=>x:b,g=q(o,"domain"),v=g===void 0?(x,A,k)=>{
if(oe(k,"phflag"),A.length||k)throw new Error("Contexts/pre-hash are not supported");return x}:g;function R(x){
return c.create(qe(x))}function B(x){let A=S.secretKey;G(x,S.secretKey,"secretKey");let k=G(r(x),2*A,
"hashedSecretKey"),N=y(k.slice(0,A)),V=k.slice(A,2*A),Y=R(N);return{head:N,prefix:V,scalar:Y}}function E(x){
let{head:A,prefix:k,scalar:N}=B(x),V=i.multiply(N),Y=V.toBytes();return{head:A,prefix:k,scalar:N,point:V,
pointBytes:Y}}function w(x){return E(x).pointBytes}function m(x=Uint8Array.of(),...A){let k=un(...A);
return R(r(v(k,G(x,void 0,"context"),!!s)))}function I(x,A,k={}){le(k,{},{},"options"),x=be(G(x,void 0,
"message"));let N=q(k,"context");N!==void 0&&(N=be(G(N,void 0,"context"))),s&&(x=s(x));let{prefix:V,
scalar:Y,pointBytes:W}=E(A),Q=m(N,V,x),ee=i.multiply(Q).toBytes(),pe=m(N,ee,W,x),ve=c.create(Q+pe*Y);
if(!c.isValid(ve))throw new Error("sign failed: invalid s");let te=un(ee,c.toBytes(ve));return G(te,
S.signature,"result")}let H={zip215:q(o,"zip215")};function M(x,A,k,N=H){le(N);let V=q(N,"context"),
Y=q(N,"zip215"),W=Y===void 0?!!H.zip215:Y,Q=S.signature;x=be(G(x,Q,"signature")),A=G(A,void 0,"messa\
ge"),k=be(G(k,S.publicKey,"publicKey")),W!==void 0&&oe(W,"zip215"),v(Uint8Array.of(),V===void 0?Uint8Array.
of():G(V,void 0,"context"),!!s),s&&(A=s(A));let ee=Q/2,pe=x.subarray(0,ee),ve=qe(x.subarray(ee,Q)),te,
me,Be;try{te=e.fromBytes(k,W),me=e.fromBytes(pe,W),Be=i.multiplyUnsafe(ve)}catch{return!1}if(!W&&te.
isSmallOrder())return!1;let Ie=m(V,pe,k,A);return me.add(te.multiplyUnsafe(Ie)).subtract(Be).clearCofactor().
is0()}let _=a.BYTES,S={secretKey:_,publicKey:_,signature:2*_,seed:_};function U(x){return x=x===void 0?
d(S.seed):x,G(x,S.seed,"seed")}function $(x){return Ye(x)&&x.length===S.secretKey}function T(x,A){A!==
void 0&&oe(A,"zip215");try{return!!e.fromBytes(x,A===void 0?H.zip215:A)}catch{return!1}}let O={getExtendedPublicKey:E,
randomSecretKey:U,isValidSecretKey:$,isValidPublicKey:T,toMontgomery(x){if(l===void 0)throw new Error(
"Montgomery conversion is not supported for this curve");return l(e.fromBytes(x))},toMontgomerySecret(x){
if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");return p(x)}};
return Object.freeze(S),Object.freeze(O),Object.freeze({keygen:Rr(U,w),getPublicKey:w,sign:I,verify:M,
utils:O,Point:e,lengths:S})}var vn=BigInt(1),kr=BigInt(2);var os=BigInt(5),ss=BigInt(8),Bn=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),is={p:Bn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:ss,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function as(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Bn,a=e*e%
s*e%s,c=ie(a,kr,s)*a%s,f=ie(c,vn,s)*e%s,u=ie(f,os,s)*f%s,d=ie(u,t,s)*u%s,l=ie(d,n,s)*d%s,p=ie(l,r,s)*
l%s,b=ie(p,o,s)*p%s,y=ie(b,o,s)*p%s,g=ie(y,t,s)*u%s;return{pow_p_5_8:ie(g,kr,s)*e%s,b2:a}}function Nr(e){
return e[0]&=248,e[31]&=127,e[31]|=64,e}var _r=BigInt("196811613767075059568070793049885420154460665\
15923890162744021073123829784752");function cs(e,t){let n=Bn,r=Z(t*t*t,n),o=Z(r*r*t,n),s=as(e*o).pow_p_5_8,
i=Z(e*r*s,n),a=Z(t*i*i,n),c=i,f=Z(i*_r,n),u=a===e,d=a===Z(-e,n),l=a===Z(-e*_r,n);return u&&(i=c),(d||
l)&&(i=f),gr(i,n)&&(i=Z(-i,n)),{isValid:u||d,value:i}}var On=Tr(is,{uvRatio:cs}),Ir=On.Fp;function fs(e){
let{y:t}=e;return Ir.toBytes(Ir.div(vn+t,vn-t))}function us(e){let t=On.Fp.BYTES;return he(e,t),Nr(on(
e.subarray(0,t))).slice(0,t)}function hs(e){return Sr(On,on,Object.assign({adjustScalarBytes:Nr,toMontgomery:fs,toMontgomerySecret:us,
zip215:!0},e))}var et=hs({});var Rn=globalThis.process?.versions?.node?await import("node:crypto"):void 0;function Tt(e,t,n){if(Rn){
let o={kty:"OKP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=Rn.createPublicKey(
{key:o,format:"jwk"});if(Rn.verify(null,t,s,n))return!0}catch{}}return et.verify(n,t,P(e,32),{zip215:!0})}
function ae(e){let t=!1;try{t=!et.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,`${e} is no public k\
ey, or a weak one`)}var X=e=>z("",e).slice(0,16),St="0".repeat(16),ce=1,kt=2,Hr=3,$r=7,Mr=9,Ur=10,Cr=11,
_t=15;function qr(e,t,n){return L(re("juno1"),ne(e,1),P(t),n)}function fe(e,t,n,r,o,s){let i=Tt(e,qr(
t,n,r),o);h(i,`the signature of ${s} is not one of key ${X(e)}`)}function ds(e){let t=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.
exec(e);h(t,"this is no key file");let n=P(t[2]),r=J(et.getPublicKey(n));return h(r===t[1],"the publ\
ic key in the file is not that of the secret"),{secret:n,id:X(r)}}function jr(e,t,n,r){return et.sign(
qr(t,n,r),e.secret)}var Te=["","term-start","command","batch","config","key","mode","noop"],Ee=4;function tt(e){let[t,n,
r]=[e.u64(),e.u64(pt),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}function Se(e){
let[t,n,r]=[e.u64(),e.u64(),e.u64(pt)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(524288)];return h(t,"ent\
ry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:z("",s)}}function ue(e,t,n){let r=L(ne(t,
8),ne(n.term,8),ne(n.time,8),ne(n.type,1));return z("juno1/entry",e,r,n.payloadHash)}function Tn(e){
let t=e.at;e.byte(1);let n=e.u32(),r=v=>({node:v.u32(),address:v.line(),key:v.hex(32)}),[o,s]=[e.list(
100,r),e.list(1e3,r)],i=e.list(100,v=>({name:v.name(),key:v.hex(32)})),[a,c]=[Number(e.uvarint(100n)),
e.u32()];h(e.uvarint(),"no checkpoints");let f=[...o,...s,...i].map(v=>v.key),u=new Map(f.map(v=>[X(
v),v])),d=new Map(o.map(v=>[v.node,v.key])),l=[...o,...s].map(v=>v.node);for(let v of[o,s]){let R=v.
every((B,E)=>E===0||v[E-1].node<B.node);h(R,"nodes that are not in order")}h(yt(i.map(v=>v.name)),"a\
dministrators that are not in order"),h(!l.includes(0)&&new Set(l).size===l.length,"a node twice, or\
 node 0"),h(u.size===f.length&&!u.has(St),"a key that is there twice"),h(a<=i.length,"more approvals\
 wanted than there are administrators"),h(d.has(c),"a first leader who does not vote");let p=new Map(
i.map(v=>[X(v.key),v.key])),b=Math.floor((o.length-1)/3),y=Math.ceil((o.length+b+1)/2),g=z("juno1/co\
nfig",e.since(t));return{epoch:n,voters:d,admins:p,keys:u,threshold:a,faulty:b,quorum:y,hash:g}}function ke(e){
let t=e.byte(1,2);e.u64(pt),e.bytes(32);let n=e.byte(0,1)===1,r=Tn(e),o=a=>({name:a.name(),role:a.byte(
1,2),key:a.hex(32)}),s=e.list(1e4,o);t===2&&e.byte(1,2),h(r.epoch===0,"a genesis of a later epoch"),
h(new Set(s.map(a=>a.name)).size===s.length,"a client twice");let i=new Set(s.map(a=>X(a.key)));h(i.
size===s.length&&!i.has(St),"a client's key that is there twice");for(let a of[...r.keys.values(),...s.
map(c=>c.key)])ae(a);return{ledger:z("juno1/genesis",e.data),open:n,membership:r,clients:s}}function ls(e){
let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),e.u32(),e.byte(0,1,2,3)];o&1&&e.position();let s=o&2?e.position():
void 0;e.position(),h(r,"a vote of node 0");let i=e.since(t);return{term:n,node:r,prepared:s,body:i,
key:e.hex(8),signature:e.bytes(64)}}function _e(e){let t=It(e);return h(t.before&&t.first,"a certifi\
cate that does not stand alone"),{...t,before:t.before,first:t.first}}function It(e){e.byte(1),e.byte(
2);let t=e.byte(0,1),[n,r,o]=[e.u64(),e.position(),e.list(100,ls)];if(!t)return{term:n,at:r,votes:o,
headers:[]};let[s,i]=[e.hex(32),tt(e)];return{term:n,at:r,votes:o,before:s,first:i,headers:[i,...e.list(
65536,tt)]}}function An(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(
yt(n.map(r=>r.id)),"approvals that are not in order"),n}function nt(e){e.byte(1);let[t,n]=[e.hex(32),
Tn(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:An(e),approvals:An(e)}}function Sn(e){
let t=e.byte(1,2)===2,[n,r]=[(t?e.byte(3):e.byte(0,1))===1,e.uvarint()];return e.text(1024),{upgrade:t,
halted:n,nonce:r,body:e.since(0),approvals:An(e,100)}}function rt(e){e.byte(1);let[t,n,r,o]=[e.byte(
0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(65536)],a=t===2?e.uvarint():0n,
c=t===2?e.list(63,b=>b.hex(8)):[];h(t!==2||a||c.length,"a long form without a reason"),h(yt(c)&&!c.includes(
n),"cosigners that are not in order"),h(r,"request 0");let f=e.since(0),u=t===1?new Uint8Array:e.bytes(
64),d=c.map(()=>e.bytes(64)),l=L(f,...d);return{kind:ce,...{form:t,key:n,request:r,expires:o,language:s,
text:i,gas:a,cosigners:c},cosigned:f,cosignatures:d,body:l,signature:u}}function Fe(e){e.byte(1);let[
t,n,r]=[e.hex(8),e.uvarint(),e.uvarint(4095n)];h(r&&n&&n+r<=$e,"a batch without commands or numbers");
let[o,s]=[e.hex(32),e.since(0)];return{kind:kt,key:t,first:n,count:r,root:o,body:s,signature:e.bytes(
64)}}function ot(e){e.byte(1);let[t,n,r]=[e.byte(1,2,3),e.hex(8),e.uvarint()],[o,s,i,a]=[e.name(),e.
byte(1,2),e.hex(32),e.hex(8)],c=e.since(0),f=e.bytes(64);h(r,"request 0"),h(/[^0]/.test(i)===(t!==3),
"with or without a new key"),h(f.some(Boolean)===(t!==3),"with or without a proof of possession"),h(
a!==St==(t!==1),"with or without a key that ends");let u=e.since(0);return{kind:Ur,key:n,request:r,...{
action:t,client:o,role:s,fresh:i,ends:a,unsigned:c,possessed:f},body:u,signature:e.bytes(64)}}function Nt(e){
let t=e.at,[n,r,o,s]=[e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(h(e.uvarint(),"a pro\
gram that cost nothing"),e.text(128),e.bytes(32));let i=z("juno1/result",e.since(t));return e.text(65536),
h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),{code:o,value:s,hash:i}}function kn(e){
e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],s=e.position();h(t&&r&&s.index,"an answe\
r of nobody or to nothing");let i=e.since(0),a=Nt(e),c={node:t,client:n,request:r,command:o,at:s,result:a},
f=L(i,P(a.hash));return{...c,body:f,key:e.hex(8),signature:e.bytes(64)}}var $t="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",Le=e=>Number(
e>>32n);function st(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=Le(r.term)+(r.type===Ee?1:0);h(Le(t.term)===
o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time that goes back")})}
function Fr(e,t,n){let r=[];for(let i of n.headers){let a=n.at.index+BigInt(r.length);if(a>>64n)break;
r.push(ue(r.at(-1)??n.before,a,i))}h(n.at.index&&r[0]===n.at.hash,"a certificate of another entry th\
an it brings"),st(n.headers);let o=n.first.type===Ee&&Le(n.first.term)===Le(n.term);h(n.first.term===
n.term||o,"a certificate of another term than its entry"),h(Le(n.term)===t.epoch,`a certificate not \
of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[a,c]=[`node${i.node}`,t.voters.get(i.node)],
f=c&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${a} that does not count`),s.push(i.node);let u=i.
prepared&&r[Number(i.prepared.index-n.at.index)]===i.prepared.hash;h(u,`a vote of ${a} for something\
 else`),h(i.key===X(c),`a vote under a key that is not that of ${a}`),fe(c,Hr,e,i.body,i.signature,a)}
return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum} are a quorum`),s}function Mt(e){return{members:e.
membership,begin:{index:0n,hash:e.ledger},time:0n}}function Ut(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,a={index:r.index,hash:ue(o,r.index,r)};h(r.type===Ee&&de(a,s.at),"an epoch that ends wit\
h another entry");let c=r.index>t.begin.index&&r.time>=t.time;h(c,"an epoch that ends too early"),h(
r.index>1n||o===e,"a first entry that does not follow the genesis"),Fr(e,i,s);let f=C(r.payload,nt);
return _n(e,i,f),{members:f.next,begin:a,time:r.time}}function _n(e,t,n){let{next:r,approvals:o,possessed:s,
body:i}=n;h(n.previous===t.hash,"a change of other members"),h(r.epoch===t.epoch+1,"an epoch that is\
 not the next one"),In(e,t,Mr,i,o);let a=[...r.keys.keys()].filter(c=>!t.keys.has(c));h(a.length===s.
length,"not one proof of possession for each new key");for(let{id:c,signature:f}of s){let u=r.keys.get(
c);h(u&&a.includes(c),"a proof of possession of a key that is not new"),ae(u),fe(u,_t,e,i,f,"a proof\
 of possession")}}function In(e,t,n,r,o){let s=t.threshold>0&&o.length>=t.threshold;h(s,"a change th\
at too few approved");for(let{id:i,signature:a}of o){let c=t.admins.get(i);h(c,`an approval by ${i},\
 who is no administrator`),fe(c,n,e,r,a,"an approval")}}function Ct(e,t,n){let r=qt(t,n.term,n.at),o=Fr(
e,r.members,n),s=t[r.members.epoch+1],i=!s||n.first.type!==Ee||de(n.at,s.begin);return h(i,"an epoch\
 with two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:o}}
function qt(e,t,n){let r=Le(t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members are not proven`),h(
n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<s.begin.index||de(
n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}function jt(e,t,n,r){let[o,s]=[e,0];
for(;n>1n;t/=2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path that is too sho\
rt"),o=t%2n===0n?z("",o,i):z("",i,o)}return h(s===r.length,"a path that is too long"),o}function ps(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=gs(ms(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
de(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",$t];return t||i.push("not proven: that this is the \
ledger you mean; compare its hash"),i}var ys=1<<29;function ms(e){let t=[],n=0,r=new tr(o=>{n+=o.length,
h(n<=ys,"more than 512 MiB of contents, which juno verify can check"),t.push(o)});try{return r.push(
e,!0),L(...t)}catch(o){throw o instanceof se?o:new se(`this export is damaged: ${o}`)}}var[Ft,Nn,Hn,
$n,Lr]=[1,4,5,6,7];function gs(e,t,n){let r=new Me(e),o=t?[Ft,Lr,Nn,$n]:[Ft,Nn,Hn,$n],s,i=-1;for(;;){
let a=r.at,c=r.byte(1,2,3,4,5,6,7);h(c!==2&&c!==3,"it begins with a state: only whole ledgers are ch\
ecked here");let f=new Me(r.bytes(r.u32()));r.bytes(4);let u=o.indexOf(t&&c===Hn?Nn:c),d=u>i||u===i&&
c!==Ft;if(h(f.data.length&&d,`a frame of type ${c} in the wrong place`),i=u,c===Ft){let l=C(f.data,ke);
h((n??l.ledger)===l.ledger,`it is of ledger ${l.ledger}`),s=new Mn(l);continue}if(h(s,"an export wit\
hout a genesis"),c===$n){let[l,p,b]=[f.u64(),f.u64(),f.hex(32)],y=!l&&p===s.tip.index&&f.at===f.data.
length;return h(y&&b===z("",e.subarray(0,a)),"an export that was changed"),h(r.at===e.length,"someth\
ing behind the end"),s}if(c===Lr)s.end(C(f.data,xs));else if(c===Hn)s.record(f,t);else for(;f.at<f.data.
length;)s.append(Se(f))}}function xs(e){let[t,n]=[e.hex(32),Se(e)];return{before:t,entry:n,certificate:_e(
e)}}var ws=2,Dr=4096n,Mn=class{ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};batch;constructor(t){this.ledger=t.ledger,this.epochs=[Mt(t)],this.tip=this.proven=
{index:0n,hash:t.ledger},this.hashes=[t.ledger],this.members=t.membership;for(let{name:n,role:r,key:o}of t.
clients)this.keys.set(X(o),{client:n,role:r,key:o})}end(t){let n=Number(t.certificate.term>>32n),r=this.
epochs[n+1];if(!r){this.epochs.push(Ut(this.ledger,this.epochs.at(-1),t));return}let{index:o}=t.entry,
s={index:o,hash:ue(t.before,o,t.entry)};h(de(r.begin,s),`epoch ${n} with two ends`)}record(t,n){let[
r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record befo\
re its entry"),r===32){let i=C(s,It);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,a]=C(s,d=>(d.byte(1),[d.sized(524288),_e(d)])),
{first:c,before:f}=a,u=c.type===Ee&&c.payloadHash===z("",i);h(u&&a.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:a,entry:{index:o,payload:i,...c}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(d=>d.prepared?.index??0n).reduce((d,l)=>d>l?d:l,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let a=n.before??this.hashes[i-1],c=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),u=n.first?n.headers:f;Ct(this.ledger,this.epochs,{...n,before:a,first:c,headers:u}),n.at.
index>this.proven.index&&(this.proven=n.at)}if(t)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(t){h(t.index===this.
tip.index+1n,`entry ${t.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&st([n,t]),
this.judge(t);let{payload:r,...o}=t;this.headers.push(o),this.tip={index:t.index,hash:ue(this.tip.hash,
t.index,t)},this.hashes.push(this.tip.hash)}judge(t){let n=Te[t.type];if(n==="command")return this.command(
t);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=C(t.payload,Fe);h(!this.mode.
halted,"a batch while the ledger is halted"),this.check(this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n===
"key")this.changeKey(t);else if(n==="config"){let r=C(t.payload,nt);_n(this.ledger,this.members,r),this.
members=r.next}else if(n==="mode"){let r=C(t.payload,Sn);h(r.nonce>this.mode.nonce,"a halt or resume\
 that was there before");let o=this.members;if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].
map(i=>[X(i),i]));o={...o,admins:s,threshold:s.size}}In(this.ledger,o,Cr,r.body,r.approvals),this.mode=
r}else h(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=C(t.payload,
rt);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(h(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),s.push(z("\0",t.payload)),!(s.length<o.count)&&(h(bs(s)===o.root,"a batch of other co\
mmands than were signed"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return h(r&&n.index<=
(r.until??n.index),`entry ${n.index} by key ${t}`),r}check(t,n){fe(t.key,n.kind,this.ledger,n.body,n.
signature,t.client)}use(t,n){let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%Dr),s=r.highest-
n<Dr&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&
(r.highest=n),this.requests.set(t,r),this.signed++}changeKey(t){let n=C(t.payload,ot),r=this.signer(
n.key,t);this.check(r,n);let o=this.keys.get(n.ends),s=c=>c?.client===n.client&&c.until===void 0,i=r.
role===ws;if(n.action===1)h(i&&![...this.keys.values()].some(s),"a client that cannot be registered");else{
h(o&&s(o),"a key that has ended, or is of somebody else");let c=n.action===2?r===o&&r.role===n.role:
r.client===n.client;h(c||i&&n.action===3,"a key that somebody else changed"),o.until=t.index}if(this.
use(r.client,n.request),n.action===3)return;let a=X(n.fresh);ae(n.fresh),h(!this.keys.has(a),"a new \
key that is not new"),fe(n.fresh,_t,this.ledger,n.unsigned,n.possessed,"a new key"),this.keys.set(a,
{client:n.client,role:n.role,key:n.fresh})}};function bs(e){for(;e.length>1;){let t=[];for(let n=0;n<
e.length;n+=2){let[r,o]=[e[n],e[n+1]];t.push(o===void 0?r:z("",r,o))}e=t}return e[0]}var zr="##CODE",Es=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
vs=/^(Open|Post|Reverse|SetAccount|CloseBooks|Group)([ \t\r\n"{]|$)/,Bs=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function Un(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(zr);if(vs.test(t)&&(!n||Pr(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&Pr(t,!0))return 2;if(Es.test(t))return 0;let r=[...t.matchAll(Bs)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}function Pr(e,t){let[n,r,o]=[0,!1,!1];for(let s=0;s<e.length;s++){
let i=e[s];if(o)o=i!==`
`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(zr,s))return!1}}return!r&&n===0}var Pe=class extends Error{},De=class extends Pe{},Lt=class extends Error{constructor(n,r){super("th\
e command may be in the ledger: submit the same payload again",{cause:r});this.payload=n}payload},Zr=e=>new Promise(
t=>setTimeout(t,e)),Cn=class e{constructor(t,n,r,o){this.url=t;this.options=n;this.hash=r;this.next=
o}url;options;hash;next;static async open(t,n={}){let r=new e(t,n,"",1n),{genesis:o}=await r.ask("/v\
1/genesis"),s=Uint8Array.from(atob(o),c=>c.charCodeAt(0)),i=C(s,ke).ledger;h((n.ledger??i)===i,`${t}\
 serves ledger ${i}`);let a=n.key&&await r.ask(`/v1/keys/${n.key.id}`);return new e(t,n,i,BigInt(a?.
next_request??1))}async get(t,n={}){let{token:r}=this.options,o={"Content-Type":"application/json"},
s=r?{...o,Authorization:`Bearer ${r}`}:o,i=await fetch(this.url+t,{headers:s,...n});if(i.ok)return i;
let{status:a}=i,c=[408,429].includes(a)||a>=500?De:Pe;throw new c(`${a}: ${await i.text()}`)}async ask(t,n){
let r=n?{method:"POST",body:JSON.stringify(n)}:{};return(await this.get(t,{...r,signal:AbortSignal.timeout(
6e4)})).json()}sign(t,n=Un(t),r=0){let{key:o}=this.options;if(!o)throw new Error("a command has to b\
e signed: open the ledger with a key");let s=L(Ue(this.next++),Ue(r),ne(n,1)),i=L(ne(256,2),P(o.id),
s,lt(re(t)));return L(i,jr(o,ce,this.hash,i))}async submit(t,n=8){let r=btoa(Array.from(t,s=>String.
fromCharCode(s)).join("")),o;for(let s=0;s<n;s++){o&&await Zr(50*2**s);try{return await this.ask("/v\
1/commands",{command:r})}catch(i){let a=i instanceof Pe&&!(i instanceof De);if(a&&!o)throw i;if(o=i,
a)break}}throw new Lt(t,o)}async send(t,n){return this.submit(this.sign(t),n)}async query(t,...n){return(await this.
ask("/v1/query",{sql:t,args:n})).rows}async receipt(t){return(await this.get(`/v1/entries/${t}/recei\
pt`)).text()}async*follow(t=1){for(let n;;await Zr(1e3))try{let r=await this.get(`/v1/entries?from=${t}\
&follow=1`);for await(let o of Os(r.body)){let s=JSON.parse(o);h((n??s.prev_hash)===s.prev_hash,`ent\
ry ${t} was left out`),[n,t]=[s.hash,s.index+1],yield s}}catch(r){if(!(r instanceof TypeError||r instanceof
De))throw r}}};async function*Os(e){let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{
done:o,value:s}=await t.read();if(o)return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}var Vr="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Kr=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function qn(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}function Yr({checkpoint:e,path:t}){h(re(e).length<=65536,"a checkpoint of more\
 than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),h(t.length<=64,
"a path that is too long"),t.forEach(f=>P(f,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),qn(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let a=o.map(f=>{let[u,d,...l]=f.split(" ");h(u==="\u2014"&&d&&!Kr.test(d),"a signature of nob\
ody");let p=qn(l.join(" "));return h(p.length>=5,"a signature that is none"),{name:d,data:p}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:J(i),signatures:a,path:t}}function Gr(e){let[t,n,...r]=e.
split("+"),o=qn(r.join("+"));h(t&&!Kr.test(t)&&o.length===33&&o[0]===4,"no key of a witness");let s=J(
o.subarray(1));return ae(s),h(z(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}function Xr(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let a=jt(z("\0",n.hash),n.index-1n,e.size,e.path);h(a===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return e?["not checked: which witnesses have \
seen it; name their keys"]:[];h(e,"a receipt that says nothing of witnesses");let s=new Map;for(let{
name:a,data:c}of e.signatures){let f=r.find(b=>b.name===a&&b.id===J(c.subarray(0,4)));if(!f||s.has(f.
key))continue;let u=BigInt("0x"+J(c.subarray(4,12)).padStart(1,"0")),d=re(`cosignature/v1
time ${u}
${e.text}`),l=c.length===76&&u<=253402300799n;h(l&&Tt(f.key,d,c.subarray(12)),`${a} did not sign tha\
t`);let p=new Date(Number(u)*1e3).toISOString();s.set(f.key,`${a} has seen it in the one history tha\
t it knows, at ${p} or before`)}let i=new Set(r.map(a=>a.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(a=>`proven: ${a}`)}function to(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}var Wr=e=>`${e>>32n}.${e&0xffffffffn}`;function Pt(e){
return typeof e=="string"?JSON.stringify(e).replaceAll("\u2028","\\u2028").replaceAll("\u2029","\\u20\
29"):typeof e!="object"?String(e):Array.isArray(e)?`[${e.map(Pt)}]`:`{${Object.entries(e).filter(([,
n])=>n!==void 0).map(([n,r])=>`${Pt(n)}:${Pt(r)}`)}}`}var Jr=/("[^"\\]*(?:\\.[^"\\]*)*")|[ \t\r\n]+|-?\d[\d.eE+-]*/g;
function Rs(e){let t=e.replace(Jr,r=>/^[ \t\r\n]/.test(r)?"":r),n=JSON.parse(e.replace(Jr,r=>/^["\s]/.
test(r)?r:`"${r}"`));return[t,n]}function As(e){let{status:t,code:n,value:r,message:o}=e,s=L(ne(["ok",
"refused"].indexOf(t)+1,1),Dt(n),Dt(r)),i={status:t,code:n,value:r,message:o},a=BigInt(e.gas??0);return a&&
(h(a>0n&&a<=$e,"gas that is no number"),i={...i,gas:a,at:e.at||void 0,effects:e.effects},s=L(s,Ue(a),
Dt(e.at??""),P(e.effects,32))),s=L(ne(a?2:1,1),s,Dt(o)),{...C(s,Nt),status:t,words:i}}var Dt=e=>lt(re(
e));function Ts(e,t){switch(Te[e]){case"command":return C(t,rt);case"batch":return C(t,Fe);case"key":
return C(t,ot)}}function Ss(e){let{batch:t,answers:n,links:r,certificate:o}=e,s=C(P(e.entry.bytes),Se),
i=a=>({before:it(a.previous_hash),entry:C(P(a.entry),Se),certificate:C(P(a.certificate),_e)});return h(
r.length<=65536&&e.epochs.length<=4096,"too many links or epochs"),{entry:s,before:it(e.entry.previous_hash),
signed:Ts(s.type,s.payload),signer:e.signer===void 0?void 0:it(e.signer),cosigners:(e.cosigners??[]).
map(it),head:t&&C(P(t.head),Fe),path:(t?.path??[]).map(it),result:e.result&&As(e.result),answers:n.map(
a=>C(P(a.bytes),kn)),links:r.map(a=>C(P(a),tt)),certificate:C(P(o.bytes),_e),ends:e.epochs.map(i),genesis:C(
P(e.genesis),ke),seen:e.witnessed===void 0?void 0:Yr(e.witnessed)}}function it(e){return P(e,32),e}var Qr=e=>e.
length?e:void 0;function ks(e,t){let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===ce){let{
key:u,request:d,expires:l,language:p,text:b}=o;i={key:u,request:d,expires:l,language:p,text:b},i={...i,
gas:o.gas||void 0,cosigners:Qr(o.cosigners)}}let a=s&&o?.kind===ce?o.request-s.first:0n,c=s&&{place:a,
count:s.count,head:t.batch.head,path:t.batch.path},f=r.votes.map(u=>`node${u.node}`);return{format:e.
seen?"juno receipt 2":"juno receipt 1",cluster:e.genesis.ledger,entry:{index:n.index,hash:ue(e.before,
n.index,n),term:Wr(n.term),time:to(n.time),type:Te[n.type],command:i,previous_hash:t.entry.previous_hash,
bytes:t.entry.bytes},signer:t.signer,cosigners:Qr(e.cosigners),batch:c,result:e.result?.words,answers:e.
answers.map((u,d)=>({node:`node${u.node}`,bytes:t.answers[d].bytes})),links:t.links,certificate:{index:r.
at.index,term:Wr(r.term),nodes:f,bytes:t.certificate.bytes},epochs:e.ends.map(({entry:u},d)=>{let{previous_hash:l,
entry:p,certificate:b}=t.epochs[d];return{index:u.index,previous_hash:l,entry:p,certificate:b}}),genesis:t.
genesis,witnessed:e.seen&&{checkpoint:t.witnessed.checkpoint,path:t.witnessed.path}}}function _s(e){
h(e.length<=32<<20,"a receipt of more than 32 MiB");try{let[t,n]=Rs(sn(e)),r=Ss(n);return h(t===Pt(ks(
r,n)),"words that are not those of its bytes"),r}catch(t){throw t instanceof se?t:new se(`this is no\
 receipt: ${t}`)}}function Is(e,t,n=[],r=n.length){let o=_s(typeof e=="string"?re(e):e),{entry:s,certificate:i,
links:a}=o,c=o.genesis.ledger;h(t===void 0||t===c,`it is of ledger ${c}`);let f=[Mt(o.genesis)];for(let y of o.
ends)f.push(Ut(c,f.at(-1),y));let{members:u,voted:d}=Ct(c,f,i);h(s.index>1n||o.before===c,"a first e\
ntry that does not follow the genesis");let l={index:s.index,hash:ue(o.before,s.index,s)};if(qt(f,s.
term,l),de(l,i.at))h(!a.length,"links that lead nowhere");else{let y=l;for(let v of a){let R=y.index+
1n;y={index:R,hash:ue(y.hash,R,v)},qt(f,v.term,y)}let g=y.index+1n===i.at.index&&y.hash===i.before;h(
g,"a chain that does not lead to the certificate"),st([s,...a,i.first])}let b=[`proven: ${`entry ${s.
index} (${Te[s.type]}) of ${to(s.time)}`} is in ledger ${c}`,`proven: its chain hash is ${l.hash}, a\
nd with it everything before it`,`because ${d.length} of the ${u.voters.size} voters of epoch ${u.epoch}\
 signed that entry ${i.at.index} is final: ${d.map(y=>`node${y}`).join(", ")}`,...Ns(o),...Hs(o,l,f.
at(-1).members),...Xr(o.seen,c,l,n.map(Gr),r),`assumed: at most ${u.faulty} of those ${u.voters.size}\
 voters lie`,n.length?Vr:$t];return t||b.push("not proven: that this is the ledger you mean; compare\
 its hash"),b}function eo(e,t){let n=e.genesis.clients.find(r=>r.key===t)?.name;return n?`proven: th\
e genesis says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that is; the ge\
nesis does not know it, the voters accepted it"}function Ns(e){let{signed:t,signer:n,head:r}=e,o=e.genesis.
ledger;if(!t)return h(!n&&!e.cosigners.length&&!r,"a signer, of an entry that has none"),[];let s=t;
if(t.kind===ce&&t.form===1){h(r&&r.key===t.key,"a command of a batch, without the head of its batch");
let f=t.request-r.first;h(f>=0n&&f<r.count,"a command that is not in its batch");let u=jt(z("\0",e.entry.
payload),f,r.count,e.path);h(u===r.root,"a command that is not in its batch"),s=r}else h(!r,"a batch\
, of an entry that is in none");h(n&&X(n)===s.key,"the key of somebody who did not sign"),ae(n),fe(n,
s.kind,o,s.body,s.signature,"the client");let i=t.kind===ce?`request ${t.request}, ${JSON.stringify(
t.text)}`:"it",a=[`proven: key ${s.key} signed ${i}`,eo(e,n)],c=[...e.cosigners];return t.kind===ce&&
t.cosigners.forEach((f,u)=>{let d=c[0];if(!d||X(d)!==f){a.push(`not proven: that key ${f} signed it,\
 which it names`);return}ae(d),fe(d,ce,o,t.cosigned,t.cosignatures[u],"a cosigner"),a.push(`proven: \
key ${f} signed it too`,eo(e,d)),c.shift()}),h(!c.length,"a key of no cosigner"),a}function Hs(e,t,n){
let{signed:r,result:o,answers:s}=e;if(!o)return h(!s.length,"answers without a result"),r?["not clai\
med: what came of it"]:[];h(r&&r.kind!==kt,"a result of an entry that has none");let i=e.genesis.clients.
find(l=>l.key===e.signer)?.name??s[0]?.client,a=new Set;for(let l of s){let[p,b]=[`node${l.node}`,n.
voters.get(l.node)],y=l.client===i&&l.request===r.request&&de(l.at,t);h(y&&l.command===e.entry.payloadHash,
"an answer about something else"),h(l.result.hash===o.hash,"an answer with another result"),h(b&&!a.
has(l.node),`an answer of ${p}, who is no voter or answered twice`),h(l.key===X(b),`an answer under \
a key that is not that of ${p}`),fe(b,$r,e.genesis.ledger,l.body,l.signature,p),a.add(l.node)}let c=a.
size>n.faulty?"proven":"claimed only",f=o.value&&JSON.stringify(o.value),u=[o.status,o.code,f].filter(
Boolean).join(" "),d=`${a.size}, it takes ${n.faulty+1}`;return[`${c}: its result is ${u}; voters of\
 epoch ${n.epoch} who signed that: ${d}`]}export{Cn as Ledger,Pe as Problem,se as Refused,De as Unavailable,Lt as Unknown,Ht as formats,Tt as goodSignature,
Un as languageOf,ds as readKey,Is as verify,ps as verifyExport,C as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
