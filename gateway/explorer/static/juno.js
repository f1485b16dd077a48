// Built of src by: npm run build
var co=Object.defineProperty;var a=(t,e)=>co(t,"name",{value:e,configurable:!0});var Ai=(t,e)=>{for(var n in e)co(t,n,{get:e[n],enumerable:!0})};var Ri=a(t=>t/2**32|0,"fromNumH"),Ti=a(t=>t>>>0,"fromNumL");function uo(t,e,n,r){let o=Ri(n),s=Ti(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(uo,"setU64FromNum");function Vt(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(Vt,"isBytes");var Zt=a(t=>t?`"${t}" `:"","at\
itle");function Ie(t,e=""){if(typeof t!="number")throw new TypeError(Zt(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(Zt(e)+"expected integer >= 0, got "+t);return t}
a(Ie,"anumber");function ho(t,e=""){if(typeof t!="boolean")throw new TypeError(Zt(e)+"expected boolean, got type="+typeof t);
return t}a(ho,"abool");function Ae(t,e,n=""){if(Vt(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ie(e,"length");let r=Vt(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=Zt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Ae,"abytes");function Zn(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(Zn,"aexists");function po(t,e){Ae(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(po,"aoutput");function Wt(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(Wt,"clean");function Wn(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Wn,"createView");var lo=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",ki=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function M(t){if(Ae(t),lo)return t.toHex();
let e=[],n="";for(let r of t)e.push(ki[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(M,"bytesToHex");function fo(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(fo,"asciiToBase16");function Ue(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(lo)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=fo(t.charCodeAt(s)),c=fo(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Ue,"hexToBytes");function N(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Ae(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(N,"concatBytes");function Yn(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((h,p)=>r&&p!==void 0||!i(h)||s(h)!==o||u.call(h)!=="Uint8Array"||c.call(h,"le\
ngth")||c.call(h,"buffer")||c.call(h,"byteOffset")||c.call(h,"byteLength")||h.length>e?t(h,p):n(h,h.
length),"oneShot"),t))}a(Yn,"_wrapShortHash");function Si(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(Si,"_initHasher");function Xn(t,e){return Si(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(Xn,"_createHasher");function go(t=32){Ie(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(go,"rando\
mBytes");var Qn=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var gt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ie(e,"blockLen"),Ie(n,"outputLen"),Ie(r,"padOffset"),ho(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Wn(this.buffer)}update(e){Zn(this),Ae(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=Wn(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){Zn(this),po(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),uo(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let h=0,p=0;h<u;h++,p+=4){
let l=f[h];s?(e[p]=l,e[p+1]=l>>>8,e[p+2]=l>>>16,e[p+3]=l>>>24):(e[p]=l>>>24,e[p+1]=l>>>16,e[p+2]=l>>>
8,e[p+3]=l)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function Jn(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(Jn,"_primeRoots");var er=Jn(
new Uint32Array(8),Math.sqrt,-1516613119);var tr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var yo=Jn(new Int32Array(64),Math.cbrt,-366505483),Yt=new Int32Array(new ArrayBuffer(64)),nr=!1;function xo(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(xo,"setBig32");var Bi=new Int32Array(8);function bo(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],h=0,p=0;for(let l=0;l<64;l+=2){let g=l&15,
m=e[g];if(l>=16){let R=e[g+1&15],w=e[g+14&15];m=(m+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[g+9&15]+
((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,e[g]=m}h=((f+yo[l]|0)+m|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,p=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+p|0;let y=l+1&15,x=e[y];if(l>=16){let R=e[y+1&15],w=e[y+14&15];x=
(x+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[y+9&15]+((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,e[y]=
x}h=((f+yo[l+1]|0)+x|0)+(u^i&(c^u))|0,h=h+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,p=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+h|0,s=o,o=r,r=n,n=h+p|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(bo,"sha256Compress");function $i(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let g=c+f;o[f>>>2]=t[g]<<24|t[g+1]<<16|t[g+2]<<8|t[g+3]}for(let g=f>>>
2;g<16;g++)o[g]=0;let h=0,p=24;for(;f<u;f++,p-=8)h|=t[c+f]<<p;e>=c&&u<64&&(o[f>>>2]=h|128<<p);let l=e-
c<56;if(l&&(o[15]=e*8),bo(s,o),l)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)xo(i,c,s[c>>>2]);
return i}a($i,"sha256OneShotCore");function _i(t,e,n,r){let o=!nr,s=o?Yt:new Int32Array(16),i=o?Bi:new Int32Array(
8);o&&(nr=!0);try{return $i(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(nr=!1)}}a(_i,"sha256HashOneShot");function Ii(t,e){let n=t.outputLen;return Yn(t,119,(r,o)=>_i(
r,o,e,n))}a(Ii,"sha256Wrap");var or=class extends gt{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)Yt[r]=e.getInt32(
n,!1);bo(this.S,Yt)}roundClean(){for(let e=0;e<16;e++)Yt[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},sr=class extends or{static{a(this,"_SHA256")}constructor(){
super(32,er)}};var mo=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),h;
do h=f,f=(n*h+u/(h*h))/r;while(f<h);t[i++]=Number(h/o),t[i++]=Number(h%o)}return t})(),Xt=new Uint32Array(
16),Qt=new Uint32Array(16),Ni=new Int32Array(16),rr=!1;function vo(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,h=t[7]|0,p=t[8]|0,l=t[9]|0,g=t[10]|0,m=t[11]|0,y=t[12]|0,x=t[13]|
0,R=t[14]|0,w=t[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let A=e[E+1&15],k=n[E+1&15],P=e[E+14&
15],j=n[E+14&15],J=A>>>1^k<<31^A>>>8^k<<24^A>>>7,oe=A<<31^k>>>1^A<<24^k>>>8^A<<25^k>>>7,ae=P>>>19^j<<
13^P<<3^j>>>29^P>>>6,de=P<<13^j>>>19^P>>>29^j<<3^P<<26^j>>>6,he=n[E+9&15]+n[E]+(oe>>>0)+(de>>>0);e[E]=
e[E+9&15]+e[E]+J+ae+(he/2**32|0),n[E]=he}let b=p>>>14^l<<18^p>>>18^l<<14^p<<23^l>>>9,_=p<<18^l>>>14^
p<<14^l>>>18^p>>>9^l<<23,C=(w>>>0)+mo[2*O+1]+n[E]+((x^l&(m^x))>>>0)+(_>>>0),q=R+mo[2*O]+e[E]+(y^p&(g^
y))+b,H=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),L=o&
i^u&(o^i);R=y,w=x,y=g,x=m,g=p,m=l;let B=(h>>>0)+C;p=f+q+(B/2**32|0)|0,l=B|0,f=c,h=u,c=s,u=i,s=r,i=o;
let T=C+(I>>>0)+(L>>>0);r=q+H+F+(T/2**32|0)|0,o=T|0}let v=(t[1]>>>0)+(o>>>0);t[0]+=r+(v/2**32|0),t[1]=
v,v=(t[3]>>>0)+(i>>>0),t[2]+=s+(v/2**32|0),t[3]=v,v=(t[5]>>>0)+(u>>>0),t[4]+=c+(v/2**32|0),t[5]=v,v=
(t[7]>>>0)+(h>>>0),t[6]+=f+(v/2**32|0),t[7]=v,v=(t[9]>>>0)+(l>>>0),t[8]+=p+(v/2**32|0),t[9]=v,v=(t[11]>>>
0)+(m>>>0),t[10]+=g+(v/2**32|0),t[11]=v,v=(t[13]>>>0)+(x>>>0),t[12]+=y+(v/2**32|0),t[13]=v,v=(t[15]>>>
0)+(w>>>0),t[14]+=R+(v/2**32|0),t[15]=v}a(vo,"sha512Compress");function wo(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(wo,"sha512PaddedWord");function Pi(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let h=0;h<16;h++)s[h]=wo(t,e,f+h*8),i[h]=wo(t,e,f+h*8+4);f+128===c&&(i[15]=e*8),vo(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)xo(u,f,o[f>>>2]);return u}a(Pi,"sha512OneShotCore");function Hi(t,e,n,r){let o=!rr,
s=o?Ni:new Int32Array(16),i=o?Xt:new Uint32Array(16),c=o?Qt:new Uint32Array(16);o&&(rr=!0);try{return Pi(
t,e,n,r,s,i,c)}finally{Wt(s,i,c),o&&(rr=!1)}}a(Hi,"sha512HashOneShot");function Ci(t,e){let n=t.outputLen;
return Yn(t,239,(r,o)=>Hi(r,o,e,n))}a(Ci,"sha512Wrap");var ir=class extends gt{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)Xt[r]=e.getUint32(n),Qt[r]=e.getUint32(n+4);vo(this.S,Xt,Qt)}roundClean(){Wt(Xt,Qt)}destroy(){this.
destroyed=!0,Wt(this.buffer,this.S)}},ar=class extends ir{static{a(this,"_SHA512")}constructor(){super(
64,tr)}};var yt=Ii(Xn(()=>new sr,Qn(1)),er);var cr=Ci(Xn(()=>new ar,Qn(3)),tr);var Y=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&ut(e),n)}},Ui=/[\0-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e0fff}]/gu;
function ut(t){let e=a(n=>"\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(
Ui,n=>n.split("").map(e).join(""))}a(ut,"visible");function d(t,e){if(!t)throw new Y(e)}a(d,"want");
function $(t,e){let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return d(n&&(e??t.length/
2)*2===t.length,"bad hexadecimal digits"),Ue(t)}a($,"unhex");var U=a(t=>new TextEncoder().encode(t),
"utf8"),ji=new TextDecoder("utf-8",{fatal:!0,ignoreBOM:!0});function ur(t){try{return ji.decode(t)}catch{
throw new Y("a text that is not UTF-8")}}a(ur,"fromUTF8");function D(t,...e){let n=e.map(r=>typeof r==
"string"?Ue(r):r);return M(yt(N(U(t),...n)))}a(D,"hash");function z(t,e){return Ue(BigInt(t).toString(
16).padStart(2*e,"0"))}a(z,"fixed");function re(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(
n&127n)|128);return Uint8Array.from([...e,Number(n)])}a(re,"uvarint");var le=a(t=>N(re(t.length),t),
"sized"),ue=2n**64n-1n,mt=2n**63n-1n,ce=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),je=class{constructor(e){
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
subarray(e,this.at)}};function S(t,e){let n=new je(t),r=e(n);return d(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a(S,"whole");function Jt(t){let e=t.map(n=>M(U(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(Jt,"ascend");var Mi=ArrayBuffer,Z=Uint8Array,en=Uint16Array,qi=Int16Array;var tn=Int32Array,fr=a(function(t,e,n){if(Z.prototype.slice)return Z.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new Z(n-e);return r.set(t.subarray(e,n)),
r},"slc"),xt=a(function(t,e,n,r){if(Z.prototype.fill)return Z.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),Di=a(function(t,e,n,r){
if(Z.prototype.copyWithin)return Z.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Li=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],G=a(function(t,e,n){var r=new Error(e||Li[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,G),!n)throw r;return r},"err"),Eo=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),Fi=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),zi=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&G(0);var u=6-o,f=i==3?4:i,h=Eo(t,u,f);u+=f;var p=c?1<<
c:o,l=Eo(t,u,p)+(c==1&&256),g=l;if(!o){var m=1<<10+(t[5]>>3);g=m+(m>>3)*(t[5]&7)}g>2145386496&&G(1);
var y=new Z((e==1?l||g:e?0:g)+12);return y[0]=1,y[4]=4,y[8]=8,{b:u+p,y:0,l:0,d:h,w:e&&e!=1?e:y.subarray(
12),e:g,o:new tn(y.buffer,0,3),u:l,c:s,m:Math.min(131072,g)}}else if((n>>4|t[3]<<20)==25481893)return Fi(
t,4)+8;G(0)},"rzfh"),Qe=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),bt=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&G(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,h=s,p=new Mi(512+(s<<2)),l=new qi(
p,0,256),g=new en(p,0,256),m=new en(p,512,s),y=512+(s<<1),x=new Z(p,y,s),R=new Z(p,y+s);c<255&&i>0;){
var w=Qe(i+1),v=r>>3,O=(1<<w+1)-1,E=(t[v]|t[v+1]<<8|t[v+2]<<16)>>(r&7)&O,b=(1<<w)-1,_=O-i-1,C=E&b;if(C<
_?(r+=w,E=C):(r+=w+1,E>b&&(E-=_)),l[++c]=--E,E==-1?(i+=E,x[--h]=c):i-=E,!E)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&G(0);for(var H=0,I=(s>>1)+(s>>3)+3,F=s-1,L=0;L<=c;++L){
var B=l[L];if(B<1){g[L]=-B;continue}for(f=0;f<B;++f){x[H]=L;do H=H+I&F;while(H>=h)}}for(H&&G(0),f=0;f<
s;++f){var T=g[x[f]]++,A=R[f]=o-Qe(T);m[f]=(T<<A)-s}return[r+7>>3,{b:o,s:x,n:R,t:m}]},"rfse"),Ki=a(function(t,e){
var n=0,r=-1,o=new Z(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new en(o.buffer,268);if(s<
128){var f=bt(t,e+1,6),h=f[0],p=f[1];e+=s;var l=h<<3,g=t[e];g||G(0);for(var m=0,y=0,x=p.b,R=x,w=(++e<<
3)-8+Qe(g);w-=x,!(w<l);){var v=w>>3;if(m+=(t[v]|t[v+1]<<8)>>(w&7)&(1<<x)-1,i[++r]=p.s[m],w-=R,w<l)break;
v=w>>3,y+=(t[v]|t[v+1]<<8)>>(w&7)&(1<<R)-1,i[++r]=p.s[y],x=p.n[m],m=p.t[m],R=p.n[y],y=p.t[y]}++r>255&&
G(0)}else{for(r=s-127;n<r;n+=2){var O=t[++e];i[n]=O>>4,i[n+1]=O&15}++e}var E=0;for(n=0;n<r;++n){var b=i[n];
b>11&&G(0),E+=b&&1<<b-1}var _=Qe(E)+1,C=1<<_,q=C-E;for(q&q-1&&G(0),i[r++]=Qe(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&_+1-b]}var H=new Z(C<<1),I=H.subarray(0,C),F=H.subarray(C);for(u[_]=0,n=_;n>0;--n){var L=u[n];
xt(F,n,L,u[n-1]=L+c[n]*(1<<_-n))}for(u[0]!=C&&G(0),n=0;n<r;++n){var B=i[n];if(B){var T=u[B];xt(I,n,T,
u[B]=T+(1<<_-B))}}return[e,{n:F,b:_,s:I}]},"rhu"),Gi=bt(new Z([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],Vi=bt(new Z([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],Zi=bt(new Z([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Ao=a(function(t,e){for(var n=t.length,r=new tn(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),dr=new Z(
new tn([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Wi=Ao(dr,0),hr=new Z(
new tn([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),Yi=Ao(hr,3),
wt=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||G(0);for(var u=0,f=n.
b,h=(r<<3)-8+Qe(s)-f,p=-1;h>c&&p<o;){var l=h>>3,g=(t[l]|t[l+1]<<8|t[l+2]<<16)>>(h&7);u=(u<<f|g)&i,e[++p]=
n.s[u],h-=f=n.n[u]}(h!=c||p+1!=o)&&G(0)},"dhu"),Xi=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;wt(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),wt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),wt(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),wt(t.subarray(r),e.subarray(c),n)},"dhu4"),
Qi=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(xt(n,t[o],e.y,e.y+=c),n):xt(new Z(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):fr(t,o,u);if(i==2){var f=t[o],h=f&3,p=f>>
2&3,l=f>>4,g=0,m=0;h<2?p&1?l|=t[++o]<<4|(p&2&&t[++o]<<12):l=f>>3:(m=p,p<2?(l|=(t[++o]&63)<<4,g=t[o]>>
6|t[++o]<<2):p==2?(l|=t[++o]<<4|(t[++o]&3)<<12,g=t[o]>>2|t[++o]<<6):(l|=t[++o]<<4|(t[++o]&63)<<12,g=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var y=n?n.subarray(e.y,e.y+e.m):new Z(e.m),x=y.length-l;if(h==0)y.
set(t.subarray(o,o+=l),x);else if(h==1)xt(y,t[o++],x);else{var R=e.h;if(h==2){var w=Ki(t,o);g+=o-(o=
w[0]),e.h=R=w[1]}else R||G(0);(m?Xi:wt)(t.subarray(o,o+=g),y.subarray(x),R)}var v=t[o++];if(v){v==255?
v=(t[o++]|t[o++]<<8)+32512:v>127&&(v=v-128<<8|t[o++]);var O=t[o++];O&3&&G(0);for(var E=[Vi,Zi,Gi],b=2;b>
-1;--b){var _=O>>(b<<1)+2&3;if(_==1){var C=new Z([0,0,t[o++]]);E[b]={s:C.subarray(2,3),n:C.subarray(
0,1),t:new en(C.buffer,0,1),b:0}}else _==2?(r=bt(t,o,9-(b&1)),o=r[0],E[b]=r[1]):_==3&&(e.t||G(0),E[b]=
e.t[b])}var q=e.t=E,H=q[0],I=q[1],F=q[2],L=t[u-1];L||G(0);var B=(u<<3)-8+Qe(L)-F.b,T=B>>3,A=0,k=(t[T]|
t[T+1]<<8)>>(B&7)&(1<<F.b)-1;T=(B-=I.b)>>3;var P=(t[T]|t[T+1]<<8)>>(B&7)&(1<<I.b)-1;T=(B-=H.b)>>3;var j=(t[T]|
t[T+1]<<8)>>(B&7)&(1<<H.b)-1;for(++v;--v;){var J=F.s[k],oe=F.n[k],ae=H.s[j],de=H.n[j],he=I.s[P],_e=I.
n[P];T=(B-=he)>>3;var Ye=1<<he,pe=Ye+((t[T]|t[T+1]<<8|t[T+2]<<16|t[T+3]<<24)>>>(B&7)&Ye-1);T=(B-=hr[ae])>>
3;var Ce=Yi[ae]+((t[T]|t[T+1]<<8|t[T+2]<<16)>>(B&7)&(1<<hr[ae])-1);T=(B-=dr[J])>>3;var Xe=Wi[J]+((t[T]|
t[T+1]<<8|t[T+2]<<16)>>(B&7)&(1<<dr[J])-1);if(T=(B-=oe)>>3,k=F.t[k]+((t[T]|t[T+1]<<8)>>(B&7)&(1<<oe)-
1),T=(B-=de)>>3,j=H.t[j]+((t[T]|t[T+1]<<8)>>(B&7)&(1<<de)-1),T=(B-=_e)>>3,P=I.t[P]+((t[T]|t[T+1]<<8)>>
(B&7)&(1<<_e)-1),pe>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=pe-=3;else{var it=pe-(Xe!=0);it?(pe=it==3?e.
o[0]-1:e.o[it],it>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=pe):pe=e.o[0]}for(var b=0;b<Xe;++b)y[A+b]=
y[x+b];A+=Xe,x+=Xe;var at=A-pe;if(at<0){var ct=-at,Oi=e.e+at;ct>Ce&&(ct=Ce);for(var b=0;b<ct;++b)y[A+
b]=e.w[Oi+b];A+=ct,Ce-=ct,at=0}for(var b=0;b<Ce;++b)y[A+b]=y[at+b];A+=Ce}if(A!=x)for(;x<y.length;)y[A++]=
y[x++];else A=y.length;n?e.y+=A:y=fr(y,0,A)}else if(n){if(e.y+=l,x)for(var b=0;b<l;++b)y[b]=y[x+b]}else
x&&(y=fr(y,x));return e.b=u,y}G(2)}},"rzb"),Oo=a(function(t,e){if(t.length==1)return t[0];for(var n=new Z(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var Ro=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Z(0),!0);return}s<5&&
G(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Oo(this.c,s),this.c=[],
this.l=0),typeof(this.s=zi(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&G(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Oo(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&G(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=Qi(e,this.s);if(i)this.ondata(i,!1),Di(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&G(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&G(5)},t})();var vn={};Ai(vn,{CONFIG:()=>Ee,TYPES:()=>Te,chainHash:()=>X,readAnswer:()=>_r,readBatchHead:()=>Le,readCertificate:()=>Ne,
readChange:()=>Bt,readCommand:()=>fe,readEntry:()=>ke,readGenesis:()=>Oe,readHeader:()=>nt,readKeyChange:()=>$t,
readMembership:()=>wn,readModeChange:()=>$r,readProof:()=>xn,readResult:()=>bn});function rn(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(rn,"aarray");var se=a((t,e,n)=>Ae(t,e,n),
"abytes"),ft=Ie;function Me(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(Me,"aobject");var To=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function K(t,e){let n=t;if(To(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(To(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(K,"_getOwnOption");function Je(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(Je,"afunction");var So=M,pr=a((...t)=>N(...t),"con\
catBytes"),Bo=a(t=>Ue(t),"hexToBytes"),vt=Vt,lr=a(t=>go(t),"randomBytes"),nn=BigInt(0),ko=BigInt(1),
Ji=a(t=>t?`"${t}" `:"","atitle");function we(t,e=""){if(typeof t!="boolean")throw new TypeError(Ji(e)+
"expected boolean, got type="+typeof t);return t}a(we,"abool");function ea(t){if(typeof t=="bigint"){
if(!qe(t))throw new RangeError("positive bigint expected, got "+t)}else ft(t);return t}a(ea,"abignum\
ber");function Et(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(Et,"asafenumber");function $o(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?nn:BigInt("0x"+t)}a($o,"hexToNumber");function on(t){return $o(M(t))}a(on,"bytesToNumberBE");function dt(t){
return $o(M(De(Ae(t)).reverse()))}a(dt,"bytesToNumberLE");function gr(t,e){if(Ie(e),e===0)throw new Error(
"zero output length is invalid");t=ea(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Ue(r.padStart(n,"0"))}a(gr,"numberToBytesBE");function _o(t,e){return gr(
t,e).reverse()}a(_o,"numberToBytesLE");function De(t){return Uint8Array.from(se(t))}a(De,"copyBytes");function qe(t){return typeof t=="bigint"&&nn<=t}a(qe,"isPosBig");function yr(t,e,n){return qe(t)&&qe(
e)&&qe(n)&&e<=t&&t<n}a(yr,"inRange");function mr(t,e,n,r){if(!yr(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(mr,"aInRange");function wr(t){if(t<nn)throw new Error(
"expected non-negative bigint, got "+t);return t===nn?0:t.toString(2).length}a(wr,"bitLen");var Io=a(t=>(ft(t,"n"),(ko<<BigInt(t))-ko),"bitMask");function Re(t,e={},n={},r="object"){Me(t,r),Me(e,"fields"),Me(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,h;if(!u&&c==="function")h=t[i];else try{h=K(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&h===void 0)return;let p=typeof h;
if(p!==c||h===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${p}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a(Re,"validateOb\
ject");var te=BigInt(0),V=BigInt(1),et=BigInt(2),Ho=BigInt(3),xr=BigInt(4),Co=BigInt(5),ta=BigInt(7),Uo=BigInt(
8),na=BigInt(9),ra=BigInt(15),jo=BigInt(16),oa=BigInt("0x10000000000000000");function Q(t,e){if(e<=te)
throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=te?n:e+n}a(Q,"mod");function sa(t,e,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof e);if(e<te)throw new Error("invalid exponent, negat\
ives unsupported");if(e===te)return V;if(e===V)return t;let r=t%n;if(r<te&&(r+=n),e<oa){let c=V;for(;e>
te;)e&V&&(c=c*r%n),r=r*r%n,e>>=V;return c}let o=[];for(;e>te;)o.push(Number(e&ra)),e>>=xr;let s=new Array(
16);s[0]=V,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(sa,"pow");function ve(t,e,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(e<te)throw new Error("pow2: expecte\
d non-negative exponent, got "+e);let r=t;for(;e-- >te;)r*=r,r%=n;return r}a(ve,"pow2");function No(t,e){
if(t===te)throw new Error("invert: expected non-zero number");if(e<=V)throw new Error("invert: expec\
ted modulus > 1, got "+e);let n=Q(t,e),r=e,o=te,s=V;for(;n!==te;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,
o=s,s=f}if(r!==V)throw new Error("invert: does not exist");return Q(o,e)}a(No,"invert");function br(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(br,"as\
sertIsSquare");function vr(t,e){if((t&V)===te)throw new Error(e+": expected odd modulus, got "+t)}a(
vr,"aoddModulus");function Mo(t,e){let n=t,r=(n.ORDER+V)/xr,o=n.pow(e,r);return br(n,o,e),o}a(Mo,"sq\
rt3mod4");function ia(t,e){let n=t,r=(n.ORDER-Co)/Uo,o=n.mul(e,et),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,et),s),u=n.mul(i,n.sub(c,n.ONE));return br(n,u,e),u}a(ia,"sqrt5mod8");function aa(t){let e=cn(
t),n=qo(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+ta)/jo;return((c,u)=>{let f=c,h=f.pow(u,
i),p=f.mul(h,r),l=f.mul(h,o),g=f.mul(h,s),m=f.eql(f.sqr(p),u),y=f.eql(f.sqr(l),u);h=f.cmov(h,p,m),p=
f.cmov(g,l,y);let x=f.eql(f.sqr(p),u),R=f.cmov(h,p,x);return br(f,R,u),R})}a(aa,"sqrt9mod16");function qo(t){
if(t<Ho)throw new Error("sqrt is not defined for small field");vr(t,"tonelliShanks");let e=t-V,n=0;for(;e%
et===te;)e/=et,n++;let r=et,o=cn(t);for(;Ot(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Mo;let s=o.pow(r,e),i=(e+V)/et;return a(function(u,f){
let h=u;if(h.is0(f))return f;if(Ot(h,f)!==1)throw new Error("Cannot find square root");let p=n,l=h.mul(
h.ONE,s),g=h.pow(f,e),m=h.pow(f,i);for(;!h.eql(g,h.ONE);){if(h.is0(g))throw new Error("Cannot find s\
quare root: probably non-prime P");let y=1,x=h.sqr(g);for(;!h.eql(x,h.ONE);)if(y++,x=h.sqr(x),y===p)
throw new Error("Cannot find square root");let R=V<<BigInt(p-y-1),w=h.pow(l,R);p=y,l=h.sqr(w),g=h.mul(
g,l),m=h.mul(m,w)}return m},"tonelliSlow")}a(qo,"tonelliShanks");function ca(t){return vr(t,"Fp.sqrt"),
t%xr===Ho?Mo:t%Uo===Co?ia:t%jo===na?aa(t):qo(t)}a(ca,"FpSqrt");var Do=a((t,e)=>(Q(t,e)&V)===V,"isNeg\
ativeLE"),ua=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function ht(t){if(Me(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);Et(t.BYTES,"BYTES"),Et(t.BITS,"BIT\
S");for(let e of ua)Je(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(ht,"validateField");function an(t,e,n=!1){ht(t),rn(e,"nums"),we(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(an,"FpInvertBatch");function Ot(t,e){ht(t);let n=t;vr(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/et,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Ot,"FpLegendre");function fa(t,e){if(e!==void 0&&ft(e),t<=te)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=wr(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(fa,"nLengt\
h");var Po=new WeakMap,sn=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=te;ONE=V;_lengths;_mod;constructor(e,n={}){
if(e<=V)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,Re(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=K(n,"B\
ITS"),s=K(n,"sqrt"),i=K(n,"isLE"),c=K(n,"allowedLengths"),u=K(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:h}=fa(e,r);if(h>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=h,Object.freeze(this)}create(e){return Q(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return te<=e&&e<this.ORDER}is0(e){return e===te}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&V)===V}neg(e){return Q(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return Q(e*e,this.ORDER)}add(e,n){return Q(e+n,this.ORDER)}sub(e,n){return Q(e-n,this.ORDER)}mul(e,n){
return Q(e*n,this.ORDER)}pow(e,n){return sa(e,n,this.ORDER)}div(e,n){return Q(e*No(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return No(
e,this.ORDER)}sqrt(e){let n=Po.get(this);return n||Po.set(this,n=ca(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?_o(e,this.BYTES):gr(e,this.BYTES)}fromBytes(e,n=!1){se(e),we(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?dt(e):on(e);if(c&&(u=Q(u,i)),!n&&!this.isValid(u))throw new Error("inva\
lid field element: outside of range 0..ORDER");return u}invertBatch(e){return an(this,e,!0)}cmov(e,n,r){
return we(r,"condition"),r?n:e}};function cn(t,e={}){return Object.freeze(sn.prototype),new sn(t,e)}
a(cn,"Field");var Ar=BigInt(0),At=BigInt(1),da=BigInt(4),Er=16,Lo=128,ha=5,Fo=2**31;function Rt(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);Je(e.fromAffine,"\
Point.fromAffine"),Je(e.fromBytes,"Point.fromBytes"),Je(e.fromHex,"Point.fromHex"),Me(e.BASE,"Point.\
BASE"),Me(e.ZERO,"Point.ZERO"),ht(e.Fp),ht(e.Fn)}a(Rt,"validatePointCons");function Ko(t,e){Rt(t),Go(
e,t);let n=an(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(Ko,"normaliz\
eZ");function pa(t,e,n=1){if(ft(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(pa,"validateW");function la(t,e){let n=t*(4*e+128);if(n>Fo)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Fo/2**20+" MiB")}a(la,"val\
idateTableBytes");function ga(t,e){if(t!==void 0){Je(t,"randomBytes");try{let n=t(e);if(!vt(n)||n.length!==
e)return}catch{return}return t}}a(ga,"probeRandomBytes");function Go(t,e){rn(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(Go,"validateMSMPoints");function ya(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):qe(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(ya,"validateMSMScalars");
var Vo=new WeakMap;function Or(t){return Vo.get(t)||1}a(Or,"getWindowSize");function ma(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(ma,"oddMultiples");function wa(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>Ar;){let i=0;t&At&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=At}return s}a(wa,"wnafDigits");function xa(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=At),c.push(f)}if(t!==Ar)throw new Error(
"invalid wnaf");return c}a(xa,"signedWindowDigits");function ba(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(ba,"wnafWalk");
var un=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
Rt(e),this.randomBytes=ga(n,Er),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let h=0;h<s;h++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=xa(n,r,o),u=this.ZERO,f=this.BASE;for(let h=0;h<o;h++){let p=c[h],l=h*i,g=Math.
abs(p)-1,m=s[l];for(let x=1;x<i;x++)m=x===g?s[l+x]:m;let y=m.negate();p===0?f=f.add(s[l]):u=u.add(p<
0?y:m)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!yr(n,At,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=Or(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+Lo,s=this.randomBytes(Er);if(!vt(s)||s.length!==Er)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+on(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=ha,s=1<<o,i=Io(o),c=new Array(s);c[0]=this.ZERO;for(let h=1;h<s;h++)c[h]=c[h-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let h=u-1;h>=0;h--){if(h!==u-1)for(let g=0;g<o;g++)f=f.double();let p=Number(
n>>BigInt(h*o)&i),l=c[0];for(let g=1;g<s;g++)l=g===p?c[g]:l;f=f.add(l)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===At?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!qe(n))throw new Error("invalid scalar");let o=Or(e);if(o===1||n>=this.Point.Fn.ORDER)return va(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),pa(n,this.bits);let r=Math.ceil((this.bits+Lo)/n)+1;la(r*2**(n-1),this.Point.Fp.
BYTES),Vo.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return Or(e)!==1}};function va(t,e,n,r=!1){
if(Rt(t),Go(e,t),we(r,"allowOversized"),ya(n,t.Fn,r?t.Fn.ORDER**da:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>ma(i,4)),s=n.map(i=>wa(i,4));return ba(
t.ZERO,o,s)}a(va,"mulAddUnsafe");function zo(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return ht(e),e}else return cn(t,{isLE:n})}a(zo,"createField");function Zo(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
Re(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=K(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(qe(f)&&f!==Ar))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=zo(s.p,K(n,"Fp"),r),c=zo(s.n,K(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(Zo,"createCurveFields");function Wo(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(Wo,"createKeygen");var fn=BigInt(0),Tt=BigInt(1),dn=BigInt(2),Ea=BigInt(4),Yo=BigInt(8);function Oa(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(Oa,"i\
sEdValidXY");function Xo(t,e={}){Re(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=Zo("edwards",t,n,
K(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Ot(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Ot(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");Re(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=K(n,"randomBytes")??lr,f=K(n,"uvRatio"),h=dn<<BigInt(o.BYTES*8)-Tt;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=h>>Tt)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function p(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}a(p,"isOdd");let l=f===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:fn}}}:f;if(!Oa(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let g=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function m(v,O,E=!1){let b=E?Tt:fn;return mr("coordinate "+v,O,b,o.ORDER),O}a(m,"acoord");
function y(v){if(!(v instanceof x))throw new Error("EdwardsPoint expected")}a(y,"aedpoint");class x{static{
a(this,"Point")}static BASE=new x(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new x(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,b,_){this.X=m("x",O),this.Y=m("y",E),this.
Z=m("z",b,!0),this.T=m("t",_),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
x)throw new Error("extended point not allowed");let{x:E,y:b}=O||{};return m("x",E),m("y",b),new x(E,
b,o.ONE,o.mul(E,b))}static fromBytes(O,E=!1){let b=o.BYTES,{a:_,d:C}=i;O=De(se(O,b,"point")),we(E,"z\
ip215");let q=De(O),H=O[b-1];q[b-1]=H&-129;let I=dt(q),F=E?h:o.ORDER;mr("point.y",I,fn,F);let L=o.sqr(
I),B=o.sub(L,o.ONE),T=o.sub(o.mulN(C,L),_),{isValid:A,value:k}=l(B,T);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let P=p(k),j=(H&128)!==0;if(!E&&o.is0(k)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==P&&(k=o.neg(k)),x.fromAffine({x:k,y:E?o.create(I):I})}static fromHex(O,E=!1){
return x.fromBytes(Bo(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return we(E,"isLazy"),w.setWindowSize(this,O),E||this.multiply(dn),this}assertValidity(){let O=this,
{a:E,d:b}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:_,Y:C,Z:q,T:H}=O,I=o.sqr(_),F=o.
sqr(C),L=o.sqr(q),B=o.sqr(L),T=o.mul(I,E),A=o.mul(o.add(T,F),L),k=o.add(B,o.mul(b,o.mul(I,F)));if(!o.
eql(A,k))throw new RangeError("bad point: equation left != right (1)");let P=o.mul(_,C),j=o.mul(q,H);
if(!o.eql(P,j))throw new RangeError("bad point: equation left != right (2)")}equals(O){y(O);let{X:E,
Y:b,Z:_}=this,{X:C,Y:q,Z:H}=O,I=o.mul(E,H),F=o.mul(C,_),L=o.mul(b,H),B=o.mul(q,_);return o.eql(I,F)&&
o.eql(L,B)}is0(){return this.equals(x.ZERO)}negate(){return new x(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:b}=this,_=o.sqr(O),C=o.sqr(E),q=o.mul(o.sqr(b),dn),H=g(_),I=o.addN(O,
E),F=o.sub(o.subN(o.sqr(I),_),C),L=o.addN(H,C),B=o.subN(L,q),T=o.subN(H,C),A=o.mul(F,B),k=o.mul(L,T),
P=o.mul(F,T),j=o.mul(B,L);return new x(A,k,j,P)}add(O){y(O);let{d:E}=i,{X:b,Y:_,Z:C,T:q}=this,{X:H,Y:I,
Z:F,T:L}=O,B=o.mul(b,H),T=o.mul(_,I),A=o.mul(o.mulN(q,E),L),k=o.mul(C,F),P=o.sub(o.subN(o.mulN(o.addN(
b,_),o.addN(H,I)),B),T),j=o.subN(k,A),J=o.addN(k,A),oe=o.sub(T,g(B)),ae=o.mul(P,j),de=o.mul(J,oe),he=o.
mul(P,oe),_e=o.mul(j,J);return new x(ae,de,_e,he)}subtract(O){return y(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:b}=w.
mulSecret(this,O,c,R);return R([E,b])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===fn?x.ZERO:this.is0()||O===Tt?this:w.mulUnsafe(
this,O,R)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return w.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,b=O;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:_,Y:C,Z:q}=E,H=E.is0();b==null&&(b=H?o.create(Yo):o.inv(
q));let I=o.mul(_,b),F=o.mul(C,b),L=o.mul(q,b);if(H)return{x:o.ZERO,y:o.ONE};if(!o.eql(L,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:F}}clearCofactor(){return c===Tt?this:c===dn?this.double():c===Ea?this.
double().double():c===Yo?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:O,y:E}=this.
toAffine(),b=o.toBytes(E);return b[b.length-1]|=p(O)?128:0,b}toHex(){return So(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let R=a(v=>Ko(x,v),"normalize"),w=new un(x,u);return w.
bits>=6&&x.BASE.precompute(6),Object.freeze(x.prototype),Object.freeze(x),x}a(Xo,"edwards");function Qo(t,e,n={}){if(Rt(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;Re(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=K(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,h=2*c.BYTES;if(f!==void 0&&(Et(f,"hash.outputLen"),f!==h))throw new Error(
`hash.outputLen must be ${h}, got ${f}`);let p=K(o,"randomBytes")??lr,l=K(o,"toMontgomery"),g=K(o,"t\
oMontgomerySecret"),m=K(o,"adjustScalarBytes"),y=m===void 0?A=>A:m,x=K(o,"domain"),R=x===void 0?(A,k,P)=>{
if(we(P,"phflag"),k.length||P)throw new Error("Contexts/pre-hash are not supported");return A}:x;function w(A){
return u.create(dt(A))}a(w,"modN_LE");function v(A){let k=I.secretKey;se(A,I.secretKey,"secretKey");
let P=se(r(A),2*k,"hashedSecretKey"),j=y(P.slice(0,k)),J=P.slice(k,2*k),oe=w(j);return{head:j,prefix:J,
scalar:oe}}a(v,"getPrivateScalar");function O(A){let{head:k,prefix:P,scalar:j}=v(A),J=i.multiply(j),
oe=J.toBytes();return{head:k,prefix:P,scalar:j,point:J,pointBytes:oe}}a(O,"getExtendedPublicKey");function E(A){
return O(A).pointBytes}a(E,"getPublicKey");function b(A=Uint8Array.of(),...k){let P=pr(...k);return w(
r(R(P,se(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function _(A,k,P={}){Re(P,{},{},"optio\
ns"),A=De(se(A,void 0,"message"));let j=K(P,"context");j!==void 0&&(j=De(se(j,void 0,"context"))),s&&
(A=s(A));let{prefix:J,scalar:oe,pointBytes:ae}=O(k),de=b(j,J,A),he=i.multiply(de).toBytes(),_e=b(j,he,
ae,A),Ye=u.create(de+_e*oe);if(!u.isValid(Ye))throw new Error("sign failed: invalid s");let pe=pr(he,
u.toBytes(Ye));return se(pe,I.signature,"result")}a(_,"sign");let C={zip215:K(o,"zip215")};function q(A,k,P,j=C){
Re(j);let J=K(j,"context"),oe=K(j,"zip215"),ae=oe===void 0?!!C.zip215:oe,de=I.signature;A=De(se(A,de,
"signature")),k=se(k,void 0,"message"),P=De(se(P,I.publicKey,"publicKey")),ae!==void 0&&we(ae,"zip21\
5"),R(Uint8Array.of(),J===void 0?Uint8Array.of():se(J,void 0,"context"),!!s),s&&(k=s(k));let he=de/2,
_e=A.subarray(0,he),Ye=dt(A.subarray(he,de)),pe,Ce,Xe;try{pe=t.fromBytes(P,ae),Ce=t.fromBytes(_e,ae),
Xe=i.multiplyUnsafe(Ye)}catch{return!1}if(!ae&&pe.isSmallOrder())return!1;let it=b(J,_e,P,k);return Ce.
add(pe.multiplyUnsafe(it)).subtract(Xe).clearCofactor().is0()}a(q,"verify");let H=c.BYTES,I={secretKey:H,
publicKey:H,signature:2*H,seed:H};function F(A){return A=A===void 0?p(I.seed):A,se(A,I.seed,"seed")}
a(F,"randomSecretKey");function L(A){return vt(A)&&A.length===I.secretKey}a(L,"isValidSecretKey");function B(A,k){
k!==void 0&&we(k,"zip215");try{return!!t.fromBytes(A,k===void 0?C.zip215:k)}catch{return!1}}a(B,"isV\
alidPublicKey");let T={getExtendedPublicKey:O,randomSecretKey:F,isValidSecretKey:L,isValidPublicKey:B,
toMontgomery(A){if(l===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return l(t.fromBytes(A))},toMontgomerySecret(A){if(g===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return g(A)}};return Object.freeze(I),Object.freeze(T),Object.freeze(
{keygen:Wo(F,E),getPublicKey:E,sign:_,verify:q,utils:T,Point:t,lengths:I})}a(Qo,"eddsa");var Rr=BigInt(1),Jo=BigInt(2);var Aa=BigInt(5),Ra=BigInt(8),Tr=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Ta={p:Tr,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Ra,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function ka(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Tr,c=t*t%
s*t%s,u=ve(c,Jo,s)*c%s,f=ve(u,Rr,s)*t%s,h=ve(f,Aa,s)*f%s,p=ve(h,e,s)*h%s,l=ve(p,n,s)*p%s,g=ve(l,r,s)*
l%s,m=ve(g,o,s)*g%s,y=ve(m,o,s)*g%s,x=ve(y,e,s)*h%s;return{pow_p_5_8:ve(x,Jo,s)*t%s,b2:c}}a(ka,"ed25\
519_pow_2_252_3");function ns(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(ns,"adjustScalarBytes");var es=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function Sa(t,e){let n=Tr,
r=Q(e*e*e,n),o=Q(r*r*e,n),s=ka(t*o).pow_p_5_8,i=Q(t*r*s,n),c=Q(e*i*i,n),u=i,f=Q(i*es,n),h=c===t,p=c===
Q(-t,n),l=c===Q(-t*es,n);return h&&(i=u),(p||l)&&(i=f),Do(i,n)&&(i=Q(-i,n)),{isValid:h||p,value:i}}a(
Sa,"uvRatio");var kr=Xo(Ta,{uvRatio:Sa}),ts=kr.Fp;function Ba(t){let{y:e}=t;return ts.toBytes(ts.div(
Rr+e,Rr-e))}a(Ba,"toMontgomery");function $a(t){let e=kr.Fp.BYTES;return Ae(t,e),ns(cr(t.subarray(0,
e))).slice(0,e)}a($a,"toMontgomerySecret");function _a(t){return Qo(kr,cr,Object.assign({adjustScalarBytes:ns,toMontgomery:Ba,toMontgomerySecret:$a,
zip215:!0},t))}a(_a,"ed");var kt=_a({});var hn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Sr=a(t=>hn?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function pn(t,e,n){if(hn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=hn.createPublicKey({key:o,
format:"jwk"});if(hn.verify(null,e,s,n))return!0}catch{}}return kt.verify(n,e,$(t,32),{zip215:!0})}a(
pn,"goodSignature");function xe(t){let e=!1;try{e=!kt.Point.fromHex(t,!1).isSmallOrder()}catch{}d(e,
`${t} is no public key, or a weak one`)}a(xe,"checkKey");var W=a(t=>D("",t).slice(0,16),"keyID"),ln="\
0".repeat(16),ie=1,tt=2,rs=3,os=7,gn=9,ss=10,St=11,yn=15;function is(t,e,n){return N(U("juno1"),z(t,
1),$(e),n)}a(is,"toBeSigned");function ge(t,e,n,r,o,s){let i=pn(t,is(e,n,r),o);d(i,`the signature of\
 ${s} is not one of key ${W(t)}`)}a(ge,"checkSignature");function Ia(t){let e="this client reads pla\
in key files only";d(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),d(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);d(n,"this is no key fil\
e");let r=$(n[2]),o=M(kt.getPublicKey(r));return d(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:W(o)}}a(Ia,"readKey");function mn(t,e,n,r){return kt.sign(is(e,n,r),t.secret)}
a(mn,"sign");var Te=["","term-start","command","batch","config","key","mode","noop"],Ee=4;function nt(t){let[e,n,
r]=[t.u64(),t.u64(mt),t.byte(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(nt,
"readHeader");function ke(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(mt)],[o,s]=[t.byte(1,2,3,4,5,6,7),t.sized(
524288)];return d(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}a(ke,"re\
adEntry");function X(t,e,n){let r=N(z(e,8),z(n.term,8),z(n.time,8),z(n.type,1));return D("juno1/entr\
y",t,r,n.payloadHash)}a(X,"chainHash");function wn(t){let e=t.at;t.byte(1);let n=t.u32(),r=a(w=>({node:w.
u32(),address:w.line(),key:w.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],i=t.list(100,w=>({
name:w.name(),key:w.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];d(t.uvarint(),"no checkpoints");
let f=[...o,...s,...i].map(w=>w.key),h=new Map(f.map(w=>[W(w),w])),p=new Map(o.map(w=>[w.node,w.key])),
l=[...o,...s].map(w=>w.node);for(let w of[o,s]){let v=w.every((O,E)=>E===0||w[E-1].node<O.node);d(v,
"nodes that are not in order")}d(Jt(i.map(w=>w.name)),"administrators that are not in order"),d(!l.includes(
0)&&new Set(l).size===l.length,"a node twice, or node 0"),d(h.size===f.length&&!h.has(ln),"a key tha\
t is there twice"),d(c<=i.length,"more approvals wanted than there are administrators"),d(p.has(u),"\
a first leader who does not vote");let g=new Map(i.map(w=>[W(w.key),w.key])),m=new Map(i.map(w=>[W(w.
key),w.name])),y=Math.floor((o.length-1)/3),x=Math.ceil((o.length+y+1)/2),R=D("juno1/config",t.since(
e));return{epoch:n,voters:p,admins:g,names:m,keys:h,threshold:c,faulty:y,quorum:x,hash:R}}a(wn,"read\
Membership");function Oe(t){let e=t.byte(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):e;t.u64(mt);
let o=t.bytes(32),s=t.byte(0,1)===1,i=wn(t),c=a(v=>({name:v.name(),role:v.byte(1,2),key:v.hex(32)}),
"client"),u=t.list(1e4,c),f=r===2?t.byte(1,2):0,h=a((v,O)=>String.fromCharCode(...o.subarray(v,O)),"\
tag"),p=f===2&&h(0,11)==="juno1/rules"&&o[11]>=3,l=p?o[11]:0,g=p&&h(12,20)==="/protect";d(!g||i.threshold,
"client protection without administrators"),d(i.epoch===0,"a genesis of a later epoch"),d(new Set(u.
map(v=>v.name)).size===u.length,"a client twice");let m=new Set(u.map(v=>W(v.key)));d(m.size===u.length&&
!m.has(ln),"a client's key that is there twice");for(let v of[...i.keys.values(),...u.map(O=>O.key)])
xe(v);let y=D("juno1/genesis",t.since(n)),x=e===3?t.list(64,Na):[];d(e!==3||x.length,"a recovered le\
dger without a recovery");let[R,w]=[y,0];for(let{ends:v,predecessor:O,term:E,next:b,at:_}of x)w+=v.length+
1,d(O===R,"a recovery of another ledger"),d(Number(E>>32n)+1===w&&b.epoch===w,"a recovery of another\
 epoch"),R=_.hash;return{ledger:R,open:s,membership:i,clients:u,upgraded:p,rules:l,protects:g,origin:y,
recoveries:x}}a(Oe,"readGenesis");function Na(t){let e=a(w=>({before:w.hex(32),entry:ke(w),certificate:Br(
w)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(mt),t.sized(524288)],i=t.byte(0,1)?Br(t):void 0,
[c,u]=[pt(t,100),pt(t,100)],f=S(s,w=>{w.byte(2);let[v,O]=[w.hex(32),wn(w)];return{previous:v,next:O,
predecessor:w.hex(32),head:w.position()}}),{head:h,next:p}=f;d(h.index<2n**63n-1n,"a recovery after \
too many entries");for(let w of p.keys.values())xe(w);let[l,g]=[h.index+1n,D("",s)],m={index:l,hash:X(
h.hash,l,{term:r,time:o,type:Ee,payloadHash:g})},y=a(w=>M(z(w,8)),"u64"),x=`${y(r)}${y(o)}04${g}`,R=`\
010201${y(r)}${y(l)}${m.hash}00${h.hash}${x}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,
halts:u,...f,at:m,end:R}}a(Na,"readRecovery");function Pa(t){let e=t.at;t.byte(1);let[n,r,o]=[t.u64(),
t.u32(),t.byte(0,1,2,3)],s=o&1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();d(r,"a v\
ote of node 0");let u=t.since(e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.
hex(8),signature:t.bytes(64)}}a(Pa,"readVote");function Ne(t){let e=xn(t);return d(e.before&&e.first,
"a certificate that does not stand alone"),{...e,before:e.before,first:e.first}}a(Ne,"readCertificat\
e");function xn(t){let e=Br(t);return d(!e.prepare,"no commit certificate"),e}a(xn,"readProof");function Br(t){
let e=t.at;t.byte(1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,
Pa)];if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),nt(
t)],f=[u,...t.list(65536,nt)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.
since(e)}}a(Br,"readAny");function pt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));
return d(Jt(n.map(r=>r.id)),"approvals that are not in order"),n}a(pt,"readApprovals");function Bt(t){
t.byte(1);let[e,n]=[t.hex(32),wn(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:pt(t),approvals:pt(
t)}}a(Bt,"readChange");function $r(t){let e=t.byte(1,2,3),n=e===2,r=n?t.byte(3,4):0,[o,s]=[!n&&t.byte(
0,1)===1,t.uvarint()],[i,c]=e===3?[!1,o]:[o,void 0];t.text(1024);let u=t.since(0);return{upgrade:n,rules:r,
halted:i,protects:c,nonce:s,body:u,approvals:pt(t,100)}}a($r,"readModeChange");function fe(t){t.byte(
1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.uvarint()],[s,i]=[t.bytes(1)[0],t.text(65536)],
c=e===2?t.uvarint():0n,u=e===2?t.list(63,m=>m.hex(8)):[];d(e!==2||c||u.length,"a long form without a\
 reason"),d(Jt(u)&&!u.includes(n),"cosigners that are not in order"),d(r,"request 0");let f=t.since(
0),h=e===1?new Uint8Array:t.bytes(64),p=u.map(()=>t.bytes(64)),l=N(f,...p);return{kind:ie,...{form:e,
key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:u},cosigned:f,cosignatures:p,body:l,signature:h}}
a(fe,"readCommand");function Le(t){let e=t.byte(1,2)===2,[n,r,o]=[t.hex(8),t.uvarint(),t.uvarint(e?110000n:
4095n)];d(o&&r&&r+o<=ue,"a batch without commands or numbers");let[s,i]=[t.hex(32),t.since(0)];return{
kind:tt,atomic:e,key:n,first:r,count:o,root:s,body:i,signature:t.bytes(64)}}a(Le,"readBatchHead");function $t(t){
let e=t.byte(1,2),[n,r,o]=[t.byte(1,3,e===1?2:4),t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(
1,2),t.hex(32)],f=N(U("juno1/request"),t.since(s),z(0,1)),h=t.hex(8),p=N(U("juno1/key-approval"),z(n,
1),t.since(s)),l=t.since(0),g=t.bytes(64),m=e===2?pt(t,100):[];d(o,"request 0"),d(/[^0]/.test(u)===(n!==
3),"with or without a new key"),d(g.some(Boolean)===(n!==3),"with or without a proof of possession"),
d(h!==ln==(n!==1),"with or without a key that ends");let y=t.since(0);return{kind:ss,key:r,request:o,
...{action:n,client:i,role:c,fresh:u,ends:h,unsigned:l,possessed:g},...{version:e,requested:f,approved:p,
approvals:m},body:y,signature:t.bytes(64)}}a($t,"readKeyChange");function bn(t){let e=t.at,[n,r,o,s]=[
t.byte(1,2),t.byte(1,2),t.text(32),t.text(65536)];n===2&&(d(t.uvarint(),"a program that cost nothing"),
t.text(128),t.bytes(32));let i=D("juno1/result",t.since(e)),c=t.text(65536);return d((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).
test(o),`status ${r}, code ${o}`),{code:o,value:s,message:c,hash:i}}a(bn,"readResult");function _r(t){
t.byte(1);let[e,n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();d(e&&r&&s.index,"an answe\
r of nobody or to nothing");let i=t.since(0),c=bn(t),u={node:e,client:n,request:r,command:o,at:s,result:c},
f=N(i,$(c.hash));return{...u,body:f,key:t.hex(8),signature:t.bytes(64)}}a(_r,"readAnswer");var En="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",ye=a(t=>Number(
t>>32n),"epochOf");function _t(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=ye(r.term)+(r.type===Ee?1:
0);d(ye(e.term)===o,"an entry of another epoch"),d(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(_t,"checkOrder");function On(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(X(r.at(-1)??n.before,c,i))}d(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),_t(n.headers);let o=n.first.type===Ee&&ye(n.first.term)===
ye(n.term);d(n.first.term===n.term||o,"a certificate of another term than its entry"),d(ye(n.term)===
e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`node${i.node}`,
e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;d(f,`a vote of ${c} that does not co\
unt`),s.push(i.node);let h=a(p=>p&&r[Number(p.index-n.at.index)]===p.hash,"on");d(h(i.prepared)||n.prepare&&
h(i.accepted),`a vote of ${c} for something else`),d(i.key===W(u),`a vote under a key that is not th\
at of ${c}`),ge(u,rs,t,i.body,i.signature,c)}return d(s.length>=e.quorum,`${s.length} votes, ${e.quorum}\
 are a quorum`),s}a(On,"checkCertificate");function as(t){return{members:t.membership,begin:{index:0n,
hash:t.origin},time:0n}}a(as,"firstEpoch");function It(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,c={index:r.index,hash:X(o,r.index,r)};d(r.type===Ee&&ce(c,s.at),"an epoch that ends with\
 another entry");let u=r.index>e.begin.index&&r.time>=e.time;d(u,"an epoch that ends too early"),d(r.
index>1n||o===e.begin.hash,"a first entry that follows no genesis"),d(!s.prepare,"an epoch whose end\
 is not committed"),On(t,i,s);let f=S(r.payload,Bt);return Ir(t,i,f),{members:f.next,begin:c,time:r.
time}}a(It,"nextEpoch");function Ir(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;d(n.previous===
e.hash,"a change of other members"),d(r.epoch===e.epoch+1,"an epoch that is not the next one"),Fe(t,
e,gn,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));d(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:u,signature:f}of s){let h=r.keys.get(u);d(h&&c.includes(u),
"a proof of possession of a key that is not new"),xe(h),ge(h,yn,t,i,f,"a proof of possession")}}a(Ir,
"checkChange");function Fe(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;d(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);d(u,`an approval by ${i}, wh\
o is no administrator`),ge(u,n,t,r,c,"an approval")}}a(Fe,"checkApprovals");function An(t,e,n){let r=ze(
e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};d(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=On(t,r.members,n),i=!o||n.first.type!==Ee||ce(n.at,o.begin);return d(i,"an epoch w\
ith two ends"),d(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
An,"checkFinal");function ze(t,e,n){let r=ye(e),[o,s]=[t[r],t[r+1]];d(o,`epoch ${r}, whose members a\
re not proven`),d(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||ce(n,s.begin);return d(i,`an entry of epoch ${r} after it ended`),o}a(ze,"inForce");function Rn(t,e,n,r){
let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];d(i!==void 0,"a path \
that is too short"),o=e%2n===0n?D("",o,i):D("",i,o)}return d(s===r.length,"a path that is too long"),
o}a(Rn,"merkleRoot");function Se(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(Se,"timeText");var rt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function Nt(t,e){return t.recoveries.find(r=>ye(e)<=ye(r.term))?.predecessor??t.ledger}a(Nt,"idOf");
function ot(t,e=[]){let n=[as(t)],r=a(s=>X(s.before,s.entry.index,s.entry)+M(s.certificate.bytes),"n\
ame"),o=[];for(let s of t.recoveries){for(let{before:i,entry:c,certificate:u}of s.ends){d(u.before&&
u.first,"a certificate that does not stand alone");let f={before:i,entry:c,certificate:{...u,before:u.
before,first:u.first}};n.push(It(s.predecessor,n.at(-1),f)),o.push(r(f))}n.push(Ha(n,s)),o.push(s.at.
hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(It(t.ledger,n.at(-1),s)):d(r(s)===o[i],"an e\
nd of an epoch that is not the genesis's")}),n}a(ot,"proveEpochs");function Ha(t,e){let[{members:n,begin:r,
time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(n.epoch)<<32n,o];if(s){let{before:g,first:m}=s;
d(g&&m,"a certificate that does not stand alone"),ze(t,s.term,s.at),On(e.predecessor,n,{...s,before:g,
first:m}),i=m.type===Ee?{index:s.at.index-1n,hash:g}:s.at,[c,u]=[s.term,m.time>u?m.time:u]}d(ce(e.head,
i),"a recovery after another entry than the certified one"),d(e.term===c&&e.time>=u,"a recovery of a\
nother term, or before its head"),d(e.previous===n.hash,"a recovery of other members"),Fe(e.predecessor,
n,gn,$("02"+e.at.hash),e.approvals);let f=N($("0101"),re(ue),le(U(`superseded by ledger ${e.at.hash}`)));
Fe(e.predecessor,n,St,f,e.halts);let h=i.index;if(s?.prepare){let g=s.votes.map(y=>y.committed.index).
sort((y,x)=>y>x?-1:+(y<x)),m=g[n.faulty]>r.index?g[n.faulty]:r.index;m<h&&(h=m)}let p=[...n.names].filter(
([g])=>e.approvals.some(m=>m.id===g)),l={...e,committed:h,names:p.map(([,g])=>g)};return{members:e.next,
begin:e.at,time:e.time,recovery:l}}a(Ha,"recoveredEpoch");var cs=a(t=>t.flatMap(e=>e.recovery??[]),"\
recoveriesOf");function Tn(t){let e=cs(t).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor}\
 after entry ${r.head.index}/${r.head.hash}, by a recovery dated ${Se(r.time)} that these administra\
tors of epoch ${ye(r.term)} approved: ${ut(r.names.join(", "))}`);return e.length?[...e,"not proven:\
 that a recovery lost no entries, or that no other ledger continues the same one"]:[]}a(Tn,"recovery\
Sentences");function kn(t,e,n){let r=e&&S(e,Oe),o=[void 0,t.ledger,r?.ledger].includes(n);return d(o,
`it is of ledger ${t.ledger}`),r}a(kn,"readSuccessor");function Sn(t,e,n){if(!e)return Tn(t.epochs);
let r=ot(e);if(e.ledger!==t.ledger){let s=cs(r).find(u=>u.predecessor===t.ledger);d(s,`it is of ledg\
er ${t.ledger}, which the successor does not continue`);let c=t.epochs.slice(0,ye(s.term)+1).every((u,f)=>ce(
u.begin,r[f].begin));d(c,"two histories: an epoch with two ends"),Ca(t,s)}let o=[`proven: entry ${t.
index} is in the history of ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this \
is the successor you mean; compare its hash"),[...o,...Tn(r)]}a(Sn,"lineage");function Ca(t,e){let n=t.
chain[Number(e.head.index-t.index)];n!==e.head.hash&&(d(t.index<e.head.index&&t.term<=e.term,`lost i\
n the recovery: the receipt proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} d\
oes not have it: that one continues after entry ${e.head.index}/${e.head.hash}`),d(t.index<=e.committed||
!n&&t.committedIn<=e.term,`the genesis does not show whether the entry is inherited: the entries aft\
er ${e.committed} were only prepared when ledger ${t.ledger} was recovered; verify the successor's d\
irectory or export with --known ${t.index}/${t.chain[0]}`))}a(Ca,"checkInherited");function Ua(t,e){let n=/^juno carrier ([123])\n\0$/.exec(new TextDecoder().decode(t.subarray(0,16)));
d(n,"this is no export");let r=qa(Ma(t.subarray(16)),n[1]!=="1",e),{ledger:o,tip:s}=r;r.settle(!0),d(
ce(r.proven,s),`nothing proves the entries behind ${r.proven.index}`);let i=[`proven: entries 1 to ${s.
index} are in ledger ${o}, and none is missing`,`proven: the chain hash of the last one is ${s.hash}`,
`proven: clients signed ${r.signed} commands and changes of keys, each there once`,"not checked: wha\
t came of them; juno verify executes them again",...Tn(r.epochs),En];return e||i.push("not proven: t\
hat this is the ledger you mean; compare its hash"),i}a(Ua,"verifyExport");var ja=1<<29;function Ma(t){
let e=[],n=0,r=new Ro(o=>{n+=o.length,d(n<=ja,"more than 512 MiB of contents, which juno verify can \
check"),e.push(o)});try{return r.push(t,!0),N(...e)}catch(o){throw o instanceof Y?o:new Y(`this expo\
rt is damaged: ${o}`)}}a(Ma,"unpack");var[Bn,Nr,Pr,Hr,us]=[1,4,5,6,7];function qa(t,e,n){let r=new je(
t),o=e?[Bn,us,Nr,Hr]:[Bn,Nr,Pr,Hr],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);d(u!==2&&u!==3,
"it begins with a state: only whole ledgers are checked here");let f=new je(r.bytes(r.u32()));r.bytes(
4);let h=o.indexOf(e&&u===Pr?Nr:u),p=h>i||h===i&&u!==Bn;if(d(f.data.length&&p,`a frame of type ${u} \
in the wrong place`),i=h,u===Bn){let l=S(f.data,Oe);d((n??l.ledger)===l.ledger,`it is of ledger ${l.
ledger}`),s=new Ur(l);continue}if(d(s,"an export without a genesis"),u===Hr){let[l,g,m]=[f.u64(),f.u64(),
f.hex(32)],y=!l&&g===s.tip.index&&f.at===f.data.length;return d(y&&m===D("",t.subarray(0,c)),"an exp\
ort that was changed"),d(r.at===t.length,"something behind the end"),s}if(u===us)s.end(S(f.data,Da));else if(u===
Pr)s.record(f,e);else for(;f.at<f.data.length;)s.append(ke(f))}}a(qa,"readFrames");function Da(t){let[
e,n]=[t.hex(32),ke(t)];return{before:e,entry:n,certificate:Ne(t)}}a(Da,"readEnd");var Cr=2,fs=4096n,
Ur=class{constructor(e){this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=ot(e),
this.tip=this.proven={index:0n,hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.
upgraded=e.upgraded,this.rules=e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,
key:o}of e.clients)this.keys.set(W(o),{client:n,role:r,key:o}),this.lines.set(n,[W(o)])}genesis;static{
a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[void 0];waiting=[];keys=new Map;requests=new Map;members;mode={
halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){let n=Number(e.certificate.
term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(It(this.ledger,this.epochs.at(-1),e));return}let{
index:o}=e.entry,s={index:o,hash:X(e.before,o,e.entry)};d(ce(r.begin,s),`epoch ${n} with two ends`)}record(e,n){
let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);if(d(!n||o<=this.tip.index,"a record \
before its entry"),r===32){let i=S(s,xn);d(i.at.index===o,"a record that speaks of another entry"),this.
waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=S(s,p=>(p.byte(1),[p.sized(524288),Ne(p)])),
{first:u,before:f}=c,h=u.type===Ee&&u.payloadHash===D("",i);d(h&&c.at.index===o,"a record that speak\
s of another entry"),this.end({before:f,certificate:c,entry:{index:o,payload:i,...u}})}}settle(e){for(;this.
waiting.length;){let n=this.waiting[0],o=n.votes.map(p=>p.prepared?.index??0n).reduce((p,l)=>p>l?p:l,
n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<this.epochs.length)&&!e)return;this.waiting.
shift();let i=Number(n.at.index);d(this.hashes[i]===n.at.hash&&i,`a certificate of an entry ${i} tha\
t is not there`);let c=n.before??this.hashes[i-1],u=n.first??this.headers[i],f=this.headers.slice(i,
Number(o)+1),h=n.first?n.headers:f;An(Nt(this.genesis,n.term),this.epochs,{...n,before:c,first:u,headers:h}),
n.at.index>this.proven.index&&(this.proven=n.at)}if(e){d(!this.batch?.head.atomic,"an atomic batch t\
hat is not complete");for(let{begin:n}of this.epochs){let r=this.hashes[Number(n.index)];d((r??n.hash)===
n.hash,"an epoch that ended with another entry")}}}append(e){d(e.index===this.tip.index+1n,`entry ${e.
index} behind entry ${this.tip.index}`);let n=this.headers.at(-1);n&&_t([n,e]);let r=this.genesis.recoveries.
find(i=>i.at.index===e.index);r?this.recover(e,r):this.judge(e);let{payload:o,...s}=e;this.headers.push(
s),this.tip={index:e.index,hash:X(this.tip.hash,e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){
d(!this.batch,"a batch that is not complete"),d(X(this.tip.hash,e.index,e)===n.at.hash,"another entr\
y than the recovery"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===ue&&(this.mode=
{halted:!1,nonce:0n})}judge(e){let n=Te[e.type];if(n==="command")return this.command(e);if(d(!this.batch,
"a batch that is not complete"),n==="batch"){let r=S(e.payload,Le);d(!this.mode.halted,"a batch whil\
e the ledger is halted"),d(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=S(e.payload,Bt);Ir(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=S(e.payload,$r);if(r.protects!==void 0){d(this.upgraded,"client protection before rules ve\
rsion 3"),d(r.nonce>this.protection.nonce,"a change of protection that was there before"),Fe(this.signing,
this.members,St,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}d(r.nonce>this.
mode.nonce,"a halt or resume that was there before");let o=this.members;if(r.upgrade&&!o.threshold){
let s=new Map([...o.voters.values()].map(i=>[W(i),i]));o={...o,admins:s,threshold:s.size}}Fe(this.signing,
o,St,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,r.rules)}else
d(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=S(e.payload,fe);
d(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);if(d(!n.expires||
n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),d(n.form===1==!!this.
batch,"a command in no batch, or in that of others"),!this.batch)return this.check(r,n);let{head:o,leaves:s}=this.
batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);d(i,"a command that is not the next one \
of its batch"),d(!o.atomic||e.time===this.headers.at(-1)?.time,"an atomic batch of two times"),s.push(
D("\0",e.payload)),!(s.length<o.count)&&(d(La(s)===o.root,"a batch of other commands than were signe\
d"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return d(r&&n.index<=(r.until??n.index),`e\
ntry ${n.index} by key ${e}`),r}check(e,n){ge(e.key,n.kind,this.signing,n.body,n.signature,e.client)}use(e,n){
let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%fs),s=r.highest-n<fs&&r.used[o]!==n;d(n>
r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,n>r.highest&&(r.highest=n),this.requests.
set(e,r),this.signed++}changeKey(e){let n=S(e.payload,$t),r=this.signer(n.key,e);this.check(r,n),d(n.
version===1||this.upgraded,"a key change of version 2 before rules version 3");let o=this.lines.get(
n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;if(n.action===1)d(!s||n.version===
1&&!i,"a name that is taken");else{let h=n.version===2?o.includes(n.ends):o.at(-1)===n.ends;d(h&&(i||
n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(n,r,s),this.use(r.client,
n.request),i&&(s.until=e.index),n.action===3)return;let c=W(n.fresh);xe(n.fresh),d(!this.keys.has(c),
"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["00".repeat(32),n.requested];
ge(n.fresh,yn,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,role:n.role,key:n.fresh}),
n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){let o=n.client===e.client;
if(d(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.length)Fe(this.signing,this.
members,e.kind,e.approved,e.approvals);else if(e.action===2)d(o&&n.role===e.role,"a key that somebod\
y else rotated");else if(!(o&&e.action===3)){d(n.role===Cr,"a key that a client changed for another");
let s=e.action===3?r?.role===Cr:r||e.role===Cr;d(!(this.protection.on&&s),"a key change that adminis\
trators must approve")}}};function La(t){for(;t.length>1;){let e=[];for(let n=0;n<t.length;n+=2){let[
r,o]=[t[n],t[n+1]];e.push(o===void 0?r:D("",r,o))}t=e}return t[0]}a(La,"rootOf");var st="##CODE",Fa=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Pt=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
za=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function Mr(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(st);if(Pt.test(e)&&(!n||ds(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&ds(e,!0))return 2;if(Fa.
test(e))return 0;let r=[...e.matchAll(za)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(Mr,"languageOf");var Ka=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
Ga=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function hs(t){let e=Mr(t),[n,r]=[t.indexOf(st),t.lastIndexOf(st)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+st.length));if(e===1&&!o&&Va(t.slice(0,n))||(e!==1||r>n)&&Za(t.slice(r+st.length)))throw new TypeError(
`the text has two readings: ${st} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(hs,"onlyLanguageOf");function Va(t){let e=Ka.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=jr(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!jr(t,1/0).closed}a(Va,"opensC\
ode");function Za(t){let e=Ga.exec(t);return e!==null&&(!e[1]||jr(t,-1/0).closed)}a(Za,"isWhole");function jr(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(jr,"o\
penAtEnd");function ds(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(st,s))return!1}}return!r&&n===0}a(ds,"marksAr\
eText");var Wa=/^[ \t\r\n]*(Post|Group|(Reverse|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2} +on +[0-9-]+)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
ps=a(t=>Wa.test(t)&&Mr(t)===3,"isIdempotent");var ne=class extends Error{static{a(this,"Problem")}status=0;details={}},Be=class extends ne{static{
a(this,"Unavailable")}},Ke=class extends ne{static{a(this,"NumberUsed")}status=409},$e=class extends ne{static{
a(this,"NumberTooOld")}status=409},Ht=class extends ne{static{a(this,"PendingReference")}status=409},
lt=class extends Error{constructor(n,r,o){let s=o?`repeat the call with the idempotency key ${JSON.stringify(
o)}`:"submit the same payload again";super(`the command may be in the ledger: ${s}`,{cause:r});this.
payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{a(this,"Unknown")}},_n=a(t=>new Promise(
e=>setTimeout(e,t)),"pause"),Ct=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase6\
4"),Ut=a(t=>Uint8Array.from(atob(t),e=>e.charCodeAt(0)),"fromBase64"),Ya=6e4,$n=class{constructor(e,n){
this.url=e;this.token=n}url;token;static{a(this,"Gateway")}async open(e,n={},r){let o={"Content-Type":"\
application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["Idempotency-Key"]=r);
let s=await fetch(this.url+e,{headers:o,...n});if(s.ok)return s;throw Qa(s.status,await s.text())}send(e,n,r="\
POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(e,{...s,signal:AbortSignal.timeout(
Ya)},o)}async ask(e,n,r="POST",o){return(await this.send(e,n,r,o)).json()}async query(e,n){let{rows:r,
lacks:o}=await this.ask("/v1/query",qr(e,n));return o&&console.warn(`juno: the result lacks entries \
1 to ${o}, which are not held there`),r}};function qr(t,e){let n=e.map(o=>typeof o=="bigint"?Xa(o):o),
r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(qr,"questionBody");var Xa=a(t=>({
type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");function Qa(t,e){let n=[
408,429].includes(t)||t>=500?Be:ne,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}
return r}a(Qa,"problemOf");function Ja(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(Ja,"debit");function ec(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(ec,"credit");function ls(t){let e=t.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...t,tags:t.tags??{},postings:e}}a(ls,"postedEntry");var tc=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var gs=a((t,e)=>e?gs(e,t%e):t,"gcd");function Pe(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&tc.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",gs(i,c)];[i,c]=[i/f,c/f];for(let h=0,p=1n;1n<<BigInt(h)<=c;h++,p*=10n){if(p%c)continue;let l=String(
i*p/c).padStart(h+1,"0");return u+(h?`${l.slice(0,-h)}.${l.slice(-h)}`:l)}return`${u}${i}%${c}`}a(Pe,
"amountText");var nc=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Dr={day:86400,hour:3600,minute:60,second:1};function rc(t){let[,e,n,r="",o="+00",s="00"]=nc.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(rc,"parseTime");function In(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?rc(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(In,"untilText");function ys(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Dr[e[2]];if(n===0||n>36500*Dr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Dr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(ys,"durationText");var jt="[A-Z][A-Z0-9]{0,31}",Pn="asset|liability|equity|income|expense",Hn="open|blocked|frozen|clos\
ed",oc={'"':'\\"',"\\":"\\\\","\n":"\\n"};function be(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>oc[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(be,"quote");function xs(t,e){let n=`Group key ${be(e)}`;return Pt.test(t)?t.startsWith("Grou\
p")?n+t.slice(5):`${n} { ${t} }`:`${n} { Do ${be(t)} }`}a(xs,"withKey");function Cn(t,e){for(let n of Object.
keys(t))if(n!=="idempotencyKey"&&!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(Cn,
"checkOptions");var ms=256;function Nn(t,e){let n=be(t);if(t==="")throw new RangeError(`${e} is empt\
y`);if(U(t).length>ms)throw new RangeError(`${e} has more than ${ms} bytes`);if(/\p{Cc}/u.test(t))throw new RangeError(
`${e} has a control character`);return n}a(Nn,"quoteName");function me(t,e,n){if(typeof t=="string"&&
new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(0,80)}" is not ${n}`)}
a(me,"bareWord");function Lr(t){t!==void 0&&me(t,"[!-~]{1,200}","an idempotency key: 1 to 200 visibl\
e ASCII characters")}a(Lr,"checkIdempotencyKey");function Mt(t){if(me(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d",
"a date such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`ther\
e is no day ${t}`)}a(Mt,"dateText");function ws(t){if(Object.prototype.toString.call(t)!=="[object O\
bject]")throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>M(
U(e))<M(U(n))?-1:1)}a(ws,"sorted");var Ge=class{static{a(this,"Clauses")}words;body={};needs;constructor(e,n,r){
this.words=[e],Cn(n,r)}write(e,n){return{text:this.words.join(" "),method:e,path:n,body:this.body,needs:this.
needs}}name(e,n,r){this.words.push(`${e} ${Nn(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&
(this.words.push(e,me(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Pe(e);return this.words.push(
r,me(n,jt,"a currency such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(
e,n,r);let o={};for(let[s,i]of ws(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){
for(let[n,r]of ws(e))this.words.push("tag",Nn(n,"the key of a tag"),be(r)),this.body.tags={...e}}header({
id:e,reference:n,date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("re\
f","reference",n),r!==void 0&&this.words.push("date",this.body.date=Mt(r)),o!==void 0&&o!==""&&this.
words.push("memo",be(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("\
an entry has no postings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&
this.words.push(`${this.words.pop()},`),this.words.push(me(r,"debit|credit","debit or credit")),this.
words.push(Nn(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(
`${c}: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",In(e)),n!==void 0&&this.
words.push("for",this.body.for=ys(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),this.header(e)}part({amount:e,currency:n,postings:r}){if(e===void 0&&n===void 0)return r!==
void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||r!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let o=this.money(e,n);if(o[0]===
"-")throw new RangeError(`${o}: the amount has no sign`);return Object.assign(this.body,{amount:o,currency:n}),
!0}currencies(e){if(e===void 0)return;if(this.needs="the setting currencies",e==="any")return this.choice(
"currencies",e,"any");if(!Array.isArray(e)||!e.length||new Set(e).size<e.length)throw new RangeError(
'currencies: want "any", or a list of one or more different currencies');let n=e.map(r=>me(r,jt,"a c\
urrency such as USD")).sort();this.words.push("currencies",n.join(", ")),this.body.currencies=n}settings({
kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.choice("kind",e,Pn),this.limit("floor",n,"none|0"),
this.limit("ceiling",r,"none"),this.currencies(o),this.tags(s)}},Un=["id","reference","date","memo",
"tags"],bs=["kind","floor","ceiling","currencies","tags"],Fr=["of","reference","memo"],zr=["amount",
"currency","postings"],vs=["until","duration"];function jn(t,e){let n=new Ge("Post",e,Un);return n.header(
e),n.postings(t),n.write("POST","/v1/journal")}a(jn,"post");function Es(t,e){let n=new Ge("Reverse",
e,Un);return n.name("","reverses",t),n.header(e),n.write("POST","/v1/journal/reversals")}a(Es,"rever\
se");function qt(t,e,n,r){if(typeof n!="object")throw new TypeError(`want an object of options, not ${n}`);
let o=new Ge(t,n,r);return o.name("","entry",e),o.needs=t,o}a(qt,"about");function Os(t,e){let n=qt(
"Reverse",t,e,[...Un,...zr]);if(n.needs="reversing a part of an entry",n.header(e),!n.part(e))throw new RangeError(
"a refund has an amount or postings; reverse takes back all");return n.write("POST","/v1/journal/ref\
unds")}a(Os,"refund");function As(t,e,n,r){let o=qt("Tag",t,r,Fr);return o.name("","key",e),o.word(be(
o.body.value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(As,"tag");function Rs(t,e){if(e?.
reference===void 0)throw new RangeError("a pending entry needs a reference");let n=["reference","mem\
o","tags",...vs,"holder","scheduled"],r=new Ge("Post",e,n);if(r.needs="a pending entry",r.header(e),
r.word("pending"),!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs until \
or duration");return e.holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture","sc\
heduled",e.scheduled),r.postings(t),r.write("POST","/v1/pending")}a(Rs,"postPending");function Ts(t,e){
let n=qt("Capture",t,e,[...Un,...zr,"of","keep"]);if(n.amendment(e),!n.part(e)&&e.keep)throw new RangeError(
"keep needs an amount or postings: without them nothing is left");return n.flag("keep","keep",e.keep),
n.write("POST","/v1/pending/captures")}a(Ts,"capture");function ks(t,e){let n=qt("Adjust",t,e,[...Fr,
...zr,...vs]);n.amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError("adjust need\
s an amount, postings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(ks,"adjust");
function Ss(t,e){let n=qt("Void",t,e,Fr);return n.amendment(e),n.write("POST","/v1/pending/voids")}a(
Ss,"voidEntry");function Bs(t,e){let n=new Ge("Open",e,[...bs,"owner"]);return n.name("","name",t),e.
owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.write("POST","/v1/accounts")}a(Bs,"o\
penAccount");function $s(t,e){let n=`SetAccount ${Nn(t,"name")}`,r=new Ge(n,e,[...bs,"status"]);if(r.
choice("status",e.status,Hn),e.status==="blocked"&&(r.needs="the status blocked"),r.settings(e),!Object.
keys(r.body).length)throw new RangeError("no setting to change");let o=r.write("PATCH",`/v1/accounts\
/${encodeURIComponent(t)}`);return t!=="."&&t!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{
text:o.text}}}a($s,"setAccount");var _s=11e4,ic=15<<20,ac=65e3;function cc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return jn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(cc,"entryWrite");function Is(t){let e=[],n=0;for(let[r,o]of t.entries()){let s=cc(o,r);if(n+=U(
s.text).length,r===_s||n>ic)throw new RangeError(`a batch holds at most ${_s} entries, 15 MiB of tex\
t`);e.push(s)}if(!e.length)throw new RangeError("a batch has no entries");return e}a(Is,"entryWrites");
var Ns=a(t=>t.map(e=>e.text).join("; "),"statements"),Ps=a(t=>U(Ns(t)).length<=ac,"fitsGroup");function Hs(t){
let e={entries:t.map(n=>n.body)};return{text:`Group { ${Ns(t)} }`,method:"POST",path:"/v1/batches",body:e}}
a(Hs,"batchWrite");function Cs(t,e){let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.
exec(r)??[];if(n!=="refused"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entrie\
s[${i}]: ${r.slice(o.length)}`}}a(Cs,"nameRefusedEntry");var Us=4,uc=100,fc=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function dc(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?ur(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(dc,"decode");function hc(t){d(t.length<=uc,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);d(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return d(c>=0n&&c<=ue,`${t} is not an integer from\
 0 to 2^64-1`),c}a(hc,"exactInteger");function Dt(t,e=!1){let n=dc(t);JSON.parse(n);let r=n.matchAll(
fc),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return d(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return hc(i);if(d(
c<Us,`nested more than ${Us} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);d(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(Dt,"parseJSON");function ee(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(ee)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${ee(n)}:${ee(t[n])}`)}}`}
a(ee,"canonical");var js="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Ms=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Kr(t){let e="";try{e=atob(t??"")}catch{}return d(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Kr,"unbase64");function Mn({checkpoint:t,path:e}){d(U(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),d(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
d(e.length<=64,"a path that is too long"),e.forEach(f=>$(f,32));let n=t.lastIndexOf(`

`);d(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);d(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),d(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),d(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Kr(r[2])];d(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[h,p,...l]=f.split(" ");d(h==="\u2014"&&p&&!Ms.test(p),"a signature of nob\
ody");let g=Kr(l.join(" "));return d(g.length>=5,"a signature that is none"),{name:p,data:g}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:e}}a(Mn,"readSeen");function qn(t){
let[e,n,...r]=t.split("+"),o=Kr(r.join("+"));d(e&&!Ms.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return xe(s),d(D(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(qn,"readWitness");function Dn(t,e,n,r,o){
if(t){d(t.origin==="juno/"+e,"a checkpoint of another ledger"),d(n.index<=t.size,"an entry that witn\
esses have not seen");let c=Rn(D("\0",n.hash),n.index-1n,t.size,t.path);d(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return d(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];d(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(m=>m.name===
c&&m.id===M(u.subarray(0,4)));if(!f||s.has(f.key))continue;let h=BigInt("0x"+M(u.subarray(4,12)).padStart(
1,"0")),p=U(`cosignature/v1
time ${h}
${t.text}`),l=u.length===76&&h<=253402300799n;d(l&&pn(f.key,p,u.subarray(12)),`${c} did not sign tha\
t`);let g=new Date(Number(h)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${g} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return d(i,"two witne\
sses with the same key"),d(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),d(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Dn,"checkSeen");var Gr=["any","integer","text","amount","real","bytes","boolean","index","time"],pc=Gr.slice(1,6),lc={
any:"text",index:"integer",time:"text"};function Ln(t){return d(Gr.includes(t),"an unknown type"),Uint8Array.
of(Gr.indexOf(t))}a(Ln,"typeByte");function Lt(t){return d(typeof t=="string","a text that is not a \
string"),le(U(t))}a(Lt,"textBytes");function gc(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(gc,"realText");function yc(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set($(t.slice(4),8)),d(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),d(t!=="NaN"&&gc(Number(t))===t,"a value th\
at is not of type real")),e}a(yc,"realBytes");function mc(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return d(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return d(n,`a value that is not of type ${t}`),BigInt(e)}a(mc,"integerOf");function qs(t){return d(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(qs,"truth");function Vr(t,e){
d(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Ln(t);return t===
"text"||t==="amount"?N(n,Lt(e)):t==="bytes"?N(n,le($(e))):t==="real"?N(n,yc(e)):t==="boolean"?N(n,z(
qs(e),1)):N(n,z(BigInt.asUintN(64,mc(t,e)),8))}a(Vr,"valueBytes");var Zr=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function Ds(t){if(Zr(t)==='["type","value"]')return Vr(t.type,t.value);d(
Zr(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=$(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return d(M(U(n))!==t.hex,"UTF-8 in hexadecimal digits"),N(Ln(t.type),
le(e))}a(Ds,"typedBytes");function Ls({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);d(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Zr(e)==='["type"\
]';return N(Lt(t??""),r?Uint8Array.of(0):Ds(e))}a(Ls,"argumentBytes");function Fs(t,e){let n=lc[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Vr("integer",String(
qs(e))):Vr(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return d(pc.includes(e.type)&&!o,"a cell with a type that it cannot have"),Ds(e)}a(Fs,"cellBy\
tes");var Fn="juno query receipt 1",wc=18,xc=1e6,zs=["dialect","timezone","quotients","parameters","user",
"database","scope"],Wr=/^[ \t\r\n]*set/i,bc="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function Yr(t){try{let e=typeof t=="string"?U(t):t;return e.length>32<<20?!1:Dt(e,!0).format.
startsWith(Fn.slice(0,-1))}catch{return!1}}a(Yr,"isQueryReceipt");function vc(t){let e=t.at;t.byte(1);
let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return d(n.node,"a reading of no n\
ode"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(vc,"readReading");
function Ec({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>zs.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);d(s&&Object.entries(e).every(o),"a bad setting"),d(typeof t=="string"&&!Wr.
test(t),"a statement with settings in its text"),d(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=zs.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=yt.create().update(U("juno1/typed-query"));return c.update(Lt(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(re(0)).update(z(r,8)).update(re(n.length)),n.forEach(u=>c.update(Ls(u))),M(c.digest())}
a(Ec,"questionHash");function Oc({columns:t,rows:e}){d(t.length&&e.length*t.length<=xc,"no columns, \
or too many cells");let n=yt.create().update(U("juno1/rows")).update(re(t.length));return t.forEach(
({name:r,type:o})=>n.update(Lt(r)).update(Ln(o))),e.forEach(r=>{d(Array.isArray(r)&&r.length===t.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Fs(t[s].type,o)))}),M(
n.update(Uint8Array.of(0)).update(z(e.length,8)).digest())}a(Oc,"rowsHash");function Ac(t){d(t.format===
Fn,`this program knows the format "${Fn}"`),d(t.epochs.length<=4096&&t.readings.length<=100,"too man\
y epochs or readings");let{index:e,previous_hash:n}=t.position;d(typeof e=="bigint","an index that i\
s no number");let r=S($(t.position.header),nt);return{words:t,genesis:S($(t.genesis),Oe),ends:t.epochs.
map(o=>({before:M($(o.previous_hash,32)),entry:S($(o.entry),ke),certificate:S($(o.certificate),Ne)})),
header:r,asked:Ec(t.query),at:{index:e,hash:X(M($(n,32)),e,r)},answer:Oc(t),readings:t.readings.map(
o=>S($(o.bytes),vc)),seen:t.witnessed===void 0?void 0:Mn(t.witnessed)}}a(Ac,"readParts");function Rc(t){
let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.position,[u,f]=[rt(
t.header.term),Se(t.header.time)];return{format:Fn,cluster:t.genesis.ledger,query:{sql:n,settings:r,
args:o,at:s},columns:e.columns.map(({name:h,type:p})=>({name:h,type:p})),rows:e.rows,position:{...t.
at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((h,p)=>({node:`node${h.node}`,bytes:e.
readings[p].bytes})),epochs:e.epochs.map(({previous_hash:h,entry:p,certificate:l},g)=>({index:t.ends[g].
entry.index,previous_hash:h,entry:p,certificate:l})),genesis:e.genesis,witnessed:e.witnessed&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(Rc,"inWords");function Tc(t){d(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=Dt(t,!0),n=Ac(e);return d(ee(e)===ee(Rc(n)),"words that are no\
t those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no query receipt: ${e}`)}}a(
Tc,"readQueryReceipt");function kc(t,e){let n=[];for(let o of t.readings){let[s,i]=[`node${o.node}`,
e.voters.get(o.node)];d(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),d(ye(o.term)===
e.epoch,`${s} signed in another epoch`),d(o.key===W(i),`a signature under a key that is not that of ${s}`),
ge(i,wc,t.genesis.ledger,o.body,o.signature,s),d(o.asked===t.asked,`${s} signed another statement, s\
etting, argument or index`),d(ce(o.at,t.at),`${s} signed another position`),d(o.answer===t.answer,`${s}\
 signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+1} voter signatures`;
return d(n.length>e.faulty,`the result has ${r} that it needs`),n}a(kc,"checkReadings");function Ft(t,e,n=[],r=n.
length,o){let s=Tc(typeof t=="string"?U(t):t),{query:i,columns:c,rows:u,position:f}=s.words,[h,{index:p,
hash:l}]=[s.genesis.ledger,s.at],g=kn(s.genesis,o,e),m=ot(s.genesis,s.ends);d(p>=i.at,"a position be\
fore the entry that was asked for");let y=p>1n||f.previous_hash===s.genesis.origin;d(y,"a first entr\
y that follows no genesis"),d(s.header.time>=ze(m,s.header.term,s.at).time,"an entry older than its \
epoch");let[x,R]=[m.at(-1).members,Se(s.header.time)],w=kc(s,x),v=Dn(s.seen,h,s.at,n.map(qn),r),O={ledger:h,
epochs:m,index:p,term:s.header.term,chain:[l],committedIn:ue},E=[`proven: that is the result at entr\
y ${p} of ${R} in ledger ${h}`,`because ${w.length} of the ${x.voters.size} voters of epoch ${x.epoch}\
 signed that, and it takes ${x.faulty+1}: ${w.join(", ")}`,`proven: the chain hash of entry ${p} is ${l}`,
...v.map(b=>`${b}; witnesses check the entry, and not the rows`),...Sn(O,g,e),`assumed: at most ${x.
faulty} of those ${x.voters.size} voters lie`,bc,"not proven: that later entries have not changed th\
e result"];return e||E.push("not proven: that this is the ledger you mean; compare its hash"),{ledger:h,
...i,index:p,hash:l,time:R,columns:c,rows:u,proven:E}}a(Ft,"verifyQuery");function Ks(t){let e=a(r=>ut(
ee(r)),"json"),n={dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,
`with settings ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.
rows.length} ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(Ks,"\
querySentences");var Ve=class extends Y{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function Sc(t){let{status:e,code:n,value:r,message:o}=t,s=N(z(["ok","refused"].indexOf(e)+1,1),zn(
n),zn(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(d(c>0n&&c<=ue,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=N(s,re(c),zn(t.at??""),$(t.effects,
32))),s=N(z(c?2:1,1),s,zn(o)),{...S(s,bn),status:e,words:i}}a(Sc,"readClaimed");function zn(t){return d(
typeof t=="string","a field of the result that is not a string"),le(U(t))}a(zn,"text");function Bc(t,e){
switch(Te[t]){case"command":return S(e,fe);case"batch":return S(e,Le);case"key":return S(e,$t)}}a(Bc,
"readSigned");function $c(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=S($(t.entry.bytes),ke),
i=a(c=>({before:zt(c.previous_hash),entry:S($(c.entry),ke),certificate:S($(c.certificate),Ne)}),"rea\
dEnd");return d(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:zt(
t.entry.previous_hash),signed:Bc(s.type,s.payload),signer:t.signer===void 0?void 0:zt(t.signer),cosigners:(t.
cosigners??[]).map(zt),head:e&&S($(e.head),Le),path:(e?.path??[]).map(zt),result:t.result&&Sc(t.result),
answers:n.map(c=>S($(c.bytes),_r)),links:r.map(c=>S($(c),nt)),certificate:S($(o.bytes),Ne),ends:t.epochs.
map(i),genesis:S($(t.genesis),Oe),seen:t.witnessed===void 0?void 0:Mn(t.witnessed)}}a($c,"readParts");
function zt(t){return $(t,32),t}a(zt,"hex32");var Gs=a(t=>t.length?t:void 0,"unlessEmpty");function _c(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===ie){let{key:h,request:p,expires:l,language:g,
text:m}=o;i={key:h,request:p,expires:l,language:g,text:m},i={...i,gas:o.gas||void 0,cosigners:Gs(o.cosigners)}}
let c=s&&o?.kind===ie?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(h=>`node${h.node}`);return{format:t.seen?"juno receipt 2":"juno receipt 1",cluster:t.
genesis.ledger,entry:{index:n.index,hash:X(t.before,n.index,n),term:rt(n.term),time:Se(n.time),type:Te[n.
type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.signer,cosigners:Gs(
t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((h,p)=>({node:`node${h.node}`,bytes:e.
answers[p].bytes})),links:e.links,certificate:{index:r.at.index,term:rt(r.term),nodes:f,bytes:e.certificate.
bytes},epochs:t.ends.map(({entry:h},p)=>{let{previous_hash:l,entry:g,certificate:m}=e.epochs[p];return{
index:h.index,previous_hash:l,entry:g,certificate:m}}),genesis:e.genesis,witnessed:t.seen&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(_c,"inWords");function Xr(t){d(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=Dt(t),n=$c(e);return d(ee(e)===ee(_c(n,e)),"words that are not\
 those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no receipt: ${e}`)}}a(Xr,"rea\
dReceipt");function Ze(t,e,n=[],r=n.length,o){if(Yr(t))return Ks(Ft(t,e,n,r,o));let s=Xr(typeof t=="\
string"?U(t):t),{entry:i,certificate:c,links:u}=s,f=s.genesis.ledger,h=kn(s.genesis,o,e),p=ot(s.genesis,
s.ends),{members:l,voted:g}=An(Nt(s.genesis,c.term),p,c);d(i.index>1n||s.before===s.genesis.origin,"\
a first entry that follows no genesis");let m={index:i.index,hash:X(s.before,i.index,i)};ze(p,i.term,
m);let y=[m.hash];if(ce(m,c.at))d(!u.length,"links that lead nowhere");else{let b=m;for(let C of u){
let q=b.index+1n;b={index:q,hash:X(b.hash,q,C)},ze(p,C.term,b),y.push(b.hash)}let _=b.index+1n===c.at.
index&&b.hash===c.before;d(_,"a chain that does not lead to the certificate"),_t([i,...u,c.first]),y.
push(c.at.hash)}let x=`entry ${i.index} (${Te[i.type]}) of ${Se(i.time)}`,R=Ic(s),{result:w,problem:v}=Nc(
s,m,p.at(-1).members),O={ledger:f,epochs:p,index:i.index,term:i.term,chain:y,committedIn:c.term},E=[
`proven: ${x} is in ledger ${f}`,`proven: its chain hash is ${m.hash}, and with it everything before\
 it`,g.length?`because ${g.length} of the ${l.voters.size} voters of epoch ${l.epoch} signed that en\
try ${c.at.index} is final: ${g.map(b=>`node${b}`).join(", ")}`:`because the chain leads to the reco\
very at index ${c.at.index}, which the ledger's id covers; no voter attests that entry`,...R,...w,...Dn(
s.seen,f,m,n.map(qn),r),...Sn(O,h,e),`assumed: at most ${l.faulty} of those ${l.voters.size} voters \
lie`,n.length?js:En];if(e||E.push("not proven: that this is the ledger you mean; compare its hash"),
v)throw new Ve(v,E);return E}a(Ze,"verify");function Vs(t,e){let n=t.genesis.clients.find(r=>r.key===
e)?.name;return n?`proven: the genesis says that this is a key of ${JSON.stringify(n)}`:"attested on\
ly: whose key that is; the genesis does not know it, the voters accepted it"}a(Vs,"owner");function Ic(t){
let{signed:e,signer:n,head:r}=t,o=Nt(t.genesis,t.entry.term);if(!e)return d(!n&&!t.cosigners.length&&
!r,"a signer, of an entry that has none"),[];let s=e;if(e.kind===ie&&e.form===1){d(r&&r.key===e.key,
"a command of a batch, without the head of its batch");let f=e.request-r.first;d(f>=0n&&f<r.count,"a\
 command that is not in its batch");let h=Rn(D("\0",t.entry.payload),f,r.count,t.path);d(h===r.root,
"a command that is not in its batch"),s=r}else d(!r,"a batch, of an entry that is in none");d(n&&W(n)===
s.key,"the key of somebody who did not sign"),xe(n),ge(n,s.kind,o,s.body,s.signature,"the client");let i=e.
kind===ie?`request ${e.request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,
Vs(t,n)],u=[...t.cosigners];return e.kind===ie&&e.cosigners.forEach((f,h)=>{let p=u[0];if(!p||W(p)!==
f){c.push(`not proven: that key ${f} signed it, which it names`);return}xe(p),ge(p,ie,o,e.cosigned,e.
cosignatures[h],"a cosigner"),c.push(`proven: key ${f} signed it too`,Vs(t,p)),u.shift()}),d(!u.length,
"a key of no cosigner"),c}a(Ic,"checkSigner");function Nc(t,e,n){let{signed:r,result:o,answers:s}=t;
if(!o)return d(!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===
ie?"; the receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","te\
rm-start"].includes(Te[t.entry.type]??"")&&o.words.gas;d(i||r&&r.kind!==tt,"a result of an entry tha\
t has none");let c=r&&r.kind!==tt?r.request:t.entry.index,u=t.genesis.clients.find(y=>y.key===t.signer)?.
name??s[0]?.client,f=new Set;for(let y of s){let[x,R]=[`node${y.node}`,n.voters.get(y.node)],w=y.client===
u&&y.request===c&&ce(y.at,e);d(w&&y.command===t.entry.payloadHash,"an answer about something else"),
d(y.result.hash===o.hash,"an answer with another result"),d(R&&!f.has(y.node),`an answer of ${x}, wh\
o is no voter or answered twice`),d(y.key===W(R),`an answer under a key that is not that of ${x}`),ge(
R,os,t.genesis.ledger,y.body,y.signature,x),f.add(y.node)}let h=s.some(y=>y.result.message===o.message);
if(d(h||!s.length,"a message that is not that of any answer"),f.size<=n.faulty){let y=`it has ${f.size}\
 of the ${n.faulty+1} voter signatures that it needs`;return{result:[],problem:`the result is not pr\
oven: ${y}; the entry itself is proven`}}let p=o.value&&JSON.stringify(o.value),l=[o.status,o.code,p].
filter(Boolean).join(" "),g=`${f.size}, it takes ${n.faulty+1}`,m=`voters of epoch ${n.epoch} who si\
gned that`;return{result:[`proven: its result is ${l}; ${m}: ${g}`]}}a(Nc,"checkResult");var Qr=2n**52n,Kt=a(()=>BigInt("0x"+M(Sr(8))),"random64"),Kn=a(()=>Qr+Kt()%Qr,"newCallTag"),Jr=a(()=>M(
Sr(16)),"newIdempotencyKey");function Gt(t){try{let{expires:e,request:n}=S(t,fe);return e/Qr===1n?n:
void 0}catch(e){if(e instanceof Y)return;throw e}}a(Gt,"taggedRequest");async function Gn(t,e,n){let r="\
SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[o]=await t.query(r,[e,n]);if(!o)
throw new Be(`the gateway does not show request ${n} of ${e} yet`);return Number(o[0])}a(Gn,"findReq\
uest");async function Pc(t,e,n,r){async function o(s){return(await t.ask(`/v1/entries/${s}`)).payload_hash===
D("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await Gn(t,e.client,n))}a(Pc,"isOwn");
var Hc=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).includes("too old"),"isToo\
Old");async function Zs(t,e,n){let[r,o]=[Ct(e),Gt(e)],s=await t.ask("/v1/commands",{command:r}).catch(
i=>{if(!o||!(i instanceof ne)||i.status!==409)throw i;if(!Hc(i))return;let c=new $e(`409: the gatewa\
y says that request ${o} is too old, which cannot be verified: check that the command is not in the \
log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await Pc(t,s,o,e)))return{
...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be confirmed: ${i}`;throw new Be(
c,{cause:i})}throw new Ke(`409: request ${o} is that of another command`)}a(Zs,"submitOnce");async function eo(t,e,n){
let r;for(let o=0;o<e;o++){r&&await _n(50*2**o);try{return await t()}catch(s){let i=s instanceof ne&&
!(s instanceof Be);if(s instanceof Ke||s instanceof $e||i&&!r)throw s;if(r=s,i)break}}throw n(r)}a(eo,
"untilKnown");async function He(t,e,n){let r=await(await t.open(`/v1/entries/${n}/receipt`)).text(),o=Xr(U(r));return d(
o.genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),d(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(He,"fetchReceipt");function Ws({entry:t,
signed:e},n){if(Gt(n)||e?.kind!==ie)return t.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=S(n,fe);return r(e)===r(o)&&e.text===o.text}a(Ws,
"isOfPayload");async function Cc(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===ie&&s.request-
o.first===BigInt(r);d(c,`entry ${i.index} is not command ${r} of a batch`);let u=await He(t,e,Number(
i.index)-r);return Ze(u.text,e),u.r}a(Cc,"firstOfBatch");async function Uc(t,e,n,r){let[o,s]=[Ut(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!Ws(n,o)){d(r.replayed,i);let c=await Gn(
t,r.client,S(o,fe).request),{text:u,r:f}=await He(t,e,c);Ze(u,e),d(Ws(f,o)&&f.result&&!f.result.words.
gas,i),d(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a(Uc,"checkSent");async function to(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&S(Ut(r.command),fe).form===1?await Cc(t,e,n,s):n;if(await Uc(t,
e,c,r),!n.result)return;let{status:u,code:f,value:h}=n.result,p=f===(r.code??"")&&h===(r.value??""),
l=r.status===(u==="ok"?"applied":"refused");d(p&&l,`entry ${o} has another result`)}a(to,"checkOutco\
me");async function Ys(t,e,n){let r=S(n,fe),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await Gn(t,
o,r.request),{text:i,r:c}=await He(t,e,s),{answers:u}=c;try{Ze(i,e)}catch(l){if(!(l instanceof Ve))throw l;
u=[]}let{signed:f}=c;if(d(f?.kind===ie,`entry ${s} is not a command`),d(f.request===r.request,`entry\
 ${s} has another request number`),d(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let h=a(l=>c.genesis.clients.find(g=>W(g.key)===l)?.name,"owner"),p=u[0]?.client??
h(f.key);d(p&&p===h(r.key),`entry ${s} is not proven to be this client's`)}a(Ys,"proveTaken");var jc=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,Mc=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
qc=["id","ref","date","memo","kind","owner","status","of","holder","until"],Dc={"\n":"\\n","#":"\\u{2\
3}"},no=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),ro=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return jc.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(no(r)){let o=this.value(
r);if(o===null&&qc.includes(e.at(-1))){e.pop(),n.pop();continue}e.push(Lc(n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.
test(r))e.push(r==="run"?`run ${this.program()}`:r);else throw new RangeError(`syntax error near ${r.
slice(0,80)}; a parameter is ?`);n.push(no(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(
o)?"":" ")+o)}program(){if(this.peek()!=="("){let r=this.argument();if(r[0]!=="(")throw new RangeError(
"want a call such as module.function!(?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,
index:o}of e.matchAll(Mc))if(n+=+(r==="(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);
throw new RangeError("a parenthesis is not closed")}argument(){let e=this.take();if(no(e))return Fc(
this.value(e));if(/^-?\d/.test(e))return Pe(e);if(me(e,"[A-Za-z_][\\w.!?>-]*","a function, a number,\
 a 'text' or a parameter ?"),this.peek()!=="(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().
replace("null","none"):e;this.take();let n=[e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==
",")throw new RangeError(`want a comma or ) after an argument of ${e}`);n.push(this.argument())}return this.
take(),`(${n.join(" ")})`}};function Xs(t,e){let n=new ro(t,[...e]),r=Pt.test(n.peek())?n.journal():
n.program();if(n.peek())throw new RangeError(`syntax error near ${n.peek().slice(0,80)}`);if(n.args.
length)throw new RangeError("there are more arguments than parameters; none is inside (\u2026) or quotes");
return r}a(Xs,"bindCommand");function oo(t){if(Number.isSafeInteger(t))return String(t);let e=typeof t==
"object"&&t&&"type"in t&&t.type==="amount";return Pe(e?t.value:t)}a(oo,"numberText");function Lc(t,e){
let n=a(o=>new RegExp(`(^| )(${o.source})$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?
Mt(r):n(/until/)?be(In(r)):n(/kind/)?me(r,Pn,`one of ${Pn}`):n(/status/)?me(r,Hn,`one of ${Hn}`):n(/floor|ceiling|batch|SetQuota \?/)&&
e==="none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?oo(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?
me(r,jt,"a currency such as USD"):n(/floor|ceiling|batch|version|since|amount|for|(SetQuota|debit|credit) \?/)?
oo(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?me(r,jt,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?me(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):be(r)}a(Lc,"fieldTe\
xt");function Fc(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${M(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?oo(t):(be(t),`"${t.replace(/["\\\n#]/g,
e=>Dc[e]??`\\${e}`)}"`)}a(Fc,"programText");var Qs=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,zc=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
Kc={n:`
`,r:"\r",t:"	"},Gc=["Do","Post","Reverse","Capture","Adjust","Void"],Js={pending:"placed",Adjust:"ad\
justed",Void:"voided"},We=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):Kc[r]??r),"unquote");function ei(t){let e=t.match(Qs)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(ei,"hasIdempotencyKey");function ti(t){let[,e,n=t]=zc.exec(t)??[];
return e?We(e):n}a(ti,"withoutIdempotencyKey");function ni(t,e,n,r){let o=0;for(let s of ci(t,r)){if(s.
verb==="Do")return!0;if(Js[s.verb])continue;let i=e[o++];if(!i||!ii(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(ni,"journalMatches");function ri(t,e,n){let r=0;for(let{verb:o,target:s,of:i,header:c,
runs:u}of ci(t,n)){if(u)return!0;let f=Js[o],h={event:f,reference:s??c.reference,actor:i};if(f&&ee({
...e[r++]})!==ee(h))return!1}return r===e.length}a(ri,"pendingMatches");function oi(t,e){let n={...t[0],
memo:void 0,postings:void 0};return t.length===1&&ee(n)===ee({date:e})}a(oi,"isPlainEntry");function si({
journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[r]=t;if(e||t.length!==
1||!r?.captures||!r.captures_actor)return!1;let o=ai("Capture",r.captures,r.captures_actor);o.header.
reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return so(s("debit"),s("cre\
dit"),"currency")&&ii(o,r,n)}a(si,"isDeadlineStep");function ii(t,e,n){let r={date:n,...t.header},{tags:o}=t;
return t.verb==="Reverse"&&(r.reverses=t.target),t.verb==="Capture"&&([r.captures,r.captures_actor]=
[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].filter(([,i])=>i)),
o.length&&(r.tags=Object.fromEntries(o)),ee({...e,postings:void 0})===ee(r)&&Vc(t,e.postings)}a(ii,"\
entryMatches");function Vc({verb:t,amount:e,postings:n},r){if(e){let s=["debit","credit"].map(i=>({...e,
side:i,account:""}));return so(r,s,"side","currency")}if(!n.length)return!0;if(t!=="Post")return so(
r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Pe(s.amount)}));return ee(o)===ee(n)}a(
Vc,"postingsMatch");function so(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){let i=JSON.
stringify(n.map(y=>s[y])),[c,u]=r.get(i)??[0n,1n],[f="",h="1"]=Pe(s.amount).split("%"),[p="",l=""]=f.
split("."),[g,m]=[BigInt(p+l),BigInt(h)*10n**BigInt(l.length)];r.set(i,[c*m+(o<t.length?g:-g)*u,u*m])}
return[...r.values()].every(([o])=>o===0n)}a(so,"sameTotals");function ai(t,e,n){return{verb:t,target:e,
of:n,header:{},tags:[],postings:[]}}a(ai,"newStatement");function*ci(t,e){let n=t.matchAll(Qs),r=a(()=>n.
next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!Gc.includes(o))continue;let s=o==="Do"||o===
"Post"?void 0:We(r()),i=ai(o,s,e);for(let c=r();!i.runs&&!["",";","}"].includes(c);c=r())Zc(i,c,r);yield i}}
a(ci,"readStatements");function Zc(t,e,n){if(e==="run"&&(t.runs=!0),e==="pending"&&(t.verb=e),e==="o\
f"&&(t.of=We(n())),e==="date"&&(t.header.date=n()),e==="ref"&&(t.header.reference=We(n())),e==="memo"&&
(t.header.memo=We(n())||void 0),e==="tag"&&t.tags.push([We(n()),We(n())]),e==="amount"&&(t.amount={amount:n(),
currency:n()}),e==="debit"||e==="credit"){let[r,o,s]=[We(n()),Pe(n()),n()];t.postings.push({account:r,
side:e,amount:o,currency:s})}}a(Zc,"readClause");async function*fi(t,e,n,r){let o=Number(n),s=`follow=1&payload=1${r?"&journal=all":""}`;for(let i=o===
1?e:void 0;;await _n(1e3))try{let c=await t.open(`/v1/entries?from=${o}&${s}`);if(r&&c.headers.get("\
Juno-Journal")!=="all")throw await c.body.cancel(),new Y("the gateway has postings of journal comman\
ds only: upgrade it");for await(let u of Xc(c.body)){let f=ui(o,()=>Wc(JSON.parse(u),o,i)),p=f.payload===
void 0&&f.type==="command"?(await He(t,e,o)).r:void 0;ui(o,()=>Yc(f,r,p?.entry.payload)),[i,o]=[f.hash,
o+1],yield f}}catch(c){if(!(c instanceof TypeError||c instanceof Be))throw c}}a(fi,"followLog");function ui(t,e){
try{return e()}catch(n){throw n instanceof Y?n:new Y(`entry ${t} is malformed: ${n}`)}}a(ui,"refuseM\
alformed");function Wc(t,e,n=t.prev_hash){d(t.index===e,`entry ${e} was left out`);let r=(t.prev_hash??
(e===1&&n))===n;d(r,`entry ${e} does not follow the one before it`),$(n,32),$(t.payload_hash,32);let[
o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.parse(t.time))],u={term:i,time:c,type:Te.
indexOf(t.type),payloadHash:t.payload_hash},f=t.term===rt(i)&&t.time===Se(c),h=t.hash===X(n,BigInt(e),
u);return d(f&&h,`entry ${e} was altered`),t}a(Wc,"checkLink");function Yc(t,e,n){let r=`the content\
 of entry ${t.index} was altered`,o=t.payload===void 0?n:$(t.payload);d(!o||D("",o)===t.payload_hash,
r),t.type==="key"&&delete t.command;let s=t.time.slice(0,10);if(t.type==="noop"||t.type==="term-star\
t")return d(!t.command&&si(t,s),r);if(t.type!=="command")return d(!t.command&&!t.journal&&!t.pending,
r);let[i,c]=[S(o,fe),t.command];if(d(c.key===i.key&&BigInt(c.request)===i.request,r),(c.text??"")!==
i.text&&(d(i.language===3&&ei(i.text),r),c.text=ti(i.text)),t.pending){let f=i.language===3&&c.status===
"applied";d(f&&ri(i.text,t.pending,c.client),r)}if(!t.journal)return;let u=i.language===3?ni(i.text,
t.journal,s,c.client):e&&oi(t.journal,s);d(u&&c.status==="applied",r)}a(Yc,"checkContent");async function*Xc(t){
let[e,n]=[t.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await e.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await e.cancel()}}a(Xc,"lines");function Qc(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(Qc,"typed");function di(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(di,"ratio");
function Jc(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[di(n),di(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Jc,"sameArgument");async function hi(t,e,n,r){
if(Wr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await(await t.send("/v1/query/receipt",n)).text(),s=Ft(o,e),i=a(m=>m.replace(/^[ \t\r\n]+/,
""),"trimmed");d(i(s.sql)===i(n.sql),"the receipt is of another statement");let{dialect:c="juno",timezone:u="",
scope:f,...h}=s.settings;d(r||!f,"the receipt is limited to some accounts; pass limited: true to acc\
ept that");let p=c===(n.dialect||"juno")&&u===(n.timezone??"");d(p&&!Object.keys(h).length,"the rece\
ipt has other settings"),d(!n.at||s.at===BigInt(n.at),`the receipt was asked at entry ${s.at}`);let l=JSON.
parse(JSON.stringify(n.args)).map(Qc),g=l.length===s.args.length&&s.args.every((m,y)=>m.name===void 0&&
Jc(l[y],m));return d(g,"the receipt has other arguments"),o}a(hi,"fetchQueryReceipt");var pi=4;async function li(t,e){let n=[];try{n=await t.query("SELECT value FROM settings WHERE name \
= 'rules_version'",[])}catch(s){if(!(s instanceof ne)||s.status!==400)return!1}if(Number(n[0]?.[0])>=
pi)return!0;let r=`${e} needs rules version ${pi}: run juno upgrade`,o={title:r,code:"E-LANG"};throw Object.
assign(new ne(`422: ${r}`),{status:422,details:o})}a(li,"requireAtomic");var io=2,mi=1025,gi=1n<<22n,wi=a(t=>t+gi+Kt()%gi,"farAhead");function xi(t,e){let n=D("juno1/client-\
batch",U(t.join(`
`))).slice(0,32);return[`Group key ${be(e)} digest "${n}" { ${t[0]} }`,...t.slice(1)]}a(xi,"keyedTex\
ts");function eu(t){let e=t.map(n=>D("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)
n.push(r+1<e.length?D("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(eu,"rootOf");function tu(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(tu,"joinAll");function bi(t,e,n,r){
let o=$(t.id),s=N(z(257,2),o),i=N(re(Kn()),z(3,1)),c=r.map((h,p)=>N(s,re(n+BigInt(p)),i,le(U(h)))),u=N(
re(n),re(c.length)),f=N(z(io,1),o,u,$(eu(c)));return tu([f,mn(t,tt,e,f),...c.map(le)])}a(bi,"signBat\
ch");function yi(t){let e=new je(t);return Le(e),e.sized(524288)}a(yi,"firstCommand");async function vi(t,e){
try{return{...await t.ask("/v1/batches",{batch:Ct(e)}),command:Ct(yi(e))}}catch(n){if(!(n instanceof
ne)||n.status!==409)throw n;let r=Gt(yi(e));if(!r)throw n;let o=new $e(`409: the gateway says that t\
he requests from ${r} on are used or too old, which cannot be verified: check that the batch is not \
in the log before you send it again`);throw o.details=n.details,o}}a(vi,"submitBatchOnce");var Vn=class{static{a(this,"Turns")}running=new Set;alone;take(e,n){let r=Promise.all(e?[...this.running]:
[this.alone]).then(n),o=a(()=>this.running.delete(s),"end"),s=r.then(o,o);return this.running.add(s),
e&&(this.alone=s),r}};var Ei=8,nu=64,ru=256n,ou=2048n,su=1024,ao=class t{constructor(e,n,r,o){this.url=e;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;atomic=!1;outcomes=[];turns=new Vn;static async open(e,n={}){
let r=new $n(e,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=S(Ut(o),Oe).ledger;d((n.ledger??s)===
s,`${e} serves ledger ${s}`);let i=new t(e,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(e){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=e&&(this.next=
r+1n+Kt()%ru)}sign(e,n=hs(e),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=N(re(this.next++),re(r||Kn()),z(n,1)),i=N(z(256,2),$(o.id),s,le(
U(e)));return N(i,mn(o,ie,this.hash,i))}async submit(e,n=Ei){let r=a(c=>new lt(e,c),"unknown"),o=a(()=>Ys(
this.gateway,this.hash,e),"taken"),s=e[0]===io?vi:Zs,i=await eo(()=>s(this.gateway,e,o),n,r);return this.
outcomes.push({...i})>su&&this.outcomes.shift(),i}async send(e,n){let r=a(()=>this.submit(this.sign(
e),n),"attempt");return this.turns.take(!1,()=>this.renumbering(e,r))}async renumbering(e,n){for(let r=1;;r++){
let o=r===1?ou:0n;this.key&&await this.skipUsedNumbers(o).catch(()=>{});try{return await n()}catch(s){
if(!(s instanceof Ke||s instanceof $e&&ps(e))||r===nu)throw s}}}sendBatch(e,n,r){Lr(r);let o=xi(n,r??
Jr()),s=o.length>=mi,i=a(async()=>{let c=s?wi(this.next):this.next,u=c+BigInt(o.length);s||(this.next=
u);let f=await this.submit(bi(e,this.hash,c,o));return this.next<u&&(this.next=u),f},"attempt");return this.
turns.take(s,()=>this.renumbering(o[0],i))}async requireAtomic(e){this.atomic||=await li(this.gateway,
e)}async write(e,n){let{text:r,method:o,path:s,body:i,needs:c}=e;if(Lr(n),c&&await this.requireAtomic(
c),this.key)return this.send(n?xs(r,n):r);let u=n??Jr();return eo(()=>this.gateway.ask(s,i,o,u),Ei,a(
h=>new lt(new Uint8Array,h,u),"unknown"))}async post(e,n={}){return this.write(jn(e,n),n.idempotencyKey)}async postAll(e,n={}){
Cn(n,[]);let r=Is(e);if(this.key&&!Ps(r)){let s=r.map(i=>i.text);return this.sendBatch(this.key,s,n.
idempotencyKey)}let o=await this.write(Hs(r),n.idempotencyKey);return this.key?Cs(o,e.length):o}async call(e,...n){
let r=typeof e=="string"?{text:e}:e;Cn(r,["text"]);let o=Xs(r.text,n),s={text:o,method:"POST",path:"\
/v1/commands",body:{text:o}};return this.write(s,r.idempotencyKey)}async reverse(e,n={}){return this.
write(Es(e,n),n.idempotencyKey)}async refund(e,n){return this.write(Os(e,n),n.idempotencyKey)}async tag(e,n,r,o={}){
return this.write(As(e,n,r,o),o.idempotencyKey)}async postPending(e,n){return this.write(Rs(e,n),n.idempotencyKey)}async capture(e,n={}){
return this.write(Ts(e,n),n.idempotencyKey)}async adjust(e,n){return this.write(ks(e,n),n.idempotencyKey)}async void(e,n={}){
return this.write(Ss(e,n),n.idempotencyKey)}async openAccount(e,n={}){return this.write(Bs(e,n),n.idempotencyKey)}async setAccount(e,n){
return this.write($s(e,n),n.idempotencyKey)}get(e,n){let o=Object.entries(n).filter(([,s])=>s!==void 0).
map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.gateway.ask(`${e}?${o.join("&")}`)}async balances(e,n={}){
if(e==="")throw new RangeError("account is empty");let r=n.date===void 0?void 0:Mt(n.date),o=[];for(let s=n.
at,i;;){let c=await this.get("/v1/balances",{account:e,date:r,at:s,after:i});if(o.push(...c.balances),
c.next===null)return o;[s,i]=[c.index,c.next]}}async lookup(e,{client:n,at:r}={}){try{let{entries:o}=await this.
get("/v1/journal",{reference:e,client:n,at:r});return o.map(ls)}catch(o){if(!(o instanceof ne)||o.status!==
409)throw o;let s=`409: ${JSON.stringify(e)} is a pending entry: see lookupPending`;throw Object.assign(
new Ht(s),{details:o.details})}}async lookupPending(e,{client:n,at:r}={}){await this.requireAtomic("\
a pending entry");let{entries:o}=await this.get("/v1/pending",{reference:e,client:n,at:r});return o.
map(s=>({...s,tags:s.tags??{}}))}async query(e,...n){return this.gateway.query(e,n)}async queryReceipt(e,...n){
let r=typeof e!="string"&&e.limited===!0;return hi(this.gateway,this.hash,qr(e,n),r)}async receipt(e){
let{text:n,r}=await He(this.gateway,this.hash,e);for(let o of this.outcomes.filter(s=>Number(s.index)===
Number(e)))await to(this.gateway,this.hash,r,o);return n}async prove(e,n=[],r){if(!e.command)throw new RangeError(
"the gateway signed this command: verify its receipt instead");let{text:o,r:s}=await He(this.gateway,
this.hash,e.index);await to(this.gateway,this.hash,s,e);let i=Ze(o,this.hash,n,r);if(!s.result)throw new Ve(
"the receipt holds no result",i);return i}follow(e=1,{journal:n}={}){if(n!==void 0&&n!=="all")throw new TypeError(
'journal: want "all"');return fi(this.gateway,this.hash,e,n==="all")}async proveEntry(e,n=[],r){let{
text:o,r:s}=await He(this.gateway,this.hash,e.index),i=X(s.before,s.entry.index,s.entry)===e.hash;return d(
i,`entry ${e.index} of the feed is not the ledger's`),Ze(o,this.hash,n,r)}};export{ao as Ledger,$e as NumberTooOld,Ke as NumberUsed,Ht as PendingReference,ne as Problem,Y as Refused,
Be as Unavailable,lt as Unknown,Ve as UnprovenResult,ec as credit,Ja as debit,vn as formats,pn as goodSignature,
Yr as isQueryReceipt,Mr as languageOf,Ia as readKey,Ze as verify,Ua as verifyExport,Ft as verifyQuery,
ut as visible,S as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
