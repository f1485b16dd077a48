// Built of src by: npm run build
var po=Object.defineProperty;var a=(t,e)=>po(t,"name",{value:e,configurable:!0});var Ni=(t,e)=>{for(var n in e)po(t,n,{get:e[n],enumerable:!0})};var Ii=a(t=>t/2**32|0,"fromNumH"),Pi=a(t=>t>>>0,"fromNumL");function go(t,e,n,r){let o=Ii(n),s=Pi(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(go,"setU64FromNum");function Yt(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(Yt,"isBytes");var Xt=a(t=>t?`"${t}" `:"","at\
itle");function Ie(t,e=""){if(typeof t!="number")throw new TypeError(Xt(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(Xt(e)+"expected integer >= 0, got "+t);return t}
a(Ie,"anumber");function yo(t,e=""){if(typeof t!="boolean")throw new TypeError(Xt(e)+"expected boolean, got type="+typeof t);
return t}a(yo,"abool");function Re(t,e,n=""){if(Yt(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Ie(e,"length");let r=Yt(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=Xt(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Re,"abytes");function Qn(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(Qn,"aexists");function wo(t,e){Re(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(wo,"aoutput");function Qt(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(Qt,"clean");function Jn(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(Jn,"createView");var xo=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Hi=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function M(t){if(Re(t),xo)return t.toHex();
let e=[],n="";for(let r of t)e.push(Hi[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(M,"bytesToHex");function mo(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(mo,"asciiToBase16");function Me(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(xo)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=mo(t.charCodeAt(s)),c=mo(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Me,"hexToBytes");function P(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Re(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(P,"concatBytes");function er(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((d,l)=>r&&l!==void 0||!i(d)||s(d)!==o||u.call(d)!=="Uint8Array"||c.call(d,"le\
ngth")||c.call(d,"buffer")||c.call(d,"byteOffset")||c.call(d,"byteLength")||d.length>e?t(d,l):n(d,d.
length),"oneShot"),t))}a(er,"_wrapShortHash");function Ci(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(Ci,"_initHasher");function tr(t,e){return Ci(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(tr,"_createHasher");function bo(t=32){Ie(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(bo,"rando\
mBytes");var nr=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var yt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Ie(e,"blockLen"),Ie(n,"outputLen"),Ie(r,"padOffset"),yo(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=Jn(this.buffer)}update(e){Qn(this),Re(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let f=Jn(e);for(;o<=s-c;c+=o)this.process(f,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){Qn(this),wo(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),go(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,f=this.get();if(c%4||u>f.length)throw new Error("invalid outputLen");for(let d=0,l=0;d<u;d++,l+=4){
let p=f[d];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function rr(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(rr,"_primeRoots");var or=rr(
new Uint32Array(8),Math.sqrt,-1516613119);var sr=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var vo=rr(new Int32Array(64),Math.cbrt,-366505483),Jt=new Int32Array(new ArrayBuffer(64)),ir=!1;function Ao(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(Ao,"setBig32");var Ui=new Int32Array(8);function Ro(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],f=t[7],d=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
x=e[m];if(p>=16){let R=e[m+1&15],w=e[m+14&15];x=(x+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[m+9&15]+
((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,e[m]=x}d=((f+vo[p]|0)+x|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0;let g=p+1&15,y=e[g];if(p>=16){let R=e[g+1&15],w=e[g+14&15];y=
(y+((R>>>7|R<<25)^(R>>>18|R<<14)^R>>>3)|0)+(e[g+9&15]+((w>>>17|w<<15)^(w>>>19|w<<13)^w>>>10)|0)|0,e[g]=
y}d=((f+vo[p+1]|0)+y|0)+(u^i&(c^u))|0,d=d+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,f=u,u=c,c=i,i=s+d|0,s=o,o=r,r=n,n=d+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=f+t[7]|0}
a(Ro,"sha256Compress");function ji(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),f=0;for(;f+4<=u;f+=4){let m=c+f;o[f>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=f>>>
2;m<16;m++)o[m]=0;let d=0,l=24;for(;f<u;f++,l-=8)d|=t[c+f]<<l;e>=c&&u<64&&(o[f>>>2]=d|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),Ro(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)Ao(i,c,s[c>>>2]);
return i}a(ji,"sha256OneShotCore");function Mi(t,e,n,r){let o=!ir,s=o?Jt:new Int32Array(16),i=o?Ui:new Int32Array(
8);o&&(ir=!0);try{return ji(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(ir=!1)}}a(Mi,"sha256HashOneShot");function qi(t,e){let n=t.outputLen;return er(t,119,(r,o)=>Mi(
r,o,e,n))}a(qi,"sha256Wrap");var cr=class extends yt{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)Jt[r]=e.getInt32(
n,!1);Ro(this.S,Jt)}roundClean(){for(let e=0;e<16;e++)Jt[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},ur=class extends cr{static{a(this,"_SHA256")}constructor(){
super(32,or)}};var Eo=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),f=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),d;
do d=f,f=(n*d+u/(d*d))/r;while(f<d);t[i++]=Number(d/o),t[i++]=Number(d%o)}return t})(),en=new Uint32Array(
16),tn=new Uint32Array(16),Di=new Int32Array(16),ar=!1;function To(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,f=t[6]|0,d=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,x=t[11]|0,g=t[12]|0,y=t[13]|
0,R=t[14]|0,w=t[15]|0;for(let O=0;O<80;O++){let E=O&15;if(O>=16){let A=e[E+1&15],S=n[E+1&15],C=e[E+14&
15],j=n[E+14&15],J=A>>>1^S<<31^A>>>8^S<<24^A>>>7,oe=A<<31^S>>>1^A<<24^S>>>8^A<<25^S>>>7,ae=C>>>19^j<<
13^C<<3^j>>>29^C>>>6,he=C<<13^j>>>19^C>>>29^j<<3^C<<26^j>>>6,de=n[E+9&15]+n[E]+(oe>>>0)+(he>>>0);e[E]=
e[E+9&15]+e[E]+J+ae+(de/2**32|0),n[E]=de}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,T=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,H=(w>>>0)+Eo[2*O+1]+n[E]+((y^p&(x^y))>>>0)+(T>>>0),q=R+Eo[2*O]+e[E]+(g^l&(m^
g))+b,N=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,I=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,F=r&s^c&(r^s),L=o&
i^u&(o^i);R=g,w=y,g=m,y=x,m=l,x=p;let B=(d>>>0)+H;l=f+q+(B/2**32|0)|0,p=B|0,f=c,d=u,c=s,u=i,s=r,i=o;
let k=H+(I>>>0)+(L>>>0);r=q+N+F+(k/2**32|0)|0,o=k|0}let v=(t[1]>>>0)+(o>>>0);t[0]+=r+(v/2**32|0),t[1]=
v,v=(t[3]>>>0)+(i>>>0),t[2]+=s+(v/2**32|0),t[3]=v,v=(t[5]>>>0)+(u>>>0),t[4]+=c+(v/2**32|0),t[5]=v,v=
(t[7]>>>0)+(d>>>0),t[6]+=f+(v/2**32|0),t[7]=v,v=(t[9]>>>0)+(p>>>0),t[8]+=l+(v/2**32|0),t[9]=v,v=(t[11]>>>
0)+(x>>>0),t[10]+=m+(v/2**32|0),t[11]=v,v=(t[13]>>>0)+(y>>>0),t[12]+=g+(v/2**32|0),t[13]=v,v=(t[15]>>>
0)+(w>>>0),t[14]+=R+(v/2**32|0),t[15]=v}a(To,"sha512Compress");function Oo(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(Oo,"sha512PaddedWord");function Li(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let f=0;f<c;f+=
128){for(let d=0;d<16;d++)s[d]=Oo(t,e,f+d*8),i[d]=Oo(t,e,f+d*8+4);f+128===c&&(i[15]=e*8),To(o,s,i)}let u=new Uint8Array(
r);for(let f=0;f<r;f+=4)Ao(u,f,o[f>>>2]);return u}a(Li,"sha512OneShotCore");function Fi(t,e,n,r){let o=!ar,
s=o?Di:new Int32Array(16),i=o?en:new Uint32Array(16),c=o?tn:new Uint32Array(16);o&&(ar=!0);try{return Li(
t,e,n,r,s,i,c)}finally{Qt(s,i,c),o&&(ar=!1)}}a(Fi,"sha512HashOneShot");function zi(t,e){let n=t.outputLen;
return er(t,239,(r,o)=>Fi(r,o,e,n))}a(zi,"sha512Wrap");var fr=class extends yt{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)en[r]=e.getUint32(n),tn[r]=e.getUint32(n+4);To(this.S,en,tn)}roundClean(){Qt(en,tn)}destroy(){this.
destroyed=!0,Qt(this.buffer,this.S)}},hr=class extends fr{static{a(this,"_SHA512")}constructor(){super(
64,sr)}};var wt=qi(tr(()=>new ur,nr(1)),or);var dr=zi(tr(()=>new hr,nr(3)),sr);var Z=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&Te(e),n)}},Pe=class extends Z{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function ht(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Pe(
`the format "${t}"`)}a(ht,"refuseNewerFormat");var Ki=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
ko="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",Gi=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
Vi=new RegExp(`[A-Za-z${ko}]+|[^${Ki}]`,"g"),Wi=new RegExp(`^[${ko}]+$`);function Te(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(Vi,n=>Wi.test(n)&&Gi.test(
n)?n:n.replace(/[^ -~]/g,e))}a(Te,"visible");function h(t,e){if(!t)throw new Z(e)}a(h,"want");function _(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return h(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),Me(t)}a(_,"unhex");var U=a(t=>new TextEncoder().encode(t),"utf8"),Zi=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function lr(t){try{return Zi.decode(t)}catch{throw new Z("a text th\
at is not UTF-8")}}a(lr,"fromUTF8");function D(t,...e){let n=e.map(r=>typeof r=="string"?Me(r):r);return M(
wt(P(U(t),...n)))}a(D,"hash");function z(t,e){return Me(BigInt(t).toString(16).padStart(2*e,"0"))}a(
z,"fixed");function re(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(re,"uvarint");var pe=a(t=>P(re(t.length),t),"sized"),ue=2n**64n-1n,xt=2n**63n-
1n,ce=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),qe=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return h(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return M(this.bytes(e))}u64(e=ue){
let n=BigInt("0x"+this.hex(8));return h(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return h(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Pe(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=ue){let n=0n;for(let r=0n;;r+=
7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(
n<=e,`${n} at ${this.at}, at most ${e}`),h(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return lr(this.sized(e))}line(){
let e=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return h(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function $(t,e){let n=new qe(t),r=e(n);return h(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a($,"whole");function nn(t){let e=t.map(n=>M(U(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(nn,"ascend");var Yi=ArrayBuffer,Y=Uint8Array,rn=Uint16Array,Xi=Int16Array;var on=Int32Array,pr=a(function(t,e,n){if(Y.prototype.slice)return Y.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new Y(n-e);return r.set(t.subarray(e,n)),
r},"slc"),vt=a(function(t,e,n,r){if(Y.prototype.fill)return Y.prototype.fill.call(t,e,n,r);for((n==null||
n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),Qi=a(function(t,e,n,r){
if(Y.prototype.copyWithin)return Y.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Ji=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],G=a(function(t,e,n){var r=new Error(e||Ji[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,G),!n)throw r;return r},"err"),So=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),ea=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),ta=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&G(0);var u=6-o,f=i==3?4:i,d=So(t,u,f);u+=f;var l=c?1<<
c:o,p=So(t,u,l)+(c==1&&256),m=p;if(!o){var x=1<<10+(t[5]>>3);m=x+(x>>3)*(t[5]&7)}m>2145386496&&G(1);
var g=new Y((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d,w:e&&e!=1?e:g.subarray(
12),e:m,o:new on(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return ea(
t,4)+8;G(0)},"rzfh"),et=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),Et=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&G(3);for(var s=1<<o,i=s,c=-1,u=-1,f=-1,d=s,l=new Yi(512+(s<<2)),p=new Xi(
l,0,256),m=new rn(l,0,256),x=new rn(l,512,s),g=512+(s<<1),y=new Y(l,g,s),R=new Y(l,g+s);c<255&&i>0;){
var w=et(i+1),v=r>>3,O=(1<<w+1)-1,E=(t[v]|t[v+1]<<8|t[v+2]<<16)>>(r&7)&O,b=(1<<w)-1,T=O-i-1,H=E&b;if(H<
T?(r+=w,E=H):(r+=w+1,E>b&&(E-=T)),p[++c]=--E,E==-1?(i+=E,y[--d]=c):i-=E,!E)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&G(0);for(var N=0,I=(s>>1)+(s>>3)+3,F=s-1,L=0;L<=c;++L){
var B=p[L];if(B<1){m[L]=-B;continue}for(f=0;f<B;++f){y[N]=L;do N=N+I&F;while(N>=d)}}for(N&&G(0),f=0;f<
s;++f){var k=m[y[f]]++,A=R[f]=o-et(k);x[f]=(k<<A)-s}return[r+7>>3,{b:o,s:y,n:R,t:x}]},"rfse"),na=a(function(t,e){
var n=0,r=-1,o=new Y(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new rn(o.buffer,268);if(s<
128){var f=Et(t,e+1,6),d=f[0],l=f[1];e+=s;var p=d<<3,m=t[e];m||G(0);for(var x=0,g=0,y=l.b,R=y,w=(++e<<
3)-8+et(m);w-=y,!(w<p);){var v=w>>3;if(x+=(t[v]|t[v+1]<<8)>>(w&7)&(1<<y)-1,i[++r]=l.s[x],w-=R,w<p)break;
v=w>>3,g+=(t[v]|t[v+1]<<8)>>(w&7)&(1<<R)-1,i[++r]=l.s[g],y=l.n[x],x=l.t[x],R=l.n[g],g=l.t[g]}++r>255&&
G(0)}else{for(r=s-127;n<r;n+=2){var O=t[++e];i[n]=O>>4,i[n+1]=O&15}++e}var E=0;for(n=0;n<r;++n){var b=i[n];
b>11&&G(0),E+=b&&1<<b-1}var T=et(E)+1,H=1<<T,q=H-E;for(q&q-1&&G(0),i[r++]=et(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&T+1-b]}var N=new Y(H<<1),I=N.subarray(0,H),F=N.subarray(H);for(u[T]=0,n=T;n>0;--n){var L=u[n];
vt(F,n,L,u[n-1]=L+c[n]*(1<<T-n))}for(u[0]!=H&&G(0),n=0;n<r;++n){var B=i[n];if(B){var k=u[B];vt(I,n,k,
u[B]=k+(1<<T-B))}}return[e,{n:F,b:T,s:I}]},"rhu"),ra=Et(new Y([81,16,99,140,49,198,24,99,12,33,196,24,
99,102,102,134,70,146,4]),0,6)[1],oa=Et(new Y([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,33,
68,68,68,68,68,68,68,68,36,9]),0,6)[1],sa=Et(new Y([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,5)[1],
Bo=a(function(t,e){for(var n=t.length,r=new on(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2bl"),gr=new Y(
new on([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),ia=Bo(gr,0),mr=new Y(
new on([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),aa=Bo(mr,3),
bt=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||G(0);for(var u=0,f=n.
b,d=(r<<3)-8+et(s)-f,l=-1;d>c&&l<o;){var p=d>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(d&7);u=(u<<f|m)&i,e[++l]=
n.s[u],d-=f=n.n[u]}(d!=c||l+1!=o)&&G(0)},"dhu"),ca=a(function(t,e,n){var r=6,o=e.length,s=o+3>>2,i=s<<
1,c=s+i;bt(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),bt(t.subarray(r,r+=t[2]|t[3]<<8),e.subarray(
s,i),n),bt(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),bt(t.subarray(r),e.subarray(c),n)},"dhu4"),
ua=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<13,u=(o+=3)+c;
if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(vt(n,t[o],e.y,e.y+=c),n):vt(new Y(c),t[o]));if(!(u>t.length)){
if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):pr(t,o,u);if(i==2){var f=t[o],d=f&3,l=f>>
2&3,p=f>>4,m=0,x=0;d<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=f>>3:(x=l,l<2?(p|=(t[++o]&63)<<4,m=t[o]>>
6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&63)<<12,m=
t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new Y(e.m),y=g.length-p;if(d==0)g.
set(t.subarray(o,o+=p),y);else if(d==1)vt(g,t[o++],y);else{var R=e.h;if(d==2){var w=na(t,o);m+=o-(o=
w[0]),e.h=R=w[1]}else R||G(0);(x?ca:bt)(t.subarray(o,o+=m),g.subarray(y),R)}var v=t[o++];if(v){v==255?
v=(t[o++]|t[o++]<<8)+32512:v>127&&(v=v-128<<8|t[o++]);var O=t[o++];O&3&&G(0);for(var E=[oa,sa,ra],b=2;b>
-1;--b){var T=O>>(b<<1)+2&3;if(T==1){var H=new Y([0,0,t[o++]]);E[b]={s:H.subarray(2,3),n:H.subarray(
0,1),t:new rn(H.buffer,0,1),b:0}}else T==2?(r=Et(t,o,9-(b&1)),o=r[0],E[b]=r[1]):T==3&&(e.t||G(0),E[b]=
e.t[b])}var q=e.t=E,N=q[0],I=q[1],F=q[2],L=t[u-1];L||G(0);var B=(u<<3)-8+et(L)-F.b,k=B>>3,A=0,S=(t[k]|
t[k+1]<<8)>>(B&7)&(1<<F.b)-1;k=(B-=I.b)>>3;var C=(t[k]|t[k+1]<<8)>>(B&7)&(1<<I.b)-1;k=(B-=N.b)>>3;var j=(t[k]|
t[k+1]<<8)>>(B&7)&(1<<N.b)-1;for(++v;--v;){var J=F.s[S],oe=F.n[S],ae=N.s[j],he=N.n[j],de=I.s[C],Ne=I.
n[C];k=(B-=de)>>3;var Qe=1<<de,le=Qe+((t[k]|t[k+1]<<8|t[k+2]<<16|t[k+3]<<24)>>>(B&7)&Qe-1);k=(B-=mr[ae])>>
3;var je=aa[ae]+((t[k]|t[k+1]<<8|t[k+2]<<16)>>(B&7)&(1<<mr[ae])-1);k=(B-=gr[J])>>3;var Je=ia[J]+((t[k]|
t[k+1]<<8|t[k+2]<<16)>>(B&7)&(1<<gr[J])-1);if(k=(B-=oe)>>3,S=F.t[S]+((t[k]|t[k+1]<<8)>>(B&7)&(1<<oe)-
1),k=(B-=he)>>3,j=N.t[j]+((t[k]|t[k+1]<<8)>>(B&7)&(1<<he)-1),k=(B-=Ne)>>3,C=I.t[C]+((t[k]|t[k+1]<<8)>>
(B&7)&(1<<Ne)-1),le>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=le-=3;else{var ct=le-(Je!=0);ct?(le=ct==3?e.
o[0]-1:e.o[ct],ct>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=le):le=e.o[0]}for(var b=0;b<Je;++b)g[A+b]=
g[y+b];A+=Je,y+=Je;var ut=A-le;if(ut<0){var ft=-ut,_i=e.e+ut;ft>je&&(ft=je);for(var b=0;b<ft;++b)g[A+
b]=e.w[_i+b];A+=ft,je-=ft,ut=0}for(var b=0;b<je;++b)g[A+b]=g[ut+b];A+=je}if(A!=y)for(;y<g.length;)g[A++]=
g[y++];else A=g.length;n?e.y+=A:g=pr(g,0,A)}else if(n){if(e.y+=p,y)for(var b=0;b<p;++b)g[b]=g[y+b]}else
y&&(g=pr(g,y));return e.b=u,g}G(2)}},"rzb"),$o=a(function(t,e){if(t.length==1)return t[0];for(var n=new Y(
e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}return n},"cct");var _o=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new Y(0),!0);return}s<5&&
G(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=$o(this.c,s),this.c=[],
this.l=0),typeof(this.s=ta(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&G(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=$o(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&G(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=ua(e,this.s);if(i)this.ondata(i,!1),Qi(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&G(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&G(5)},t})();var An={};Ni(An,{CONFIG:()=>Oe,TYPES:()=>Ee,chainHash:()=>X,readAnswer:()=>Hr,readBatchHead:()=>ze,readCertificate:()=>He,
readChange:()=>_t,readCommand:()=>fe,readEntry:()=>Se,readGenesis:()=>Ae,readHeader:()=>ot,readKeyChange:()=>Nt,
readMembership:()=>vn,readModeChange:()=>Pr,readProof:()=>En,readResult:()=>On});function an(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(an,"aarray");var se=a((t,e,n)=>Re(t,e,n),
"abytes"),dt=Ie;function De(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(De,"aobject");var No=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function K(t,e){let n=t;if(No(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(No(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(K,"_getOwnOption");function tt(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(tt,"afunction");var Po=M,yr=a((...t)=>P(...t),"con\
catBytes"),Ho=a(t=>Me(t),"hexToBytes"),Ot=Yt,wr=a(t=>bo(t),"randomBytes"),sn=BigInt(0),Io=BigInt(1),
fa=a(t=>t?`"${t}" `:"","atitle");function we(t,e=""){if(typeof t!="boolean")throw new TypeError(fa(e)+
"expected boolean, got type="+typeof t);return t}a(we,"abool");function ha(t){if(typeof t=="bigint"){
if(!Le(t))throw new RangeError("positive bigint expected, got "+t)}else dt(t);return t}a(ha,"abignum\
ber");function At(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(At,"asafenumber");function Co(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?sn:BigInt("0x"+t)}a(Co,"hexToNumber");function cn(t){return Co(M(t))}a(cn,"bytesToNumberBE");function lt(t){
return Co(M(Fe(Re(t)).reverse()))}a(lt,"bytesToNumberLE");function xr(t,e){if(Ie(e),e===0)throw new Error(
"zero output length is invalid");t=ha(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Me(r.padStart(n,"0"))}a(xr,"numberToBytesBE");function Uo(t,e){return xr(
t,e).reverse()}a(Uo,"numberToBytesLE");function Fe(t){return Uint8Array.from(se(t))}a(Fe,"copyBytes");function Le(t){return typeof t=="bigint"&&sn<=t}a(Le,"isPosBig");function br(t,e,n){return Le(t)&&Le(
e)&&Le(n)&&e<=t&&t<n}a(br,"inRange");function vr(t,e,n,r){if(!br(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(vr,"aInRange");function Er(t){if(t<sn)throw new Error(
"expected non-negative bigint, got "+t);return t===sn?0:t.toString(2).length}a(Er,"bitLen");var jo=a(t=>(dt(t,"n"),(Io<<BigInt(t))-Io),"bitMask");function ke(t,e={},n={},r="object"){De(t,r),De(e,"fields"),De(n,"optFields");function o(i,c,u){let f=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,d;if(!u&&c==="function")d=t[i];else try{d=K(t,
i)}catch{throw new TypeError(`${f} is invalid: expected own property`)}if(u&&d===void 0)return;let l=typeof d;
if(l!==c||d===null)throw new TypeError(`${f} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,f])=>o(u,f,c)),"iter");s(e,!1),s(n,!0)}a(ke,"validateOb\
ject");var te=BigInt(0),V=BigInt(1),nt=BigInt(2),Do=BigInt(3),Or=BigInt(4),Lo=BigInt(5),da=BigInt(7),Fo=BigInt(
8),la=BigInt(9),pa=BigInt(15),zo=BigInt(16),ga=BigInt("0x10000000000000000");function Q(t,e){if(e<=te)
throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=te?n:e+n}a(Q,"mod");function ma(t,e,n){
if(n<=V)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")throw new TypeError(
"invalid exponent: expected bigint, got "+typeof e);if(e<te)throw new Error("invalid exponent, negat\
ives unsupported");if(e===te)return V;if(e===V)return t;let r=t%n;if(r<te&&(r+=n),e<ga){let c=V;for(;e>
te;)e&V&&(c=c*r%n),r=r*r%n,e>>=V;return c}let o=[];for(;e>te;)o.push(Number(e&pa)),e>>=Or;let s=new Array(
16);s[0]=V,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];for(let c=o.length-2;c>=
0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}a(ma,"pow");function ve(t,e,n){
if(n<=V)throw new Error("pow2: expected modulus > 1, got "+n);if(e<te)throw new Error("pow2: expecte\
d non-negative exponent, got "+e);let r=t;for(;e-- >te;)r*=r,r%=n;return r}a(ve,"pow2");function Mo(t,e){
if(t===te)throw new Error("invert: expected non-zero number");if(e<=V)throw new Error("invert: expec\
ted modulus > 1, got "+e);let n=Q(t,e),r=e,o=te,s=V;for(;n!==te;){let c=r/n,u=r-n*c,f=o-s*c;r=n,n=u,
o=s,s=f}if(r!==V)throw new Error("invert: does not exist");return Q(o,e)}a(Mo,"invert");function Ar(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(Ar,"as\
sertIsSquare");function Rr(t,e){if((t&V)===te)throw new Error(e+": expected odd modulus, got "+t)}a(
Rr,"aoddModulus");function Ko(t,e){let n=t,r=(n.ORDER+V)/Or,o=n.pow(e,r);return Ar(n,o,e),o}a(Ko,"sq\
rt3mod4");function ya(t,e){let n=t,r=(n.ORDER-Lo)/Fo,o=n.mul(e,nt),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,nt),s),u=n.mul(i,n.sub(c,n.ONE));return Ar(n,u,e),u}a(ya,"sqrt5mod8");function wa(t){let e=hn(
t),n=Go(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+da)/zo;return((c,u)=>{let f=c,d=f.pow(u,
i),l=f.mul(d,r),p=f.mul(d,o),m=f.mul(d,s),x=f.eql(f.sqr(l),u),g=f.eql(f.sqr(p),u);d=f.cmov(d,l,x),l=
f.cmov(m,p,g);let y=f.eql(f.sqr(l),u),R=f.cmov(d,l,y);return Ar(f,R,u),R})}a(wa,"sqrt9mod16");function Go(t){
if(t<Do)throw new Error("sqrt is not defined for small field");Rr(t,"tonelliShanks");let e=t-V,n=0;for(;e%
nt===te;)e/=nt,n++;let r=nt,o=hn(t);for(;Rt(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Ko;let s=o.pow(r,e),i=(e+V)/nt;return a(function(u,f){
let d=u;if(d.is0(f))return f;if(Rt(d,f)!==1)throw new Error("Cannot find square root");let l=n,p=d.mul(
d.ONE,s),m=d.pow(f,e),x=d.pow(f,i);for(;!d.eql(m,d.ONE);){if(d.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,y=d.sqr(m);for(;!d.eql(y,d.ONE);)if(g++,y=d.sqr(y),g===l)
throw new Error("Cannot find square root");let R=V<<BigInt(l-g-1),w=d.pow(p,R);l=g,p=d.sqr(w),m=d.mul(
m,p),x=d.mul(x,w)}return x},"tonelliSlow")}a(Go,"tonelliShanks");function xa(t){return Rr(t,"Fp.sqrt"),
t%Or===Do?Ko:t%Fo===Lo?ya:t%zo===la?wa(t):Go(t)}a(xa,"FpSqrt");var Vo=a((t,e)=>(Q(t,e)&V)===V,"isNeg\
ativeLE"),ba=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function pt(t){if(De(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);At(t.BYTES,"BYTES"),At(t.BITS,"BIT\
S");for(let e of ba)tt(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=V)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(pt,"validateField");function fn(t,e,n=!1){pt(t),an(e,"nums"),we(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,f)=>r.is0(u)?c:(o[f]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,f)=>r.
is0(u)?c:(o[f]=r.mul(c,o[f]),r.mul(c,u)),i),o}a(fn,"FpInvertBatch");function Rt(t,e){pt(t);let n=t;Rr(n.ORDER,"FpLegendre");let r=(n.ORDER-V)/nt,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(Rt,"FpLegendre");function va(t,e){if(e!==void 0&&dt(e),t<=te)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=Er(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(va,"nLengt\
h");var qo=new WeakMap,un=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=te;ONE=V;_lengths;_mod;constructor(e,n={}){
if(e<=V)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,ke(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=K(n,"B\
ITS"),s=K(n,"sqrt"),i=K(n,"isLE"),c=K(n,"allowedLengths"),u=K(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:f,nByteLength:d}=va(e,r);if(d>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=f,this.BYTES=d,Object.freeze(this)}create(e){return Q(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return te<=e&&e<this.ORDER}is0(e){return e===te}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&V)===V}neg(e){return Q(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return Q(e*e,this.ORDER)}add(e,n){return Q(e+n,this.ORDER)}sub(e,n){return Q(e-n,this.ORDER)}mul(e,n){
return Q(e*n,this.ORDER)}pow(e,n){return ma(e,n,this.ORDER)}div(e,n){return Q(e*Mo(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return Mo(
e,this.ORDER)}sqrt(e){let n=qo.get(this);return n||qo.set(this,n=xa(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?Uo(e,this.BYTES):xr(e,this.BYTES)}fromBytes(e,n=!1){se(e),we(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let f=new Uint8Array(o);f.
set(e,s?0:f.length-e.length),e=f}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?lt(e):cn(e);if(c&&(u=Q(u,i)),!n&&!this.isValid(u))throw new Error("inva\
lid field element: outside of range 0..ORDER");return u}invertBatch(e){return fn(this,e,!0)}cmov(e,n,r){
return we(r,"condition"),r?n:e}};function hn(t,e={}){return Object.freeze(un.prototype),new un(t,e)}
a(hn,"Field");var Sr=BigInt(0),Tt=BigInt(1),Ea=BigInt(4),Tr=16,Wo=128,Oa=5,Zo=2**31;function kt(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);tt(e.fromAffine,"\
Point.fromAffine"),tt(e.fromBytes,"Point.fromBytes"),tt(e.fromHex,"Point.fromHex"),De(e.BASE,"Point.\
BASE"),De(e.ZERO,"Point.ZERO"),pt(e.Fp),pt(e.Fn)}a(kt,"validatePointCons");function Xo(t,e){kt(t),Qo(
e,t);let n=fn(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(Xo,"normaliz\
eZ");function Aa(t,e,n=1){if(dt(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(Aa,"validateW");function Ra(t,e){let n=t*(4*e+128);if(n>Zo)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+Zo/2**20+" MiB")}a(Ra,"val\
idateTableBytes");function Ta(t,e){if(t!==void 0){tt(t,"randomBytes");try{let n=t(e);if(!Ot(n)||n.length!==
e)return}catch{return}return t}}a(Ta,"probeRandomBytes");function Qo(t,e){an(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(Qo,"validateMSMPoints");function ka(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):Le(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(ka,"validateMSMScalars");
var Jo=new WeakMap;function kr(t){return Jo.get(t)||1}a(kr,"getWindowSize");function Sa(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(Sa,"oddMultiples");function $a(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>Sr;){let i=0;t&Tt&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=Tt}return s}a($a,"wnafDigits");function Ba(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let f=Number(t&s);t>>=i,f>o&&(f-=r,t+=Tt),c.push(f)}if(t!==Sr)throw new Error(
"invalid wnaf");return c}a(Ba,"signedWindowDigits");function _a(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(_a,"wnafWalk");
var dn=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
kt(e),this.randomBytes=Ta(n,Tr),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let f=c;for(let d=0;d<s;d++)i.push(f),
f=f.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=Ba(n,r,o),u=this.ZERO,f=this.BASE;for(let d=0;d<o;d++){let l=c[d],p=d*i,m=Math.
abs(l)-1,x=s[p];for(let y=1;y<i;y++)x=y===m?s[p+y]:x;let g=x.negate();l===0?f=f.add(s[p]):u=u.add(l<
0?g:x)}return{p:u,f}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.W===
e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!br(n,Tt,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=kr(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+Wo,s=this.randomBytes(Tr);if(!Ot(s)||s.length!==Tr)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+cn(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=Oa,s=1<<o,i=jo(o),c=new Array(s);c[0]=this.ZERO;for(let d=1;d<s;d++)c[d]=c[d-1].add(e);let u=Math.
ceil(r/o),f=this.ZERO;for(let d=u-1;d>=0;d--){if(d!==u-1)for(let m=0;m<o;m++)f=f.double();let l=Number(
n>>BigInt(d*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;f=f.add(p)}return{p:f,f}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===Tt?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!Le(n))throw new Error("invalid scalar");let o=kr(e);if(o===1||n>=this.Point.Fn.ORDER)return Na(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),Aa(n,this.bits);let r=Math.ceil((this.bits+Wo)/n)+1;Ra(r*2**(n-1),this.Point.Fp.
BYTES),Jo.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return kr(e)!==1}};function Na(t,e,n,r=!1){
if(kt(t),Qo(e,t),we(r,"allowOversized"),ka(n,t.Fn,r?t.Fn.ORDER**Ea:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>Sa(i,4)),s=n.map(i=>$a(i,4));return _a(
t.ZERO,o,s)}a(Na,"mulAddUnsafe");function Yo(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return pt(e),e}else return hn(t,{isLE:n})}a(Yo,"createField");function es(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
ke(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let f=K(e,u);f!==
void 0&&(s[u]=f)}for(let u of["p","n","h"]){let f=s[u];if(!(Le(f)&&f!==Sr))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=Yo(s.p,K(n,"Fp"),r),c=Yo(s.n,K(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(es,"createCurveFields");function ts(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(ts,"createKeygen");var ln=BigInt(0),St=BigInt(1),pn=BigInt(2),Ia=BigInt(4),ns=BigInt(8);function Pa(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(Pa,"i\
sEdValidXY");function rs(t,e={}){ke(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=es("edwards",t,n,
K(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(Rt(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(Rt(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");ke(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=K(n,"randomBytes")??wr,f=K(n,"uvRatio"),d=pn<<BigInt(o.BYTES*8)-St;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=d>>St)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(v){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(v)}a(l,"isOdd");let p=f===void 0?(v,O)=>{try{return{isValid:!0,value:o.
sqrt(o.div(v,O))}}catch{return{isValid:!1,value:ln}}}:f;if(!Pa(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?v=>o.neg(v):o.eql(i.a,o.ONE)?v=>v:v=>o.
mul(i.a,v);function x(v,O,E=!1){let b=E?St:ln;return vr("coordinate "+v,O,b,o.ORDER),O}a(x,"acoord");
function g(v){if(!(v instanceof y))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class y{static{
a(this,"Point")}static BASE=new y(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new y(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(O,E,b,T){this.X=x("x",O),this.Y=x("y",E),this.
Z=x("z",b,!0),this.T=x("t",T),Object.freeze(this)}static CURVE(){return i}static fromAffine(O){if(O instanceof
y)throw new Error("extended point not allowed");let{x:E,y:b}=O||{};return x("x",E),x("y",b),new y(E,
b,o.ONE,o.mul(E,b))}static fromBytes(O,E=!1){let b=o.BYTES,{a:T,d:H}=i;O=Fe(se(O,b,"point")),we(E,"z\
ip215");let q=Fe(O),N=O[b-1];q[b-1]=N&-129;let I=lt(q),F=E?d:o.ORDER;vr("point.y",I,ln,F);let L=o.sqr(
I),B=o.sub(L,o.ONE),k=o.sub(o.mulN(H,L),T),{isValid:A,value:S}=p(B,k);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let C=l(S),j=(N&128)!==0;if(!E&&o.is0(S)&&j)throw new RangeError("ba\
d point: x=0 and x_0=1");return j!==C&&(S=o.neg(S)),y.fromAffine({x:S,y:E?o.create(I):I})}static fromHex(O,E=!1){
return y.fromBytes(Ho(O),E)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(O=6,E=!0){
return we(E,"isLazy"),w.setWindowSize(this,O),E||this.multiply(pn),this}assertValidity(){let O=this,
{a:E,d:b}=i;if(O.is0())throw new RangeError("bad point: ZERO");let{X:T,Y:H,Z:q,T:N}=O,I=o.sqr(T),F=o.
sqr(H),L=o.sqr(q),B=o.sqr(L),k=o.mul(I,E),A=o.mul(o.add(k,F),L),S=o.add(B,o.mul(b,o.mul(I,F)));if(!o.
eql(A,S))throw new RangeError("bad point: equation left != right (1)");let C=o.mul(T,H),j=o.mul(q,N);
if(!o.eql(C,j))throw new RangeError("bad point: equation left != right (2)")}equals(O){g(O);let{X:E,
Y:b,Z:T}=this,{X:H,Y:q,Z:N}=O,I=o.mul(E,N),F=o.mul(H,T),L=o.mul(b,N),B=o.mul(q,T);return o.eql(I,F)&&
o.eql(L,B)}is0(){return this.equals(y.ZERO)}negate(){return new y(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:O,Y:E,Z:b}=this,T=o.sqr(O),H=o.sqr(E),q=o.mul(o.sqr(b),pn),N=m(T),I=o.addN(O,
E),F=o.sub(o.subN(o.sqr(I),T),H),L=o.addN(N,H),B=o.subN(L,q),k=o.subN(N,H),A=o.mul(F,B),S=o.mul(L,k),
C=o.mul(F,k),j=o.mul(B,L);return new y(A,S,j,C)}add(O){g(O);let{d:E}=i,{X:b,Y:T,Z:H,T:q}=this,{X:N,Y:I,
Z:F,T:L}=O,B=o.mul(b,N),k=o.mul(T,I),A=o.mul(o.mulN(q,E),L),S=o.mul(H,F),C=o.sub(o.subN(o.mulN(o.addN(
b,T),o.addN(N,I)),B),k),j=o.subN(S,A),J=o.addN(S,A),oe=o.sub(k,m(B)),ae=o.mul(C,j),he=o.mul(J,oe),de=o.
mul(C,oe),Ne=o.mul(j,J);return new y(ae,he,Ne,de)}subtract(O){return g(O),this.add(O.negate())}multiply(O){
if(!s.isValidNot0(O))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:E,f:b}=w.
mulSecret(this,O,c,R);return R([E,b])[0]}multiplyUnsafe(O){if(!s.isValid(O))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return O===ln?y.ZERO:this.is0()||O===St?this:w.mulUnsafe(
this,O,R)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return w.mulUnsafe(this,i.
n).is0()}toAffine(O){let E=this,b=O;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:T,Y:H,Z:q}=E,N=E.is0();b==null&&(b=N?o.create(ns):o.inv(
q));let I=o.mul(T,b),F=o.mul(H,b),L=o.mul(q,b);if(N)return{x:o.ZERO,y:o.ONE};if(!o.eql(L,o.ONE))throw new Error(
"invZ was invalid");return{x:I,y:F}}clearCofactor(){return c===St?this:c===pn?this.double():c===Ia?this.
double().double():c===ns?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:O,y:E}=this.
toAffine(),b=o.toBytes(E);return b[b.length-1]|=l(O)?128:0,b}toHex(){return Po(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let R=a(v=>Xo(y,v),"normalize"),w=new dn(y,u);return w.
bits>=6&&y.BASE.precompute(6),Object.freeze(y.prototype),Object.freeze(y),y}a(rs,"edwards");function os(t,e,n={}){if(kt(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;ke(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=K(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let f=r.outputLen,d=2*c.BYTES;if(f!==void 0&&(At(f,"hash.outputLen"),f!==d))throw new Error(
`hash.outputLen must be ${d}, got ${f}`);let l=K(o,"randomBytes")??wr,p=K(o,"toMontgomery"),m=K(o,"t\
oMontgomerySecret"),x=K(o,"adjustScalarBytes"),g=x===void 0?A=>A:x,y=K(o,"domain"),R=y===void 0?(A,S,C)=>{
if(we(C,"phflag"),S.length||C)throw new Error("Contexts/pre-hash are not supported");return A}:y;function w(A){
return u.create(lt(A))}a(w,"modN_LE");function v(A){let S=I.secretKey;se(A,I.secretKey,"secretKey");
let C=se(r(A),2*S,"hashedSecretKey"),j=g(C.slice(0,S)),J=C.slice(S,2*S),oe=w(j);return{head:j,prefix:J,
scalar:oe}}a(v,"getPrivateScalar");function O(A){let{head:S,prefix:C,scalar:j}=v(A),J=i.multiply(j),
oe=J.toBytes();return{head:S,prefix:C,scalar:j,point:J,pointBytes:oe}}a(O,"getExtendedPublicKey");function E(A){
return O(A).pointBytes}a(E,"getPublicKey");function b(A=Uint8Array.of(),...S){let C=yr(...S);return w(
r(R(C,se(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function T(A,S,C={}){ke(C,{},{},"optio\
ns"),A=Fe(se(A,void 0,"message"));let j=K(C,"context");j!==void 0&&(j=Fe(se(j,void 0,"context"))),s&&
(A=s(A));let{prefix:J,scalar:oe,pointBytes:ae}=O(S),he=b(j,J,A),de=i.multiply(he).toBytes(),Ne=b(j,de,
ae,A),Qe=u.create(he+Ne*oe);if(!u.isValid(Qe))throw new Error("sign failed: invalid s");let le=yr(de,
u.toBytes(Qe));return se(le,I.signature,"result")}a(T,"sign");let H={zip215:K(o,"zip215")};function q(A,S,C,j=H){
ke(j);let J=K(j,"context"),oe=K(j,"zip215"),ae=oe===void 0?!!H.zip215:oe,he=I.signature;A=Fe(se(A,he,
"signature")),S=se(S,void 0,"message"),C=Fe(se(C,I.publicKey,"publicKey")),ae!==void 0&&we(ae,"zip21\
5"),R(Uint8Array.of(),J===void 0?Uint8Array.of():se(J,void 0,"context"),!!s),s&&(S=s(S));let de=he/2,
Ne=A.subarray(0,de),Qe=lt(A.subarray(de,he)),le,je,Je;try{le=t.fromBytes(C,ae),je=t.fromBytes(Ne,ae),
Je=i.multiplyUnsafe(Qe)}catch{return!1}if(!ae&&le.isSmallOrder())return!1;let ct=b(J,Ne,C,S);return je.
add(le.multiplyUnsafe(ct)).subtract(Je).clearCofactor().is0()}a(q,"verify");let N=c.BYTES,I={secretKey:N,
publicKey:N,signature:2*N,seed:N};function F(A){return A=A===void 0?l(I.seed):A,se(A,I.seed,"seed")}
a(F,"randomSecretKey");function L(A){return Ot(A)&&A.length===I.secretKey}a(L,"isValidSecretKey");function B(A,S){
S!==void 0&&we(S,"zip215");try{return!!t.fromBytes(A,S===void 0?H.zip215:S)}catch{return!1}}a(B,"isV\
alidPublicKey");let k={getExtendedPublicKey:O,randomSecretKey:F,isValidSecretKey:L,isValidPublicKey:B,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(I),Object.freeze(k),Object.freeze(
{keygen:ts(F,E),getPublicKey:E,sign:T,verify:q,utils:k,Point:t,lengths:I})}a(os,"eddsa");var $r=BigInt(1),ss=BigInt(2);var Ha=BigInt(5),Ca=BigInt(8),Br=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),Ua={p:Br,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:Ca,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function ja(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=Br,c=t*t%
s*t%s,u=ve(c,ss,s)*c%s,f=ve(u,$r,s)*t%s,d=ve(f,Ha,s)*f%s,l=ve(d,e,s)*d%s,p=ve(l,n,s)*l%s,m=ve(p,r,s)*
p%s,x=ve(m,o,s)*m%s,g=ve(x,o,s)*m%s,y=ve(g,e,s)*d%s;return{pow_p_5_8:ve(y,ss,s)*t%s,b2:c}}a(ja,"ed25\
519_pow_2_252_3");function cs(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(cs,"adjustScalarBytes");var is=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function Ma(t,e){let n=Br,
r=Q(e*e*e,n),o=Q(r*r*e,n),s=ja(t*o).pow_p_5_8,i=Q(t*r*s,n),c=Q(e*i*i,n),u=i,f=Q(i*is,n),d=c===t,l=c===
Q(-t,n),p=c===Q(-t*is,n);return d&&(i=u),(l||p)&&(i=f),Vo(i,n)&&(i=Q(-i,n)),{isValid:d||l,value:i}}a(
Ma,"uvRatio");var _r=rs(Ua,{uvRatio:Ma}),as=_r.Fp;function qa(t){let{y:e}=t;return as.toBytes(as.div(
$r+e,$r-e))}a(qa,"toMontgomery");function Da(t){let e=_r.Fp.BYTES;return Re(t,e),cs(dr(t.subarray(0,
e))).slice(0,e)}a(Da,"toMontgomerySecret");function La(t){return os(_r,dr,Object.assign({adjustScalarBytes:cs,toMontgomery:qa,toMontgomerySecret:Da,
zip215:!0},t))}a(La,"ed");var $t=La({});var gn=globalThis.process?.versions?.node?await import("node:crypto"):void 0,Nr=a(t=>gn?.randomBytes(
t)??crypto.getRandomValues(new Uint8Array(t)),"randomBytes");function mn(t,e,n){if(gn){let o={kty:"O\
KP",crv:"Ed25519",x:Buffer.from(t,"hex").toString("base64url")};try{let s=gn.createPublicKey({key:o,
format:"jwk"});if(gn.verify(null,e,s,n))return!0}catch{}}return $t.verify(n,e,_(t,32),{zip215:!0})}a(
mn,"goodSignature");function xe(t){let e=!1;try{e=!$t.Point.fromHex(t,!1).isSmallOrder()}catch{}h(e,
`${t} is no public key, or a weak one`)}a(xe,"checkKey");var W=a(t=>D("",t).slice(0,16),"keyID"),yn="\
0".repeat(16),ie=1,rt=2,us=3,fs=7,wn=9,hs=10,Bt=11,xn=15;function ds(t,e,n){return P(U("juno1"),z(t,
1),_(e),n)}a(ds,"toBeSigned");function ge(t,e,n,r,o,s){let i=mn(t,ds(e,n,r),o);h(i,`the signature of\
 ${s} is not one of key ${W(t)}`)}a(ge,"checkSignature");function Fa(t){let e="this client reads pla\
in key files only";h(!t.includes("BEGIN OPENSSH PRIVATE KEY"),`this is an encrypted or OpenSSH key; ${e}\
: see juno key decrypt`),h(!t.includes("signer ssh-agent"),`this file names a key in an SSH agent; ${e}`);
let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.exec(t);h(n,"this is no key fil\
e");let r=_(n[2]),o=M($t.getPublicKey(r));return h(o===n[1],"the public key in the file is not that \
of the secret"),{secret:r,id:W(o)}}a(Fa,"readKey");function bn(t,e,n,r){return $t.sign(ds(e,n,r),t.secret)}
a(bn,"sign");var Ee=["","term-start","command","batch","config","key","mode","noop"],Oe=4;function ot(t){let[e,n,
r]=[t.u64(),t.u64(xt),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
ot,"readHeader");function Se(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(xt)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return h(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:D("",s)}}
a(Se,"readEntry");function X(t,e,n){let r=P(z(e,8),z(n.term,8),z(n.time,8),z(n.type,1));return D("ju\
no1/entry",t,r,n.payloadHash)}a(X,"chainHash");function vn(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(w=>({node:w.u32(),address:w.line(),key:w.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,w=>({name:w.name(),key:w.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];h(t.uvarint(),
"no checkpoints");let f=[...o,...s,...i].map(w=>w.key),d=new Map(f.map(w=>[W(w),w])),l=new Map(o.map(
w=>[w.node,w.key])),p=[...o,...s].map(w=>w.node);for(let w of[o,s]){let v=w.every((O,E)=>E===0||w[E-
1].node<O.node);h(v,"nodes that are not in order")}h(nn(i.map(w=>w.name)),"administrators that are n\
ot in order"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(d.size===f.length&&
!d.has(yn),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administ\
rators"),h(l.has(u),"a first leader who does not vote");let m=new Map(i.map(w=>[W(w.key),w.key])),x=new Map(
i.map(w=>[W(w.key),w.name])),g=Math.floor((o.length-1)/3),y=Math.ceil((o.length+g+1)/2),R=D("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:x,keys:d,threshold:c,faulty:g,quorum:y,hash:R}}
a(vn,"readMembership");function Ae(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(xt);let o=t.bytes(32),s=t.byte(0,1)===1,i=vn(t),c=a(v=>({name:v.name(),role:v.byte(1,2),key:v.
hex(32)}),"client"),u=t.list(1e4,c),f=r===2?t.byte(1,2):0,d=a((v,O)=>String.fromCharCode(...o.subarray(
v,O)),"tag"),l=f===2&&d(0,11)==="juno1/rules"&&o[11]>=3,p=l?o[11]:0,m=l&&d(12,20)==="/protect";h(!m||
i.threshold,"client protection without administrators"),h(i.epoch===0,"a genesis of a later epoch"),
h(new Set(u.map(v=>v.name)).size===u.length,"a client twice");let x=new Set(u.map(v=>W(v.key)));h(x.
size===u.length&&!x.has(yn),"a client's key that is there twice");for(let v of[...i.keys.values(),...u.
map(O=>O.key)])xe(v);let g=D("juno1/genesis",t.since(n)),y=e===3?t.list(64,za):[];h(e!==3||y.length,
"a recovered ledger without a recovery");let[R,w]=[g,0];for(let{ends:v,predecessor:O,term:E,next:b,at:T}of y)
w+=v.length+1,h(O===R,"a recovery of another ledger"),h(Number(E>>32n)+1===w&&b.epoch===w,"a recover\
y of another epoch"),R=T.hash;return{ledger:R,open:s,membership:i,clients:u,upgraded:l,rules:p,protects:m,
origin:g,recoveries:y}}a(Ae,"readGenesis");function za(t){let e=a(w=>({before:w.hex(32),entry:Se(w),
certificate:Ir(w)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(xt),t.sized(524288)],i=t.byte(0,
1)?Ir(t):void 0,[c,u]=[gt(t,100),gt(t,100)],f=$(s,w=>{let v=w.version(2,3)===3,[O,E]=[w.hex(32),vn(w)],
[b,T]=[w.hex(32),w.position()],H=v?w.byte(1,2,3,4,5,6,7):0;return{previous:O,next:E,predecessor:b,head:T,
halted:!!(H&1),rewound:!!(H&4)}}),{head:d,next:l}=f;h(d.index<2n**63n-1n,"a recovery after too many \
entries");for(let w of l.keys.values())xe(w);let[p,m]=[d.index+1n,D("",s)],x={index:p,hash:X(d.hash,
p,{term:r,time:o,type:Oe,payloadHash:m})},g=a(w=>M(z(w,8)),"u64"),y=`${g(r)}${g(o)}04${m}`,R=`010201${g(
r)}${g(p)}${x.hash}00${d.hash}${y}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,
...f,at:x,end:R}}a(za,"readRecovery");function Ka(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),
t.byte(0,1,2,3)],s=o&1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();h(r,"a vote of n\
ode 0");let u=t.since(e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),
signature:t.bytes(64)}}a(Ka,"readVote");function He(t){let e=En(t);return h(e.before&&e.first,"a cer\
tificate that does not stand alone"),{...e,before:e.before,first:e.first}}a(He,"readCertificate");function En(t){
let e=Ir(t);return h(!e.prepare,"no commit certificate"),e}a(En,"readProof");function Ir(t){let e=t.
at;t.version(1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,Ka)];
if(!r)return{term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),ot(t)],f=[
u,...t.list(65536,ot)];return{term:o,at:s,votes:i,before:c,first:u,headers:f,prepare:n,bytes:t.since(
e)}}a(Ir,"readAny");function gt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(
nn(n.map(r=>r.id)),"approvals that are not in order"),n}a(gt,"readApprovals");function _t(t){t.version(
1);let[e,n]=[t.hex(32),vn(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:gt(t),approvals:gt(
t)}}a(_t,"readChange");function Pr(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(3,4,
5):0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let f=t.
since(0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:f,approvals:gt(t,100)}}a(
Pr,"readModeChange");function fe(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.
uvarint()],[s,i]=[t.bytes(1)[0],t.text(65536)],c=e===2?t.uvarint():0n,u=e===2?t.list(63,x=>x.hex(8)):
[];h(e!==2||c||u.length,"a long form without a reason"),h(nn(u)&&!u.includes(n),"cosigners that are \
not in order"),h(r,"request 0");let f=t.since(0),d=e===1?new Uint8Array:t.bytes(64),l=u.map(()=>t.bytes(
64)),p=P(f,...l);return{kind:ie,...{form:e,key:n,request:r,expires:o,language:s,text:i,gas:c,cosigners:u},
cosigned:f,cosignatures:l,body:p,signature:d}}a(fe,"readCommand");function ze(t){let e=t.version(1,2)===
2,[n,r,o]=[t.hex(8),t.uvarint(),t.uvarint(e?110000n:4095n)];h(o&&r&&r+o<=ue,"a batch without command\
s or numbers");let[s,i]=[t.hex(32),t.since(0)];return{kind:rt,atomic:e,key:n,first:r,count:o,root:s,
body:i,signature:t.bytes(64)}}a(ze,"readBatchHead");function Nt(t){let e=t.version(1,2),[n,r,o]=[t.byte(
1,3,e===1?2:4),t.hex(8),t.uvarint()],s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],f=P(U("juno1/re\
quest"),t.since(s),z(0,1)),d=t.hex(8),l=P(U("juno1/key-approval"),z(n,1),t.since(s)),p=t.since(0),m=t.
bytes(64),x=e===2?gt(t,100):[];h(o,"request 0"),h(/[^0]/.test(u)===(n!==3),"with or without a new ke\
y"),h(m.some(Boolean)===(n!==3),"with or without a proof of possession"),h(d!==yn==(n!==1),"with or \
without a key that ends");let g=t.since(0);return{kind:hs,key:r,request:o,...{action:n,client:i,role:c,
fresh:u,ends:d,unsigned:p,possessed:m},...{version:e,requested:f,approved:l,approvals:x},body:g,signature:t.
bytes(64)}}a(Nt,"readKeyChange");function On(t){let e=t.at,n=t.version(1,2),[r,o,s]=[t.byte(1,2),t.text(
32),t.text(65536)];n===2&&(h(t.uvarint(),"a program that cost nothing"),t.text(128),t.bytes(32));let i=D(
"juno1/result",t.since(e)),c=t.text(65536);return h((r===1?/^$/:/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}\
, code ${o}`),{code:o,value:s,message:c,hash:i}}a(On,"readResult");function Hr(t){t.version(1);let[e,
n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();h(e&&r&&s.index,"an answer of nobody or t\
o nothing");let i=t.since(0),c=On(t),u={node:e,client:n,request:r,command:o,at:s,result:c},f=P(i,_(c.
hash));return{...u,body:f,key:t.hex(8),signature:t.bytes(64)}}a(Hr,"readAnswer");var Rn="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",me=a(t=>Number(
t>>32n),"epochOf");function It(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=me(r.term)+(r.type===Oe?1:
0);h(me(e.term)===o,"an entry of another epoch"),h(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(It,"checkOrder");function Tn(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(X(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.hash,
"a certificate of another entry than it brings"),It(n.headers);let o=n.first.type===Oe&&me(n.first.term)===
me(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(me(n.term)===
e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`node${i.node}`,
e.voters.get(i.node)],f=u&&!s.includes(i.node)&&i.term===n.term;h(f,`a vote of ${c} that does not co\
unt`),s.push(i.node);let d=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(d(i.prepared)||n.prepare&&
d(i.accepted),`a vote of ${c} for something else`),h(i.key===W(u),`a vote under a key that is not th\
at of ${c}`),ge(u,us,t,i.body,i.signature,c)}return h(s.length>=e.quorum,`${s.length} votes, ${e.quorum}\
 are a quorum`),s}a(Tn,"checkCertificate");function ls(t){return{members:t.membership,begin:{index:0n,
hash:t.origin},time:0n}}a(ls,"firstEpoch");function Pt(t,e,n){let{entry:r,before:o,certificate:s}=n,
i=e.members,c={index:r.index,hash:X(o,r.index,r)};h(r.type===Oe&&ce(c,s.at),"an epoch that ends with\
 another entry");let u=r.index>e.begin.index&&r.time>=e.time;h(u,"an epoch that ends too early"),h(r.
index>1n||o===e.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,"an epoch whose end\
 is not committed"),Tn(t,i,s);let f=$(r.payload,_t);return Cr(t,i,f),{members:f.next,begin:c,time:r.
time}}a(Pt,"nextEpoch");function Cr(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;h(n.previous===
e.hash,"a change of other members"),h(r.epoch===e.epoch+1,"an epoch that is not the next one"),Ke(t,
e,wn,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));h(c.length===s.length,"not one proof of\
 possession for each new key");for(let{id:u,signature:f}of s){let d=r.keys.get(u);h(d&&c.includes(u),
"a proof of possession of a key that is not new"),xe(d),ge(d,xn,t,i,f,"a proof of possession")}}a(Cr,
"checkChange");function Ke(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;h(s,"a change that \
too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);h(u,`an approval by ${i}, wh\
o is no administrator`),ge(u,n,t,r,c,"an approval")}}a(Ke,"checkApprovals");function kn(t,e,n){let r=Ge(
e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{members:r.
members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger was recov\
ered from")}let s=Tn(t,r.members,n),i=!o||n.first.type!==Oe||ce(n.at,o.begin);return h(i,"an epoch w\
ith two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,voted:s}}a(
kn,"checkFinal");function Ge(t,e,n){let r=me(e),[o,s]=[t[r],t[r+1]];h(o,`epoch ${r}, whose members a\
re not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||n.index<
s.begin.index||ce(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(Ge,"inForce");function Sn(t,e,n,r){
let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];h(i!==void 0,"a path \
that is too short"),o=e%2n===0n?D("",o,i):D("",i,o)}return h(s===r.length,"a path that is too long"),
o}a(Sn,"merkleRoot");function $e(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a($e,"timeText");var st=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function Ur(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[W(n),n]));return{
...t,admins:e,threshold:e.size}}a(Ur,"adminsOrVoters");function Ht(t,e){return t.recoveries.find(r=>me(
e)<=me(r.term))?.predecessor??t.ledger}a(Ht,"idOf");function it(t,e=[]){let n=[ls(t)],r=a(s=>X(s.before,
s.entry.index,s.entry)+M(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){h(u.before&&u.first,"a certificate that does not stand alone");let f={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(Pt(s.predecessor,n.at(-1),
f)),o.push(r(f))}n.push(Ga(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
Pt(t.ledger,n.at(-1),s)):h(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(it,"pro\
veEpochs");function Ga(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:x,first:g}=s;h(x&&g,"a certificate that does not stand alone"),Ge(
t,s.term,s.at),Tn(e.predecessor,n,{...s,before:x,first:g}),i=g.type===Oe?{index:s.at.index-1n,hash:x}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}h(ce(e.head,i),"a recovery after another entry than the certif\
ied one"),h(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),h(e.previous===n.
hash,"a recovery of other members");let f=e.rewound?Ur(n):n;Ke(e.predecessor,f,wn,_("02"+e.at.hash),
e.approvals);let d=P(_("0101"),re(ue),pe(U(`superseded by ledger ${e.at.hash}`)));Ke(e.predecessor,f,
Bt,d,e.halts);let l=i.index;if(s?.prepare){let x=s.votes.map(y=>y.committed.index).sort((y,R)=>y>R?-1:
+(y<R)),g=x[n.faulty]>r.index?x[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([x])=>e.approvals.
some(g=>g.id===x)),m={...e,committed:l,names:p.map(([,x])=>x)};return{members:e.next,begin:e.at,time:e.
time,recovery:m}}a(Ga,"recoveredEpoch");var ps=a(t=>t.flatMap(e=>e.recovery??[]),"recoveriesOf");function $n(t){
let e=ps(t).map(r=>`proven: ledger ${r.at.hash} continues ledger ${r.predecessor} after entry ${r.head.
index}/${r.head.hash}, by a recovery dated ${$e(r.time)} that `+(r.names.length?`these administrator\
s of epoch ${me(r.term)} approved: ${Te(r.names.join(", "))}`:"every voter approved")+(r.rewound?"; \
a point-in-time restore left any later entries behind":""));return e.length?[...e,"not proven: that \
a recovery lost no entries, or that no other ledger continues the same one"]:[]}a($n,"recoverySenten\
ces");function Bn(t,e,n){let r=e&&$(e,Ae),o=[void 0,t.ledger,r?.ledger].includes(n);return h(o,`it i\
s of ledger ${t.ledger}`),r}a(Bn,"readSuccessor");function _n(t,e,n){if(!e)return $n(t.epochs);let r=it(
e);if(e.ledger!==t.ledger){let s=ps(r).find(u=>u.predecessor===t.ledger);h(s,`it is of ledger ${t.ledger}\
, which the successor does not continue`);let c=t.epochs.slice(0,me(s.term)+1).every((u,f)=>ce(u.begin,
r[f].begin));h(c,"two histories: an epoch with two ends"),Va(t,s)}let o=[`proven: entry ${t.index} i\
s in the history of ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the s\
uccessor you mean; compare its hash"),[...o,...$n(r)]}a(_n,"lineage");function Va(t,e){let n=t.chain[Number(
e.head.index-t.index)];n!==e.head.hash&&(h(t.index<e.head.index&&t.term<=e.term,`lost in the recover\
y: the receipt proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have \
it: that one continues after entry ${e.head.index}/${e.head.hash}`),h(t.index<=e.committed||!n&&t.committedIn<=
e.term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} w\
ere only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export \
with --known ${t.index}/${t.chain[0]}`))}a(Va,"checkInherited");function Wa(t,e){let n=new TextDecoder().decode(t.subarray(0,16));ht(n.split(`
`)[0],"juno carrier",3);let r=/^juno carrier ([123])\n\0$/.exec(n);h(r,"this is no export");let o=Xa(
Ya(t.subarray(16)),r[1]!=="1",e),{ledger:s,tip:i}=o;o.settle(!0),h(ce(o.proven,i),`nothing proves th\
e entries behind ${o.proven.index}`);let c=[`proven: entries 1 to ${i.index} are in ledger ${s}, and\
 none is missing`,`proven: the chain hash of the last one is ${i.hash}`,`proven: clients signed ${o.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...$n(o.epochs),Rn];return e||c.push("not proven: that this is the ledger you m\
ean; compare its hash"),c}a(Wa,"verifyExport");var Za=1<<29;function Ya(t){let e=[],n=0,r=new _o(o=>{
n+=o.length,h(n<=Za,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),P(...e)}catch(o){throw o instanceof Z?o:new Z(`this export is damaged: ${o}`)}}a(Ya,"unpa\
ck");var[Nn,jr,Mr,qr,gs]=[1,4,5,6,7];function Xa(t,e,n){let r=new qe(t),o=e?[Nn,gs,jr,qr]:[Nn,jr,Mr,
qr],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let f=new qe(r.bytes(r.u32()));r.bytes(4);let d=o.indexOf(e&&u===Mr?
jr:u),l=d>i||d===i&&u!==Nn;if(h(f.data.length&&l,`a frame of type ${u} in the wrong place`),i=d,u===
Nn){let p=$(f.data,Ae);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new Lr(p);continue}
if(h(s,"an export without a genesis"),u===qr){let[p,m,x]=[f.u64(),f.u64(),f.hex(32)],g=!p&&m===s.tip.
index&&f.at===f.data.length;return h(g&&x===D("",t.subarray(0,c)),"an export that was changed"),h(r.
at===t.length,"something behind the end"),s}if(u===gs)s.end($(f.data,Qa));else if(u===Mr)s.record(f,
e);else for(;f.at<f.data.length;)s.append(Se(f))}}a(Xa,"readFrames");function Qa(t){let[e,n]=[t.hex(
32),Se(t)];return{before:e,entry:n,certificate:He(t)}}a(Qa,"readEnd");var Dr=2,ms=4096n,Lr=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=it(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(W(o),{client:n,role:r,key:o}),this.lines.set(n,[W(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(Pt(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:X(e.before,o,e.entry)};h(ce(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(h(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=$(s,En);h(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=$(
s,l=>(l.version(1),[l.sized(524288),He(l)])),{first:u,before:f}=c,d=u.type===Oe&&u.payloadHash===D("",
i);h(d&&c.at.index===o,"a record that speaks of another entry"),this.end({before:f,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],f=this.headers.slice(i,Number(o)+1),d=n.first?n.headers:f;kn(Ht(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:d}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
h(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
h(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&It([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:X(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){h(!this.batch,"a batch that is not complete"),
h(X(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),[this.signing,this.members]=
[n.at.hash,n.next],this.mode.nonce===ue&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.
mode={halted:!0,nonce:this.mode.nonce||1n})}judge(e){let n=Ee[e.type];if(n==="command")return this.command(
e);if(h(!this.batch,"a batch that is not complete"),n==="batch"){let r=$(e.payload,ze);h(!this.mode.
halted,"a batch while the ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rule\
s version 4"),this.check(this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.
changeKey(e);else if(n==="config"){let r=$(e.payload,_t);Cr(this.signing,this.members,r),this.members=
r.next}else if(n==="mode"){let r=$(e.payload,Pr);if(r.protects!==void 0){h(this.upgraded,"client pro\
tection before rules version 3"),h(r.nonce>this.protection.nonce,"a change of protection that was th\
ere before"),Ke(this.signing,this.members,Bt,r.body,r.approvals),this.protection={on:r.protects,nonce:r.
nonce};return}h(r.nonce>this.mode.nonce,"a halt or resume that was there before"),h(this.rules>=5||!r.
holds,"held deadlines before rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?Ur(this.members):
this.members;Ke(this.signing,s,Bt,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=
Math.max(this.rules,r.rules)}else h(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){
let n=$(e.payload,fe);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(
n.key,e);if(h(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),
h(n.form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a co\
mmand that is not the next one of its batch"),h(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(D("\0",e.payload)),!(s.length<o.count)&&(h(Ja(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return h(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){ge(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%ms),
s=r.highest-n<ms&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=$(e.payload,Nt),r=this.
signer(n.key,e);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let d=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;h(d&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=W(n.fresh);xe(n.fresh),
h(!this.keys.has(c),"a new key that is not new");let[u,f]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];ge(n.fresh,xn,u,f,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(h(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)Ke(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)h(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){h(n.role===Dr,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===Dr:r||e.role===Dr;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Ja(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:D("",r,o))}t=e}return t[0]}a(Ja,"rootOf");var at="##CODE",ec=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
Ct=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
tc=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function zr(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(at);if(Ct.test(e)&&(!n||ys(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&ys(e,!0))return 2;if(ec.
test(e))return 0;let r=[...e.matchAll(tc)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(zr,"languageOf");var nc=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
rc=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function ws(t){let e=zr(t),[n,r]=[t.indexOf(at),t.lastIndexOf(at)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+at.length));if(e===1&&!o&&oc(t.slice(0,n))||(e!==1||r>n)&&sc(t.slice(r+at.length)))throw new TypeError(
`the text has two readings: ${at} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(ws,"onlyLanguageOf");function oc(t){let e=nc.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=Fr(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!Fr(t,1/0).closed}a(oc,"opensC\
ode");function sc(t){let e=rc.exec(t);return e!==null&&(!e[1]||Fr(t,-1/0).closed)}a(sc,"isWhole");function Fr(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Fr,"o\
penAtEnd");function ys(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(at,s))return!1}}return!r&&n===0}a(ys,"marksAr\
eText");var ic=/^[ \t\r\n]*(Post|Group|(Reverse|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2} +on +[0-9-]+)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
xs=a(t=>ic.test(t)&&zr(t)===3,"isIdempotent");var ne=class extends Error{static{a(this,"Problem")}status=0;details={}},Be=class extends ne{static{
a(this,"Unavailable")}},Ve=class extends ne{static{a(this,"NumberUsed")}status=409},_e=class extends ne{static{
a(this,"NumberTooOld")}status=409},Ut=class extends ne{static{a(this,"PendingReference")}status=409},
mt=class extends Error{constructor(n,r,o){let i=`call again with the same reference, or if it has no\
ne, ${o?`repeat the call with the idempotency key ${JSON.stringify(o)}`:"submit the same payload aga\
in"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{
a(this,"Unknown")}},Pn=a(t=>new Promise(e=>setTimeout(e,t)),"pause"),jt=a(t=>btoa(Array.from(t,e=>String.
fromCharCode(e)).join("")),"toBase64"),Mt=a(t=>Uint8Array.from(atob(t),e=>e.charCodeAt(0)),"fromBase\
64"),ac=6e4,In=class{constructor(e,n){this.url=e;this.token=n}url;token;static{a(this,"Gateway")}async open(e,n={},r){
let o={"Content-Type":"application/json"};this.token&&(o.Authorization=`Bearer ${this.token}`),r&&(o["\
Idempotency-Key"]=r);let s=await fetch(this.url+e,{headers:o,...n});if(s.ok)return s;throw uc(s.status,
await s.text())}send(e,n,r="POST",o){let s=n?{method:r,body:JSON.stringify(n)}:{};return this.open(e,
{...s,signal:AbortSignal.timeout(ac)},o)}async ask(e,n,r="POST",o){return(await this.send(e,n,r,o)).
json()}async query(e,n){let r=await this.ask("/v1/query",qt(e,n)),{rows:o,lacks:s}=r;for(let i of r.
warnings??[])console.warn(`juno: ${i}`);return s&&console.warn(`juno: the result lacks entries 1 to ${s}\
, which are not held there`),o}};function qt(t,e){let n=e.map(o=>typeof o=="bigint"?cc(o):o),r={...typeof t==
"string"?{sql:t}:t,args:n};return delete r.limited,r}a(qt,"questionBody");var cc=a(t=>({type:BigInt.
asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");function uc(t,e){let n=[408,429].
includes(t)||t>=500?Be:ne,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}return r}
a(uc,"problemOf");function fc(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(fc,"debit");function hc(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(hc,"credit");function bs(t){let e=t.postings.map(
n=>{let r=typeof n.debit=="string"?"debit":"credit";return{account:n.account,side:r,amount:n[r],currency:n.
currency}});return{...t,tags:t.tags??{},postings:e}}a(bs,"postedEntry");var dc=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var vs=a((t,e)=>e?vs(e,t%e):t,"gcd");function Ce(t){if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(
`an amount is a string or a bigint, not the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&dc.exec(
e);if(!n)throw new RangeError(`"${e.slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",
o="",s]=n,i=BigInt(r.replace("-","")+o),c=s?BigInt(s):10n**BigInt(o.length),[u,f]=[i&&e[0]==="-"?"-":
"",vs(i,c)];[i,c]=[i/f,c/f];for(let d=0,l=1n;1n<<BigInt(d)<=c;d++,l*=10n){if(l%c)continue;let p=String(
i*l/c).padStart(d+1,"0");return u+(d?`${p.slice(0,-d)}.${p.slice(-d)}`:p)}return`${u}${i}%${c}`}a(Ce,
"amountText");var lc=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Kr={day:86400,hour:3600,minute:60,second:1};function pc(t){let[,e,n,r="",o="+00",s="00"]=lc.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(pc,"parseTime");function Hn(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?pc(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a(Hn,"untilText");function Es(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Kr[e[2]];if(n===0||n>36500*Kr.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Kr).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(Es,"durationText");var Dt="[A-Z][A-Z0-9]{0,31}",Un="asset|liability|equity|income|expense",jn="open|blocked|frozen|clos\
ed",gc={'"':'\\"',"\\":"\\\\","\n":"\\n"};function be(t){if(typeof t!="string")throw new TypeError(`\
want a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired s\
urrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>gc[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(be,"quote");function Rs(t,e){let n=`Group key ${be(e)}`;return Ct.test(t)?t.startsWith("Grou\
p")?n+t.slice(5):`${n} { ${t} }`:`${n} { Do ${be(t)} }`}a(Rs,"withKey");function Mn(t,e){for(let n of Object.
keys(t))if(n!=="idempotencyKey"&&!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(Mn,
"checkOptions");var Os=256;function Cn(t,e){let n=be(t);if(t==="")throw new RangeError(`${e} is empt\
y`);if(U(t).length>Os)throw new RangeError(`${e} has more than ${Os} bytes`);if(/\p{Cc}/u.test(t))throw new RangeError(
`${e} has a control character`);return n}a(Cn,"quoteName");function ye(t,e,n){if(typeof t=="string"&&
new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(0,80)}" is not ${n}`)}
a(ye,"bareWord");function Gr(t){t!==void 0&&ye(t,"[!-~]{1,200}","an idempotency key: 1 to 200 visibl\
e ASCII characters")}a(Gr,"checkIdempotencyKey");function Lt(t){if(ye(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d",
"a date such as 2026-01-31"),new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`ther\
e is no day ${t}`)}a(Lt,"dateText");function As(t){if(Object.prototype.toString.call(t)!=="[object O\
bject]")throw new TypeError(`want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>M(
U(e))<M(U(n))?-1:1)}a(As,"sorted");var We=class{static{a(this,"Clauses")}words;body={};needs;constructor(e,n,r){
this.words=[e],Mn(n,r)}write(e,n){return{text:this.words.join(" "),method:e,path:n,body:this.body,needs:this.
needs}}name(e,n,r){this.words.push(`${e} ${Cn(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&
(this.words.push(e,ye(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Ce(e);return this.words.push(
r,ye(n,Dt,"a currency such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(
e,n,r);let o={};for(let[s,i]of As(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){
for(let[n,r]of As(e))this.words.push("tag",Cn(n,"the key of a tag"),be(r)),this.body.tags={...e}}header({
id:e,reference:n,date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("re\
f","reference",n),r!==void 0&&this.words.push("date",this.body.date=Lt(r)),o!==void 0&&o!==""&&this.
words.push("memo",be(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("\
an entry has no postings");this.body.postings=e.map(({account:n,side:r,amount:o,currency:s},i)=>{i&&
this.words.push(`${this.words.pop()},`),this.words.push(ye(r,"debit|credit","debit or credit")),this.
words.push(Cn(n,"account"));let c=this.money(o,s);if(c[0]!=="-")return{account:n,[r]:c,currency:s};throw new RangeError(
`${c}: a posting has no sign; swap debit and credit instead`)})}word(e){this.words.push(e)}flag(e,n,r=!1){
if(typeof r!="boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),
this.body[n]=!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want\
 until or duration, not both");return e!==void 0&&this.name("until","until",Hn(e)),n!==void 0&&this.
words.push("for",this.body.for=Es(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("\
of","of",e.of),this.header(e)}part({amount:e,currency:n,postings:r}){if(e===void 0&&n===void 0)return r!==
void 0&&this.postings(r),r!==void 0;if(e===void 0||n===void 0||r!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let o=this.money(e,n);if(o[0]===
"-")throw new RangeError(`${o}: the amount has no sign`);return Object.assign(this.body,{amount:o,currency:n}),
!0}currencies(e){if(e===void 0)return;if(this.needs="the setting currencies",e==="any")return this.choice(
"currencies",e,"any");if(!Array.isArray(e)||!e.length||new Set(e).size<e.length)throw new RangeError(
'currencies: want "any", or a list of one or more different currencies');let n=e.map(r=>ye(r,Dt,"a c\
urrency such as USD")).sort();this.words.push("currencies",n.join(", ")),this.body.currencies=n}settings({
kind:e,floor:n,ceiling:r,currencies:o,tags:s}){this.choice("kind",e,Un),this.limit("floor",n,"none|0"),
this.limit("ceiling",r,"none"),this.currencies(o),this.tags(s)}},qn=["id","reference","date","memo",
"tags"],Ts=["kind","floor","ceiling","currencies","tags"],Vr=["of","reference","memo"],Wr=["amount",
"currency","postings"],ks=["until","duration"];function Dn(t,e){let n=new We("Post",e,qn);return n.header(
e),n.postings(t),n.write("POST","/v1/journal")}a(Dn,"post");function Ss(t,e){let n=new We("Reverse",
e,qn);return n.name("","reverses",t),n.header(e),n.write("POST","/v1/journal/reversals")}a(Ss,"rever\
se");function Ft(t,e,n,r){if(typeof n!="object")throw new TypeError(`want an object of options, not ${n}`);
let o=new We(t,n,r);return o.name("","entry",e),o.needs=t,o}a(Ft,"about");function $s(t,e){let n=Ft(
"Reverse",t,e,[...qn,...Wr]);if(n.needs="reversing a part of an entry",n.header(e),!n.part(e))throw new RangeError(
"a refund has an amount or postings; reverse takes back all");return n.write("POST","/v1/journal/ref\
unds")}a($s,"refund");function Bs(t,e,n,r){let o=Ft("Tag",t,r,Vr);return o.name("","key",e),o.word(be(
o.body.value=n)),o.amendment(r),o.write("POST","/v1/journal/tags")}a(Bs,"tag");function _s(t,e){if(e?.
reference===void 0)throw new RangeError("a pending entry needs a reference");let n=["reference","mem\
o","tags",...ks,"holder","scheduled"],r=new We("Post",e,n);if(r.needs="a pending entry",r.header(e),
r.word("pending"),!r.deadline(e)&&e.scheduled)throw new RangeError("a scheduled payment needs until \
or duration");return e.holder!==void 0&&r.name("holder","holder",e.holder),r.flag("then capture","sc\
heduled",e.scheduled),r.postings(t),r.write("POST","/v1/pending")}a(_s,"postPending");function Ns(t,e){
let n=Ft("Capture",t,e,[...qn,...Wr,"of","keep"]);if(n.amendment(e),!n.part(e)&&e.keep)throw new RangeError(
"keep needs an amount or postings: without them nothing is left");return n.flag("keep","keep",e.keep),
n.write("POST","/v1/pending/captures")}a(Ns,"capture");function Is(t,e){let n=Ft("Adjust",t,e,[...Vr,
...Wr,...ks]);n.amendment(e);let r=n.part(e);if(!n.deadline(e)&&!r)throw new RangeError("adjust need\
s an amount, postings or a deadline");return n.write("POST","/v1/pending/adjustments")}a(Is,"adjust");
function Ps(t,e){let n=Ft("Void",t,e,Vr);return n.amendment(e),n.write("POST","/v1/pending/voids")}a(
Ps,"voidEntry");function Hs(t,e){let n=new We("Open",e,[...Ts,"owner"]);return n.name("","name",t),e.
owner!==void 0&&n.name("owner","owner",e.owner),n.settings(e),n.write("POST","/v1/accounts")}a(Hs,"o\
penAccount");function Cs(t,e){let n=`SetAccount ${Cn(t,"name")}`,r=new We(n,e,[...Ts,"status"]);if(r.
choice("status",e.status,jn),e.status==="blocked"&&(r.needs="the status blocked"),r.settings(e),!Object.
keys(r.body).length)throw new RangeError("no setting to change");let o=r.write("PATCH",`/v1/accounts\
/${encodeURIComponent(t)}`);return t!=="."&&t!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{
text:o.text}}}a(Cs,"setAccount");var Us=11e4,yc=15<<20,wc=65e3;function xc(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return Dn(n,r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.message}`),
n}}a(xc,"entryWrite");function js(t){let e=[],n=0;for(let[r,o]of t.entries()){let s=xc(o,r);if(n+=U(
s.text).length,r===Us||n>yc)throw new RangeError(`a batch holds at most ${Us} entries, 15 MiB of tex\
t`);e.push(s)}if(!e.length)throw new RangeError("a batch has no entries");return e}a(js,"entryWrites");
var Ms=a(t=>t.map(e=>e.text).join("; "),"statements"),qs=a(t=>U(Ms(t)).length<=wc,"fitsGroup");function Ds(t){
let e={entries:t.map(n=>n.body)};return{text:`Group { ${Ms(t)} }`,method:"POST",path:"/v1/batches",body:e}}
a(Ds,"batchWrite");function Ls(t,e){let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.
exec(r)??[];if(n!=="refused"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entrie\
s[${i}]: ${r.slice(o.length)}`}}a(Ls,"nameRefusedEntry");var Fs=4,bc=100,vc=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Ec(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?lr(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(Ec,"decode");function Oc(t){h(t.length<=bc,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);h(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=ue,`${t} is not an integer from\
 0 to 2^64-1`),c}a(Oc,"exactInteger");function zt(t,e=!1){let n=Ec(t);JSON.parse(n);let r=n.matchAll(
vc),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let f=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(f),"an unpaired surrogate"),f}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return Oc(i);if(h(
c<Fs,`nested more than ${Fs} levels deep`),i==="["){let f=[];for(;(i=o())!=="]";)f.push(s(i,c+1));return f}
let u=Object.create(null);for(;(i=o())!=="}";){let f=s(i,c);h(!(f in u),`duplicate key ${JSON.stringify(
f.slice(0,40))}`),u[f]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(zt,"parseJSON");function ee(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(ee)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${ee(n)}:${ee(t[n])}`)}}`}
a(ee,"canonical");var zs="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",Ks=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function Zr(t){let e="";try{e=atob(t??"")}catch{}return h(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(Zr,"unbase64");function Ln({checkpoint:t,path:e}){h(U(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
h(e.length<=64,"a path that is too long"),e.forEach(f=>_(f,32));let n=t.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),Zr(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(f=>{let[d,l,...p]=f.split(" ");h(d==="\u2014"&&l&&!Ks.test(l),"a signature of nob\
ody");let m=Zr(p.join(" "));return h(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:e}}a(Ln,"readSeen");function Fn(t){
let[e,n,...r]=t.split("+"),o=Zr(r.join("+"));h(e&&!Ks.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return xe(s),h(D(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(Fn,"readWitness");function zn(t,e,n,r,o){
if(t){h(t.origin==="juno/"+e,"a checkpoint of another ledger"),h(n.index<=t.size,"an entry that witn\
esses have not seen");let c=Sn(D("\0",n.hash),n.index-1n,t.size,t.path);h(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];h(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let f=r.find(x=>x.name===
c&&x.id===M(u.subarray(0,4)));if(!f||s.has(f.key))continue;let d=BigInt("0x"+M(u.subarray(4,12)).padStart(
1,"0")),l=U(`cosignature/v1
time ${d}
${t.text}`),p=u.length===76&&d<=253402300799n;h(p&&mn(f.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(d)*1e3).toISOString();s.set(f.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(zn,"checkSeen");function Kn(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);h(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;h(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return h(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(Kn,"checkKnown");var Ac=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
Rc=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,Tc=`
  account_changes account_statement accounts accounts_history assertions balance
  balance_sheet balance_sheet_by balances commands currencies diffs entry_references events
  guards import_links imports income_statement income_statement_by journal journal_tags keys
  log modules operations pending_entries pending_postings postings prices proofs settings
  statement transfers trial_balance trial_balance_for`.match(/\w+/g);function kc(t){let e=a(u=>t[u]??
"","at"),n=[],r=[],o=[{owner:"",selects:!1}],[s,i]=[0,0];t.forEach((u,f)=>{let[d,l]=[o.at(-1),e(f-1)];
if([".",":","@","#"].includes(l)&&u!=="("&&u!==")")return;let p=u==="from"&&d.selects&&l!=="distinct";
if(u==="as")i=l===")"?s-1:f-1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),
selects:!1});let m=e(i).replace(/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(
m)}else u==="("?(o.push({owner:d.owner,selects:!1}),s=f):u===")"&&o.length>1?o.pop():u==="select"?d.
selects=!0:u==="balance"&&e(f+1)==="("&&["select",","].includes(l)?r.push([d.owner,"balance("]):(p||
u==="join"||u==="table")&&r.push([d.owner,e(f+1)+(e(f+2)==="("?"(":"")])});let c=new Set([""]);for(let[
u,f]of r.reverse())c.has(u)&&c.add(f);return{own:n,used:c}}a(kc,"outline");function Sc(t,e){let n=a(
r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&
Tc.some(n)}a(Sc,"readsLedger");function Gs(t,e){let n=t.match(Ac)??[],r=n.filter(d=>!/^(?:--|\/\*|[`[\]])/.
test(d)).map(d=>d.toLowerCase()),o=r[0]==="explain"||n.some(d=>Rc.test(d)),{scope:s,timezone:i="UTC"}=e,
{own:c,used:u}=kc(r),f=[];return s&&f.push(`not proven: anything about accounts outside the scope ${JSON.
stringify(s)}; the statement was answered as if they did not exist`),(o||!Sc(c,u))&&f.push("not prov\
en: that the rows say anything about the ledger; the statement does not plainly read one of its tabl\
es"),c.length&&f.push(`not proven: that these are tables of the ledger, since the statement defines \
them itself: ${JSON.stringify(c.join(", "))}`),i!=="UTC"&&!i.includes("@")&&f.push("not proven: whic\
h version of the time zone data the nodes used"),f}a(Gs,"queryLimits");var Yr=["any","integer","text","amount","real","bytes","boolean","index","time"],$c=Yr.slice(1,6),Bc={
any:"text",index:"integer",time:"text"};function Gn(t){return h(Yr.includes(t),"an unknown type"),Uint8Array.
of(Yr.indexOf(t))}a(Gn,"typeByte");function Kt(t){return h(typeof t=="string","a text that is not a \
string"),pe(U(t))}a(Kt,"textBytes");function _c(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(_c,"realText");function Nc(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(_(t.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),h(t!=="NaN"&&_c(Number(t))===t,"a value th\
at is not of type real")),e}a(Nc,"realBytes");function Ic(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return h(n,`a value that is not of type ${t}`),BigInt(e)}a(Ic,"integerOf");function Vs(t){return h(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(Vs,"truth");function Xr(t,e){
h(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Gn(t);return t===
"text"||t==="amount"?P(n,Kt(e)):t==="bytes"?P(n,pe(_(e))):t==="real"?P(n,Nc(e)):t==="boolean"?P(n,z(
Vs(e),1)):P(n,z(BigInt.asUintN(64,Ic(t,e)),8))}a(Xr,"valueBytes");var Qr=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function Ws(t){if(Qr(t)==='["type","value"]')return Xr(t.type,t.value);h(
Qr(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=_(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return h(M(U(n))!==t.hex,"UTF-8 in hexadecimal digits"),P(Gn(t.type),
pe(e))}a(Ws,"typedBytes");function Zs({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);h(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Qr(e)==='["type"\
]';return P(Kt(t??""),r?Uint8Array.of(0):Ws(e))}a(Zs,"argumentBytes");function Ys(t,e){let n=Bc[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?Xr("integer",String(
Vs(e))):Xr(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return h($c.includes(e.type)&&!o,"a cell with a type that it cannot have"),Ws(e)}a(Ys,"cellBy\
tes");var Vn="juno query receipt 1",Pc=18,Hc=1e6,Xs=["dialect","timezone","quotients","parameters","user",
"database","scope"],Jr=/^[ \t\r\n]*set/i,Cc="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function eo(t){try{let e=typeof t=="string"?U(t):t;return e.length>32<<20?!1:zt(e,!0).format.
startsWith(Vn.slice(0,-1))}catch{return!1}}a(eo,"isQueryReceipt");function Uc(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return h(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(Uc,"readReadin\
g");function jc({sql:t,settings:e,args:n,at:r}){let o=a(([u,f])=>Xs.includes(u)&&f!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);h(s&&Object.entries(e).every(o),"a bad setting"),h(typeof t=="string"&&!Jr.
test(t),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=Xs.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=wt.create().update(U("juno1/typed-query"));return c.update(Kt(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(re(0)).update(z(r,8)).update(re(n.length)),n.forEach(u=>c.update(Zs(u))),M(c.digest())}
a(jc,"questionHash");function Mc({columns:t,rows:e}){h(t.length&&e.length*t.length<=Hc,"no columns, \
or too many cells");let n=wt.create().update(U("juno1/rows")).update(re(t.length));return t.forEach(
({name:r,type:o})=>n.update(Kt(r)).update(Gn(o))),e.forEach(r=>{h(Array.isArray(r)&&r.length===t.length,
"a row of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Ys(t[s].type,o)))}),M(
n.update(Uint8Array.of(0)).update(z(e.length,8)).digest())}a(Mc,"rowsHash");function qc(t){ht(t.format,
"juno query receipt",1),h(t.format===Vn,`this program knows the format "${Vn}"`),h(t.epochs.length<=
4096&&t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;
h(typeof e=="bigint","an index that is no number");let r=$(_(t.position.header),ot);return{words:t,genesis:$(
_(t.genesis),Ae),ends:t.epochs.map(o=>({before:M(_(o.previous_hash,32)),entry:$(_(o.entry),Se),certificate:$(
_(o.certificate),He)})),header:r,asked:jc(t.query),at:{index:e,hash:X(M(_(n,32)),e,r)},answer:Mc(t),
readings:t.readings.map(o=>$(_(o.bytes),Uc)),seen:t.witnessed===void 0?void 0:Ln(t.witnessed)}}a(qc,
"readParts");function Dc(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,f]=[st(t.header.term),$e(t.header.time)];return{format:Vn,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:d,type:l})=>({name:d,type:l})),rows:e.rows,
position:{...t.at,term:u,time:f,previous_hash:i,header:c},readings:t.readings.map((d,l)=>({node:`nod\
e${d.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:d,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:d,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(Dc,"inWords");function Lc(t){h(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=zt(t,!0),n=qc(e);return h(ee(e)===ee(Dc(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof Z?e:new Z(`this is no query receipt\
: ${e}`)}}a(Lc,"readQueryReceipt");function Fc(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
h(me(o.term)===e.epoch,`${s} signed in another epoch`),h(o.key===W(i),`a signature under a key that \
is not that of ${s}`),ge(i,Pc,t.genesis.ledger,o.body,o.signature,s),h(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),h(ce(o.at,t.at),`${s} signed another position`),h(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return h(n.length>e.faulty,`the result has ${r} that it needs`),n}a(Fc,"checkRe\
adings");function Gt(t,e,n=[],r=n.length,o,s){let i=Lc(typeof t=="string"?U(t):t),{query:c,columns:u,
rows:f,position:d}=i.words,[l,{index:p,hash:m}]=[i.genesis.ledger,i.at],x=Bn(i.genesis,o,e),g=it(i.genesis,
i.ends);h(p>=c.at,"a position before the entry that was asked for");let y=p>1n||d.previous_hash===i.
genesis.origin;h(y,"a first entry that follows no genesis"),h(i.header.time>=Ge(g,i.header.term,i.at).
time,"an entry older than its epoch");let[R,w]=[g.at(-1).members,$e(i.header.time)],v=Fc(i,R),O=zn(i.
seen,l,i.at,n.map(Fn),r),E={ledger:l,epochs:g,index:p,term:i.header.term,chain:[m],committedIn:ue},b=[
`proven: that is the result at entry ${p} of ${w} in ledger ${l}`,`because ${v.length} of the ${R.voters.
size} voters of epoch ${R.epoch} signed that, and it takes ${R.faulty+1}: ${v.join(", ")}`,`proven: \
the chain hash of entry ${p} is ${m}`,...Gs(c.sql,c.settings),...Kn(E,s),...O.map(T=>`${T}; witnesse\
s check the entry, and not the rows`),..._n(E,x,e),`assumed: at most ${R.faulty} of those ${R.voters.
size} voters lie`,Cc,"not proven: that later entries have not changed the result"];return e||b.push(
"not proven: that this is the ledger you mean; compare its hash"),{ledger:l,...c,index:p,hash:m,time:w,
columns:u,rows:f,proven:b.map(Te)}}a(Gt,"verifyQuery");function Qs(t){let e=a(r=>Te(ee(r)),"json"),n={
dialect:"juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settin\
gs ${e(n)} and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length}\
 ${t.rows.length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(Qs,"querySentenc\
es");var Ze=class extends Z{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}};function zc(t){let{status:e,code:n,value:r,message:o}=t,s=P(z(["ok","refused"].indexOf(e)+1,1),Wn(
n),Wn(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(h(c>0n&&c<=ue,"gas tha\
t is no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=P(s,re(c),Wn(t.at??""),_(t.effects,
32))),s=P(z(c?2:1,1),s,Wn(o)),{...$(s,On),status:e,words:i}}a(zc,"readClaimed");function Wn(t){return h(
typeof t=="string","a field of the result that is not a string"),pe(U(t))}a(Wn,"text");function Kc(t,e){
switch(Ee[t]){case"command":return $(e,fe);case"batch":return $(e,ze);case"key":return $(e,Nt)}}a(Kc,
"readSigned");function Gc(t){let{batch:e,answers:n,links:r,certificate:o}=t,s=$(_(t.entry.bytes),Se),
i=a(c=>({before:Vt(c.previous_hash),entry:$(_(c.entry),Se),certificate:$(_(c.certificate),He)}),"rea\
dEnd");return h(r.length<=131072&&t.epochs.length<=4096,"too many links or epochs"),{entry:s,before:Vt(
t.entry.previous_hash),signed:Kc(s.type,s.payload),signer:t.signer===void 0?void 0:Vt(t.signer),cosigners:(t.
cosigners??[]).map(Vt),head:e&&$(_(e.head),ze),path:(e?.path??[]).map(Vt),result:t.result&&zc(t.result),
answers:n.map(c=>$(_(c.bytes),Hr)),links:r.map(c=>$(_(c),ot)),certificate:$(_(o.bytes),He),ends:t.epochs.
map(i),genesis:$(_(t.genesis),Ae),seen:t.witnessed===void 0?void 0:Ln(t.witnessed)}}a(Gc,"readParts");
function Vt(t){return _(t,32),t}a(Vt,"hex32");var Js=a(t=>t.length?t:void 0,"unlessEmpty");function Vc(t,e){
let{entry:n,certificate:r,signed:o,head:s}=t,i;if(o?.kind===ie){let{key:d,request:l,expires:p,language:m,
text:x}=o;i={key:d,request:l,expires:p,language:m,text:x},i={...i,gas:o.gas||void 0,cosigners:Js(o.cosigners)}}
let c=s&&o?.kind===ie?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.
path},f=r.votes.map(d=>`node${d.node}`);return{format:t.seen?"juno receipt 2":"juno receipt 1",cluster:t.
genesis.ledger,entry:{index:n.index,hash:X(t.before,n.index,n),term:st(n.term),time:$e(n.time),type:Ee[n.
type],command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.signer,cosigners:Js(
t.cosigners),batch:u,result:t.result?.words,answers:t.answers.map((d,l)=>({node:`node${d.node}`,bytes:e.
answers[l].bytes})),links:e.links,certificate:{index:r.at.index,term:st(r.term),nodes:f,bytes:e.certificate.
bytes},epochs:t.ends.map(({entry:d},l)=>{let{previous_hash:p,entry:m,certificate:x}=e.epochs[l];return{
index:d.index,previous_hash:p,entry:m,certificate:x}}),genesis:e.genesis,witnessed:t.seen&&{checkpoint:e.
witnessed.checkpoint,path:e.witnessed.path}}}a(Vc,"inWords");function to(t){h(t.length<=32<<20,"a re\
ceipt of more than 32 MiB");try{let e=zt(t);ht(e.format,"juno receipt",2);let n=Gc(e);return h(ee(e)===
ee(Vc(n,e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof Z?e:new Z(`this i\
s no receipt: ${e}`)}}a(to,"readReceipt");function Ye(t,e,n=[],r=n.length,o,s){if(eo(t))return Qs(Gt(
t,e,n,r,o,s));let i=to(typeof t=="string"?U(t):t),{entry:c,certificate:u,links:f}=i,d=i.genesis.ledger,
l=Bn(i.genesis,o,e),p=it(i.genesis,i.ends),{members:m,voted:x}=kn(Ht(i.genesis,u.term),p,u);h(c.index>
1n||i.before===i.genesis.origin,"a first entry that follows no genesis");let g={index:c.index,hash:X(
i.before,c.index,c)};Ge(p,c.term,g);let y=[g.hash];if(ce(g,u.at))h(!f.length,"links that lead nowher\
e");else{let T=g;for(let q of f){let N=T.index+1n;T={index:N,hash:X(T.hash,N,q)},Ge(p,q.term,T),y.push(
T.hash)}let H=T.index+1n===u.at.index&&T.hash===u.before;h(H,"a chain that does not lead to the cert\
ificate"),It([c,...f,u.first]),y.push(u.at.hash)}let R=`entry ${c.index} (${Ee[c.type]}) of ${$e(c.time)}`,
w=Wc(i),{result:v,problem:O}=Zc(i,g,p.at(-1).members),E={ledger:d,epochs:p,index:c.index,term:c.term,
chain:y,committedIn:u.term},b=[`proven: ${R} is in ledger ${d}`,`proven: its chain hash is ${g.hash}\
, and with it everything before it`,x.length?`because ${x.length} of the ${m.voters.size} voters of \
epoch ${m.epoch} signed that entry ${u.at.index} is final: ${x.map(T=>`node${T}`).join(", ")}`:`beca\
use the chain leads to the recovery at index ${u.at.index}, which the ledger's id covers; no voter a\
ttests that entry`,...w,...v,...zn(i.seen,d,g,n.map(Fn),r),...Kn(E,s),..._n(E,l,e),`assumed: at most\
 ${m.faulty} of those ${m.voters.size} voters lie`,n.length?zs:Rn];if(e||b.push("not proven: that th\
is is the ledger you mean; compare its hash"),O)throw new Ze(O,b.map(Te));return b.map(Te)}a(Ye,"ver\
ify");function ei(t,e){let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`proven: the genesi\
s says that this is a key of ${JSON.stringify(n)}`:"attested only: whose key that is; the genesis do\
es not know it, the voters accepted it"}a(ei,"owner");function Wc(t){let{signed:e,signer:n,head:r}=t,
o=Ht(t.genesis,t.entry.term);if(!e)return h(!n&&!t.cosigners.length&&!r,"a signer, of an entry that \
has none"),[];let s=e;if(e.kind===ie&&e.form===1){h(r&&r.key===e.key,"a command of a batch, without \
the head of its batch");let f=e.request-r.first;h(f>=0n&&f<r.count,"a command that is not in its bat\
ch");let d=Sn(D("\0",t.entry.payload),f,r.count,t.path);h(d===r.root,"a command that is not in its b\
atch"),s=r}else h(!r,"a batch, of an entry that is in none");h(n&&W(n)===s.key,"the key of somebody \
who did not sign"),xe(n),ge(n,s.kind,o,s.body,s.signature,"the client");let i=e.kind===ie?`request ${e.
request}, ${JSON.stringify(e.text)}`:"it",c=[`proven: key ${s.key} signed ${i}`,ei(t,n)],u=[...t.cosigners];
return e.kind===ie&&e.cosigners.forEach((f,d)=>{let l=u[0];if(!l||W(l)!==f){c.push(`not proven: that\
 key ${f} signed it, which it names`);return}xe(l),ge(l,ie,o,e.cosigned,e.cosignatures[d],"a cosigne\
r"),c.push(`proven: key ${f} signed it too`,ei(t,l)),u.shift()}),h(!u.length,"a key of no cosigner"),
c}a(Wc,"checkSigner");function Zc(t,e,n){let{signed:r,result:o,answers:s}=t;if(!o)return h(!s.length,
"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===ie?"; the receipt ho\
lds no result, and the command may have been refused":"")]:[]};let i=["noop","term-start"].includes(
Ee[t.entry.type]??"")&&o.words.gas;h(i||r&&r.kind!==rt,"a result of an entry that has none");let c=r&&
r.kind!==rt?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.name??s[0]?.client,
f=new Set;for(let g of s){let[y,R]=[`node${g.node}`,n.voters.get(g.node)],w=g.client===u&&g.request===
c&&ce(g.at,e);h(w&&g.command===t.entry.payloadHash,"an answer about something else"),h(g.result.hash===
o.hash,"an answer with another result"),h(R&&!f.has(g.node),`an answer of ${y}, who is no voter or a\
nswered twice`),h(g.key===W(R),`an answer under a key that is not that of ${y}`),ge(R,fs,t.genesis.ledger,
g.body,g.signature,y),f.add(g.node)}let d=s.some(g=>g.result.message===o.message);if(h(d||!s.length,
"a message that is not that of any answer"),f.size<=n.faulty){let g=`it has ${f.size} of the ${n.faulty+
1} voter signatures that it needs`;return{result:[],problem:`the result is not proven: ${g}; the ent\
ry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].filter(Boolean).join(
" "),m=`${f.size}, it takes ${n.faulty+1}`,x=`voters of epoch ${n.epoch} who signed that`;return{result:[
`proven: its result is ${p}; ${x}: ${m}`]}}a(Zc,"checkResult");var no=2n**52n,Wt=a(()=>BigInt("0x"+M(Nr(8))),"random64"),Zn=a(()=>no+Wt()%no,"newCallTag"),ro=a(()=>M(
Nr(16)),"newIdempotencyKey");function Zt(t){try{let{expires:e,request:n}=$(t,fe);return e/no===1n?n:
void 0}catch(e){if(e instanceof Z)return;throw e}}a(Zt,"taggedRequest");async function Yn(t,e,n){let o=qt(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new Be(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a(Yn,"findRequest");async function Yc(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===D("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await Yn(t,
e.client,n))}a(Yc,"isOwn");var Xc=a(({details:{reason:t,title:e}})=>t?t==="number_too_old":String(e).
includes("too old"),"isTooOld");async function ti(t,e,n){let[r,o]=[jt(e),Zt(e)],s=await t.ask("/v1/c\
ommands",{command:r}).catch(i=>{if(!o||!(i instanceof ne)||i.status!==409)throw i;if(!Xc(i))return;let c=new _e(
`409: the gateway says that request ${o} is too old, which cannot be verified: check that the comman\
d is not in the log before you send it again`);throw c.details=i.details,c});try{if(s&&(!o||await Yc(
t,s,o,e)))return{...s,command:r};await n()}catch(i){let c=`the outcome of request ${o} cannot be con\
firmed: ${i}`;throw new Be(c,{cause:i})}throw new Ve(`409: request ${o} is that of another command`)}
a(ti,"submitOnce");async function oo(t,e,n){let r;for(let o=0;o<e;o++){r&&await Pn(50*2**o);try{return await t()}catch(s){
let i=s instanceof ne&&!(s instanceof Be);if(s instanceof Ve||s instanceof _e||i&&!r)throw s;if(r=s,
i)break}}throw n(r)}a(oo,"untilKnown");async function Ue(t,e,n){let r=await(await t.open(`/v1/entries/${n}/receipt`)).text(),o=to(U(r));return h(
o.genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`th\
e receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(Ue,"fetchReceipt");function ni({entry:t,
signed:e},n){if(Zt(n)||e?.kind!==ie)return t.payloadHash===D("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=$(n,fe);return r(e)===r(o)&&e.text===o.text}a(ni,
"isOfPayload");async function Qc(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===ie&&s.request-
o.first===BigInt(r);h(c,`entry ${i.index} is not command ${r} of a batch`);let u=await Ue(t,e,Number(
i.index)-r);return Ye(u.text,e),u.r}a(Qc,"firstOfBatch");async function Jc(t,e,n,r){let[o,s]=[Mt(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!ni(n,o)){h(r.replayed,i);let c=await Yn(
t,r.client,$(o,fe).request),{text:u,r:f}=await Ue(t,e,c);Ye(u,e),h(ni(f,o)&&f.result&&!f.result.words.
gas,i),h(f.result.value.startsWith(`replay of entry ${s} at `),i)}}a(Jc,"checkSent");async function so(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&$(Mt(r.command),fe).form===1?await Qc(t,e,n,s):n;if(await Jc(t,
e,c,r),!n.result)return;let{status:u,code:f,value:d}=n.result,l=f===(r.code??"")&&d===(r.value??""),
p=r.status===(u==="ok"?"applied":"refused");h(l&&p,`entry ${o} has another result`)}a(so,"checkOutco\
me");async function ri(t,e,n){let r=$(n,fe),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await Yn(t,
o,r.request),{text:i,r:c}=await Ue(t,e,s),{answers:u}=c;try{Ye(i,e)}catch(p){if(!(p instanceof Ze))throw p;
u=[]}let{signed:f}=c;if(h(f?.kind===ie,`entry ${s} is not a command`),h(f.request===r.request,`entry\
 ${s} has another request number`),h(f.expires!==r.expires,`entry ${s} is the command that was sent`),
f.key===r.key)return;let d=a(p=>c.genesis.clients.find(m=>W(m.key)===p)?.name,"owner"),l=u[0]?.client??
d(f.key);h(l&&l===d(r.key),`entry ${s} is not proven to be this client's`)}a(ri,"proveTaken");var eu=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,tu=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
nu=["id","ref","date","memo","kind","owner","status","of","holder","until"],ru={"\n":"\\n","#":"\\u{2\
3}"},io=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),ao=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}peek(){return eu.exec(this.rest)?.[0]??""}take(){let e=this.peek();
return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,-1).replaceAll(
"''","'");if(!this.args.length)throw new RangeError("there are more parameters than arguments");return this.
args.shift()}journal(){let e=[],n=[];for(let r=this.take();r;r=this.take()){if(io(r)){let o=this.value(
r);if(o===null&&nu.includes(e.at(-1))){e.pop(),n.pop();continue}e.push(ou(n.slice(-4).join(" "),o))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.
test(r))e.push(r==="run"?`run ${this.program()}`:r);else throw new RangeError(`syntax error near ${r.
slice(0,80)}; a parameter is ?`);n.push(io(r)||r[0]==='"'?"?":r)}return e.reduce((r,o)=>r+(",;".includes(
o)?"":" ")+o)}program(){if(this.peek()!=="("){let r=this.argument();if(r[0]!=="(")throw new RangeError(
"want a call such as module.function!(?, 12.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,
index:o}of e.matchAll(tu))if(n+=+(r==="(")-+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);
throw new RangeError("a parenthesis is not closed")}argument(){let e=this.take();if(io(e))return su(
this.value(e));if(/^-?\d/.test(e))return Ce(e);if(ye(e,"[A-Za-z_][\\w.!?>-]*","a function, a number,\
 a 'text' or a parameter ?"),this.peek()!=="(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().
replace("null","none"):e;this.take();let n=[e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==
",")throw new RangeError(`want a comma or ) after an argument of ${e}`);n.push(this.argument())}return this.
take(),`(${n.join(" ")})`}};function oi(t,e){let n=new ao(t,[...e]),r=Ct.test(n.peek())?n.journal():
n.program();if(n.peek())throw new RangeError(`syntax error near ${n.peek().slice(0,80)}`);if(n.args.
length)throw new RangeError("there are more arguments than parameters; none is inside (\u2026) or quotes");
return r}a(oi,"bindCommand");function co(t){if(Number.isSafeInteger(t))return String(t);let e=typeof t==
"object"&&t&&"type"in t&&t.type==="amount";return Ce(e?t.value:t)}a(co,"numberText");function ou(t,e){
let n=a(o=>new RegExp(`(^| )(${o.source})$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?
Lt(r):n(/until/)?be(Hn(r)):n(/kind/)?ye(r,Un,`one of ${Un}`):n(/status/)?ye(r,jn,`one of ${jn}`):n(/floor|ceiling|batch|SetQuota \?/)&&
e==="none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?co(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?
ye(r,Dt,"a currency such as USD"):n(/floor|ceiling|batch|version|since|amount|for|(SetQuota|debit|credit) \?/)?
co(e):n(/(floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?ye(r,Dt,"a curre\
ncy such as USD"):n(/SetQuota \? [^ ]+/)?ye(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):be(r)}a(ou,"fieldTe\
xt");function su(t){return t===null?"none":typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${M(
t)}`:t instanceof Date?`@${t.toISOString()}`:typeof t!="string"?co(t):(be(t),`"${t.replace(/["\\\n#]/g,
e=>ru[e]??`\\${e}`)}"`)}a(su,"programText");var si=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,iu=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,
au={n:`
`,r:"\r",t:"	"},cu=["Do","Post","Reverse","Capture","Adjust","Void"],ii={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Xe=a(t=>t.slice(1,-1).replace(/\\u\{(\w+)\}|\\(.)/g,(e,n,r="")=>n?String.fromCodePoint(
parseInt(n,16)):au[r]??r),"unquote");function ai(t){let e=t.match(si)??[];return e[0]==="Group"&&e.slice(
0,e.indexOf("{")).includes("key")}a(ai,"hasIdempotencyKey");function ci(t){let[,e,n=t]=iu.exec(t)??[];
return e?Xe(e):n}a(ci,"withoutIdempotencyKey");function ui(t,e,n,r){let o=0;for(let s of gi(t,r)){if(s.
verb==="Do")return!0;if(ii[s.verb])continue;let i=e[o++];if(!i||!li(s,i,n))return!1;if(s.runs)return!0}
return o===e.length}a(ui,"journalMatches");function fi(t,e,n){let r=0;for(let{verb:o,target:s,of:i,header:c,
runs:u}of gi(t,n)){if(u)return!0;let f=ii[o],d={event:f,reference:s??c.reference,actor:i};if(f&&ee({
...e[r++]})!==ee(d))return!1}return r===e.length}a(fi,"pendingMatches");function hi(t,e){let n={...t[0],
memo:void 0,postings:void 0};return t.length===1&&ee(n)===ee({date:e})}a(hi,"isPlainEntry");function di({
journal:t,pending:e},n){if(!t)return(e??[]).every(({event:i})=>i==="expired");let[r]=t;if(e||t.length!==
1||!r?.captures||!r.captures_actor)return!1;let o=pi("Capture",r.captures,r.captures_actor);o.header.
reference=r.captures;let s=a(i=>r.postings.filter(c=>c.side===i),"side");return uo(s("debit"),s("cre\
dit"),"currency")&&li(o,r,n)}a(di,"isDeadlineStep");function li(t,e,n){let r={date:n,...t.header},{tags:o}=t;
return t.verb==="Reverse"&&(r.reverses=t.target),t.verb==="Capture"&&([r.captures,r.captures_actor]=
[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].filter(([,i])=>i)),
o.length&&(r.tags=Object.fromEntries(o)),ee({...e,postings:void 0})===ee(r)&&uu(t,e.postings)}a(li,"\
entryMatches");function uu({verb:t,amount:e,postings:n},r){if(e){let s=["debit","credit"].map(i=>({...e,
side:i,account:""}));return uo(r,s,"side","currency")}if(!n.length)return!0;if(t!=="Post")return uo(
r,n,"account","side","currency");let o=r.map(s=>({...s,amount:Ce(s.amount)}));return ee(o)===ee(n)}a(
uu,"postingsMatch");function uo(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){let i=JSON.
stringify(n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[f="",d="1"]=Ce(s.amount).split("%"),[l="",p=""]=f.
split("."),[m,x]=[BigInt(l+p),BigInt(d)*10n**BigInt(p.length)];r.set(i,[c*x+(o<t.length?m:-m)*u,u*x])}
return[...r.values()].every(([o])=>o===0n)}a(uo,"sameTotals");function pi(t,e,n){return{verb:t,target:e,
of:n,header:{},tags:[],postings:[]}}a(pi,"newStatement");function*gi(t,e){let n=t.matchAll(si),r=a(()=>n.
next().value?.[0]??"","next");for(let o=r();o;o=r()){if(!cu.includes(o))continue;let s=o==="Do"||o===
"Post"?void 0:Xe(r()),i=pi(o,s,e);for(let c=r();!i.runs&&!["",";","}"].includes(c);c=r())fu(i,c,r);yield i}}
a(gi,"readStatements");function fu(t,e,n){if(e==="run"&&(t.runs=!0),e==="pending"&&(t.verb=e),e==="o\
f"&&(t.of=Xe(n())),e==="date"&&(t.header.date=n()),e==="ref"&&(t.header.reference=Xe(n())),e==="memo"&&
(t.header.memo=Xe(n())||void 0),e==="tag"&&t.tags.push([Xe(n()),Xe(n())]),e==="amount"&&(t.amount={amount:n(),
currency:n()}),e==="debit"||e==="credit"){let[r,o,s]=[Xe(n()),Ce(n()),n()];t.postings.push({account:r,
side:e,amount:o,currency:s})}}a(fu,"readClause");var mi=4,hu=5;async function yi(t){let e=[];try{e=await t.query("SELECT value FROM settings WHERE na\
me = 'rules_version'",[])}catch(n){if(!(n instanceof ne)||n.status!==400)return}return Number(e?.[0]?.[0]??
0)}a(yi,"rulesOf");async function wi(t,e){let n=await yi(t);if(n&&n>hu)throw new Pe(`entry ${e} cann\
ot be checked: rules version ${n}`)}a(wi,"refuseNewerRules");async function xi(t,e){let n=await yi(t);
if(n===void 0||n>=mi)return n!==void 0;let r=`${e} needs rules version ${mi}: run juno upgrade`,o={title:r,
code:"E-LANG"};throw Object.assign(new ne(`422: ${r}`),{status:422,details:o})}a(xi,"requireAtomic");async function*bi(t,e,n,r){let o=Number(n),s=`follow=1&payload=1${r?"&journal=all":""}`;for(let i=o===
1?e:void 0;;await Pn(1e3))try{let c=await t.open(`/v1/entries?from=${o}&${s}`);if(r&&c.headers.get("\
Juno-Journal")!=="all")throw await c.body.cancel(),new Z("the gateway has postings of journal comman\
ds only: upgrade it");for await(let u of gu(c.body)){let f=fo(o,()=>du(JSON.parse(u),o,i)),l=f.payload===
void 0&&f.type==="command"?(await Ue(t,e,o)).r:void 0,p=fo(o,()=>lu(f,l?.entry.payload));try{fo(o,()=>pu(
f,r,p))}catch(m){throw await wi(t,o),m}[i,o]=[f.hash,o+1],yield f}}catch(c){if(!(c instanceof TypeError||
c instanceof Be))throw c}}a(bi,"followLog");function fo(t,e){try{return e()}catch(n){throw n instanceof
Z?n:new Z(`entry ${t} is malformed: ${n}`)}}a(fo,"refuseMalformed");function du(t,e,n=t.prev_hash){h(
t.index===e,`entry ${e} was left out`);let r=(t.prev_hash??(e===1&&n))===n;h(r,`entry ${e} does not \
follow the one before it`),_(n,32),_(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[
o<<32n|s,BigInt(Date.parse(t.time))],u={term:i,time:c,type:Ee.indexOf(t.type),payloadHash:t.payload_hash};
for(let l=Ee.length;u.type<0&&l<256;l++)if(t.hash===X(n,BigInt(e),{...u,type:l}))throw new Pe(`the t\
ype of entry ${e}`);let f=t.term===st(i)&&t.time===$e(c),d=t.hash===X(n,BigInt(e),u);return h(f&&d,`\
entry ${e} was altered`),t}a(du,"checkLink");function lu(t,e){let n=`the content of entry ${t.index}\
 was altered`,r=t.payload===void 0?e:_(t.payload);if(h(!r||D("",r)===t.payload_hash,n),t.type==="key"&&
delete t.command,t.type!=="command"){h(!t.command,n);return}let[o,s]=[$(r,fe),t.command];return h(s.
key===o.key&&BigInt(s.request)===o.request,n),(s.text??"")!==o.text&&(h(o.language===3&&ai(o.text),n),
s.text=ci(o.text)),o}a(lu,"checkContent");function pu(t,e,n){let r=`the content of entry ${t.index} \
was altered`,o=t.time.slice(0,10);if(t.type==="noop"||t.type==="term-start")return h(di(t,o),r);if(!n)
return h(!t.journal&&!t.pending,r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="a\
pplied";h(c&&fi(n.text,t.pending,s.client),r)}if(!t.journal)return;let i=n.language===3?ui(n.text,t.
journal,o,s.client):e&&hi(t.journal,o);h(i&&s.status==="applied",r)}a(pu,"checkMovements");async function*gu(t){
let[e,n]=[t.getReader(),new TextDecoder];try{for(let r="";;){let{done:o,value:s}=await e.read();if(o)
return;let i=(r+n.decode(s,{stream:!0})).split(`
`);r=i.pop(),yield*i.filter(Boolean)}}finally{await e.cancel()}}a(gu,"lines");function mu(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(mu,"typed");function vi(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(vi,"ratio");
function yu(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[vi(n),vi(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(yu,"sameArgument");async function Ei(t,e,n,r){
if(Jr.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let o=await t.send("/v1/query/receipt",n),s=await o.text(),i=o.headers.get("Juno-Warning");i&&
console.warn(`juno: ${i}`);let c=Gt(s,e),u=a(y=>y.replace(/^[ \t\r\n]+/,""),"trimmed");h(u(c.sql)===
u(n.sql),"the receipt is of another statement");let{dialect:f="juno",timezone:d="",scope:l,...p}=c.settings;
h(r||!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=f===(n.dialect||
"juno")&&d===(n.timezone??"");h(m&&!Object.keys(p).length,"the receipt has other settings"),h(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let x=JSON.parse(JSON.stringify(n.args)).
map(mu),g=x.length===c.args.length&&c.args.every((y,R)=>y.name===void 0&&yu(x[R],y));return h(g,"the\
 receipt has other arguments"),s}a(Ei,"fetchQueryReceipt");var ho=2,Ri=1025,Oi=1n<<22n,Ti=a(t=>t+Oi+Wt()%Oi,"farAhead");function ki(t,e){let n=D("juno1/client-\
batch",U(t.join(`
`))).slice(0,32);return[`Group key ${be(e)} digest "${n}" { ${t[0]} }`,...t.slice(1)]}a(ki,"keyedTex\
ts");function wu(t){let e=t.map(n=>D("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)
n.push(r+1<e.length?D("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(wu,"rootOf");function xu(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(xu,"joinAll");function Si(t,e,n,r){
let o=_(t.id),s=P(z(257,2),o),i=P(re(Zn()),z(3,1)),c=r.map((d,l)=>P(s,re(n+BigInt(l)),i,pe(U(d)))),u=P(
re(n),re(c.length)),f=P(z(ho,1),o,u,_(wu(c)));return xu([f,bn(t,rt,e,f),...c.map(pe)])}a(Si,"signBat\
ch");function Ai(t){let e=new qe(t);return ze(e),e.sized(524288)}a(Ai,"firstCommand");async function $i(t,e){
try{return{...await t.ask("/v1/batches",{batch:jt(e)}),command:jt(Ai(e))}}catch(n){if(!(n instanceof
ne)||n.status!==409)throw n;let r=Zt(Ai(e));if(!r)throw n;let o=new _e(`409: the gateway says that t\
he requests from ${r} on are used or too old, which cannot be verified: check that the batch is not \
in the log before you send it again`);throw o.details=n.details,o}}a($i,"submitBatchOnce");var Xn=class{static{a(this,"Turns")}running=new Set;alone;take(e,n){let r=Promise.all(e?[...this.running]:
[this.alone]).then(n),o=a(()=>this.running.delete(s),"end"),s=r.then(o,o);return this.running.add(s),
e&&(this.alone=s),r}};var Bi=8,bu=64,vu=256n,Eu=2048n,Ou=1024,lo=class t{constructor(e,n,r,o){this.url=e;this.gateway=n;this.
key=r;this.hash=o}url;gateway;key;hash;static{a(this,"Ledger")}next=1n;atomic=!1;outcomes=[];turns=new Xn;static async open(e,n={}){
let r=new In(e,n.token),{genesis:o}=await r.ask("/v1/genesis"),s=$(Mt(o),Ae).ledger;h((n.ledger??s)===
s,`${e} serves ledger ${s}`);let i=new t(e,r,n.key,s);return n.key&&(i.next=BigInt((await i.numbers()).
next_request)),i}numbers(){return this.gateway.ask(`/v1/keys/${this.key.id}`)}async skipUsedNumbers(e){
let n=await this.numbers(),r=BigInt(n.highest_request??n.next_request-1);r-this.next>=e&&(this.next=
r+1n+Wt()%vu)}sign(e,n=ws(e),r=0){let{key:o}=this;if(!o)throw new Error("a command has to be signed:\
 open the ledger with a key");let s=P(re(this.next++),re(r||Zn()),z(n,1)),i=P(z(256,2),_(o.id),s,pe(
U(e)));return P(i,bn(o,ie,this.hash,i))}async submit(e,n=Bi){let r=a(c=>new mt(e,c),"unknown"),o=a(()=>ri(
this.gateway,this.hash,e),"taken"),s=e[0]===ho?$i:ti,i=await oo(()=>s(this.gateway,e,o),n,r);return this.
outcomes.push({...i})>Ou&&this.outcomes.shift(),i}async send(e,n){let r=a(()=>this.submit(this.sign(
e),n),"attempt");return this.turns.take(!1,()=>this.renumbering(e,r))}async renumbering(e,n){for(let r=1;;r++){
let o=r===1?Eu:0n;this.key&&await this.skipUsedNumbers(o).catch(()=>{});try{return await n()}catch(s){
if(!(s instanceof Ve||s instanceof _e&&xs(e))||r===bu)throw s}}}sendBatch(e,n,r){Gr(r);let o=ki(n,r??
ro()),s=o.length>=Ri,i=a(async()=>{let c=s?Ti(this.next):this.next,u=c+BigInt(o.length);s||(this.next=
u);let f=await this.submit(Si(e,this.hash,c,o));return this.next<u&&(this.next=u),f},"attempt");return this.
turns.take(s,()=>this.renumbering(o[0],i))}async requireAtomic(e){this.atomic||=await xi(this.gateway,
e)}async write(e,n){let{text:r,method:o,path:s,body:i,needs:c}=e;if(Gr(n),c&&await this.requireAtomic(
c),this.key)return this.send(n?Rs(r,n):r);let u=n??ro();return oo(()=>this.gateway.ask(s,i,o,u),Bi,a(
d=>new mt(new Uint8Array,d,u),"unknown"))}async post(e,n={}){return this.write(Dn(e,n),n.idempotencyKey)}async postAll(e,n={}){
Mn(n,[]);let r=js(e);if(this.key&&!qs(r)){let s=r.map(i=>i.text);return this.sendBatch(this.key,s,n.
idempotencyKey)}let o=await this.write(Ds(r),n.idempotencyKey);return this.key?Ls(o,e.length):o}async call(e,...n){
let r=typeof e=="string"?{text:e}:e;Mn(r,["text"]);let o=oi(r.text,n),s={text:o,method:"POST",path:"\
/v1/commands",body:{text:o}};return this.write(s,r.idempotencyKey)}async reverse(e,n={}){return this.
write(Ss(e,n),n.idempotencyKey)}async refund(e,n){return this.write($s(e,n),n.idempotencyKey)}async tag(e,n,r,o={}){
return this.write(Bs(e,n,r,o),o.idempotencyKey)}async postPending(e,n){return this.write(_s(e,n),n.idempotencyKey)}async capture(e,n={}){
return this.write(Ns(e,n),n.idempotencyKey)}async adjust(e,n){return this.write(Is(e,n),n.idempotencyKey)}async void(e,n={}){
return this.write(Ps(e,n),n.idempotencyKey)}async openAccount(e,n={}){return this.write(Hs(e,n),n.idempotencyKey)}async setAccount(e,n){
return this.write(Cs(e,n),n.idempotencyKey)}get(e,n){let o=Object.entries(n).filter(([,s])=>s!==void 0).
map(([s,i])=>`${s}=${encodeURIComponent(i)}`);return this.gateway.ask(`${e}?${o.join("&")}`)}async balances(e,n={}){
if(e==="")throw new RangeError("account is empty");let r=n.date===void 0?void 0:Lt(n.date),o=[];for(let s=n.
at,i;;){let c=await this.get("/v1/balances",{account:e,date:r,at:s,after:i});if(o.push(...c.balances),
c.next===null)return o;[s,i]=[c.index,c.next]}}async lookup(e,{client:n,at:r}={}){try{let{entries:o}=await this.
get("/v1/journal",{reference:e,client:n,at:r});return o.map(bs)}catch(o){if(!(o instanceof ne)||o.status!==
409)throw o;let s=`409: ${JSON.stringify(e)} is a pending entry: see lookupPending`;throw Object.assign(
new Ut(s),{details:o.details})}}async lookupPending(e,{client:n,at:r}={}){await this.requireAtomic("\
a pending entry");let{entries:o}=await this.get("/v1/pending",{reference:e,client:n,at:r});return o.
map(s=>({...s,tags:s.tags??{}}))}async query(e,...n){return this.gateway.query(e,n)}async queryReceipt(e,...n){
let r=typeof e!="string"&&e.limited===!0;return Ei(this.gateway,this.hash,qt(e,n),r)}async receipt(e){
let{text:n,r}=await Ue(this.gateway,this.hash,e);for(let o of this.outcomes.filter(s=>Number(s.index)===
Number(e)))await so(this.gateway,this.hash,r,o);return n}async prove(e,n=[],r){if(!e.command)throw new RangeError(
"the gateway signed this command: verify its receipt instead");let{text:o,r:s}=await Ue(this.gateway,
this.hash,e.index);await so(this.gateway,this.hash,s,e);let i=Ye(o,this.hash,n,r);if(!s.result)throw new Ze(
"the receipt holds no result",i);return i}follow(e=1,{journal:n}={}){if(n!==void 0&&n!=="all")throw new TypeError(
'journal: want "all"');return bi(this.gateway,this.hash,e,n==="all")}async proveEntry(e,n=[],r){let{
text:o,r:s}=await Ue(this.gateway,this.hash,e.index),i=X(s.before,s.entry.index,s.entry)===e.hash;return h(
i,`entry ${e.index} of the feed is not the ledger's`),Ye(o,this.hash,n,r)}};export{lo as Ledger,Pe as Newer,_e as NumberTooOld,Ve as NumberUsed,Ut as PendingReference,ne as Problem,
Z as Refused,Be as Unavailable,mt as Unknown,Ze as UnprovenResult,hc as credit,fc as debit,An as formats,
mn as goodSignature,eo as isQueryReceipt,zr as languageOf,Fa as readKey,Ye as verify,Wa as verifyExport,
Gt as verifyQuery,Te as visible,$ as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
