// Built of src by: npm run build
var Ds=Object.defineProperty;var a=(t,e)=>Ds(t,"name",{value:e,configurable:!0});var Ic=(t,e)=>{for(var n in e)Ds(t,n,{get:e[n],enumerable:!0})};var Cc=a(t=>t/2**32|0,"fromNumH"),Uc=a(t=>t>>>0,"fromNumL");function Ls(t,e,n,r){let o=Cc(n),s=Uc(n);
t.setUint32(e,r?s:o,r),t.setUint32(e+4,r?o:s,r)}a(Ls,"setU64FromNum");function Un(t){return t instanceof Uint8Array||ArrayBuffer.isView(t)&&t.constructor.name==="Uint8Arr\
ay"&&"BYTES_PER_ELEMENT"in t&&t.BYTES_PER_ELEMENT===1}a(Un,"isBytes");var Mn=a(t=>t?`"${t}" `:"","at\
itle");function Fe(t,e=""){if(typeof t!="number")throw new TypeError(Mn(e)+"expected number, got "+typeof t);
if(!Number.isSafeInteger(t)||t<0)throw new RangeError(Mn(e)+"expected integer >= 0, got "+t);return t}
a(Fe,"anumber");function Fs(t,e=""){if(typeof t!="boolean")throw new TypeError(Mn(e)+"expected boolean, got type="+typeof t);
return t}a(Fs,"abool");function Ie(t,e,n=""){if(Un(t)&&(e===void 0||t.length===e))return t;e!==void 0&&
Fe(e,"length");let r=Un(t),o=e!==void 0?` of length ${e}`:"",s=r?`length=${t.length}`:`type=${typeof t}`,
i=Mn(n)+"expected Uint8Array"+o+", got "+s;throw r?new RangeError(i):new TypeError(i)}a(Ie,"abytes");function io(t,e=!0){if(e!==!0&&e!==!1)throw new TypeError('"checkFinished" expected boolean, got typ\
e='+typeof e);if(t.destroyed)throw new Error("hash was destroyed");if(e&&t.finished)throw new Error(
"digest() was already called")}a(io,"aexists");function Gs(t,e){Ie(t,void 0,"output");let n=e.outputLen;
if(!(t.length>=n))throw new RangeError('"output" expected length >= '+n)}a(Gs,"aoutput");function Hn(...t){for(let e=0;e<t.length;e++)t[e].fill(0)}a(Hn,"clean");function ao(t){return new DataView(
t.buffer,t.byteOffset,t.byteLength)}a(ao,"createView");var Ws=typeof Uint8Array.from([]).toHex=="function"&&typeof Uint8Array.fromHex=="function",Mc=Array.
from({length:256},(t,e)=>e.toString(16).padStart(2,"0"));function M(t){if(Ie(t),Ws)return t.toHex();
let e=[],n="";for(let r of t)e.push(Mc[r]),e.length===4096&&(n+=e.join(""),e.length=0);return n+e.join(
"")}a(M,"bytesToHex");function qs(t){return t>=48&&t<=57?t-48:t>=65&&t<=70?t-55:t>=97&&t<=102?t-87:void 0}
a(qs,"asciiToBase16");function Qe(t){if(typeof t!="string")throw new TypeError("hex string expected,\
 got "+typeof t);if(Ws)try{return Uint8Array.fromHex(t)}catch(o){throw o instanceof SyntaxError?new RangeError(
o.message):o}let e=t.length,n=e/2;if(e%2)throw new RangeError("hex string expected, got unpadded hex\
 of length "+e);let r=new Uint8Array(n);for(let o=0,s=0;o<n;o++,s+=2){let i=qs(t.charCodeAt(s)),c=qs(
t.charCodeAt(s+1));if(i===void 0||c===void 0){let u=t[s]+t[s+1];throw new RangeError('hex string exp\
ected, got non-hex character "'+u+'" at index '+s)}r[o]=i*16+c}return r}a(Qe,"hexToBytes");function k(...t){let e=0;for(let r=0;r<t.length;r++){let o=t[r];Ie(o),e+=o.length}let n=new Uint8Array(
e);for(let r=0,o=0;r<t.length;r++){let s=t[r];n.set(s,o),o+=s.length}return n}a(k,"concatBytes");function co(t,e,n,r=!1){let o=Uint8Array.prototype,s=Object.getPrototypeOf,i=ArrayBuffer.isView,c=Object.
prototype.hasOwnProperty,u=Object.getOwnPropertyDescriptor(s(o),Symbol.toStringTag).get;return Object.
freeze(Object.assign(a((f,l)=>r&&l!==void 0||!i(f)||s(f)!==o||u.call(f)!=="Uint8Array"||c.call(f,"le\
ngth")||c.call(f,"buffer")||c.call(f,"byteOffset")||c.call(f,"byteLength")||f.length>e?t(f,l):n(f,f.
length),"oneShot"),t))}a(co,"_wrapShortHash");function Hc(t,e,n){let r=e(void 0);return t.outputLen=
r.outputLen,t.blockLen=r.blockLen,t.canXOF=r.canXOF,t.create=o=>e(o),n&&Object.assign(t,n),Object.freeze(
t)}a(Hc,"_initHasher");function uo(t,e){return Hc(a((r,o)=>{let s=t(o);try{return s.update(r).digest()}catch(i){
throw s.destroy(),i}},"hashC"),t,e)}a(uo,"_createHasher");function Ks(t=32){Fe(t,"bytesLength");let e=typeof globalThis=="object"?globalThis.crypto:null;if(typeof e?.
getRandomValues!="function")throw new Error("crypto.getRandomValues must be defined");if(t>65536)throw new RangeError(
`"bytesLength" expected <= 65536, got ${t}`);return e.getRandomValues(new Uint8Array(t))}a(Ks,"rando\
mBytes");var fo=a(t=>({oid:Uint8Array.from([6,9,96,134,72,1,101,3,4,2,t])}),"oidNist");var zt=class{static{a(this,"HashMD")}blockLen;outputLen;canXOF=!1;padOffset;isLE;buffer;view;finished=!1;length=0;pos=0;destroyed=!1;constructor(e,n,r,o){
Fe(e,"blockLen"),Fe(n,"outputLen"),Fe(r,"padOffset"),Fs(o,"isLE"),this.blockLen=e,this.outputLen=n,this.
padOffset=r,this.isLE=o,this.buffer=new Uint8Array(e),this.view=ao(this.buffer)}update(e){io(this),Ie(
e);let{view:n,buffer:r,blockLen:o}=this,s=e.length,i=!1;for(let c=0;c<s;){let u=Math.min(o-this.pos,
s-c);if(u===o){if(s-c<2*o&&e.byteLength-c>=o){r.set(s===o?e:e.subarray(c,c+o)),this.process(n,0),r.fill(
0),c+=o,i=!0;continue}let d=ao(e);for(;o<=s-c;c+=o)this.process(d,c);i=!0;continue}r.set(c===0&&u===
s?e:e.subarray(c,c+u),this.pos),this.pos+=u,c+=u,this.pos===o&&(this.process(n,0),this.pos=0,i=!0)}return this.
length+=e.length,i&&this.roundClean(),this}digestInto(e){io(this),Gs(e,this),this.finished=!0;let{buffer:n,
view:r,blockLen:o,isLE:s}=this,{pos:i}=this;n[i++]=128,n.fill(0,i),this.padOffset>o-i&&(this.process(
r,0),n.fill(0)),Ls(r,o-8,this.length*8,s),this.process(r,0),this.roundClean();let c=this.outputLen,u=c/
4,d=this.get();if(c%4||u>d.length)throw new Error("invalid outputLen");for(let f=0,l=0;f<u;f++,l+=4){
let p=d[f];s?(e[l]=p,e[l+1]=p>>>8,e[l+2]=p>>>16,e[l+3]=p>>>24):(e[l]=p>>>24,e[l+1]=p>>>16,e[l+2]=p>>>
8,e[l+3]=p)}}digest(){let{buffer:e,outputLen:n}=this;this.digestInto(e);let r=e.slice(0,n);return this.
destroy(),r}_cloneIntoMeta(e){let{buffer:n,length:r,finished:o,destroyed:s,pos:i}=this;return e.destroyed=
s,e.finished=o,e.length=r,e.pos=i,i&&e.buffer.set(n),e}clone(){return this._cloneInto()}};function ho(t,e,n){
let r=0;for(let o=2,s=0;s<t.length;o++){let i=2;for(;o%i;)i++;if(i===o){let c=e(o)%1*4294967296|0;t[s++]=
c,r=(r<<5)-r+c|0}}if(r!==n)throw new Error("invalid SHA2 constants");return t}a(ho,"_primeRoots");var lo=ho(
new Uint32Array(8),Math.sqrt,-1516613119);var po=Uint32Array.from([1779033703,4089235720,3144134277,2227873595,1013904242,4271175723,2773480762,
1595750129,1359893119,2917565137,2600822924,725511199,528734635,4215389547,1541459225,327033209]);var zs=ho(new Int32Array(64),Math.cbrt,-366505483),jn=new Int32Array(new ArrayBuffer(64)),mo=!1;function Zs(t,e,n){
t[e]=n>>>24,t[e+1]=n>>>16,t[e+2]=n>>>8,t[e+3]=n}a(Zs,"setBig32");var jc=new Int32Array(8);function Xs(t,e){
let n=t[0],r=t[1],o=t[2],s=t[3],i=t[4],c=t[5],u=t[6],d=t[7],f=0,l=0;for(let p=0;p<64;p+=2){let m=p&15,
w=e[m];if(p>=16){let T=e[m+1&15],y=e[m+14&15];w=(w+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[m+9&15]+
((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[m]=w}f=((d+zs[p]|0)+w|0)+(u^i&(c^u))|0,f=f+((i>>>6|i<<
26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,
d=u,u=c,c=i,i=s+f|0,s=o,o=r,r=n,n=f+l|0;let g=p+1&15,x=e[g];if(p>=16){let T=e[g+1&15],y=e[g+14&15];x=
(x+((T>>>7|T<<25)^(T>>>18|T<<14)^T>>>3)|0)+(e[g+9&15]+((y>>>17|y<<15)^(y>>>19|y<<13)^y>>>10)|0)|0,e[g]=
x}f=((d+zs[p+1]|0)+x|0)+(u^i&(c^u))|0,f=f+((i>>>6|i<<26)^(i>>>11|i<<21)^(i>>>25|i<<7))|0,l=((n>>>2|n<<
30)^(n>>>13|n<<19)^(n>>>22|n<<10))+(n&r^o&(n^r))|0,d=u,u=c,c=i,i=s+f|0,s=o,o=r,r=n,n=f+l|0}t[0]=n+t[0]|
0,t[1]=r+t[1]|0,t[2]=o+t[2]|0,t[3]=s+t[3]|0,t[4]=i+t[4]|0,t[5]=c+t[5]|0,t[6]=u+t[6]|0,t[7]=d+t[7]|0}
a(Xs,"sha256Compress");function Dc(t,e,n,r,o,s){s.set(n);for(let c=0;;c+=64){let u=Math.min(64,Math.
max(0,e-c)),d=0;for(;d+4<=u;d+=4){let m=c+d;o[d>>>2]=t[m]<<24|t[m+1]<<16|t[m+2]<<8|t[m+3]}for(let m=d>>>
2;m<16;m++)o[m]=0;let f=0,l=24;for(;d<u;d++,l-=8)f|=t[c+d]<<l;e>=c&&u<64&&(o[d>>>2]=f|128<<l);let p=e-
c<56;if(p&&(o[15]=e*8),Xs(s,o),p)break}let i=new Uint8Array(r);for(let c=0;c<r;c+=4)Zs(i,c,s[c>>>2]);
return i}a(Dc,"sha256OneShotCore");function Lc(t,e,n,r){let o=!mo,s=o?jn:new Int32Array(16),i=o?jc:new Int32Array(
8);o&&(mo=!0);try{return Dc(t,e,n,r,s,i)}finally{for(let c=0;c<16;c++)s[c]=0;for(let c=0;c<8;c++)i[c]=
0;o&&(mo=!1)}}a(Lc,"sha256HashOneShot");function qc(t,e){let n=t.outputLen;return co(t,119,(r,o)=>Lc(
r,o,e,n))}a(qc,"sha256Wrap");var yo=class extends zt{static{a(this,"SHA2_32B")}S;constructor(e,n){super(
64,e,8,!1);let r=new Int32Array(8);r.set(n),this.S=r}get(){return this.S}_cloneInto(e){return(e||=new this.
constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,n+=4)jn[r]=e.getInt32(
n,!1);Xs(this.S,jn)}roundClean(){for(let e=0;e<16;e++)jn[e]=0}destroy(){this.destroyed=!0,this.buffer.
fill(0);for(let e=0;e<8;e++)this.S[e]=0}},wo=class extends yo{static{a(this,"_SHA256")}constructor(){
super(32,lo)}};var Vs=(()=>{let t=new Uint32Array(160),e=BigInt,n=e(2),r=e(3),o=e(2**32);for(let s=2,i=0;i<160;s++){
let c=2;for(;s%c;)c++;if(c<s)continue;let u=e(s)<<e(192),d=e(Math.ceil(Math.cbrt(s)*2**40))<<e(24),f;
do f=d,d=(n*f+u/(f*f))/r;while(d<f);t[i++]=Number(f/o),t[i++]=Number(f%o)}return t})(),Dn=new Uint32Array(
16),Ln=new Uint32Array(16),Fc=new Int32Array(16),go=!1;function Js(t,e,n){let r=t[0]|0,o=t[1]|0,s=t[2]|
0,i=t[3]|0,c=t[4]|0,u=t[5]|0,d=t[6]|0,f=t[7]|0,l=t[8]|0,p=t[9]|0,m=t[10]|0,w=t[11]|0,g=t[12]|0,x=t[13]|
0,T=t[14]|0,y=t[15]|0;for(let E=0;E<80;E++){let v=E&15;if(E>=16){let A=e[v+1&15],B=n[v+1&15],H=e[v+14&
15],D=n[v+14&15],se=A>>>1^B<<31^A>>>8^B<<24^A>>>7,fe=A<<31^B>>>1^A<<24^B>>>8^A<<25^B>>>7,le=H>>>19^D<<
13^H<<3^D>>>29^H>>>6,ge=H<<13^D>>>19^H>>>29^D<<3^H<<26^D>>>6,ye=n[v+9&15]+n[v]+(fe>>>0)+(ge>>>0);e[v]=
e[v+9&15]+e[v]+se+le+(ye/2**32|0),n[v]=ye}let b=l>>>14^p<<18^l>>>18^p<<14^l<<23^p>>>9,I=l<<18^p>>>14^
l<<14^p>>>18^l>>>9^p<<23,$=(y>>>0)+Vs[2*E+1]+n[v]+((x^p&(w^x))>>>0)+(I>>>0),q=T+Vs[2*E]+e[v]+(g^l&(m^
g))+b,U=r>>>28^o<<4^r<<30^o>>>2^r<<25^o>>>7,P=r<<4^o>>>28^r>>>2^o<<30^r>>>7^o<<25,G=r&s^c&(r^s),F=o&
i^u&(o^i);T=g,y=x,g=m,x=w,m=l,w=p;let C=(f>>>0)+$;l=d+q+(C/2**32|0)|0,p=C|0,d=c,f=u,c=s,u=i,s=r,i=o;
let R=$+(P>>>0)+(F>>>0);r=q+U+G+(R/2**32|0)|0,o=R|0}let O=(t[1]>>>0)+(o>>>0);t[0]+=r+(O/2**32|0),t[1]=
O,O=(t[3]>>>0)+(i>>>0),t[2]+=s+(O/2**32|0),t[3]=O,O=(t[5]>>>0)+(u>>>0),t[4]+=c+(O/2**32|0),t[5]=O,O=
(t[7]>>>0)+(f>>>0),t[6]+=d+(O/2**32|0),t[7]=O,O=(t[9]>>>0)+(p>>>0),t[8]+=l+(O/2**32|0),t[9]=O,O=(t[11]>>>
0)+(w>>>0),t[10]+=m+(O/2**32|0),t[11]=O,O=(t[13]>>>0)+(x>>>0),t[12]+=g+(O/2**32|0),t[13]=O,O=(t[15]>>>
0)+(y>>>0),t[14]+=T+(O/2**32|0),t[15]=O}a(Js,"sha512Compress");function Ys(t,e,n){if(n+4<=e)return t[n]<<
24|t[n+1]<<16|t[n+2]<<8|t[n+3];let r=0;for(let o=0;o<4&&n+o<=e;o++)r|=(n+o<e?t[n+o]:128)<<24-8*o;return r}
a(Ys,"sha512PaddedWord");function Gc(t,e,n,r,o,s,i){o.set(n);let c=e<112?128:256;for(let d=0;d<c;d+=
128){for(let f=0;f<16;f++)s[f]=Ys(t,e,d+f*8),i[f]=Ys(t,e,d+f*8+4);d+128===c&&(i[15]=e*8),Js(o,s,i)}let u=new Uint8Array(
r);for(let d=0;d<r;d+=4)Zs(u,d,o[d>>>2]);return u}a(Gc,"sha512OneShotCore");function Wc(t,e,n,r){let o=!go,
s=o?Fc:new Int32Array(16),i=o?Dn:new Uint32Array(16),c=o?Ln:new Uint32Array(16);o&&(go=!0);try{return Gc(
t,e,n,r,s,i,c)}finally{Hn(s,i,c),o&&(go=!1)}}a(Wc,"sha512HashOneShot");function Kc(t,e){let n=t.outputLen;
return co(t,239,(r,o)=>Wc(r,o,e,n))}a(Kc,"sha512Wrap");var xo=class extends zt{static{a(this,"SHA2_6\
4B")}S;constructor(e,n){super(128,e,16,!1),this.S=new Int32Array(n)}get(){return this.S}_cloneInto(e){
return(e||=new this.constructor).S.set(this.S),this._cloneIntoMeta(e)}process(e,n){for(let r=0;r<16;r++,
n+=8)Dn[r]=e.getUint32(n),Ln[r]=e.getUint32(n+4);Js(this.S,Dn,Ln)}roundClean(){Hn(Dn,Ln)}destroy(){this.
destroyed=!0,Hn(this.buffer,this.S)}},bo=class extends xo{static{a(this,"_SHA512")}constructor(){super(
64,po)}};var Vt=qc(uo(()=>new wo,fo(1)),lo);var vo=Kc(uo(()=>new bo,fo(3)),po);var Y=class extends Error{static{a(this,"Refused")}constructor(e,n){super(e&&Ce(e),n)}},Ge=class extends Y{static{
a(this,"Newer")}constructor(e){super(`${e} is newer than this program: upgrade it`)}};function kt(t,e,n){
let r=typeof t=="string"&&new RegExp(`^${e} ([1-9]\\d{0,8})$`).exec(t);if(r&&Number(r[1])>n)throw new Ge(
`the format "${t}"`)}a(kt,"refuseNewerFormat");var zc=" -~\xA3\xA5\xA7\xB0\u20AC\xC0-\xD6\xD8-\xF6\xF8-\u0130\u0134-\u0137\u0139-\u013E\u0141-\u0148\u014A-\u017E\u0218-\u021B\u3041-\u3096\u30A1-\u30FA\u4E00-\u9FFF\uAC00-\uD7A3",
Qs="\u0386\u0388-\u038A\u038C\u038E-\u03A1\u03A3-\u03CE\u0400-\u045F\u0490\u0491",Vc=/[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/,
Yc=new RegExp(`[A-Za-z${Qs}]+|[^${zc}]`,"g"),Zc=new RegExp(`^[${Qs}]+$`);function Ce(t){let e=a(n=>"\
\\u"+n.charCodeAt(0).toString(16).padStart(4,"0"),"escape");return t.replace(Yc,n=>Zc.test(n)&&Vc.test(
n)?n:n.replace(/[^ -~]/g,e))}a(Ce,"visible");function h(t,e){if(!t)throw new Y(e)}a(h,"want");function _(t,e){
let n=typeof t=="string"&&t.length%2===0&&/^[0-9a-f]*$/.test(t);return h(n&&(e??t.length/2)*2===t.length,
"bad hexadecimal digits"),Qe(t)}a(_,"unhex");var N=a(t=>new TextEncoder().encode(t),"utf8"),Xc=new TextDecoder(
"utf-8",{fatal:!0,ignoreBOM:!0});function Eo(t){try{return Xc.decode(t)}catch{throw new Y("a text th\
at is not UTF-8")}}a(Eo,"fromUTF8");function j(t,...e){let n=e.map(r=>typeof r=="string"?Qe(r):r);return M(
Vt(k(N(t),...n)))}a(j,"hash");function K(t,e){return Qe(BigInt(t).toString(16).padStart(2*e,"0"))}a(
K,"fixed");function z(t){let e=[],n=BigInt(t);for(;n>=128n;n>>=7n)e.push(Number(n&127n)|128);return Uint8Array.
from([...e,Number(n)])}a(z,"uvarint");var ae=a(t=>k(z(t.length),t),"sized"),me=2n**64n-1n,Yt=2n**63n-
1n,pe=a((t,e)=>t.index===e.index&&t.hash===e.hash,"same"),et=class{constructor(e){this.data=e}data;static{
a(this,"Reader")}at=0;bytes(e){return h(e<=this.data.length-this.at,`${e} bytes wanted at ${this.at}\
, fewer are left`),this.at+=e,this.data.subarray(this.at-e,this.at)}hex(e){return M(this.bytes(e))}u64(e=me){
let n=BigInt("0x"+this.hex(8));return h(n<=e,`${n} at ${this.at}, at most ${e}`),n}u32(){return parseInt(
this.hex(4),16)}byte(...e){let n=this.bytes(1)[0];return h(e.includes(n),`${n} at ${this.at}, this p\
rogram knows ${e}`),n}version(...e){let[n,r]=[this.data[this.at]??0,Math.max(...e)];if(n>r)throw new Ge(
`version ${n} at ${this.at+1}, after ${r},`);return this.byte(...e)}uvarint(e=me){let n=0n;for(let r=0n;;r+=
7n){h(r<70n,"a number that never ends");let o=this.bytes(1)[0];if(n|=BigInt(o&127)<<r,!(o>127))return h(
n<=e,`${n} at ${this.at}, at most ${e}`),h(o>0||r===0n,"a number that is longer than it has to be"),
n}}sized(e){return this.bytes(Number(this.uvarint(BigInt(e))))}text(e){return Eo(this.sized(e))}line(){
let e=this.text(256);return h(!/[\0-\x1f\x7f-\x9f]/.test(e),"a name with control characters"),e}name(){
let e=this.line();return h(e,"an empty name"),e}position(){return{index:this.u64(),hash:this.hex(32)}}list(e,n){
let r=[];for(let o=this.uvarint(BigInt(e));o>0n;o--)r.push(n(this));return r}since(e){return this.data.
subarray(e,this.at)}};function S(t,e){let n=new et(t),r=e(n);return h(n.at===t.length,`${t.length-n.
at} bytes left over`),r}a(S,"whole");function qn(t){let e=t.map(n=>M(N(n)));return e.every((n,r)=>r===
0||e[r-1]<n)}a(qn,"ascend");var Jc=/^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;var St=a(t=>t==="all"||t==="fill"||t==="rest","isSweepWord"),ei=a((t,e)=>e?ei(e,t%e):t,"gcd");function Oe(t){
if(typeof t!="string"&&typeof t!="bigint")throw new TypeError(`an amount is a string or a bigint, no\
t the ${typeof t} ${t}`);let e=String(t),n=e.length<=1e3&&Jc.exec(e);if(!n)throw new RangeError(`"${e.
slice(0,80)}" is not an amount such as 12.50 or 1%3`);let[,r="",o="",s]=n,i=BigInt(r.replace("-","")+
o),c=s?BigInt(s):10n**BigInt(o.length),[u,d]=[i&&e[0]==="-"?"-":"",ei(i,c)];[i,c]=[i/d,c/d];for(let f=0,
l=1n;1n<<BigInt(f)<=c;f++,l*=10n){if(l%c)continue;let p=String(i*l/c).padStart(f+1,"0");return u+(f?
`${p.slice(0,-f)}.${p.slice(-f)}`:p)}return`${u}${i}%${c}`}a(Oe,"amountText");var Qc=/^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;var Oo={day:86400,hour:3600,minute:60,second:1};function eu(t){let[,e,n,r="",o="+00",s="00"]=Qc.exec(
t)??[];if(!e||!new Date(e).toJSON()?.startsWith(e))throw new RangeError(`"${t.slice(0,80)}" is no ti\
me with its zone: want 2027-01-08T12:00:00Z`);let i=Number(r.padEnd(9,"0"));return Date.parse(`${e}T${n}${o}\
:${s}`)+Math.ceil(i/1e6)}a(eu,"parseTime");function $t(t){if(typeof t!="string"&&!(t instanceof Date))
throw new TypeError(`a deadline is a Date or a string, not ${t}`);let e=typeof t=="string"?eu(t):t.getTime();
if(e>0&&e<=0xe677d21fdbff)return new Date(e).toISOString().replace(/\.?0*Z/,"Z");throw new RangeError(
`${t} is not in the years 1970 to 9999`)}a($t,"untilText");function Fn(t){let e=typeof t=="string"&&
/^(\d+) +(day|hour|minute|second)s?$/.exec(t);if(!e)throw new RangeError(`"${String(t).slice(0,80)}"\
 is not a duration such as "7 days"`);let n=Number(e[1])*Oo[e[2]];if(n===0||n>36500*Oo.day)throw new RangeError(
`${t}: want a duration from 1 second to 36500 days`);let[r,o]=Object.entries(Oo).find(([,s])=>n%s===
0);return`${n/o} ${r}s`}a(Fn,"durationText");var L=class extends Error{static{a(this,"Problem")}status=0;details={};retryAfter=0},_t=class extends L{constructor(n){
super(`${n.code} ${n.message??n.title??""}`);this.details=n;this.code=String(n.code)}details;static{
a(this,"Declined")}status=422;code},Q=class extends L{static{a(this,"Unavailable")}},Ue=class extends L{static{
a(this,"NumberUsed")}status=409},ke=class extends L{static{a(this,"NumberTooOld")}status=409},Zt=class extends L{static{
a(this,"PendingReference")}status=409},Me=class extends Error{constructor(n,r,o){let i=`call again w\
ith the same reference, or if it has none, ${o?`repeat the call with the idempotency key ${JSON.stringify(
o)}`:"submit the same payload again"}`;super(`the command may be in the ledger: ${i}`,{cause:r});this.
payload=n;this.idempotencyKey=o}payload;idempotencyKey;static{a(this,"Unknown")}};function ti(t,e){let n=[
408,429].includes(t)||t>=500?Q:L,r=new n(`${t}: ${e}`);r.status=t;try{r.details={...JSON.parse(e)}}catch{}
return r}a(ti,"problemOf");var Gn=a(t=>t instanceof L&&t.status===422&&"index"in t.details,"isLogged\
Refusal");function Xt(t,e,n){return Object.assign(new L(`${t}: ${n}`),{status:t,details:{title:n,code:e}})}
a(Xt,"codedProblem");function Ae(t){return t instanceof DOMException&&t.name==="TimeoutError"||t instanceof
TypeError||t instanceof Q}a(Ae,"isLost");var Wn=3,ni=4,Bt=5,ut=6,Kn=7,We=8,ri=We,oi=Array.from({length:ri-Wn+1},(t,e)=>Wn+e);async function si(t){
let e="SELECT value FROM settings WHERE name = 'rules_version'";try{let[n]=(await t.run(e,[])).rows;
return n&&Number(n[0])}catch{return}}a(si,"rulesOf");async function ii(t,e){let n=await si(t);if(n&&
n>ri)throw new Ge(`entry ${e} cannot be checked: rules version ${n}`)}a(ii,"refuseNewerRules");async function ai(t,e,n){
let r=await si(t);if(r===void 0||r>=n)return r!==void 0;throw Xt(422,"E-LANG",`${e} needs rules vers\
ion ${n}: run juno upgrade`)}a(ai,"requireRules");var dt="##CODE",tu=/^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/,
To=/^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/,
nu=/"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;function Se(t){let e=t.replace(/^[ \t\r\n]+/,""),
n=e.includes(dt);if(To.test(e)&&(!n||ci(e,!1)))return 3;if(n&&/^[(;]/.test(e)&&ci(e,!0))return 2;if(tu.
test(e))return 0;let r=[...e.matchAll(nu)].some(o=>o[1]);return e.startsWith("transfer(")||n||r?1:2}
a(Se,"languageOf");var ru=/^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:force[ \t\r\n]+)?(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/,
ou=/^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;
function zn(t){let e=Se(t),[n,r]=[t.indexOf(dt),t.lastIndexOf(dt)];if(n<0)return e;let o=/^(\ntransfer\(|transfer\(.*\n\)$)/s.
test(t.slice(n+dt.length));if(e===1&&!o&&su(t.slice(0,n))||(e!==1||r>n)&&iu(t.slice(r+dt.length)))throw new TypeError(
`the text has two readings: ${dt} may end a memo, or be part of a comment or a string; write such a \
memo with post()`);return e}a(zn,"onlyLanguageOf");function su(t){let e=ru.exec(t);if(!e)return!1;let{
quoted:n,comment:r,loose:o}=Ao(t,e[1]?-1/0:1);return e[1]&&o?!1:n||r&&!Ao(t,1/0).closed}a(su,"opensC\
ode");function iu(t){let e=ou.exec(t);return e!==null&&(!e[1]||Ao(t,-1/0).closed)}a(iu,"isWhole");function Ao(t,e){
let[n,r,o,s]=[0,!1,!1,!1];for(let i=0;i<t.length;i++){let c=t[i];o?o=c!==`
`:r&&c==="\\"?i++:r?r=c!=='"':c===";"?o=n>=e:c==="("?n++:c===")"?n--:` 	\r
`.includes(c)||([r,s]=[c==='"',s||n<=0])}return{closed:n===0&&!r,quoted:r,comment:o,loose:s}}a(Ao,"o\
penAtEnd");function ci(t,e){let[n,r,o]=[0,!1,!1];for(let s=0;s<t.length;s++){let i=t[s];if(o)o=i!==`\

`;else if(r&&i==="\\")s++;else if(i==='"')r=!r;else{if(r)continue;if(i===";")o=e||n>0;else if(i==="(")
n++;else if(i===")")n--;else if(i==="\\"||t.startsWith(dt,s))return!1}}return!r&&n===0}a(ci,"marksAr\
eText");function Ro(t){let[e=""]=t.replace(/"(?:[^"\\]|\\.)*"/gs,'""').split("(",1),n=/[ \t\r\n"](all|fill|rest|prorata|by|min|max|plain|within)\b/.
exec(e)?.[1];if(!(!n||Se(t)!==3)){if(/[ \t\r\n"](plain|within)\b/.test(e))return{needs:"plain or wit\
hin",rules:We};if(/[ \t\r\n"](min|max)\b/.test(e))return{needs:"min or max",rules:We};for(let r of e.
split(";")){let o=r.matchAll(/(debit|credit)\s*""\s*(all|fill|rest)\s+(\w+)/g),s=Array.from(o,i=>i.slice(
1).join(" ")).sort().join();if(s&&!/^credit rest (\w+),debit all \1$/.test(s))return{needs:"this use\
 of all, fill or rest",rules:We}}return{needs:n==="rest"?"all":n,rules:Kn}}}a(Ro,"newestClause");var ko=/^([ \t\r\n]*[A-Za-z]+\b)(?:[ \t\r\n]+by[ \t\r\n]*("(?:[^"\\]|\\.)*"))?(?:[ \t\r\n]*plain(?![^ \t\r\n",;({}]))?(?:[ \t\r\n]*within[ \t\r\n]*"(?:[^"\\]|\\.)*")*(.*)$/s,
au=/^[ \t\r\n]*(Group( +expect +"([^"\\]|\\.)*" +([0-9A-Z]+ +version +[0-9]+|(min|max)( +[0-9A-Z.%-]+){2}))* +\{ +)?(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/,
Nt=a(t=>au.test(t.replace(ko,"$1$3"))&&Se(t)===3,"isIdempotent");var Ke="[A-Z][A-Z0-9]{0,31}",Yn="asset|liability|equity|income|expense",Zn="open|blocked|frozen|clos\
ed",cu={'"':'\\"',"\\":"\\\\","\n":"\\n"};function W(t){if(typeof t!="string")throw new TypeError(`w\
ant a string, not ${t}`);if(/\p{Surrogate}/u.test(t))throw new RangeError("a text has an unpaired su\
rrogate");if(t.includes("\0"))throw new RangeError("a text contains a zero byte");let e=a(n=>cu[n]??
`\\u{${n.charCodeAt(0).toString(16)}}`,"escape");return`"${t.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g,
e)}"`}a(W,"quote");var $o=a(t=>t.startsWith("Group")&&Se(t)===3,"isGroup"),_o=a(t=>Se(t)===3?t:`Do ${W(
t)}`,"asStatement");function Bo(t,e){return $o(e)?t+e.slice(5):`${t} { ${_o(e)} }`}a(Bo,"inGroup");var Xn=a(
(t,e)=>Bo(`Group key ${W(e)}`,t),"withKey");function re(t,e){if(Object.prototype.toString.call(t)!==
"[object Object]")throw new TypeError(`want an object of options, not ${t}`);for(let n of Object.keys(
t))if(!e.includes(n))throw new TypeError(`there is no option ${n}`)}a(re,"checkNames");var ft=a((t,e)=>re(
t,[...e,"idempotencyKey"]),"checkOptions");function Jt(t,e){let n=t.idempotencyKey,r="an idempotency\
 key: 1 to 200 visible ASCII characters";if(n!==void 0)return ce(n,"[!-~]{1,200}",r);let o=e.find(i=>i.
paysAgain&&(i.unset||"idempotencyKey"in t));if(!o)return;let s=o.unset??"idempotencyKey";throw new TypeError(
`${s} has no value, so a retry would pay again: set it, or leave it out`)}a(Jt,"keyOf");function _e(t,e,n){
let r=t[e];if(e in t&&r==null)throw new TypeError(`${e} is ${r}: set it, or leave it out ${n}`)}a(_e,
"refuseUnset");var ui=256;function $e(t,e){let n=W(t);if(t==="")throw new RangeError(`${e} is empty`);
if(N(t).length>ui)throw new RangeError(`${e} has more than ${ui} bytes`);if(/\p{Cc}/u.test(t))throw new RangeError(
`${e} has a control character`);return n}a($e,"quoteName");function ce(t,e,n){if(typeof t=="string"&&
new RegExp(`^(${e})$`).test(t))return t;throw new RangeError(`"${String(t).slice(0,80)}" is not ${n}`)}
a(ce,"bareWord");function Qt(t){if(ce(t,"(?!0000)\\d{4}-\\d\\d-\\d\\d","a date such as 2026-01-31"),
new Date(t).toJSON()?.startsWith(t))return t;throw new RangeError(`there is no day ${t}`)}a(Qt,"date\
Text");function di(t){if(Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(`\
want a plain object, not ${t}`);return Object.entries(t).sort(([e],[n])=>M(N(e))<M(N(n))?-1:1)}a(di,
"sorted");var ze=class{static{a(this,"Clauses")}words;body={};needs;rules;constructor(e,n,r){this.words=
[e],ft(n,r)}write(e,n){let{words:r,body:o,needs:s,rules:i}=this;return{text:r.join(" "),method:e,path:n,
body:o,needs:s,rules:i}}payment(e,n){let r=n.reference===void 0&&n.id===void 0,o=r?["reference","id"].
find(s=>s in n):void 0;return{...this.write("POST",e),paysAgain:r,unset:o}}require(e,n){n>=(this.rules??
0)&&([this.needs,this.rules]=[e,n])}laterFlag(e,n,r,o){this.flag(e,n,r),r&&this.require(e,o)}force(e,n=Bt){
this.laterFlag("force","force",e,n)}index(e){if(typeof e!="number"||"payment_id"in this.body)throw new TypeError(
"index is a number, and goes with the entry's reference");this.words.push("index",ce(String(e),"[1-9\
]\\d{0,14}","a log index")),this.body.index=e,this.require("naming an entry by its index",ut)}reversal(e,n,r){
let[o,s]=[typeof n=="object",r.of!==void 0];if(o&&s)throw new TypeError("a payment id names an entry\
 without of");(o||s)&&this.require("Reverse with of or a payment id",Bt),typeof n=="object"?(re(n,["\
paymentId"]),this.name("id","payment_id",n.paymentId)):this.name("",e,n),this.amendment(r)}name(e,n,r){
this.words.push(`${e} ${$e(r,n)}`.trimStart()),this.body[n]=r}choice(e,n,r){n!==void 0&&(this.words.
push(e,ce(n,r,`one of ${r}`)),this.body[e]=n)}money(e,n){let r=Oe(e);return this.words.push(r,ce(n,Ke,
"a currency such as USD")),r}limit(e,n,r){if(n===void 0||typeof n=="string")return this.choice(e,n,r);
let o={};for(let[s,i]of di(n))this.words.push(e),o[s]=this.money(i,s),this.body[e]=o}tags(e={}){for(let[
n,r]of di(e))this.words.push("tag",$e(n,"the key of a tag"),W(r)),this.body.tags={...e}}header({id:e,
reference:n,date:r,memo:o,tags:s}){e!==void 0&&this.name("id","id",e),n!==void 0&&this.name("ref","r\
eference",n),r!==void 0&&this.words.push("date",this.body.date=Qt(r)),o!==void 0&&o!==""&&this.words.
push("memo",W(this.body.memo=o)),this.tags(s)}postings(e){if(!e.length)throw new RangeError("an entr\
y has no postings");this.body.postings=e.map(({account:r,side:o,amount:s,currency:i},c)=>{if(c&&this.
words.push(`${this.words.pop()},`),this.words.push(ce(o,"debit|credit","debit or credit")),this.words.
push($e(r,"account")),St(s))return this.words.push(s,ce(i,Ke,"a currency such as USD")),{account:r,[o]:s,
currency:i};let u=this.money(s,i);if(u[0]!=="-")return{account:r,[o]:u,currency:i};throw new RangeError(
`${u}: a posting has no sign; swap debit and credit instead`)});let n=this.words.some(St)&&Ro(this.words.
join(" "));n&&this.require(n.needs,n.rules)}word(e){this.words.push(e)}flag(e,n,r=!1){if(typeof r!="\
boolean")throw new TypeError(`${n} is true or false, not ${r}`);r&&(this.words.push(e),this.body[n]=
!0)}deadline({until:e,duration:n}){if(e!==void 0&&n!==void 0)throw new RangeError("want until or dur\
ation, not both");return e!==void 0&&this.name("until","until",$t(e)),n!==void 0&&this.words.push("f\
or",this.body.for=Fn(n)),e!==void 0||n!==void 0}amendment(e){e.of!==void 0&&this.name("of","of",e.of),
e.index!==void 0&&this.index(e.index),this.header(e)}part({amount:e,currency:n,prorata:r,postings:o}){
if(e===void 0&&n===void 0){if(r)throw new RangeError("prorata needs the amount to divide");return o!==
void 0&&this.postings(o),o!==void 0}if(e===void 0||n===void 0||o!==void 0)throw new RangeError("want\
 an amount with its currency, or else postings");this.words.push("amount");let s=this.money(e,n);if(s[0]===
"-")throw new RangeError(`${s}: the amount has no sign`);return Object.assign(this.body,{amount:s,currency:n}),
this.laterFlag("prorata","prorata",r,Kn),!0}currencies(e){if(e===void 0)return;if(this.needs="the se\
tting currencies",e==="any")return this.choice("currencies",e,"any");if(!Array.isArray(e)||!e.length||
new Set(e).size<e.length)throw new RangeError('currencies: want "any", or a list of one or more diff\
erent currencies');let n=e.map(r=>ce(r,Ke,"a currency such as USD")).sort();this.words.push("currenc\
ies",n.join(", ")),this.body.currencies=n}settings({kind:e,min:n,max:r,floor:o,ceiling:s,currencies:i,
tags:c}){this.choice("kind",e,Yn),this.limit("floor",o,"none|0"),this.limit("ceiling",s,"none");for(let[
u,d]of Object.entries({min:n,max:r}))this.limit(u,d,"none"),u in this.body&&this.require("min or max",
We);this.currencies(i),this.tags(c)}},Jn=["id","reference","date","memo","tags"],fi=["kind","min","m\
ax","floor","ceiling","currencies","tags"],No=["of","reference","memo"],Vn=["amount","currency","pos\
tings"],So=["until","duration"];function Qn(t,e){let n=new ze("Post",e,[...Jn,"force","expect"]);return n.
header(e),n.force(e.force),n.postings(t),n.payment("/v1/journal",e)}a(Qn,"post");function er(t){let e=!Nt(
t);return{text:t,method:"POST",path:"/v1/commands",body:{text:t},paysAgain:e,...tr(t)}}a(er,"command");
function tr(t){return Ro(t)??{}}a(tr,"needsOf");function hi(t,e){let n=new ze("Reverse",e,[...Jn,"of",
"index","force","expect"]);return n.reversal("reverses",t,e),n.force(e.force,ut),n.write("POST","/v1\
/journal/reversals")}a(hi,"reverse");function nr(t,e,n,r){let o=new ze(t,n,r);return o.name("","entr\
y",e),o.needs=t,o}a(nr,"about");function li(t,e){let n=[...Jn,...Vn,"prorata","of","index","force","\
expect"],r=new ze("Reverse",e,n);if(r.needs="reversing a part of an entry",r.reversal("entry",t,e),!r.
part(e))throw new RangeError("a refund has an amount or postings; reverse takes back all");return r.
force(e.force,ut),r.payment("/v1/journal/refunds",e)}a(li,"refund");function pi(t,e,n,r){let o=nr("T\
ag",t,r,No);return o.name("","key",e),o.word(W(o.body.value=n)),o.amendment(r),o.write("POST","/v1/j\
ournal/tags")}a(pi,"tag");function mi(t,e){if(e?.reference===void 0)throw new RangeError("a pending \
entry needs a reference");let n=["reference","memo","tags",...So,"holder","scheduled","expect"],r=new ze(
"Post",e,n);if(r.needs="a pending entry",r.header(e),r.word("pending"),!r.deadline(e)){if(e.scheduled)
throw new RangeError("a scheduled payment needs until or duration");for(let o of So)_e(e,o,"to reser\
ve the money without a deadline")}return e.holder!==void 0&&r.name("holder","holder",e.holder),r.flag(
"then capture","scheduled",e.scheduled),r.postings(t),r.write("POST","/v1/pending")}a(mi,"postPendin\
g");function gi(t,e){let n=[...Jn,...Vn,"prorata","of","keep","force","expect"],r=nr("Capture",t,e,n);
r.amendment(e);let o=!r.part(e),s=Vn.find(c=>c in e);if(o&&s)throw new TypeError(`${s} is undefined:\
 set it, or leave it out to capture everything. For an optional amount, write { ...(amount !== undef\
ined && { amount, currency }) }`);if(o&&e.keep)throw new RangeError("keep needs an amount or posting\
s: without them nothing is left");r.flag("keep","keep",e.keep),r.force(e.force);let i="/v1/pending/c\
aptures";return e.keep||e.force?r.payment(i,e):r.write("POST",i)}a(gi,"capture");function yi(t,e){let n=[
...No,...Vn,"prorata",...So,"expect"],r=nr("Adjust",t,e,n);r.amendment(e);let o=r.part(e);if(!r.deadline(
e)&&!o)throw new RangeError("adjust needs an amount, postings or a deadline");return r.write("POST",
"/v1/pending/adjustments")}a(yi,"adjust");function wi(t,e){let n=nr("Void",t,e,[...No,"index","expec\
t"]);return n.amendment(e),n.write("POST","/v1/pending/voids")}a(wi,"voidEntry");function xi(t,e){let n=new ze(
"Open",e,[...fi,"owner","ifNotExists"]);n.name("","name",t),e.owner!==void 0&&n.name("owner","owner",
e.owner);for(let r of["min","max","ceiling"])_e(e,r,"for an account without one");return _e(e,"curre\
ncies","for an account that takes any"),n.settings(e),n.laterFlag("if not exists","if_not_exists",e.
ifNotExists,ut),n.write("POST","/v1/accounts")}a(xi,"openAccount");function bi(t,e){let n=`SetAccoun\
t ${$e(t,"name")}`,r=new ze(n,e,[...fi,"status"]);if(r.choice("status",e.status,Zn),e.status==="bloc\
ked"&&(r.needs="the status blocked"),r.settings(e),!Object.keys(r.body).length)throw new RangeError(
"no setting to change");let o=r.write("PATCH",`/v1/accounts/${encodeURIComponent(t)}`);return t!=="."&&
t!==".."?o:{...o,method:"POST",path:"/v1/commands",body:{text:o.text}}}a(bi,"setAccount");var uu=/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s,du=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs,
fu=["id","ref","date","memo","kind","owner","status","of","holder","until"],hu={"\n":"\\n","#":"\\u{2\
3}"},Po=a(t=>t==="?"||t.length>1&&t[0]==="'","isValue"),Io=class{constructor(e,n){this.rest=e;this.args=
n}rest;args;static{a(this,"Template")}unset;peek(){return uu.exec(this.rest)?.[0]??""}take(){let e=this.
peek();return this.rest=this.rest.trimStart().slice(e.length),e}value(e){if(e!=="?")return e.slice(1,
-1).replaceAll("''","'");if(!this.args.length)throw new RangeError("there are more parameters than a\
rguments");return this.args.shift()}journal(){let e=[],n=[];for(let o=this.take();o;o=this.take()){if(Po(
o)){let s=this.value(o),i=fu.includes(e.at(-1))&&e.at(-2)!=="Reverse";if(s===null&&i){let c=e.pop();
if(n.pop(),c==="until"&&e.includes("pending"))throw new TypeError("until is null: set it, or leave i\
t out for no deadline");(c==="id"||c==="ref")&&(this.unset=c);continue}e.push(lu(n.slice(-4).join(" "),
s))}else if(/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(o))e.push(o==="run"?`run ${this.program()}`:o);else
throw new RangeError(`syntax error near ${o.slice(0,80)}; a parameter is ?`);n.push(Po(o)||o[0]==='"'?
"?":o)}let r=a((o,s)=>["id","ref","key"].includes(o)&&e[s-1]!=="Reverse","identifies");return e.some(
r)&&(this.unset=void 0),e.reduce((o,s)=>o+(",;".includes(s)?"":" ")+s)}program(){if(this.peek()!=="("){
let r=this.argument();if(r[0]!=="(")throw new RangeError("want a call such as module.function!(?, 12\
.50)");return r}let e=this.rest.trimStart(),n=0;for(let{0:r,index:o}of e.matchAll(du))if(n+=+(r==="(")-
+(r===")"),!n)return this.rest=e.slice(o+1),e.slice(0,o+1);throw new RangeError("a parenthesis is no\
t closed")}argument(){let e=this.take();if(Po(e))return pu(this.value(e));if(/^-?\d/.test(e))return Oe(
e);if(ce(e,"[A-Za-z_][\\w.!?>-]*","a function, a number, a 'text' or a parameter ?"),this.peek()!=="\
(")return/^(null|true|false)$/i.test(e)?e.toLowerCase().replace("null","none"):e;this.take();let n=[
e];for(;this.peek()!==")";){if(n.length>1&&this.take()!==",")throw new RangeError(`want a comma or )\
 after an argument of ${e}`);n.push(this.argument())}return this.take(),`(${n.join(" ")})`}};function Ei(t,e){
let n=new Io(t,[...e]),r=To.test(n.peek())?n.journal():n.program();if(n.peek())throw new RangeError(
`syntax error near ${n.peek().slice(0,80)}`);if(n.args.length)throw new RangeError("there are more a\
rguments than parameters; none is inside (\u2026) or quotes");return{...er(r),unset:n.unset}}a(Ei,"b\
indCommand");function Co(t){if(Number.isSafeInteger(t))return String(t);let e=typeof t=="object"&&t&&
"type"in t&&t.type==="amount";return Oe(e?t.value:t)}a(Co,"numberText");function lu(t,e){let n=a(o=>new RegExp(
`(^| )(${o.source})$`).test(t),"follows"),r=e;return n(/date|CloseBooks|Price|on/)?Qt(r):n(/until/)?
W($t(r)):n(/kind/)?ce(r,Yn,`one of ${Yn}`):n(/status/)?ce(r,Zn,`one of ${Zn}`):n(/min|max|floor|ceiling|batch|SetQuota \?/)&&
e==="none"?e:n(/Price [^ ]+ [^ ]+|Assert \?/)?Co(e):n(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)?
ce(r,Ke,"a currency such as USD"):n(/min|max|floor|ceiling|batch|version|since|index|amount|for|(SetQuota|debit|credit) \?/)?
Co(e):n(/(min|max|floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)?ce(r,Ke,
"a currency such as USD"):n(/debit \? all|credit \? rest/)?ce(r,Ke,"a currency such as USD"):n(/SetQuota \? [^ ]+/)?
ce(r,"[KMGT]iB","KiB, MiB, GiB or TiB"):W(r)}a(lu,"fieldText");function pu(t){return t===null?"none":
typeof t=="boolean"?String(t):t instanceof Uint8Array?`0h${M(t)}`:t instanceof Date?`@${t.toISOString()}`:
typeof t!="string"?Co(t):(W(t),`"${t.replace(/["\\\n#]/g,e=>hu[e]??`\\${e}`)}"`)}a(pu,"programText");var Oi=[["balanceMin","balance_min",">= (balance","less than",""],["balanceMax","balance_max","<= (b\
alance","more than",""],["availableMin","available_min",">= (available","less than"," available"]];function mu(t,e){
re(t,["account","currency","version","min","max",...Oi.map(([i])=>i)]);let n=$e(t.account,"account"),
r=ce(t.currency,Ke,"a currency such as USD"),s={json:{account:t.account,currency:r},precondition:"",
treeBounds:"",forms:[]};if("version"in t){if(!Number.isSafeInteger(t.version)||t.version<0)throw new RangeError(
`version is a whole number from 0, not ${t.version}`);s.json.version=t.version,s.precondition=` expe\
ct ${n} ${r} version ${t.version}`}for(let i of["min","max"]){if(!(i in t))continue;let c=Oe(t[i]);s.
json[i]=c,s.treeBounds+=` expect ${n} ${i} ${c} ${r}`}for(let[i,c,u,d,f]of Oi){if(!(i in t))continue;
let l=Oe(t[i]),p=`${e}.${c}: ${t.account} would have ${d} ${l} ${r}${f}`;s.json[c]=l,s.forms.push(`(\
require (${u} ${n} "${r}") ${l}) ${W(p)})`)}if(s.precondition||s.treeBounds||s.forms.length)return s;
throw new RangeError("want version, min, max, balanceMin, balanceMax or availableMin")}a(mu,"check");
function gu(t){let e=j("juno1/key-state",ae(N(`id	${t}`)),ae(N("false")));return` expect ${W(t)} sta\
te "id:${e.slice(0,40)}"`}a(gu,"unusedID");function He(t,e){_e(e,"expect","for a write without condi\
tions");let{expect:n=[]}=e;if(!Array.isArray(n))throw new TypeError("expect is a list of conditions");
let r=Array.from(n,(l,p)=>{try{return mu(l,`expect[${p}]`)}catch(m){throw m instanceof Error&&(m.message=
`expect[${p}]: ${m.message}`),m}});if(!r.length)return t;let o=r.flatMap(l=>l.forms),s=o.length?`; D\
o ${W(o.join(`
`))}`:"",i=r.map(l=>l.precondition).join("");i&&"id"in t.body&&(i=gu(String(t.body.id))+i,(t.rules??
0)<Bt&&(t={...t,needs:"an id beside a version",rules:Bt}));let c=r.map(l=>l.treeBounds).join("");c&&
(t={...t,needs:"min or max",rules:We});let u=`Group${i}${c} { ${t.text}${s} }`,d=r.some(l=>"availabl\
e_min"in l.json)?"available_min":void 0,f={...t.body,expect:r.map(l=>l.json)};return{...t,text:u,body:f,
needs:t.needs??d}}a(He,"withConditions");var ht=class{static{a(this,"Commands")}post(e,n={}){return this.write(n,()=>He(Qn(e,n),n))}call(e,...n){
let r=typeof e=="string"?{text:e}:e;return this.write(r,()=>(ft(r,["text"]),Ei(r.text,n)))}command(e,n={}){
return this.write(n,()=>(ft(n,[]),W(e),er(zn(e)===3?e.trimStart():e)))}reverse(e,n={}){return this.write(
n,()=>He(hi(e,n),n))}refund(e,n){return this.write(n,()=>He(li(e,n),n))}tag(e,n,r,o={}){return this.
write(o,()=>pi(e,n,r,o))}postPending(e,n){return this.write(n,()=>He(mi(e,n),n))}capture(e,n={}){return this.
write(n,()=>He(gi(e,n),n))}adjust(e,n){return this.write(n,()=>He(yi(e,n),n))}void(e,n={}){return this.
write(n,()=>He(wi(e,n),n))}openAccount(e,n={}){return this.write(n,()=>xi(e,n))}setAccount(e,n){return this.
write(n,()=>bi(e,n))}},rr=class extends ht{constructor(n){super();this.write=n}write;static{a(this,"\
ForwardedCommands")}};var Ai=11e4,Uo=1e4,yu=15<<20,wu=65e3;function xu(t,e){try{let{postings:n,...r}=t;if(!n)throw new TypeError(
"want an object with postings");if("idempotencyKey"in r)throw new TypeError("only the batch has an i\
dempotencyKey");return He(Qn(n,r),r)}catch(n){throw n instanceof Error&&(n.message=`entries[${e}]: ${n.
message}`),n}}a(xu,"entryWrite");var or=class{static{a(this,"WriteList")}all=[];size=0;add(e){let n=this.
size+N(e.text).length;if(this.all.length===Ai||n>yu)throw new RangeError(`a batch holds at most ${Ai}\
 entries, 15 MiB of text`);this.all.push(e),this.size=n}},sr=class extends ht{static{a(this,"Batch")}list=new or;get length(){
return this.list.all.length}write(e,n){let r=n();if("idempotencyKey"in e)throw new TypeError("only t\
he batch has an idempotencyKey");this.list.add(r)}};function en(t){if(!(t instanceof sr))throw new TypeError(
"want a Batch");return[...t.list.all]}a(en,"writesOf");function Ti(t){let e=new or;for(let[n,r]of t.
entries())e.add(xu(r,n));return e.all}a(Ti,"entryWrites");var Ri=a(t=>t.map(e=>_o(e.text)).join("; "),
"statements"),ir=a(t=>!t.some(e=>$o(e.text))&&N(Ri(t)).length<=wu,"fitsGroup"),Mo=a(t=>({entries:t.map(
e=>e.path==="/v1/journal"?e.body:{type:"command",text:e.text})}),"batchBody");function tn(t){return{
text:`Group { ${Ri(t)} }`,method:"POST",path:"/v1/batches",body:Mo(t)}}a(tn,"batchWrite");function ki(t,e){
let{status:n,message:r=""}=t,[o="",s=1]=/^statement (\d+) of the group: /.exec(r)??[];if(n!=="refuse\
d"||!o&&e>1)return t;let i=Number(s)-1;return{...t,entry:i,message:`entries[${i}]: ${r.slice(o.length)}`}}
a(ki,"nameRefusedEntry");var Ho=class{static{a(this,"Health")}answeredAt=-1/0;probedAt=-1/0;downAt=-1/0;unfitAt=-1/0;cancellations=0;countedAt=-1/0;answered(){
this.answeredAt=performance.now(),this.cancellations=0}},Pt=class{static{a(this,"Addresses")}urls;current;identities=new Map;healths;ledger;signer;constructor(e){
if(this.urls=Array.isArray(e)?[...new Set(e)]:[e],!this.urls.length||this.urls.some(n=>n==null))throw new TypeError(
"want the URL of a gateway, or a list of them");this.current=this.urls[0],this.healths=new Map(this.
urls.map(n=>[n,new Ho]))}health(e){return this.healths.get(e)}after(e){let n=this.urls.indexOf(e);return[
...this.urls.slice(n+1),...this.urls.slice(0,n)]}failed(e){this.health(e).cancellations=0,this.identities.
delete(e),this.current===e&&(this.current=this.urls[(this.urls.indexOf(e)+1)%this.urls.length])}check(e,n,r){
let o=n.get("Juno-Ledger")??"";if(this.ledger??=o,o!==this.ledger)throw new Q(`${e} serves another l\
edger, ${o}`);if(!r)return;let s=n.get("Juno-Signer")??`the unnamed signer of ${e}`;if(this.signer??=
s,s!==this.signer)throw new Q(`${e} could pay again: it signs as ${s}, not as ${this.signer}`)}};var bu=18,vu=864e5,jo=6e4;function _i(t){if(t===null)return 0;let e=/^\d+$/.test(t)?Number(t)*1e3:Date.
parse(t)-Date.now();return e>0?e:0}a(_i,"retryAfterOf");var lt=a(t=>t instanceof L&&t.status===429,"\
isOverload");function It(t){return lt(t)?t.retryAfter:t instanceof Error?It(t.cause):0}a(It,"request\
edPause");var Si=a(()=>new DOMException("the call has timed out","TimeoutError"),"timedOut"),$i=new WeakMap;
function Eu(t){let e=$i.get(t);if(e)return e;let n=new Set;return t.addEventListener("abort",()=>n.forEach(
r=>r())),$i.set(t,n),n}a(Eu,"waitersOf");var Ve=class t{constructor(e,n,r=1/0){this.timeout=e;this.signal=
n;this.deadline=r;if(e!==void 0&&(typeof e!="number"||!(e>0&&e<=vu)))throw new RangeError(`timeout i\
s ${e}: want more than 0 ms, and at most a day`)}timeout;signal;deadline;static{a(this,"Limit")}started(){
let e=performance.now()+(this.timeout??1/0);return new t(this.timeout,this.signal,Math.min(this.deadline,
e))}get left(){return this.deadline-performance.now()}check(){if(this.signal?.throwIfAborted(),this.
left<=0)throw Si()}async wait(e,n=1/0,r){let o=a(()=>{},"fail"),s=new Promise((f,l)=>o=l),i=a(()=>o(
this.signal?.reason),"aborted"),c=Math.max(Math.min(n,this.left),0),u=c<1/0?setTimeout(()=>o(Si()),c):
void 0,d=this.signal&&Eu(this.signal).add(i);this.signal?.aborted&&i();try{return await Promise.race(
[s,e])}catch(f){throw r?.(),f}finally{clearTimeout(u),d?.delete(i)}}async pause(e){let n,r=new Promise(
o=>n=setTimeout(o,e));await this.wait(r,1/0,()=>clearTimeout(n))}async backOff(e,n,r){let{left:o}=this,
s=o===1/0;if(n>=(r??(s?bu:1/0)))return!1;let i=Math.max(50*2**Math.min(n,5),It(e));if(i>(s?jo:o))return!1;
let c=Math.min(i/4,(o-i)/2)*Math.random();return this.pause(i+c).then(()=>!0,()=>!1)}};var ar=500,Bi=2e3,Ou=45e3,Au=3,Pi=6e4,nn=class{constructor(e,n,r){this.url=e;this.patience=r.started().
left/2;let[o,s]=[n(e,this.controller.signal),r.timeout];this.result=r.wait(o,s??Pi,()=>this.controller.
abort()),this.ended=this.result.then(()=>({attempt:this}),i=>({attempt:this,error:i}))}url;static{a(
this,"Attempt")}began=performance.now();controller=new AbortController;patience;result;ended},cr=class{constructor(e,n,r){
this.addresses=e;this.isFit=n;this.limit=r}addresses;isFit;limit;static{a(this,"Failover")}async send(e,n){
let{attempt:r,error:o,repeated:s}=await this.answer(e);if(s&&n&&o instanceof L&&!Gn(o)){let i=`${r.url}\
 refuses a write that another may execute`;throw new Q(i,{cause:o})}return r.result}async read(e){let{
addresses:n,limit:r}=this,o=performance.now(),s;for(let i=n.urls.length;i>0;i--){let c;try{({attempt:c}=
await this.answer(e))}catch(u){if(r.signal?.throwIfAborted(),!s||!Ae(u)||lt(u))throw u;continue}if(n.
health(c.url).unfitAt<o)return c.result;if(c.url===s?.url)break;s??=c,n.failed(c.url)}return n.current=
s.url,s.result}async answer(e){let{addresses:n,limit:r}=this;r.check();let o=new nn(n.current,e,r);if(n.
urls.length===1)return{attempt:o,error:null,repeated:!1};let s=await this.race(o,e);return n.health(
s.attempt.url).answered(),s.attempt!==o&&n.failed(o.url),s.repeated&&(n.current=s.attempt.url),s}async race(e,n){
let{addresses:r,limit:o}=this,s=r.after(e.url).map(u=>({url:u,freeAt:0})),[i,c]=[[e],!1];try{for(;;){
let u=Math.max(...i.map(g=>this.trust(g.url,g.patience,g.began))),d=s.findIndex(({freeAt:g})=>g<=performance.
now());!u&&i.includes(e)&&d>=0&&(o.check(),i.push(new nn(s.splice(d,1)[0].url,n,o)),c=!0);let f=Promise.
race(i.map(g=>g.ended)),l=await Ni(f,Math.min(u||1/0,ar));if(!l)continue;let{attempt:p,error:m}=l;if(i=
i.filter(g=>g!==p),"error"in l&&o.signal?.throwIfAborted(),!Ae(m))return{attempt:p,error:m,repeated:c};
if(!i.length)throw m;lt(m)||r.failed(p.url);let w=Math.max(It(m),ar);s.push({url:p.url,freeAt:performance.
now()+w})}}catch(u){throw Ae(u)?lt(u)||r.failed(e.url):this.countCancellation(e.url,e.began),u}finally{
for(let u of i)u.controller.abort()}}async readFeed(e,n){let r=this.limit.wait(n,Pi);if(this.addresses.
urls.length===1)return r;let o=performance.now();do{let s=await Ni(r,ar);if(s)return s}while(this.trust(
e,Ou,o));throw this.addresses.failed(e),new Q(`the feed of ${e} is silent`)}trust(e,n,r){let o=performance.
now()-r;return o>=ar&&this.probe(e),this.addresses.health(e).downAt>r?0:Math.max(n-o,0)}countCancellation(e,n){
let r=this.addresses.health(e);n>=r.countedAt&&(r.cancellations++,r.countedAt=performance.now()),r.cancellations>=
Au&&this.addresses.failed(e),this.probe(e)}async probe(e){let[n,r]=[this.addresses.health(e),performance.
now()];r<n.probedAt+Bi||(n.probedAt=r,await new nn(e,this.isFit,new Ve(Bi)).result.catch(s=>s instanceof
L&&![502,504].includes(s.status))||n.answeredAt>=r)||(this.addresses.failed(e),n.downAt=performance.
now())}};function Ni(t,e){let n,r=new Promise(o=>{n=setTimeout(()=>o(void 0),e+1)});return Promise.race(
[t,r]).finally(()=>clearTimeout(n))}a(Ni,"within");var Ut=a(t=>btoa(Array.from(t,e=>String.fromCharCode(e)).join("")),"toBase64"),rn=a(t=>Uint8Array.from(
atob(t),e=>e.charCodeAt(0)),"fromBase64"),Ii=a((t,e)=>t+(t.includes("?")?"&":"?")+e,"withParameter"),
Ct=class t{constructor(e,n,r,o={}){this.addresses=e;this.token=n;this.limit=r;this.wishes=o}addresses;token;limit;wishes;static{
a(this,"Gateway")}withLimit(e,n={}){let{balances:r=this.wishes.balances,read:o=this.wishes.read}=n;return new t(
this.addresses,this.token,e,{balances:r,read:o})}get failover(){let e=a(async(n,r)=>{let o=await(await this.
request(n,"/livez?verbose=1",{signal:r})).text();try{return!JSON.parse(o).unfit}catch{return!0}},"is\
Fit");return new cr(this.addresses,e,this.limit)}open(e){let n=this.checked(!1,async(r,o)=>({url:r,response:await this.
request(r,e,{signal:o})}));return this.failover.send(n,!1)}async send(e,n,r="POST",o){let s=n?{method:r,
body:JSON.stringify(n)}:{},i=!!n&&!e.startsWith("/v1/query"),c=this.checked(o!==void 0,async(u,d)=>{
let f=await this.request(u,e,{...s,signal:d},o);return{headers:f.headers,text:await f.text()}});return i?
this.failover.send(c,!0):this.failover.read(c)}async ask(e,n,r="POST",o){return JSON.parse((await this.
send(e,n,r,o)).text)}async askWrite(e,n,r="POST",o){this.wishes.balances&&(e=Ii(e,"balances=1"));try{
return await this.ask(e,n,r,o)}catch(s){if(!Gn(s))throw s;let i={...s.details,status:"refused"};return delete i.
title,i}}checked(e,n){let{addresses:r}=this,o=r.urls.length>1;return async(s,i)=>(o&&r.check(s,await this.
identity(s,i),e),n(s,i))}async identity(e,n){let r=this.addresses.identities.get(e);try{return r??await this.
fetchIdentity(e,n)}catch(o){if(!(o instanceof L&&o.status===401))throw o;let s=this.addresses.after(
e).map(i=>this.fetchIdentity(i,n));throw await Promise.any(s).catch(()=>Promise.reject(o)),new Q(`${e}\
 does not know the token yet`,{cause:o})}}async fetchIdentity(e,n){let r=await this.request(e,"/v1/g\
enesis",{signal:n});return await r.text(),this.addresses.identities.set(e,r.headers),r.headers}async request(e,n,r,o){
let s={"Content-Type":"application/json"};this.token&&(s.Authorization=`Bearer ${this.token}`),o&&(s["\
Idempotency-Key"]=o);let i=await fetch(String(e).replace(/\/+$/,"")+n,{headers:s,...r});if(i.headers.
has("Juno-Unfit")&&(this.addresses.health(e).unfitAt=performance.now()),i.ok)return i;let c=ti(i.status,
await i.text());throw c.retryAfter=_i(i.headers.get("Retry-After")),c}async retryRead(e){let n=this.
limit.started();for(let r=0,o=0;;)try{return await e(this.withLimit(n))}catch(s){if(!Ae(s))throw s;let i=n.
timeout&&!(s instanceof L&&s.status===500),c=lt(s)?await n.backOff(s,++r):++o<this.addresses.urls.length+
+(s instanceof TypeError)||i&&await n.backOff(s,o);if(n.check(),!c)throw s}}get(e,n={}){let o=Object.
entries(n).filter(([,s])=>s!==void 0).map(([s,i])=>`${s}=${encodeURIComponent(i)}`).join("&");return this.
read(o?`${e}?${o}`:e)}async run(e,n){return this.read("/v1/query",on(e,n))}async read(e,n){this.wishes.
read&&(e=Ii(e,`read=${this.wishes.read}`));let r=await this.retryRead(i=>i.ask(e,n)),{warnings:o=[],
lacks:s}=r;for(let i of o)console.warn(`juno: ${i}`);return s&&console.warn(`juno: the result lacks \
entries 1 to ${s}, which are not held there`),r}};function on(t,e){let n=e.map(o=>typeof o=="bigint"?
Tu(o):o),r={...typeof t=="string"?{sql:t}:t,args:n};return delete r.limited,r}a(on,"questionBody");var Tu=a(
t=>({type:BigInt.asIntN(64,t)===t?"integer":"amount",value:String(t)}),"bigArgument");var Ci=["secret","accounts","client","until"],Ru=6e4,Do=class{static{a(this,"Books")}gateway;constructor(e,n){
re(n,["token","timeout"]),this.gateway=new Ct(new Pt(e),n.token,new Ve(n.timeout))}async create(e){return(await this.
manage("PUT",`/${Mt(e)}`)).ledger}async list(){return(await this.manage("GET","")).books}async tokens(e){
return(await this.manage("GET",`/${Mt(e)}/tokens`)).tokens}async putToken(e,n,r,o={}){re(o,Ci);for(let c of Ci)
_e(o,c,"to get the default");let s=o.secret??M(crypto.getRandomValues(new Uint8Array(20))),i=`/${Mt(
e)}/tokens/${Mt(n)}`;return await this.manage("PUT",i,JSON.stringify({...o,role:r,secret:s})),s}async revokeToken(e,n){
await this.manage("DELETE",`/${Mt(e)}/tokens/${Mt(n)}`)}async manage(e,n,r){let{addresses:o}=this.gateway,
s=this.gateway.limit.started();for(let i=1,c=!1;;i++){let u=o.current,d=AbortSignal.timeout(Math.ceil(
Math.max(Math.min(s.left,Ru),0)));try{return await(await this.gateway.request(u,`/-/books${n}`,{method:e,
body:r,signal:d})).json()}catch(f){let l=f instanceof L?f:void 0;if(c&&l?.details.reason==="no_such_\
token")return;if(!Ae(f))throw f;if(o.failed(u),c||=ku(f),i<o.urls.length||await s.backOff(f,i))continue;
throw l??new Q(`no gateway has answered: ${String(f)}`,{cause:f})}}}};function ku(t){return t instanceof
L?t.status!==503:t.cause?.code!=="ECONNREFUSED"}a(ku,"mayHaveActed");function Mt(t){if(typeof t!="st\
ring"||["",".",".."].includes(t))throw new TypeError(`${JSON.stringify(t)} is not the name of a book\
 or a token`);return encodeURIComponent(t)}a(Mt,"segment");var Su=ArrayBuffer,ee=Uint8Array,ur=Uint16Array,$u=Int16Array;var dr=Int32Array,Lo=a(function(t,e,n){if(ee.prototype.slice)return ee.prototype.slice.call(t,e,n);(e==
null||e<0)&&(e=0),(n==null||n>t.length)&&(n=t.length);var r=new ee(n-e);return r.set(t.subarray(e,n)),
r},"slc"),an=a(function(t,e,n,r){if(ee.prototype.fill)return ee.prototype.fill.call(t,e,n,r);for((n==
null||n<0)&&(n=0),(r==null||r>t.length)&&(r=t.length);n<r;++n)t[n]=e;return t},"fill"),_u=a(function(t,e,n,r){
if(ee.prototype.copyWithin)return ee.prototype.copyWithin.call(t,e,n,r);for((n==null||n<0)&&(n=0),(r==
null||r>t.length)&&(r=t.length);n<r;)t[e++]=t[n++]},"cpw");var Bu=["invalid zstd data","window size too large (>2046MB)","invalid block type","FSE accuracy too\
 high","match distance too far back","unexpected EOF"],X=a(function(t,e,n){var r=new Error(e||Bu[t]);
if(r.code=t,Error.captureStackTrace&&Error.captureStackTrace(r,X),!n)throw r;return r},"err"),Ui=a(function(t,e,n){
for(var r=0,o=0;r<n;++r)o|=t[e++]<<(r<<3);return o},"rb"),Nu=a(function(t,e){return(t[e]|t[e+1]<<8|t[e+
2]<<16|t[e+3]<<24)>>>0},"b4"),Pu=a(function(t,e){var n=t[0]|t[1]<<8|t[2]<<16;if(n==3126568&&t[3]==253){
var r=t[4],o=r>>5&1,s=r>>2&1,i=r&3,c=r>>6;r&8&&X(0);var u=6-o,d=i==3?4:i,f=Ui(t,u,d);u+=d;var l=c?1<<
c:o,p=Ui(t,u,l)+(c==1&&256),m=p;if(!o){var w=1<<10+(t[5]>>3);m=w+(w>>3)*(t[5]&7)}m>2145386496&&X(1);
var g=new ee((e==1?p||m:e?0:m)+12);return g[0]=1,g[4]=4,g[8]=8,{b:u+l,y:0,l:0,d:f,w:e&&e!=1?e:g.subarray(
12),e:m,o:new dr(g.buffer,0,3),u:p,c:s,m:Math.min(131072,m)}}else if((n>>4|t[3]<<20)==25481893)return Nu(
t,4)+8;X(0)},"rzfh"),pt=a(function(t){for(var e=0;1<<e<=t;++e);return e-1},"msb"),cn=a(function(t,e,n){
var r=(e<<3)+4,o=(t[e]&15)+5;o>n&&X(3);for(var s=1<<o,i=s,c=-1,u=-1,d=-1,f=s,l=new Su(512+(s<<2)),p=new $u(
l,0,256),m=new ur(l,0,256),w=new ur(l,512,s),g=512+(s<<1),x=new ee(l,g,s),T=new ee(l,g+s);c<255&&i>0;){
var y=pt(i+1),O=r>>3,E=(1<<y+1)-1,v=(t[O]|t[O+1]<<8|t[O+2]<<16)>>(r&7)&E,b=(1<<y)-1,I=E-i-1,$=v&b;if($<
I?(r+=y,v=$):(r+=y+1,v>b&&(v-=I)),p[++c]=--v,v==-1?(i+=v,x[--f]=c):i-=v,!v)do{var q=r>>3;u=(t[q]|t[q+
1]<<8)>>(r&7)&3,r+=2,c+=u}while(u==3)}(c>255||i)&&X(0);for(var U=0,P=(s>>1)+(s>>3)+3,G=s-1,F=0;F<=c;++F){
var C=p[F];if(C<1){m[F]=-C;continue}for(d=0;d<C;++d){x[U]=F;do U=U+P&G;while(U>=f)}}for(U&&X(0),d=0;d<
s;++d){var R=m[x[d]]++,A=T[d]=o-pt(R);w[d]=(R<<A)-s}return[r+7>>3,{b:o,s:x,n:T,t:w}]},"rfse"),Iu=a(function(t,e){
var n=0,r=-1,o=new ee(292),s=t[e],i=o.subarray(0,256),c=o.subarray(256,268),u=new ur(o.buffer,268);if(s<
128){var d=cn(t,e+1,6),f=d[0],l=d[1];e+=s;var p=f<<3,m=t[e];m||X(0);for(var w=0,g=0,x=l.b,T=x,y=(++e<<
3)-8+pt(m);y-=x,!(y<p);){var O=y>>3;if(w+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<x)-1,i[++r]=l.s[w],y-=T,y<p)break;
O=y>>3,g+=(t[O]|t[O+1]<<8)>>(y&7)&(1<<T)-1,i[++r]=l.s[g],x=l.n[w],w=l.t[w],T=l.n[g],g=l.t[g]}++r>255&&
X(0)}else{for(r=s-127;n<r;n+=2){var E=t[++e];i[n]=E>>4,i[n+1]=E&15}++e}var v=0;for(n=0;n<r;++n){var b=i[n];
b>11&&X(0),v+=b&&1<<b-1}var I=pt(v)+1,$=1<<I,q=$-v;for(q&q-1&&X(0),i[r++]=pt(q)+1,n=0;n<r;++n){var b=i[n];
++c[i[n]=b&&I+1-b]}var U=new ee($<<1),P=U.subarray(0,$),G=U.subarray($);for(u[I]=0,n=I;n>0;--n){var F=u[n];
an(G,n,F,u[n-1]=F+c[n]*(1<<I-n))}for(u[0]!=$&&X(0),n=0;n<r;++n){var C=i[n];if(C){var R=u[C];an(P,n,R,
u[C]=R+(1<<I-C))}}return[e,{n:G,b:I,s:P}]},"rhu"),Cu=cn(new ee([81,16,99,140,49,198,24,99,12,33,196,
24,99,102,102,134,70,146,4]),0,6)[1],Uu=cn(new ee([33,20,196,24,99,140,33,132,16,66,8,33,132,16,66,8,
33,68,68,68,68,68,68,68,68,36,9]),0,6)[1],Mu=cn(new ee([32,132,16,66,102,70,68,68,68,68,36,73,2]),0,
5)[1],Hi=a(function(t,e){for(var n=t.length,r=new dr(n),o=0;o<n;++o)r[o]=e,e+=1<<t[o];return r},"b2b\
l"),qo=new ee(new dr([0,0,0,0,16843009,50528770,134678020,202050057,269422093]).buffer,0,36),Hu=Hi(qo,
0),Fo=new ee(new dr([0,0,0,0,0,0,0,0,16843009,50528770,117769220,185207048,252579084,16]).buffer,0,53),
ju=Hi(Fo,3),sn=a(function(t,e,n){var r=t.length,o=e.length,s=t[r-1],i=(1<<n.b)-1,c=-n.b;s||X(0);for(var u=0,
d=n.b,f=(r<<3)-8+pt(s)-d,l=-1;f>c&&l<o;){var p=f>>3,m=(t[p]|t[p+1]<<8|t[p+2]<<16)>>(f&7);u=(u<<d|m)&
i,e[++l]=n.s[u],f-=d=n.n[u]}(f!=c||l+1!=o)&&X(0)},"dhu"),Du=a(function(t,e,n){var r=6,o=e.length,s=o+
3>>2,i=s<<1,c=s+i;sn(t.subarray(r,r+=t[0]|t[1]<<8),e.subarray(0,s),n),sn(t.subarray(r,r+=t[2]|t[3]<<
8),e.subarray(s,i),n),sn(t.subarray(r,r+=t[4]|t[5]<<8),e.subarray(i,c),n),sn(t.subarray(r),e.subarray(
c),n)},"dhu4"),Lu=a(function(t,e,n){var r,o=e.b,s=t[o],i=s>>1&3;e.l=s&1;var c=s>>3|t[o+1]<<5|t[o+2]<<
13,u=(o+=3)+c;if(i==1)return o>=t.length?void 0:(e.b=o+1,n?(an(n,t[o],e.y,e.y+=c),n):an(new ee(c),t[o]));
if(!(u>t.length)){if(i==0)return e.b=u,n?(n.set(t.subarray(o,u),e.y),e.y+=c,n):Lo(t,o,u);if(i==2){var d=t[o],
f=d&3,l=d>>2&3,p=d>>4,m=0,w=0;f<2?l&1?p|=t[++o]<<4|(l&2&&t[++o]<<12):p=d>>3:(w=l,l<2?(p|=(t[++o]&63)<<
4,m=t[o]>>6|t[++o]<<2):l==2?(p|=t[++o]<<4|(t[++o]&3)<<12,m=t[o]>>2|t[++o]<<6):(p|=t[++o]<<4|(t[++o]&
63)<<12,m=t[o]>>6|t[++o]<<2|t[++o]<<10)),++o;var g=n?n.subarray(e.y,e.y+e.m):new ee(e.m),x=g.length-
p;if(f==0)g.set(t.subarray(o,o+=p),x);else if(f==1)an(g,t[o++],x);else{var T=e.h;if(f==2){var y=Iu(t,
o);m+=o-(o=y[0]),e.h=T=y[1]}else T||X(0);(w?Du:sn)(t.subarray(o,o+=m),g.subarray(x),T)}var O=t[o++];
if(O){O==255?O=(t[o++]|t[o++]<<8)+32512:O>127&&(O=O-128<<8|t[o++]);var E=t[o++];E&3&&X(0);for(var v=[
Uu,Mu,Cu],b=2;b>-1;--b){var I=E>>(b<<1)+2&3;if(I==1){var $=new ee([0,0,t[o++]]);v[b]={s:$.subarray(2,
3),n:$.subarray(0,1),t:new ur($.buffer,0,1),b:0}}else I==2?(r=cn(t,o,9-(b&1)),o=r[0],v[b]=r[1]):I==3&&
(e.t||X(0),v[b]=e.t[b])}var q=e.t=v,U=q[0],P=q[1],G=q[2],F=t[u-1];F||X(0);var C=(u<<3)-8+pt(F)-G.b,R=C>>
3,A=0,B=(t[R]|t[R+1]<<8)>>(C&7)&(1<<G.b)-1;R=(C-=P.b)>>3;var H=(t[R]|t[R+1]<<8)>>(C&7)&(1<<P.b)-1;R=
(C-=U.b)>>3;var D=(t[R]|t[R+1]<<8)>>(C&7)&(1<<U.b)-1;for(++O;--O;){var se=G.s[B],fe=G.n[B],le=U.s[D],
ge=U.n[D],ye=P.s[H],qe=P.n[H];R=(C-=ye)>>3;var at=1<<ye,we=at+((t[R]|t[R+1]<<8|t[R+2]<<16|t[R+3]<<24)>>>
(C&7)&at-1);R=(C-=Fo[le])>>3;var Je=ju[le]+((t[R]|t[R+1]<<8|t[R+2]<<16)>>(C&7)&(1<<Fo[le])-1);R=(C-=
qo[se])>>3;var ct=Hu[se]+((t[R]|t[R+1]<<8|t[R+2]<<16)>>(C&7)&(1<<qo[se])-1);if(R=(C-=fe)>>3,B=G.t[B]+
((t[R]|t[R+1]<<8)>>(C&7)&(1<<fe)-1),R=(C-=ge)>>3,D=U.t[D]+((t[R]|t[R+1]<<8)>>(C&7)&(1<<ge)-1),R=(C-=
qe)>>3,H=P.t[H]+((t[R]|t[R+1]<<8)>>(C&7)&(1<<qe)-1),we>3)e.o[2]=e.o[1],e.o[1]=e.o[0],e.o[0]=we-=3;else{
var At=we-(ct!=0);At?(we=At==3?e.o[0]-1:e.o[At],At>1&&(e.o[2]=e.o[1]),e.o[1]=e.o[0],e.o[0]=we):we=e.
o[0]}for(var b=0;b<ct;++b)g[A+b]=g[x+b];A+=ct,x+=ct;var Tt=A-we;if(Tt<0){var Rt=-Tt,Pc=e.e+Tt;Rt>Je&&
(Rt=Je);for(var b=0;b<Rt;++b)g[A+b]=e.w[Pc+b];A+=Rt,Je-=Rt,Tt=0}for(var b=0;b<Je;++b)g[A+b]=g[Tt+b];
A+=Je}if(A!=x)for(;x<g.length;)g[A++]=g[x++];else A=g.length;n?e.y+=A:g=Lo(g,0,A)}else if(n){if(e.y+=
p,x)for(var b=0;b<p;++b)g[b]=g[x+b]}else x&&(g=Lo(g,x));return e.b=u,g}X(2)}},"rzb"),Mi=a(function(t,e){
if(t.length==1)return t[0];for(var n=new ee(e),r=0,o=0;r<t.length;++r){var s=t[r];n.set(s,o),o+=s.length}
return n},"cct");var ji=(function(){function t(e){this.ondata=e,this.c=[],this.l=0,this.z=0}return a(t,"Decompress"),
t.prototype.push=function(e,n){if(typeof this.s=="number"){var r=Math.min(e.length,this.s);e=e.subarray(
r),this.s-=r}var o=e.length,s=o+this.l;if(!this.s){if(n){if(!s){this.ondata(new ee(0),!0);return}s<5&&
X(5)}else if(s<18){this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Mi(this.c,s),this.c=[],
this.l=0),typeof(this.s=Pu(e))=="number")return this.push(e,n)}if(typeof this.s!="number"){if(s<(this.
z||3)){n&&X(5),this.c.push(e),this.l=s;return}if(this.l&&(this.c.push(e),e=Mi(this.c,s),this.c=[],this.
l=0),!this.z&&s<(this.z=e[this.s.b]&2?4:3+(e[this.s.b]>>3|e[this.s.b+1]<<5|e[this.s.b+2]<<13))){n&&X(
5),this.c.push(e),this.l=s;return}else this.z=0;for(;;){var i=Lu(e,this.s);if(i)this.ondata(i,!1),_u(
this.s.w,0,i.length),this.s.w.set(i,this.s.w.length-i.length);else{n&&X(5);var c=e.subarray(this.s.b);
this.s.b=0,this.c.push(c),this.l+=c.length;return}if(this.s.l){var u=e.subarray(this.s.b);this.s=this.
s.c*4,this.push(u,n);return}}}else n&&X(5)},t})();var kr={};Ic(kr,{CONFIG:()=>Ne,TYPES:()=>ve,chainHash:()=>ne,readAnswer:()=>ds,readBatchHead:()=>ot,
readCertificate:()=>Ye,readChange:()=>xn,readCommand:()=>de,readEntry:()=>De,readGenesis:()=>Pe,readHeader:()=>xt,
readKeyChange:()=>bn,readMembership:()=>Ar,readModeChange:()=>us,readProof:()=>Tr,readResult:()=>Rr});var Ht=5n<<48n,un=a(t=>t>Ht&&t-Ht<253402300800000n,"isDealTag");function dn(t,e,n,r){return k(K(258,
2),_(t),z(e),z(n),r)}a(dn,"cosignedBody");function hr(t,e,n=()=>{}){if(!Array.isArray(t))throw new TypeError(`"${e}" expected array, got type=${typeof t}`);
for(let r=0;r<t.length;r++)n(t[r],`${e}[${r}]`);return t}a(hr,"aarray");var he=a((t,e,n)=>Ie(t,e,n),
"abytes"),jt=Fe;function tt(t,e="object"){if(t===null||typeof t!="object"||Array.isArray(t)||ArrayBuffer.isView(t)||
Object.prototype.toString.call(t)!=="[object Object]")throw new TypeError(e==="object"?"expected val\
id options object":`"${e}" expected object, got type=${typeof t}`);return t}a(tt,"aobject");var Di=a(
(t,e)=>Object.prototype.hasOwnProperty.call(t,e),"hasOwn");function Z(t,e){let n=t;if(Di(n,e))return t[e];
if(e in n){for(let r=Object.getPrototypeOf(n);r!==null;r=Object.getPrototypeOf(r))if(Di(r,e)){if(r===
Object.prototype)return;throw new TypeError(`param "${String(e)}" is invalid: expected own property`)}}}
a(Z,"_getOwnOption");function mt(t,e){if(typeof t!="function")throw new TypeError(`"${e}" is invalid\
: expected function, got ${typeof t}`);return t}a(mt,"afunction");var qi=M,Go=a((...t)=>k(...t),"con\
catBytes"),Fi=a(t=>Qe(t),"hexToBytes"),fn=Un,Wo=a(t=>Ks(t),"randomBytes"),fr=BigInt(0),Li=BigInt(1),
qu=a(t=>t?`"${t}" `:"","atitle");function Te(t,e=""){if(typeof t!="boolean")throw new TypeError(qu(e)+
"expected boolean, got type="+typeof t);return t}a(Te,"abool");function Fu(t){if(typeof t=="bigint"){
if(!nt(t))throw new RangeError("positive bigint expected, got "+t)}else jt(t);return t}a(Fu,"abignum\
ber");function hn(t,e=""){if(typeof t!="number"){let n=e&&`"${e}" `;throw new TypeError(n+"expected \
number, got type="+typeof t)}if(!Number.isSafeInteger(t)){let n=e&&`"${e}" `;throw new RangeError(n+
"expected safe integer, got "+t)}}a(hn,"asafenumber");function Gi(t){if(typeof t!="string")throw new TypeError("hex string expected, got "+typeof t);return t===
""?fr:BigInt("0x"+t)}a(Gi,"hexToNumber");function lr(t){return Gi(M(t))}a(lr,"bytesToNumberBE");function Dt(t){
return Gi(M(rt(Ie(t)).reverse()))}a(Dt,"bytesToNumberLE");function Ko(t,e){if(Fe(e),e===0)throw new Error(
"zero output length is invalid");t=Fu(t);let n=e*2,r=t.toString(16);if(r.length>n)throw new RangeError(
"number is too large");return Qe(r.padStart(n,"0"))}a(Ko,"numberToBytesBE");function Wi(t,e){return Ko(
t,e).reverse()}a(Wi,"numberToBytesLE");function rt(t){return Uint8Array.from(he(t))}a(rt,"copyBytes");function nt(t){return typeof t=="bigint"&&fr<=t}a(nt,"isPosBig");function zo(t,e,n){return nt(t)&&nt(
e)&&nt(n)&&e<=t&&t<n}a(zo,"inRange");function Vo(t,e,n,r){if(!zo(e,n,r))throw new RangeError("expect\
ed valid "+t+": "+n+" <= n < "+r+", got "+e)}a(Vo,"aInRange");function Yo(t){if(t<fr)throw new Error(
"expected non-negative bigint, got "+t);return t===fr?0:t.toString(2).length}a(Yo,"bitLen");var Ki=a(t=>(jt(t,"n"),(Li<<BigInt(t))-Li),"bitMask");function je(t,e={},n={},r="object"){tt(t,r),tt(e,"fields"),tt(n,"optFields");function o(i,c,u){let d=r===
"object"?`param "${String(i)}"`:`"${r}.${String(i)}"`,f;if(!u&&c==="function")f=t[i];else try{f=Z(t,
i)}catch{throw new TypeError(`${d} is invalid: expected own property`)}if(u&&f===void 0)return;let l=typeof f;
if(l!==c||f===null)throw new TypeError(`${d} is invalid: expected ${c}, got ${l}`)}a(o,"checkField");
let s=a((i,c)=>Object.entries(i).forEach(([u,d])=>o(u,d,c)),"iter");s(e,!1),s(n,!0)}a(je,"validateOb\
ject");var ue=BigInt(0),J=BigInt(1),gt=BigInt(2),Yi=BigInt(3),Zo=BigInt(4),Zi=BigInt(5),Gu=BigInt(7),Xi=BigInt(
8),Wu=BigInt(9),Ku=BigInt(15),Ji=BigInt(16),zu=BigInt("0x10000000000000000");function oe(t,e){if(e<=
ue)throw new Error("mod: expected positive modulus, got "+e);let n=t%e;return n>=ue?n:e+n}a(oe,"mod");
function Vu(t,e,n){if(n<=J)throw new Error("pow: expected modulus > 1, got "+n);if(typeof e!="bigint")
throw new TypeError("invalid exponent: expected bigint, got "+typeof e);if(e<ue)throw new Error("inv\
alid exponent, negatives unsupported");if(e===ue)return J;if(e===J)return t;let r=t%n;if(r<ue&&(r+=n),
e<zu){let c=J;for(;e>ue;)e&J&&(c=c*r%n),r=r*r%n,e>>=J;return c}let o=[];for(;e>ue;)o.push(Number(e&Ku)),
e>>=Zo;let s=new Array(16);s[0]=J,s[1]=r;for(let c=2;c<16;c++)s[c]=s[c-1]*r%n;let i=s[o[o.length-1]];
for(let c=o.length-2;c>=0;c--){i=i*i%n,i=i*i%n,i=i*i%n,i=i*i%n;let u=o[c];u!==0&&(i=i*s[u]%n)}return i}
a(Vu,"pow");function Be(t,e,n){if(n<=J)throw new Error("pow2: expected modulus > 1, got "+n);if(e<ue)
throw new Error("pow2: expected non-negative exponent, got "+e);let r=t;for(;e-- >ue;)r*=r,r%=n;return r}
a(Be,"pow2");function zi(t,e){if(t===ue)throw new Error("invert: expected non-zero number");if(e<=J)
throw new Error("invert: expected modulus > 1, got "+e);let n=oe(t,e),r=e,o=ue,s=J;for(;n!==ue;){let c=r/
n,u=r-n*c,d=o-s*c;r=n,n=u,o=s,s=d}if(r!==J)throw new Error("invert: does not exist");return oe(o,e)}
a(zi,"invert");function Xo(t,e,n){let r=t;if(!r.eql(r.sqr(e),n))throw new Error("Cannot find square root")}a(Xo,"as\
sertIsSquare");function Jo(t,e){if((t&J)===ue)throw new Error(e+": expected odd modulus, got "+t)}a(
Jo,"aoddModulus");function Qi(t,e){let n=t,r=(n.ORDER+J)/Zo,o=n.pow(e,r);return Xo(n,o,e),o}a(Qi,"sq\
rt3mod4");function Yu(t,e){let n=t,r=(n.ORDER-Zi)/Xi,o=n.mul(e,gt),s=n.pow(o,r),i=n.mul(e,s),c=n.mul(
n.mul(i,gt),s),u=n.mul(i,n.sub(c,n.ONE));return Xo(n,u,e),u}a(Yu,"sqrt5mod8");function Zu(t){let e=gr(
t),n=ea(t),r=n(e,e.neg(e.ONE)),o=n(e,r),s=n(e,e.neg(r)),i=(t+Gu)/Ji;return((c,u)=>{let d=c,f=d.pow(u,
i),l=d.mul(f,r),p=d.mul(f,o),m=d.mul(f,s),w=d.eql(d.sqr(l),u),g=d.eql(d.sqr(p),u);f=d.cmov(f,l,w),l=
d.cmov(m,p,g);let x=d.eql(d.sqr(l),u),T=d.cmov(f,l,x);return Xo(d,T,u),T})}a(Zu,"sqrt9mod16");function ea(t){
if(t<Yi)throw new Error("sqrt is not defined for small field");Jo(t,"tonelliShanks");let e=t-J,n=0;for(;e%
gt===ue;)e/=gt,n++;let r=gt,o=gr(t);for(;ln(o,r)===1;)if(r++>1e3)throw new Error("Cannot find square\
 root: probably non-prime P");if(n===1)return Qi;let s=o.pow(r,e),i=(e+J)/gt;return a(function(u,d){
let f=u;if(f.is0(d))return d;if(ln(f,d)!==1)throw new Error("Cannot find square root");let l=n,p=f.mul(
f.ONE,s),m=f.pow(d,e),w=f.pow(d,i);for(;!f.eql(m,f.ONE);){if(f.is0(m))throw new Error("Cannot find s\
quare root: probably non-prime P");let g=1,x=f.sqr(m);for(;!f.eql(x,f.ONE);)if(g++,x=f.sqr(x),g===l)
throw new Error("Cannot find square root");let T=J<<BigInt(l-g-1),y=f.pow(p,T);l=g,p=f.sqr(y),m=f.mul(
m,p),w=f.mul(w,y)}return w},"tonelliSlow")}a(ea,"tonelliShanks");function Xu(t){return Jo(t,"Fp.sqrt"),
t%Zo===Yi?Qi:t%Xi===Zi?Yu:t%Ji===Wu?Zu(t):ea(t)}a(Xu,"FpSqrt");var ta=a((t,e)=>(oe(t,e)&J)===J,"isNe\
gativeLE"),Ju=["create","isValid","is0","neg","inv","sqrt","sqr","eql","add","sub","mul","pow","div",
"addN","subN","mulN","sqrN"];function Lt(t){if(tt(t,"field"),typeof t.ORDER!="bigint")throw new TypeError(
'param "ORDER" is invalid: expected bigint, got '+typeof t.ORDER);hn(t.BYTES,"BYTES"),hn(t.BITS,"BIT\
S");for(let e of Ju)mt(t[e],"field."+e);if(t.BYTES<1||t.BITS<1)throw new Error("invalid field: expec\
ted BYTES/BITS > 0");if(t.ORDER<=J)throw new Error("invalid field: expected ORDER > 1, got "+t.ORDER);
return t}a(Lt,"validateField");function mr(t,e,n=!1){Lt(t),hr(e,"nums"),Te(n,"passZero");let r=t,o=new Array(e.length).fill(n?r.ZERO:
void 0),s=e.reduce((c,u,d)=>r.is0(u)?c:(o[d]=c,r.mul(c,u)),r.ONE),i=r.inv(s);return e.reduceRight((c,u,d)=>r.
is0(u)?c:(o[d]=r.mul(c,o[d]),r.mul(c,u)),i),o}a(mr,"FpInvertBatch");function ln(t,e){Lt(t);let n=t;Jo(n.ORDER,"FpLegendre");let r=(n.ORDER-J)/gt,o=n.pow(e,r),s=n.eql(o,
n.ONE),i=n.eql(o,n.ZERO),c=n.eql(o,n.neg(n.ONE));if(!s&&!i&&!c)throw new Error("invalid Legendre sym\
bol result");return s?1:i?0:-1}a(ln,"FpLegendre");function Qu(t,e){if(e!==void 0&&jt(e),t<=ue)throw new Error("invalid n length: expected positive n, \
got "+t);if(e!==void 0&&e<1)throw new Error("invalid n length: expected positive bit length, got "+e);
let n=Yo(t);if(e!==void 0&&e<n)throw new Error(`invalid n length: expected nBitLength (${e}) >= bitL\
en(n) (${n})`);let r=e!==void 0?e:n,o=Math.ceil(r/8);return{nBitLength:r,nByteLength:o}}a(Qu,"nLengt\
h");var Vi=new WeakMap,pr=class{static{a(this,"_Field")}ORDER;BITS;BYTES;isLE;ZERO=ue;ONE=J;_lengths;_mod;constructor(e,n={}){
if(e<=J)throw new Error("invalid field: expected ORDER > 1, got "+e);let r;this.isLE=!1,je(n,{},{BITS:"\
number",sqrt:"function",isLE:"boolean",allowedLengths:"object",modFromBytes:"boolean"});let o=Z(n,"B\
ITS"),s=Z(n,"sqrt"),i=Z(n,"isLE"),c=Z(n,"allowedLengths"),u=Z(n,"modFromBytes");typeof o=="number"&&
(r=o),typeof s=="function"&&Object.defineProperty(this,"sqrt",{value:s,enumerable:!0}),typeof i=="bo\
olean"&&(this.isLE=i),c&&(this._lengths=Object.freeze(c.slice())),typeof u=="boolean"&&(this._mod=u);
let{nBitLength:d,nByteLength:f}=Qu(e,r);if(f>2048)throw new Error("invalid field: expected ORDER of \
<= 2048 bytes");this.ORDER=e,this.BITS=d,this.BYTES=f,Object.freeze(this)}create(e){return oe(e,this.
ORDER)}isValid(e){if(typeof e!="bigint")throw new TypeError("invalid field element: expected bigint,\
 got "+typeof e);return ue<=e&&e<this.ORDER}is0(e){return e===ue}isValidNot0(e){return!this.is0(e)&&
this.isValid(e)}isOdd(e){return(e&J)===J}neg(e){return oe(-e,this.ORDER)}eql(e,n){return e===n}sqr(e){
return oe(e*e,this.ORDER)}add(e,n){return oe(e+n,this.ORDER)}sub(e,n){return oe(e-n,this.ORDER)}mul(e,n){
return oe(e*n,this.ORDER)}pow(e,n){return Vu(e,n,this.ORDER)}div(e,n){return oe(e*zi(n,this.ORDER),this.
ORDER)}sqrN(e){return e*e}addN(e,n){return e+n}subN(e,n){return e-n}mulN(e,n){return e*n}inv(e){return zi(
e,this.ORDER)}sqrt(e){let n=Vi.get(this);return n||Vi.set(this,n=Xu(this.ORDER)),n(this,e)}toBytes(e){
return this.isLE?Wi(e,this.BYTES):Ko(e,this.BYTES)}fromBytes(e,n=!1){he(e),Te(n,"skipValidation");let{
_lengths:r,BYTES:o,isLE:s,ORDER:i,_mod:c}=this;if(r){if(e.length<1||!r.includes(e.length)||e.length>
o)throw new Error("Field.fromBytes: expected "+r+" bytes, got "+e.length);let d=new Uint8Array(o);d.
set(e,s?0:d.length-e.length),e=d}if(e.length!==o)throw new Error("Field.fromBytes: expected "+o+" by\
tes, got "+e.length);let u=s?Dt(e):lr(e);if(c&&(u=oe(u,i)),!n&&!this.isValid(u))throw new Error("inv\
alid field element: outside of range 0..ORDER");return u}invertBatch(e){return mr(this,e,!0)}cmov(e,n,r){
return Te(r,"condition"),r?n:e}};function gr(t,e={}){return Object.freeze(pr.prototype),new pr(t,e)}
a(gr,"Field");var ts=BigInt(0),pn=BigInt(1),ed=BigInt(4),Qo=16,na=128,td=5,ra=2**31;function mn(t){let e=t;if(typeof e!=
"function")throw new TypeError('"Point" expected constructor, got type='+typeof t);mt(e.fromAffine,"\
Point.fromAffine"),mt(e.fromBytes,"Point.fromBytes"),mt(e.fromHex,"Point.fromHex"),tt(e.BASE,"Point.\
BASE"),tt(e.ZERO,"Point.ZERO"),Lt(e.Fp),Lt(e.Fn)}a(mn,"validatePointCons");function sa(t,e){mn(t),ia(
e,t);let n=mr(t.Fp,e.map(r=>r.Z));return e.map((r,o)=>t.fromAffine(r.toAffine(n[o])))}a(sa,"normaliz\
eZ");function nd(t,e,n=1){if(jt(t,"windowSize"),t<n||t>e)throw new RangeError("invalid window size, \
expected ["+n+".."+e+"], got W="+t)}a(nd,"validateW");function rd(t,e){let n=t*(4*e+128);if(n>ra)throw new RangeError(
"invalid window size: table would need ~"+Math.ceil(n/2**20)+" MiB, max "+ra/2**20+" MiB")}a(rd,"val\
idateTableBytes");function od(t,e){if(t!==void 0){mt(t,"randomBytes");try{let n=t(e);if(!fn(n)||n.length!==
e)return}catch{return}return t}}a(od,"probeRandomBytes");function ia(t,e){hr(t,"points"),t.forEach((n,r)=>{
if(!(n instanceof e))throw new Error("invalid point at index "+r)})}a(ia,"validateMSMPoints");function sd(t,e,n){
if(!Array.isArray(t))throw new Error("array of scalars expected");t.forEach((r,o)=>{if(!(n===void 0?
e.isValid(r):nt(r)&&r<n))throw new Error("invalid scalar at index "+o)})}a(sd,"validateMSMScalars");
var aa=new WeakMap;function es(t){return aa.get(t)||1}a(es,"getWindowSize");function id(t,e){let n=t.
double(),r=[t];for(let o=1;o<e;o++)r.push(r[o-1].add(n));return r}a(id,"oddMultiples");function ad(t,e){
let n=2**e,r=n/2,o=BigInt(n-1),s=[];for(;t>ts;){let i=0;t&pn&&(i=Number(t&o),i>=r&&(i-=n),t-=BigInt(
i)),s.push(i),t>>=pn}return s}a(ad,"wnafDigits");function cd(t,e,n){let r=2**e,o=r/2,s=BigInt(r-1),i=BigInt(
e),c=[];for(let u=0;u<n;u++){let d=Number(t&s);t>>=i,d>o&&(d-=r,t+=pn),c.push(d)}if(t!==ts)throw new Error(
"invalid wnaf");return c}a(cd,"signedWindowDigits");function ud(t,e,n){let r=0;for(let s of n)r=Math.
max(r,s.length);let o=t;for(let s=r-1;s>=0;s--){s!==r-1&&(o=o.double());for(let i=0;i<n.length;i++){
let c=n[i][s];if(c){let u=e[i][Math.abs(c)-1>>1];o=o.add(c<0?u.negate():u)}}}return o}a(ud,"wnafWalk");
var yr=class{static{a(this,"ScalarMultiplier")}Point;BASE;ZERO;randomBytes;wnafPrecomputes=new WeakMap;baseCanBeBlinded;bits;constructor(e,n){
mn(e),this.randomBytes=od(n,Qo),this.Point=e,this.BASE=e.BASE,this.ZERO=e.ZERO,this.bits=e.Fn.BITS}buildWnafTable(e,n,r){
let o=Math.ceil(r/n)+1,s=2**(n-1),i=[],c=e;for(let u=0;u<o;u++){let d=c;for(let f=0;f<s;f++)i.push(d),
d=d.add(c);c=i[i.length-1].double()}return{W:n,bits:r,windows:o,comp:i}}wnafCachedCT(e,n){let{W:r,windows:o,
comp:s}=e,i=2**(r-1),c=cd(n,r,o),u=this.ZERO,d=this.BASE;for(let f=0;f<o;f++){let l=c[f],p=f*i,m=Math.
abs(l)-1,w=s[p];for(let x=1;x<i;x++)w=x===m?s[p+x]:w;let g=w.negate();l===0?d=d.add(s[p]):u=u.add(l<
0?g:w)}return{p:u,f:d}}getWnafPrecomputes(e,n,r,o){let s=this.wnafPrecomputes.get(n),i=s?.find(c=>c.
W===e&&c.bits===r);return i||(i=this.buildWnafTable(n,e,r),typeof o=="function"&&(i={...i,comp:o(i.comp)}),
s||(s=[],this.wnafPrecomputes.set(n,s)),s.push(i)),i}assertPoint(e){if(!(e instanceof this.Point))throw new TypeError(
'"point" expected Point instance, got type='+typeof e)}validateMulInput(e,n){if(this.assertPoint(e),
!zo(n,pn,this.Point.Fn.ORDER))throw new Error("invalid scalar")}runCT(e,n,r,o){let s=es(e);return s===
1?this.fixedWindowCT(e,n,r):this.wnafCachedCT(this.getWnafPrecomputes(s,e,r,o),n)}mulCT(e,n,r){return this.
validateMulInput(e,n),this.runCT(e,n,this.bits,r)}mulCTBlinded(e,n,r){if(this.validateMulInput(e,n),
this.randomBytes===void 0)throw new Error("randomBytes is required for scalar blinding");let o=this.
Point.Fn.BITS+na,s=this.randomBytes(Qo);if(!fn(s)||s.length!==Qo)throw new Error("randomBytes return\
ed invalid byte array");s[0]=s[0]&63|128;let i=n+lr(s)*this.Point.Fn.ORDER;return this.runCT(e,i,o,r)}fixedWindowCT(e,n,r){
let o=td,s=1<<o,i=Ki(o),c=new Array(s);c[0]=this.ZERO;for(let f=1;f<s;f++)c[f]=c[f-1].add(e);let u=Math.
ceil(r/o),d=this.ZERO;for(let f=u-1;f>=0;f--){if(f!==u-1)for(let m=0;m<o;m++)d=d.double();let l=Number(
n>>BigInt(f*o)&i),p=c[0];for(let m=1;m<s;m++)p=m===l?c[m]:p;d=d.add(p)}return{p:d,f:d}}shouldBlind(e,n){
return this.randomBytes===void 0?!1:n===pn?!0:e!==this.BASE?!1:(this.baseCanBeBlinded===void 0&&(this.
baseCanBeBlinded=this.mulUnsafe(this.BASE,this.Point.Fn.ORDER).is0()),this.baseCanBeBlinded)}mulSecret(e,n,r,o){
return this.shouldBlind(e,r)?this.mulCTBlinded(e,n,o):this.mulCT(e,n,o)}mulUnsafe(e,n,r){if(this.assertPoint(
e),!nt(n))throw new Error("invalid scalar");let o=es(e);if(o===1||n>=this.Point.Fn.ORDER)return dd(this.
Point,[e],[n],!0);let s=this.getWnafPrecomputes(o,e,this.bits,r);return this.wnafCachedCT(s,n).p}setWindowSize(e,n){
this.assertPoint(e),nd(n,this.bits);let r=Math.ceil((this.bits+na)/n)+1;rd(r*2**(n-1),this.Point.Fp.
BYTES),aa.set(e,n),this.wnafPrecomputes.delete(e)}hasWindowSize(e){return es(e)!==1}};function dd(t,e,n,r=!1){
if(mn(t),ia(e,t),Te(r,"allowOversized"),sd(n,t.Fn,r?t.Fn.ORDER**ed:void 0),e.length!==n.length)throw new Error(
"arrays of points and scalars must have equal length");let o=e.map(i=>id(i,4)),s=n.map(i=>ad(i,4));return ud(
t.ZERO,o,s)}a(dd,"mulAddUnsafe");function oa(t,e,n){if(e){if(e.ORDER!==t)throw new Error("Field.ORDER must match order: Fp == p, Fn =\
= n");return Lt(e),e}else return gr(t,{isLE:n})}a(oa,"createField");function ca(t,e,n={},r){if(t!=="\
weierstrass"&&t!=="edwards")throw new Error('expected curve type "weierstrass" or "edwards"');if(r===
void 0&&(r=t==="edwards"),!e||typeof e!="object")throw new Error(`expected valid ${t} CURVE object`);
je(n);let o=t==="weierstrass"?"b":"d",s={};for(let u of["p","n","h","Gx","Gy","a",o]){let d=Z(e,u);d!==
void 0&&(s[u]=d)}for(let u of["p","n","h"]){let d=s[u];if(!(nt(d)&&d!==ts))throw new Error(`CURVE.${u}\
 must be positive bigint`)}let i=oa(s.p,Z(n,"Fp"),r),c=oa(s.n,Z(n,"Fn"),r);for(let u of["Gx","Gy","a",
o])if(!i.isValid(s[u]))throw new Error(`CURVE.${u} must be valid field element of CURVE.Fp`);return e=
Object.freeze({...e,...s}),{CURVE:e,Fp:i,Fn:c}}a(ca,"createCurveFields");function ua(t,e){return a(function(r){
let o=t(r);return{secretKey:o,publicKey:e(o)}},"keygen")}a(ua,"createKeygen");var wr=BigInt(0),gn=BigInt(1),xr=BigInt(2),fd=BigInt(4),da=BigInt(8);function hd(t,e,n,r){let o=t.sqr(
n),s=t.sqr(r),i=t.add(t.mul(e.a,o),s),c=t.add(t.ONE,t.mul(e.d,t.mul(o,s)));return t.eql(i,c)}a(hd,"i\
sEdValidXY");function fa(t,e={}){je(e,{},{FpFnLE:"boolean"},"extraOpts");let n=e,r=ca("edwards",t,n,
Z(n,"FpFnLE")),{Fp:o,Fn:s}=r,i=r.CURVE,{h:c}=i;if(ln(o,i.a)!==1)throw new Error("edwards: CURVE.a mu\
st be a square in Fp for complete addition formulas");if(ln(o,i.d)!==-1)throw new Error("edwards: CU\
RVE.d must be a non-square in Fp for complete addition formulas");je(n,{},{uvRatio:"function",randomBytes:"\
function"});let u=Z(n,"randomBytes")??Wo,d=Z(n,"uvRatio"),f=xr<<BigInt(o.BYTES*8)-gn;if(!o.isLE)throw new RangeError(
"edwards: Fp must be little-endian");if(o.ORDER>=f>>gn)throw new RangeError("edwards: Fp needs a spa\
re top bit for the sign of x, use wider Fp");function l(O){if(!o.isOdd)throw new Error("Field does n\
ot have .isOdd()");return o.isOdd(O)}a(l,"isOdd");let p=d===void 0?(O,E)=>{try{return{isValid:!0,value:o.
sqrt(o.div(O,E))}}catch{return{isValid:!1,value:wr}}}:d;if(!hd(o,i,i.Gx,i.Gy))throw new Error("bad c\
urve params: generator point");let m=o.eql(i.a,o.neg(o.ONE))?O=>o.neg(O):o.eql(i.a,o.ONE)?O=>O:O=>o.
mul(i.a,O);function w(O,E,v=!1){let b=v?gn:wr;return Vo("coordinate "+O,E,b,o.ORDER),E}a(w,"acoord");
function g(O){if(!(O instanceof x))throw new Error("EdwardsPoint expected")}a(g,"aedpoint");class x{static{
a(this,"Point")}static BASE=new x(i.Gx,i.Gy,o.ONE,o.mul(i.Gx,i.Gy));static ZERO=new x(o.ZERO,o.ONE,o.
ONE,o.ZERO);static Fp=o;static Fn=s;X;Y;Z;T;constructor(E,v,b,I){this.X=w("x",E),this.Y=w("y",v),this.
Z=w("z",b,!0),this.T=w("t",I),Object.freeze(this)}static CURVE(){return i}static fromAffine(E){if(E instanceof
x)throw new Error("extended point not allowed");let{x:v,y:b}=E||{};return w("x",v),w("y",b),new x(v,
b,o.ONE,o.mul(v,b))}static fromBytes(E,v=!1){let b=o.BYTES,{a:I,d:$}=i;E=rt(he(E,b,"point")),Te(v,"z\
ip215");let q=rt(E),U=E[b-1];q[b-1]=U&-129;let P=Dt(q),G=v?f:o.ORDER;Vo("point.y",P,wr,G);let F=o.sqr(
P),C=o.sub(F,o.ONE),R=o.sub(o.mulN($,F),I),{isValid:A,value:B}=p(C,R);if(!A)throw new RangeError("ba\
d point: invalid y coordinate");let H=l(B),D=(U&128)!==0;if(!v&&o.is0(B)&&D)throw new RangeError("ba\
d point: x=0 and x_0=1");return D!==H&&(B=o.neg(B)),x.fromAffine({x:B,y:v?o.create(P):P})}static fromHex(E,v=!1){
return x.fromBytes(Fi(E),v)}get x(){return this.toAffine().x}get y(){return this.toAffine().y}precompute(E=6,v=!0){
return Te(v,"isLazy"),y.setWindowSize(this,E),v||this.multiply(xr),this}assertValidity(){let E=this,
{a:v,d:b}=i;if(E.is0())throw new RangeError("bad point: ZERO");let{X:I,Y:$,Z:q,T:U}=E,P=o.sqr(I),G=o.
sqr($),F=o.sqr(q),C=o.sqr(F),R=o.mul(P,v),A=o.mul(o.add(R,G),F),B=o.add(C,o.mul(b,o.mul(P,G)));if(!o.
eql(A,B))throw new RangeError("bad point: equation left != right (1)");let H=o.mul(I,$),D=o.mul(q,U);
if(!o.eql(H,D))throw new RangeError("bad point: equation left != right (2)")}equals(E){g(E);let{X:v,
Y:b,Z:I}=this,{X:$,Y:q,Z:U}=E,P=o.mul(v,U),G=o.mul($,I),F=o.mul(b,U),C=o.mul(q,I);return o.eql(P,G)&&
o.eql(F,C)}is0(){return this.equals(x.ZERO)}negate(){return new x(o.neg(this.X),this.Y,this.Z,o.neg(
this.T))}double(){let{X:E,Y:v,Z:b}=this,I=o.sqr(E),$=o.sqr(v),q=o.mul(o.sqr(b),xr),U=m(I),P=o.addN(E,
v),G=o.sub(o.subN(o.sqr(P),I),$),F=o.addN(U,$),C=o.subN(F,q),R=o.subN(U,$),A=o.mul(G,C),B=o.mul(F,R),
H=o.mul(G,R),D=o.mul(C,F);return new x(A,B,D,H)}add(E){g(E);let{d:v}=i,{X:b,Y:I,Z:$,T:q}=this,{X:U,Y:P,
Z:G,T:F}=E,C=o.mul(b,U),R=o.mul(I,P),A=o.mul(o.mulN(q,v),F),B=o.mul($,G),H=o.sub(o.subN(o.mulN(o.addN(
b,I),o.addN(U,P)),C),R),D=o.subN(B,A),se=o.addN(B,A),fe=o.sub(R,m(C)),le=o.mul(H,D),ge=o.mul(se,fe),
ye=o.mul(H,fe),qe=o.mul(D,se);return new x(le,ge,qe,ye)}subtract(E){return g(E),this.add(E.negate())}multiply(E){
if(!s.isValidNot0(E))throw new RangeError("invalid scalar: expected 1 <= sc < curve.n");let{p:v,f:b}=y.
mulSecret(this,E,c,T);return T([v,b])[0]}multiplyUnsafe(E){if(!s.isValid(E))throw new RangeError("in\
valid scalar: expected 0 <= sc < curve.n");return E===wr?x.ZERO:this.is0()||E===gn?this:y.mulUnsafe(
this,E,T)}isSmallOrder(){return this.clearCofactor().is0()}isTorsionFree(){return y.mulUnsafe(this,i.
n).is0()}toAffine(E){let v=this,b=E;if(b!=null&&typeof b!="bigint")throw new TypeError('"invertedZ" \
expected bigint, got type='+typeof b);let{X:I,Y:$,Z:q}=v,U=v.is0();b==null&&(b=U?o.create(da):o.inv(
q));let P=o.mul(I,b),G=o.mul($,b),F=o.mul(q,b);if(U)return{x:o.ZERO,y:o.ONE};if(!o.eql(F,o.ONE))throw new Error(
"invZ was invalid");return{x:P,y:G}}clearCofactor(){return c===gn?this:c===xr?this.double():c===fd?this.
double().double():c===da?this.double().double().double():this.multiplyUnsafe(c)}toBytes(){let{x:E,y:v}=this.
toAffine(),b=o.toBytes(v);return b[b.length-1]|=l(E)?128:0,b}toHex(){return qi(this.toBytes())}toString(){
return`<Point ${this.is0()?"ZERO":this.toHex()}>`}}let T=a(O=>sa(x,O),"normalize"),y=new yr(x,u);return y.
bits>=6&&x.BASE.precompute(6),Object.freeze(x.prototype),Object.freeze(x),x}a(fa,"edwards");function ha(t,e,n={}){if(mn(t),typeof e!="function")throw new Error('"hash" function param is requir\
ed');let r=e,o=n;je(o,{},{adjustScalarBytes:"function",randomBytes:"function",domain:"function",prehash:"\
function",zip215:"boolean",mapToCurve:"function",toMontgomery:"function",toMontgomerySecret:"functio\
n"});let s=Z(o,"prehash"),{BASE:i,Fp:c,Fn:u}=t;if(!u.isLE)throw new RangeError("eddsa: Fn must be li\
ttle-endian");let d=r.outputLen,f=2*c.BYTES;if(d!==void 0&&(hn(d,"hash.outputLen"),d!==f))throw new Error(
`hash.outputLen must be ${f}, got ${d}`);let l=Z(o,"randomBytes")??Wo,p=Z(o,"toMontgomery"),m=Z(o,"t\
oMontgomerySecret"),w=Z(o,"adjustScalarBytes"),g=w===void 0?A=>A:w,x=Z(o,"domain"),T=x===void 0?(A,B,H)=>{
if(Te(H,"phflag"),B.length||H)throw new Error("Contexts/pre-hash are not supported");return A}:x;function y(A){
return u.create(Dt(A))}a(y,"modN_LE");function O(A){let B=P.secretKey;he(A,P.secretKey,"secretKey");
let H=he(r(A),2*B,"hashedSecretKey"),D=g(H.slice(0,B)),se=H.slice(B,2*B),fe=y(D);return{head:D,prefix:se,
scalar:fe}}a(O,"getPrivateScalar");function E(A){let{head:B,prefix:H,scalar:D}=O(A),se=i.multiply(D),
fe=se.toBytes();return{head:B,prefix:H,scalar:D,point:se,pointBytes:fe}}a(E,"getExtendedPublicKey");
function v(A){return E(A).pointBytes}a(v,"getPublicKey");function b(A=Uint8Array.of(),...B){let H=Go(
...B);return y(r(T(H,he(A,void 0,"context"),!!s)))}a(b,"hashDomainToScalar");function I(A,B,H={}){je(
H,{},{},"options"),A=rt(he(A,void 0,"message"));let D=Z(H,"context");D!==void 0&&(D=rt(he(D,void 0,"\
context"))),s&&(A=s(A));let{prefix:se,scalar:fe,pointBytes:le}=E(B),ge=b(D,se,A),ye=i.multiply(ge).toBytes(),
qe=b(D,ye,le,A),at=u.create(ge+qe*fe);if(!u.isValid(at))throw new Error("sign failed: invalid s");let we=Go(
ye,u.toBytes(at));return he(we,P.signature,"result")}a(I,"sign");let $={zip215:Z(o,"zip215")};function q(A,B,H,D=$){
je(D);let se=Z(D,"context"),fe=Z(D,"zip215"),le=fe===void 0?!!$.zip215:fe,ge=P.signature;A=rt(he(A,ge,
"signature")),B=he(B,void 0,"message"),H=rt(he(H,P.publicKey,"publicKey")),le!==void 0&&Te(le,"zip21\
5"),T(Uint8Array.of(),se===void 0?Uint8Array.of():he(se,void 0,"context"),!!s),s&&(B=s(B));let ye=ge/
2,qe=A.subarray(0,ye),at=Dt(A.subarray(ye,ge)),we,Je,ct;try{we=t.fromBytes(H,le),Je=t.fromBytes(qe,le),
ct=i.multiplyUnsafe(at)}catch{return!1}if(!le&&we.isSmallOrder())return!1;let At=b(se,qe,H,B);return Je.
add(we.multiplyUnsafe(At)).subtract(ct).clearCofactor().is0()}a(q,"verify");let U=c.BYTES,P={secretKey:U,
publicKey:U,signature:2*U,seed:U};function G(A){return A=A===void 0?l(P.seed):A,he(A,P.seed,"seed")}
a(G,"randomSecretKey");function F(A){return fn(A)&&A.length===P.secretKey}a(F,"isValidSecretKey");function C(A,B){
B!==void 0&&Te(B,"zip215");try{return!!t.fromBytes(A,B===void 0?$.zip215:B)}catch{return!1}}a(C,"isV\
alidPublicKey");let R={getExtendedPublicKey:E,randomSecretKey:G,isValidSecretKey:F,isValidPublicKey:C,
toMontgomery(A){if(p===void 0)throw new Error("Montgomery conversion is not supported for this curve");
return p(t.fromBytes(A))},toMontgomerySecret(A){if(m===void 0)throw new Error("Montgomery conversion\
 is not supported for this curve");return m(A)}};return Object.freeze(P),Object.freeze(R),Object.freeze(
{keygen:ua(G,v),getPublicKey:v,sign:I,verify:q,utils:R,Point:t,lengths:P})}a(ha,"eddsa");var ns=BigInt(1),la=BigInt(2);var ld=BigInt(5),pd=BigInt(8),rs=BigInt("0x7ffffffffffffffffffffffffffffffffffffffffffffffffffffffff\
fffffed"),md={p:rs,n:BigInt("0x1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed"),h:pd,
a:BigInt("0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec"),d:BigInt("0x52036cee2\
b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3"),Gx:BigInt("0x216936d3cd6e53fec0a4e231fdd6d\
c5c692cc7609525a7b2c9562d608f25d51a"),Gy:BigInt("0x6666666666666666666666666666666666666666666666666\
666666666666658")};function gd(t){let e=BigInt(10),n=BigInt(20),r=BigInt(40),o=BigInt(80),s=rs,c=t*t%
s*t%s,u=Be(c,la,s)*c%s,d=Be(u,ns,s)*t%s,f=Be(d,ld,s)*d%s,l=Be(f,e,s)*f%s,p=Be(l,n,s)*l%s,m=Be(p,r,s)*
p%s,w=Be(m,o,s)*m%s,g=Be(w,o,s)*m%s,x=Be(g,e,s)*f%s;return{pow_p_5_8:Be(x,la,s)*t%s,b2:c}}a(gd,"ed25\
519_pow_2_252_3");function ga(t){return t[0]&=248,t[31]&=127,t[31]|=64,t}a(ga,"adjustScalarBytes");var pa=BigInt(
"19681161376707505956807079304988542015446066515923890162744021073123829784752");function yd(t,e){let n=rs,
r=oe(e*e*e,n),o=oe(r*r*e,n),s=gd(t*o).pow_p_5_8,i=oe(t*r*s,n),c=oe(e*i*i,n),u=i,d=oe(i*pa,n),f=c===t,
l=c===oe(-t,n),p=c===oe(-t*pa,n);return f&&(i=u),(l||p)&&(i=d),ta(i,n)&&(i=oe(-i,n)),{isValid:f||l,value:i}}
a(yd,"uvRatio");var os=fa(md,{uvRatio:yd}),ma=os.Fp;function wd(t){let{y:e}=t;return ma.toBytes(ma.div(
ns+e,ns-e))}a(wd,"toMontgomery");function xd(t){let e=os.Fp.BYTES;return Ie(t,e),ga(vo(t.subarray(0,
e))).slice(0,e)}a(xd,"toMontgomerySecret");function bd(t){return ha(os,vo,Object.assign({adjustScalarBytes:ga,toMontgomery:wd,toMontgomerySecret:xd,
zip215:!0},t))}a(bd,"ed");var yn=bd({});var qt=globalThis.process?.versions?.node?await import("node:crypto"):void 0,is=a(t=>crypto.getRandomValues(
new Uint8Array(t)),"randomBytes");function Ft(t,e,n){if(qt){let o={kty:"OKP",crv:"Ed25519",x:Buffer.
from(t,"hex").toString("base64url")};try{let s=qt.createPublicKey({key:o,format:"jwk"});if(qt.verify(
null,e,s,n))return!0}catch{}}return yn.verify(n,e,_(t,32),{zip215:!0})}a(Ft,"goodSignature");function xe(t){
let e=!1;try{e=!yn.Point.fromHex(t,!1).isSmallOrder()}catch{}h(e,`${t} is no public key, or a weak o\
ne`)}a(xe,"checkKey");var V=a(t=>j("",t).slice(0,16),"keyID"),br="0".repeat(16),te=1,yt=2,ya=3,wa=7,
vr=9,xa=10,wn=11,Er=15;function Or(t,e,n){return k(N("juno1"),K(t,1),_(e),n)}a(Or,"toBeSigned");function be(t,e,n,r,o,s){
let i=Ft(t,Or(e,n,r),o);h(i,`the signature of ${s} is not one of key ${V(t)}`)}a(be,"checkSignature");
function as(t){let e="this client reads plain key files only";h(!t.includes("BEGIN OPENSSH PRIVATE K\
EY"),`this is an encrypted or OpenSSH key; ${e}: see juno key decrypt`),h(!t.includes("signer ssh-ag\
ent"),`this file names a key in an SSH agent; ${e}`);let n=/^juno key 1\npublic ([0-9a-f]{64})\nsecret ([0-9a-f]{64})\n$/.
exec(t);h(n,"this is no key file");let r=_(n[2]),o=M(yn.getPublicKey(r));return h(o===n[1],"the publ\
ic key in the file is not that of the secret"),{secret:r,id:V(o)}}a(as,"readKey");var vd="302e020100\
300506032b657004220420",ss=new WeakMap;function wt(t,e,n,r){let o=Or(e,n,r);if(!qt)return yn.sign(o,
t.secret);if(!ss.has(t.secret)){let s=Buffer.from(vd+M(t.secret),"hex");ss.set(t.secret,qt.createPrivateKey(
{key:s,format:"der",type:"pkcs8"}))}return new Uint8Array(qt.sign(null,o,ss.get(t.secret)))}a(wt,"si\
gn");var ve=["","term-start","command","batch","config","key","mode","noop"],Ne=4;function xt(t){let[e,n,
r]=[t.u64(),t.u64(Yt),t.version(1,2,3,4,5,6,7)];return{term:e,time:n,type:r,payloadHash:t.hex(32)}}a(
xt,"readHeader");function De(t){let[e,n,r]=[t.u64(),t.u64(),t.u64(Yt)],[o,s]=[t.version(1,2,3,4,5,6,
7),t.sized(524288)];return h(e,"entry 0"),{index:e,term:n,time:r,type:o,payload:s,payloadHash:j("",s)}}
a(De,"readEntry");function ne(t,e,n){let r=k(K(e,8),K(n.term,8),K(n.time,8),K(n.type,1));return j("j\
uno1/entry",t,r,n.payloadHash)}a(ne,"chainHash");function Ar(t){let e=t.at;t.version(1);let n=t.u32(),
r=a(y=>({node:y.u32(),address:y.line(),key:y.hex(32)}),"member"),[o,s]=[t.list(100,r),t.list(1e3,r)],
i=t.list(100,y=>({name:y.name(),key:y.hex(32)})),[c,u]=[Number(t.uvarint(100n)),t.u32()];h(t.uvarint(),
"no checkpoints");let d=[...o,...s,...i].map(y=>y.key),f=new Map(d.map(y=>[V(y),y])),l=new Map(o.map(
y=>[y.node,y.key])),p=[...o,...s].map(y=>y.node);for(let y of[o,s]){let O=y.every((E,v)=>v===0||y[v-
1].node<E.node);h(O,"nodes that are not in order")}h(qn(i.map(y=>y.name)),"administrators that are n\
ot in order"),h(!p.includes(0)&&new Set(p).size===p.length,"a node twice, or node 0"),h(f.size===d.length&&
!f.has(br),"a key that is there twice"),h(c<=i.length,"more approvals wanted than there are administ\
rators"),h(l.has(u),"a first leader who does not vote");let m=new Map(i.map(y=>[V(y.key),y.key])),w=new Map(
i.map(y=>[V(y.key),y.name])),g=Math.floor((o.length-1)/3),x=Math.ceil((o.length+g+1)/2),T=j("juno1/c\
onfig",t.since(e));return{epoch:n,voters:l,admins:m,names:w,keys:f,threshold:c,faulty:g,quorum:x,hash:T}}
a(Ar,"readMembership");function Pe(t){let e=t.version(1,2,3),n=e===3?t.at:t.at-1,r=e===3?t.byte(1,2):
e;t.u64(Yt);let o=t.bytes(32),s=t.byte(0,1)===1,i=Ar(t),c=ba(t),u=r===2?t.byte(1,2):0,d=a((y,O)=>String.
fromCharCode(...o.subarray(y,O)),"tag"),f=u===2&&d(0,11)==="juno1/rules"&&o[11]>=3,l=f?o[11]:0,p=f&&
d(12,20)==="/protect";h(!p||i.threshold,"client protection without administrators"),h(i.epoch===0,"a\
 genesis of a later epoch");let m=new Set(c.map(y=>V(y.key)));h(m.size===c.length&&!m.has(br),"a cli\
ent's key that is there twice");for(let y of i.keys.values())xe(y);let w=j("juno1/genesis",t.since(n)),
g=e===3?t.list(64,Ed):[];h(e!==3||g.length,"a recovered ledger without a recovery");let[x,T]=[w,0];for(let{
ends:y,predecessor:O,term:E,next:v,at:b}of g)T+=y.length+1,h(O===x,"a recovery of another ledger"),h(
Number(E>>32n)+1===T&&v.epoch===T,"a recovery of another epoch"),x=b.hash;return{ledger:x,open:s,membership:i,
clients:c,upgraded:f,rules:l,protects:p,origin:w,recoveries:g}}a(Pe,"readGenesis");function ba(t){let e=t.
list(1e4,n=>({name:n.name(),role:n.byte(1,2),key:n.hex(32)}));h(new Set(e.map(n=>n.name)).size===e.length,
"a client twice");for(let{key:n}of e)xe(n);return e}a(ba,"readClients");function Ed(t){let e=a(y=>({
before:y.hex(32),entry:De(y),certificate:cs(y)}),"end"),n=t.list(65536,e),[r,o,s]=[t.u64(),t.u64(Yt),
t.sized(524288)],i=t.byte(0,1)?cs(t):void 0,[c,u]=[Gt(t,100),Gt(t,100)],d=S(s,y=>{let O=y.version(2,
3)===3,[E,v]=[y.hex(32),Ar(y)],[b,I]=[y.hex(32),y.position()],$=O?y.byte(...Array.from({length:15},(G,F)=>F+
1)):0,[q,U,P]=[!!($&1),!!($&4),!!($&8)];return P&&ba(y),{previous:E,next:v,predecessor:b,head:I,halted:q,
rewound:U,sandbox:P}}),{head:f,next:l}=d;h(f.index<2n**63n-1n,"a recovery after too many entries");for(let y of l.
keys.values())xe(y);let[p,m]=[f.index+1n,j("",s)],w={index:p,hash:ne(f.hash,p,{term:r,time:o,type:Ne,
payloadHash:m})},g=a(y=>M(K(y,8)),"u64"),x=`${g(r)}${g(o)}04${m}`,T=`010201${g(r)}${g(p)}${w.hash}00${f.
hash}${x}00`;return{ends:n,term:r,time:o,certificate:i,approvals:c,halts:u,...d,at:w,end:T}}a(Ed,"re\
adRecovery");function Od(t){let e=t.at;t.version(1);let[n,r,o]=[t.u64(),t.u32(),t.byte(0,1,2,3)],s=o&
1?t.position():void 0,i=o&2?t.position():void 0,c=t.position();h(r,"a vote of node 0");let u=t.since(
e);return{term:n,node:r,accepted:s,prepared:i,committed:c,body:u,key:t.hex(8),signature:t.bytes(64)}}
a(Od,"readVote");function Ye(t){let e=Tr(t);return h(e.before&&e.first,"a certificate that does not \
stand alone"),{...e,before:e.before,first:e.first}}a(Ye,"readCertificate");function Tr(t){let e=cs(t);
return h(!e.prepare,"no commit certificate"),e}a(Tr,"readProof");function cs(t){let e=t.at;t.version(
1);let[n,r]=[t.byte(1,2)===1,t.byte(0,1)],[o,s,i]=[t.u64(),t.position(),t.list(100,Od)];if(!r)return{
term:o,at:s,votes:i,headers:[],prepare:n,bytes:t.since(e)};let[c,u]=[t.hex(32),xt(t)],d=[u,...t.list(
65536,xt)];return{term:o,at:s,votes:i,before:c,first:u,headers:d,prepare:n,bytes:t.since(e)}}a(cs,"r\
eadAny");function Gt(t,e=1200){let n=t.list(e,r=>({id:r.hex(8),signature:r.bytes(64)}));return h(qn(
n.map(r=>r.id)),"approvals that are not in order"),n}a(Gt,"readApprovals");function xn(t){t.version(
1);let[e,n]=[t.hex(32),Ar(t)],r=t.since(0);return{previous:e,next:n,body:r,possessed:Gt(t),approvals:Gt(
t)}}a(xn,"readChange");function us(t){let e=t.version(1,2,3,4),[n,r]=[e===2,e===4],o=n?t.version(...oi):
0,[s,i]=[!n&&!r&&t.byte(0,1)===1,t.uvarint()],[c,u]=e===3?[!1,s]:[s,void 0];t.text(1024);let d=t.since(
0);return{upgrade:n,rules:o,halted:c,holds:r,protects:u,nonce:i,body:d,approvals:Gt(t,100)}}a(us,"re\
adModeChange");function de(t){t.version(1);let[e,n,r,o]=[t.byte(0,1,2),t.hex(8),t.uvarint(),t.uvarint()],
[s,i,c]=[t.at,t.bytes(1)[0],t.text(65536)],u=e===2?t.uvarint():0n,d=e===2?t.list(63,y=>y.hex(8)):[];
h(e!==2||u||d.length,"a long form without a reason"),h(qn(d)&&!d.includes(n),"cosigners that are not\
 in order"),h(r,"request 0");let[f,l]=[t.since(0),t.since(s)],p=d.length>0&&un(o),m=p?dn(n,o,1n,l):f,
w=e===1?new Uint8Array:t.bytes(64),g=d.map(()=>t.bytes(64)),x=k(f,...g);return{kind:te,...{form:e,key:n,
request:r,expires:o,language:i,text:c,gas:u,cosigners:d},cosigned:m,cosignatures:g,body:x,signature:w,
terms:l,deal:p}}a(de,"readCommand");function ot(t){let e=t.version(1,2)===2,[n,r,o]=[t.hex(8),t.uvarint(),
t.uvarint(e?110000n:4095n)];h(o&&r&&r+o<=me,"a batch without commands or numbers");let[s,i]=[t.hex(32),
t.since(0)];return{kind:yt,atomic:e,key:n,first:r,count:o,root:s,body:i,signature:t.bytes(64)}}a(ot,
"readBatchHead");function bn(t){let e=t.version(1,2,3),[n,r,o]=[t.byte(1,3,e===1?2:4),t.hex(8),t.uvarint()],
s=t.at,[i,c,u]=[t.name(),t.byte(1,2),t.hex(32)],d=k(N("juno1/request"),t.since(s),K(0,1)),f=t.hex(8);
if(e===3){let y=t.uvarint();h(y<=32n,"too many account prefixes");for(let E=0n;E<y;E++)t.name();let O=t.
uvarint();h(O<1n<<63n&&(y||O)&&n===1&&c===1,"limits of no new client")}let l=k(N("juno1/key-approval"),
K(n,1),t.since(s)),p=t.since(0),m=t.bytes(64),w=e>1?Gt(t,100):[];h(o,"request 0"),h(/[^0]/.test(u)===
(n!==3),"with or without a new key"),h(m.some(Boolean)===(n!==3),"with or without a proof of possess\
ion"),h(f!==br==(n!==1),"with or without a key that ends");let g=t.since(0);return{kind:xa,key:r,request:o,
...{action:n,client:i,role:c,fresh:u,ends:f,unsigned:p,possessed:m},...{version:e,requested:d,approved:l,
approvals:w},body:g,signature:t.bytes(64)}}a(bn,"readKeyChange");function Rr(t){let e=t.at,n=t.version(
1,2),[r,o,s]=[t.byte(1,2),t.text(32),t.text(65536)];n===2&&(h(t.uvarint(),"a program that cost nothi\
ng"),t.text(128),t.bytes(32));let i=j("juno1/result",t.since(e)),c=t.text(65536);return h((r===1?/^$/:
/^E(-[A-Z0-9]+)+$/).test(o),`status ${r}, code ${o}`),{code:o,value:s,message:c,hash:i}}a(Rr,"readRe\
sult");function ds(t){t.version(1);let[e,n,r,o]=[t.u32(),t.name(),t.u64(),t.hex(32)],s=t.position();
h(e&&r&&s.index,"an answer of nobody or to nothing");let i=t.since(0),c=Rr(t),u={node:e,client:n,request:r,
command:o,at:s,result:c},d=k(i,_(c.hash));return{...u,body:d,key:t.hex(8),signature:t.bytes(64)}}a(ds,
"readAnswer");var Sr="assumed: nobody has the keys of a third or more of the voters of any epoch, however old: who\
ever has can write another history from there on, and only an entry that you know shows it",Ee=a(t=>Number(
t>>32n),"epochOf");function vn(t){t.slice(1).forEach((e,n)=>{let r=t[n],o=Ee(r.term)+(r.type===Ne?1:
0);h(Ee(e.term)===o,"an entry of another epoch"),h(e.term>=r.term&&e.time>=r.time,"a term or a time \
that goes back")})}a(vn,"checkOrder");function $r(t,e,n){let r=[];for(let i of n.headers){let c=n.at.
index+BigInt(r.length);if(c>>64n)break;r.push(ne(r.at(-1)??n.before,c,i))}h(n.at.index&&r[0]===n.at.
hash,"a certificate of another entry than it brings"),vn(n.headers);let o=n.first.type===Ne&&Ee(n.first.
term)===Ee(n.term);h(n.first.term===n.term||o,"a certificate of another term than its entry"),h(Ee(n.
term)===e.epoch,`a certificate not of epoch ${e.epoch}`);let s=[];for(let i of n.votes){let[c,u]=[`n\
ode${i.node}`,e.voters.get(i.node)],d=u&&!s.includes(i.node)&&i.term===n.term;h(d,`a vote of ${c} th\
at does not count`),s.push(i.node);let f=a(l=>l&&r[Number(l.index-n.at.index)]===l.hash,"on");h(f(i.
prepared)||n.prepare&&f(i.accepted),`a vote of ${c} for something else`),h(i.key===V(u),`a vote unde\
r a key that is not that of ${c}`),be(u,ya,t,i.body,i.signature,c)}return h(s.length>=e.quorum,`${s.
length} votes, ${e.quorum} are a quorum`),s}a($r,"checkCertificate");function va(t){return{members:t.
membership,begin:{index:0n,hash:t.origin},time:0n}}a(va,"firstEpoch");function En(t,e,n){let{entry:r,
before:o,certificate:s}=n,i=e.members,c={index:r.index,hash:ne(o,r.index,r)};h(r.type===Ne&&pe(c,s.at),
"an epoch that ends with another entry");let u=r.index>e.begin.index&&r.time>=e.time;h(u,"an epoch t\
hat ends too early"),h(r.index>1n||o===e.begin.hash,"a first entry that follows no genesis"),h(!s.prepare,
"an epoch whose end is not committed"),$r(t,i,s);let d=S(r.payload,xn);return fs(t,i,d),{members:d.next,
begin:c,time:r.time}}a(En,"nextEpoch");function fs(t,e,n){let{next:r,approvals:o,possessed:s,body:i}=n;
h(n.previous===e.hash,"a change of other members"),h(r.epoch===e.epoch+1,"an epoch that is not the n\
ext one"),st(t,e,vr,i,o);let c=[...r.keys.keys()].filter(u=>!e.keys.has(u));h(c.length===s.length,"n\
ot one proof of possession for each new key");for(let{id:u,signature:d}of s){let f=r.keys.get(u);h(f&&
c.includes(u),"a proof of possession of a key that is not new"),xe(f),be(f,Er,t,i,d,"a proof of poss\
ession")}}a(fs,"checkChange");function st(t,e,n,r,o){let s=e.threshold>0&&o.length>=e.threshold;h(s,
"a change that too few approved");for(let{id:i,signature:c}of o){let u=e.admins.get(i);h(u,`an appro\
val by ${i}, who is no administrator`),be(u,n,t,r,c,"an approval")}}a(st,"checkApprovals");function _r(t,e,n){
let r=it(e,n.term,n.at),o=e[r.members.epoch+1];if(o?.recovery){if(M(n.bytes)===o.recovery.end)return{
members:r.members,voted:[]};h(n.term<=o.recovery.term,"a certificate of a later term than the ledger\
 was recovered from")}let s=$r(t,r.members,n),i=!o||n.first.type!==Ne||pe(n.at,o.begin);return h(i,"\
an epoch with two ends"),h(n.first.time>=r.time,"an entry older than its epoch"),{members:r.members,
voted:s}}a(_r,"checkFinal");function it(t,e,n){let r=Ee(e),[o,s]=[t[r],t[r+1]];h(o,`epoch ${r}, whos\
e members are not proven`),h(n.index>o.begin.index,`an entry of epoch ${r} before it began`);let i=!s||
n.index<s.begin.index||pe(n,s.begin);return h(i,`an entry of epoch ${r} after it ended`),o}a(it,"inF\
orce");function Br(t,e,n,r){let[o,s]=[t,0];for(;n>1n;e/=2n,n=(n+1n)/2n){if((e^1n)>=n)continue;let i=r[s++];
h(i!==void 0,"a path that is too short"),o=e%2n===0n?j("",o,i):j("",i,o)}return h(s===r.length,"a \
path that is too long"),o}a(Br,"merkleRoot");function Wt(t){if(t!=="unpinned"){if(typeof t!="string"||!t)throw new TypeError('ledger: want the ha\
sh of the ledger that you mean, or "unpinned" to accept any ledger');return t}}a(Wt,"readPin");function Le(t){let e=146097n*86400000n,n=new Date(Number(t%e)).toISOString();return(BigInt(n.slice(0,
4))+400n*(t/e)).toString().padStart(4,"0")+n.slice(4)}a(Le,"timeText");var bt=a(t=>`${t>>32n}.${t&0xffffffffn}`,
"termText");function hs(t){if(t.threshold)return t;let e=new Map([...t.voters.values()].map(n=>[V(n),n]));return{
...t,admins:e,threshold:e.size}}a(hs,"adminsOrVoters");function On(t,e){return t.recoveries.find(r=>Ee(
e)<=Ee(r.term))?.predecessor??t.ledger}a(On,"idOf");function vt(t,e=[]){let n=[va(t)],r=a(s=>ne(s.before,
s.entry.index,s.entry)+M(s.certificate.bytes),"name"),o=[];for(let s of t.recoveries){for(let{before:i,
entry:c,certificate:u}of s.ends){h(u.before&&u.first,"a certificate that does not stand alone");let d={
before:i,entry:c,certificate:{...u,before:u.before,first:u.first}};n.push(En(s.predecessor,n.at(-1),
d)),o.push(r(d))}n.push(Ad(n,s)),o.push(s.at.hash+s.end)}return e.forEach((s,i)=>{i>=o.length?n.push(
En(t.ledger,n.at(-1),s)):h(r(s)===o[i],"an end of an epoch that is not the genesis's")}),n}a(vt,"pro\
veEpochs");function Ad(t,e){let[{members:n,begin:r,time:o},s]=[t.at(-1),e.certificate],[i,c,u]=[r,BigInt(
n.epoch)<<32n,o];if(s){let{before:w,first:g}=s;h(w&&g,"a certificate that does not stand alone"),it(
t,s.term,s.at),$r(e.predecessor,n,{...s,before:w,first:g}),i=g.type===Ne?{index:s.at.index-1n,hash:w}:
s.at,[c,u]=[s.term,g.time>u?g.time:u]}h(pe(e.head,i),"a recovery after another entry than the certif\
ied one"),h(e.term===c&&e.time>=u,"a recovery of another term, or before its head"),h(e.previous===n.
hash,"a recovery of other members");let d=e.rewound?hs(n):n,f=k(_("0101"),z(me),ae(N(`superseded by \
ledger ${e.at.hash}`)));e.sandbox||(st(e.predecessor,d,vr,_("02"+e.at.hash),e.approvals),st(e.predecessor,
d,wn,f,e.halts));let l=i.index;if(s?.prepare){let w=s.votes.map(x=>x.committed.index).sort((x,T)=>x>
T?-1:+(x<T)),g=w[n.faulty]>r.index?w[n.faulty]:r.index;g<l&&(l=g)}let p=[...n.names].filter(([w])=>e.
approvals.some(g=>g.id===w)),m={...e,committed:l,names:p.map(([,w])=>w)};return{members:e.next,begin:e.
at,time:e.time,recovery:m}}a(Ad,"recoveredEpoch");function Ea(t){let e=t.flatMap(n=>n.recovery??[]);
return e.slice(e.map(n=>n.sandbox).lastIndexOf(!0)+1)}a(Ea,"recoveriesOf");function Td(t){let e=t.filter(
n=>n.recovery?.sandbox).at(-1)?.recovery;return e?[`proven: ledger ${e.at.hash} is a SANDBOX, which \
anybody can make: a copy for tests of ledger ${e.predecessor} up to entry ${e.head.index}, and not i\
ts successor`]:[]}a(Td,"sandboxSentences");function Nr(t){let e=Ea(t).map(r=>`proven: ledger ${r.at.
hash} continues ledger ${r.predecessor} after entry ${r.head.index}/${r.head.hash}, by a recovery da\
ted ${Le(r.time)} that `+(r.names.length?`these administrators of epoch ${Ee(r.term)} approved: ${Ce(
r.names.join(", "))}`:"every voter approved")+(r.rewound?"; a point-in-time restore left any later e\
ntries behind":""));return e.length&&e.push("not proven: that a recovery lost no entries, or that no\
 other ledger continues the same one"),[...Td(t),...e]}a(Nr,"recoverySentences");function Pr(t,e,n){
let r=e&&S(e,Pe),o=[void 0,t.ledger,r?.ledger].includes(n);return h(o,`it is of ledger ${t.ledger}`),
r}a(Pr,"readSuccessor");function Ir(t,e,n){if(!e)return Nr(t.epochs);let r=vt(e);if(e.ledger!==t.ledger){
let s=Ea(r).find(u=>u.predecessor===t.ledger);h(s,`it is of ledger ${t.ledger}, which the successor \
does not continue`);let c=t.epochs.slice(0,Ee(s.term)+1).every((u,d)=>pe(u.begin,r[d].begin));h(c,"t\
wo histories: an epoch with two ends"),Rd(t,s)}let o=[`proven: entry ${t.index} is in the history of\
 ledger ${e.ledger}`];return n!==e.ledger&&o.push("not proven: that this is the successor you mean; \
compare its hash"),[...o,...Nr(r)]}a(Ir,"lineage");function Rd(t,e){let n=t.chain[Number(e.head.index-
t.index)];n!==e.head.hash&&(h(t.index<e.head.index&&t.term<=e.term,`lost in the recovery: the receip\
t proves entry ${t.index} of ledger ${t.ledger}, and ledger ${e.at.hash} does not have it: that one \
continues after entry ${e.head.index}/${e.head.hash}`),h(t.index<=e.committed||!n&&t.committedIn<=e.
term,`the genesis does not show whether the entry is inherited: the entries after ${e.committed} wer\
e only prepared when ledger ${t.ledger} was recovered; verify the successor's directory or export wi\
th --known ${t.index}/${t.chain[0]}`))}a(Rd,"checkInherited");function kd(t,e){let n=Wt(e),r=new TextDecoder().decode(t.subarray(0,16));kt(r.split(`
`)[0],"juno carrier",3);let o=/^juno carrier ([123])\n\0$/.exec(r);h(o,"this is no export");let s=_d(
$d(t.subarray(16)),o[1]!=="1",n),{ledger:i,tip:c}=s;s.settle(!0),h(pe(s.proven,c),`nothing proves th\
e entries behind ${s.proven.index}`);let u=[`proven: entries 1 to ${c.index} are in ledger ${i}, and\
 none is missing`,`proven: the chain hash of the last one is ${c.hash}`,`proven: clients signed ${s.
signed} commands and changes of keys, each there once`,"not checked: what came of them; juno verify \
executes them again",...Nr(s.epochs),Sr];return n||u.push("not proven: that this is the ledger you m\
ean; compare its hash"),u}a(kd,"verifyExport");var Sd=1<<29;function $d(t){let e=[],n=0,r=new ji(o=>{
n+=o.length,h(n<=Sd,"more than 512 MiB of contents, which juno verify can check"),e.push(o)});try{return r.
push(t,!0),k(...e)}catch(o){throw o instanceof Y?o:new Y(`this export is damaged: ${o}`)}}a($d,"unpa\
ck");var[Cr,ls,ps,ms,Oa]=[1,4,5,6,7];function _d(t,e,n){let r=new et(t),o=e?[Cr,Oa,ls,ms]:[Cr,ls,ps,
ms],s,i=-1;for(;;){let c=r.at,u=r.byte(1,2,3,4,5,6,7);h(u!==2&&u!==3,"it begins with a state: only w\
hole ledgers are checked here");let d=new et(r.bytes(r.u32()));r.bytes(4);let f=o.indexOf(e&&u===ps?
ls:u),l=f>i||f===i&&u!==Cr;if(h(d.data.length&&l,`a frame of type ${u} in the wrong place`),i=f,u===
Cr){let p=S(d.data,Pe);h((n??p.ledger)===p.ledger,`it is of ledger ${p.ledger}`),s=new ys(p);continue}
if(h(s,"an export without a genesis"),u===ms){let[p,m,w]=[d.u64(),d.u64(),d.hex(32)],g=!p&&m===s.tip.
index&&d.at===d.data.length;return h(g&&w===j("",t.subarray(0,c)),"an export that was changed"),h(r.
at===t.length,"something behind the end"),s}if(u===Oa)s.end(S(d.data,Bd));else if(u===ps)s.record(d,
e);else for(;d.at<d.data.length;)s.append(De(d))}}a(_d,"readFrames");function Bd(t){let[e,n]=[t.hex(
32),De(t)];return{before:e,entry:n,certificate:Ye(t)}}a(Bd,"readEnd");var gs=2,Aa=4096n,ys=class{constructor(e){
this.genesis=e;this.ledger=e.ledger,this.signing=e.origin,this.epochs=vt(e),this.tip=this.proven={index:0n,
hash:e.origin},this.hashes=[e.origin],this.members=e.membership,this.upgraded=e.upgraded,this.rules=
e.rules,this.protection={on:e.protects,nonce:0n};for(let{name:n,role:r,key:o}of e.clients)this.keys.
set(V(o),{client:n,role:r,key:o}),this.lines.set(n,[V(o)])}genesis;static{a(this,"Log")}ledger;epochs;tip;proven;signed=0;hashes;headers=[
void 0];waiting=[];keys=new Map;requests=new Map;members;mode={halted:!1,nonce:0n};upgraded;rules;protection;lines=new Map;batch;signing;end(e){
let n=Number(e.certificate.term>>32n),r=this.epochs[n+1];if(!r){this.epochs.push(En(this.ledger,this.
epochs.at(-1),e));return}let{index:o}=e.entry,s={index:o,hash:ne(e.before,o,e.entry)};h(pe(r.begin,s),
`epoch ${n} with two ends`)}record(e,n){let[r,o]=[e.bytes(1)[0],e.u64()],s=e.bytes(e.data.length-e.at);
if(h(!n||o<=this.tip.index,"a record before its entry"),r===32){let i=S(s,Tr);h(i.at.index===o,"a re\
cord that speaks of another entry"),this.waiting.push(i),this.settle(!1)}else if(r===33){let[i,c]=S(
s,l=>(l.version(1),[l.sized(524288),Ye(l)])),{first:u,before:d}=c,f=u.type===Ne&&u.payloadHash===j("",
i);h(f&&c.at.index===o,"a record that speaks of another entry"),this.end({before:d,certificate:c,entry:{
index:o,payload:i,...u}})}}settle(e){for(;this.waiting.length;){let n=this.waiting[0],o=n.votes.map(
l=>l.prepared?.index??0n).reduce((l,p)=>l>p?l:p,n.at.index);if(!(o<=this.tip.index&&Number(n.term>>32n)<
this.epochs.length)&&!e)return;this.waiting.shift();let i=Number(n.at.index);h(this.hashes[i]===n.at.
hash&&i,`a certificate of an entry ${i} that is not there`);let c=n.before??this.hashes[i-1],u=n.first??
this.headers[i],d=this.headers.slice(i,Number(o)+1),f=n.first?n.headers:d;_r(On(this.genesis,n.term),
this.epochs,{...n,before:c,first:u,headers:f}),n.at.index>this.proven.index&&(this.proven=n.at)}if(e){
h(!this.batch?.head.atomic,"an atomic batch that is not complete");for(let{begin:n}of this.epochs){let r=this.
hashes[Number(n.index)];h((r??n.hash)===n.hash,"an epoch that ended with another entry")}}}append(e){
h(e.index===this.tip.index+1n,`entry ${e.index} behind entry ${this.tip.index}`);let n=this.headers.
at(-1);n&&vn([n,e]);let r=this.genesis.recoveries.find(i=>i.at.index===e.index);r?this.recover(e,r):
this.judge(e);let{payload:o,...s}=e;this.headers.push(s),this.tip={index:e.index,hash:ne(this.tip.hash,
e.index,e)},this.hashes.push(this.tip.hash)}recover(e,n){h(!this.batch,"a batch that is not complete"),
h(ne(this.tip.hash,e.index,e)===n.at.hash,"another entry than the recovery"),h(!n.sandbox,"a sandbox\
, whose exports only juno verify checks"),[this.signing,this.members]=[n.at.hash,n.next],this.mode.nonce===
me&&(this.mode={halted:!1,nonce:0n}),n.halted&&this.rules>=5&&(this.mode={halted:!0,nonce:this.mode.
nonce||1n})}judge(e){let n=ve[e.type];if(n==="command")return this.command(e);if(h(!this.batch,"a ba\
tch that is not complete"),n==="batch"){let r=S(e.payload,ot);h(!this.mode.halted,"a batch while the\
 ledger is halted"),h(this.rules>=4||!r.atomic,"an atomic batch before rules version 4"),this.check(
this.signer(r.key,e),r),this.batch={head:r,leaves:[]}}else if(n==="key")this.changeKey(e);else if(n===
"config"){let r=S(e.payload,xn);fs(this.signing,this.members,r),this.members=r.next}else if(n==="mod\
e"){let r=S(e.payload,us);if(r.protects!==void 0){h(this.upgraded,"client protection before rules ve\
rsion 3"),h(r.nonce>this.protection.nonce,"a change of protection that was there before"),st(this.signing,
this.members,wn,r.body,r.approvals),this.protection={on:r.protects,nonce:r.nonce};return}h(r.nonce>this.
mode.nonce,"a halt or resume that was there before"),h(this.rules>=5||!r.holds,"held deadlines befor\
e rules version 5");let s=r.upgrade||this.rules>=5&&!r.halted?hs(this.members):this.members;st(this.
signing,s,wn,r.body,r.approvals),this.mode=r,this.upgraded||=r.upgrade,this.rules=Math.max(this.rules,
r.rules)}else h(e.payload.length===(n==="noop"?0:32),`${n} with another payload`)}command(e){let n=S(
e.payload,de);h(!this.mode.halted,"a command while the ledger is halted");let r=this.signer(n.key,e);
if(h(!n.expires||n.expires>=e.index,"a command that came too late"),this.use(r.client,n.request),h(n.
form===1==!!this.batch,"a command in no batch, or in that of others"),!this.batch)return this.check(
r,n);let{head:o,leaves:s}=this.batch,i=n.key===o.key&&n.request===o.first+BigInt(s.length);h(i,"a co\
mmand that is not the next one of its batch"),h(!o.atomic||e.time===this.headers.at(-1)?.time,"an at\
omic batch of two times"),s.push(j("\0",e.payload)),!(s.length<o.count)&&(h(Nd(s)===o.root,"a batch \
of other commands than were signed"),this.batch=void 0)}signer(e,n){let r=this.keys.get(e);return h(
r&&n.index<=(r.until??n.index),`entry ${n.index} by key ${e}`),r}check(e,n){be(e.key,n.kind,this.signing,
n.body,n.signature,e.client)}use(e,n){let r=this.requests.get(e)??{highest:0n,used:[]},o=Number(n%Aa),
s=r.highest-n<Aa&&r.used[o]!==n;h(n>r.highest||s,`request ${n} of ${e} is there twice`),r.used[o]=n,
n>r.highest&&(r.highest=n),this.requests.set(e,r),this.signed++}changeKey(e){let n=S(e.payload,bn),r=this.
signer(n.key,e);this.check(r,n),h(n.version===1||this.upgraded,"a key change of version 2 before rul\
es version 3");let o=this.lines.get(n.client)??[],s=this.keys.get(o.at(-1)??""),i=s&&s.until===void 0;
if(n.action===1)h(!s||n.version===1&&!i,"a name that is taken");else{let f=n.version===2?o.includes(
n.ends):o.at(-1)===n.ends;h(f&&(i||n.action===4),"a key that has ended, or is another's")}if(this.checkAuthority(
n,r,s),this.use(r.client,n.request),i&&(s.until=e.index),n.action===3)return;let c=V(n.fresh);xe(n.fresh),
h(!this.keys.has(c),"a new key that is not new");let[u,d]=n.version===1?[this.signing,n.unsigned]:["\
00".repeat(32),n.requested];be(n.fresh,Er,u,d,n.possessed,"a new key"),this.keys.set(c,{client:n.client,
role:n.role,key:n.fresh}),n.action===2?o.push(c):this.lines.set(n.client,[c])}checkAuthority(e,n,r){
let o=n.client===e.client;if(h(!(o&&e.action===4),"a key that its own client replaced"),e.approvals.
length)st(this.signing,this.members,e.kind,e.approved,e.approvals);else if(e.action===2)h(o&&n.role===
e.role,"a key that somebody else rotated");else if(!(o&&e.action===3)){h(n.role===gs,"a key that a c\
lient changed for another");let s=e.action===3?r?.role===gs:r||e.role===gs;h(!(this.protection.on&&s),
"a key change that administrators must approve")}}};function Nd(t){for(;t.length>1;){let e=[];for(let n=0;n<
t.length;n+=2){let[r,o]=[t[n],t[n+1]];e.push(o===void 0?r:j("",r,o))}t=e}return t[0]}a(Nd,"rootOf");function Pd(t,e,n){return{account:t,side:"debit",amount:e,currency:n}}a(Pd,"debit");function Id(t,e,n){
return{account:t,side:"credit",amount:e,currency:n}}a(Id,"credit");function Ta(t){let e=typeof t.debit==
"string"?"debit":"credit";return{account:t.account,side:e,amount:t[e],currency:t.currency}}a(Ta,"pos\
tingOf");function ws(t){return t?{life:t.map(e=>({...e,postings:e.postings.map(Ta)}))}:{}}a(ws,"life\
Of");function Ra({life:t,...e}){return{...e,tags:e.tags??{},postings:e.postings.map(Ta),...ws(t)}}a(
Ra,"postedEntry");var Cd={"term-start":"start of a leader's term",command:"command",batch:"head of a batch",config:"ch\
ange of the members",key:"change of a key",mode:"halt, resume or setting",noop:"passing of time"};function ka(t=""){
return Cd[t]??t}a(ka,"kindWords");function Sa(t,e){let n="a query receipt of its description in the \
table log";return t==="config"||t==="key"||t==="mode"?[`not shown: what it changes, and who approved\
 that; ${`juno verify prints both, and so does ${n}`}`]:t==="noop"&&!e?[`not claimed: which pending \
entries it has ended, if any; ${n} proves that`]:[]}a(Sa,"notDescribed");var $a=4,Ud=100,Md=/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;function Hd(t){let e=t[0]===255&&
t[1]===254,n=t[0]===254&&t[1]===255;return!e&&!n?Eo(t).replace(/^\ufeff/,""):new TextDecoder(e?"utf-\
16le":"utf-16be",{fatal:!0}).decode(t)}a(Hd,"decode");function jd(t){h(t.length<=Ud,"a number of mor\
e than 100 characters");let e=/^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(t);h(e,`${t}, which no receipt has`);
let[,n="",r="",o]=e,s=(n+r).replace(/0+$/,"");if(s===""||s==="-")return 0n;let i=Number(o)+n.length-
s.length,c=i>=0&&i<20?BigInt(s+"0".repeat(i)):-1n;return h(c>=0n&&c<=me,`${t} is not an integer from\
 0 to 2^64-1`),c}a(jd,"exactInteger");function An(t,e=!1){let n=Hd(t);JSON.parse(n);let r=n.matchAll(
Md),o=a(()=>r.next().value[0],"next");function s(i,c){if(i[0]==='"'){let d=JSON.parse(i);return h(!/\p{Surrogate}/u.
test(d),"an unpaired surrogate"),d}if(e&&i==="null")return null;if(i!=="{"&&i!=="[")return jd(i);if(h(
c<$a,`nested more than ${$a} levels deep`),i==="["){let d=[];for(;(i=o())!=="]";)d.push(s(i,c+1));return d}
let u=Object.create(null);for(;(i=o())!=="}";){let d=s(i,c);h(!(d in u),`duplicate key ${JSON.stringify(
d.slice(0,40))}`),u[d]=s(o(),c+1)}return u}return a(s,"read"),s(o(),0)}a(An,"parseJSON");function ie(t){
return typeof t=="string"?JSON.stringify(t):typeof t!="object"||t===null?String(t):Array.isArray(t)?
`[${t.map(ie)}]`:`{${Object.keys(t).filter(n=>t[n]!==void 0).sort().map(n=>`${ie(n)}:${ie(t[n])}`)}}`}
a(ie,"canonical");var _a=/"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs,Dd=/\\u\{0*((?:10|[0-9a-fA-F])?[0-9a-fA-F]{1,4})\}|\\(.)/g,
Ld=/^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s,qd=/^Group \{ Do ("(?:[^"\\]|\\.)*") \}$/s,
Fd={n:`
`,r:"\r",t:"	"},Gd=["Do","Post","Reverse","Capture","Adjust","Void"],Rn={pending:"placed",Adjust:"ad\
justed",Void:"voided"},Re=a(t=>t.slice(1,-1).replace(Dd,(e,n,r="")=>n?String.fromCodePoint(parseInt(
n,16)):Fd[r]??r),"unquote");function Mr(t){let[,e,n,r=""]=ko.exec(t)??[];return!e||e+r===t?[void 0,t]:
[n&&Re(n),e+(/^[^ \t\r\n"{]/.test(r)?" ":"")+r]}a(Mr,"cutCaller");function Ba(t){let[,e]=qd.exec(t)??
[];return e?Re(e):t}a(Ba,"unwrapped");function Na(t){let e=t.match(_a)??[];return e[0]==="Group"&&e.
slice(0,e.indexOf("{")).includes("key")}a(Na,"hasIdempotencyKey");function Pa(t){let[,e,n=t]=Ld.exec(
t)??[];return e?Re(e):n}a(Pa,"withoutIdempotencyKey");function Ia(t,e,n,r){let o=0;for(let s of Dr(t,
r)){if(s.verb==="Do")return!0;if(Rn[s.verb])continue;let i=e[o++];if(!i||!Ha(s,i,n))return!1;if(s.runs)
return!0}return o===e.length}a(Ia,"journalMatches");function Ca(t,e,n){let r=0;for(let o of Dr(t,n)){
let{verb:s,target:i,header:c,runs:u}=o;if(u)return!0;let d=Rn[s],f=Hr(o,e[r]?.actor),l={event:d,reference:i??
c.reference,actor:f};if(d&&ie({...e[r++]})!==ie(l))return!1}return r===e.length}a(Ca,"pendingMatches");
function Hr(t,e){return(t.verb==="Reverse"||t.hasIndex)&&!t.hasOf?e:t.of}a(Hr,"expectedActor");function Ua(t,e){
let n={...t[0],memo:void 0,postings:void 0};return t.length===1&&ie(n)===ie({date:e})}a(Ua,"isPlainE\
ntry");function Ma({journal:t,pending:e},n){if(!t)return(e??[]).every(({event:s})=>s==="expired");let[
r]=t;if(e||t.length!==1||!r?.captures||!r.captures_actor)return!1;let o=ja("Capture",r.captures,r.captures_actor);
return o.header.reference=r.captures,jr(r.postings)&&Ha(o,r,n)}a(Ma,"isDeadlineStep");function Ha(t,e,n){
let r={date:n,...t.header},{tags:o}=t;return t.verb==="Reverse"&&(r.reverses=t.target??e.reverses),t.
verb==="Reverse"&&!t.header.date&&e.date>n&&(r.date=e.date),t.verb==="Capture"&&([r.captures,r.captures_actor]=
[t.target,t.of],r.memo??=e.memo,o=[...new Map([...Object.entries(e.tags??{}),...o])].filter(([,c])=>c)),
o.length&&(r.tags=Object.fromEntries(o)),ie({...e,postings:void 0})===ie(r)&&Wd(t,e.postings)}a(Ha,"\
entryMatches");function Wd({verb:t,amount:e,postings:n},r){if(e){let u=["debit","credit"].map(d=>({...e,
side:d,account:""}));return Tn(r,u,"side","currency")}if(!n.length)return!0;if(t!=="Post")return Tn(
r,n,"account","side","currency");let o=r.map(u=>({...u,amount:Oe(u.amount)})),s=a((u,d)=>d.filter(f=>f.
account===u.account&&f.side===u.side&&f.currency===u.currency).length,"count"),c=n.filter(u=>!Ur(u)||
s(u,r)===s(u,n)).map((u,d)=>Ur(u)?{...u,amount:o[d]?.amount}:u);return ie(o)===ie(c)&&jr(r)}a(Wd,"po\
stingsMatch");var Ur=a(t=>St(t.amount),"isComputed");function jr(t){let e=a(r=>t.filter(o=>o.side===
r),"side");return t.every(r=>!r.amount.startsWith("-"))&&Tn(e("debit"),e("credit"),"currency")}a(jr,
"isBalanced");function Tn(t,e,...n){let r=new Map;for(let[o,s]of[...t,...e].entries()){let i=JSON.stringify(
n.map(g=>s[g])),[c,u]=r.get(i)??[0n,1n],[d="",f="1"]=Oe(s.amount).split("%"),[l="",p=""]=d.split("."),
[m,w]=[BigInt(l+p),BigInt(f)*10n**BigInt(p.length)];r.set(i,[c*w+(o<t.length?m:-m)*u,u*w])}return[...r.
values()].every(([o])=>o===0n)}a(Tn,"sameTotals");function ja(t,e,n){return{verb:t,target:e,of:n,header:{},
tags:[],postings:[]}}a(ja,"newStatement");function*Dr(t,e){let n=t.matchAll(_a),r=a(()=>n.next().value?.[0]??
"","next");for(let o=r();o;o=r()){if(!Gd.includes(o))continue;let s=o==="Do"||o==="Post"?"":r(),i=s.
startsWith('"')?Re(s):void 0,c=ja(o,i,e);for(let u=r();!c.runs&&!["",";","}"].includes(u);u=r())Kd(c,
u,r);yield c}}a(Dr,"readStatements");function Kd(t,e,n){if(e==="run"&&(t.runs=!0),e==="force"&&(t.force=
!0),e==="pending"&&(t.verb=e),e==="of"&&([t.of,t.hasOf]=[Re(n()),!0]),e==="index"&&(t.hasIndex=!0),e===
"date"&&(t.header.date=n()),e==="ref"&&(t.header.reference=Re(n())),e==="memo"&&(t.header.memo=Re(n())||
void 0),e==="tag"&&t.tags.push([Re(n()),Re(n())]),e==="amount"&&(t.amount={amount:n(),currency:n()}),
e==="debit"||e==="credit"){let[r,o,s]=[Re(n()),n(),n()],i=St(o)?o:Oe(o);t.postings.push({account:r,side:e,
amount:i,currency:s})}}a(Kd,"readClause");var Da="assumed: one of these witnesses is honest, and has forgotten nothing: whoever has the keys o\
f all of them can show another history",La=/[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
function xs(t){let e="";try{e=atob(t??"")}catch{}return h(t&&btoa(e)===t,"bad base64"),Uint8Array.from(
e,n=>n.charCodeAt(0))}a(xs,"unbase64");function Lr({checkpoint:t,path:e}){h(N(t).length<=65536,"a ch\
eckpoint of more than 64 KiB"),h(!/[\0-\x09\x0b-\x1f]/.test(t),"a checkpoint with control characters"),
h(e.length<=64,"a path that is too long"),e.forEach(d=>_(d,32));let n=t.lastIndexOf(`

`);h(n>=0,"a checkpoint without signatures");let r=t.slice(0,n).split(`
`),o=t.slice(n+2).split(`
`);h(o.pop()===""&&o.length>0&&o.length<=100,"a note without signatures"),h(r.length>=3&&r.every(Boolean),
"a checkpoint without origin, size and root"),h(/^(0|[1-9][0-9]{0,18})$/.test(r[1]),"a size that is \
no number");let[s,i]=[BigInt(r[1]),xs(r[2])];h(s<2n**63n&&i.length===32,"a size or a root that canno\
t be");let c=o.map(d=>{let[f,l,...p]=d.split(" ");h(f==="\u2014"&&l&&!La.test(l),"a signature of nob\
ody");let m=xs(p.join(" "));return h(m.length>=5,"a signature that is none"),{name:l,data:m}});return{
text:t.slice(0,n+1),origin:r[0],size:s,root:M(i),signatures:c,path:e}}a(Lr,"readSeen");function qr(t){
let[e,n,...r]=t.split("+"),o=xs(r.join("+"));h(e&&!La.test(e)&&o.length===33&&o[0]===4,"no key of a \
witness");let s=M(o.subarray(1));return xe(s),h(j(e+`
`,o).slice(0,8)===n,`a part of the key of ${e} is wrong`),{name:e,id:n,key:s}}a(qr,"readWitness");function Fr(t,e,n,r,o){
if(t){h(t.origin==="juno/"+e,"a checkpoint of another ledger"),h(n.index<=t.size,"an entry that witn\
esses have not seen");let c=Br(j("\0",n.hash),n.index-1n,t.size,t.path);h(c===t.root,"an entry that \
is not the one that witnesses have seen")}if(!r.length)return h(!o,`${o} of 0 witnesses: name their \
keys`),t?["not checked: which witnesses have seen it; name their keys"]:[];h(t,"a receipt that says \
nothing of witnesses");let s=new Map;for(let{name:c,data:u}of t.signatures){let d=r.find(w=>w.name===
c&&w.id===M(u.subarray(0,4)));if(!d||s.has(d.key))continue;let f=BigInt("0x"+M(u.subarray(4,12)).padStart(
1,"0")),l=N(`cosignature/v1
time ${f}
${t.text}`),p=u.length===76&&f<=253402300799n;h(p&&Ft(d.key,l,u.subarray(12)),`${c} did not sign tha\
t`);let m=new Date(Number(f)*1e3).toISOString();s.set(d.key,`${c} has seen it in the one history tha\
t it knows, at ${m} or before`)}let i=new Set(r.map(c=>c.key)).size===r.length;return h(i,"two witne\
sses with the same key"),h(o>=1&&o<=r.length,`${o} of ${r.length} witnesses`),h(s.size>=o,`${s.size}\
 witnesses have cosigned, want ${o}`),[...s.values()].map(c=>`proven: ${c}`)}a(Fr,"checkSeen");function Gr(t,e){if(e===void 0)return[];let n=/^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(e);h(n,"known: wa\
nt the index of an entry, a slash and its whole hash");let r=BigInt(e.slice(0,-65)),o=t.index+BigInt(
t.chain.length-1),s=`the receipt has the chain hashes of entries ${t.index} to ${o}`;h(t.index<=r&&r<=
o,`${s}, and not of the known entry ${r}`);let i=t.chain[Number(r-t.index)]===e.slice(-64);return h(
i,`a receipt of another history: its entry ${r} is not the known one`),[`proven: entry ${t.index} is\
 in the history that leads to the entry ${r} that you know`]}a(Gr,"checkKnown");var zd=/--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu,
Vd=/^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s,Yd=`
  account_changes account_statement accounts accounts_history assertions balance balance_sheet
  balance_sheet_by balances callers commands currencies diffs entry_references events guards
  import_links imports income_statement income_statement_by journal journal_tags keys log
  modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g);function Zd(t){let e=a(u=>t[u]??"","at"),n=[],r=[],o=[{owner:"",
selects:!1}],[s,i]=[0,0];t.forEach((u,d)=>{let[f,l]=[o.at(-1),e(d-1)];if([".",":","@","#"].includes(
l)&&u!=="("&&u!==")")return;let p=u==="from"&&f.selects&&l!=="distinct";if(u==="as")i=l===")"?s-1:d-
1;else if(u==="("&&["as","materialized"].includes(l)){o.push({owner:e(i),selects:!1});let m=e(i).replace(
/^["']+|["']+$/g,"");["with","recursive",","].includes(e(i-1))&&n.push(m)}else u==="("?(o.push({owner:f.
owner,selects:!1}),s=d):u===")"&&o.length>1?o.pop():u==="select"?f.selects=!0:u==="balance"&&e(d+1)===
"("&&["select",","].includes(l)?r.push([f.owner,"balance("]):(p||u==="join"||u==="table")&&r.push([f.
owner,e(d+1)+(e(d+2)==="("?"(":"")])});let c=new Set([""]);for(let[u,d]of r.reverse())c.has(u)&&c.add(
d);return{own:n,used:c}}a(Zd,"outline");function Xd(t,e){let n=a(r=>[r,`${r}(`,`"${r}"`].some(o=>e.has(
o))&&!t.includes(r),"isUsed");return new Set(t).size===t.length&&Yd.some(n)}a(Xd,"readsLedger");function qa(t,e){
let n=t.match(zd)??[],r=n.filter(f=>!/^(?:--|\/\*|[`[\]])/.test(f)).map(f=>f.toLowerCase()),o=r[0]===
"explain"||n.some(f=>Vd.test(f)),{scope:s,timezone:i="UTC"}=e,{own:c,used:u}=Zd(r),d=[];return s&&d.
push(`not proven: anything about accounts outside the scope ${JSON.stringify(s)}; the statement was \
answered as if they did not exist`),(o||!Xd(c,u))&&d.push("not proven: that the rows say anything ab\
out the ledger; the statement does not plainly read one of its tables"),c.length&&d.push(`not proven\
: that these are tables of the ledger, since the statement defines them itself: ${JSON.stringify(c.join(
", "))}`),i!=="UTC"&&!i.includes("@")&&d.push("not proven: which version of the time zone data the n\
odes used"),d}a(qa,"queryLimits");var bs=["any","integer","text","amount","real","bytes","boolean","index","time"],Jd=bs.slice(1,6),Qd={
any:"text",index:"integer",time:"text"};function Wr(t){return h(bs.includes(t),"an unknown type"),Uint8Array.
of(bs.indexOf(t))}a(Wr,"typeByte");function kn(t){return h(typeof t=="string","a text that is not a \
string"),ae(N(t))}a(kn,"textBytes");function ef(t){if(!Number.isFinite(t))return String(t);if(t===0)
return Object.is(t,-0)?"-0.0":"0.0";let e=Math.abs(t);return e<1e-4||e>=1e16?t.toExponential().replace(
/([+-])(\d)$/,"$10$2"):Number.isInteger(t)?`${t}.0`:String(t)}a(ef,"realText");function tf(t){let e=new Uint8Array(
8),n=new DataView(e.buffer);return t.startsWith("NaN:")?(e.set(_(t.slice(4),8)),h(Number.isNaN(n.getFloat64(
0)),"a NaN that is a number")):(n.setFloat64(0,Number(t)),h(t!=="NaN"&&ef(Number(t))===t,"a value th\
at is not of type real")),e}a(tf,"realBytes");function nf(t,e){if(t==="time"){let r=/^\d{4}-/.test(e)?
Date.parse(e):NaN,o=!Number.isNaN(r)&&new Date(r).toISOString()===e;return h(o,"a value that is not \
of type time"),BigInt(r)}let n=/^(0|-?[1-9]\d{0,18})$/.test(e)&&BigInt.asIntN(64,BigInt(e))===BigInt(
e);return h(n,`a value that is not of type ${t}`),BigInt(e)}a(nf,"integerOf");function Fa(t){return h(
t==="true"||t==="false","a value that is not of type boolean"),+(t==="true")}a(Fa,"truth");function vs(t,e){
h(typeof e=="string"&&t!=="any","a value that is not a string, or has no type");let n=Wr(t);return t===
"text"||t==="amount"?k(n,kn(e)):t==="bytes"?k(n,ae(_(e))):t==="real"?k(n,tf(e)):t==="boolean"?k(n,K(
Fa(e),1)):k(n,K(BigInt.asUintN(64,nf(t,e)),8))}a(vs,"valueBytes");var Es=a(t=>JSON.stringify(Object.
keys(t).sort()),"fieldsOf");function Ga(t){if(Es(t)==='["type","value"]')return vs(t.type,t.value);h(
Es(t)==='["hex","type"]'&&["text","amount"].includes(t.type),"a bad value");let e=_(t.hex),n=new TextDecoder(
"utf-8",{ignoreBOM:!0}).decode(e);return h(M(N(n))!==t.hex,"UTF-8 in hexadecimal digits"),k(Wr(t.type),
ae(e))}a(Ga,"typedBytes");function Wa({name:t,...e}){let n=t===void 0||t!==null&&/^[A-Za-z_]\w{0,63}$/.
test(t);h(n,"an argument with a name that no parameter has");let r=e.type==="null"&&Es(e)==='["type"\
]';return k(kn(t??""),r?Uint8Array.of(0):Ga(e))}a(Wa,"argumentBytes");function Ka(t,e){let n=Qd[t]??
t;if(e===null)return Uint8Array.of(0);if(typeof e=="string")return n==="boolean"?vs("integer",String(
Fa(e))):vs(n,e);let o=n==="boolean"&&e.type==="integer"&&/^[01]$/.test(e.value??"")||e.type===n&&e.value!==
void 0;return h(Jd.includes(e.type)&&!o,"a cell with a type that it cannot have"),Ga(e)}a(Ka,"cellBy\
tes");var Kr="juno query receipt 1",rf=18,of=1e6,za=["dialect","timezone","quotients","parameters","user",
"database","scope"],Os=/^[ \t\r\n]*set/i,sf="assumed: nobody has the keys of a third or more of the \
voters of any epoch, however old: whoever has can sign any rows, at an entry of that epoch or an inv\
ented one";function zr(t){try{let e=typeof t=="string"?N(t):t;return e.length>32<<20?!1:An(e,!0).format.
startsWith(Kr.slice(0,-1))}catch{return!1}}a(zr,"isQueryReceipt");function af(t){let e=t.at;t.version(
1);let n={node:t.u32(),term:t.u64(),asked:t.hex(32),at:t.position()};return h(n.node,"a reading of n\
o node"),{...n,answer:t.hex(32),body:t.since(e),key:t.hex(8),signature:t.bytes(64)}}a(af,"readReadin\
g");function cf({sql:t,settings:e,args:n,at:r}){let o=a(([u,d])=>za.includes(u)&&d!=="","known"),s=typeof e==
"object"&&!Array.isArray(e);h(s&&Object.entries(e).every(o),"a bad setting"),h(typeof t=="string"&&!Os.
test(t),"a statement with settings in its text"),h(typeof r=="bigint"&&r>0n,"a statement that was no\
t asked at an entry");let i=za.filter(u=>u in e).map(u=>`${u} = '${e[u].replaceAll("'","''")}'`).join(
", "),c=Vt.create().update(N("juno1/typed-query"));return c.update(kn(i?`SET STATEMENT ${i} FOR ${t}`:
t)),c.update(z(0)).update(K(r,8)).update(z(n.length)),n.forEach(u=>c.update(Wa(u))),M(c.digest())}a(
cf,"questionHash");function uf({columns:t,rows:e}){h(t.length&&e.length*t.length<=of,"no columns, or\
 too many cells");let n=Vt.create().update(N("juno1/rows")).update(z(t.length));return t.forEach(({name:r,
type:o})=>n.update(kn(r)).update(Wr(o))),e.forEach(r=>{h(Array.isArray(r)&&r.length===t.length,"a ro\
w of another width"),n.update(Uint8Array.of(1)),r.forEach((o,s)=>n.update(Ka(t[s].type,o)))}),M(n.update(
Uint8Array.of(0)).update(K(e.length,8)).digest())}a(uf,"rowsHash");function df(t){kt(t.format,"juno \
query receipt",1),h(t.format===Kr,`this program knows the format "${Kr}"`),h(t.epochs.length<=4096&&
t.readings.length<=100,"too many epochs or readings");let{index:e,previous_hash:n}=t.position;h(typeof e==
"bigint","an index that is no number");let r=S(_(t.position.header),xt);return{words:t,genesis:S(_(t.
genesis),Pe),ends:t.epochs.map(o=>({before:M(_(o.previous_hash,32)),entry:S(_(o.entry),De),certificate:S(
_(o.certificate),Ye)})),header:r,asked:cf(t.query),at:{index:e,hash:ne(M(_(n,32)),e,r)},answer:uf(t),
readings:t.readings.map(o=>S(_(o.bytes),af)),seen:t.witnessed===void 0?void 0:Lr(t.witnessed)}}a(df,
"readParts");function ff(t){let e=t.words,{sql:n,settings:r,args:o,at:s}=e.query,{previous_hash:i,header:c}=e.
position,[u,d]=[bt(t.header.term),Le(t.header.time)];return{format:Kr,cluster:t.genesis.ledger,query:{
sql:n,settings:r,args:o,at:s},columns:e.columns.map(({name:f,type:l})=>({name:f,type:l})),rows:e.rows,
position:{...t.at,term:u,time:d,previous_hash:i,header:c},readings:t.readings.map((f,l)=>({node:`nod\
e${f.node}`,bytes:e.readings[l].bytes})),epochs:e.epochs.map(({previous_hash:f,entry:l,certificate:p},m)=>({
index:t.ends[m].entry.index,previous_hash:f,entry:l,certificate:p})),genesis:e.genesis,witnessed:e.witnessed&&
{checkpoint:e.witnessed.checkpoint,path:e.witnessed.path}}}a(ff,"inWords");function hf(t){h(t.length<=
32<<20,"a receipt of more than 32 MiB");try{let e=An(t,!0),n=df(e);return h(ie(e)===ie(ff(n)),"words\
 that are not those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no query receipt\
: ${e}`)}}a(hf,"readQueryReceipt");function lf(t,e){let n=[];for(let o of t.readings){let[s,i]=[`nod\
e${o.node}`,e.voters.get(o.node)];h(i&&!n.includes(s),`a signature of ${s}, who is no voter or twice`),
h(Ee(o.term)===e.epoch,`${s} signed in another epoch`),h(o.key===V(i),`a signature under a key that \
is not that of ${s}`),be(i,rf,t.genesis.ledger,o.body,o.signature,s),h(o.asked===t.asked,`${s} signe\
d another statement, setting, argument or index`),h(pe(o.at,t.at),`${s} signed another position`),h(
o.answer===t.answer,`${s} signed other rows or columns`),n.push(s)}let r=`${n.length} of the ${e.faulty+
1} voter signatures`;return h(n.length>e.faulty,`the result has ${r} that it needs`),n}a(lf,"checkRe\
adings");function Et(t,e,n=[],r=n.length,o,s){let i=Wt(e),c=hf(typeof t=="string"?N(t):t),{query:u,columns:d,
rows:f,position:l}=c.words,[p,{index:m,hash:w}]=[c.genesis.ledger,c.at],g=Pr(c.genesis,o,i),x=vt(c.genesis,
c.ends);h(m>=u.at,"a position before the entry that was asked for");let T=m>1n||l.previous_hash===c.
genesis.origin;h(T,"a first entry that follows no genesis"),h(c.header.time>=it(x,c.header.term,c.at).
time,"an entry older than its epoch");let[y,O]=[x.at(-1).members,Le(c.header.time)],E=lf(c,y),v=Fr(c.
seen,p,c.at,n.map(qr),r),b={ledger:p,epochs:x,index:m,term:c.header.term,chain:[w],committedIn:me},I=[
`proven: that is the result at entry ${m} of ${O} in ledger ${p}`,`because that was signed in epoch ${y.
epoch} by ${E.join(", ")}; it needs ${y.faulty+1} of the voters' signatures`,`proven: the chain hash\
 of entry ${m} is ${w}`,...qa(u.sql,u.settings),...Gr(b,s),...v.map($=>`${$}; witnesses check the en\
try, and not the rows`),...Ir(b,g,i),`assumed: at most ${y.faulty} of those ${y.voters.size} voters \
lie`,sf,"not proven: that later entries have not changed the result"];return i||I.push("not proven: \
that this is the ledger you mean; compare its hash"),{ledger:p,...u,index:m,hash:w,time:O,columns:d,
rows:f,proven:I.map(Ce)}}a(Et,"verifyQuery");function Va(t){let e=a(r=>Ce(ie(r)),"json"),n={dialect:"\
juno",timezone:"UTC",...t.settings};return[`proven: the statement ${e(t.sql)}`,`with settings ${e(n)}\
 and arguments ${e(t.args)}`,`has the columns ${e(t.columns)}`,`and exactly ${t.rows.length} ${t.rows.
length===1?"row":"rows"}:`,...t.rows.map(r=>`    ${e(r)}`),...t.proven]}a(Va,"querySentences");var Ze=class extends Y{static{a(this,"UnprovenResult")}proven;constructor(e,n){super(e),this.proven=
n}},Yr=class extends Y{static{a(this,"NotApplied")}proven;constructor(e,n){super(e),this.proven=n}};
function pf(t){let{status:e,code:n,value:r,message:o}=t,s=k(K(["ok","refused"].indexOf(e)+1,1),Vr(n),
Vr(r)),i={status:e,code:n,value:r,message:o},c=BigInt(t.gas??0);return c&&(h(c>0n&&c<=me,"gas that i\
s no number"),i={...i,gas:c,at:t.at||void 0,effects:t.effects},s=k(s,z(c),Vr(t.at??""),_(t.effects,32))),
s=k(K(c?2:1,1),s,Vr(o)),{...S(s,Rr),status:e,words:i}}a(pf,"readClaimed");function Vr(t){return h(typeof t==
"string","a field of the result that is not a string"),ae(N(t))}a(Vr,"text");function mf(t,e){switch(ve[t]){case"\
command":return S(e,de);case"batch":return S(e,ot);case"key":return S(e,bn)}}a(mf,"readSigned");function gf(t){
let{batch:e,answers:n,links:r,certificate:o}=t,s=S(_(t.entry.bytes),De),i=a(c=>({before:Sn(c.previous_hash),
entry:S(_(c.entry),De),certificate:S(_(c.certificate),Ye)}),"readEnd");return h(r.length<=131072&&t.
epochs.length<=4096,"too many links or epochs"),{entry:s,before:Sn(t.entry.previous_hash),signed:mf(
s.type,s.payload),signer:t.signer===void 0?void 0:Sn(t.signer),cosigners:(t.cosigners??[]).map(Sn),head:e&&
S(_(e.head),ot),path:(e?.path??[]).map(Sn),result:t.result&&pf(t.result),answers:n.map(c=>S(_(c.bytes),
ds)),links:r.map(c=>S(_(c),xt)),certificate:S(_(o.bytes),Ye),ends:t.epochs.map(i),genesis:S(_(t.genesis),
Pe),seen:t.witnessed===void 0?void 0:Lr(t.witnessed)}}a(gf,"readParts");function Sn(t){return _(t,32),
t}a(Sn,"hex32");var Ya=a(t=>t.length?t:void 0,"unlessEmpty");function yf(t,e){let{entry:n,certificate:r,
signed:o,head:s}=t,i;if(o?.kind===te){let{key:f,request:l,expires:p,language:m,text:w}=o;i={key:f,request:l,
expires:p,language:m,text:w},i={...i,gas:o.gas||void 0,cosigners:Ya(o.cosigners)}}let c=s&&o?.kind===
te?o.request-s.first:0n,u=s&&{place:c,count:s.count,head:e.batch.head,path:e.batch.path},d=r.votes.map(
f=>`node${f.node}`);return{format:`juno receipt ${o?.kind===te&&o.deal?3:t.seen?2:1}`,cluster:t.genesis.
ledger,entry:{index:n.index,hash:ne(t.before,n.index,n),term:bt(n.term),time:Le(n.time),type:ve[n.type],
command:i,previous_hash:e.entry.previous_hash,bytes:e.entry.bytes},signer:e.signer,cosigners:Ya(t.cosigners),
batch:u,result:t.result?.words,answers:t.answers.map((f,l)=>({node:`node${f.node}`,bytes:e.answers[l].
bytes})),links:e.links,certificate:{index:r.at.index,term:bt(r.term),nodes:d,bytes:e.certificate.bytes},
epochs:t.ends.map(({entry:f},l)=>{let{previous_hash:p,entry:m,certificate:w}=e.epochs[l];return{index:f.
index,previous_hash:p,entry:m,certificate:w}}),genesis:e.genesis,witnessed:t.seen&&{checkpoint:e.witnessed.
checkpoint,path:e.witnessed.path}}}a(yf,"inWords");function Zr(t){h(t.length<=32<<20,"a receipt of m\
ore than 32 MiB");try{let e=An(t);kt(e.format,"juno receipt",3);let n=gf(e);return h(ie(e)===ie(yf(n,
e)),"words that are not those of its bytes"),n}catch(e){throw e instanceof Y?e:new Y(`this is no rec\
eipt: ${e}`)}}a(Zr,"readReceipt");function wf(t,e,n=[],r=n.length,o,s){let i=Xe(t,e,n,r,o,s);if(zr(t))
return i;let{entry:c,result:u}=Zr(typeof t=="string"?N(t):t),d="the receipt does not prove that the \
command was applied";if(!u&&ve[c.type]==="command")throw new Ze(`${d}: it has no result`,i);if(u&&u.
status!=="ok")throw new Yr(`${d}: it was refused with ${u.code}`,i);return i}a(wf,"verify");function Xe(t,e,n=[],r=n.
length,o,s){let i=Wt(e);if(zr(t))return Va(Et(t,e,n,r,o,s));let c=Zr(typeof t=="string"?N(t):t),{entry:u,
certificate:d,links:f}=c,l=c.genesis.ledger,p=Pr(c.genesis,o,i),m=vt(c.genesis,c.ends),{members:w,voted:g}=_r(
On(c.genesis,d.term),m,d);h(u.index>1n||c.before===c.genesis.origin,"a first entry that follows no g\
enesis");let x={index:u.index,hash:ne(c.before,u.index,u)};it(m,u.term,x);let T=[x.hash];if(pe(x,d.at))
h(!f.length,"links that lead nowhere");else{let $=x;for(let U of f){let P=$.index+1n;$={index:P,hash:ne(
$.hash,P,U)},it(m,U.term,$),T.push($.hash)}let q=$.index+1n===d.at.index&&$.hash===d.before;h(q,"a c\
hain that does not lead to the certificate"),vn([u,...f,d.first]),T.push(d.at.hash)}let y=`entry ${u.
index} (${ka(ve[u.type])}) of ${Le(u.time)}`,O=xf(c),{result:E,problem:v}=bf(c,x,m.at(-1).members),b={
ledger:l,epochs:m,index:u.index,term:u.term,chain:T,committedIn:d.term},I=[`proven: ${y} is in ledge\
r ${l}`,`proven: its chain hash is ${x.hash}, and with it everything before it`,g.length?`because ${g.
length} of the ${w.voters.size} voters of epoch ${w.epoch} signed that entry ${d.at.index} is final:\
 ${g.map($=>`node${$}`).join(", ")}`:`because the chain leads to the recovery at index ${d.at.index}\
, which the ledger's id covers; no voter attests that entry`,...Sa(ve[u.type],!!c.result?.value),...O,
...E,...Fr(c.seen,l,x,n.map(qr),r),...Gr(b,s),...Ir(b,p,i),`assumed: at most ${w.faulty} of those ${w.
voters.size} voters lie`,n.length?Da:Sr];if(i||I.push("not proven: that this is the ledger you mean;\
 compare its hash"),v)throw new Ze(v,I.map(Ce));return I.map(Ce)}a(Xe,"verifyAnyResult");function Za(t,e){
let n=t.genesis.clients.find(r=>r.key===e)?.name;return n?`proven: the genesis says that this is a k\
ey of ${JSON.stringify(n)}`:"attested only: whose key that is; the genesis does not know it, the vot\
ers accepted it"}a(Za,"owner");function xf(t){let{signed:e,signer:n,head:r}=t,o=On(t.genesis,t.entry.
term);if(!e)return h(!n&&!t.cosigners.length&&!r,"a signer, of an entry that has none"),[];let s=e;if(e.
kind===te&&e.form===1){h(r&&r.key===e.key,"a command of a batch, without the head of its batch");let f=e.
request-r.first;h(f>=0n&&f<r.count,"a command that is not in its batch");let l=Br(j("\0",t.entry.payload),
f,r.count,t.path);h(l===r.root,"a command that is not in its batch"),s=r}else h(!r,"a batch, of an e\
ntry that is in none");h(n&&V(n)===s.key,"the key of somebody who did not sign"),xe(n),be(n,s.kind,o,
s.body,s.signature,"the client");let i=e.kind===te?`request ${e.request}, ${JSON.stringify(e.text)}`:
"it",c=[`proven: key ${s.key} signed ${i}`,Za(t,n)],[u]=e.kind===te&&e.language===3?Mr(e.text):[];if(u){
let f=JSON.stringify(u);c.push(`proven: that key signed for the caller ${f}; the ledger does not che\
ck that name`)}let d=[...t.cosigners];return e.kind===te&&e.cosigners.forEach((f,l)=>{let p=d[0];if(!p||
V(p)!==f){c.push(`not proven: that key ${f} signed it, which it names`);return}xe(p),be(p,te,o,e.cosigned,
e.cosignatures[l],"a cosigner"),c.push(`proven: key ${f} signed it too`,Za(t,p)),d.shift()}),h(!d.length,
"a key of no cosigner"),c}a(xf,"checkSigner");function bf(t,e,n){let{signed:r,result:o,answers:s}=t;
if(!o)return h(!s.length,"answers without a result"),{result:r?["not claimed: what came of it"+(r.kind===
te?"; the receipt holds no result, and the command may have been refused":"")]:[]};let i=["noop","te\
rm-start"].includes(ve[t.entry.type]??"")&&o.words.gas;h(i||r&&r.kind!==yt,"a result of an entry tha\
t has none");let c=r&&r.kind!==yt?r.request:t.entry.index,u=t.genesis.clients.find(g=>g.key===t.signer)?.
name??s[0]?.client,d=new Set;for(let g of s){let[x,T]=[`node${g.node}`,n.voters.get(g.node)],y=g.client===
u&&g.request===c&&pe(g.at,e);h(y&&g.command===t.entry.payloadHash,"an answer about something else"),
h(g.result.hash===o.hash,"an answer with another result"),h(T&&!d.has(g.node),`an answer of ${x}, wh\
o is no voter or answered twice`),h(g.key===V(T),`an answer under a key that is not that of ${x}`),be(
T,wa,t.genesis.ledger,g.body,g.signature,x),d.add(g.node)}let f=s.some(g=>g.result.message===o.message);
if(h(f||!s.length,"a message that is not that of any answer"),d.size<=n.faulty){let g=`it has ${d.size}\
 of the ${n.faulty+1} voter signatures that it needs`;return{result:[],problem:`the result is not pr\
oven: ${g}; the entry itself is proven`}}let l=o.value&&JSON.stringify(o.value),p=[o.status,o.code,l].
filter(Boolean).join(" "),m=n.faulty+1,w=`it has ${d.size} of the voters' signatures, and needs ${m}`;
return{result:[`proven: its result is ${p}; ${w}`]}}a(bf,"checkResult");var As=2n**52n,$n=a(()=>BigInt("0x"+M(is(8))),"random64"),Xr=a(()=>As+$n()%As,"newCallTag"),Jr=a(()=>M(
is(16)),"newIdempotencyKey");function _n(t){try{let{expires:e,request:n}=S(t,de);return e/As===1n?n:
void 0}catch(e){if(e instanceof Y)return;throw e}}a(_n,"taggedRequest");async function Qr(t,e,n){let o=on(
"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",[e,n]),[s]=(await t.ask("/v1/qu\
ery",o)).rows;if(!s)throw new Q(`the gateway does not show request ${n} of ${e} yet`);return Number(
s[0])}a(Qr,"findRequest");async function vf(t,e,n,r){async function o(s){return(await t.ask(`/v1/ent\
ries/${s}`)).payload_hash===j("",r)}return a(o,"isAt"),!e.replayed&&await o(e.index)?!0:o(await Qr(t,
e.client,n))}a(vf,"isOwn");async function Xa(t,e,n){let[r,o]=[Ut(e),_n(e)],i=await t.askWrite("/v1/c\
ommands?confirm=1",{command:r}).catch(u=>{if(!o||!(u instanceof L)||u.status!==409)throw u;if(u.details.
reason!=="number_too_old")return;let d=new ke(`409: the gateway says that request ${o} is too old, w\
hich cannot be verified: check that the command is not in the log before you send it again`);throw d.
details=u.details,d}),c=i?.payload_hash===j("",e);delete i?.payload_hash;try{if(i&&(!o||c||await vf(
t,i,o,e)))return{...i,command:r};await n()}catch(u){let d=`the outcome of request ${o} cannot be con\
firmed: ${u}`;throw new Q(d,{cause:u})}throw new Ue(`409: request ${o} is that of another command`)}
a(Xa,"submitOnce");async function eo(t,e,n,r){for(let o=0;;)try{return await t()}catch(s){let i=s instanceof
L&&!(s instanceof Q);if(s instanceof Ue||s instanceof ke||i&&!o)throw s;if(i||!await e.backOff(s,++o,
r))throw n(s)}}a(eo,"untilKnown");async function Bn(t,e,n){let{text:r}=await t.send(`/v1/entries/${n}/receipt`),o=Zr(N(r));return h(o.
genesis.ledger===e,`the receipt is of ledger ${o.genesis.ledger}`),h(o.entry.index===BigInt(n),`the \
receipt is of entry ${o.entry.index}, not ${n}`),{text:r,r:o}}a(Bn,"fetchReceipt");function Ja({entry:t,
signed:e},n){if(_n(n)||e?.kind!==te)return t.payloadHash===j("",n);let r=a(s=>`${s.key} ${s.request}\
 ${s.language} ${s.gas} ${s.cosigners}`,"fields"),o=S(n,de);return r(e)===r(o)&&e.text===o.text}a(Ja,
"isOfPayload");async function Ef(t,e,n,r){let{head:o,signed:s,entry:i}=n,c=o&&s?.kind===te&&s.request-
o.first===BigInt(r);h(c,`entry ${i.index} is not command ${r} of a batch`);let u=await Bn(t,e,Number(
i.index)-r);return Xe(u.text,e),u.r}a(Ef,"firstOfBatch");async function Of(t,e,n,r){let[o,s]=[rn(r.command),
n.entry.index],i=`entry ${s} is not the command that was sent`;if(!Ja(n,o)){h(r.replayed,i);let c=await Qr(
t,r.client,S(o,de).request),{text:u,r:d}=await Bn(t,e,c);Xe(u,e),h(Ja(d,o)&&d.result&&!d.result.words.
gas,i),h(d.result.value.startsWith(`replay of entry ${s} at `),i)}}a(Of,"checkSent");async function Qa(t,e,n,r){
let[o,s]=[n.entry.index,r.entry],c=s&&S(rn(r.command),de).form===1?await Ef(t,e,n,s):n;if(await Of(t,
e,c,r),!n.result)return;let{status:u,code:d,value:f,message:l}=n.result,m=(d==="E-CONFLICT"&&r.code===
"E-ID"&&/^the payment/.test(l)||d===(r.code??""))&&f===(r.value??""),w=r.status===(u==="ok"?"applied":
"refused");h(m&&w,`entry ${o} has another result`)}a(Qa,"checkOutcome");async function ec(t,e,n){let r=S(
n,de),{client:o}=await t.ask(`/v1/keys/${r.key}`),s=await Qr(t,o,r.request),{text:i,r:c}=await Bn(t,
e,s),{answers:u}=c;try{Xe(i,e)}catch(p){if(!(p instanceof Ze))throw p;u=[]}let{signed:d}=c;if(h(d?.kind===
te,`entry ${s} is not a command`),h(d.request===r.request,`entry ${s} has another request number`),h(
d.expires!==r.expires,`entry ${s} is the command that was sent`),d.key===r.key)return;let f=a(p=>c.genesis.
clients.find(m=>V(m.key)===p)?.name,"owner"),l=u[0]?.client??f(d.key);h(l&&l===f(r.key),`entry ${s} \
is not proven to be this client's`)}a(ec,"proveTaken");var In=63,ks="the deal's deadline has passed, but it can execute while deadlines are held";function Ss(t){
if(typeof t=="string")return t;let e=en(t);if(e.length===1)return e[0].text;if(!ir(e))throw new RangeError(
"a deal is one Group: at most 65,000 bytes, no groups");return tn(e).text}a(Ss,"dealText");function oc(t){
let e=[{}],n=/"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]/gs,r=/"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;for(let o=0,
s=0,i="";;){let c=Object.assign(s?r:n,{lastIndex:o}),u=c.exec(t)?.[0];if(!u)return e;let d=e.at(-1),
f="Do"in d&&i!=="id"?"Do":i;!s&&"{;".includes(u)?e.push({}):u[0]!=='"'?d[u]??="":/^[a-z]/i.test(f)&&
(d[f]=Re(u)),[o,i]=[c.lastIndex,i==="Reverse"?"":u],s+=+(u==="(")-+(u===")")}}a(oc,"statementsOf");var Kt=a(
(t,e)=>oc(t).find(n=>n[e])?.[e],"firstClause");function to(t){let e=Se(t)===3&&Kt(t,"ref");if(e)return e;
throw new RangeError('a deal needs a reference: write Post ref "NAME" \u2026, or Group ref "NAME" { \u2026 }')}
a(to,"dealReference");var Pn=a(t=>console.warn(`juno: ${t}`),"warn"),sc=a(t=>t-Ht<Date.now(),"isLate");
function*tc(t,e){for(let n of oc(t))n.Open&&!n.owner?yield`the sender will own the account ${W(n.Open)}`:
n.Do?.trimStart().startsWith("CreateAccount")?yield`the sender will own the account of ${W(n.Do)}`:"\
pending"in n&&!n.holder&&(yield`the sender will be the holder of ${W(n.ref??"")}, and can capture an\
y part of it, also after the deal's deadline`);Kt(t,"id")||(yield"the deal has no id: no cosigner ca\
n withdraw it, and it executes twice if two parties propose it"),un(e+1n)?sc(e)&&(yield ks):yield"th\
e deal has no deadline"}a(tc,"dealWarnings");function $s(t){/^\s*Group\s+ref\s*"(?:[^"\\]|\\.)*"\s*\{\s*\}/.
test(t)&&Pn("an empty group ends no deal that another client has proposed; a cosigner uses withdrawD\
eal")}a($s,"warnOfEmptyGroup");var ic=a((t="")=>({reference:`withdrawn:${j("",N(t)).slice(0,40)}`,body:`\
{ Do id ${W(t)} "(do unit)" }`}),"idWithdrawal"),Af={open:"another proposal with its id can still ex\
ecute; cancel the deal to end them all",paid:"it is already paid, by another command with its id",superseded:"\
another command has used its id, so the agreement may have executed",unknown:"another proposal with \
its id may have executed, or may still execute"};function nc(t,e){let n=Kt(t,"id")&&Af[e];return n?[
`deal ${W(to(t))}: ${n}`]:[]}a(nc,"idWarnings");var ac="1 FROM entry_references WHERE reference = ?",
Rs="item FROM trial WHERE command = ? AND signers = ? AND what = 'code'",cc="valid_to_index IS NULL",
uc=a(t=>async(e,...n)=>(await t.run(`SELECT ${e} LIMIT 1`,n)).rows[0]?.[0],"cellsOf");async function dc(t,e){
let n=uc(t),r=`min(subject) FROM keys WHERE role IN ('client', 'operator') AND ${cc}`,{reference:o,body:s}=ic(
e);return!e||await n(Rs,`Group ${s}`,await n(r))!=="E-ID"?"open":await n("1 FROM transfers WHERE pay\
ment_id = ?",e)?"paid":await n(ac,o)?"withdrawn":"superseded"}a(dc,"stateOfID");async function Tf(t,e){
let n=uc(t),r="subject FROM keys WHERE key_id = ?",o="1 FROM settings WHERE name = 'deadlines_held_a\
t'",s=await n(r,e.sender.key);if(!s&&!e.id)return["unknown","unknown"];let i=e.warnings.includes(ks)&&
!await n(o)?"expired":"open";for(let u of[e.sender,...e.cosigners])await n(`${r} AND NOT (${cc})`,u.
key)&&(i="revoked");let c=await dc(t,e.id);return c==="superseded"&&!s?["unknown","unknown"]:(c!=="o\
pen"&&(i=c),s&&await n(`${ac} AND actor = ?`,e.reference,s)&&(await n(Rs,e.text,s)?i!=="paid"&&i!=="\
superseded"&&(i=await n(Rs,`Group ref ${W(e.reference)} { }`,s)?"superseded":"withdrawn"):i="execute\
d"),[i,c])}a(Tf,"dealState");function _s(t){try{let e=S(t,de);return e.cosigners.length&&e.expires===
1n&&un(e.request)?e:void 0}catch(e){if(e instanceof Y)return;throw e}}a(_s,"readProposal");function Nn(t){
if(!(t instanceof Uint8Array))throw new TypeError("want the bytes of a deal's file");let e=_s(t);return h(
e,"the file holds no deal: it is damaged, or a command with a request number"),e}a(Nn,"wantProposal");
var Ts=a(t=>k(t,N("deal")),"proposed"),rc=a(t=>t.some(Boolean),"isSigned"),no=class{constructor(e,n,r){
this.gateway=e;this.genesis=n;this.key=r}gateway;genesis;key;static{a(this,"Dealer")}get signer(){if(!this.
key)throw new TypeError("a deal has to be signed: open the ledger with a key");return this.key}sign(e){
return wt(this.signer,te,this.genesis.ledger,e)}async findKey(e,n){let r=`SELECT subject, public_key\
 FROM keys WHERE role IN ('client', 'operator') AND ${e} = ? ORDER BY valid_to_index IS NOT NULL, ke\
y_id LIMIT 1`,[o]=(await this.gateway.run(r,[n])).rows;return o?{name:String(o[0]),key:String(o[1])}:
this.genesis.clients.find(s=>n===(e==="subject"?s.name:V(s.key)))}async keyOf(e){if(/^[0-9a-f]{16}$/.
test(e))return e;let n=await this.findKey("subject",e);if(n)return V(n.key);throw new RangeError(`no\
 client "${e}" is visible; a limited sender gives the key id`)}altered(e){let{ledger:n}=this.genesis;
return`bad signature of key ${e}: the deal was altered, or is for another ledger than ${n}`}async party(e,n,r){
let o=await this.findKey("key_id",e);if(o&&r){let s=Or(te,this.genesis.ledger,n);h(Ft(o.key,s,r),this.
altered(e))}return{key:e,client:o?.name,signed:!!r}}async own(e){let[n,{id:r}]=[Nn(e),this.signer];if(n.
key!==r){let o=`the deal's state is ${(await this.read(e)).state}`;throw new Y(`the sender of the de\
al is key ${n.key}, not ${r}; ${o}`)}return h(M(n.signature)===M(this.sign(Ts(n.cosigned))),this.altered(
r)),n}async propose(e,{cosigners:n,until:r}){if(!Array.isArray(n)||n.some(d=>typeof d!="string"))throw new TypeError(
"cosigners is a list of client names or key ids");if(to(e),N(e).length>65536)throw new RangeError("t\
he text of a deal has at most 64 KiB");let[o,{id:s}]=[Ht+BigInt(Date.parse($t(r))),this.signer],i=(await Promise.
all(n.map(d=>this.keyOf(d)))).sort();if(!i.length||i.length>In||new Set([s,...i]).size<=i.length)throw new RangeError(
`want 1 to ${In} different cosigners besides the sender`);let c=k(z(i.length),_(i.join(""))),u=dn(s,
o,1n,k(z(3),ae(N(e)),z(0),c));for(let d of tc(e,o))Pn(d);return k(u,this.sign(Ts(u)),new Uint8Array(
64*i.length))}async read(e){let n=await this.terms(e);try{let[r,o]=await Tf(this.gateway,n);n.state=
r,["open","executed","paid"].includes(r)||n.warnings.push(...nc(n.text,o))}catch(r){if(!(r instanceof
L)||r instanceof Q)throw r}return n}async terms(e){let n=Nn(e),r=a((o,s)=>this.party(n.cosigners[s],
n.cosigned,rc(o)?o:void 0),"cosigner");return{ledger:this.genesis.ledger,sender:await this.party(n.key,
Ts(n.cosigned),n.signature),cosigners:await Promise.all(n.cosignatures.map(r)),text:n.text,reference:to(
n.text),until:new Date(Number(n.request-Ht)),gas:Number(n.gas),id:Kt(n.text,"id"),warnings:[...tc(n.
text,n.request)],state:"unknown"}}async cosign(e,n){let[r,{id:o}]=[Nn(e),this.signer],{text:s,warnings:i}=await this.
terms(e);return h(s===n,`the deal has another text than the agreed one: ${s}`),h(r.cosigners.includes(
o),`the sender has not named key ${o} as a cosigner`),i.forEach(Pn),r.cosignatures[r.cosigners.indexOf(
o)]=this.sign(r.cosigned),k(r.cosigned,r.signature,...r.cosignatures)}async numbered(e,n){let r=await this.
own(e),o=r.cosigners.filter((i,c)=>!rc(r.cosignatures[c]));h(!o.length,`the deal is not signed yet b\
y ${o.join(", ")}`),sc(r.request)&&Pn(ks);let s=dn(r.key,n,r.request,r.terms);return k(s,this.sign(k(
s,...r.cosignatures)),...r.cosignatures)}async warnAfterWithdrawal(e){let{key:n,text:r}=Nn(e);if(n!==
this.signer.id)return;let o=dc(this.gateway,Kt(r,"id")).catch(()=>"unknown");nc(r,await o).forEach(Pn)}async withdrawal(e,n){
if(!Nn(e).cosigners.includes(this.signer.id)){let{text:u}=await this.own(e);if(!n)return`Group ref ${W(
to(u))} { }`;h(Kt(u,"id"),"not cancelled: a deal without an id can only be withdrawn")}let{id:r,sender:o}=await this.
terms(e);h(r,`not withdrawn: the sender of the deal is key ${o.key}, and without an id only the send\
er can withdraw it; ask for that, or rotate your key`);let{reference:i,body:c}=ic(r);return`Group re\
f ${W(i)} ${c}`}};var fc={...Rn,Capture:"captured"};function hc(t){let e=t.time.slice(0,10),n=t.journal?.map(r=>{let o=!t.
command&&r.date<e?e:r.date;return{...r,date:o,force:void 0,reverses_actor:void 0}});return{...t,journal:n,
pending_changes:void 0}}a(hc,"withoutAdditions");function lc(t,e){let[n,r]=[t.journal??[],t.pending_changes??
[]];if(e?.language!==3){let c=(t.pending??[]).map(d=>["expired",d.reference,d.actor]);return e||c.push(
...n.map(d=>["captured",d.captures,d.captures_actor])),n.every(d=>!("force"in d||"reverses_actor"in d))&&
pc(r.map(mc),c)}if(!n.length&&!t.pending)return!r.length;let{client:o}=t.command,[s,i]=[0,0];for(let c of Dr(
e.text,o)){if(c.runs||c.verb==="Do")return!0;if(!Rn[c.verb]&&!Rf(c,n[s++],o)||fc[c.verb]&&!kf(c,r[i++]))
return!1}return i===r.length}a(lc,"additionsMatch");var pc=a((t,e)=>JSON.stringify(t)===JSON.stringify(
e),"same"),mc=a(t=>[t.event.replace("failed","expired"),t.reference,t.actor],"nameOf");function Rf(t,e,n){
let r=e?.reverses_actor??n,o=t.verb==="Reverse"?Hr(t,r):n;return e?.force===t.force&&r===o}a(Rf,"add\
edFieldsMatch");function kf(t,e){let{verb:n,target:r=t.header.reference,postings:o}=t,s=Hr(t,e?.actor);
if(!e||!pc(mc(e),[fc[n],r,s]))return!1;if(n!=="pending")return!0;let i=e.postings.every(f=>f.delta===
f.amount),c=["account","side","currency"],u=o.filter(Ur),d=a(f=>f.filter(l=>!u.some(p=>c.every(m=>l[m]===
p[m]))),"stated");return i&&Tn(d(e.postings),d(o),...c)&&jr(e.postings)}a(kf,"changeMatches");async function*gc(t,e,n,r,o,s){let i=Number(n),c=`follow=1&payload=1${r?"&journal=all":""}${o?"&pend\
ing=all":""}`;s&&(c+="&balances=1");for(let u=i===1?e:void 0;;){let d=1e3;try{let{url:f,response:l}=await t.
open(`/v1/entries?from=${i}&${c}`);for await(let p of Bf(l,t,f)){let m=Bs(i,()=>Sf(JSON.parse(p),i,u)),
w=Bs(i,()=>$f(m));try{Bs(i,()=>{_f(o?hc(m):m,r,w);let g=o?lc(m,w):!m.pending_changes;h(g,`the conten\
t of entry ${i} was altered`)})}catch(g){throw await ii(t,i),g}s&&(m.balances??=[]),[u,i]=[m.hash,i+
1],yield m}}catch(f){if(!Ae(f))throw f;d=Math.min(Math.max(It(f),d),jo)}await t.limit.pause(d)}}a(gc,
"followLog");function Bs(t,e){try{return e()}catch(n){throw n instanceof Y?n:new Y(`entry ${t} is ma\
lformed: ${n}`)}}a(Bs,"refuseMalformed");function Sf(t,e,n=t.prev_hash){h(t.index===e,`entry ${e} wa\
s left out`);let r=(t.prev_hash??(e===1&&n))===n;h(r,`entry ${e} does not follow the one before it`),
_(n,32),_(t.payload_hash,32);let[o,s]=t.term.split(".").map(BigInt),[i,c]=[o<<32n|s,BigInt(Date.parse(
t.time))],u={term:i,time:c,type:ve.indexOf(t.type),payloadHash:t.payload_hash};for(let l=ve.length;u.
type<0&&l<256;l++)if(t.hash===ne(n,BigInt(e),{...u,type:l}))throw new Ge(`the type of entry ${e}`);let d=t.
term===bt(i)&&t.time===Le(c),f=t.hash===ne(n,BigInt(e),u);return h(d&&f,`entry ${e} was altered`),t}
a(Sf,"checkLink");function $f(t){let e=`the content of entry ${t.index} was altered`,n=_(t.payload??
"");if(h(j("",n)===t.payload_hash,e),t.type==="key"&&delete t.command,t.type!=="command"){h(!t.command,
e);return}let[r,o]=[S(n,de),t.command];h(o.key===r.key&&BigInt(o.request)===r.request,e);let[s,i]=r.
language===3?Mr(r.text):[void 0,r.text],c=i!==r.text;if(("caller"in o||o.status==="applied"||o.text!==
r.text)&&(h(o.caller===s,e),r.text=i),(o.text??"")!==r.text){let u=r.language===3&&Na(r.text),d=i.trimStart().
startsWith("Group")||o.status!=="applied";h(u||c&&d,e),o.text=(u?Pa:Ba)(r.text)}return r}a($f,"check\
Content");function _f(t,e,n){let r=`the content of entry ${t.index} was altered`,o=t.time.slice(0,10);
if(t.type==="noop"||t.type==="term-start")return h(Ma(t,o),r);if(!n)return h(!t.journal&&!t.pending,
r);let s=t.command;if(t.pending){let c=n.language===3&&s.status==="applied";h(c&&Ca(n.text,t.pending,
s.client),r)}if(!t.journal)return;let i=n.language===3?Ia(n.text,t.journal,o,s.client):e&&Ua(t.journal,
o);h(i&&s.status==="applied",r)}a(_f,"checkMovements");async function*Bf(t,e,n){let[r,o]=[t.body.getReader(),
new TextDecoder];try{for(let s="";;){let{done:i,value:c}=await e.failover.readFeed(n,r.read());if(i)
return;let u=(s+o.decode(c,{stream:!0})).split(`
`);s=u.pop(),yield*u.filter(Boolean)}}finally{await r.cancel()}}a(Bf,"lines");var yc=1e3,Ns="SELECT kind FROM accounts WHERE name = ? LIMIT 1",wc={sql:a(t=>`SELECT log_index, op,\
 side, amount, currency, balance_after, actor, reference, date, memo, committed_at FROM postings WHE\
RE account = ? AND log_index >= ? ${t}`,"sql"),key:["log_index","op"],fields:"index _ side amount cu\
rrency balance_after client reference date memo committed_at"},xc={sql:a(t=>`SELECT log_index, refer\
ence, side, p.currency, sum(p.amount), p.actor, holder, expires_at FROM pending_postings p JOIN pend\
ing_entries USING (reference, log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= \
? ${t} GROUP BY 1, 2, 3, 4, 6, 7, 8`,"sql"),key:["log_index","reference","side","p.currency"],fields:"\
index reference side currency amount client holder expires_at"};async function ro(t,e,n){let r=await t.
run({sql:Ns,at:n},[e]);if(r.rows.length)return r;throw Xt(404,"E-NOACCT",`there is no account ${JSON.
stringify(e)}`)}a(ro,"requireAccount");async function Ps(t,e,n){let{rows:r}=await t.run({sql:"SELECT\
 1 FROM currencies WHERE name = ?",at:n},[e]);if(!r.length)throw Xt(404,"E-CURRENCY",`there is no cu\
rrency ${JSON.stringify(e)}`)}a(Ps,"requireCurrency");async function*Is(t,{sql:e,key:n,fields:r},o,s){
$e(o,"account");let i=(await ro(t,o,s.at)).head.index,c=r.split(" ");for(let u=[];;){let d=u.length?
`AND (${n}) > (${n.map(()=>"?")})`:"",f={sql:`${e(d)} ORDER BY ${n} LIMIT ${yc}`,at:i},{rows:l}=await t.
run(f,[o,u[0]??s.start??1,...u]);for(let p of l){let m=Object.fromEntries(c.map((w,g)=>[w,p[g]]));delete m.
_,yield{...m,side:m.side==="D"?"debit":"credit"}}if(l.length<yc)return;u=l.at(-1).slice(0,n.length)}}
a(Is,"accountRows");function Nf(t){return t===null?{type:"null"}:typeof t=="object"?t:typeof t!="number"?{type:typeof t==
"boolean"?"boolean":"text",value:String(t)}:{type:Number.isInteger(t)&&Math.abs(t)<2**63?"integer":"\
amount",value:`${t}`}}a(Nf,"typed");function bc(t){let[,e,n="",r="1"]=/^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.
exec(t.replaceAll(",",""))??[];if(e)return[BigInt(e+n),BigInt(r)*10n**BigInt(n.length)]}a(bc,"ratio");
function Pf(t,e){if(t.type==="null"||t.type==="any")return e.type==="null";let[n,r]=[t.value,e.value];
if(t.type!==e.type||n===void 0||r===void 0)return!1;if(t.type==="real")return Number(n)===Number(r);
if(t.type==="bytes")return n.toLowerCase()===r;if(!["integer","index","amount"].includes(t.type))return n===
r;let[o,s]=[bc(n),bc(r)];return o!==void 0&&s!==void 0&&o[0]*s[1]===s[0]*o[1]}a(Pf,"sameArgument");async function oo(t,e,n,r){
if(Os.test(n.sql))throw new RangeError("pass settings as dialect and timezone, and not in the statem\
ent");let{headers:o,text:s}=await t.send("/v1/query/receipt",n),i=o.get("Juno-Warning");i&&console.warn(
`juno: ${i}`);let c=Et(s,e),u=a(x=>x.replace(/^[ \t\r\n]+/,""),"trimmed");h(u(c.sql)===u(n.sql),"the\
 receipt is of another statement");let{dialect:d="juno",timezone:f="",scope:l,...p}=c.settings;h(r||
!l,"the receipt is limited to some accounts; pass limited: true to accept that");let m=d===(n.dialect||
"juno")&&f===(n.timezone??"");h(m&&!Object.keys(p).length,"the receipt has other settings"),h(!n.at||
c.at===BigInt(n.at),`the receipt was asked at entry ${c.at}`);let w=JSON.parse(JSON.stringify(n.args)).
map(Nf),g=w.length===c.args.length&&c.args.every((x,T)=>x.name===void 0&&Pf(w[T],x));return h(g,"the\
 receipt has other arguments"),s}a(oo,"fetchQueryReceipt");var If=4096n,Cf="SELECT subject FROM keys WHERE key_id = ?1 AND subject = ?2 AND EXISTS (SELECT 1 FR\
OM commands WHERE client = ?2 AND request_id > ?3) AND NOT EXISTS (SELECT 1 FROM commands WHERE clie\
nt = ?2 AND request_id = ?4)";async function vc(t,e,n){try{let r=S(n,de),o=await t.ask(`/v1/keys/${r.
key}`),s=r.request+If;if(BigInt(o.highest_request)<=s)return!1;let i=[s,r.request].map(d=>({type:"in\
teger",value:`${d}`})),c=[r.key,o.client,...i],u=await oo(t,e,{sql:Cf,args:c},!1);return Et(u,e).rows.
length>0}catch{return!1}}a(vc,"isPassed");var Cs=2,Us=1,Uf=524288,Ms=1025,Ec=1n<<22n,Oc=a(t=>t+Ec+$n()%Ec,"farAhead");function Ac(t,e){let n=j(
"juno1/client-batch",N(t.join(`
`))).slice(0,32);return[Bo(`Group key ${W(e)} digest "${n}"`,t[0]),...t.slice(1)]}a(Ac,"keyedTexts");
function Mf(t){let e=t.map(n=>j("\0",n));for(;e.length>1;){let n=[];for(let r=0;r<e.length;r+=2)n.push(
r+1<e.length?j("",e[r],e[r+1]):e[r]);e=n}return e[0]}a(Mf,"rootOf");function Hf(t){let e=new Uint8Array(
t.reduce((r,o)=>r+o.length,0)),n=0;for(let r of t)e.set(r,n),n+=r.length;return e}a(Hf,"joinAll");function Hs(t,e,n,r,o=Cs){
let s=_(t.id),i=k(K(257,2),s),c=z(Xr()),u=r.map((p,m)=>k(i,z(n+BigInt(m)),c,K(Se(p),1),ae(N(p)))),d=k(
z(n),z(u.length)),f=k(K(o,1),s,d,_(Mf(u))),l=new Uint8Array(o===Us?1:0);return Hf([l,f,wt(t,yt,e,f),
...u.map(ae)])}a(Hs,"signBatch");function Tc(t,e){let n=[],r=0;for(let o of t.slice(0,Math.min(e,Ms-
1))){if(r>Uf||r&&/\b(Do|run)\s*"[^A-Za-z]/.test(o))break;n.push(o),r+=N(o).length}return n}a(Tc,"fir\
stTexts");function Rc(t,e){let n=new et(t[0]?t:t.subarray(1));return ot(n),Array.from({length:e},()=>n.
sized(524288))}a(Rc,"firstCommands");var kc=a(t=>Rc(t,1)[0],"firstCommand");async function Sc(t,e){return{
...await _c(t,"/v1/batches",e),command:Ut(kc(e))}}a(Sc,"submitBatchOnce");async function $c(t,e,n){let r="\
/v1/batches/each",{outcomes:o}=await _c(t,r,e);if(o.length!==n)throw new Q(`the gateway has ${o.length}\
 outcomes for ${n} commands`);let s=o.findIndex(({code:c},u)=>u>0&&c==="E-BATCH");return Rc(e,s<0?n:
s).map((c,u)=>({...o[u],command:Ut(c)}))}a($c,"submitEachOnce");async function _c(t,e,n){try{return await t.
askWrite(e,{batch:Ut(n)})}catch(r){if(!(r instanceof L)||r.status!==409)throw r;let o=_n(kc(n));if(!o)
throw r;let s=new ke(`409: the gateway says that the requests from ${o} on are used or too old, whic\
h cannot be verified: check that the batch is not in the log before you send it again`);throw s.details=
r.details,s}}a(_c,"postBatch");var jf="SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?",Df=/^the payment (".*") has changed: it is not in the expected state$/,
Lf=/^statement \d+ of the group: cmd:\d+:1: (expect\[\d+\]\.\w+: .*)/,qf=new RegExp(/^statement \d+ of the group: cmd:\d+:14: (.*)\n +\d+ \| /.
source+/\(require \([<>]= \((?:balance|available) (?:.*?\) "(expect\[\d+\]\.\w+): )?/.source);function Ff(t){
let{code:e,message:n=""}=t,r=e==="E-CONFLICT"&&Df.exec(n);if(r)return{...t,code:"E-ID",message:`the \
id ${r[1]} is in use`};let o=e==="E-REQUIRE"&&Lf.exec(n);if(o)return{...t,message:String(o[1])};let s=qf.
exec(n);return s?{...t,message:`${s[2]??"a condition"}: ${s[1]}`}:t}a(Ff,"restateRefusal");async function Gf(t,e){
let n=a(async({id:o})=>(await t.ask(`/v1/keys/${o}`)).client,"owner");if(e.length)return Promise.all(
e.map(n));let r=(await t.send("/v1/genesis")).headers.get("Juno-Signer");if(r)return new URLSearchParams(
r).getAll("client");throw new L("the gateway names no client that it signs as: open the ledger with \
a key")}a(Gf,"signerNames");async function Bc(t,e,n){let r=await t.retryRead(u=>Gf(u,e)),{rows:o}=await t.
run(jf,[n.text,r.join(",")]),s=["status","code","message","value"].flatMap(u=>{let d=o.filter(([f])=>f===
u).map(([,f])=>f);return d.length?[[u,d.join(`
`)]]:[]}),i=o.filter(([u])=>u==="change").map(([,u,d,f])=>({item:u,before:d,after:f})),c={...Object.
fromEntries(s),changes:i};return"expect"in n.body?Ff(c):c}a(Bc,"tryCommand");var so=class{static{a(this,"Turns")}waiting=new Set;running=new Set;async take(e,n,r){let o={alone:e,
begin:a(()=>{},"begin")},s=new Promise(i=>o.begin=i);this.waiting.add(o),this.admit();try{return await n.
wait(s),await r()}finally{this.waiting.delete(o),this.running.delete(o),this.admit()}}admit(){for(let e of this.
waiting){let[n]=this.running;if(n&&(n.alone||e.alone||this.running.size===256))return;this.waiting.delete(
e),this.running.add(e),e.begin()}}};var Wf=64,Kf=256n,zf=2048n,Vf=1024;async function Ot(t){let e=await t.catch(n=>{throw n instanceof L&&
n.details.code?.startsWith("E-")&&!Ae(n)?new _t(n.details):n});if(e.status!=="applied")throw new _t(
e);return e}a(Ot,"declinable");function Nc(t,e){return W(t),re(e,["client","at"]),_e(e,"client","to \
search the references of all clients"),{reference:t,...e}}a(Nc,"lookupParameters");var Cn=class t extends ht{constructor(n,r,o,s){
super();this.gateway=n;this.key=r;this.hash=o;this.genesis=s}gateway;key;hash;genesis;static{a(this,
"Ledger")}numbers={next:1n,doubted:!1};rules=new Set;outcomes=[];turns=new so;cosigners=[];static async open(n,r={}){
re(r,["key","token","ledger","timeout"]),_e(r,"ledger","to let the gateway choose the ledger");let o=new Ct(
new Pt(n),r.token,new Ve(r.timeout)),s=o.withLimit(o.limit.started()),{genesis:i}=await s.get("/v1/g\
enesis"),c=S(rn(i),Pe),u=c.ledger,d=new t(o,r.key,u,c);if(h((r.ledger??u)===u,`${d.url} serves ledge\
r ${u}`),!r.key)return d;let f=await s.get(`/v1/keys/${r.key.id}`);return d.numbers.next=BigInt(f.next_request),
d}get url(){return this.gateway.addresses.current}withOptions(n){if(re(n,["timeout","signal","cosign\
ers","balances","read"]),![void 0,"quorum","local"].includes(n.read))throw new RangeError(`read is "\
quorum" or "local", not ${n.read}`);let{limit:r}=this.gateway,{timeout:o=r.timeout,signal:s=r.signal,
cosigners:i}=n,c=this.withLimit(new Ve(o,s),n);if(i===void 0)return c;if(!this.key)throw new TypeError(
"cosigners need a ledger that is opened with a key");if(!i.every(d=>d?.id))throw new TypeError("a co\
signer is a key from readKey");if(new Set([this.key,...i].map(d=>d.id)).size<=i.length||i.length>In)
throw new RangeError(`want at most ${In} different cosigners besides the sender`);return c.cosigners=
[...i].sort((d,f)=>d.id<f.id?-1:1),c}withLimit(n,r){let o=this.gateway.withLimit(n,r);return Object.
assign(Object.create(Object.getPrototypeOf(this)),this,{gateway:o})}started(){return this.withLimit(
this.gateway.limit.started())}async skipUsedNumbers(n){let{numbers:r}=this,o=await this.gateway.ask(
`/v1/keys/${this.key.id}`),s=BigInt(o.highest_request);r.doubted=!1,s-r.next>=n&&(r.next=s+1n+$n()%Kf)}sign(n,r=zn(
n),...o){let[s]=o,{key:i,cosigners:c}=this;if(!i)throw new Error("a command has to be signed: open t\
he ledger with a key");if(o.length&&_e({expires:s},"expires","for a command without expiry"),s&&!Nt(
n))throw new RangeError('a command that expires needs a reference: write Post ref "NAME" \u2026, or Group\
 ref "NAME" { \u2026 }');let u=k(z(this.numbers.next++),z(s||Xr())),d=c.map(({id:w})=>_(w)),f=k(K(d.
length?258:256,2),_(i.id),u),l=d.length?[z(0),z(d.length),...d]:[],p=k(f,K(r,1),ae(N(n)),...l),m=c.map(
w=>wt(w,te,this.hash,p));return k(p,wt(i,te,this.hash,k(p,...m)),...m)}async submit(n,r){return Ot(this.
sendPayload(n,r))}async sendPayload(n,r){if(_s(n))return this.started().submitDeal(n,r);let{gateway:o}=this.
started(),s=a(d=>new Me(n,d),"unknown"),i=a(()=>ec(o,this.hash,n),"taken"),c=n[0]===Cs?Sc:Xa,u=a(()=>c(
o,n,i),"attempt");try{return this.remember(await eo(u,o.limit,s,r))}catch(d){throw!(d instanceof ke)||
!await vc(o,this.hash,n)?d:new Ue("409: the request number can never be used")}}remember(n){return this.
outcomes.push({...n})>Vf&&this.outcomes.shift(),n}async send(n,r){$s(n);let o=this.started(),s=o.requireRules(
[tr(n)]).then(()=>o.sendText(n,r));return Ot(s)}sendText(n,r){let o=this.started(),s=a(()=>o.sendPayload(
o.sign(n),r),"attempt"),i=this.numbers.doubted||!Nt(n);return this.turns.take(!1,o.gateway.limit,()=>o.
renumbering(n,s,i))}async renumbering(n,r,o=!0){for(let s=1;;s++){let i=s===1?zf:0n;this.key&&(o||s>
1)&&await this.skipUsedNumbers(i).catch(()=>{});try{return await r()}catch(c){if(c instanceof Me&&(this.
numbers.doubted=!0),!(c instanceof Ue||c instanceof ke&&Nt(n))||s===Wf)throw c}}}sendBatch(n,r,o){let{
numbers:s}=this,i=Ac(r,o??Jr()),c=i.length>=Ms,u=a(async()=>{let d=c?Oc(s.next):s.next,f=d+BigInt(i.
length);c||(s.next=f);let l=await this.sendPayload(Hs(n,this.hash,d,i));return s.next<f&&(s.next=f),
l},"attempt");return this.turns.take(c,this.gateway.limit,()=>this.renumbering(i[0],u))}get dealer(){
return new no(this.gateway,this.genesis,this.key)}async propose(n,r){re(r,["cosigners","until"]);let o=this.
started(),s=Ss(n);return await o.requireRules([{needs:"a deal",rules:ut},tr(s)]),o.dealer.propose(s,
r)}async readDeal(n){return this.started().dealer.read(n)}async cosign(n,r){return this.started().dealer.
cosign(n,Ss(r))}async withdrawDeal(n){let r=this.started(),o=await Ot(r.sendText(await r.dealer.withdrawal(
n,!1)));return await r.dealer.warnAfterWithdrawal(n),o}async cancelDeal(n){let r=this.started();return Ot(
r.sendText(await r.dealer.withdrawal(n,!0)))}submitDeal(n,r){let o=a(async()=>this.sendPayload(await this.
dealer.numbered(n,this.numbers.next++),r).catch(s=>{throw s instanceof L&&s.status===409?new Ue(s.message):
s}),"attempt");return this.turns.take(!1,this.gateway.limit,()=>this.renumbering("",o))}sendFirst(n,r){
let{gateway:o,numbers:s}=this,i=a(()=>{let c=Hs(n,this.hash,s.next,r,Us);return s.next+=BigInt(r.length),
eo(a(()=>$c(o,c,r.length),"once"),o.limit,d=>new Me(new Uint8Array,d))},"attempt");return this.turns.
take(!1,o.limit,()=>this.renumbering(r[0],i))}async sendEach(n,r){let o=this.cosigners.length?void 0:
this.key,s=n.length;for(;o&&r.length<n.length;){let i=await this.sendFirst(o,Tc(n.slice(r.length),s));
r.push(...i.map(c=>this.remember(c))),s=2*i.length}for(let i of n.slice(r.length))r.push(await this.
sendText(i))}async requireRules(n){let r=new Map(n.filter(o=>o.needs).map(o=>[o.rules,o.needs]));for(let[
o=ni,s]of r)this.rules.has(o)||await ai(this.gateway,s,o)&&this.rules.add(o)}async write(n,r){let o=r();
return $s(o.text),Ot(this.started().sendWrite(o,Jt(n,[o])))}async sendWrite(n,r){return await this.requireRules(
[n]),this.key?this.sendText(r?Xn(n.text,r):n.text):this.haveSigned(n,r??Jr())}async haveSigned({method:n,
path:r,body:o},s){let{gateway:i}=this;i.addresses.urls.length>1&&await this.requireRules([{needs:"an\
 unsigned write through several gateways",rules:Wn}]);let c=a(u=>new Me(new Uint8Array,u,s),"unknown");
return eo(()=>i.askWrite(r,o,n,s),i.limit,c)}get dryRun(){return new rr(async(n,r)=>{let[o,s]=[r(),this.
started()];if(Jt(n,[]))throw new TypeError("a dry run takes no idempotencyKey");return await s.requireRules(
[o]),Bc(s.gateway,this.key?[this.key,...this.cosigners]:[],o)})}async postAll(n,r={}){return Ot(this.
started().sendAll(Ti(n),r,!0))}async applyAll(n,r={}){let o=this.cosigners.length>0;return Ot(this.started().
sendAll(en(n),r,o))}async sendAll(n,r,o){ft(r,[]);let s=Jt(r,n);if(!n.length)throw new RangeError("a\
 batch has no entries");if(await this.requireRules(n),!this.key)return this.sendWrite(tn(n),s);if(o&&
ir(n))return ki(await this.sendWrite(tn(n),s),n.length);if(this.cosigners.length)throw new RangeError(
"a cosigned batch is one Group: at most 65,000 bytes, no groups");let i=n.map(c=>c.text);return this.
sendBatch(this.key,i,s)}async applyEach(n,r={}){ft(r,[]);let[o,s]=[en(n),this.started()],i=Jt(r,o)??
Jr();if(o.length>Uo)throw new RangeError(`applyEach takes at most ${Uo} commands`);if(await s.requireRules(
o),o.length&&!this.key){let u={method:"POST",path:"/v1/batches/each",body:Mo(o)};return(await s.haveSigned(
u,i)).outcomes}let c=[];try{if(o.length){let d=await s.sendText(Xn("(now)",i));if(d.code==="E-IDEMPO\
TENCY")return o.map(()=>d)}let u=o.map(({text:d},f)=>Xn(d,`${i} ${f}`));await s.sendEach(u,c)}catch(u){
throw!c.length&&!(u instanceof Me)?u:new Me(new Uint8Array,u,i)}return c}async balance(n,r,o={}){re(
o,["at"]),$e(n,"account");let{gateway:s}=this.started(),i=await s.get("/v1/balances",{account:n,...o}),
c=i.balances.find(f=>f.currency===r);if(c)return c;let u=(await ro(s,n,i.index)).rows[0][0];return await Ps(
s,r,i.index),{account:n,kind:u,currency:r,balance:"0",book_balance:"0",...{pending_debits:"0",pending_credits:"\
0",available:"0",version:0}}}async total(n,r,o={}){re(o,["at"]),$e(n,"account");let{gateway:s}=this.
started(),{index:i,total:c}=await s.get("/v1/balances",{account:n,...o});if(!c)throw await ro(s,n,i),
new L("the gateway gives no totals: it needs release 0.11.0 or later");return Object.hasOwn(c,r)?c[r]:
(await Ps(s,r,i),"0")}async balances(...n){if(!n.length)return this.allBalances();let[r,o={}]=n;if(typeof r!=
"string")throw new TypeError(`account is ${r}: set it, or call allBalances for all accounts`);if(r===
"")throw new RangeError("account is empty");return this.readBalances(r,o)}async allBalances(n={}){return this.
readBalances(void 0,n)}async readBalances(n,r){re(r,["date","at"]);let{gateway:o}=this.started(),s=r.
date===void 0?void 0:Qt(r.date),i=[];for(let c=r.at,u;;){let d=await o.get("/v1/balances",{account:n,
date:s,at:c,after:u});if(i.push(...d.balances),d.next===null)break;[c,u]=[d.index,d.next]}return n&&
!i.length&&!(await o.run(Ns,[n])).rows.length&&console.warn(`juno: there is no account ${JSON.stringify(
n)}`),i}postings(n,r={}){return re(r,["start","at"]),Is(this.gateway,wc,n,r)}openHolds(n,r={}){return re(
r,["at"]),Is(this.gateway,xc,n,r)}async lookup(n,r={}){let o=Nc(n,r);try{let{entries:s}=await this.gateway.
get("/v1/journal",o);return s.map(Ra)}catch(s){if(!(s instanceof L)||s.status!==409)throw s;let i=`4\
09: ${JSON.stringify(n)} is a pending entry: see lookupPending`;throw Object.assign(new Zt(i),{details:s.
details})}}async lookupPending(n,r={}){let[o,s]=[Nc(n,r),this.started()];await s.requireRules([{needs:"\
a pending entry"}]);let{entries:i}=await s.gateway.get("/v1/pending",o);return i.map(({life:c,...u})=>({
...u,tags:u.tags??{},...ws(c)}))}async query(n,...r){return(await this.gateway.run(n,r)).rows}async rows(n,...r){
let{columns:o,rows:s}=await this.gateway.run(n,r),i=o.map(({name:u})=>u),c=i.find((u,d)=>i.indexOf(u)<
d);if(c!==void 0)throw new RangeError(`two columns are named ${JSON.stringify(c)}: rename one with A\
S`);return s.map(u=>Object.fromEntries(i.map((d,f)=>[d,u[f]])))}async queryReceipt(n,...r){let o=typeof n!=
"string"&&n.limited===!0,s=on(n,r);return this.gateway.retryRead(i=>oo(i,this.hash,s,o))}async receipt(n){
let r=this.outcomes.filter(o=>Number(o.index)===Number(n));return(await this.agreeingReceipt(n,r)).text}agreeingReceipt(n,r){
return this.gateway.retryRead(async o=>{let s=await Bn(o,this.hash,n);for(let i of r)await Qa(o,this.
hash,s.r,i);return s})}async prove(n,r=[],o){if(!n.command)throw new RangeError("the gateway signed \
this command: verify its receipt instead");let{text:s,r:i}=await this.agreeingReceipt(n.index,[n]),c=Xe(
s,this.hash,r,o);if(!i.result)throw new Ze("the receipt holds no result",c);return c}follow(n=1,r={}){
re(r,["journal","pending","balances"]);let{journal:o,pending:s,balances:i}=r;if(o!==void 0&&o!=="all")
throw new TypeError('journal: want "all"');if(s!==void 0&&s!=="all")throw new TypeError('pending: wa\
nt "all"');let c=!!(o??s);return gc(this.gateway,this.hash,n,c,!!s,!!i)}async proveEntry(n,r=[],o){let{
text:s,r:i}=await this.agreeingReceipt(n.index,[]),c=ne(i.before,i.entry.index,i.entry)===n.hash;return h(
c,`entry ${n.index} of the feed is not the ledger's`),Xe(s,this.hash,r,o)}};function Yf(t,e){if(!globalThis.process?.getBuiltinModule)throw new Error("Scratch needs Node.js");let n=process.
getBuiltinModule("node:child_process").spawn(t,e),{createInterface:r}=process.getBuiltinModule("node\
:readline"),o=r({input:n.stdout})[Symbol.asyncIterator](),s="",i=a(u=>s=(s+u).slice(-2e3),"note");n.
on("error",i),n.stdin.on("error",i),n.stderr.on("data",i);let c=new Promise(u=>n.on("close",u));return{
send:a(u=>{n.stdin.write(u+`
`)},"send"),async reply(){let{done:u,value:d}=await o.next();if(!u)return JSON.parse(d);throw await c,
new Error(`the scratch ledger has stopped: ${s}`)},async stop(){n.stdin.end(),await c}}}a(Yf,"spawnG\
ateway");var js=class t{constructor(e,n,r){this.gateway=e;this.clients=n;this.newest=r}gateway;clients;newest;static{
a(this,"Scratch")}static async start(e=["operator"],n={}){re(n,["program"]);let{program:r="juno"}=n;
if(!Array.isArray(e)||!e.length)throw new TypeError("want a list of clients");let o=["gateway","--sc\
ratch",e.join(","),"--sign-as",e[0]],s=Yf(r,o);return new t(s,e,await s.reply())}get url(){return this.
newest.url}get token(){return this.newest.token}get now(){return new Date(this.newest.time)}key(e){if(!this.
clients.includes(e))throw new RangeError(`there is no client ${e}: want one of ${this.clients.join("\
, ")}`);let{readFileSync:n}=process.getBuiltinModule("node:fs");return as(n(`${this.newest.directory}\
/keys/${e}.key`,"utf8"))}async ledger(e,n={}){let r=this.token===void 0?{}:{token:this.token};return Cn.
open(this.url,{...r,...n,key:this.key(e)})}async advance(e){this.gateway.send(`advance ${Fn(e)}`),this.
newest=await this.gateway.reply()}close(){return this.gateway.stop()}};export{sr as Batch,Do as Books,_t as Declined,Cn as Ledger,Ge as Newer,Yr as NotApplied,ke as NumberTooOld,
Ue as NumberUsed,Zt as PendingReference,L as Problem,Y as Refused,js as Scratch,Q as Unavailable,Me as Unknown,
Ze as UnprovenResult,Id as credit,Pd as debit,kr as formats,Ft as goodSignature,zr as isQueryReceipt,
Se as languageOf,as as readKey,wf as verify,Xe as verifyAnyResult,kd as verifyExport,Et as verifyQuery,
Ce as visible,S as whole};
/*! Bundled license information:

@noble/curves/utils.js:
@noble/curves/abstract/modular.js:
@noble/curves/abstract/curve.js:
@noble/curves/abstract/edwards.js:
@noble/curves/ed25519.js:
  (*! noble-curves - MIT License (c) 2022 Paul Miller (paulmillr.com) *)
*/
