// Built of src by: npm run build
var io=Object.defineProperty;var a=(t,e)=>io(t,"name",{value:e,configurable:!0});var gi=(t,e)=>{for(var n in e)io(t,n,{get:e[n],enumerable:!0})};var wi=a(t=>t/2**32|0,"fromNumH"),xi=a(t=>t>>>0,"fromNumL");function ao(t,e,n,r){let o=wi(n),s=xi(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(ao,"setU64FromNum");function Gt(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(Gt,"isBytes");var Vt=a(t=>t?`"${t}" `:"","at\
itle");function Ie(t,e=""){if(typeof t!="number")throw new TypeError(Vt(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(Vt(e)+"expected integer >= 0, got "+t);return t}
a(Ie,"anumber");function uo(t,e=""){if(typeof t!="boolean")throw new TypeError(Vt(e)+"expected boolean, got type="+typeof t);
return t}a(uo,"abool");function Ae(t,e,n=""){if(Gt(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ie(e,"length");let r=Gt(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=Vt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Ae,"abytes");function Wn(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(Wn,"aexists");function fo(t,e){Ae(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(fo,"aoutput");function Wt(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(Wt,"clean");function Zn(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Zn,"createView");var ho=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",bi=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function M(t){if(Ae(t),ho)return t.toHex();
let e=[],n="";for(let r of t)e.push(bi[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(M,"bytesToHex");function co(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(co,"asciiToBase16");function Ue(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(ho)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=co(t.charCodeAt(s)),c=co(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Ue,"hexToBytes");function N(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Ae(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(N,"concatBytes");function Yn(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((h,l)=>r&&l!==void 0||!i(h)||s(h)!==o||u.call(h)!=="Uint8Array"||c.call(h,"le\
ngth")||c.call(h,"buffer")||c.call(h,"byteOffset")||c.call(h,"byteLength")||h.length>e?t(h,l):n(h,h.
length),"oneShot"),t))}a(Yn,"_wrapShortHash");function vi(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(vi,"_initHasher");function Xn(t,e){return vi(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(Xn,"_createHasher");function lo(t=32){Ie(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(lo,"rando\
mBytes");var Qn=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var yt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ie(e,"blockLen"),Ie(n,"outputLen"),Ie(r,"padOffset"),uo(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Zn(this.buffer)}update(e){Wn(this),Ae(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=Zn(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){Wn(this),fo(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),ao(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let h=0,l=0;h<u;h++,l+=4){
let p=f[h];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function Jn(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(Jn,"_primeRoots");var er=Jn(
new Uint32Array(8),Math.sqrt,-1516613119);var tr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var po=Jn(new Int32Array(64),Math.cbrt,-366505483),Zt=new Int32Array(new ArrayBuffer(64)),nr=!1;function go(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(go,"setBig32");var Ei=new Int32Array(8);function wo(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],h=0,l=0;for(let p=0;p<64;p+=2){let y=p&15,
g=e[y];if(p>=16){let R=e[y+1&15],w=e[y+14&15];g=(g+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[y+9&15]+
((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,e[y]=g}h=((f+po[p]|0)+g|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0;let m=p+1&15,x=e[m];if(p>=16){let R=e[m+1&15],w=e[m+14&15];x=
(x+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[m+9&15]+((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,e[m]=
x}h=((f+po[p+1]|0)+x|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(wo,"sha256Compress");function Oi(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let y=c+f;o[f>>>2]=t[y]<<24|t[y+1]<<16|t[y+2]<<8|t[y+3]}for(let y=f>>>
2;y<16;y++)o[y]=0;let h=0,l=24;for(;f<u;f++,l-=8)h|=t[c+f]<<l;e>=c&&u<64&&(o[f>>>2]=h|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),wo(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)go(i,c,s[c>>>2]);
return i}a(Oi,"sha256OneShotCore");function Ai(t,e,n,r){let o=!nr,s=o?Zt:new Int32Array(16),i=o?Ei:new Int32Array(
8);o&&(nr=!0);try{return Oi(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(nr=!1)}}a(Ai,"sha256HashOneShot");function Ri(t,e){let n=t.outputLen;return Yn(t,119,(r,o)=>Ai(
r,o,e,n))}a(Ri,"sha256Wrap");var or=class extends yt{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)Zt[r]=e.getInt32(
n,!1);wo(this.S,Zt)}roundClean(){for(let e=0;e<16;e++)Zt[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},sr=class extends or{static{a(this,"_SHA256")}constructor(){
super(32,er)}};var yo=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),h;
do h=f,f=(n*h+u/(h*h))/r;while(f<h);t[i++]=Number(h/o),t[i++]=Number(h%o)}return t})(),Yt=new Uint32Array(
16),Xt=new Uint32Array(16),Ti=new Int32Array(16),rr=!1;function xo(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,h=t[7]|0,l=t[8]|0,p=t[9]|0,y=t[10]|0,g=t[11]|0,m=t[12]|0,x=t[13]|
0,R=t[14]|0,w=t[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let A=e[E+1&15],k=n[E+1&15],P=e[E+14&
15],j=n[E+14&15],J=A>>>1^k<<31^A>>>8^k<<24^A>>>7,re=A<<31^k>>>1^A<<24^k>>>8^A<<25^k>>>7,ie=P>>>19^j<<
13^P<<3^j>>>29^P>>>6,de=P<<13^j>>>19^P>>>29^j<<3^P<<26^j>>>6,he=n[E+9&15]+n[E]+(re>>>0)+(de>>>0);e[E]=
e[E+9&15]+e[E]+J+ie+(he/2**32|0),n[E]=he}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,_=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,U=(w>>>0)+yo[2*O+1]+n[E]+((x^p&(g^x))>>>0)+(_>>>0),q=R+yo[2*O]+e[E]+(m^l&(y^
m))+b,H=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),L=o&
i^u&(o^i);R=m,w=x,m=y,x=g,y=l,g=p;let S=(h>>>0)+U;l=f+q+(S/2**32|0)|0,p=S|0,f=c,h=u,c=s,u=i,s=r,i=o;
let T=U+(I>>>0)+(L>>>0);r=q+H+F+(T/2**32|0)|0,o=T|0}let v=(t[1]>>>0)+(o>>>0);t[0]+=r+(v/2**32|0),t[1]=
v,v=(t[3]>>>0)+(i>>>0),t[2]+=s+(v/2**32|0),t[3]=v,v=(t[5]>>>0)+(u>>>0),t[4]+=c+(v/2**32|0),t[5]=v,v=
(t[7]>>>0)+(h>>>0),t[6]+=f+(v/2**32|0),t[7]=v,v=(t[9]>>>0)+(p>>>0),t[8]+=l+(v/2**32|0),t[9]=v,v=(t[11]>>>
0)+(g>>>0),t[10]+=y+(v/2**32|0),t[11]=v,v=(t[13]>>>0)+(x>>>0),t[12]+=m+(v/2**32|0),t[13]=v,v=(t[15]>>>
0)+(w>>>0),t[14]+=R+(v/2**32|0),t[15]=v}a(xo,"sha512Compress");function mo(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(mo,"sha512PaddedWord");function ki(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let h=0;h<16;h++)s[h]=mo(t,e,f+h*8),i[h]=mo(t,e,f+h*8+4);f+128===c&&(i[15]=e*8),xo(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)go(u,f,o[f>>>2]);return u}a(ki,"sha512OneShotCore");function Bi(t,e,n,r){let o=!rr,
s=o?Ti:new Int32Array(16),i=o?Yt:new Uint32Array(16),c=o?Xt:new Uint32Array(16);o&&(rr=!0);try{return ki(
t,e,n,r,s,i,c)}finally{Wt(s,i,c),o&&(rr=!1)}}a(Bi,"sha512HashOneShot");function Si(t,e){let n=t.outputLen;
return Yn(t,239,(r,o)=>Bi(r,o,e,n))}a(Si,"sha512Wrap");var ir=class extends yt{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)Yt[r]=e.getUint32(n),Xt[r]=e.getUint32(n+4);xo(this.S,Yt,Xt)}roundClean(){Wt(Yt,Xt)}destroy(){this.
destroyed=!0,Wt(this.buffer,this.S)}},ar=class extends ir{static{a(this,"_SHA512")}constructor(){super(
64,tr)}};var mt=Ri(Xn(()=>new sr,Qn(1)),er);var cr=Si(Xn(()=>new ar,Qn(3)),tr);var Y=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&ut(e),n)}},$i=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function ut(t){let e=a(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(
$i,n=>n.split("").map(e).join(""))}a(ut,"visible");function d(t,e){if(!t)throw new Y(e)}a(d,"want");
function $(t,e){let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return d(n&&(e??t.length/
2)*2===t.length,"bad hexadecimal digits"),Ue(t)}a($,"unhex");var C=a(t=>new TextEncoder().encode(t),
"utf8"),_i=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function ur(t){try{return _i.decode(t)}catch{
throw new Y("a text that is not UTF-8")}}a(ur,"fromUTF8");function D(t,...e){let n=e.map(r=>typeof r==
"string"?Ue(r):r);return M(mt(N(C(t),...n)))}a(D,"hash");function z(t,e){return Ue(BigInt(t).toString(
16).padStart(2*e,"0"))}a(z,"fixed");function ne(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(
n&127n)|128);return Uint8Array.from([...e,Number(n)])}a(ne,"uvarint");var pe=a(t=>N(ne(t.length),t),
"sized"),ue=2n**64n-1n,gt=2n**63n-1n,ae=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),Ce=class{constructor(e){
this.data=e}data;static{a(this,"Reader")}at=0;bytes(e){return d(e<=this.data.length-this.at,`${e} by\
tes wanted at ${this.at}, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return M(
this.bytes(e))}u64(e=ue){let n=BigInt("0x"+this.hex(8));return d(n<=e,`${n} at ${this.at}, at most ${e}`),
n}u32(){return parseInt(this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return d(e.includes(n),`${n}\
 at ${this.at}, this program knows ${e}`),n}uvarint(e=ue){let n=0n;for(let r=0n;;r+=7n){d(r<70n,"a n\
umber that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return d(n<=e,`${n} a\
t ${this.at}, at most ${e}`),d(o>0||r===0n,"a number that is longer than it has to be"),n}}sized(e){
return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return ur(this.sized(e))}line(){let e=this.
text(256);return d(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){let e=this.
line();return d(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function B(t,e){let n=new Ce(t),r=e(n);return d(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a(B,"whole");function Qt(t){let e=t.map(n=>M(C(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(Qt,"ascend");var Ii=ArrayBuffer,W=Uint8Array,Jt=Uint16Array,Ni=Int16Array;var en=Int32Array,fr=a(function(t,e,n){if(W.prototype.slice)return W.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new W(n-e);return r.set(t.subarray(e,n)),
r},"slc"),xt=a(function(t,e,n,r){if(W.prototype.fill)return W.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),Pi=a(function(t,e,n,r){
if(W.prototype.copyWithin)return W.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Hi=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],G=a(function(t,e,n){var r=new Error(e||Hi[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,G),!n)throw r;return r},"err"),bo=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),Ui=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),Ci=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&G(0);var u=6-o,f=i==3?4:i,h=bo(t,u,f);u+=f;var l=c?1<<
c:o,p=bo(t,u,l)+(c==1&&256),y=p;if(!o){var g=1<<10+(t[5]>>3);y=g+(g>>3)*(t[5]&7)}y>2145386496&&G(1);
var m=new W((e==1?p||y:e?0:y)+12);return m[0]=1,m[4]=4,m[8]=8,{b:u+l,y:0,l:0,d:h,w:e&&e!=1?e:m.subarray(
12),e:y,o:new en(m.buffer,0,3),u:p,c:s,m:Math.min(131072,y)}}else if((n>>4|t[3]<<20)==25481893)return Ui(
t,4)+8;G(0)},"rzfh"),Xe=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),bt=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&G(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,h=s,l=new Ii(512+(s<<2)),p=new Ni(
l,0,256),y=new Jt(l,0,256),g=new Jt(l,512,s),m=512+(s<<1),x=new W(l,m,s),R=new W(l,m+s);c<255&&i>0;){
var w=Xe(i+1),v=r>>3,O=(1<<w+1)-1,E=(t[v]|t[v+1]<<8|t[v+2]<<16)>>(r&7)&O,b=(1<<w)-1,_=O-i-1,U=E&b;if(U<
_?(r+=w,E=U):(r+=w+1,E>b&&(E-=_)),p[++c]=--E,E==-1?(i+=E,x[--h]=c):i-=E,!E)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&G(0);for(var H=0,I=(s>>1)+(s>>3)+3,F=s-1,L=0;L<=c;++L){
var S=p[L];if(S<1){y[L]=-S;continue}for(f=0;f<S;++f){x[H]=L;do H=H+I&F;while(H>=h)}}for(H&&G(0),f=0;f<
s;++f){var T=y[x[f]]++,A=R[f]=o-Xe(T);g[f]=(T<<A)-s}return[r+7>>3,{b:o,s:x,n:R,t:g}]},"rfse"),ji=a(function(t,e){
var n=0,r=-1,o=new W(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new Jt(o.buffer,268);if(s<
128){var f=bt(t,e+1,6),h=f[0],l=f[1];e+=s;var p=h<<3,y=t[e];y||G(0);for(var g=0,m=0,x=l.b,R=x,w=(++e<<
3)-8+Xe(y);w-=x,!(w<p);){var v=w>>3;if(g+=(t[v]|t[v+1]<<8)>>(w&7)&(1<<x)-1,i[++r]=l.s[g],w-=R,w<p)break;
v=w>>3,m+=(t[v]|t[v+1]<<8)>>(w&7)&(1<<R)-1,i[++r]=l.s[m],x=l.n[g],g=l.t[g],R=l.n[m],m=l.t[m]}++r>255&&
G(0)}else{for(r=s-127;n<r;n+=2){var O=t[++e];i[n]=O>>4,i[n+1]=O&15}++e}var E=0;for(n=0;n<r;++n){var b=i[n];
b>11&&G(0),E+=b&&1<<b-1}var _=Xe(E)+1,U=1<<_,q=U-E;for(q&q-1&&G(0),i[r++]=Xe(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&_+1-b]}var H=new W(U<<1),I=H.subarray(0,U),F=H.subarray(U);for(u[_]=0,n=_;n>0;--n){var L=u[n];
xt(F,n,L,u[n-1]=L+c[n]*(1<<_-n))}for(u[0]!=U&&G(0),n=0;n<r;++n){var S=i[n];if(S){var T=u[S];xt(I,n,T,
u[S]=T+(1<<_-S))}}return[e,{n:F,b:_,s:I}]},"rhu"),Mi=bt(new W([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],qi=bt(new W([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Di=bt(new W([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Eo=a(function(t,e){for(var n=t.length,r=new en(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),dr=new W(
new en([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Li=Eo(dr,0),hr=new W(
new en([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Fi=Eo(hr,3),
wt=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||G(0);for(var u=0,f=n.
b,h=(r<<3)-8+Xe(s)-f,l=-1;h>c&&l<o;){var p=h>>3,y=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(h&7);u=(u<<f|y)&i,e[++l]=
n.s[u],h-=f=n.n[u]}(h!=c||l+1!=o)&&G(0)},"dhu"),zi=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;wt(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),wt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),wt(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),wt(t.subarray(r),e.subarray(c),n)},"dhu4"),
Ki=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(xt(n,t[o],e.y,e.y+=c),n):xt(new W(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):fr(t,o,u);if(i==2){var f=t[o],h=f&3,l=f>>
2&3,p=f>>4,y=0,g=0;h<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=f>>3:(g=l,l<2?(p|=(t[++o]&63)<<4,y=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,y=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,y=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var m=n?n.subarray(e.y,e.y+e.m):new W(e.m),x=m.length-p;if(h==0)m.
set(t.subarray(o,o+=p),x);else if(h==1)xt(m,t[o++],x);else{var R=e.h;if(h==2){var w=ji(t,o);y+=o-(o=
w[0]),e.h=R=w[1]}else R||G(0);(g?zi:wt)(t.subarray(o,o+=y),m.subarray(x),R)}var v=t[o++];if(v){v==255?
v=(t[o++]|t[o++]<<8)+32512:v>127&&(v=v-128<<8|t[o++]);var O=t[o++];O&3&&G(0);for(var E=[qi,Di,Mi],b=2;b>
-1;--b){var _=O>>(b<<1)+2&3;if(_==1){var U=new W([0,0,t[o++]]);E[b]={s:U.subarray(2,3),n:U.subarray(
0,1),t:new Jt(U.buffer,0,1),b:0}}else _==2?(r=bt(t,o,9-(b&1)),o=r[0],E[b]=r[1]):_==3&&(e.t||G(0),E[b]=
e.t[b])}var q=e.t=E,H=q[0],I=q[1],F=q[2],L=t[u-1];L||G(0);var S=(u<<3)-8+Xe(L)-F.b,T=S>>3,A=0,k=(t[T]|
t[T+1]<<8)>>(S&7)&(1<<F.b)-1;T=(S-=I.b)>>3;var P=(t[T]|t[T+1]<<8)>>(S&7)&(1<<I.b)-1;T=(S-=H.b)>>3;var j=(t[T]|
t[T+1]<<8)>>(S&7)&(1<<H.b)-1;for(++v;--v;){var J=F.s[k],re=F.n[k],ie=H.s[j],de=H.n[j],he=I.s[P],_e=I.
n[P];T=(S-=he)>>3;var Ze=1<<he,le=Ze+((t[T]|t[T+1]<<8|t[T+2]<<16|t[T+3]<<24)>>>(S&7)&Ze-1);T=(S-=hr[ie])>>
3;var He=Fi[ie]+((t[T]|t[T+1]<<8|t[T+2]<<16)>>(S&7)&(1<<hr[ie])-1);T=(S-=dr[J])>>3;var Ye=Li[J]+((t[T]|
t[T+1]<<8|t[T+2]<<16)>>(S&7)&(1<<dr[J])-1);if(T=(S-=re)>>3,k=F.t[k]+((t[T]|t[T+1]<<8)>>(S&7)&(1<<re)-
1),T=(S-=de)>>3,j=H.t[j]+((t[T]|t[T+1]<<8)>>(S&7)&(1<<de)-1),T=(S-=_e)>>3,P=I.t[P]+((t[T]|t[T+1]<<8)>>
(S&7)&(1<<_e)-1),le>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=le-=3;else{var it=le-(Ye!=0);it?(le=it==3?e.
o[0]-1:e.o[it],it>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=le):le=e.o[0]}for(var b=0;b<Ye;++b)m[A+b]=
m[x+b];A+=Ye,x+=Ye;var at=A-le;if(at<0){var ct=-at,mi=e.e+at;ct>He&&(ct=He);for(var b=0;b<ct;++b)m[A+
b]=e.w[mi+b];A+=ct,He-=ct,at=0}for(var b=0;b<He;++b)m[A+b]=m[at+b];A+=He}if(A!=x)for(;x<m.length;)m[A++]=
m[x++];else A=m.length;n?e.y+=A:m=fr(m,0,A)}else if(n){if(e.y+=p,x)for(var b=0;b<p;++b)m[b]=m[x+b]}else
x&&(m=fr(m,x));return e.b=u,m}G(2)}},"rzb"),vo=a(function(t,e){if(t.length==1)return t[0];for(var n=new W(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var Oo=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new W(0),!0);return}s<5&&
G(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=vo(this.c,s),this.c=[],
this.l=0),typeof(this.s=Ci(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&G(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=vo(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&G(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=Ki(e,this.s);if(i)this.ondata(i,!1),Pi(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&G(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&G(5)},t})();var bn={};gi(bn,{CONFIG:()=>Ee,TYPES:()=>Te,chainHash:()=>X,readAnswer:()=>_r,readBatchHead:()=>De,readCertificate:()=>Ne,
readChange:()=>St,readCommand:()=>fe,readEntry:()=>ke,readGenesis:()=>Oe,readHeader:()=>tt,readKeyChange:()=>$t,
readMembership:()=>gn,readModeChange:()=>$r,readProof:()=>wn,readResult:()=>xn});function nn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(nn,"aarray");var oe=a((t,e,n)=>Ae(t,e,n),
"abytes"),ft=Ie;function je(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(je,"aobject");var Ao=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function K(t,e){let n=t;if(Ao(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Ao(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(K,"_getOwnOption");function Qe(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(Qe,"afunction");var To=M,lr=a((...t)=>N(...t),"con\
catBytes"),ko=a(t=>Ue(t),"hexToBytes"),vt=Gt,pr=a(t=>lo(t),"randomBytes"),tn=BigInt(0),Ro=BigInt(1),
Gi=a(t=>t?`"${t}" `:"","atitle");function ge(t,e=""){if(typeof t!="boolean")throw new TypeError(Gi(e)+
"expected boolean, got type="+typeof t);return t}a(ge,"abool");function Vi(t){if(typeof t=="bigint"){
if(!Me(t))throw new RangeError("positive bigint expected, got "+t)}else ft(t);return t}a(Vi,"abignum\
ber");function Et(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(Et,"asafenumber");function Bo(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?tn:BigInt("0x"+t)}a(Bo,"hexToNumber");function rn(t){return Bo(M(t))}a(rn,"bytesToNumberBE");function dt(t){
return Bo(M(qe(Ae(t)).reverse()))}a(dt,"bytesToNumberLE");function yr(t,e){if(Ie(e),e===0)throw new Error(
"zero output length is invalid");t=Vi(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ue(r.padStart(n,"0"))}a(yr,"numberToBytesBE");function So(t,e){return yr(
t,e).reverse()}a(So,"numberToBytesLE");function qe(t){return Uint8Array.from(oe(t))}a(qe,"copyBytes");function Me(t){return typeof t=="bigint"&&tn<=t}a(Me,"isPosBig");function mr(t,e,n){return Me(t)&&Me(
e)&&Me(n)&&e<=t&&t<n}a(mr,"inRange");function gr(t,e,n,r){if(!mr(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(gr,"aInRange");function wr(t){if(t<tn)throw new Error(
"expected non-negative bigint, got "+t);return t===tn?0:t.toString(2).length}a(wr,"bitLen");var $o=a(t=>(ft(t,"n"),(Ro<<BigInt(t))-Ro),"bitMask");function Re(t,e={},n={},r="object"){je(t,r),je(e,"fields"),je(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,h;if(!u&&c==="function")h=t[i];else try{h=K(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&h===void 0)return;let l=typeof h;
if(l!==c||h===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a(Re,"validateOb\
ject");var ee=BigInt(0),V=BigInt(1),Je=BigInt(2),No=BigInt(3),xr=BigInt(4),Po=BigInt(5),Wi=BigInt(7),Ho=BigInt(
8),Zi=BigInt(9),Yi=BigInt(15),Uo=BigInt(16),Xi=BigInt("0x10000000000000000");function Q(t,e){if(e<=ee)
throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=ee?n:e+n}a(Q,"mod");function Qi(t,e,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof e);if(e<ee)throw new Error("invalid exponent, negat\
ives unsupported");if(e===ee)return V;if(e===V)return t;let r=t%n;if(r<ee&&(r+=n),e<Xi){let c=V;for(;e>
ee;)e&V&&(c=c*r%n),r=r*r%n,e>>=V;return c}let o=[];for(;e>ee;)o.push(Number(e&Yi)),e>>=xr;let s=new Array(
16);s[0]=V,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(Qi,"pow");function ve(t,e,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(e<ee)throw new Error("pow2: expecte\
d non-negative exponent, got "+e);let r=t;for(;e-- >ee;)r*=r,r%=n;return r}a(ve,"pow2");function _o(t,e){
if(t===ee)throw new Error("invert: expected non-zero number");if(e<=V)throw new Error("invert: expec\
ted modulus > 1, got "+e);let n=Q(t,e),r=e,o=ee,s=V;for(;n!==ee;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,
o=s,s=f}if(r!==V)throw new Error("invert: does not exist");return Q(o,e)}a(_o,"invert");function br(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(br,"as\
sertIsSquare");function vr(t,e){if((t&V)===ee)throw new Error(e+": expected odd modulus, got "+t)}a(
vr,"aoddModulus");function Co(t,e){let n=t,r=(n.ORDER+V)/xr,o=n.pow(e,r);return br(n,o,e),o}a(Co,"sq\
rt3mod4");function Ji(t,e){let n=t,r=(n.ORDER-Po)/Ho,o=n.mul(e,Je),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,Je),s),u=n.mul(i,n.sub(c,n.ONE));return br(n,u,e),u}a(Ji,"sqrt5mod8");function ea(t){let e=an(
t),n=jo(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+Wi)/Uo;return((c,u)=>{let f=c,h=f.pow(u,
i),l=f.mul(h,r),p=f.mul(h,o),y=f.mul(h,s),g=f.eql(f.sqr(l),u),m=f.eql(f.sqr(p),u);h=f.cmov(h,l,g),l=
f.cmov(y,p,m);let x=f.eql(f.sqr(l),u),R=f.cmov(h,l,x);return br(f,R,u),R})}a(ea,"sqrt9mod16");function jo(t){
if(t<No)throw new Error("sqrt is not defined for small field");vr(t,"tonelliShanks");let e=t-V,n=0;for(;e%
Je===ee;)e/=Je,n++;let r=Je,o=an(t);for(;Ot(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Co;let s=o.pow(r,e),i=(e+V)/Je;return a(function(u,f){
let h=u;if(h.is0(f))return f;if(Ot(h,f)!==1)throw new Error("Cannot find square root");let l=n,p=h.mul(
h.ONE,s),y=h.pow(f,e),g=h.pow(f,i);for(;!h.eql(y,h.ONE);){if(h.is0(y))throw new Error("Cannot find s\
quare root: probably non-prime P");let m=1,x=h.sqr(y);for(;!h.eql(x,h.ONE);)if(m++,x=h.sqr(x),m===l)
throw new Error("Cannot find square root");let R=V<<BigInt(l-m-1),w=h.pow(p,R);l=m,p=h.sqr(w),y=h.mul(
y,p),g=h.mul(g,w)}return g},"tonelliSlow")}a(jo,"tonelliShanks");function ta(t){return vr(t,"Fp.sqrt"),
t%xr===No?Co:t%Ho===Po?Ji:t%Uo===Zi?ea(t):jo(t)}a(ta,"FpSqrt");var Mo=a((t,e)=>(Q(t,e)&V)===V,"isNeg\
ativeLE"),na=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function ht(t){if(je(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);Et(t.BYTES,"BYTES"),Et(t.BITS,"BIT\
S");for(let e of na)Qe(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(ht,"validateField");function sn(t,e,n=!1){ht(t),nn(e,"nums"),ge(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(sn,"FpInvertBatch");function Ot(t,e){ht(t);let n=t;vr(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/Je,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Ot,"FpLegendre");function ra(t,e){if(e!==void 0&&ft(e),t<=ee)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=wr(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(ra,"nLengt\
h");var Io=new WeakMap,on=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ee;ONE=V;_lengths;_mod;constructor(e,n={}){
if(e<=V)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,Re(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=K(n,"B\
ITS"),s=K(n,"sqrt"),i=K(n,"isLE"),c=K(n,"allowedLengths"),u=K(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:h}=ra(e,r);if(h>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=h,Object.freeze(this)}create(e){return Q(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return ee<=e&&e<this.ORDER}is0(e){return e===ee}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&V)===V}neg(e){return Q(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return Q(e*e,this.ORDER)}add(e,n){return Q(e+n,this.ORDER)}sub(e,n){return Q(e-n,this.ORDER)}mul(e,n){
return Q(e*n,this.ORDER)}pow(e,n){return Qi(e,n,this.ORDER)}div(e,n){return Q(e*_o(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return _o(
e,this.ORDER)}sqrt(e){let n=Io.get(this);return n||Io.set(this,n=ta(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?So(e,this.BYTES):yr(e,this.BYTES)}fromBytes(e,n=!1){oe(e),ge(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?dt(e):rn(e);if(c&&(u=Q(u,i)),!n&&!this.isValid(u))throw new Error("inva\
lid field element: outside of range 0..ORDER");return u}invertBatch(e){return sn(this,e,!0)}cmov(e,n,r){
return ge(r,"condition"),r?n:e}};function an(t,e={}){return Object.freeze(on.prototype),new on(t,e)}
a(an,"Field");var Ar=BigInt(0),At=BigInt(1),oa=BigInt(4),Er=16,qo=128,sa=5,Do=2**31;function Rt(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);Qe(e.fromAffine,"\
Point.fromAffine"),Qe(e.fromBytes,"Point.fromBytes"),Qe(e.fromHex,"Point.fromHex"),je(e.BASE,"Point.\
BASE"),je(e.ZERO,"Point.ZERO"),ht(e.Fp),ht(e.Fn)}a(Rt,"validatePointCons");function Fo(t,e){Rt(t),zo(
e,t);let n=sn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(Fo,"normaliz\
eZ");function ia(t,e,n=1){if(ft(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(ia,"validateW");function aa(t,e){let n=t*(4*e+128);if(n>Do)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Do/2**20+" MiB")}a(aa,"val\
idateTableBytes");function ca(t,e){if(t!==void 0){Qe(t,"randomBytes");try{let n=t(e);if(!vt(n)||n.length!==
e)return}catch{return}return t}}a(ca,"probeRandomBytes");function zo(t,e){nn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(zo,"validateMSMPoints");function ua(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):Me(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(ua,"validateMSMScalars");
var Ko=new WeakMap;function Or(t){return Ko.get(t)||1}a(Or,"getWindowSize");function fa(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(fa,"oddMultiples");function da(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>Ar;){let i=0;t&At&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=At}return s}a(da,"wnafDigits");function ha(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=At),c.push(f)}if(t!==Ar)throw new Error(
"invalid wnaf");return c}a(ha,"signedWindowDigits");function la(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(la,"wnafWalk");
var cn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
Rt(e),this.randomBytes=ca(n,Er),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let h=0;h<s;h++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=ha(n,r,o),u=this.ZERO,f=this.BASE;for(let h=0;h<o;h++){let l=c[h],p=h*i,y=Math.
abs(l)-1,g=s[p];for(let x=1;x<i;x++)g=x===y?s[p+x]:g;let m=g.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?m:g)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!mr(n,At,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=Or(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+qo,s=this.randomBytes(Er);if(!vt(s)||s.length!==Er)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+rn(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=sa,s=1<<o,i=$o(o),c=new Array(s);c[0]=this.ZERO;for(let h=1;h<s;h++)c[h]=c[h-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let h=u-1;h>=0;h--){if(h!==u-1)for(let y=0;y<o;y++)f=f.double();let l=Number(
n>>BigInt(h*o)&i),p=c[0];for(let y=1;y<s;y++)p=y===l?c[y]:p;f=f.add(p)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===At?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!Me(n))throw new Error("invalid scalar");let o=Or(e);if(o===1||n>=this.Point.Fn.ORDER)return pa(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),ia(n,this.bits);let r=Math.ceil((this.bits+qo)/n)+1;aa(r*2**(n-1),this.Point.Fp.
BYTES),Ko.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return Or(e)!==1}};function pa(t,e,n,r=!1){
if(Rt(t),zo(e,t),ge(r,"allowOversized"),ua(n,t.Fn,r?t.Fn.ORDER**oa:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>fa(i,4)),s=n.map(i=>da(i,4));return la(
t.ZERO,o,s)}a(pa,"mulAddUnsafe");function Lo(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return ht(e),e}else return an(t,{isLE:n})}a(Lo,"createField");function Go(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
Re(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=K(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(Me(f)&&f!==Ar))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=Lo(s.p,K(n,"Fp"),r),c=Lo(s.n,K(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(Go,"createCurveFields");function Vo(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(Vo,"createKeygen");var un=BigInt(0),Tt=BigInt(1),fn=BigInt(2),ya=BigInt(4),Wo=BigInt(8);function ma(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(ma,"i\
sEdValidXY");function Zo(t,e={}){Re(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=Go("edwards",t,n,
K(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Ot(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Ot(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Re(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=K(n,"randomBytes")??pr,f=K(n,"uvRatio"),h=fn<<BigInt(o.BYTES*8)-Tt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=h>>Tt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}a(l,"isOdd");let p=f===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:un}}}:f;if(!ma(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let y=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function g(v,O,E=!1){let b=E?Tt:un;return gr("coordinate "+v,O,b,o.ORDER),O}a(g,"acoord");
function m(v){if(!(v instanceof x))throw new Error("EdwardsPoint expected")}a(m,"aedpoint");class x{static{
a(this,"Point")}static BASE=new x(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new x(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,b,_){this.X=g("x",O),this.Y=g("y",E),this.
Z=g("z",b,!0),this.T=g("t",_),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
x)throw new Error("extended point not allowed");let{x:E,y:b}=O||{};return g("x",E),g("y",b),new x(E,
b,o.ONE,o.mul(E,b))}static fromBytes(O,E=!1){let b=o.BYTES,{a:_,d:U}=i;O=qe(oe(O,b,"point")),ge(E,"z\
ip215");let q=qe(O),H=O[b-1];q[b-1]=H&-129;let I=dt(q),F=E?h:o.ORDER;gr("point.y",I,un,F);let L=o.sqr(
I),S=o.sub(L,o.ONE),T=o.sub(o.mulN(U,L),_),{isValid:A,value:k}=p(S,T);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let P=l(k),j=(H&128)!==0;if(!E&&o.is0(k)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==P&&(k=o.neg(k)),x.fromAffine({x:k,y:E?o.create(I):I})}static fromHex(O,E=!1){
return x.fromBytes(ko(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return ge(E,"isLazy"),w.setWindowSize(this,O),E||this.multiply(fn),this}assertValidity(){let O=this,
{a:E,d:b}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:_,Y:U,Z:q,T:H}=O,I=o.sqr(_),F=o.
sqr(U),L=o.sqr(q),S=o.sqr(L),T=o.mul(I,E),A=o.mul(o.add(T,F),L),k=o.add(S,o.mul(b,o.mul(I,F)));if(!o.
eql(A,k))throw new RangeError("bad point: equation left != right (1)");let P=o.mul(_,U),j=o.mul(q,H);
if(!o.eql(P,j))throw new RangeError("bad point: equation left != right (2)")}equals(O){m(O);let{X:E,
Y:b,Z:_}=this,{X:U,Y:q,Z:H}=O,I=o.mul(E,H),F=o.mul(U,_),L=o.mul(b,H),S=o.mul(q,_);return o.eql(I,F)&&
o.eql(L,S)}is0(){return this.equals(x.ZERO)}negate(){return new x(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:b}=this,_=o.sqr(O),U=o.sqr(E),q=o.mul(o.sqr(b),fn),H=y(_),I=o.addN(O,
E),F=o.sub(o.subN(o.sqr(I),_),U),L=o.addN(H,U),S=o.subN(L,q),T=o.subN(H,U),A=o.mul(F,S),k=o.mul(L,T),
P=o.mul(F,T),j=o.mul(S,L);return new x(A,k,j,P)}add(O){m(O);let{d:E}=i,{X:b,Y:_,Z:U,T:q}=this,{X:H,Y:I,
Z:F,T:L}=O,S=o.mul(b,H),T=o.mul(_,I),A=o.mul(o.mulN(q,E),L),k=o.mul(U,F),P=o.sub(o.subN(o.mulN(o.addN(
b,_),o.addN(H,I)),S),T),j=o.subN(k,A),J=o.addN(k,A),re=o.sub(T,y(S)),ie=o.mul(P,j),de=o.mul(J,re),he=o.
mul(P,re),_e=o.mul(j,J);return new x(ie,de,_e,he)}subtract(O){return m(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:b}=w.
mulSecret(this,O,c,R);return R([E,b])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===un?x.ZERO:this.is0()||O===Tt?this:w.mulUnsafe(
this,O,R)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return w.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,b=O;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:_,Y:U,Z:q}=E,H=E.is0();b==null&&(b=H?o.create(Wo):o.inv(
q));let I=o.mul(_,b),F=o.mul(U,b),L=o.mul(q,b);if(H)return{x:o.ZERO,y:o.ONE};if(!o.eql(L,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:F}}clearCofactor(){return c===Tt?this:c===fn?this.double():c===ya?this.
double().double():c===Wo?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:O,y:E}=this.
toAffine(),b=o.toBytes(E);return b[b.length-1]|=l(O)?128:0,b}toHex(){return To(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let R=a(v=>Fo(x,v),"normalize"),w=new cn(x,u);return w.
bits>=6&&x.BASE.precompute(6),Object.freeze(x.prototype),Object.freeze(x),x}a(Zo,"edwards");function Yo(t,e,n={}){if(Rt(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;Re(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=K(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,h=2*c.BYTES;if(f!==void 0&&(Et(f,"hash.outputLen"),f!==h))throw new Error(
`hash.outputLen must be ${h}, got ${f}`);let l=K(o,"randomBytes")??pr,p=K(o,"toMontgomery"),y=K(o,"t\
oMontgomerySecret"),g=K(o,"adjustScalarBytes"),m=g===void 0?A=>A:g,x=K(o,"domain"),R=x===void 0?(A,k,P)=>{
if(ge(P,"phflag"),k.length||P)throw new Error("Contexts/pre-hash are not supported");return A}:x;function w(A){
return u.create(dt(A))}a(w,"modN_LE");function v(A){let k=I.secretKey;oe(A,I.secretKey,"secretKey");
let P=oe(r(A),2*k,"hashedSecretKey"),j=m(P.slice(0,k)),J=P.slice(k,2*k),re=w(j);return{head:j,prefix:J,
scalar:re}}a(v,"getPrivateScalar");function O(A){let{head:k,prefix:P,scalar:j}=v(A),J=i.multiply(j),
re=J.toBytes();return{head:k,prefix:P,scalar:j,point:J,pointBytes:re}}a(O,"getExtendedPublicKey");function E(A){
return O(A).pointBytes}a(E,"getPublicKey");function b(A=Uint8Array.of(),...k){let P=lr(...k);return w(
r(R(P,oe(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function _(A,k,P={}){Re(P,{},{},"optio\
ns"),A=qe(oe(A,void 0,"message"));let j=K(P,"context");j!==void 0&&(j=qe(oe(j,void 0,"context"))),s&&
(A=s(A));let{prefix:J,scalar:re,pointBytes:ie}=O(k),de=b(j,J,A),he=i.multiply(de).toBytes(),_e=b(j,he,
ie,A),Ze=u.create(de+_e*re);if(!u.isValid(Ze))throw new Error("sign failed: invalid s");let le=lr(he,
u.toBytes(Ze));return oe(le,I.signature,"result")}a(_,"sign");let U={zip215:K(o,"zip215")};function q(A,k,P,j=U){
Re(j);let J=K(j,"context"),re=K(j,"zip215"),ie=re===void 0?!!U.zip215:re,de=I.signature;A=qe(oe(A,de,
"signature")),k=oe(k,void 0,"message"),P=qe(oe(P,I.publicKey,"publicKey")),ie!==void 0&&ge(ie,"zip21\
5"),R(Uint8Array.of(),J===void 0?Uint8Array.of():oe(J,void 0,"context"),!!s),s&&(k=s(k));let he=de/2,
_e=A.subarray(0,he),Ze=dt(A.subarray(he,de)),le,He,Ye;try{le=t.fromBytes(P,ie),He=t.fromBytes(_e,ie),
Ye=i.multiplyUnsafe(Ze)}catch{return!1}if(!ie&&le.isSmallOrder())return!1;let it=b(J,_e,P,k);return He.
add(le.multiplyUnsafe(it)).subtract(Ye).clearCofactor().is0()}a(q,"verify");let H=c.BYTES,I={secretKey:H,
publicKey:H,signature:2*H,seed:H};function F(A){return A=A===void 0?l(I.seed):A,oe(A,I.seed,"seed")}
a(F,"randomSecretKey");function L(A){return vt(A)&&A.length===I.secretKey}a(L,"isValidSecretKey");function S(A,k){
k!==void 0&&ge(k,"zip215");try{return!!t.fromBytes(A,k===void 0?U.zip215:k)}catch{return!1}}a(S,"isV\
alidPublicKey");let T={getExtendedPublicKey:O,randomSecretKey:F,isValidSecretKey:L,isValidPublicKey:S,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(y===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return y(A)}};return Object.freeze(I),Object.freeze(T),Object.freeze(
{keygen:Vo(F,E),getPublicKey:E,sign:_,verify:q,utils:T,Point:t,lengths:I})}a(Yo,"eddsa");var Rr=BigInt(1),Xo=BigInt(2);var ga=BigInt(5),wa=BigInt(8),Tr=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),xa={p:Tr,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:wa,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function ba(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Tr,c=t*t%
s*t%s,u=ve(c,Xo,s)*c%s,f=ve(u,Rr,s)*t%s,h=ve(f,ga,s)*f%s,l=ve(h,e,s)*h%s,p=ve(l,n,s)*l%s,y=ve(p,r,s)*
p%s,g=ve(y,o,s)*y%s,m=ve(g,o,s)*y%s,x=ve(m,e,s)*h%s;return{pow_p_5_8:ve(x,Xo,s)*t%s,b2:c}}a(ba,"ed25\
519_pow_2_252_3");function es(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(es,"adjustScalarBytes");var Qo=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function va(t,e){let n=Tr,
r=Q(e*e*e,n),o=Q(r*r*e,n),s=ba(t*o).pow_p_5_8,i=Q(t*r*s,n),c=Q(e*i*i,n),u=i,f=Q(i*Qo,n),h=c===t,l=c===
Q(-t,n),p=c===Q(-t*Qo,n);return h&&(i=u),(l||p)&&(i=f),Mo(i,n)&&(i=Q(-i,n)),{isValid:h||l,value:i}}a(
va,"uvRatio");var kr=Zo(xa,{uvRatio:va}),Jo=kr.Fp;function Ea(t){let{y:e}=t;return Jo.toBytes(Jo.div(
Rr+e,Rr-e))}a(Ea,"toMontgomery");function Oa(t){let e=kr.Fp.BYTES;return Ae(t,e),es(cr(t.subarray(0,
e))).slice(0,e)}a(Oa,"toMontgomerySecret");function Aa(t){return Yo(kr,cr,Object.assign({adjustScalarBytes:es,toMontgomery:Ea,toMontgomerySecret:Oa,
zip215:!0},t))}a(Aa,"ed");var kt=Aa({});var dn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Br=a(t=>dn?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function hn(t,e,n){if(dn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=dn.createPublicKey({key:o,
format:"jwk"});if(dn.verify(null,e,s,n))return!0}catch{}}return kt.verify(n,e,$(t,32),{zip215:!0})}a(
hn,"goodSignature");function we(t){let e=!1;try{e=!kt.Point.fromHex(t,!1).isSmallOrder()}catch{}d(e,
`${t} is no public key, or a weak one`)}a(we,"checkKey");var Z=a(t=>D("",t).slice(0,16),"keyID"),ln="\
0".repeat(16),se=1,et=2,ts=3,ns=7,pn=9,rs=10,Bt=11,yn=15;function os(t,e,n){return N(C("juno1"),z(t,
1),$(e),n)}a(os,"toBeSigned");function ye(t,e,n,r,o,s){let i=hn(t,os(e,n,r),o);d(i,`the signature of\
 ${s} is not one of key ${Z(t)}`)}a(ye,"checkSignature");function Ra(t){let e="this client reads pla\
in key files only";d(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),d(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);d(n,"this is no key fil\
e");let r=$(n[2]),o=M(kt.getPublicKey(r));return d(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:Z(o)}}a(Ra,"readKey");function mn(t,e,n,r){return kt.sign(os(e,n,r),t.secret)}
a(mn,"sign");var Te=["","term-start","command","batch","config","key","mode","noop"],Ee=4;function tt(t){let[e,n,
r]=[t.u64(),t.u64(gt),t.byte(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(tt,
"readHeader");function ke(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(gt)],[o,s]=[t.byte(1,2,3,4,5,6,7),t.sized(
524288)];return d(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}a(ke,"re\
adEntry");function X(t,e,n){let r=N(z(e,8),z(n.term,8),z(n.time,8),z(n.type,1));return D("juno1/entr\
y",t,r,n.payloadHash)}a(X,"chainHash");function gn(t){let e=t.at;t.byte(1);let n=t.u32(),r=a(w=>({node:w.
u32(),address:w.line(),key:w.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],i=t.list(100,w=>({
name:w.name(),key:w.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];d(t.uvarint(),"no checkpoints");
let f=[...o,...s,...i].map(w=>w.key),h=new Map(f.map(w=>[Z(w),w])),l=new Map(o.map(w=>[w.node,w.key])),
p=[...o,...s].map(w=>w.node);for(let w of[o,s]){let v=w.every((O,E)=>E===0||w[E-1].node<O.node);d(v,
"nodes that are not in order")}d(Qt(i.map(w=>w.name)),"administrators that are not in order"),d(!p.includes(
0)&&new Set(p).size===p.length,"a node twice, or node 0"),d(h.size===f.length&&!h.has(ln),"a key tha\
t is there twice"),d(c<=i.length,"more approvals wanted than there are administrators"),d(l.has(u),"\
a first leader who does not vote");let y=new Map(i.map(w=>[Z(w.key),w.key])),g=new Map(i.map(w=>[Z(w.
key),w.name])),m=Math.floor((o.length-1)/3),x=Math.ceil((o.length+m+1)/2),R=D("juno1/config",t.since(
e));return{epoch:n,voters:l,admins:y,names:g,keys:h,threshold:c,faulty:m,quorum:x,hash:R}}a(gn,"read\
Membership");function Oe(t){let e=t.byte(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):e;t.u64(gt);
let o=t.bytes(32),s=t.byte(0,1)===1,i=gn(t),c=a(v=>({name:v.name(),role:v.byte(1,2),key:v.hex(32)}),
"client"),u=t.list(1e4,c),f=r===2?t.byte(1,2):0,h=a((v,O)=>String.fromCharCode(...o.subarray(v,O)),"\
tag"),l=f===2&&h(0,11)==="juno1/rules"&&o[11]>=3,p=l?o[11]:0,y=l&&h(12,20)==="/protect";d(!y||i.threshold,
"client protection without administrators"),d(i.epoch===0,"a genesis of a later epoch"),d(new Set(u.
map(v=>v.name)).size===u.length,"a client twice");let g=new Set(u.map(v=>Z(v.key)));d(g.size===u.length&&
!g.has(ln),"a client's key that is there twice");for(let v of[...i.keys.values(),...u.map(O=>O.key)])
we(v);let m=D("juno1/genesis",t.since(n)),x=e===3?t.list(64,Ta):[];d(e!==3||x.length,"a recovered le\
dger without a recovery");let[R,w]=[m,0];for(let{ends:v,predecessor:O,term:E,next:b,at:_}of x)w+=v.length+
1,d(O===R,"a recovery of another ledger"),d(Number(E>>32n)+1===w&&b.epoch===w,"a recovery of another\
 epoch"),R=_.hash;return{ledger:R,open:s,membership:i,clients:u,upgraded:l,rules:p,protects:y,origin:m,
recoveries:x}}a(Oe,"readGenesis");function Ta(t){let e=a(w=>({before:w.hex(32),entry:ke(w),certificate:Sr(
w)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(gt),t.sized(524288)],i=t.byte(0,1)?Sr(t):void 0,
[c,u]=[lt(t,100),lt(t,100)],f=B(s,w=>{w.byte(2);let[v,O]=[w.hex(32),gn(w)];return{previous:v,next:O,
predecessor:w.hex(32),head:w.position()}}),{head:h,next:l}=f;d(h.index<2n**63n-1n,"a recovery after \
too many entries");for(let w of l.keys.values())we(w);let[p,y]=[h.index+1n,D("",s)],g={index:p,hash:X(
h.hash,p,{term:r,time:o,type:Ee,payloadHash:y})},m=a(w=>M(z(w,8)),"u64"),x=`${m(r)}${m(o)}04${y}`,R=`\
010201${m(r)}${m(p)}${g.hash}00${h.hash}${x}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,
halts:u,...f,at:g,end:R}}a(Ta,"readRecovery");function ka(t){let e=t.at;t.byte(1);let[n,r,o]=[t.u64(),
t.u32(),t.byte(0,1,2,3)],s=o&1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();d(r,"a v\
ote of node 0");let u=t.since(e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.
hex(8),signature:t.bytes(64)}}a(ka,"readVote");function Ne(t){let e=wn(t);return d(e.before&&e.first,
"a certificate that does not stand alone"),{...e,before:e.before,first:e.first}}a(Ne,"readCertificat\
e");function wn(t){let e=Sr(t);return d(!e.prepare,"no commit certificate"),e}a(wn,"readProof");function Sr(t){
let e=t.at;t.byte(1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,
ka)];if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),tt(
t)],f=[u,...t.list(65536,tt)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.
since(e)}}a(Sr,"readAny");function lt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));
return d(Qt(n.map(r=>r.id)),"approvals that are not in order"),n}a(lt,"readApprovals");function St(t){
t.byte(1);let[e,n]=[t.hex(32),gn(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:lt(t),approvals:lt(
t)}}a(St,"readChange");function $r(t){let e=t.byte(1,2,3),n=e===2,r=n?t.byte(3,4):0,[o,s]=[!n&&t.byte(
0,1)===1,t.uvarint()],[i,c]=e===3?[!1,o]:[o,void 0];t.text(1024);let u=t.since(0);return{upgrade:n,rules:r,
halted:i,protects:c,nonce:s,body:u,approvals:lt(t,100)}}a($r,"readModeChange");function fe(t){t.byte(
1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.uvarint()],[s,i]=[t.bytes(1)[0],t.text(65536)],
c=e===2?t.uvarint():0n,u=e===2?t.list(63,g=>g.hex(8)):[];d(e!==2||c||u.length,"a long form without a\
 reason"),d(Qt(u)&&!u.includes(n),"cosigners that are not in order"),d(r,"request 0");let f=t.since(
0),h=e===1?new Uint8Array:t.bytes(64),l=u.map(()=>t.bytes(64)),p=N(f,...l);return{kind:se,...{form:e,
key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:u},cosigned:f,cosignatures:l,body:p,signature:h}}
a(fe,"readCommand");function De(t){let e=t.byte(1,2)===2,[n,r,o]=[t.hex(8),t.uvarint(),t.uvarint(e?110000n:
4095n)];d(o&&r&&r+o<=ue,"a batch without commands or numbers");let[s,i]=[t.hex(32),t.since(0)];return{
kind:et,atomic:e,key:n,first:r,count:o,root:s,body:i,signature:t.bytes(64)}}a(De,"readBatchHead");function $t(t){
let e=t.byte(1,2),[n,r,o]=[t.byte(1,3,e===1?2:4),t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(
1,2),t.hex(32)],f=N(C("juno1/request"),t.since(s),z(0,1)),h=t.hex(8),l=N(C("juno1/key-approval"),z(n,
1),t.since(s)),p=t.since(0),y=t.bytes(64),g=e===2?lt(t,100):[];d(o,"request 0"),d(/[^0]/.test(u)===(n!==
3),"with or without a new key"),d(y.some(Boolean)===(n!==3),"with or without a proof of possession"),
d(h!==ln==(n!==1),"with or without a key that ends");let m=t.since(0);return{kind:rs,key:r,request:o,
...{action:n,client:i,role:c,fresh:u,ends:h,unsigned:p,possessed:y},...{version:e,requested:f,approved:l,
approvals:g},body:m,signature:t.bytes(64)}}a($t,"readKeyChange");function xn(t){let e=t.at,[n,r,o,s]=[
t.byte(1,2),t.byte(1,2),t.text(32),t.text(65536)];n===2&&(d(t.uvarint(),"a program that cost nothing"),
t.text(128),t.bytes(32));let i=D("juno1/result",t.since(e)),c=t.text(65536);return d((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).
test(o),`status ${r}, code ${o}`),{code:o,value:s,message:c,hash:i}}a(xn,"readResult");function _r(t){
t.byte(1);let[e,n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();d(e&&r&&s.index,"an answe\
r of nobody or to nothing");let i=t.since(0),c=xn(t),u={node:e,client:n,request:r,command:o,at:s,result:c},
f=N(i,$(c.hash));return{...u,body:f,key:t.hex(8),signature:t.bytes(64)}}a(_r,"readAnswer");var vn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",me=a(t=>Number(
t>>32n),"epochOf");function _t(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=me(r.term)+(r.type===Ee?1:
0);d(me(e.term)===o,"an entry of another epoch"),d(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(_t,"checkOrder");function En(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(X(r.at(-1)??n.before,c,i))}d(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),_t(n.headers);let o=n.first.type===Ee&&me(n.first.term)===
me(n.term);d(n.first.term===n.term||o,"a certificate of another term than its entry"),d(me(n.term)===
e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`node${i.node}`,
e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;d(f,`a vote of ${c} that does not co\
unt`),s.push(i.node);let h=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");d(h(i.prepared)||n.prepare&&
h(i.accepted),`a vote of ${c} for something else`),d(i.key===Z(u),`a vote under a key that is not th\
at of ${c}`),ye(u,ts,t,i.body,i.signature,c)}return d(s.length>=e.quorum,`${s.length} votes, ${e.quorum}\
 are a quorum`),s}a(En,"checkCertificate");function ss(t){return{members:t.membership,begin:{index:0n,
hash:t.origin},time:0n}}a(ss,"firstEpoch");function It(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,c={index:r.index,hash:X(o,r.index,r)};d(r.type===Ee&&ae(c,s.at),"an epoch that ends with\
 another entry");let u=r.index>e.begin.index&&r.time>=e.time;d(u,"an epoch that ends too early"),d(r.
index>1n||o===e.begin.hash,"a first entry that follows no genesis"),d(!s.prepare,"an epoch whose end\
 is not committed"),En(t,i,s);let f=B(r.payload,St);return Ir(t,i,f),{members:f.next,begin:c,time:r.
time}}a(It,"nextEpoch");function Ir(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;d(n.previous===
e.hash,"a change of other members"),d(r.epoch===e.epoch+1,"an epoch that is not the next one"),Le(t,
e,pn,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));d(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:u,signature:f}of s){let h=r.keys.get(u);d(h&&c.includes(u),
"a proof of possession of a key that is not new"),we(h),ye(h,yn,t,i,f,"a proof of possession")}}a(Ir,
"checkChange");function Le(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;d(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);d(u,`an approval by ${i}, wh\
o is no administrator`),ye(u,n,t,r,c,"an approval")}}a(Le,"checkApprovals");function On(t,e,n){let r=Fe(
e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};d(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=En(t,r.members,n),i=!o||n.first.type!==Ee||ae(n.at,o.begin);return d(i,"an epoch w\
ith two ends"),d(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
On,"checkFinal");function Fe(t,e,n){let r=me(e),[o,s]=[t[r],t[r+1]];d(o,`epoch ${r}, whose members a\
re not proven`),d(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||ae(n,s.begin);return d(i,`an entry of epoch ${r} after it ended`),o}a(Fe,"inForce");function An(t,e,n,r){
let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];d(i!==void 0,"a path \
that is too short"),o=e%2n===0n?D("",o,i):D("",i,o)}return d(s===r.length,"a path that is too long"),
o}a(An,"merkleRoot");function Be(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(Be,"timeText");var nt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function Nt(t,e){return t.recoveries.find(r=>me(e)<=me(r.term))?.predecessor??t.ledger}a(Nt,"idOf");
function rt(t,e=[]){let n=[ss(t)],r=a(s=>X(s.before,s.entry.index,s.entry)+M(s.certificate.bytes),"n\
ame"),o=[];for(let s of t.recoveries){for(let{before:i,entry:c,certificate:u}of s.ends){d(u.before&&
u.first,"a certificate that does not stand alone");let f={before:i,entry:c,certificate:{...u,before:u.
before,first:u.first}};n.push(It(s.predecessor,n.at(-1),f)),o.push(r(f))}n.push(Ba(n,s)),o.push(s.at.
hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(It(t.ledger,n.at(-1),s)):d(r(s)===o[i],"an e\
nd of an epoch that is not the genesis's")}),n}a(rt,"proveEpochs");function Ba(t,e){let[{members:n,begin:r,
time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(n.epoch)<<32n,o];if(s){let{before:y,first:g}=s;
d(y&&g,"a certificate that does not stand alone"),Fe(t,s.term,s.at),En(e.predecessor,n,{...s,before:y,
first:g}),i=g.type===Ee?{index:s.at.index-1n,hash:y}:s.at,[c,u]=[s.term,g.time>u?g.time:u]}d(ae(e.head,
i),"a recovery after another entry than the certified one"),d(e.term===c&&e.time>=u,"a recovery of a\
nother term, or before its head"),d(e.previous===n.hash,"a recovery of other members"),Le(e.predecessor,
n,pn,$("02"+e.at.hash),e.approvals);let f=N($("0101"),ne(ue),pe(C(`superseded by ledger ${e.at.hash}`)));
Le(e.predecessor,n,Bt,f,e.halts);let h=i.index;if(s?.prepare){let y=s.votes.map(m=>m.committed.index).
sort((m,x)=>m>x?-1:+(m<x)),g=y[n.faulty]>r.index?y[n.faulty]:r.index;g<h&&(h=g)}let l=[...n.names].filter(
([y])=>e.approvals.some(g=>g.id===y)),p={...e,committed:h,names:l.map(([,y])=>y)};return{members:e.next,
begin:e.at,time:e.time,recovery:p}}a(Ba,"recoveredEpoch");var is=a(t=>t.flatMap(e=>e.recovery??[]),"\
recoveriesOf");function Rn(t){let e=is(t).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor}\
 after entry ${r.head.index}/${r.head.hash}, by a recovery dated ${Be(r.time)} that these administra\
tors of epoch ${me(r.term)} approved: ${ut(r.names.join(", "))}`);return e.length?[...e,"not proven:\
 that a recovery lost no entries, or that no other ledger continues the same one"]:[]}a(Rn,"recovery\
Sentences");function Tn(t,e,n){let r=e&&B(e,Oe),o=[void 0,t.ledger,r?.ledger].includes(n);return d(o,
`it is of ledger ${t.ledger}`),r}a(Tn,"readSuccessor");function kn(t,e,n){if(!e)return Rn(t.epochs);
let r=rt(e);if(e.ledger!==t.ledger){let s=is(r).find(u=>u.predecessor===t.ledger);d(s,`it is of ledg\
er ${t.ledger}, which the successor does not continue`);let c=t.epochs.slice(0,me(s.term)+1).every((u,f)=>ae(
u.begin,r[f].begin));d(c,"two histories: an epoch with two ends"),Sa(t,s)}let o=[`proven: entry ${t.
index} is in the history of ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this \
is the successor you mean; compare its hash"),[...o,...Rn(r)]}a(kn,"lineage");function Sa(t,e){let n=t.
chain[Number(e.head.index-t.index)];n!==e.head.hash&&(d(t.index<e.head.index&&t.term<=e.term,`lost i\
n the recovery: the receipt proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} d\
oes not have it: that one continues after entry ${e.head.index}/${e.head.hash}`),d(t.index<=e.committed||
!n&&t.committedIn<=e.term,`the genesis does not show whether the entry is inherited: the entries aft\
er ${e.committed} were only prepared when ledger ${t.ledger} was recovered; verify the successor's d\
irectory or export with --known ${t.index}/${t.chain[0]}`))}a(Sa,"checkInherited");function $a(t,e){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(t.subarray(0,16)));
d(n,"this is no export");let r=Na(Ia(t.subarray(16)),n[1]!=="1",e),{ledger:o,tip:s}=r;r.settle(!0),d(
ae(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",...Rn(r.epochs),vn];return e||i.push("not proven: t\
hat this is the ledger you mean; compare its hash"),i}a($a,"verifyExport");var _a=1<<29;function Ia(t){
let e=[],n=0,r=new Oo(o=>{n+=o.length,d(n<=_a,"more than 512 MiB of contents, which juno verify can \
check"),e.push(o)});try{return r.push(t,!0),N(...e)}catch(o){throw o instanceof Y?o:new Y(`this expo\
rt is damaged: ${o}`)}}a(Ia,"unpack");var[Bn,Nr,Pr,Hr,as]=[1,4,5,6,7];function Na(t,e,n){let r=new Ce(
t),o=e?[Bn,as,Nr,Hr]:[Bn,Nr,Pr,Hr],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);d(u!==2&&u!==3,
"it begins with a state: only whole ledgers are checked here");let f=new Ce(r.bytes(r.u32()));r.bytes(
4);let h=o.indexOf(e&&u===Pr?Nr:u),l=h>i||h===i&&u!==Bn;if(d(f.data.length&&l,`a frame of type ${u} \
in the wrong place`),i=h,u===Bn){let p=B(f.data,Oe);d((n??p.ledger)===p.ledger,`it is of ledger ${p.
ledger}`),s=new Cr(p);continue}if(d(s,"an export without a genesis"),u===Hr){let[p,y,g]=[f.u64(),f.u64(),
f.hex(32)],m=!p&&y===s.tip.index&&f.at===f.data.length;return d(m&&g===D("",t.subarray(0,c)),"an exp\
ort that was changed"),d(r.at===t.length,"something behind the end"),s}if(u===as)s.end(B(f.data,Pa));else if(u===
Pr)s.record(f,e);else for(;f.at<f.data.length;)s.append(ke(f))}}a(Na,"readFrames");function Pa(t){let[
e,n]=[t.hex(32),ke(t)];return{before:e,entry:n,certificate:Ne(t)}}a(Pa,"readEnd");var Ur=2,cs=4096n,
Cr=class{constructor(e){this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=rt(e),
this.tip=this.proven={index:0n,hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.
upgraded=e.upgraded,this.rules=e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,
key:o}of e.clients)this.keys.set(Z(o),{client:n,role:r,key:o}),this.lines.set(n,[Z(o)])}genesis;static{
a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){let n=Number(e.certificate.
term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(It(this.ledger,this.epochs.at(-1),e));return}let{
index:o}=e.entry,s={index:o,hash:X(e.before,o,e.entry)};d(ae(r.begin,s),`epoch ${n} with two ends`)}record(e,n){
let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);if(d(!n||o<=this.tip.index,"a record \
before its entry"),r===32){let i=B(s,wn);d(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=B(s,l=>(l.byte(1),[l.sized(524288),Ne(l)])),
{first:u,before:f}=c,h=u.type===Ee&&u.payloadHash===D("",i);d(h&&c.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:c,entry:{index:o,payload:i,...u}})}}settle(e){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!e)return;this.waiting.
shift();let i=Number(n.at.index);d(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let c=n.before??this.hashes[i-1],u=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),h=n.first?n.headers:f;On(Nt(this.genesis,n.term),this.epochs,{...n,before:c,first:u,headers:h}),
n.at.index>this.proven.index&&(this.proven=n.at)}if(e){d(!this.batch?.head.atomic,"an atomic batch t\
hat is not complete");for(let{begin:n}of this.epochs){let r=this.hashes[Number(n.index)];d((r??n.hash)===
n.hash,"an epoch that ended with another entry")}}}append(e){d(e.index===this.tip.index+1n,`entry ${e.
index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&_t([n,e]);let r=this.genesis.recoveries.
find(i=>i.at.index===e.index);r?this.recover(e,r):this.judge(e);let{payload:o,...s}=e;this.headers.push(
s),this.tip={index:e.index,hash:X(this.tip.hash,e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){
d(!this.batch,"a batch that is not complete"),d(X(this.tip.hash,e.index,e)===n.at.hash,"another entr\
y than the recovery"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===ue&&(this.mode=
{halted:!1,nonce:0n})}judge(e){let n=Te[e.type];if(n==="command")return this.command(e);if(d(!this.batch,
"a batch that is not complete"),n==="batch"){let r=B(e.payload,De);d(!this.mode.halted,"a batch whil\
e the ledger is halted"),d(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=B(e.payload,St);Ir(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=B(e.payload,$r);if(r.protects!==void 0){d(this.upgraded,"client protection before rules ve\
rsion 3"),d(r.nonce>this.protection.nonce,"a change of protection that was there before"),Le(this.signing,
this.members,Bt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}d(r.nonce>this.
mode.nonce,"a halt or resume that was there before");let o=this.members;if(r.upgrade&&!o.threshold){
let s=new Map([...o.voters.values()].map(i=>[Z(i),i]));o={...o,admins:s,threshold:s.size}}Le(this.signing,
o,Bt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,r.rules)}else
d(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=B(e.payload,fe);
d(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);if(d(!n.expires||
n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),d(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);d(i,"a command that is not the next one \
of its batch"),d(!o.atomic||e.time===this.headers.at(-1)?.time,"an atomic batch of two times"),s.push(
D("\0",e.payload)),!(s.length<o.count)&&(d(Ha(s)===o.root,"a batch of other commands than were signe\
d"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return d(r&&n.index<=(r.until??n.index),`e\
ntry ${n.index} by key ${e}`),r}check(e,n){ye(e.key,n.kind,this.signing,n.body,n.signature,e.client)}use(e,n){
let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%cs),s=r.highest-n<cs&&r.used[o]!==n;d(n>
r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,n>r.highest&&(r.highest=n),this.requests.
set(e,r),this.signed++}changeKey(e){let n=B(e.payload,$t),r=this.signer(n.key,e);this.check(r,n),d(n.
version===1||this.upgraded,"a key change of version 2 before rules version 3");let o=this.lines.get(
n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;if(n.action===1)d(!s||n.version===
1&&!i,"a name that is taken");else{let h=n.version===2?o.includes(n.ends):o.at(-1)===n.ends;d(h&&(i||
n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(n,r,s),this.use(r.client,
n.request),i&&(s.until=e.index),n.action===3)return;let c=Z(n.fresh);we(n.fresh),d(!this.keys.has(c),
"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["00".repeat(32),n.requested];
ye(n.fresh,yn,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,role:n.role,key:n.fresh}),
n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){let o=n.client===e.client;
if(d(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.length)Le(this.signing,this.
members,e.kind,e.approved,e.approvals);else if(e.action===2)d(o&&n.role===e.role,"a key that somebod\
y else rotated");else if(!(o&&e.action===3)){d(n.role===Ur,"a key that a client changed for another");
let s=e.action===3?r?.role===Ur:r||e.role===Ur;d(!(this.protection.on&&s),"a key change that adminis\
trators must approve")}}};function Ha(t){for(;t.length>1;){let e=[];for(let n=0;n<t.length;n+=2){let[
r,o]=[t[n],t[n+1]];e.push(o===void 0?r:D("",r,o))}t=e}return t[0]}a(Ha,"rootOf");var ot="##CODE",Ua=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Pt=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag)([ \t\r\n"{]|$)/,
Ca=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function Mr(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(ot);if(Pt.test(e)&&(!n||us(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&us(e,!0))return 2;if(Ua.
test(e))return 0;let r=[...e.matchAll(Ca)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(Mr,"languageOf");var ja=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
Ma=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function fs(t){let e=Mr(t),[n,r]=[t.indexOf(ot),t.lastIndexOf(ot)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+ot.length));if(e===1&&!o&&qa(t.slice(0,n))||(e!==1||r>n)&&Da(t.slice(r+ot.length)))throw new TypeError(
`the text has two readings: ${ot} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(fs,"onlyLanguageOf");function qa(t){let e=ja.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=jr(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!jr(t,1/0).closed}a(qa,"opensC\
ode");function Da(t){let e=Ma.exec(t);return e!==null&&(!e[1]||jr(t,-1/0).closed)}a(Da,"isWhole");function jr(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(jr,"o\
penAtEnd");function us(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(ot,s))return!1}}return!r&&n===0}a(us,"marksAr\
eText");var La=/^[ \t\r\n]*(Post|Group|(Reverse|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3})( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
ds=a(t=>La.test(t)&&Mr(t)===3,"isIdempotent");var te=class extends Error{static{a(this,"Problem")}status=0;details={}},Se=class extends te{static{
a(this,"Unavailable")}},ze=class extends te{static{a(this,"NumberUsed")}status=409},$e=class extends te{static{
a(this,"NumberTooOld")}status=409},Ht=class extends te{static{a(this,"PendingReference")}status=409},
pt=class extends Error{constructor(n,r,o){let s=o?`repeat the call with the idempotency key ${JSON.stringify(
o)}`:"submit the same payload again";super(`the command may be in the ledger: ${s}`,{cause:r});this.
payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{a(this,"Unknown")}},$n=a(t=>new Promise(
e=>setTimeout(e,t)),"pause"),Ut=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase6\
4"),Ct=a(t=>Uint8Array.from(atob(t),e=>e.charCodeAt(0)),"fromBase64"),Fa=6e4,Sn=class{constructor(e,n){
this.url=e;this.token=n}url;token;static{a(this,"Gateway")}async open(e,n={},r){let o={"Content-Type":"\
application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["Idempotency-Key"]=r);
let s=await fetch(this.url+e,{headers:o,...n});if(s.ok)return s;throw Ka(s.status,await s.text())}send(e,n,r="\
POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(e,{...s,signal:AbortSignal.timeout(
Fa)},o)}async ask(e,n,r="POST",o){return(await this.send(e,n,r,o)).json()}async query(e,n){return(await this.
ask("/v1/query",qr(e,n))).rows}};function qr(t,e){let n=e.map(o=>typeof o=="bigint"?za(o):o),r={...typeof t==
"string"?{sql:t}:t,args:n};return delete r.limited,r}a(qr,"questionBody");var za=a(t=>({type:BigInt.
asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");function Ka(t,e){let n=[408,429].
includes(t)||t>=500?Se:te,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}return r}
a(Ka,"problemOf");function Ga(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(Ga,"debit");function Va(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(Va,"credit");function hs(t){let e=t.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...t,tags:t.tags??{},postings:e}}a(hs,"postedEntry");var Wa=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var ls=a((t,e)=>e?ls(e,t%e):t,"gcd");function Ke(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&Wa.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",ls(i,c)];[i,c]=[i/f,c/f];for(let h=0,l=1n;1n<<BigInt(h)<=c;h++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(h+1,"0");return u+(h?`${p.slice(0,-h)}.${p.slice(-h)}`:p)}return`${u}${i}%${c}`}a(Ke,
"amountText");var Za=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Dr={day:86400,hour:3600,minute:60,second:1};function Ya(t){let[,e,n,r="",o="+00",s="00"]=Za.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(Ya,"parseTime");function _n(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?Ya(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(_n,"untilText");function ps(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Dr[e[2]];if(n===0||n>36500*Dr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Dr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(ps,"durationText");var Nn="[A-Z][A-Z0-9]{0,31}",Pn="asset|liability|equity|income|expense",Hn="open|blocked|frozen|clos\
ed",Xa={'"':'\\"',"\\":"\\\\","\n":"\\n"};function be(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>Xa[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(be,"quote");function gs(t,e){let n=`Group key ${be(e)}`;return Pt.test(t)?t.startsWith("Grou\
p")?n+t.slice(5):`${n} { ${t} }`:`${n} { Do ${be(t)} }`}a(gs,"withKey");function Un(t,e){for(let n of Object.
keys(t))if(n!=="idempotencyKey"&&!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(Un,
"checkOptions");var ys=256;function In(t,e){let n=be(t);if(t==="")throw new RangeError(`${e} is empt\
y`);if(C(t).length>ys)throw new RangeError(`${e} has more than ${ys} bytes`);if(/\p{Cc}/u.test(t))throw new RangeError(
`${e} has a control character`);return n}a(In,"quoteName");function xe(t,e,n){if(typeof t=="string"&&
new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(0,80)}" is not ${n}`)}
a(xe,"bareWord");function Lr(t){t!==void 0&&xe(t,"[!-~]{1,200}","an idempotency key: 1 to 200 visibl\
e ASCII characters")}a(Lr,"checkIdempotencyKey");function jt(t){if(xe(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d",
"a date such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`ther\
e is no day ${t}`)}a(jt,"dateText");function ms(t){if(Object.prototype.toString.call(t)!=="[object O\
bject]")throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>M(
C(e))<M(C(n))?-1:1)}a(ms,"sorted");var Ge=class{static{a(this,"Clauses")}words;body={};needs;constructor(e,n,r){
this.words=[e],Un(n,r)}write(e,n){return{text:this.words.join(" "),method:e,path:n,body:this.body,needs:this.
needs}}name(e,n,r){this.words.push(`${e} ${In(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&
(this.words.push(e,xe(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Ke(e);return this.words.push(
r,xe(n,Nn,"a currency such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(
e,n,r);let o={};for(let[s,i]of ms(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){
for(let[n,r]of ms(e))this.words.push("tag",In(n,"the key of a tag"),be(r)),this.body.tags={...e}}header({
id:e,reference:n,date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("re\
f","reference",n),r!==void 0&&this.words.push("date",this.body.date=jt(r)),o!==void 0&&o!==""&&this.
words.push("memo",be(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("\
an entry has no postings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&
this.words.push(`${this.words.pop()},`),this.words.push(xe(r,"debit|credit","debit or credit")),this.
words.push(In(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(
`${c}: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",_n(e)),n!==void 0&&this.
words.push("for",this.body.for=ps(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),this.header(e)}part({amount:e,currency:n,postings:r}){if(e===void 0&&n===void 0)return r!==
void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||r!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let o=this.money(e,n);if(o[0]===
"-")throw new RangeError(`${o}: the amount has no sign`);return Object.assign(this.body,{amount:o,currency:n}),
!0}currencies(e){if(e===void 0)return;if(this.needs="the setting currencies",e==="any")return this.choice(
"currencies",e,"any");if(!Array.isArray(e)||!e.length||new Set(e).size<e.length)throw new RangeError(
'currencies: want "any", or a list of one or more different currencies');let n=e.map(r=>xe(r,Nn,"a c\
urrency such as USD")).sort();this.words.push("currencies",n.join(", ")),this.body.currencies=n}settings({
kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.choice("kind",e,Pn),this.limit("floor",n,"none|0"),
this.limit("ceiling",r,"none"),this.currencies(o),this.tags(s)}},Cn=["id","reference","date","memo",
"tags"],ws=["kind","floor","ceiling","currencies","tags"],Fr=["of","reference","memo"],zr=["amount",
"currency","postings"],xs=["until","duration"];function jn(t,e){let n=new Ge("Post",e,Cn);return n.header(
e),n.postings(t),n.write("POST","/v1/journal")}a(jn,"post");function bs(t,e){let n=new Ge("Reverse",
e,Cn);return n.name("","reverses",t),n.header(e),n.write("POST","/v1/journal/reversals")}a(bs,"rever\
se");function Mt(t,e,n,r){if(typeof n!="object")throw new TypeError(`want an object of options, not ${n}`);
let o=new Ge(t,n,r);return o.name("","entry",e),o.needs=t,o}a(Mt,"about");function vs(t,e){let n=Mt(
"Reverse",t,e,[...Cn,...zr]);if(n.needs="reversing a part of an entry",n.header(e),!n.part(e))throw new RangeError(
"a refund has an amount or postings; reverse takes back all");return n.write("POST","/v1/journal/ref\
unds")}a(vs,"refund");function Es(t,e,n,r){let o=Mt("Tag",t,r,Fr);return o.name("","key",e),o.word(be(
o.body.value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(Es,"tag");function Os(t,e){if(e?.
reference===void 0)throw new RangeError("a pending entry needs a reference");let n=["reference","mem\
o","tags",...xs,"holder","scheduled"],r=new Ge("Post",e,n);if(r.needs="a pending entry",r.header(e),
r.word("pending"),!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs until \
or duration");return e.holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture","sc\
heduled",e.scheduled),r.postings(t),r.write("POST","/v1/pending")}a(Os,"postPending");function As(t,e){
let n=Mt("Capture",t,e,[...Cn,...zr,"of","keep"]);if(n.amendment(e),!n.part(e)&&e.keep)throw new RangeError(
"keep needs an amount or postings: without them nothing is left");return n.flag("keep","keep",e.keep),
n.write("POST","/v1/pending/captures")}a(As,"capture");function Rs(t,e){let n=Mt("Adjust",t,e,[...Fr,
...zr,...xs]);n.amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError("adjust need\
s an amount, postings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(Rs,"adjust");
function Ts(t,e){let n=Mt("Void",t,e,Fr);return n.amendment(e),n.write("POST","/v1/pending/voids")}a(
Ts,"voidEntry");function ks(t,e){let n=new Ge("Open",e,[...ws,"owner"]);return n.name("","name",t),e.
owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.write("POST","/v1/accounts")}a(ks,"o\
penAccount");function Bs(t,e){let n=`SetAccount ${In(t,"name")}`,r=new Ge(n,e,[...ws,"status"]);if(r.
choice("status",e.status,Hn),e.status==="blocked"&&(r.needs="the status blocked"),r.settings(e),!Object.
keys(r.body).length)throw new RangeError("no setting to change");let o=r.write("PATCH",`/v1/accounts\
/${encodeURIComponent(t)}`);return t!=="."&&t!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{
text:o.text}}}a(Bs,"setAccount");var Ss=11e4,Ja=15<<20,ec=65e3;function tc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return jn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(tc,"entryWrite");function $s(t){let e=[],n=0;for(let[r,o]of t.entries()){let s=tc(o,r);if(n+=C(
s.text).length,r===Ss||n>Ja)throw new RangeError(`a batch holds at most ${Ss} entries, 15 MiB of tex\
t`);e.push(s)}if(!e.length)throw new RangeError("a batch has no entries");return e}a($s,"entryWrites");
var _s=a(t=>t.map(e=>e.text).join("; "),"statements"),Is=a(t=>C(_s(t)).length<=ec,"fitsGroup");function Ns(t){
let e={entries:t.map(n=>n.body)};return{text:`Group { ${_s(t)} }`,method:"POST",path:"/v1/batches",body:e}}
a(Ns,"batchWrite");function Ps(t,e){let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.
exec(r)??[];if(n!=="refused"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entrie\
s[${i}]: ${r.slice(o.length)}`}}a(Ps,"nameRefusedEntry");var Hs=4,nc=100,rc=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function oc(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?ur(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(oc,"decode");function sc(t){d(t.length<=nc,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);d(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return d(c>=0n&&c<=ue,`${t} is not an integer from\
 0 to 2^64-1`),c}a(sc,"exactInteger");function qt(t,e=!1){let n=oc(t);JSON.parse(n);let r=n.matchAll(
rc),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return d(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return sc(i);if(d(
c<Hs,`nested more than ${Hs} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);d(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(qt,"parseJSON");function ce(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(ce)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${ce(n)}:${ce(t[n])}`)}}`}
a(ce,"canonical");var Us="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Cs=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Kr(t){let e="";try{e=atob(t??"")}catch{}return d(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Kr,"unbase64");function Mn({checkpoint:t,path:e}){d(C(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),d(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
d(e.length<=64,"a path that is too long"),e.forEach(f=>$(f,32));let n=t.lastIndexOf(`

`);d(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);d(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),d(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),d(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Kr(r[2])];d(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[h,l,...p]=f.split(" ");d(h==="\u2014"&&l&&!Cs.test(l),"a signature of nob\
ody");let y=Kr(p.join(" "));return d(y.length>=5,"a signature that is none"),{name:l,data:y}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:e}}a(Mn,"readSeen");function qn(t){
let[e,n,...r]=t.split("+"),o=Kr(r.join("+"));d(e&&!Cs.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return we(s),d(D(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(qn,"readWitness");function Dn(t,e,n,r,o){
if(t){d(t.origin==="juno/"+e,"a checkpoint of another ledger"),d(n.index<=t.size,"an entry that witn\
esses have not seen");let c=An(D("\0",n.hash),n.index-1n,t.size,t.path);d(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return d(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];d(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(g=>g.name===
c&&g.id===M(u.subarray(0,4)));if(!f||s.has(f.key))continue;let h=BigInt("0x"+M(u.subarray(4,12)).padStart(
1,"0")),l=C(`cosignature/v1
time ${h}
${t.text}`),p=u.length===76&&h<=253402300799n;d(p&&hn(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let y=new Date(Number(h)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${y} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return d(i,"two witne\
sses with the same key"),d(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),d(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Dn,"checkSeen");var Gr=["any","integer","text","amount","real","bytes","boolean","index","time"],ic=Gr.slice(1,6),ac={
any:"text",index:"integer",time:"text"};function Ln(t){return d(Gr.includes(t),"an unknown type"),Uint8Array.
of(Gr.indexOf(t))}a(Ln,"typeByte");function Dt(t){return d(typeof t=="string","a text that is not a \
string"),pe(C(t))}a(Dt,"textBytes");function cc(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(cc,"realText");function uc(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set($(t.slice(4),8)),d(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),d(t!=="NaN"&&cc(Number(t))===t,"a value th\
at is not of type real")),e}a(uc,"realBytes");function fc(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return d(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return d(n,`a value that is not of type ${t}`),BigInt(e)}a(fc,"integerOf");function js(t){return d(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(js,"truth");function Vr(t,e){
d(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Ln(t);return t===
"text"||t==="amount"?N(n,Dt(e)):t==="bytes"?N(n,pe($(e))):t==="real"?N(n,uc(e)):t==="boolean"?N(n,z(
js(e),1)):N(n,z(BigInt.asUintN(64,fc(t,e)),8))}a(Vr,"valueBytes");var Wr=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function Ms(t){if(Wr(t)==='["type","value"]')return Vr(t.type,t.value);d(
Wr(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=$(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return d(M(C(n))!==t.hex,"UTF-8 in hexadecimal digits"),N(Ln(t.type),
pe(e))}a(Ms,"typedBytes");function qs({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);d(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Wr(e)==='["type"\
]';return N(Dt(t??""),r?Uint8Array.of(0):Ms(e))}a(qs,"argumentBytes");function Ds(t,e){let n=ac[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Vr("integer",String(
js(e))):Vr(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return d(ic.includes(e.type)&&!o,"a cell with a type that it cannot have"),Ms(e)}a(Ds,"cellBy\
tes");var Fn="juno query receipt 1",dc=18,hc=1e6,Ls=["dialect","timezone","quotients","parameters","user",
"database","scope"],Zr=/^[ \t\r\n]*set/i,lc="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Yr(t){try{let e=typeof t=="string"?C(t):t;return e.length>32<<20?!1:qt(e,!0).format.
startsWith(Fn.slice(0,-1))}catch{return!1}}a(Yr,"isQueryReceipt");function pc(t){let e=t.at;t.byte(1);
let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return d(n.node,"a reading of no n\
ode"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(pc,"readReading");
function yc({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>Ls.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);d(s&&Object.entries(e).every(o),"a bad setting"),d(typeof t=="string"&&!Zr.
test(t),"a statement with settings in its text"),d(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=Ls.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=mt.create().update(C("juno1/typed-query"));return c.update(Dt(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(ne(0)).update(z(r,8)).update(ne(n.length)),n.forEach(u=>c.update(qs(u))),M(c.digest())}
a(yc,"questionHash");function mc({columns:t,rows:e}){d(t.length&&e.length*t.length<=hc,"no columns, \
or too many cells");let n=mt.create().update(C("juno1/rows")).update(ne(t.length));return t.forEach(
({name:r,type:o})=>n.update(Dt(r)).update(Ln(o))),e.forEach(r=>{d(Array.isArray(r)&&r.length===t.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Ds(t[s].type,o)))}),M(
n.update(Uint8Array.of(0)).update(z(e.length,8)).digest())}a(mc,"rowsHash");function gc(t){d(t.format===
Fn,`this program knows the format "${Fn}"`),d(t.epochs.length<=4096&&t.readings.length<=100,"too man\
y epochs or readings");let{index:e,previous_hash:n}=t.position;d(typeof e=="bigint","an index that i\
s no number");let r=B($(t.position.header),tt);return{words:t,genesis:B($(t.genesis),Oe),ends:t.epochs.
map(o=>({before:M($(o.previous_hash,32)),entry:B($(o.entry),ke),certificate:B($(o.certificate),Ne)})),
header:r,asked:yc(t.query),at:{index:e,hash:X(M($(n,32)),e,r)},answer:mc(t),readings:t.readings.map(
o=>B($(o.bytes),pc)),seen:t.witnessed===void 0?void 0:Mn(t.witnessed)}}a(gc,"readParts");function wc(t){
let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.position,[u,f]=[nt(
t.header.term),Be(t.header.time)];return{format:Fn,cluster:t.genesis.ledger,query:{sql:n,settings:r,
args:o,at:s},columns:e.columns.map(({name:h,type:l})=>({name:h,type:l})),rows:e.rows,position:{...t.
at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((h,l)=>({node:`node${h.node}`,bytes:e.
readings[l].bytes})),epochs:e.epochs.map(({previous_hash:h,entry:l,certificate:p},y)=>({index:t.ends[y].
entry.index,previous_hash:h,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(wc,"inWords");function xc(t){d(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=qt(t,!0),n=gc(e);return d(ce(e)===ce(wc(n)),"words that are no\
t those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no query receipt: ${e}`)}}a(
xc,"readQueryReceipt");function bc(t,e){let n=[];for(let o of t.readings){let[s,i]=[`node${o.node}`,
e.voters.get(o.node)];d(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),d(me(o.term)===
e.epoch,`${s} signed in another epoch`),d(o.key===Z(i),`a signature under a key that is not that of ${s}`),
ye(i,dc,t.genesis.ledger,o.body,o.signature,s),d(o.asked===t.asked,`${s} signed another statement, s\
etting, argument or index`),d(ae(o.at,t.at),`${s} signed another position`),d(o.answer===t.answer,`${s}\
 signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+1} voter signatures`;
return d(n.length>e.faulty,`the result has ${r} that it needs`),n}a(bc,"checkReadings");function Lt(t,e,n=[],r=n.
length,o){let s=xc(typeof t=="string"?C(t):t),{query:i,columns:c,rows:u,position:f}=s.words,[h,{index:l,
hash:p}]=[s.genesis.ledger,s.at],y=Tn(s.genesis,o,e),g=rt(s.genesis,s.ends);d(l>=i.at,"a position be\
fore the entry that was asked for");let m=l>1n||f.previous_hash===s.genesis.origin;d(m,"a first entr\
y that follows no genesis"),d(s.header.time>=Fe(g,s.header.term,s.at).time,"an entry older than its \
epoch");let[x,R]=[g.at(-1).members,Be(s.header.time)],w=bc(s,x),v=Dn(s.seen,h,s.at,n.map(qn),r),O={ledger:h,
epochs:g,index:l,term:s.header.term,chain:[p],committedIn:ue},E=[`proven: that is the result at entr\
y ${l} of ${R} in ledger ${h}`,`because ${w.length} of the ${x.voters.size} voters of epoch ${x.epoch}\
 signed that, and it takes ${x.faulty+1}: ${w.join(", ")}`,`proven: the chain hash of entry ${l} is ${p}`,
...v.map(b=>`${b}; witnesses check the entry, and not the rows`),...kn(O,y,e),`assumed: at most ${x.
faulty} of those ${x.voters.size} voters lie`,lc,"not proven: that later entries have not changed th\
e result"];return e||E.push("not proven: that this is the ledger you mean; compare its hash"),{ledger:h,
...i,index:l,hash:p,time:R,columns:c,rows:u,proven:E}}a(Lt,"verifyQuery");function Fs(t){let e=a(r=>ut(
ce(r)),"json"),n={dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,
`with settings ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.
rows.length} ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(Fs,"\
querySentences");var Ve=class extends Y{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function vc(t){let{status:e,code:n,value:r,message:o}=t,s=N(z(["ok","refused"].indexOf(e)+1,1),zn(
n),zn(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(d(c>0n&&c<=ue,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=N(s,ne(c),zn(t.at??""),$(t.effects,
32))),s=N(z(c?2:1,1),s,zn(o)),{...B(s,xn),status:e,words:i}}a(vc,"readClaimed");function zn(t){return d(
typeof t=="string","a field of the result that is not a string"),pe(C(t))}a(zn,"text");function Ec(t,e){
switch(Te[t]){case"command":return B(e,fe);case"batch":return B(e,De);case"key":return B(e,$t)}}a(Ec,
"readSigned");function Oc(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=B($(t.entry.bytes),ke),
i=a(c=>({before:Ft(c.previous_hash),entry:B($(c.entry),ke),certificate:B($(c.certificate),Ne)}),"rea\
dEnd");return d(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:Ft(
t.entry.previous_hash),signed:Ec(s.type,s.payload),signer:t.signer===void 0?void 0:Ft(t.signer),cosigners:(t.
cosigners??[]).map(Ft),head:e&&B($(e.head),De),path:(e?.path??[]).map(Ft),result:t.result&&vc(t.result),
answers:n.map(c=>B($(c.bytes),_r)),links:r.map(c=>B($(c),tt)),certificate:B($(o.bytes),Ne),ends:t.epochs.
map(i),genesis:B($(t.genesis),Oe),seen:t.witnessed===void 0?void 0:Mn(t.witnessed)}}a(Oc,"readParts");
function Ft(t){return $(t,32),t}a(Ft,"hex32");var zs=a(t=>t.length?t:void 0,"unlessEmpty");function Ac(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===se){let{key:h,request:l,expires:p,language:y,
text:g}=o;i={key:h,request:l,expires:p,language:y,text:g},i={...i,gas:o.gas||void 0,cosigners:zs(o.cosigners)}}
let c=s&&o?.kind===se?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(h=>`node${h.node}`);return{format:t.seen?"juno receipt 2":"juno receipt 1",cluster:t.
genesis.ledger,entry:{index:n.index,hash:X(t.before,n.index,n),term:nt(n.term),time:Be(n.time),type:Te[n.
type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.signer,cosigners:zs(
t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((h,l)=>({node:`node${h.node}`,bytes:e.
answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:nt(r.term),nodes:f,bytes:e.certificate.
bytes},epochs:t.ends.map(({entry:h},l)=>{let{previous_hash:p,entry:y,certificate:g}=e.epochs[l];return{
index:h.index,previous_hash:p,entry:y,certificate:g}}),genesis:e.genesis,witnessed:t.seen&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(Ac,"inWords");function Xr(t){d(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=qt(t),n=Oc(e);return d(ce(e)===ce(Ac(n,e)),"words that are not\
 those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no receipt: ${e}`)}}a(Xr,"rea\
dReceipt");function We(t,e,n=[],r=n.length,o){if(Yr(t))return Fs(Lt(t,e,n,r,o));let s=Xr(typeof t=="\
string"?C(t):t),{entry:i,certificate:c,links:u}=s,f=s.genesis.ledger,h=Tn(s.genesis,o,e),l=rt(s.genesis,
s.ends),{members:p,voted:y}=On(Nt(s.genesis,c.term),l,c);d(i.index>1n||s.before===s.genesis.origin,"\
a first entry that follows no genesis");let g={index:i.index,hash:X(s.before,i.index,i)};Fe(l,i.term,
g);let m=[g.hash];if(ae(g,c.at))d(!u.length,"links that lead nowhere");else{let b=g;for(let U of u){
let q=b.index+1n;b={index:q,hash:X(b.hash,q,U)},Fe(l,U.term,b),m.push(b.hash)}let _=b.index+1n===c.at.
index&&b.hash===c.before;d(_,"a chain that does not lead to the certificate"),_t([i,...u,c.first]),m.
push(c.at.hash)}let x=`entry ${i.index} (${Te[i.type]}) of ${Be(i.time)}`,R=Rc(s),{result:w,problem:v}=Tc(
s,g,l.at(-1).members),O={ledger:f,epochs:l,index:i.index,term:i.term,chain:m,committedIn:c.term},E=[
`proven: ${x} is in ledger ${f}`,`proven: its chain hash is ${g.hash}, and with it everything before\
 it`,y.length?`because ${y.length} of the ${p.voters.size} voters of epoch ${p.epoch} signed that en\
try ${c.at.index} is final: ${y.map(b=>`node${b}`).join(", ")}`:`because the chain leads to the reco\
very at index ${c.at.index}, which the ledger's id covers; no voter attests that entry`,...R,...w,...Dn(
s.seen,f,g,n.map(qn),r),...kn(O,h,e),`assumed: at most ${p.faulty} of those ${p.voters.size} voters \
lie`,n.length?Us:vn];if(e||E.push("not proven: that this is the ledger you mean; compare its hash"),
v)throw new Ve(v,E);return E}a(We,"verify");function Ks(t,e){let n=t.genesis.clients.find(r=>r.key===
e)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested on\
ly: whose key that is; the genesis does not know it, the voters accepted it"}a(Ks,"owner");function Rc(t){
let{signed:e,signer:n,head:r}=t,o=Nt(t.genesis,t.entry.term);if(!e)return d(!n&&!t.cosigners.length&&
!r,"a signer, of an entry that has none"),[];let s=e;if(e.kind===se&&e.form===1){d(r&&r.key===e.key,
"a command of a batch, without the head of its batch");let f=e.request-r.first;d(f>=0n&&f<r.count,"a\
 command that is not in its batch");let h=An(D("\0",t.entry.payload),f,r.count,t.path);d(h===r.root,
"a command that is not in its batch"),s=r}else d(!r,"a batch, of an entry that is in none");d(n&&Z(n)===
s.key,"the key of somebody who did not sign"),we(n),ye(n,s.kind,o,s.body,s.signature,"the client");let i=e.
kind===se?`request ${e.request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,
Ks(t,n)],u=[...t.cosigners];return e.kind===se&&e.cosigners.forEach((f,h)=>{let l=u[0];if(!l||Z(l)!==
f){c.push(`not proven: that key ${f} signed it, which it names`);return}we(l),ye(l,se,o,e.cosigned,e.
cosignatures[h],"a cosigner"),c.push(`proven: key ${f} signed it too`,Ks(t,l)),u.shift()}),d(!u.length,
"a key of no cosigner"),c}a(Rc,"checkSigner");function Tc(t,e,n){let{signed:r,result:o,answers:s}=t;
if(!o)return d(!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===
se?"; the receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","te\
rm-start"].includes(Te[t.entry.type]??"")&&o.words.gas;d(i||r&&r.kind!==et,"a result of an entry tha\
t has none");let c=r&&r.kind!==et?r.request:t.entry.index,u=t.genesis.clients.find(m=>m.key===t.signer)?.
name??s[0]?.client,f=new Set;for(let m of s){let[x,R]=[`node${m.node}`,n.voters.get(m.node)],w=m.client===
u&&m.request===c&&ae(m.at,e);d(w&&m.command===t.entry.payloadHash,"an answer about something else"),
d(m.result.hash===o.hash,"an answer with another result"),d(R&&!f.has(m.node),`an answer of ${x}, wh\
o is no voter or answered twice`),d(m.key===Z(R),`an answer under a key that is not that of ${x}`),ye(
R,ns,t.genesis.ledger,m.body,m.signature,x),f.add(m.node)}let h=s.some(m=>m.result.message===o.message);
if(d(h||!s.length,"a message that is not that of any answer"),f.size<=n.faulty){let m=`it has ${f.size}\
 of the ${n.faulty+1} voter signatures that it needs`;return{result:[],problem:`the result is not pr\
oven: ${m}; the entry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].
filter(Boolean).join(" "),y=`${f.size}, it takes ${n.faulty+1}`,g=`voters of epoch ${n.epoch} who si\
gned that`;return{result:[`proven: its result is ${p}; ${g}: ${y}`]}}a(Tc,"checkResult");var Qr=2n**52n,zt=a(()=>BigInt("0x"+M(Br(8))),"random64"),Kn=a(()=>Qr+zt()%Qr,"newCallTag"),Jr=a(()=>M(
Br(16)),"newIdempotencyKey");function Kt(t){try{let{expires:e,request:n}=B(t,fe);return e/Qr===1n?n:
void 0}catch(e){if(e instanceof Y)return;throw e}}a(Kt,"taggedRequest");async function Gn(t,e,n){let r="\
SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[o]=await t.query(r,[e,n]);if(!o)
throw new Se(`the gateway does not show request ${n} of ${e} yet`);return Number(o[0])}a(Gn,"findReq\
uest");async function kc(t,e,n,r){async function o(s){return(await t.ask(`/v1/entries/${s}`)).payload_hash===
D("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await Gn(t,e.client,n))}a(kc,"isOwn");
var Bc=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).includes("too old"),"isToo\
Old");async function Gs(t,e,n){let[r,o]=[Ut(e),Kt(e)],s=await t.ask("/v1/commands",{command:r}).catch(
i=>{if(!o||!(i instanceof te)||i.status!==409)throw i;if(!Bc(i))return;let c=new $e(`409: the gatewa\
y says that request ${o} is too old, which cannot be verified: check that the command is not in the \
log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await kc(t,s,o,e)))return{
...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be confirmed: ${i}`;throw new Se(
c,{cause:i})}throw new ze(`409: request ${o} is that of another command`)}a(Gs,"submitOnce");async function eo(t,e,n){
let r;for(let o=0;o<e;o++){r&&await $n(50*2**o);try{return await t()}catch(s){let i=s instanceof te&&
!(s instanceof Se);if(s instanceof ze||s instanceof $e||i&&!r)throw s;if(r=s,i)break}}throw n(r)}a(eo,
"untilKnown");async function Pe(t,e,n){let r=await(await t.open(`/v1/entries/${n}/receipt`)).text(),o=Xr(C(r));return d(
o.genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),d(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(Pe,"fetchReceipt");function Vs({entry:t,
signed:e},n){if(Kt(n)||e?.kind!==se)return t.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=B(n,fe);return r(e)===r(o)&&e.text===o.text}a(Vs,
"isOfPayload");async function Sc(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===se&&s.request-
o.first===BigInt(r);d(c,`entry ${i.index} is not command ${r} of a batch`);let u=await Pe(t,e,Number(
i.index)-r);return We(u.text,e),u.r}a(Sc,"firstOfBatch");async function $c(t,e,n,r){let[o,s]=[Ct(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!Vs(n,o)){d(r.replayed,i);let c=await Gn(
t,r.client,B(o,fe).request),{text:u,r:f}=await Pe(t,e,c);We(u,e),d(Vs(f,o)&&f.result&&!f.result.words.
gas,i),d(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a($c,"checkSent");async function to(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&B(Ct(r.command),fe).form===1?await Sc(t,e,n,s):n;if(await $c(t,
e,c,r),!n.result)return;let{status:u,code:f,value:h}=n.result,l=f===(r.code??"")&&h===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");d(l&&p,`entry ${o} has another result`)}a(to,"checkOutco\
me");async function Ws(t,e,n){let r=B(n,fe),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await Gn(t,
o,r.request),{text:i,r:c}=await Pe(t,e,s),{answers:u}=c;try{We(i,e)}catch(p){if(!(p instanceof Ve))throw p;
u=[]}let{signed:f}=c;if(d(f?.kind===se,`entry ${s} is not a command`),d(f.request===r.request,`entry\
 ${s} has another request number`),d(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let h=a(p=>c.genesis.clients.find(y=>Z(y.key)===p)?.name,"owner"),l=u[0]?.client??
h(f.key);d(l&&l===h(r.key),`entry ${s} is not proven to be this client's`)}a(Ws,"proveTaken");var _c=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,Ic=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
Nc=["id","ref","date","memo","kind","owner","status","of","holder","until"],Pc={"\n":"\\n","#":"\\u{2\
3}"},no=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),ro=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return _c.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(no(r)){let o=this.value(
r);if(o===null&&Nc.includes(e.at(-1))){e.pop(),n.pop();continue}e.push(Hc(n.slice(-3).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.
test(r))e.push(r==="run"?`run ${this.program()}`:r);else throw new RangeError(`syntax error near ${r.
slice(0,80)}; a parameter is ?`);n.push(no(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(
o)?"":" ")+o)}program(){if(this.peek()!=="("){let r=this.argument();if(r[0]!=="(")throw new RangeError(
"want a call such as module.function!(?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,
index:o}of e.matchAll(Ic))if(n+=+(r==="(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);
throw new RangeError("a parenthesis is not closed")}argument(){let e=this.take();if(no(e))return Uc(
this.value(e));if(/^-?\d/.test(e))return Ke(e);if(xe(e,"[A-Za-z_][\\w.!?>-]*","a function, a number,\
 a 'text' or a parameter ?"),this.peek()!=="(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().
replace("null","none"):e;this.take();let n=[e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==
",")throw new RangeError(`want a comma or ) after an argument of ${e}`);n.push(this.argument())}return this.
take(),`(${n.join(" ")})`}};function Zs(t,e){let n=new ro(t,[...e]),r=Pt.test(n.peek())?n.journal():
n.program();if(n.peek())throw new RangeError(`syntax error near ${n.peek().slice(0,80)}`);if(n.args.
length)throw new RangeError("there are more arguments than parameters; none is inside (\u2026) or quotes");
return r}a(Zs,"bindCommand");function Ys(t){if(Number.isSafeInteger(t))return String(t);let e=typeof t==
"object"&&t&&"type"in t&&t.type==="amount";return Ke(e?t.value:t)}a(Ys,"numberText");function Hc(t,e){
let n=a(o=>new RegExp(`(^| )(${o.source})$`).test(t),"follows"),r=e;return n(/date|CloseBooks/)?jt(r):
n(/until/)?be(_n(r)):n(/kind/)?xe(r,Pn,`one of ${Pn}`):n(/status/)?xe(r,Hn,`one of ${Hn}`):n(/floor|ceiling|batch|SetQuota \?/)&&
e==="none"?e:n(/floor|ceiling|batch|version|since|amount|for|(SetQuota|debit|credit) \?/)?Ys(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?
xe(r,Nn,"a currency such as USD"):n(/SetQuota \? [^ ]+/)?xe(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):be(
r)}a(Hc,"fieldText");function Uc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof
Uint8Array?`0h${M(t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?Ys(t):(be(t),`"${t.
replace(/["\\\n#]/g,e=>Pc[e]??`\\${e}`)}"`)}a(Uc,"programText");var Xs=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,Cc=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
jc={n:`
`,r:"\r",t:"	"},st=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):jc[r]??r),"unquote");function Qs(t){let e=t.match(Xs)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(Qs,"hasIdempotencyKey");function Js(t){let[,e,n=t]=Cc.exec(t)??[];
return e?st(e):n}a(Js,"withoutIdempotencyKey");function ei(t,e,n){let r=t.matchAll(Xs),o=a(()=>r.next().
value?.[0]??"","next"),s=0;for(let i=o();i;i=o()){if(i==="Do")return!0;if(i!=="Post"&&i!=="Reverse")
continue;let[{expected:c,end:u},f]=[Mc(i,o,n),e[s++]];if(!f)return!1;let h=c.postings&&f.postings.map(
l=>({...l,amount:Ke(l.amount)}));if(ce({...f,postings:h})!==ce(c))return!1;if(u==="run")return!0}return s===
e.length}a(ei,"journalMatches");function ti(t,e){let n={...t[0],memo:void 0,postings:void 0};return t.
length===1&&ce(n)===ce({date:e})}a(ti,"isPlainEntry");function Mc(t,e,n){let r={date:n},o=Object.create(
null),s=[];t==="Reverse"&&(r.reverses=st(e()));let i=e();for(;!["",";","}","run"].includes(i);i=e())
if(i==="date"&&(r.date=e()),i==="ref"&&(r.reference=st(e())),i==="memo"&&(r.memo=st(e())||void 0),i===
"tag"&&(o[st(e())]=st(e()),r.tags=o),i==="debit"||i==="credit"){let[c,u,f]=[st(e()),Ke(e()),e()];s.push(
{account:c,side:i,amount:u,currency:f}),r.postings=s}return{expected:r,end:i}}a(Mc,"expectedEntry");async function*ri(t,e,n,r){let o=Number(n),s=`follow=1&payload=1${r?"&journal=all":""}`;for(let i=o===
1?e:void 0;;await $n(1e3))try{let c=await t.open(`/v1/entries?from=${o}&${s}`);if(r&&c.headers.get("\
Juno-Journal")!=="all")throw await c.body.cancel(),new Y("the gateway has postings of journal comman\
ds only: upgrade it");for await(let u of Lc(c.body)){let f=ni(o,()=>qc(JSON.parse(u),o,i)),l=f.payload===
void 0&&f.type==="command"?(await Pe(t,e,o)).r:void 0;ni(o,()=>Dc(f,r,l?.entry.payload)),[i,o]=[f.hash,
o+1],yield f}}catch(c){if(!(c instanceof TypeError||c instanceof Se))throw c}}a(ri,"followLog");function ni(t,e){
try{return e()}catch(n){throw n instanceof Y?n:new Y(`entry ${t} is malformed: ${n}`)}}a(ni,"refuseM\
alformed");function qc(t,e,n=t.prev_hash){d(t.index===e,`entry ${e} was left out`);let r=(t.prev_hash??
(e===1&&n))===n;d(r,`entry ${e} does not follow the one before it`),$(n,32),$(t.payload_hash,32);let[
o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.parse(t.time))],u={term:i,time:c,type:Te.
indexOf(t.type),payloadHash:t.payload_hash},f=t.term===nt(i)&&t.time===Be(c),h=t.hash===X(n,BigInt(e),
u);return d(f&&h,`entry ${e} was altered`),t}a(qc,"checkLink");function Dc(t,e,n){let r=`the content\
 of entry ${t.index} was altered`,o=t.payload===void 0?n:$(t.payload);if(d(!o||D("",o)===t.payload_hash,
r),t.type==="key"&&delete t.command,t.type!=="command")return d(!t.command&&!t.journal,r);let[s,i]=[
B(o,fe),t.command];if(d(i.key===s.key&&BigInt(i.request)===s.request,r),(i.text??"")!==s.text&&(d(s.
language===3&&Qs(s.text),r),i.text=Js(s.text)),!t.journal)return;let c=t.time.slice(0,10),u=s.language===
3?ei(s.text,t.journal,c):e&&ti(t.journal,c);d(u&&i.status==="applied",r)}a(Dc,"checkContent");async function*Lc(t){
let[e,n]=[t.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await e.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await e.cancel()}}a(Lc,"lines");function Fc(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(Fc,"typed");function oi(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(oi,"ratio");
function zc(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[oi(n),oi(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(zc,"sameArgument");async function si(t,e,n,r){
if(Zr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await(await t.send("/v1/query/receipt",n)).text(),s=Lt(o,e),i=a(g=>g.replace(/^[ \t\r\n]+/,
""),"trimmed");d(i(s.sql)===i(n.sql),"the receipt is of another statement");let{dialect:c="juno",timezone:u="",
scope:f,...h}=s.settings;d(r||!f,"the receipt is limited to some accounts; pass limited: true to acc\
ept that");let l=c===(n.dialect||"juno")&&u===(n.timezone??"");d(l&&!Object.keys(h).length,"the rece\
ipt has other settings"),d(!n.at||s.at===BigInt(n.at),`the receipt was asked at entry ${s.at}`);let p=JSON.
parse(JSON.stringify(n.args)).map(Fc),y=p.length===s.args.length&&s.args.every((g,m)=>g.name===void 0&&
zc(p[m],g));return d(y,"the receipt has other arguments"),o}a(si,"fetchQueryReceipt");var ii=4;async function ai(t,e){let n=[];try{n=await t.query("SELECT value FROM settings WHERE name \
= 'rules_version'",[])}catch(s){if(!(s instanceof te)||s.status!==400)return!1}if(Number(n[0]?.[0])>=
ii)return!0;let r=`${e} needs rules version ${ii}: run juno upgrade`,o={title:r,code:"E-LANG"};throw Object.
assign(new te(`422: ${r}`),{status:422,details:o})}a(ai,"requireAtomic");var oo=2,fi=1025,ci=1n<<22n,di=a(t=>t+ci+zt()%ci,"farAhead");function hi(t,e){let n=D("juno1/client-\
batch",C(t.join(`
`))).slice(0,32);return[`Group key ${be(e)} digest "${n}" { ${t[0]} }`,...t.slice(1)]}a(hi,"keyedTex\
ts");function Kc(t){let e=t.map(n=>D("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)
n.push(r+1<e.length?D("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(Kc,"rootOf");function Gc(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(Gc,"joinAll");function li(t,e,n,r){
let o=$(t.id),s=N(z(257,2),o),i=N(ne(Kn()),z(3,1)),c=r.map((h,l)=>N(s,ne(n+BigInt(l)),i,pe(C(h)))),u=N(
ne(n),ne(c.length)),f=N(z(oo,1),o,u,$(Kc(c)));return Gc([f,mn(t,et,e,f),...c.map(pe)])}a(li,"signBat\
ch");function ui(t){let e=new Ce(t);return De(e),e.sized(524288)}a(ui,"firstCommand");async function pi(t,e){
try{return{...await t.ask("/v1/batches",{batch:Ut(e)}),command:Ut(ui(e))}}catch(n){if(!(n instanceof
te)||n.status!==409)throw n;let r=Kt(ui(e));if(!r)throw n;let o=new $e(`409: the gateway says that t\
he requests from ${r} on are used or too old, which cannot be verified: check that the batch is not \
in the log before you send it again`);throw o.details=n.details,o}}a(pi,"submitBatchOnce");var Vn=class{static{a(this,"Turns")}running=new Set;alone;take(e,n){let r=Promise.all(e?[...this.running]:
[this.alone]).then(n),o=a(()=>this.running.delete(s),"end"),s=r.then(o,o);return this.running.add(s),
e&&(this.alone=s),r}};var yi=8,Vc=64,Wc=256n,Zc=2048n,Yc=1024,so=class t{constructor(e,n,r,o){this.url=e;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;atomic=!1;outcomes=[];turns=new Vn;static async open(e,n={}){
let r=new Sn(e,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=B(Ct(o),Oe).ledger;d((n.ledger??s)===
s,`${e} serves ledger ${s}`);let i=new t(e,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(e){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=e&&(this.next=
r+1n+zt()%Wc)}sign(e,n=fs(e),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=N(ne(this.next++),ne(r||Kn()),z(n,1)),i=N(z(256,2),$(o.id),s,pe(
C(e)));return N(i,mn(o,se,this.hash,i))}async submit(e,n=yi){let r=a(c=>new pt(e,c),"unknown"),o=a(()=>Ws(
this.gateway,this.hash,e),"taken"),s=e[0]===oo?pi:Gs,i=await eo(()=>s(this.gateway,e,o),n,r);return this.
outcomes.push({...i})>Yc&&this.outcomes.shift(),i}async send(e,n){let r=a(()=>this.submit(this.sign(
e),n),"attempt");return this.turns.take(!1,()=>this.renumbering(e,r))}async renumbering(e,n){for(let r=1;;r++){
let o=r===1?Zc:0n;this.key&&await this.skipUsedNumbers(o).catch(()=>{});try{return await n()}catch(s){
if(!(s instanceof ze||s instanceof $e&&ds(e))||r===Vc)throw s}}}sendBatch(e,n,r){Lr(r);let o=hi(n,r??
Jr()),s=o.length>=fi,i=a(async()=>{let c=s?di(this.next):this.next,u=c+BigInt(o.length);s||(this.next=
u);let f=await this.submit(li(e,this.hash,c,o));return this.next<u&&(this.next=u),f},"attempt");return this.
turns.take(s,()=>this.renumbering(o[0],i))}async requireAtomic(e){this.atomic||=await ai(this.gateway,
e)}async write(e,n){let{text:r,method:o,path:s,body:i,needs:c}=e;if(Lr(n),c&&await this.requireAtomic(
c),this.key)return this.send(n?gs(r,n):r);let u=n??Jr();return eo(()=>this.gateway.ask(s,i,o,u),yi,a(
h=>new pt(new Uint8Array,h,u),"unknown"))}async post(e,n={}){return this.write(jn(e,n),n.idempotencyKey)}async postAll(e,n={}){
Un(n,[]);let r=$s(e);if(this.key&&!Is(r)){let s=r.map(i=>i.text);return this.sendBatch(this.key,s,n.
idempotencyKey)}let o=await this.write(Ns(r),n.idempotencyKey);return this.key?Ps(o,e.length):o}async call(e,...n){
let r=typeof e=="string"?{text:e}:e;Un(r,["text"]);let o=Zs(r.text,n),s={text:o,method:"POST",path:"\
/v1/commands",body:{text:o}};return this.write(s,r.idempotencyKey)}async reverse(e,n={}){return this.
write(bs(e,n),n.idempotencyKey)}async refund(e,n){return this.write(vs(e,n),n.idempotencyKey)}async tag(e,n,r,o={}){
return this.write(Es(e,n,r,o),o.idempotencyKey)}async postPending(e,n){return this.write(Os(e,n),n.idempotencyKey)}async capture(e,n={}){
return this.write(As(e,n),n.idempotencyKey)}async adjust(e,n){return this.write(Rs(e,n),n.idempotencyKey)}async void(e,n={}){
return this.write(Ts(e,n),n.idempotencyKey)}async openAccount(e,n={}){return this.write(ks(e,n),n.idempotencyKey)}async setAccount(e,n){
return this.write(Bs(e,n),n.idempotencyKey)}get(e,n){let o=Object.entries(n).filter(([,s])=>s!==void 0).
map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.gateway.ask(`${e}?${o.join("&")}`)}async balances(e,n={}){
if(e==="")throw new RangeError("account is empty");let r=n.date===void 0?void 0:jt(n.date),o=[];for(let s=n.
at,i;;){let c=await this.get("/v1/balances",{account:e,date:r,at:s,after:i});if(o.push(...c.balances),
c.next===null)return o;[s,i]=[c.index,c.next]}}async lookup(e,{client:n,at:r}={}){try{let{entries:o}=await this.
get("/v1/journal",{reference:e,client:n,at:r});return o.map(hs)}catch(o){if(!(o instanceof te)||o.status!==
409)throw o;let s=`409: ${JSON.stringify(e)} is a pending entry: see lookupPending`;throw Object.assign(
new Ht(s),{details:o.details})}}async lookupPending(e,{client:n,at:r}={}){await this.requireAtomic("\
a pending entry");let{entries:o}=await this.get("/v1/pending",{reference:e,client:n,at:r});return o.
map(s=>({...s,tags:s.tags??{}}))}async query(e,...n){return this.gateway.query(e,n)}async queryReceipt(e,...n){
let r=typeof e!="string"&&e.limited===!0;return si(this.gateway,this.hash,qr(e,n),r)}async receipt(e){
let{text:n,r}=await Pe(this.gateway,this.hash,e);for(let o of this.outcomes.filter(s=>Number(s.index)===
Number(e)))await to(this.gateway,this.hash,r,o);return n}async prove(e,n=[],r){if(!e.command)throw new RangeError(
"the gateway signed this command: verify its receipt instead");let{text:o,r:s}=await Pe(this.gateway,
this.hash,e.index);await to(this.gateway,this.hash,s,e);let i=We(o,this.hash,n,r);if(!s.result)throw new Ve(
"the receipt holds no result",i);return i}follow(e=1,{journal:n}={}){if(n!==void 0&&n!=="all")throw new TypeError(
'journal: want "all"');return ri(this.gateway,this.hash,e,n==="all")}async proveEntry(e,n=[],r){let{
text:o,r:s}=await Pe(this.gateway,this.hash,e.index),i=X(s.before,s.entry.index,s.entry)===e.hash;return d(
i,`entry ${e.index} of the feed is not the ledger's`),We(o,this.hash,n,r)}};export{so as Ledger,$e as NumberTooOld,ze as NumberUsed,Ht as PendingReference,te as Problem,Y as Refused,
Se as Unavailable,pt as Unknown,Ve as UnprovenResult,Va as credit,Ga as debit,bn as formats,hn as goodSignature,
Yr as isQueryReceipt,Mr as languageOf,Ra as readKey,We as verify,$a as verifyExport,Lt as verifyQuery,
ut as visible,B as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
