// Built of src by: npm run build
var so=Object.defineProperty;var io=(e,t)=>{for(var n in t)so(e,n,{get:t[n],enumerable:!0})};var ao=e=>e/2**32|0,co=e=>e>>>0;function jn(e,t,n,r){let o=ao(n),s=co(n);e.setUint32(t,r?s:o,r),e.setUint32(
t+4,r?o:s,r)}function ct(e){return e instanceof Uint8Array||ArrayBuffer.isView(e)&&e.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in e&&e.BYTES_PER_ELEMENT===1}var ft=e=>e?`"${e}" `:"";function ye(e,t=""){if(typeof e!="number")throw new TypeError(ft(t)+"expected number, got "+typeof e);
if(!Number.isSafeInteger(e)||e<0)throw new RangeError(ft(t)+"expected integer >= 0, got "+e);return e}function Ln(e,t=""){if(typeof e!="boolean")throw new TypeError(ft(t)+"expected boolean, got type="+typeof e);
return e}function he(e,t,n=""){if(ct(e)&&(t===void 0||e.length===t))return e;t!==void 0&&ye(t,"lengt\
h");let r=ct(e),o=t!==void 0?` of length ${t}`:"",s=r?`length=${e.length}`:`type=${typeof e}`,i=ft(n)+
"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}function Zt(e,t=!0){if(t!==!0&&t!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof t);if(e.destroyed)throw new Error("hash was destroyed");if(t&&e.finished)throw new Error(
"digest() was already called")}function Pn(e,t){he(e,void 0,"output");let n=t.outputLen;if(!(e.length>=
n))throw new RangeError('"output" expected length >= '+n)}function ut(...e){for(let t=0;t<e.length;t++)e[t].fill(0)}function Vt(e){return new DataView(e.buffer,
e.byteOffset,e.byteLength)}var zn=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",fo=Array.
from({length:256},(e,t)=>t.toString(16).padStart(2,"0"));function J(e){if(he(e),zn)return e.toHex();
let t=[],n="";for(let r of e)t.push(fo[r]),t.length===4096&&(n+=t.join(""),t.length=0);return n+t.join(
"")}function Dn(e){return e>=48&&e<=57?e-48:e>=65&&e<=70?e-55:e>=97&&e<=102?e-87:void 0}function me(e){
if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);if(zn)try{return Uint8Array.
fromHex(e)}catch(o){throw o instanceof SyntaxError?new RangeError(o.message):o}let t=e.length,n=t/2;
if(t%2)throw new RangeError("hex string expected, got unpadded hex of length "+t);let r=new Uint8Array(
n);for(let o=0,s=0;o<n;o++,s+=2){let i=Dn(e.charCodeAt(s)),a=Dn(e.charCodeAt(s+1));if(i===void 0||a===
void 0){let c=e[s]+e[s+1];throw new RangeError('hex string expected, got non-hex character "'+c+'" a\
t index '+s)}r[o]=i*16+a}return r}function D(...e){let t=0;for(let r=0;r<e.length;r++){let o=e[r];he(o),t+=o.length}let n=new Uint8Array(
t);for(let r=0,o=0;r<e.length;r++){let s=e[r];n.set(s,o),o+=s.length}return n}function Kt(e,t,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,a=Object.
prototype.hasOwnProperty,c=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign((u,d)=>r&&d!==void 0||!i(u)||s(u)!==o||c.call(u)!=="Uint8Array"||a.call(u,"leng\
th")||a.call(u,"buffer")||a.call(u,"byteOffset")||a.call(u,"byteLength")||u.length>t?e(u,d):n(u,u.length),
e))}function uo(e,t,n){let r=t(void 0);return e.outputLen=r.outputLen,e.blockLen=r.blockLen,e.canXOF=
r.canXOF,e.create=o=>t(o),n&&Object.assign(e,n),Object.freeze(e)}function Yt(e,t){return uo((r,o)=>{
let s=e(o);try{return s.update(r).digest()}catch(i){throw s.destroy(),i}},e,t)}function Zn(e=32){ye(e,"bytesLength");let t=typeof globalThis=="object"?globalThis.crypto:null;if(typeof t?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(e>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${e}`);return t.getRandomValues(new Uint8Array(e))}var Xt=e=>({
oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,e])});var Ze=class{blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(t,n,r,o){
ye(t,"blockLen"),ye(n,"outputLen"),ye(r,"padOffset"),Ln(o,"isLE"),this.blockLen=t,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(t),this.view=Vt(this.buffer)}update(t){Zt(this),he(
t);let{view:n,buffer:r,blockLen:o}=this,s=t.length,i=!1;for(let a=0;a<s;){let c=Math.min(o-this.pos,
s-a);if(c===o){if(s-a<2*o&&t.byteLength-a>=o){r.set(s===o?t:t.subarray(a,a+o)),this.process(n,0),r.fill(
0),a+=o,i=!0;continue}let f=Vt(t);for(;o<=s-a;a+=o)this.process(f,a);i=!0;continue}r.set(a===0&&c===
s?t:t.subarray(a,a+c),this.pos),this.pos+=c,a+=c,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=t.length,i&&this.roundClean(),this}digestInto(t){Zt(this),Pn(t,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),jn(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let a=this.outputLen,c=a/
4,f=this.get();if(a%4||c>f.length)throw new Error("invalid outputLen");for(let u=0,d=0;u<c;u++,d+=4){
let l=f[u];s?(t[d]=l,t[d+1]=l>>>8,t[d+2]=l>>>16,t[d+3]=l>>>24):(t[d]=l>>>24,t[d+1]=l>>>16,t[d+2]=l>>>
8,t[d+3]=l)}}digest(){let{buffer:t,outputLen:n}=this;this.digestInto(t);let r=t.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(t){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return t.destroyed=
s,t.finished=o,t.length=r,t.pos=i,i&&t.buffer.set(n),t}clone(){return this._cloneInto()}};function Gt(e,t,n){
let r=0;for(let o=2,s=0;s<e.length;o++){let i=2;for(;o%i;)i++;if(i===o){let a=t(o)%1*4294967296|0;e[s++]=
a,r=(r<<5)-r+a|0}}if(r!==n)throw new Error("invalid SHA2 constants");return e}var Wt=Gt(new Uint32Array(
8),Math.sqrt,-1516613119);var Jt=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var Vn=Gt(new Int32Array(64),Math.cbrt,-366505483),ht=new Int32Array(new ArrayBuffer(64)),Qt=!1;function Xn(e,t,n){
e[t]=n>>>24,e[t+1]=n>>>16,e[t+2]=n>>>8,e[t+3]=n}var ho=new Int32Array(8);function Gn(e,t){let n=e[0],
r=e[1],o=e[2],s=e[3],i=e[4],a=e[5],c=e[6],f=e[7],u=0,d=0;for(let l=0;l<64;l+=2){let p=l&15,v=t[p];if(l>=
16){let E=t[p+1&15],B=t[p+14&15];v=(v+((E>>>7|E<<25)^(E>>>18|E<<14)^E>>>3)|0)+(t[p+9&15]+((B>>>17|B<<
15)^(B>>>19|B<<13)^B>>>10)|0)|0,t[p]=v}u=((f+Vn[l]|0)+v|0)+(c^i&(a^c))|0,u=u+((i>>>6|i<<26)^(i>>>11|
i<<21)^(i>>>25|i<<7))|0,d=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=c,c=a,a=i,
i=s+u|0,s=o,o=r,r=n,n=u+d|0;let m=l+1&15,g=t[m];if(l>=16){let E=t[m+1&15],B=t[m+14&15];g=(g+((E>>>7|
E<<25)^(E>>>18|E<<14)^E>>>3)|0)+(t[m+9&15]+((B>>>17|B<<15)^(B>>>19|B<<13)^B>>>10)|0)|0,t[m]=g}u=((f+
Vn[l+1]|0)+g|0)+(c^i&(a^c))|0,u=u+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,d=((n>>>2|n<<30)^(n>>>
13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=c,c=a,a=i,i=s+u|0,s=o,o=r,r=n,n=u+d|0}e[0]=n+e[0]|0,e[1]=
r+e[1]|0,e[2]=o+e[2]|0,e[3]=s+e[3]|0,e[4]=i+e[4]|0,e[5]=a+e[5]|0,e[6]=c+e[6]|0,e[7]=f+e[7]|0}function lo(e,t,n,r,o,s){
s.set(n);for(let a=0;;a+=64){let c=Math.min(64,Math.max(0,t-a)),f=0;for(;f+4<=c;f+=4){let p=a+f;o[f>>>
2]=e[p]<<24|e[p+1]<<16|e[p+2]<<8|e[p+3]}for(let p=f>>>2;p<16;p++)o[p]=0;let u=0,d=24;for(;f<c;f++,d-=
8)u|=e[a+f]<<d;t>=a&&c<64&&(o[f>>>2]=u|128<<d);let l=t-a<56;if(l&&(o[15]=t*8),Gn(s,o),l)break}let i=new Uint8Array(
r);for(let a=0;a<r;a+=4)Xn(i,a,s[a>>>2]);return i}function po(e,t,n,r){let o=!Qt,s=o?ht:new Int32Array(
16),i=o?ho:new Int32Array(8);o&&(Qt=!0);try{return lo(e,t,n,r,s,i)}finally{for(let a=0;a<16;a++)s[a]=
0;for(let a=0;a<8;a++)i[a]=0;o&&(Qt=!1)}}function yo(e,t){let n=e.outputLen;return Kt(e,119,(r,o)=>po(
r,o,t,n))}var tn=class extends Ze{S;constructor(t,n){super(64,t,8,!1);let r=new Int32Array(8);r.set(
n),this.S=r}get(){return this.S}_cloneInto(t){return(t||=new this.constructor).S.set(this.S),this._cloneIntoMeta(
t)}process(t,n){for(let r=0;r<16;r++,n+=4)ht[r]=t.getInt32(n,!1);Gn(this.S,ht)}roundClean(){for(let t=0;t<
16;t++)ht[t]=0}destroy(){this.destroyed=!0,this.buffer.fill(0);for(let t=0;t<8;t++)this.S[t]=0}},nn=class extends tn{constructor(){
super(32,Wt)}};var Kn=(()=>{let e=new Uint32Array(160),t=BigInt,n=t(2),r=t(3),o=t(2**32);for(let s=2,i=0;i<160;s++){
let a=2;for(;s%a;)a++;if(a<s)continue;let c=t(s)<<t(192),f=t(Math.ceil(Math.cbrt(s)*2**40))<<t(24),u;
do u=f,f=(n*u+c/(u*u))/r;while(f<u);e[i++]=Number(u/o),e[i++]=Number(u%o)}return e})(),dt=new Uint32Array(
16),lt=new Uint32Array(16),go=new Int32Array(16),en=!1;function Wn(e,t,n){let r=e[0]|0,o=e[1]|0,s=e[2]|
0,i=e[3]|0,a=e[4]|0,c=e[5]|0,f=e[6]|0,u=e[7]|0,d=e[8]|0,l=e[9]|0,p=e[10]|0,v=e[11]|0,m=e[12]|0,g=e[13]|
0,E=e[14]|0,B=e[15]|0;for(let w=0;w<80;w++){let x=w&15;if(w>=16){let b=t[x+1&15],A=n[x+1&15],_=t[x+14&
15],N=n[x+14&15],V=b>>>1^A<<31^b>>>8^A<<24^b>>>7,Y=b<<31^A>>>1^b<<24^A>>>8^b<<25^A>>>7,W=_>>>19^N<<13^
_<<3^N>>>29^_>>>6,Q=_<<13^N>>>19^_>>>29^N<<3^_<<26^N>>>6,ee=n[x+9&15]+n[x]+(Y>>>0)+(Q>>>0);t[x]=t[x+
9&15]+t[x]+V+W+(ee/2**32|0),n[x]=ee}let y=d>>>14^l<<18^d>>>18^l<<14^d<<23^l>>>9,I=d<<18^l>>>14^d<<14^
l>>>18^d>>>9^l<<23,$=(B>>>0)+Kn[2*w+1]+n[x]+((g^l&(v^g))>>>0)+(I>>>0),M=E+Kn[2*w]+t[x]+(m^d&(p^m))+y,
k=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,S=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,U=r&s^a&(r^s),H=o&i^c&(o^
i);E=m,B=g,m=p,g=v,p=d,v=l;let T=(u>>>0)+$;d=f+M+(T/2**32|0)|0,l=T|0,f=a,u=c,a=s,c=i,s=r,i=o;let R=$+
(S>>>0)+(H>>>0);r=M+k+U+(R/2**32|0)|0,o=R|0}let O=(e[1]>>>0)+(o>>>0);e[0]+=r+(O/2**32|0),e[1]=O,O=(e[3]>>>
0)+(i>>>0),e[2]+=s+(O/2**32|0),e[3]=O,O=(e[5]>>>0)+(c>>>0),e[4]+=a+(O/2**32|0),e[5]=O,O=(e[7]>>>0)+(u>>>
0),e[6]+=f+(O/2**32|0),e[7]=O,O=(e[9]>>>0)+(l>>>0),e[8]+=d+(O/2**32|0),e[9]=O,O=(e[11]>>>0)+(v>>>0),
e[10]+=p+(O/2**32|0),e[11]=O,O=(e[13]>>>0)+(g>>>0),e[12]+=m+(O/2**32|0),e[13]=O,O=(e[15]>>>0)+(B>>>0),
e[14]+=E+(O/2**32|0),e[15]=O}function Yn(e,t,n){if(n+4<=t)return e[n]<<24|e[n+1]<<16|e[n+2]<<8|e[n+3];
let r=0;for(let o=0;o<4&&n+o<=t;o++)r|=(n+o<t?e[n+o]:128)<<24-8*o;return r}function mo(e,t,n,r,o,s,i){
o.set(n);let a=t<112?128:256;for(let f=0;f<a;f+=128){for(let u=0;u<16;u++)s[u]=Yn(e,t,f+u*8),i[u]=Yn(
e,t,f+u*8+4);f+128===a&&(i[15]=t*8),Wn(o,s,i)}let c=new Uint8Array(r);for(let f=0;f<r;f+=4)Xn(c,f,o[f>>>
2]);return c}function xo(e,t,n,r){let o=!en,s=o?go:new Int32Array(16),i=o?dt:new Uint32Array(16),a=o?
lt:new Uint32Array(16);o&&(en=!0);try{return mo(e,t,n,r,s,i,a)}finally{ut(s,i,a),o&&(en=!1)}}function wo(e,t){
let n=e.outputLen;return Kt(e,239,(r,o)=>xo(r,o,t,n))}var rn=class extends Ze{S;constructor(t,n){super(
128,t,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(t){return(t||=new this.constructor).
S.set(this.S),this._cloneIntoMeta(t)}process(t,n){for(let r=0;r<16;r++,n+=8)dt[r]=t.getUint32(n),lt[r]=
t.getUint32(n+4);Wn(this.S,dt,lt)}roundClean(){ut(dt,lt)}destroy(){this.destroyed=!0,ut(this.buffer,
this.S)}},on=class extends rn{constructor(){super(64,Jt)}};var Jn=yo(Yt(()=>new nn,Xt(1)),Wt);var sn=wo(Yt(()=>new on,Xt(3)),Jt);var re=class extends Error{};function h(e,t){if(!e)throw new re(t)}function P(e,t){let n=typeof e=="\
string"&&e.length%2===0&&/^[0-9a-f]*$/.test(e);return h(n&&(t??e.length/2)*2===e.length,"bad hexadec\
imal digits"),me(e)}var oe=e=>new TextEncoder().encode(e),bo=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});
function an(e){try{return bo.decode(e)}catch{throw new re("a text that is not UTF-8")}}function z(e,...t){
let n=t.map(r=>typeof r=="string"?me(r):r);return J(Jn(D(oe(e),...n)))}function ne(e,t){return me(BigInt(
e).toString(16).padStart(2*t,"0"))}function Ue(e){let t=[],n=BigInt(e);for(;n>=128n;n>>=7n)t.push(Number(
n&127n)|128);return Uint8Array.from([...t,Number(n)])}var pt=e=>D(Ue(e.length),e),xe=2n**64n-1n,yt=2n**
63n-1n,de=(e,t)=>e.index===t.index&&e.hash===t.hash,Me=class{constructor(t){this.data=t}data;at=0;bytes(t){
return h(t<=this.data.length-this.at,`${t} bytes wanted at ${this.at}, fewer are left`),this.at+=t,this.
data.subarray(this.at-t,this.at)}hex(t){return J(this.bytes(t))}u64(t=xe){let n=BigInt("0x"+this.hex(
8));return h(n<=t,`${n} at ${this.at}, at most ${t}`),n}u32(){return parseInt(this.hex(4),16)}byte(...t){
let n=this.bytes(1)[0];return h(t.includes(n),`${n} at ${this.at}, this program knows ${t}`),n}uvarint(t=xe){
let n=0n;for(let r=0n;;r+=7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(
o&127)<<r,!(o>127))return h(n<=t,`${n} at ${this.at}, at most ${t}`),h(o>0||r===0n,"a number that is\
 longer than it has to be"),n}}sized(t){return this.bytes(Number(this.uvarint(BigInt(t))))}text(t){return an(
this.sized(t))}line(){let t=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(t),"a name with contr\
ol characters"),t}name(){let t=this.line();return h(t,"an empty name"),t}position(){return{index:this.
u64(),hash:this.hex(32)}}list(t,n){let r=[];for(let o=this.uvarint(BigInt(t));o>0n;o--)r.push(n(this));
return r}since(t){return this.data.subarray(t,this.at)}};function C(e,t){let n=new Me(e),r=t(n);return h(
n.at===e.length,`${e.length-n.at} bytes left over`),r}function gt(e){let t=e.map(n=>J(oe(n)));return t.
every((n,r)=>r===0||t[r-1]<n)}var Eo=ArrayBuffer,L=Uint8Array,mt=Uint16Array,vo=Int16Array;var xt=Int32Array,cn=function(e,t,n){if(L.prototype.slice)return L.prototype.slice.call(e,t,n);(t==null||
t<0)&&(t=0),(n==null||n>e.length)&&(n=e.length);var r=new L(n-t);return r.set(e.subarray(t,n)),r},Ke=function(e,t,n,r){
if(L.prototype.fill)return L.prototype.fill.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==null||r>e.length)&&
(r=e.length);n<r;++n)e[n]=t;return e},Oo=function(e,t,n,r){if(L.prototype.copyWithin)return L.prototype.
copyWithin.call(e,t,n,r);for((n==null||n<0)&&(n=0),(r==null||r>e.length)&&(r=e.length);n<r;)e[t++]=e[n++]};var Bo=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],F=function(e,t,n){var r=new Error(t||Bo[e]);if(r.
code=e,Error.captureStackTrace&&Error.captureStackTrace(r,F),!n)throw r;return r},Qn=function(e,t,n){
for(var r=0,o=0;r<n;++r)o|=e[t++]<<(r<<3);return o},Ro=function(e,t){return(e[t]|e[t+1]<<8|e[t+2]<<16|
e[t+3]<<24)>>>0},Ao=function(e,t){var n=e[0]|e[1]<<8|e[2]<<16;if(n==3126568&&e[3]==253){var r=e[4],o=r>>
5&1,s=r>>2&1,i=r&3,a=r>>6;r&8&&F(0);var c=6-o,f=i==3?4:i,u=Qn(e,c,f);c+=f;var d=a?1<<a:o,l=Qn(e,c,d)+
(a==1&&256),p=l;if(!o){var v=1<<10+(e[5]>>3);p=v+(v>>3)*(e[5]&7)}p>2145386496&&F(1);var m=new L((t==
1?l||p:t?0:p)+12);return m[0]=1,m[4]=4,m[8]=8,{b:c+d,y:0,l:0,d:u,w:t&&t!=1?t:m.subarray(12),e:p,o:new xt(
m.buffer,0,3),u:l,c:s,m:Math.min(131072,p)}}else if((n>>4|e[3]<<20)==25481893)return Ro(e,4)+8;F(0)},
Re=function(e){for(var t=0;1<<t<=e;++t);return t-1},Ye=function(e,t,n){var r=(t<<3)+4,o=(e[t]&15)+5;
o>n&&F(3);for(var s=1<<o,i=s,a=-1,c=-1,f=-1,u=s,d=new Eo(512+(s<<2)),l=new vo(d,0,256),p=new mt(d,0,
256),v=new mt(d,512,s),m=512+(s<<1),g=new L(d,m,s),E=new L(d,m+s);a<255&&i>0;){var B=Re(i+1),O=r>>3,
w=(1<<B+1)-1,x=(e[O]|e[O+1]<<8|e[O+2]<<16)>>(r&7)&w,y=(1<<B)-1,I=w-i-1,$=x&y;if($<I?(r+=B,x=$):(r+=B+
1,x>y&&(x-=I)),l[++a]=--x,x==-1?(i+=x,g[--u]=a):i-=x,!x)do{var M=r>>3;c=(e[M]|e[M+1]<<8)>>(r&7)&3,r+=
2,a+=c}while(c==3)}(a>255||i)&&F(0);for(var k=0,S=(s>>1)+(s>>3)+3,U=s-1,H=0;H<=a;++H){var T=l[H];if(T<
1){p[H]=-T;continue}for(f=0;f<T;++f){g[k]=H;do k=k+S&U;while(k>=u)}}for(k&&F(0),f=0;f<s;++f){var R=p[g[f]]++,
b=E[f]=o-Re(R);v[f]=(R<<b)-s}return[r+7>>3,{b:o,s:g,n:E,t:v}]},To=function(e,t){var n=0,r=-1,o=new L(
292),s=e[t],i=o.subarray(0,256),a=o.subarray(256,268),c=new mt(o.buffer,268);if(s<128){var f=Ye(e,t+
1,6),u=f[0],d=f[1];t+=s;var l=u<<3,p=e[t];p||F(0);for(var v=0,m=0,g=d.b,E=g,B=(++t<<3)-8+Re(p);B-=g,
!(B<l);){var O=B>>3;if(v+=(e[O]|e[O+1]<<8)>>(B&7)&(1<<g)-1,i[++r]=d.s[v],B-=E,B<l)break;O=B>>3,m+=(e[O]|
e[O+1]<<8)>>(B&7)&(1<<E)-1,i[++r]=d.s[m],g=d.n[v],v=d.t[v],E=d.n[m],m=d.t[m]}++r>255&&F(0)}else{for(r=
s-127;n<r;n+=2){var w=e[++t];i[n]=w>>4,i[n+1]=w&15}++t}var x=0;for(n=0;n<r;++n){var y=i[n];y>11&&F(0),
x+=y&&1<<y-1}var I=Re(x)+1,$=1<<I,M=$-x;for(M&M-1&&F(0),i[r++]=Re(M)+1,n=0;n<r;++n){var y=i[n];++a[i[n]=
y&&I+1-y]}var k=new L($<<1),S=k.subarray(0,$),U=k.subarray($);for(c[I]=0,n=I;n>0;--n){var H=c[n];Ke(
U,n,H,c[n-1]=H+a[n]*(1<<I-n))}for(c[0]!=$&&F(0),n=0;n<r;++n){var T=i[n];if(T){var R=c[T];Ke(S,n,R,c[T]=
R+(1<<I-T))}}return[t,{n:U,b:I,s:S}]},So=Ye(new L([81,16,99,140,49,198,24,99,12,33,196,24,99,102,102,
134,70,146,4]),0,6)[1],_o=Ye(new L([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,68,68,68,68,
68,68,68,68,36,9]),0,6)[1],ko=Ye(new L([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],tr=function(e,t){
for(var n=e.length,r=new xt(n),o=0;o<n;++o)r[o]=t,t+=1<<e[o];return r},fn=new L(new xt([0,0,0,0,16843009,
50528770,134678020,202050057,269422093]).buffer,0,36),Io=tr(fn,0),un=new L(new xt([0,0,0,0,0,0,0,0,16843009,
50528770,117769220,185207048,252579084,16]).buffer,0,53),No=tr(un,3),Ve=function(e,t,n){var r=e.length,
o=t.length,s=e[r-1],i=(1<<n.b)-1,a=-n.b;s||F(0);for(var c=0,f=n.b,u=(r<<3)-8+Re(s)-f,d=-1;u>a&&d<o;){
var l=u>>3,p=(e[l]|e[l+1]<<8|e[l+2]<<16)>>(u&7);c=(c<<f|p)&i,t[++d]=n.s[c],u-=f=n.n[c]}(u!=a||d+1!=o)&&
F(0)},$o=function(e,t,n){var r=6,o=t.length,s=o+3>>2,i=s<<1,a=s+i;Ve(e.subarray(r,r+=e[0]|e[1]<<8),t.
subarray(0,s),n),Ve(e.subarray(r,r+=e[2]|e[3]<<8),t.subarray(s,i),n),Ve(e.subarray(r,r+=e[4]|e[5]<<8),
t.subarray(i,a),n),Ve(e.subarray(r),t.subarray(a),n)},Ho=function(e,t,n){var r,o=t.b,s=e[o],i=s>>1&3;
t.l=s&1;var a=s>>3|e[o+1]<<5|e[o+2]<<13,c=(o+=3)+a;if(i==1)return o>=e.length?void 0:(t.b=o+1,n?(Ke(
n,e[o],t.y,t.y+=a),n):Ke(new L(a),e[o]));if(!(c>e.length)){if(i==0)return t.b=c,n?(n.set(e.subarray(
o,c),t.y),t.y+=a,n):cn(e,o,c);if(i==2){var f=e[o],u=f&3,d=f>>2&3,l=f>>4,p=0,v=0;u<2?d&1?l|=e[++o]<<4|
(d&2&&e[++o]<<12):l=f>>3:(v=d,d<2?(l|=(e[++o]&63)<<4,p=e[o]>>6|e[++o]<<2):d==2?(l|=e[++o]<<4|(e[++o]&
3)<<12,p=e[o]>>2|e[++o]<<6):(l|=e[++o]<<4|(e[++o]&63)<<12,p=e[o]>>6|e[++o]<<2|e[++o]<<10)),++o;var m=n?
n.subarray(t.y,t.y+t.m):new L(t.m),g=m.length-l;if(u==0)m.set(e.subarray(o,o+=l),g);else if(u==1)Ke(
m,e[o++],g);else{var E=t.h;if(u==2){var B=To(e,o);p+=o-(o=B[0]),t.h=E=B[1]}else E||F(0);(v?$o:Ve)(e.
subarray(o,o+=p),m.subarray(g),E)}var O=e[o++];if(O){O==255?O=(e[o++]|e[o++]<<8)+32512:O>127&&(O=O-128<<
8|e[o++]);var w=e[o++];w&3&&F(0);for(var x=[_o,ko,So],y=2;y>-1;--y){var I=w>>(y<<1)+2&3;if(I==1){var $=new L(
[0,0,e[o++]]);x[y]={s:$.subarray(2,3),n:$.subarray(0,1),t:new mt($.buffer,0,1),b:0}}else I==2?(r=Ye(
e,o,9-(y&1)),o=r[0],x[y]=r[1]):I==3&&(t.t||F(0),x[y]=t.t[y])}var M=t.t=x,k=M[0],S=M[1],U=M[2],H=e[c-
1];H||F(0);var T=(c<<3)-8+Re(H)-U.b,R=T>>3,b=0,A=(e[R]|e[R+1]<<8)>>(T&7)&(1<<U.b)-1;R=(T-=S.b)>>3;var _=(e[R]|
e[R+1]<<8)>>(T&7)&(1<<S.b)-1;R=(T-=k.b)>>3;var N=(e[R]|e[R+1]<<8)>>(T&7)&(1<<k.b)-1;for(++O;--O;){var V=U.
s[A],Y=U.n[A],W=k.s[N],Q=k.n[N],ee=S.s[_],pe=S.n[_];R=(T-=ee)>>3;var Oe=1<<ee,te=Oe+((e[R]|e[R+1]<<8|
e[R+2]<<16|e[R+3]<<24)>>>(T&7)&Oe-1);R=(T-=un[W])>>3;var ge=No[W]+((e[R]|e[R+1]<<8|e[R+2]<<16)>>(T&7)&
(1<<un[W])-1);R=(T-=fn[V])>>3;var Be=Io[V]+((e[R]|e[R+1]<<8|e[R+2]<<16)>>(T&7)&(1<<fn[V])-1);if(R=(T-=
Y)>>3,A=U.t[A]+((e[R]|e[R+1]<<8)>>(T&7)&(1<<Y)-1),R=(T-=Q)>>3,N=k.t[N]+((e[R]|e[R+1]<<8)>>(T&7)&(1<<
Q)-1),R=(T-=pe)>>3,_=S.t[_]+((e[R]|e[R+1]<<8)>>(T&7)&(1<<pe)-1),te>3)t.o[2]=t.o[1],t.o[1]=t.o[0],t.o[0]=
te-=3;else{var Ne=te-(Be!=0);Ne?(te=Ne==3?t.o[0]-1:t.o[Ne],Ne>1&&(t.o[2]=t.o[1]),t.o[1]=t.o[0],t.o[0]=
te):te=t.o[0]}for(var y=0;y<Be;++y)m[b+y]=m[g+y];b+=Be,g+=Be;var $e=b-te;if($e<0){var He=-$e,oo=t.e+
$e;He>ge&&(He=ge);for(var y=0;y<He;++y)m[b+y]=t.w[oo+y];b+=He,ge-=He,$e=0}for(var y=0;y<ge;++y)m[b+y]=
m[$e+y];b+=ge}if(b!=g)for(;g<m.length;)m[b++]=m[g++];else b=m.length;n?t.y+=b:m=cn(m,0,b)}else if(n){
if(t.y+=l,g)for(var y=0;y<l;++y)m[y]=m[g+y]}else g&&(m=cn(m,g));return t.b=c,m}F(2)}},er=function(e,t){
if(e.length==1)return e[0];for(var n=new L(t),r=0,o=0;r<e.length;++r){var s=e[r];n.set(s,o),o+=s.length}
return n};var nr=(function(){function e(t){this.ondata=t,this.c=[],this.l=0,this.z=0}return e.prototype.push=function(t,n){
if(typeof this.s=="number"){var r=Math.min(t.length,this.s);t=t.subarray(r),this.s-=r}var o=t.length,
s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new L(0),!0);return}s<5&&F(5)}else if(s<18){this.c.push(
t),this.l=s;return}if(this.l&&(this.c.push(t),t=er(this.c,s),this.c=[],this.l=0),typeof(this.s=Ao(t))==
"number")return this.push(t,n)}if(typeof this.s!="number"){if(s<(this.z||3)){n&&F(5),this.c.push(t),
this.l=s;return}if(this.l&&(this.c.push(t),t=er(this.c,s),this.c=[],this.l=0),!this.z&&s<(this.z=t[this.
s.b]&2?4:3+(t[this.s.b]>>3|t[this.s.b+1]<<5|t[this.s.b+2]<<13))){n&&F(5),this.c.push(t),this.l=s;return}else
this.z=0;for(;;){var i=Ho(t,this.s);if(i)this.ondata(i,!1),Oo(this.s.w,0,i.length),this.s.w.set(i,this.
s.w.length-i.length);else{n&&F(5);var a=t.subarray(this.s.b);this.s.b=0,this.c.push(a),this.l+=a.length;
return}if(this.s.l){var c=t.subarray(this.s.b);this.s=this.s.c*4,this.push(c,n);return}}}else n&&F(5)},
e})();var Ht={};io(Ht,{CONFIG:()=>ve,TYPES:()=>Se,chainHash:()=>ue,readAnswer:()=>kn,readBatchHead:()=>je,
readCertificate:()=>Ie,readChange:()=>rt,readCommand:()=>ot,readEntry:()=>_e,readGenesis:()=>ke,readHeader:()=>nt,
readKeyChange:()=>st,readMembership:()=>Sn,readModeChange:()=>_n,readProof:()=>Nt,readResult:()=>$t});function bt(e,t,n=()=>{}){if(!Array.isArray(e))throw new TypeError(`"${t}" expected array, got type=${typeof e}`);
for(let r=0;r<e.length;r++)n(e[r],`${t}[${r}]`);return e}var X=(e,t,n)=>he(e,t,n),Ce=ye;function we(e,t="object"){if(e===null||typeof e!="object"||Array.isArray(e)||ArrayBuffer.isView(e)||
Object.prototype.toString.call(e)!=="[object Object]")throw new TypeError(t==="object"?"expected val\
id options object":`"${t}" expected object, got type=${typeof e}`);return e}var rr=(e,t)=>Object.prototype.
hasOwnProperty.call(e,t);function q(e,t){let n=e;if(rr(n,t))return e[t];if(t in n){for(let r=Object.
getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(rr(r,t)){if(r===Object.prototype)return;throw new TypeError(
`param "${String(t)}" is invalid: expected own property`)}}}function Ae(e,t){if(typeof e!="function")
throw new TypeError(`"${t}" is invalid: expected function, got ${typeof e}`);return e}var sr=J,hn=(...e)=>D(
...e),ir=e=>me(e),Xe=ct,dn=e=>Zn(e),wt=BigInt(0),or=BigInt(1),Mo=e=>e?`"${e}" `:"";function se(e,t=""){
if(typeof e!="boolean")throw new TypeError(Mo(t)+"expected boolean, got type="+typeof e);return e}function Uo(e){
if(typeof e=="bigint"){if(!be(e))throw new RangeError("positive bigint expected, got "+e)}else Ce(e);
return e}function Ge(e,t=""){if(typeof e!="number"){let n=t&&`"${t}" `;throw new TypeError(n+"expect\
ed number, got type="+typeof e)}if(!Number.isSafeInteger(e)){let n=t&&`"${t}" `;throw new RangeError(
n+"expected safe integer, got "+e)}}function ar(e){if(typeof e!="string")throw new TypeError("hex string expected, got "+typeof e);return e===
""?wt:BigInt("0x"+e)}function Et(e){return ar(J(e))}function qe(e){return ar(J(Ee(he(e)).reverse()))}
function ln(e,t){if(ye(t),t===0)throw new Error("zero output length is invalid");e=Uo(e);let n=t*2,r=e.
toString(16);if(r.length>n)throw new RangeError("number is too large");return me(r.padStart(n,"0"))}
function cr(e,t){return ln(e,t).reverse()}function Ee(e){return Uint8Array.from(X(e))}function be(e){return typeof e=="bigint"&&wt<=e}function pn(e,t,n){return be(e)&&be(t)&&be(n)&&t<=e&&
e<n}function yn(e,t,n,r){if(!pn(t,n,r))throw new RangeError("expected valid "+e+": "+n+" <= n < "+r+
", got "+t)}function gn(e){if(e<wt)throw new Error("expected non-negative bigint, got "+e);return e===
wt?0:e.toString(2).length}var fr=e=>(Ce(e,"n"),(or<<BigInt(e))-or);function le(e,t={},n={},r="object"){we(e,r),we(t,"fields"),we(n,"optFields");function o(i,a,c){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,u;if(!c&&a==="function")u=e[i];else try{u=q(e,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(c&&u===void 0)return;let d=typeof u;
if(d!==a||u===null)throw new TypeError(`${f} is invalid: expected ${a}, got ${d}`)}let s=(i,a)=>Object.
entries(i).forEach(([c,f])=>o(c,f,a));s(t,!1),s(n,!0)}var K=BigInt(0),j=BigInt(1),Te=BigInt(2),dr=BigInt(3),mn=BigInt(4),lr=BigInt(5),Co=BigInt(7),pr=BigInt(
8),qo=BigInt(9),Fo=BigInt(15),yr=BigInt(16),jo=BigInt("0x10000000000000000");function Z(e,t){if(t<=K)
throw new Error("mod: expected positive modulus, got "+t);let n=e%t;return n>=K?n:t+n}function Do(e,t,n){
if(n<=j)throw new Error("pow: expected modulus > 1, got "+n);if(typeof t!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof t);if(t<K)throw new Error("invalid exponent, negati\
ves unsupported");if(t===K)return j;if(t===j)return e;let r=e%n;if(r<K&&(r+=n),t<jo){let a=j;for(;t>
K;)t&j&&(a=a*r%n),r=r*r%n,t>>=j;return a}let o=[];for(;t>K;)o.push(Number(t&Fo)),t>>=mn;let s=new Array(
16);s[0]=j,s[1]=r;for(let a=2;a<16;a++)s[a]=s[a-1]*r%n;let i=s[o[o.length-1]];for(let a=o.length-2;a>=
0;a--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let c=o[a];c!==0&&(i=i*s[c]%n)}return i}function ae(e,t,n){if(n<=
j)throw new Error("pow2: expected modulus > 1, got "+n);if(t<K)throw new Error("pow2: expected non-n\
egative exponent, got "+t);let r=e;for(;t-- >K;)r*=r,r%=n;return r}function ur(e,t){if(e===K)throw new Error(
"invert: expected non-zero number");if(t<=j)throw new Error("invert: expected modulus > 1, got "+t);
let n=Z(e,t),r=t,o=K,s=j;for(;n!==K;){let a=r/n,c=r-n*a,f=o-s*a;r=n,n=c,o=s,s=f}if(r!==j)throw new Error(
"invert: does not exist");return Z(o,t)}function xn(e,t,n){let r=e;if(!r.eql(r.sqr(t),n))throw new Error("Cannot find square root")}function wn(e,t){
if((e&j)===K)throw new Error(t+": expected odd modulus, got "+e)}function gr(e,t){let n=e,r=(n.ORDER+
j)/mn,o=n.pow(t,r);return xn(n,o,t),o}function Lo(e,t){let n=e,r=(n.ORDER-lr)/pr,o=n.mul(t,Te),s=n.pow(
o,r),i=n.mul(t,s),a=n.mul(n.mul(i,Te),s),c=n.mul(i,n.sub(a,n.ONE));return xn(n,c,t),c}function Po(e){
let t=Bt(e),n=mr(e),r=n(t,t.neg(t.ONE)),o=n(t,r),s=n(t,t.neg(r)),i=(e+Co)/yr;return((a,c)=>{let f=a,
u=f.pow(c,i),d=f.mul(u,r),l=f.mul(u,o),p=f.mul(u,s),v=f.eql(f.sqr(d),c),m=f.eql(f.sqr(l),c);u=f.cmov(
u,d,v),d=f.cmov(p,l,m);let g=f.eql(f.sqr(d),c),E=f.cmov(u,d,g);return xn(f,E,c),E})}function mr(e){if(e<
dr)throw new Error("sqrt is not defined for small field");wn(e,"tonelliShanks");let t=e-j,n=0;for(;t%
Te===K;)t/=Te,n++;let r=Te,o=Bt(e);for(;We(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square \
root: probably non-prime P");if(n===1)return gr;let s=o.pow(r,t),i=(t+j)/Te;return function(c,f){let u=c;
if(u.is0(f))return f;if(We(u,f)!==1)throw new Error("Cannot find square root");let d=n,l=u.mul(u.ONE,
s),p=u.pow(f,t),v=u.pow(f,i);for(;!u.eql(p,u.ONE);){if(u.is0(p))throw new Error("Cannot find square \
root: probably non-prime P");let m=1,g=u.sqr(p);for(;!u.eql(g,u.ONE);)if(m++,g=u.sqr(g),m===d)throw new Error(
"Cannot find square root");let E=j<<BigInt(d-m-1),B=u.pow(l,E);d=m,l=u.sqr(B),p=u.mul(p,l),v=u.mul(v,
B)}return v}}function zo(e){return wn(e,"Fp.sqrt"),e%mn===dr?gr:e%pr===lr?Lo:e%yr===qo?Po(e):mr(e)}var xr=(e,t)=>(Z(
e,t)&j)===j,Zo=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function Fe(e){if(we(e,"field"),typeof e.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof e.ORDER);Ge(e.BYTES,"BYTES"),Ge(e.BITS,"BIT\
S");for(let t of Zo)Ae(e[t],"field."+t);if(e.BYTES<1||e.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(e.ORDER<=j)throw new Error("invalid field: expected ORDER > 1, got "+e.ORDER);
return e}function Ot(e,t,n=!1){Fe(e),bt(t,"nums"),se(n,"passZero");let r=e,o=new Array(t.length).fill(n?r.ZERO:
void 0),s=t.reduce((a,c,f)=>r.is0(c)?a:(o[f]=a,r.mul(a,c)),r.ONE),i=r.inv(s);return t.reduceRight((a,c,f)=>r.
is0(c)?a:(o[f]=r.mul(a,o[f]),r.mul(a,c)),i),o}function We(e,t){Fe(e);let n=e;wn(n.ORDER,"FpLegendre");let r=(n.ORDER-j)/Te,o=n.pow(t,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),a=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!a)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}function Vo(e,t){if(t!==void 0&&Ce(t),e<=K)throw new Error("invalid n length: expected positive n, g\
ot "+e);if(t!==void 0&&t<1)throw new Error("invalid n length: expected positive bit length, got "+t);
let n=gn(e);if(t!==void 0&&t<n)throw new Error(`invalid n length: expected nBitLength (${t}) >= bitL\
en(n) (${n})`);let r=t!==void 0?t:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}var hr=new WeakMap,
vt=class{ORDER;BITS;BYTES;isLE;ZERO=K;ONE=j;_lengths;_mod;constructor(t,n={}){if(t<=j)throw new Error(
"invalid field: expected ORDER > 1, got "+t);let r;this.isLE=!1,le(n,{},{BITS:"number",sqrt:"functio\
n",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=q(n,"BITS"),s=q(n,"sqrt"),i=q(
n,"isLE"),a=q(n,"allowedLengths"),c=q(n,"modFromBytes");typeof o=="number"&&(r=o),typeof s=="functio\
n"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="boolean"&&(this.isLE=i),a&&
(this._lengths=Object.freeze(a.slice())),typeof c=="boolean"&&(this._mod=c);let{nBitLength:f,nByteLength:u}=Vo(
t,r);if(u>2048)throw new Error("invalid field: expected ORDER of <= 2048 bytes");this.ORDER=t,this.BITS=
f,this.BYTES=u,Object.freeze(this)}create(t){return Z(t,this.ORDER)}isValid(t){if(typeof t!="bigint")
throw new TypeError("invalid field element: expected bigint, got "+typeof t);return K<=t&&t<this.ORDER}is0(t){
return t===K}isValidNot0(t){return!this.is0(t)&&this.isValid(t)}isOdd(t){return(t&j)===j}neg(t){return Z(
-t,this.ORDER)}eql(t,n){return t===n}sqr(t){return Z(t*t,this.ORDER)}add(t,n){return Z(t+n,this.ORDER)}sub(t,n){
return Z(t-n,this.ORDER)}mul(t,n){return Z(t*n,this.ORDER)}pow(t,n){return Do(t,n,this.ORDER)}div(t,n){
return Z(t*ur(n,this.ORDER),this.ORDER)}sqrN(t){return t*t}addN(t,n){return t+n}subN(t,n){return t-n}mulN(t,n){
return t*n}inv(t){return ur(t,this.ORDER)}sqrt(t){let n=hr.get(this);return n||hr.set(this,n=zo(this.
ORDER)),n(this,t)}toBytes(t){return this.isLE?cr(t,this.BYTES):ln(t,this.BYTES)}fromBytes(t,n=!1){X(
t),se(n,"skipValidation");let{_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:a}=this;if(r){if(t.length<1||!r.
includes(t.length)||t.length>o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+t.length);
let f=new Uint8Array(o);f.set(t,s?0:f.length-t.length),t=f}if(t.length!==o)throw new Error("Field.fr\
omBytes: expected "+o+" bytes, got "+t.length);let c=s?qe(t):Et(t);if(a&&(c=Z(c,i)),!n&&!this.isValid(
c))throw new Error("invalid field element: outside of range 0..ORDER");return c}invertBatch(t){return Ot(
this,t,!0)}cmov(t,n,r){return se(r,"condition"),r?n:t}};function Bt(e,t={}){return Object.freeze(vt.
prototype),new vt(e,t)}var vn=BigInt(0),Je=BigInt(1),Ko=BigInt(4),bn=16,wr=128,Yo=5,br=2**31;function Qe(e){let t=e;if(typeof t!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof e);Ae(t.fromAffine,"\
Point.fromAffine"),Ae(t.fromBytes,"Point.fromBytes"),Ae(t.fromHex,"Point.fromHex"),we(t.BASE,"Point.\
BASE"),we(t.ZERO,"Point.ZERO"),Fe(t.Fp),Fe(t.Fn)}function vr(e,t){Qe(e),Or(t,e);let n=Ot(e.Fp,t.map(
r=>r.Z));return t.map((r,o)=>e.fromAffine(r.toAffine(n[o])))}function Xo(e,t,n=1){if(Ce(e,"windowSiz\
e"),e<n||e>t)throw new RangeError("invalid window size, expected ["+n+".."+t+"], got W="+e)}function Go(e,t){
let n=e*(4*t+128);if(n>br)throw new RangeError("invalid window size: table would need ~"+Math.ceil(n/
2**20)+" MiB, max "+br/2**20+" MiB")}function Wo(e,t){if(e!==void 0){Ae(e,"randomBytes");try{let n=e(
t);if(!Xe(n)||n.length!==t)return}catch{return}return e}}function Or(e,t){bt(e,"points"),e.forEach((n,r)=>{
if(!(n instanceof t))throw new Error("invalid point at index "+r)})}function Jo(e,t,n){if(!Array.isArray(
e))throw new Error("array of scalars expected");e.forEach((r,o)=>{if(!(n===void 0?t.isValid(r):be(r)&&
r<n))throw new Error("invalid scalar at index "+o)})}var Br=new WeakMap;function En(e){return Br.get(
e)||1}function Qo(e,t){let n=e.double(),r=[e];for(let o=1;o<t;o++)r.push(r[o-1].add(n));return r}function es(e,t){
let n=2**t,r=n/2,o=BigInt(n-1),s=[];for(;e>vn;){let i=0;e&Je&&(i=Number(e&o),i>=r&&(i-=n),e-=BigInt(
i)),s.push(i),e>>=Je}return s}function ts(e,t,n){let r=2**t,o=r/2,s=BigInt(r-1),i=BigInt(t),a=[];for(let c=0;c<
n;c++){let f=Number(e&s);e>>=i,f>o&&(f-=r,e+=Je),a.push(f)}if(e!==vn)throw new Error("invalid wnaf");
return a}function ns(e,t,n){let r=0;for(let s of n)r=Math.max(r,s.length);let o=e;for(let s=r-1;s>=0;s--){
s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){let a=n[i][s];if(a){let c=t[i][Math.abs(a)-1>>1];
o=o.add(a<0?c.negate():c)}}}return o}var Rt=class{Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(t,n){
Qe(t),this.randomBytes=Wo(n,bn),this.Point=t,this.BASE=t.BASE,this.ZERO=t.ZERO,this.bits=t.Fn.BITS}buildWnafTable(t,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],a=t;for(let c=0;c<o;c++){let f=a;for(let u=0;u<s;u++)i.push(f),
f=f.add(a);a=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(t,n){let{W:r,windows:o,
comp:s}=t,i=2**(r-1),a=ts(n,r,o),c=this.ZERO,f=this.BASE;for(let u=0;u<o;u++){let d=a[u],l=u*i,p=Math.
abs(d)-1,v=s[l];for(let g=1;g<i;g++)v=g===p?s[l+g]:v;let m=v.negate();d===0?f=f.add(s[l]):c=c.add(d<
0?m:v)}return{p:c,f}}getWnafPrecomputes(t,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(a=>a.W===
t&&a.bits===r);return i||(i=this.buildWnafTable(n,t,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(t){if(!(t instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof t)}validateMulInput(t,n){if(this.assertPoint(t),
!pn(n,Je,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(t,n,r,o){let s=En(t);return s===
1?this.fixedWindowCT(t,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,t,r,o),n)}mulCT(t,n,r){return this.
validateMulInput(t,n),this.runCT(t,n,this.bits,r)}mulCTBlinded(t,n,r){if(this.validateMulInput(t,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+wr,s=this.randomBytes(bn);if(!Xe(s)||s.length!==bn)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+Et(s)*this.Point.Fn.ORDER;return this.runCT(t,i,o,r)}fixedWindowCT(t,n,r){
let o=Yo,s=1<<o,i=fr(o),a=new Array(s);a[0]=this.ZERO;for(let u=1;u<s;u++)a[u]=a[u-1].add(t);let c=Math.
ceil(r/o),f=this.ZERO;for(let u=c-1;u>=0;u--){if(u!==c-1)for(let p=0;p<o;p++)f=f.double();let d=Number(
n>>BigInt(u*o)&i),l=a[0];for(let p=1;p<s;p++)l=p===d?a[p]:l;f=f.add(l)}return{p:f,f}}shouldBlind(t,n){
return this.randomBytes===void 0?!1:n===Je?!0:t!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(t,n,r,o){
return this.shouldBlind(t,r)?this.mulCTBlinded(t,n,o):this.mulCT(t,n,o)}mulUnsafe(t,n,r){if(this.assertPoint(
t),!be(n))throw new Error("invalid scalar");let o=En(t);if(o===1||n>=this.Point.Fn.ORDER)return rs(this.
Point,[t],[n],!0);let s=this.getWnafPrecomputes(o,t,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(t,n){
this.assertPoint(t),Xo(n,this.bits);let r=Math.ceil((this.bits+wr)/n)+1;Go(r*2**(n-1),this.Point.Fp.
BYTES),Br.set(t,n),this.wnafPrecomputes.delete(t)}hasWindowSize(t){return En(t)!==1}};function rs(e,t,n,r=!1){
if(Qe(e),Or(t,e),se(r,"allowOversized"),Jo(n,e.Fn,r?e.Fn.ORDER**Ko:void 0),t.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=t.map(i=>Qo(i,4)),s=n.map(i=>es(i,4));return ns(
e.ZERO,o,s)}function Er(e,t,n){if(t){if(t.ORDER!==e)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return Fe(t),t}else return Bt(e,{isLE:n})}function Rr(e,t,n={},r){if(e!=="weierstrass"&&e!=="e\
dwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===void 0&&(r=e==="edw\
ards"),!t||typeof t!="object")throw new Error(`expected valid ${e} CURVE object`);le(n);let o=e==="w\
eierstrass"?"b":"d",s={};for(let c of["p","n","h","Gx","Gy","a",o]){let f=q(t,c);f!==void 0&&(s[c]=f)}
for(let c of["p","n","h"]){let f=s[c];if(!(be(f)&&f!==vn))throw new Error(`CURVE.${c} must be positi\
ve bigint`)}let i=Er(s.p,q(n,"Fp"),r),a=Er(s.n,q(n,"Fn"),r);for(let c of["Gx","Gy","a",o])if(!i.isValid(
s[c]))throw new Error(`CURVE.${c} must be valid field element of CURVE.Fp`);return t=Object.freeze({
...t,...s}),{CURVE:t,Fp:i,Fn:a}}function Ar(e,t){return function(r){let o=e(r);return{secretKey:o,publicKey:t(
o)}}}var At=BigInt(0),et=BigInt(1),Tt=BigInt(2),os=BigInt(4),Tr=BigInt(8);function ss(e,t,n,r){let o=e.sqr(
n),s=e.sqr(r),i=e.add(e.mul(t.a,o),s),a=e.add(e.ONE,e.mul(t.d,e.mul(o,s)));return e.eql(i,a)}function Sr(e,t={}){
le(t,{},{FpFnLE:"boolean"},"extraOpts");let n=t,r=Rr("edwards",e,n,q(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.
CURVE,{h:a}=i;if(We(o,i.a)!==1)throw new Error("edwards: CURVE.a must be a square in Fp for complete\
 addition formulas");if(We(o,i.d)!==-1)throw new Error("edwards: CURVE.d must be a non-square in Fp \
for complete addition formulas");le(n,{},{uvRatio:"function",randomBytes:"function"});let c=q(n,"ran\
domBytes")??dn,f=q(n,"uvRatio"),u=Tt<<BigInt(o.BYTES*8)-et;if(!o.isLE)throw new RangeError("edwards:\
 Fp must be little-endian");if(o.ORDER>=u>>et)throw new RangeError("edwards: Fp needs a spare top bi\
t for the sign of x, use wider Fp");function d(O){if(!o.isOdd)throw new Error("Field does not have .\
isOdd()");return o.isOdd(O)}let l=f===void 0?(O,w)=>{try{return{isValid:!0,value:o.sqrt(o.div(O,w))}}catch{
return{isValid:!1,value:At}}}:f;if(!ss(o,i,i.Gx,i.Gy))throw new Error("bad curve params: generator p\
oint");let p=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.mul(i.a,O);function v(O,w,x=!1){
let y=x?et:At;return yn("coordinate "+O,w,y,o.ORDER),w}function m(O){if(!(O instanceof g))throw new Error(
"EdwardsPoint expected")}class g{static BASE=new g(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new g(
o.ZERO,o.ONE,o.ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(w,x,y,I){this.X=v("x",w),this.
Y=v("y",x),this.Z=v("z",y,!0),this.T=v("t",I),Object.freeze(this)}static CURVE(){return i}static fromAffine(w){
if(w instanceof g)throw new Error("extended point not allowed");let{x,y}=w||{};return v("x",x),v("y",
y),new g(x,y,o.ONE,o.mul(x,y))}static fromBytes(w,x=!1){let y=o.BYTES,{a:I,d:$}=i;w=Ee(X(w,y,"point")),
se(x,"zip215");let M=Ee(w),k=w[y-1];M[y-1]=k&-129;let S=qe(M),U=x?u:o.ORDER;yn("point.y",S,At,U);let H=o.
sqr(S),T=o.sub(H,o.ONE),R=o.sub(o.mulN($,H),I),{isValid:b,value:A}=l(T,R);if(!b)throw new RangeError(
"bad point: invalid y coordinate");let _=d(A),N=(k&128)!==0;if(!x&&o.is0(A)&&N)throw new RangeError(
"bad point: x=0 and x_0=1");return N!==_&&(A=o.neg(A)),g.fromAffine({x:A,y:x?o.create(S):S})}static fromHex(w,x=!1){
return g.fromBytes(ir(w),x)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(w=6,x=!0){
return se(x,"isLazy"),B.setWindowSize(this,w),x||this.multiply(Tt),this}assertValidity(){let w=this,
{a:x,d:y}=i;if(w.is0())throw new RangeError("bad point: ZERO");let{X:I,Y:$,Z:M,T:k}=w,S=o.sqr(I),U=o.
sqr($),H=o.sqr(M),T=o.sqr(H),R=o.mul(S,x),b=o.mul(o.add(R,U),H),A=o.add(T,o.mul(y,o.mul(S,U)));if(!o.
eql(b,A))throw new RangeError("bad point: equation left != right (1)");let _=o.mul(I,$),N=o.mul(M,k);
if(!o.eql(_,N))throw new RangeError("bad point: equation left != right (2)")}equals(w){m(w);let{X:x,
Y:y,Z:I}=this,{X:$,Y:M,Z:k}=w,S=o.mul(x,k),U=o.mul($,I),H=o.mul(y,k),T=o.mul(M,I);return o.eql(S,U)&&
o.eql(H,T)}is0(){return this.equals(g.ZERO)}negate(){return new g(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:w,Y:x,Z:y}=this,I=o.sqr(w),$=o.sqr(x),M=o.mul(o.sqr(y),Tt),k=p(I),S=o.addN(w,
x),U=o.sub(o.subN(o.sqr(S),I),$),H=o.addN(k,$),T=o.subN(H,M),R=o.subN(k,$),b=o.mul(U,T),A=o.mul(H,R),
_=o.mul(U,R),N=o.mul(T,H);return new g(b,A,N,_)}add(w){m(w);let{d:x}=i,{X:y,Y:I,Z:$,T:M}=this,{X:k,Y:S,
Z:U,T:H}=w,T=o.mul(y,k),R=o.mul(I,S),b=o.mul(o.mulN(M,x),H),A=o.mul($,U),_=o.sub(o.subN(o.mulN(o.addN(
y,I),o.addN(k,S)),T),R),N=o.subN(A,b),V=o.addN(A,b),Y=o.sub(R,p(T)),W=o.mul(_,N),Q=o.mul(V,Y),ee=o.mul(
_,Y),pe=o.mul(N,V);return new g(W,Q,pe,ee)}subtract(w){return m(w),this.add(w.negate())}multiply(w){
if(!s.isValidNot0(w))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:x,f:y}=B.
mulSecret(this,w,a,E);return E([x,y])[0]}multiplyUnsafe(w){if(!s.isValid(w))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return w===At?g.ZERO:this.is0()||w===et?this:B.mulUnsafe(
this,w,E)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return B.mulUnsafe(this,i.
n).is0()}toAffine(w){let x=this,y=w;if(y!=null&&typeof y!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof y);let{X:I,Y:$,Z:M}=x,k=x.is0();y==null&&(y=k?o.create(Tr):o.inv(
M));let S=o.mul(I,y),U=o.mul($,y),H=o.mul(M,y);if(k)return{x:o.ZERO,y:o.ONE};if(!o.eql(H,o.ONE))throw new Error(
"invZ was invalid");return{x:S,y:U}}clearCofactor(){return a===et?this:a===Tt?this.double():a===os?this.
double().double():a===Tr?this.double().double().double():this.multiplyUnsafe(a)}toBytes(){let{x:w,y:x}=this.
toAffine(),y=o.toBytes(x);return y[y.length-1]|=d(w)?128:0,y}toHex(){return sr(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let E=O=>vr(g,O),B=new Rt(g,c);return B.bits>=6&&
g.BASE.precompute(6),Object.freeze(g.prototype),Object.freeze(g),g}function _r(e,t,n={}){if(Qe(e),typeof t!="function")throw new Error('"hash" function param is requir\
ed');let r=t,o=n;le(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=q(o,"prehash"),{BASE:i,Fp:a,Fn:c}=e;if(!c.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,u=2*a.BYTES;if(f!==void 0&&(Ge(f,"hash.outputLen"),f!==u))throw new Error(
`hash.outputLen must be ${u}, got ${f}`);let d=q(o,"randomBytes")??dn,l=q(o,"toMontgomery"),p=q(o,"t\
oMontgomerySecret"),v=q(o,"adjustScalarBytes"),m=v===void 0?b=>b:v,g=q(o,"domain"),E=g===void 0?(b,A,_)=>{
if(se(_,"phflag"),A.length||_)throw new Error("Contexts/pre-hash are not supported");return b}:g;function B(b){
return c.create(qe(b))}function O(b){let A=S.secretKey;X(b,S.secretKey,"secretKey");let _=X(r(b),2*A,
"hashedSecretKey"),N=m(_.slice(0,A)),V=_.slice(A,2*A),Y=B(N);return{head:N,prefix:V,scalar:Y}}function w(b){
let{head:A,prefix:_,scalar:N}=O(b),V=i.multiply(N),Y=V.toBytes();return{head:A,prefix:_,scalar:N,point:V,
pointBytes:Y}}function x(b){return w(b).pointBytes}function y(b=Uint8Array.of(),...A){let _=hn(...A);
return B(r(E(_,X(b,void 0,"context"),!!s)))}function I(b,A,_={}){le(_,{},{},"options"),b=Ee(X(b,void 0,
"message"));let N=q(_,"context");N!==void 0&&(N=Ee(X(N,void 0,"context"))),s&&(b=s(b));let{prefix:V,
scalar:Y,pointBytes:W}=w(A),Q=y(N,V,b),ee=i.multiply(Q).toBytes(),pe=y(N,ee,W,b),Oe=c.create(Q+pe*Y);
if(!c.isValid(Oe))throw new Error("sign failed: invalid s");let te=hn(ee,c.toBytes(Oe));return X(te,
S.signature,"result")}let $={zip215:q(o,"zip215")};function M(b,A,_,N=$){le(N);let V=q(N,"context"),
Y=q(N,"zip215"),W=Y===void 0?!!$.zip215:Y,Q=S.signature;b=Ee(X(b,Q,"signature")),A=X(A,void 0,"messa\
ge"),_=Ee(X(_,S.publicKey,"publicKey")),W!==void 0&&se(W,"zip215"),E(Uint8Array.of(),V===void 0?Uint8Array.
of():X(V,void 0,"context"),!!s),s&&(A=s(A));let ee=Q/2,pe=b.subarray(0,ee),Oe=qe(b.subarray(ee,Q)),te,
ge,Be;try{te=e.fromBytes(_,W),ge=e.fromBytes(pe,W),Be=i.multiplyUnsafe(Oe)}catch{return!1}if(!W&&te.
isSmallOrder())return!1;let Ne=y(V,pe,_,A);return ge.add(te.multiplyUnsafe(Ne)).subtract(Be).clearCofactor().
is0()}let k=a.BYTES,S={secretKey:k,publicKey:k,signature:2*k,seed:k};function U(b){return b=b===void 0?
d(S.seed):b,X(b,S.seed,"seed")}function H(b){return Xe(b)&&b.length===S.secretKey}function T(b,A){A!==
void 0&&se(A,"zip215");try{return!!e.fromBytes(b,A===void 0?$.zip215:A)}catch{return!1}}let R={getExtendedPublicKey:w,
randomSecretKey:U,isValidSecretKey:H,isValidPublicKey:T,toMontgomery(b){if(l===void 0)throw new Error(
"Montgomery conversion is not supported for this curve");return l(e.fromBytes(b))},toMontgomerySecret(b){
if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");return p(b)}};
return Object.freeze(S),Object.freeze(R),Object.freeze({keygen:Ar(U,x),getPublicKey:x,sign:I,verify:M,
utils:R,Point:e,lengths:S})}var On=BigInt(1),kr=BigInt(2);var is=BigInt(5),as=BigInt(8),Bn=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),cs={p:Bn,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:as,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function fs(e){let t=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Bn,a=e*e%
s*e%s,c=ae(a,kr,s)*a%s,f=ae(c,On,s)*e%s,u=ae(f,is,s)*f%s,d=ae(u,t,s)*u%s,l=ae(d,n,s)*d%s,p=ae(l,r,s)*
l%s,v=ae(p,o,s)*p%s,m=ae(v,o,s)*p%s,g=ae(m,t,s)*u%s;return{pow_p_5_8:ae(g,kr,s)*e%s,b2:a}}function $r(e){
return e[0]&=248,e[31]&=127,e[31]|=64,e}var Ir=BigInt("196811613767075059568070793049885420154460665\
15923890162744021073123829784752");function us(e,t){let n=Bn,r=Z(t*t*t,n),o=Z(r*r*t,n),s=fs(e*o).pow_p_5_8,
i=Z(e*r*s,n),a=Z(t*i*i,n),c=i,f=Z(i*Ir,n),u=a===e,d=a===Z(-e,n),l=a===Z(-e*Ir,n);return u&&(i=c),(d||
l)&&(i=f),xr(i,n)&&(i=Z(-i,n)),{isValid:u||d,value:i}}var Rn=Sr(cs,{uvRatio:us}),Nr=Rn.Fp;function hs(e){
let{y:t}=e;return Nr.toBytes(Nr.div(On+t,On-t))}function ds(e){let t=Rn.Fp.BYTES;return he(e,t),$r(sn(
e.subarray(0,t))).slice(0,t)}function ls(e){return _r(Rn,sn,Object.assign({adjustScalarBytes:$r,toMontgomery:hs,toMontgomerySecret:ds,
zip215:!0},e))}var tt=ls({});var An=globalThis.process?.versions?.node?await import("node:crypto"):void 0;function St(e,t,n){if(An){
let o={kty:"OKP",crv:"Ed25519",x:Buffer.from(e,"hex").toString("base64url")};try{let s=An.createPublicKey(
{key:o,format:"jwk"});if(An.verify(null,t,s,n))return!0}catch{}}return tt.verify(n,t,P(e,32),{zip215:!0})}
function ce(e){let t=!1;try{t=!tt.Point.fromHex(e,!1).isSmallOrder()}catch{}h(t,`${e} is no public k\
ey, or a weak one`)}var G=e=>z("",e).slice(0,16),_t="0".repeat(16),ie=1,kt=2,Hr=3,Mr=7,Ur=9,Cr=10,qr=11,
It=15;function Fr(e,t,n){return D(oe("juno1"),ne(e,1),P(t),n)}function fe(e,t,n,r,o,s){let i=St(e,Fr(
t,n,r),o);h(i,`the signature of ${s} is not one of key ${G(e)}`)}function ps(e){let t=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.
exec(e);h(t,"this is no key file");let n=P(t[2]),r=J(tt.getPublicKey(n));return h(r===t[1],"the publ\
ic key in the file is not that of the secret"),{secret:n,id:G(r)}}function jr(e,t,n,r){return tt.sign(
Fr(t,n,r),e.secret)}var Se=["","term-start","command","batch","config","key","mode","noop"],ve=4;function nt(e){let[t,n,
r]=[e.u64(),e.u64(yt),e.byte(1,2,3,4,5,6,7)];return{term:t,time:n,type:r,payloadHash:e.hex(32)}}function _e(e){
let[t,n,r]=[e.u64(),e.u64(),e.u64(yt)],[o,s]=[e.byte(1,2,3,4,5,6,7),e.sized(524288)];return h(t,"ent\
ry 0"),{index:t,term:n,time:r,type:o,payload:s,payloadHash:z("",s)}}function ue(e,t,n){let r=D(ne(t,
8),ne(n.term,8),ne(n.time,8),ne(n.type,1));return z("juno1/entry",e,r,n.payloadHash)}function Sn(e){
let t=e.at;e.byte(1);let n=e.u32(),r=E=>({node:E.u32(),address:E.line(),key:E.hex(32)}),[o,s]=[e.list(
100,r),e.list(1e3,r)],i=e.list(100,E=>({name:E.name(),key:E.hex(32)})),[a,c]=[Number(e.uvarint(100n)),
e.u32()];h(e.uvarint(),"no checkpoints");let f=[...o,...s,...i].map(E=>E.key),u=new Map(f.map(E=>[G(
E),E])),d=new Map(o.map(E=>[E.node,E.key])),l=[...o,...s].map(E=>E.node);for(let E of[o,s]){let B=E.
every((O,w)=>w===0||E[w-1].node<O.node);h(B,"nodes that are not in order")}h(gt(i.map(E=>E.name)),"a\
dministrators that are not in order"),h(!l.includes(0)&&new Set(l).size===l.length,"a node twice, or\
 node 0"),h(u.size===f.length&&!u.has(_t),"a key that is there twice"),h(a<=i.length,"more approvals\
 wanted than there are administrators"),h(d.has(c),"a first leader who does not vote");let p=new Map(
i.map(E=>[G(E.key),E.key])),v=Math.floor((o.length-1)/3),m=Math.ceil((o.length+v+1)/2),g=z("juno1/co\
nfig",e.since(t));return{epoch:n,voters:d,admins:p,keys:u,threshold:a,faulty:v,quorum:m,hash:g}}function ke(e){
let t=e.byte(1,2);e.u64(yt),e.bytes(32);let n=e.byte(0,1)===1,r=Sn(e),o=a=>({name:a.name(),role:a.byte(
1,2),key:a.hex(32)}),s=e.list(1e4,o);t===2&&e.byte(1,2),h(r.epoch===0,"a genesis of a later epoch"),
h(new Set(s.map(a=>a.name)).size===s.length,"a client twice");let i=new Set(s.map(a=>G(a.key)));h(i.
size===s.length&&!i.has(_t),"a client's key that is there twice");for(let a of[...r.keys.values(),...s.
map(c=>c.key)])ce(a);return{ledger:z("juno1/genesis",e.data),open:n,membership:r,clients:s}}function ys(e){
let t=e.at;e.byte(1);let[n,r,o]=[e.u64(),e.u32(),e.byte(0,1,2,3)];o&1&&e.position();let s=o&2?e.position():
void 0;e.position(),h(r,"a vote of node 0");let i=e.since(t);return{term:n,node:r,prepared:s,body:i,
key:e.hex(8),signature:e.bytes(64)}}function Ie(e){let t=Nt(e);return h(t.before&&t.first,"a certifi\
cate that does not stand alone"),{...t,before:t.before,first:t.first}}function Nt(e){e.byte(1),e.byte(
2);let t=e.byte(0,1),[n,r,o]=[e.u64(),e.position(),e.list(100,ys)];if(!t)return{term:n,at:r,votes:o,
headers:[]};let[s,i]=[e.hex(32),nt(e)];return{term:n,at:r,votes:o,before:s,first:i,headers:[i,...e.list(
65536,nt)]}}function Tn(e,t=1200){let n=e.list(t,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(
gt(n.map(r=>r.id)),"approvals that are not in order"),n}function rt(e){e.byte(1);let[t,n]=[e.hex(32),
Sn(e)],r=e.since(0);return{previous:t,next:n,body:r,possessed:Tn(e),approvals:Tn(e)}}function _n(e){
let t=e.byte(1,2)===2,[n,r]=[(t?e.byte(3):e.byte(0,1))===1,e.uvarint()];return e.text(1024),{upgrade:t,
halted:n,nonce:r,body:e.since(0),approvals:Tn(e,100)}}function ot(e){e.byte(1);let[t,n,r,o]=[e.byte(
0,1,2),e.hex(8),e.uvarint(),e.uvarint()],[s,i]=[e.bytes(1)[0],e.text(65536)],a=t===2?e.uvarint():0n,
c=t===2?e.list(63,v=>v.hex(8)):[];h(t!==2||a||c.length,"a long form without a reason"),h(gt(c)&&!c.includes(
n),"cosigners that are not in order"),h(r,"request 0");let f=e.since(0),u=t===1?new Uint8Array:e.bytes(
64),d=c.map(()=>e.bytes(64)),l=D(f,...d);return{kind:ie,...{form:t,key:n,request:r,expires:o,language:s,
text:i,gas:a,cosigners:c},cosigned:f,cosignatures:d,body:l,signature:u}}function je(e){e.byte(1);let[
t,n,r]=[e.hex(8),e.uvarint(),e.uvarint(4095n)];h(r&&n&&n+r<=xe,"a batch without commands or numbers");
let[o,s]=[e.hex(32),e.since(0)];return{kind:kt,key:t,first:n,count:r,root:o,body:s,signature:e.bytes(
64)}}function st(e){e.byte(1);let[t,n,r]=[e.byte(1,2,3),e.hex(8),e.uvarint()],[o,s,i,a]=[e.name(),e.
byte(1,2),e.hex(32),e.hex(8)],c=e.since(0),f=e.bytes(64);h(r,"request 0"),h(/[^0]/.test(i)===(t!==3),
"with or without a new key"),h(f.some(Boolean)===(t!==3),"with or without a proof of possession"),h(
a!==_t==(t!==1),"with or without a key that ends");let u=e.since(0);return{kind:Cr,key:n,request:r,...{
action:t,client:o,role:s,fresh:i,ends:a,unsigned:c,possessed:f},body:u,signature:e.bytes(64)}}function $t(e){
let t=e.at,[n,r,o,s]=[e.byte(1,2),e.byte(1,2),e.text(32),e.text(65536)];n===2&&(h(e.uvarint(),"a pro\
gram that cost nothing"),e.text(128),e.bytes(32));let i=z("juno1/result",e.since(t)),a=e.text(65536);
return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),{code:o,value:s,message:a,
hash:i}}function kn(e){e.byte(1);let[t,n,r,o]=[e.u32(),e.name(),e.u64(),e.hex(32)],s=e.position();h(
t&&r&&s.index,"an answer of nobody or to nothing");let i=e.since(0),a=$t(e),c={node:t,client:n,request:r,
command:o,at:s,result:a},f=D(i,P(a.hash));return{...c,body:f,key:e.hex(8),signature:e.bytes(64)}}var Mt="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",De=e=>Number(
e>>32n);function it(e){e.slice(1).forEach((t,n)=>{let r=e[n],o=De(r.term)+(r.type===ve?1:0);h(De(t.term)===
o,"an entry of another epoch"),h(t.term>=r.term&&t.time>=r.time,"a term or a time that goes back")})}
function Dr(e,t,n){let r=[];for(let i of n.headers){let a=n.at.index+BigInt(r.length);if(a>>64n)break;
r.push(ue(r.at(-1)??n.before,a,i))}h(n.at.index&&r[0]===n.at.hash,"a certificate of another entry th\
an it brings"),it(n.headers);let o=n.first.type===ve&&De(n.first.term)===De(n.term);h(n.first.term===
n.term||o,"a certificate of another term than its entry"),h(De(n.term)===t.epoch,`a certificate not \
of epoch ${t.epoch}`);let s=[];for(let i of n.votes){let[a,c]=[`node${i.node}`,t.voters.get(i.node)],
f=c&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${a} that does not count`),s.push(i.node);let u=i.
prepared&&r[Number(i.prepared.index-n.at.index)]===i.prepared.hash;h(u,`a vote of ${a} for something\
 else`),h(i.key===G(c),`a vote under a key that is not that of ${a}`),fe(c,Hr,e,i.body,i.signature,a)}
return h(s.length>=t.quorum,`${s.length} votes, ${t.quorum} are a quorum`),s}function Ut(e){return{members:e.
membership,begin:{index:0n,hash:e.ledger},time:0n}}function Ct(e,t,n){let{entry:r,before:o,certificate:s}=n,
i=t.members,a={index:r.index,hash:ue(o,r.index,r)};h(r.type===ve&&de(a,s.at),"an epoch that ends wit\
h another entry");let c=r.index>t.begin.index&&r.time>=t.time;h(c,"an epoch that ends too early"),h(
r.index>1n||o===e,"a first entry that does not follow the genesis"),Dr(e,i,s);let f=C(r.payload,rt);
return In(e,i,f),{members:f.next,begin:a,time:r.time}}function In(e,t,n){let{next:r,approvals:o,possessed:s,
body:i}=n;h(n.previous===t.hash,"a change of other members"),h(r.epoch===t.epoch+1,"an epoch that is\
 not the next one"),Nn(e,t,Ur,i,o);let a=[...r.keys.keys()].filter(c=>!t.keys.has(c));h(a.length===s.
length,"not one proof of possession for each new key");for(let{id:c,signature:f}of s){let u=r.keys.get(
c);h(u&&a.includes(c),"a proof of possession of a key that is not new"),ce(u),fe(u,It,e,i,f,"a proof\
 of possession")}}function Nn(e,t,n,r,o){let s=t.threshold>0&&o.length>=t.threshold;h(s,"a change th\
at too few approved");for(let{id:i,signature:a}of o){let c=t.admins.get(i);h(c,`an approval by ${i},\
 who is no administrator`),fe(c,n,e,r,a,"an approval")}}function qt(e,t,n){let r=Ft(t,n.term,n.at),o=Dr(
e,r.members,n),s=t[r.members.epoch+1],i=!s||n.first.type!==ve||de(n.at,s.begin);return h(i,"an epoch\
 with two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:o}}
function Ft(e,t,n){let r=De(t),[o,s]=[e[r],e[r+1]];h(o,`epoch ${r}, whose members are not proven`),h(
n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<s.begin.index||de(
n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}function jt(e,t,n,r){let[o,s]=[e,0];
for(;n>1n;t/=2n,n=(n+1n)/2n){if((t^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path that is too sho\
rt"),o=t%2n===0n?z("",o,i):z("",i,o)}return h(s===r.length,"a path that is too long"),o}function gs(e,t){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(e.subarray(0,16)));
h(n,"this is no export");let r=ws(xs(e.subarray(16)),n[1]!=="1",t),{ledger:o,tip:s}=r;r.settle(!0),h(
de(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",Mt];return t||i.push("not proven: that this is the \
ledger you mean; compare its hash"),i}var ms=1<<29;function xs(e){let t=[],n=0,r=new nr(o=>{n+=o.length,
h(n<=ms,"more than 512 MiB of contents, which juno verify can check"),t.push(o)});try{return r.push(
e,!0),D(...t)}catch(o){throw o instanceof re?o:new re(`this export is damaged: ${o}`)}}var[Dt,$n,Hn,
Mn,Lr]=[1,4,5,6,7];function ws(e,t,n){let r=new Me(e),o=t?[Dt,Lr,$n,Mn]:[Dt,$n,Hn,Mn],s,i=-1;for(;;){
let a=r.at,c=r.byte(1,2,3,4,5,6,7);h(c!==2&&c!==3,"it begins with a state: only whole ledgers are ch\
ecked here");let f=new Me(r.bytes(r.u32()));r.bytes(4);let u=o.indexOf(t&&c===Hn?$n:c),d=u>i||u===i&&
c!==Dt;if(h(f.data.length&&d,`a frame of type ${c} in the wrong place`),i=u,c===Dt){let l=C(f.data,ke);
h((n??l.ledger)===l.ledger,`it is of ledger ${l.ledger}`),s=new Un(l);continue}if(h(s,"an export wit\
hout a genesis"),c===Mn){let[l,p,v]=[f.u64(),f.u64(),f.hex(32)],m=!l&&p===s.tip.index&&f.at===f.data.
length;return h(m&&v===z("",e.subarray(0,a)),"an export that was changed"),h(r.at===e.length,"someth\
ing behind the end"),s}if(c===Lr)s.end(C(f.data,bs));else if(c===Hn)s.record(f,t);else for(;f.at<f.data.
length;)s.append(_e(f))}}function bs(e){let[t,n]=[e.hex(32),_e(e)];return{before:t,entry:n,certificate:Ie(
e)}}var Es=2,Pr=4096n,Un=class{ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};batch;constructor(t){this.ledger=t.ledger,this.epochs=[Ut(t)],this.tip=this.proven=
{index:0n,hash:t.ledger},this.hashes=[t.ledger],this.members=t.membership;for(let{name:n,role:r,key:o}of t.
clients)this.keys.set(G(o),{client:n,role:r,key:o})}end(t){let n=Number(t.certificate.term>>32n),r=this.
epochs[n+1];if(!r){this.epochs.push(Ct(this.ledger,this.epochs.at(-1),t));return}let{index:o}=t.entry,
s={index:o,hash:ue(t.before,o,t.entry)};h(de(r.begin,s),`epoch ${n} with two ends`)}record(t,n){let[
r,o]=[t.bytes(1)[0],t.u64()],s=t.bytes(t.data.length-t.at);if(h(!n||o<=this.tip.index,"a record befo\
re its entry"),r===32){let i=C(s,Nt);h(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,a]=C(s,d=>(d.byte(1),[d.sized(524288),Ie(d)])),
{first:c,before:f}=a,u=c.type===ve&&c.payloadHash===z("",i);h(u&&a.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:a,entry:{index:o,payload:i,...c}})}}settle(t){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(d=>d.prepared?.index??0n).reduce((d,l)=>d>l?d:l,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!t)return;this.waiting.
shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let a=n.before??this.hashes[i-1],c=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),u=n.first?n.headers:f;qt(this.ledger,this.epochs,{...n,before:a,first:c,headers:u}),n.at.
index>this.proven.index&&(this.proven=n.at)}if(t)for(let{begin:n}of this.epochs){let r=this.hashes[Number(
n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}append(t){h(t.index===this.
tip.index+1n,`entry ${t.index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&it([n,t]),
this.judge(t);let{payload:r,...o}=t;this.headers.push(o),this.tip={index:t.index,hash:ue(this.tip.hash,
t.index,t)},this.hashes.push(this.tip.hash)}judge(t){let n=Se[t.type];if(n==="command")return this.command(
t);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=C(t.payload,je);h(!this.mode.
halted,"a batch while the ledger is halted"),this.check(this.signer(r.key,t),r),this.batch={head:r,leaves:[]}}else if(n===
"key")this.changeKey(t);else if(n==="config"){let r=C(t.payload,rt);In(this.ledger,this.members,r),this.
members=r.next}else if(n==="mode"){let r=C(t.payload,_n);h(r.nonce>this.mode.nonce,"a halt or resume\
 that was there before");let o=this.members;if(r.upgrade&&!o.threshold){let s=new Map([...o.voters.values()].
map(i=>[G(i),i]));o={...o,admins:s,threshold:s.size}}Nn(this.ledger,o,qr,r.body,r.approvals),this.mode=
r}else h(t.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(t){let n=C(t.payload,
ot);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,t);if(h(!n.expires||
n.expires>=t.index,"a command that came too late"),this.use(r.client,n.request),h(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a command that is not the next one \
of its batch"),s.push(z("\0",t.payload)),!(s.length<o.count)&&(h(vs(s)===o.root,"a batch of other co\
mmands than were signed"),this.batch=void 0)}signer(t,n){let r=this.keys.get(t);return h(r&&n.index<=
(r.until??n.index),`entry ${n.index} by key ${t}`),r}check(t,n){fe(t.key,n.kind,this.ledger,n.body,n.
signature,t.client)}use(t,n){let r=this.requests.get(t)??{highest:0n,used:[]},o=Number(n%Pr),s=r.highest-
n<Pr&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${t} is there twice`),r.used[o]=n,n>r.highest&&
(r.highest=n),this.requests.set(t,r),this.signed++}changeKey(t){let n=C(t.payload,st),r=this.signer(
n.key,t);this.check(r,n);let o=this.keys.get(n.ends),s=c=>c?.client===n.client&&c.until===void 0,i=r.
role===Es;if(n.action===1)h(i&&![...this.keys.values()].some(s),"a client that cannot be registered");else{
h(o&&s(o),"a key that has ended, or is of somebody else");let c=n.action===2?r===o&&r.role===n.role:
r.client===n.client;h(c||i&&n.action===3,"a key that somebody else changed"),o.until=t.index}if(this.
use(r.client,n.request),n.action===3)return;let a=G(n.fresh);ce(n.fresh),h(!this.keys.has(a),"a new \
key that is not new"),fe(n.fresh,It,this.ledger,n.unsigned,n.possessed,"a new key"),this.keys.set(a,
{client:n.client,role:n.role,key:n.fresh})}};function vs(e){for(;e.length>1;){let t=[];for(let n=0;n<
e.length;n+=2){let[r,o]=[e[n],e[n+1]];t.push(o===void 0?r:z("",r,o))}e=t}return e[0]}var Zr="##CODE",Os=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Bs=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|Group)([ \t\r\n"{]|$)/,Rs=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;
function Cn(e){let t=e.replace(/^[ \t\r\n]+/,""),n=t.includes(Zr);if(Bs.test(t)&&(!n||zr(t,!1)))return 3;
if(n&&/^[(;]/.test(t)&&zr(t,!0))return 2;if(Os.test(t))return 0;let r=[...t.matchAll(Rs)].some(o=>o[1]);
return t.startsWith("transfer(")||n||r?1:2}function zr(e,t){let[n,r,o]=[0,!1,!1];for(let s=0;s<e.length;s++){
let i=e[s];if(o)o=i!==`
`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=t||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||e.startsWith(Zr,s))return!1}}return!r&&n===0}var Pe=class extends Error{},Le=class extends Pe{},Lt=class extends Error{constructor(n,r){super("th\
e command may be in the ledger: submit the same payload again",{cause:r});this.payload=n}payload},Vr=e=>new Promise(
t=>setTimeout(t,e)),qn=class e{constructor(t,n,r,o){this.url=t;this.options=n;this.hash=r;this.next=
o}url;options;hash;next;static async open(t,n={}){let r=new e(t,n,"",1n),{genesis:o}=await r.ask("/v\
1/genesis"),s=Uint8Array.from(atob(o),c=>c.charCodeAt(0)),i=C(s,ke).ledger;h((n.ledger??i)===i,`${t}\
 serves ledger ${i}`);let a=n.key&&await r.ask(`/v1/keys/${n.key.id}`);return new e(t,n,i,BigInt(a?.
next_request??1))}async get(t,n={}){let{token:r}=this.options,o={"Content-Type":"application/json"},
s=r?{...o,Authorization:`Bearer ${r}`}:o,i=await fetch(this.url+t,{headers:s,...n});if(i.ok)return i;
let{status:a}=i,c=[408,429].includes(a)||a>=500?Le:Pe;throw new c(`${a}: ${await i.text()}`)}async ask(t,n){
let r=n?{method:"POST",body:JSON.stringify(n)}:{};return(await this.get(t,{...r,signal:AbortSignal.timeout(
6e4)})).json()}sign(t,n=Cn(t),r=0){let{key:o}=this.options;if(!o)throw new Error("a command has to b\
e signed: open the ledger with a key");let s=D(Ue(this.next++),Ue(r),ne(n,1)),i=D(ne(256,2),P(o.id),
s,pt(oe(t)));return D(i,jr(o,ie,this.hash,i))}async submit(t,n=8){let r=btoa(Array.from(t,s=>String.
fromCharCode(s)).join("")),o;for(let s=0;s<n;s++){o&&await Vr(50*2**s);try{return await this.ask("/v\
1/commands",{command:r})}catch(i){let a=i instanceof Pe&&!(i instanceof Le);if(a&&!o)throw i;if(o=i,
a)break}}throw new Lt(t,o)}async send(t,n){return this.submit(this.sign(t),n)}async query(t,...n){return(await this.
ask("/v1/query",{sql:t,args:n})).rows}async receipt(t){return(await this.get(`/v1/entries/${t}/recei\
pt`)).text()}async*follow(t=1){for(let n;;await Vr(1e3))try{let r=await this.get(`/v1/entries?from=${t}\
&follow=1`);for await(let o of As(r.body)){let s=JSON.parse(o);h((n??s.prev_hash)===s.prev_hash,`ent\
ry ${t} was left out`),[n,t]=[s.hash,s.index+1],yield s}}catch(r){if(!(r instanceof TypeError||r instanceof
Le))throw r}}};async function*As(e){let[t,n]=[e.getReader(),new TextDecoder];try{for(let r="";;){let{
done:o,value:s}=await t.read();if(o)return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await t.cancel()}}var Kr=4,Ts=100,Ss=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function _s(e){let t=e[0]===255&&
e[1]===254,n=e[0]===254&&e[1]===255;return!t&&!n?an(e).replace(/^\ufeff/,""):new TextDecoder(t?"utf-\
16le":"utf-16be",{fatal:!0}).decode(e)}function ks(e){h(e.length<=Ts,"a number of more than 100 char\
acters");let t=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(e);h(t,`${e}, which no receipt has`);let[,n="",r="",
o]=t,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-s.length,a=i>=0&&
i<20?BigInt(s+"0".repeat(i)):-1n;return h(a>=0n&&a<=xe,`${e} is not an integer from 0 to 2^64-1`),a}
function Yr(e){let t=_s(e);JSON.parse(t);let n=t.matchAll(Ss),r=()=>n.next().value[0];function o(s,i){
if(s[0]==='"'){let c=JSON.parse(s);return h(!/\p{Surrogate}/u.test(c),"an unpaired surrogate"),c}if(s!==
"{"&&s!=="[")return ks(s);if(h(i<Kr,`nested more than ${Kr} levels deep`),s==="["){let c=[];for(;(s=
r())!=="]";)c.push(o(s,i+1));return c}let a=Object.create(null);for(;(s=r())!=="}";){let c=o(s,i);h(
!(c in a),`duplicate key ${JSON.stringify(c.slice(0,40))}`),a[c]=o(r(),i+1)}return a}return o(r(),0)}
function ze(e){return typeof e=="string"?JSON.stringify(e):typeof e!="object"?String(e):Array.isArray(
e)?`[${e.map(ze)}]`:`{${Object.keys(e).filter(n=>e[n]!==void 0).sort().map(n=>`${ze(n)}:${ze(e[n])}`)}\
}`}var Xr="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Gr=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Fn(e){let t="";try{t=atob(e??"")}catch{}return h(e&&btoa(t)===e,"bad base64"),Uint8Array.from(
t,n=>n.charCodeAt(0))}function Wr({checkpoint:e,path:t}){h(oe(e).length<=65536,"a checkpoint of more\
 than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(e),"a checkpoint with control characters"),h(t.length<=64,
"a path that is too long"),t.forEach(f=>P(f,32));let n=e.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=e.slice(0,n).split(`
`),o=e.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Fn(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let a=o.map(f=>{let[u,d,...l]=f.split(" ");h(u==="\u2014"&&d&&!Gr.test(d),"a signature of nob\
ody");let p=Fn(l.join(" "));return h(p.length>=5,"a signature that is none"),{name:d,data:p}});return{
text:e.slice(0,n+1),origin:r[0],size:s,root:J(i),signatures:a,path:t}}function Jr(e){let[t,n,...r]=e.
split("+"),o=Fn(r.join("+"));h(t&&!Gr.test(t)&&o.length===33&&o[0]===4,"no key of a witness");let s=J(
o.subarray(1));return ce(s),h(z(t+`
`,o).slice(0,8)===n,`a part of the key of ${t} is wrong`),{name:t,id:n,key:s}}function Qr(e,t,n,r,o){
if(e){h(e.origin==="juno/"+t,"a checkpoint of another ledger"),h(n.index<=e.size,"an entry that witn\
esses have not seen");let a=jt(z("\0",n.hash),n.index-1n,e.size,e.path);h(a===e.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),e?["not checked: which witnesses have seen it; name their keys"]:[];h(e,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:a,data:c}of e.signatures){let f=r.find(v=>v.name===
a&&v.id===J(c.subarray(0,4)));if(!f||s.has(f.key))continue;let u=BigInt("0x"+J(c.subarray(4,12)).padStart(
1,"0")),d=oe(`cosignature/v1
time ${u}
${e.text}`),l=c.length===76&&u<=253402300799n;h(l&&St(f.key,d,c.subarray(12)),`${a} did not sign tha\
t`);let p=new Date(Number(u)*1e3).toISOString();s.set(f.key,`${a} has seen it in the one history tha\
t it knows, at ${p} or before`)}let i=new Set(r.map(a=>a.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(a=>`proven: ${a}`)}function ro(e){let t=146097n*86400000n,n=new Date(Number(e%t)).toISOString();return(BigInt(n.slice(0,
4))+400n*(e/t)).toString().padStart(4,"0")+n.slice(4)}var eo=e=>`${e>>32n}.${e&0xffffffffn}`,zt=class extends re{proven;constructor(t,n){
super(t),this.proven=n}};function Is(e){let{status:t,code:n,value:r,message:o}=e,s=D(ne(["ok","refus\
ed"].indexOf(t)+1,1),Pt(n),Pt(r)),i={status:t,code:n,value:r,message:o},a=BigInt(e.gas??0);return a&&
(h(a>0n&&a<=xe,"gas that is no number"),i={...i,gas:a,at:e.at||void 0,effects:e.effects},s=D(s,Ue(a),
Pt(e.at??""),P(e.effects,32))),s=D(ne(a?2:1,1),s,Pt(o)),{...C(s,$t),status:t,words:i}}function Pt(e){
return h(typeof e=="string","a field of the result that is not a string"),pt(oe(e))}function Ns(e,t){
switch(Se[e]){case"command":return C(t,ot);case"batch":return C(t,je);case"key":return C(t,st)}}function $s(e){
let{batch:t,answers:n,links:r,certificate:o}=e,s=C(P(e.entry.bytes),_e),i=a=>({before:at(a.previous_hash),
entry:C(P(a.entry),_e),certificate:C(P(a.certificate),Ie)});return h(r.length<=65536&&e.epochs.length<=
4096,"too many links or epochs"),{entry:s,before:at(e.entry.previous_hash),signed:Ns(s.type,s.payload),
signer:e.signer===void 0?void 0:at(e.signer),cosigners:(e.cosigners??[]).map(at),head:t&&C(P(t.head),
je),path:(t?.path??[]).map(at),result:e.result&&Is(e.result),answers:n.map(a=>C(P(a.bytes),kn)),links:r.
map(a=>C(P(a),nt)),certificate:C(P(o.bytes),Ie),ends:e.epochs.map(i),genesis:C(P(e.genesis),ke),seen:e.
witnessed===void 0?void 0:Wr(e.witnessed)}}function at(e){return P(e,32),e}var to=e=>e.length?e:void 0;
function Hs(e,t){let{entry:n,certificate:r,signed:o,head:s}=e,i;if(o?.kind===ie){let{key:u,request:d,
expires:l,language:p,text:v}=o;i={key:u,request:d,expires:l,language:p,text:v},i={...i,gas:o.gas||void 0,
cosigners:to(o.cosigners)}}let a=s&&o?.kind===ie?o.request-s.first:0n,c=s&&{place:a,count:s.count,head:t.
batch.head,path:t.batch.path},f=r.votes.map(u=>`node${u.node}`);return{format:e.seen?"juno receipt 2":
"juno receipt 1",cluster:e.genesis.ledger,entry:{index:n.index,hash:ue(e.before,n.index,n),term:eo(n.
term),time:ro(n.time),type:Se[n.type],command:i,previous_hash:t.entry.previous_hash,bytes:t.entry.bytes},
signer:t.signer,cosigners:to(e.cosigners),batch:c,result:e.result?.words,answers:e.answers.map((u,d)=>({
node:`node${u.node}`,bytes:t.answers[d].bytes})),links:t.links,certificate:{index:r.at.index,term:eo(
r.term),nodes:f,bytes:t.certificate.bytes},epochs:e.ends.map(({entry:u},d)=>{let{previous_hash:l,entry:p,
certificate:v}=t.epochs[d];return{index:u.index,previous_hash:l,entry:p,certificate:v}}),genesis:t.genesis,
witnessed:e.seen&&{checkpoint:t.witnessed.checkpoint,path:t.witnessed.path}}}function Ms(e){h(e.length<=
32<<20,"a receipt of more than 32 MiB");try{let t=Yr(e),n=$s(t);return h(ze(t)===ze(Hs(n,t)),"words \
that are not those of its bytes"),n}catch(t){throw t instanceof re?t:new re(`this is no receipt: ${t}`)}}
function Us(e,t,n=[],r=n.length){let o=Ms(typeof e=="string"?oe(e):e),{entry:s,certificate:i,links:a}=o,
c=o.genesis.ledger;h(t===void 0||t===c,`it is of ledger ${c}`);let f=[Ut(o.genesis)];for(let B of o.
ends)f.push(Ct(c,f.at(-1),B));let{members:u,voted:d}=qt(c,f,i);h(s.index>1n||o.before===c,"a first e\
ntry that does not follow the genesis");let l={index:s.index,hash:ue(o.before,s.index,s)};if(Ft(f,s.
term,l),de(l,i.at))h(!a.length,"links that lead nowhere");else{let B=l;for(let w of a){let x=B.index+
1n;B={index:x,hash:ue(B.hash,x,w)},Ft(f,w.term,B)}let O=B.index+1n===i.at.index&&B.hash===i.before;h(
O,"a chain that does not lead to the certificate"),it([s,...a,i.first])}let p=`entry ${s.index} (${Se[s.
type]}) of ${ro(s.time)}`,v=Cs(o),{result:m,problem:g}=qs(o,l,f.at(-1).members),E=[`proven: ${p} is \
in ledger ${c}`,`proven: its chain hash is ${l.hash}, and with it everything before it`,`because ${d.
length} of the ${u.voters.size} voters of epoch ${u.epoch} signed that entry ${i.at.index} is final:\
 ${d.map(B=>`node${B}`).join(", ")}`,...v,...m,...Qr(o.seen,c,l,n.map(Jr),r),`assumed: at most ${u.faulty}\
 of those ${u.voters.size} voters lie`,n.length?Xr:Mt];if(t||E.push("not proven: that this is the le\
dger you mean; compare its hash"),g)throw new zt(g,E);return E}function no(e,t){let n=e.genesis.clients.
find(r=>r.key===t)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:
"attested only: whose key that is; the genesis does not know it, the voters accepted it"}function Cs(e){
let{signed:t,signer:n,head:r}=e,o=e.genesis.ledger;if(!t)return h(!n&&!e.cosigners.length&&!r,"a sig\
ner, of an entry that has none"),[];let s=t;if(t.kind===ie&&t.form===1){h(r&&r.key===t.key,"a comman\
d of a batch, without the head of its batch");let f=t.request-r.first;h(f>=0n&&f<r.count,"a command \
that is not in its batch");let u=jt(z("\0",e.entry.payload),f,r.count,e.path);h(u===r.root,"a comman\
d that is not in its batch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&G(n)===s.key,
"the key of somebody who did not sign"),ce(n),fe(n,s.kind,o,s.body,s.signature,"the client");let i=t.
kind===ie?`request ${t.request}, ${JSON.stringify(t.text)}`:"it",a=[`proven: key ${s.key} signed ${i}`,
no(e,n)],c=[...e.cosigners];return t.kind===ie&&t.cosigners.forEach((f,u)=>{let d=c[0];if(!d||G(d)!==
f){a.push(`not proven: that key ${f} signed it, which it names`);return}ce(d),fe(d,ie,o,t.cosigned,t.
cosignatures[u],"a cosigner"),a.push(`proven: key ${f} signed it too`,no(e,d)),c.shift()}),h(!c.length,
"a key of no cosigner"),a}function qs(e,t,n){let{signed:r,result:o,answers:s}=e;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===ie?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};h(r&&r.kind!==kt,"a result of an entr\
y that has none");let i=e.genesis.clients.find(p=>p.key===e.signer)?.name??s[0]?.client,a=new Set;for(let p of s){
let[v,m]=[`node${p.node}`,n.voters.get(p.node)],g=p.client===i&&p.request===r.request&&de(p.at,t);h(
g&&p.command===e.entry.payloadHash,"an answer about something else"),h(p.result.hash===o.hash,"an an\
swer with another result"),h(m&&!a.has(p.node),`an answer of ${v}, who is no voter or answered twice`),
h(p.key===G(m),`an answer under a key that is not that of ${v}`),fe(m,Mr,e.genesis.ledger,p.body,p.signature,
v),a.add(p.node)}let c=s.some(p=>p.result.message===o.message);if(h(c||!s.length,"a message that is \
not that of any answer"),a.size<=n.faulty){let p=`it has ${a.size} of the ${n.faulty+1} voter signat\
ures that it needs`;return{result:[],problem:`the result is not proven: ${p}; the entry itself is pr\
oven`}}let f=o.value&&JSON.stringify(o.value),u=[o.status,o.code,f].filter(Boolean).join(" "),d=`${a.
size}, it takes ${n.faulty+1}`,l=`voters of epoch ${n.epoch} who signed that`;return{result:[`proven\
: its result is ${u}; ${l}: ${d}`]}}export{qn as Ledger,Pe as Problem,re as Refused,Le as Unavailable,Lt as Unknown,zt as UnprovenResult,
Ht as formats,St as goodSignature,Cn as languageOf,ps as readKey,Us as verify,gs as verifyExport,C as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
