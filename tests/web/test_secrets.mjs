// Tests, without a browser, how the pages derive keys, write recovery codes and check letters, and read lists of people. Expected keys and
// letters are computed here, with node:crypto and big integers.
import assert from 'node:assert/strict';
import { createHash, createPrivateKey, createPublicKey, hkdfSync, randomBytes, verify } from 'node:crypto';
import test from 'node:test';
import { clientModule, pageModule } from './support/page_module.mjs';

globalThis.BroadcastChannel = class {}; // the one of Node.js would keep this process alive

const { checkLetters, codeOf, newMemberId, secretOfCode } = await clientModule('letters.ts');
const { keyOfSecret } = await clientModule('key_seed.ts');
const { readPeople, textOfFile } = await pageModule('lib/people_list.ts');

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
const SECRETS = [Buffer.alloc(16), Buffer.alloc(16, 255), ...Array.from({ length: 20 }, () => randomBytes(16))];

// Writes a hexadecimal number in Crockford's base 32, in groups of four.
const crockford = (hex) => [...BigInt(`0x${hex}`).toString(32).padStart(hex.length * 4 / 5, '0')]
  .map((digit) => '0123456789ABCDEFGHJKMNPQRSTVWXYZ'[parseInt(digit, 32)]).join('').match(/.{4}/g).join('-');

test('keys of links, passkeys and codes are derived by HKDF', async () => {
  for (const kind of ['link', 'passkey', 'code']) {
    for (const secret of [...SECRETS.slice(0, 3), randomBytes(32)]) {
      const seed = Buffer.from(hkdfSync('sha256', secret, '', `conclave ${kind} v1`, 32));
      const expected = createPublicKey(createPrivateKey({ key: Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), seed]), format: 'der', type: 'pkcs8' }));
      const { key, publicKey } = await keyOfSecret(kind, secret);
      assert.equal(Buffer.from(publicKey).toString('base64url'), expected.export({ format: 'jwk' }).x);
      assert.ok(verify(null, secret, expected, Buffer.from(await crypto.subtle.sign('Ed25519', key, secret))));
      assert.equal(key.extractable, false);
    }
  }
});

test('a recovery code has the secret and 12 bits of its hash', async () => {
  for (const secret of SECRETS) {
    const code = crockford(secret.toString('hex') + sha256(secret).slice(0, 3));
    assert.equal(await codeOf(secret), code);
    const careless = ` ${code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o').replaceAll('1', 'l')}\n`;
    for (const typed of [code, careless]) assert.deepEqual(Buffer.from(await secretOfCode(typed)), secret);
  }
});

test('a mistyped code is refused', async () => {
  const code = await codeOf(Buffer.alloc(16)); // SHA-256 of 16 zero bytes begins with 374
  assert.equal(code, '0000-0000-0000-0000-0000-0000-00VM');
  for (const typed of ['', code.slice(0, -1), `${code}0`, code.replace('0', '2'), code.replace('VM', 'MV'), code.replace('0', 'U')]) assert.equal(await secretOfCode(typed), null, typed);
});

test('check letters are 80 bits of the hash of a key', async () => {
  for (const key of [Buffer.alloc(32), randomBytes(32)]) assert.equal(await checkLetters(key), crockford(sha256(key).slice(0, 20)));
  assert.match(newMemberId(), /^m-[0-9a-hjkmnp-tv-z]{12}$/);
});

const ANN = 'Ann Lee|ann@example.org';
const BOB = 'Bob Ray|bob@example.org';
const LISTS = {
  'typed by hand': ['Ann Lee, ann@example.org\nBob Ray <bob@example.org>\n\nNia Enghraifft\n', ANN, BOB, 'Nia Enghraifft|'],
  'numbered, with brackets and dashes': ['1. Ann Lee (ann@example.org)\n2) Bob Ray - bob@example.org.\n• Cy O\'Neil: mailto:cy@example.org', ANN, BOB, 'Cy O\'Neil|cy@example.org'],
  'recipients from Gmail': ['To: Ann Lee <ann@example.org>, "Bob Ray" <bob@example.org>,', ANN, BOB],
  'recipients from Outlook': ['Lee, Ann <ann@example.org>; \'Bob Ray\' <bob@example.org>', 'Lee, Ann|ann@example.org', BOB],
  'names in one line': ['Ann Lee, Bob Ray, Cy van Dam', 'Ann Lee|', 'Bob Ray|', 'Cy van Dam|'],
  'cells without titles': ['17\tAnn\tLee\tann@example.org\t+49 30 123456\tMain Street 1\r\n18\tBob\tRay\tbob@example.org\t\t', ANN, BOB],
  'cells with a town': ['Ann Lee\tLeeds\tann@example.org\nBob Ray\tYork\tbob@example.org', ANN, BOB],
  'the address first': ['ann@example.org;Ann Lee\nbob@example.org;Bob Ray', ANN, BOB],
  'German Excel': ['\ufeffsep=;\r\nNr.;Name;Vorname;Straße;E-Mail-Adresse\r\n1;Müller;Jörg;"Weg 1, hinten";j@example.org\r\n;;;;\r\n', 'Jörg Müller|j@example.org'],
  'Google Contacts': ['First Name,Middle Name,Last Name,Notes,E-mail 1 - Label,E-mail 1 - Value\nAnn,,Lee,"ask\nx@example.org",* Home,ann@example.org\nBob,,Ray,,,', ANN, 'Bob Ray|'],
  'Portuguese': ['Nome,Sobrenome,E-mail\nJoão,Conceição,joao@example.org', 'João Conceição|joao@example.org'],
  'Arabic and Chinese': ['الاسم,البريد الإلكتروني\n\u200fنور مثال,nur@example.org\n王示例,wang@example.org', 'نور مثال|nur@example.org', '王示例|wang@example.org'],
  'a heading above the titles': ['Members 2027;\nas of March;\n;\nName;E-Mail\nAnn Lee;ann@example.org', ANN],
  'names without an address first': ['Cy van Dam\nAnn Lee, ann@example.org', 'Cy van Dam|', ANN],
  'in a code fence': ['```csv\nname,email\nAnn Lee,ann@example.org\n```', ANN],
  'a Markdown table': ['| Name | Email |\n|:--|---|\n| Ann Lee | ann@example.org |\n| Bob Ray | bob@example.org |', ANN, BOB],
  'a quoted comma': ['name,email\n"Ray, Jr., Bob",bob@example.org', 'Ray, Jr., Bob|bob@example.org'],
  'a stray quote': ['"Ann Lee, ann@example.org\nBob Ray, bob@example.org', ANN, BOB],
  'a telephone number': ['Ann Lee +44 20 7946 0000 ann@example.org', ANN],
  'addresses never become names': ['ann@example.org, "bob@example.org" <bob@example.org>', '|ann@example.org|no name', '|bob@example.org|no name'],
  'bad lines': [`Ann Lee, ann@example\nBob Ray, bob.example.org\n${'é'.repeat(65)}\n12345`, 'Ann Lee|ann@example|bad address', 'Bob Ray|bob.example.org|bad address',
    `${'é'.repeat(65)}||long name`, '||no name'],
  'nothing': [' \n\n'],
};

for (const [what, [text, ...expected]] of Object.entries(LISTS)) {
  test(`a list of people: ${what}`, () => {
    assert.deepEqual(readPeople(text).map(({ name, address, fault }) => [name, address, ...(fault ? [fault] : [])].join('|')), expected);
  });
}

test('files are read in the encodings of spreadsheets', () => {
  for (const bytes of [Buffer.from('\ufeffJörg'), Buffer.from('Jörg', 'latin1'), Buffer.from('\ufeffJörg', 'utf16le'), Buffer.from('\ufeffJörg', 'utf16le').swap16()]) {
    assert.equal(textOfFile(bytes), 'Jörg');
  }
  assert.equal(textOfFile(Buffer.from('PK\x03\x04\x14\x00')), null);
});
