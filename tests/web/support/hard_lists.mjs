// Lists of people in the shapes of common programs, with invented people. Each entry is [file, ...people]. A person is "name|address", and
// a row that must be held back is "?" with the kind of doubt. `columns` or `encoding` is the answer to a question that must be asked first.
// With `hasNotes`, the officer must read notes.
const ANN = 'Ann Lee|ann@example.org';
const BOB = 'Bob Ray|bob@example.org';
const JOERG = 'Jörg Müller|j@example.org';
const JOAO = 'João Conceição|j@example.org';
const NUR = 'نور مثال|nur@example.org';
const bytes = (text) => Buffer.from(text, 'latin1');
const quoted = (...rows) => rows.map((row) => `"${row.split(',').join('","')}"\r\n`).join('');
const card = (...lines) => `BEGIN:VCARD\r\n${lines.join('\r\n')}\r\nEND:VCARD\r\n`;

export const LISTS = {
  Outlook: [
    quoted(
      'Title,First Name,Middle Name,Last Name,Suffix,Company,Home State,Account,Birthday,E-mail Address,E-mail Type,E-mail Display Name,E-mail 2 Address,Gender,Priority,Private,User 1',
      'Dr.,Ann,,Lee,,Acme,NY,,0/0/00,ann@example.org,SMTP,Ann Lee (ann@example.org),old@example.org,Unspecified,Normal,False,x',
      ',Bob,J.,Ray,,,,,0/0/00,,,,bob@example.org,Unspecified,Normal,False,',
    ),
    ANN,
    'Bob J. Ray|bob@example.org',
  ],
  'Outlook in German': [
    {
      file: bytes(
        quoted(
          'Anrede,Vorname,Weitere Vornamen,Nachname,Straße geschäftlich,E-Mail-Adresse,E-Mail-Typ,E-Mail: Angezeigter Name,Kinder,Priorität',
          'Herr,Jörg,,Müller,,j@example.org,SMTP,Jörg (j@example.org),,Normal',
        ),
      ),
      encoding: 'windows-1252',
    },
    JOERG,
  ],
  'Outlook in Portuguese': [
    {
      file: bytes(
        quoted(
          'Tratamento,Primeiro nome,Segundo nome,Sobrenome,Endereço de email,Tipo de email',
          ',João,,Conceição,j@example.org,SMTP',
        ),
      ),
      encoding: 'windows-1252',
    },
    JOAO,
  ],
  ...Object.fromEntries(
    [
      'First Name,Last Name,E-mail Address,E-mail 3 Address',
      'Vorname,Nachname,E-Mail 2: Adresse,Sekundäre E-Mail-Adresse',
      'Primeiro nome,Último nome,E-mail primário,E-mail secundário',
      'Nombre,Apellidos,Dirección de correo electrónico,Dirección del correo electrónico 3',
      'Prénom,Nom,Adresse de messagerie,Adresse électronique secondaire',
      'Nome,Cognome,Indirizzo E-mail,Email Work',
    ].map((titles) => [
      titles,
      [`${titles}\nAnn,Lee,ann@example.org,\nBob,Ray,,bob@example.org`, ANN, BOB],
    ]),
  ),
  'an address of Exchange': [
    'First Name,Last Name,E-mail Address\nAnn,Lee,ann@example.org\nBob,Ray,/o=Exchange/cn=bob',
    ANN,
    '?bad-address',
  ],
  'recipients from Outlook': [
    "Lee, Ann <ann@example.org>; 'Bob Ray' <bob@example.org>",
    'Lee, Ann|ann@example.org',
    BOB,
  ],
  'recipients with the address twice': [
    'An: Ann Lee (ann@example.org) <ann@example.org>; Bob Ray [mailto:bob@example.org]',
    ANN,
    BOB,
  ],
  'recipients from Gmail': [
    'To: Ann Lee <ann@example.org>, "Bob Ray" <bob@example.org>,',
    ANN,
    BOB,
  ],
  'folded recipients': ['To: Ann Lee <ann@example.org>, Bob\r\n Ray <bob@example.org>', ANN, BOB],
  'recipients with spaces between': [
    'Ann Lee <ann@example.org> Bob Ray <bob@example.org>',
    ANN,
    BOB,
  ],
  'a recipient without an address': [
    'Ann Lee <ann@example.org>; Cy Old; Bob Ray <bob@example.org>',
    ANN,
    '?unclear',
  ],
  'a whole header': [
    'To: Ann Lee <ann@example.org>\nCc: Bob Ray <bob@example.org>\nSubject: Our list\n\nDear all,',
    ANN,
    BOB,
    '?unclear',
    '?unclear',
  ],
  'Google Contacts': [
    {
      file: 'First Name,Middle Name,Last Name,Nickname,Notes,Labels,E-mail 1 - Label,E-mail 1 - Value\nAnn,,Lee,Annie,"ask\nx@example.org",* myContacts,* Home,ann@example.org ::: old@example.org\nBob,,Ray,,,,,',
      hasNotes: true,
    },
    ANN,
    'Bob Ray|',
  ],
  'older Google Contacts': [
    Buffer.from(
      '\ufeffName,Given Name,Additional Name,Family Name,Group Membership,E-mail 1 - Type,E-mail 1 - Value\r\nAnn Lee,Ann,,Lee,* myContacts,* ,ann@example.org\r\n',
      'utf16le',
    ),
    ANN,
  ],
  Thunderbird: [
    'First Name,Last Name,Display Name,Nickname,Primary Email,Secondary Email,\nAnn,Lee,ann,,ann@example.org,,\n,,Bob Ray,,,bob@example.org,',
    ANN,
    BOB,
  ],
  'Thunderbird in German': [
    'Vorname,Nachname,Anzeigename,Primäre E-Mail-Adresse\nJörg,Müller,j@example.org,j@example.org',
    JOERG,
  ],
  vCards: [
    card(
      'VERSION:3.0',
      'N:Lee;Ann;;;',
      'FN:Ann Lee',
      'item1.EMAIL;type=INTERNET:ann@exam',
      ' ple.org',
      'PHOTO;ENCODING=b:AAAA',
      ' AAA=',
    ) + card('N:Ray;Bob;;;', 'EMAIL:bob@example.org'),
    ANN,
    BOB,
  ],
  'a vCard of a telephone': [
    card(
      'VERSION:2.1',
      'FN;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:J=C3=B6rg=20M=',
      '=C3=BCller',
      'EMAIL;HOME:j@example.org',
    ),
    JOERG,
  ],
  'a vCard with a comma': [
    card('FN:Bob Ray\\, Jr.', 'EMAIL:bob@example.org'),
    'Bob Ray, Jr.|bob@example.org',
  ],
  'vCards without addresses, and a company': [
    card('FN:Ann Lee') + card('FN:Acme', 'X-ABShowAs:COMPANY'),
    'Ann Lee|',
    '?inactive',
  ],
  'a preferred address, and a name in an unknown encoding': [
    card('FN:Ann Lee', 'EMAIL:pref@example.org', 'EMAIL;TYPE=pref:ann@example.org') +
      card('N;ENCODING=QUOTED-PRINTABLE:Wro=F1ski;Jan'),
    ANN,
    '?unclear',
  ],
  'first names beside other columns': [
    'Name,Coming?,Email,Town,State\nAnn,Yes I am,ann@example.org,Troy,NY',
    'Ann|ann@example.org',
  ],
  'names that begin like a sum': ['Name\nSoma Das\nSum Yi', 'Soma Das|', 'Sum Yi|'],
  'former and future members': [
    'Name,Category,Date membership ended\nAnn Lee,Full,\nBob Ray,Former,\nCy Old,Full,2020-01-01\nDi Fox,Prospective,',
    'Ann Lee|',
    '?inactive',
    '?inactive',
    '?inactive',
  ],
  'two member numbers at one address': [
    'id,name,email\n7,Bob Ray,bob@example.org\n19,Robert Ray,bob@example.org',
    BOB,
    '?same-address',
  ],
  'a shortened name, and relatives': [
    'name\nFlorence J. May\nFlo May\nMaria Silva\nMarcos Silva',
    'Florence J. May|',
    '?same-name',
    'Maria Silva|',
    'Marcos Silva|',
  ],
  'programs of one operator': [
    'name,email,kind\nacme/big:8b,op@example.org,model\nScribe,op@example.org,service\nAgent 7,,model',
    'acme/big:8b|op@example.org',
    'Scribe|op@example.org',
    'Agent 7|',
  ],
  'German Excel': [
    '\ufeffsep=;\r\nNr.;Name;Vorname;Straße;E-Mail-Adresse\r\n1;Müller;Jörg;"Weg 1, hinten";j@example.org\r\n;;;;\r\n',
    JOERG,
  ],
  'a first name within the last': [
    'Name;Vorname;E-Mail\nPetersen;Peter;p@example.org',
    'Peter Petersen|p@example.org',
  ],
  'Name and Surname': ['Name,Surname,Email\nAnn,Lee,ann@example.org', ANN],
  'First and Last': ['Last,First,Email\nLee,Ann,ann@example.org', ANN],
  Portuguese: ['Nome;Sobrenome;E-mail\nJoão;Conceição;j@example.org', JOAO],
  Spanish: ['Nombre;Apellidos;Correo\nAnn;Lee;ann@example.org', ANN],
  'Arabic and Chinese': [
    'الاسم,البريد الإلكتروني\n\u200fنور مثال,\u200enur@example.org\n王示例,wang@example.org',
    NUR,
    '王示例|wang@example.org',
  ],
  'Arabic in two columns': [
    'الاسم الأول\tاسم العائلة\tالبريد الالكتروني\nنور\tمثال\tnur@example.org',
    NUR,
  ],
  'UTF-16, big-endian': [
    Buffer.from('\ufeffName\tE-Mail\r\nJörg Müller\tj@example.org\r\n', 'utf16le').swap16(),
    JOERG,
  ],
  'Excel on a Mac': [
    { file: bytes('Name,Email\rJ\x9arg M\x9fller,j@example.org\r'), encoding: 'macintosh' },
    JOERG,
  ],
  'an old program': [
    { file: bytes('name,email\r\nHans Wei\xe1,hans@example.org\r\n'), encoding: 'cp850' },
    'Hans Weiß|hans@example.org',
  ],
  'one semicolon, and no titles': [
    {
      file: 'Ann Lee,alee,2026-11-02,\nBob Ray,bray,2019-07-08,Keeps the keys; does the accounts',
      columns: '1=name,2=id,3=none,4=none',
    },
    'Ann Lee|',
    'Bob Ray|',
  ],
  'numbers that may be weights': [
    { file: 'Name,Email,Units\nAnn Lee,ann@example.org,3', columns: '3=weight' },
    ANN,
  ],
  'an owner with a row for each flat': [
    'Name,Email,Shares\nAnn Lee,ann@example.org,30\nAnn Lee,ann@example.org,30',
    ANN,
    '?same-address',
  ],
  'Czech Windows': [
    { file: bytes('Name;Email\r\nJan Dvo\xf8\xe1k;j@example.org'), encoding: 'windows-1250' },
    'Jan Dvořák|j@example.org',
  ],
  'Arabic Windows': [
    {
      file: bytes('Name,Email\r\n\xe4\xe6\xd1 \xe3\xcb\xc7\xe1,nur@example.org'),
      encoding: 'windows-1256',
    },
    NUR,
  ],
  'letters that a spreadsheet has lost': [
    'Name,Email\nAnn Lee,ann@example.org\nJÃ¶rg,j@example.org\nDvo?ak,d@example.org\n#REF!,r@example.org',
    ANN,
    '?unclear',
    '?unclear',
    '?unclear',
  ],
  'odd spaces and accents': ['Name,Email\n Jo\u0308rg\u00a0 Mu\u0308ller , j@example.org ', JOERG],
  'headings above the titles': [
    'Mitglied;\nas of March;\n;\nName;E-Mail\nAnn Lee;ann@example.org',
    ANN,
  ],
  'a sum and a footer': [
    'Name,Email,Dues\nAnn Lee,ann@example.org,20\nTotal,,20\nPrinted 3 May 2027,,\n,,20',
    ANN,
    '?no-person',
    '?no-person',
    '?no-name',
  ],
  'a row of units': ['Name,Email,Dues\n(text),,EUR\nAnn Lee,ann@example.org,20', '?no-person', ANN],
  'two lists in one': [
    'Name,Email\nAnn Lee,ann@example.org\nName,Email\nBob Ray,bob@example.org',
    ANN,
    '?no-person',
    BOB,
  ],
  'sorted with the titles': [
    'Ann Lee,ann@example.org\nName,Email\nBob Ray,bob@example.org',
    '?unclear',
    BOB,
  ],
  'commas in names': [
    'name,email\n"Ray, Jr., Bob",bob@example.org\nLee, Ann,ann@example.org',
    'Ray, Jr., Bob|bob@example.org',
    '?unclear',
  ],
  'two lines in a cell': [
    'Name,Email\nAnn Lee,ann@example.org\n"Bob Ray\nCy Ray",bob@example.org',
    ANN,
    '?unclear',
  ],
  'a couple in one row': [
    'Name,Email\nAnn Lee,ann@example.org\nBob & Cy Ray,bob@example.org',
    ANN,
    '?unclear',
  ],
  'Google Forms': [
    'Timestamp,Email Address,What is your name?\n2026/01/02 10:00:01 AM GMT+1,ann@example.org,Ann Lee',
    ANN,
  ],
  'Google Forms, sent twice': [
    quoted(
      'Timestamp,Username,Your name',
      '1/2/26,ann@example.org,Ann Lee',
      '1/3/26,ANN@example.org,ann lee',
      '1/4/26,ann@example.org,Annie',
      '1/5/26,lee@example.org,Lee Ann',
    ),
    ANN,
    '?twice',
    '?same-address',
    '?same-name',
  ],
  'Microsoft Forms': [
    'ID,Start time,Completion time,Email,Name,Name2,Email2\n1,1/2/26 9:00,1/2/26 9:01,anonymous,,Ann Lee,ann@example.org\n2,1/2/26 9:02,1/2/26 9:03,anonymous,,Ann Lee,ann@example.org',
    ANN,
    '?twice',
  ],
  'a form with its own question': [
    {
      file: 'Zeitstempel,Wie heißt du?,E-Mail-Adresse\n02.01.2026,Ann Lee,ann@example.org',
      columns: '2=name',
    },
    ANN,
  ],
  'two columns of names': [
    { file: 'Name,Full name,Email\nAnnie,Ann Lee,ann@example.org', columns: '1=none' },
    ANN,
  ],
  'an unknown half of the name': [
    { file: 'Name,Achternaam,Email\nAnn,Lee,ann@example.org', columns: '2=lastname' },
    ANN,
  ],
  'somebody else’s address': [
    { file: 'Name,Referred by\nAnn Lee,bob@example.org', columns: '2=none' },
    'Ann Lee|',
  ],
  'a status': [
    'Name,Email,Status\nAnn Lee,ann@example.org,Active\nCy Old,cy@example.org,resigned',
    ANN,
    '?inactive',
  ],
  notes: [
    {
      file: 'Name,Email,Remarks\nAnn Lee,ann@example.org,pays cash\nCy Old,cy@example.org,Resigned in May',
      hasNotes: true,
    },
    ANN,
    'Cy Old|cy@example.org',
  ],
  'a date of leaving': [
    'Name;E-Mail;Eintritt;Austritt\nAnn Lee;ann@example.org;1.1.2020;\nCy Old;cy@example.org;1.1.2020;31.12.2025',
    ANN,
    '?inactive',
  ],
  'a cross for each voter': [
    'Name,Email,Voting member\nAnn Lee,ann@example.org,x\nCy Old,cy@example.org,',
    ANN,
    '?inactive',
  ],
  'Wild Apricot': [
    'First name,Last name,Email,Email delivery disabled,Archived,Membership enabled,Membership status\nAnn,Lee,ann@example.org,Yes,No,Yes,Active\nCy,Old,cy@example.org,No,Yes,Yes,Active',
    ANN,
    '?inactive',
  ],
  'a status without titles': [
    {
      file: 'Ann Lee,ann@example.org,active\nCy Old,cy@example.org,lapsed',
      columns: '1=name,2=email',
    },
    ANN,
    '?inactive',
  ],
  'a title with quotes, and remarks in the header': [
    'Choir "Vox": members\nName - as in the passport,E-Mail [private],Voting? (yes/no)\nAnn Lee,ann@example.org,yes\nCy Old,cy@example.org,no',
    ANN,
    '?inactive',
  ],
  'a first person whose values look like titles': [
    {
      file: 'Ann,Last,ann@example.org,Member\nBob,Ray,bob@example.org,Member',
      columns: '1=firstname,2=lastname,3=email,4=none',
    },
    'Ann Last|ann@example.org',
    BOB,
  ],
  'a postal state': ['Name,Email,City,State\nAnn Lee,ann@example.org,Troy,New York', ANN],
  'states in full, without a town': [
    {
      file: 'Name,Email,State\nAnn Lee,ann@example.org,Texas\nBob Ray,bob@example.org,New York',
      columns: '3=none',
    },
    ANN,
    BOB,
  ],
  Ontario: ['Name,Email,State\nAnn Lee,ann@example.org,ON\nBob Ray,bob@example.org,BC', ANN, BOB],
  'a state of membership': [
    'Name,Email,State\nCy Old,cy@example.org,dormant\nAnn Lee,ann@example.org,active',
    '?inactive',
    ANN,
  ],
  'a state of membership beside a town': [
    'Name,Email,City,State\nAnn Lee,ann@example.org,Troy,active\nCy Old,cy@example.org,Troy,suspended',
    ANN,
    '?inactive',
  ],
  'titles that are no typos': [
    'Name,Email,Mode,Height,Game\nAnn Lee,ann@example.org,Online,170,Chess',
    ANN,
  ],
  'member numbers': ['Member #,Name,Email\nM-101,Ann Lee,ann@example.org', ANN],
  'member numbers, and no known name': [
    { file: 'ID,Who,Email\n101,Ann Lee,ann@example.org', columns: '2=name' },
    ANN,
  ],
  'names under Member': ['Member,Email\nAnn Lee,ann@example.org', ANN],
  'bare addresses': [
    'ann.lee@example.org, "bob@example.org" <bob@example.org>\nBob Ray <ray@example.org>',
    '?no-name',
    '?no-name',
    'Bob Ray|ray@example.org',
  ],
  'addresses that no mailer takes': [
    'Name,Email\nAnn Lee,ann@example.org\nBo,bo@localhost\nCy,cy..x@example.org\nDi,di lee@example.org',
    ANN,
    '?bad-address',
    '?bad-address',
    '?bad-address',
  ],
  'typed by hand': [
    'Members\nAnn Lee, ann@example.org\nBob Ray <bob@example.org>\n\nNia Enghraifft\n',
    '?no-person',
    ANN,
    BOB,
    'Nia Enghraifft|',
  ],
  'numbered, with brackets and dashes': [
    "1. Ann Lee (ann@example.org)\n2) Bob Ray - bob@example.org.\n• Cy O'Neil: mailto:cy@example.org",
    ANN,
    BOB,
    "Cy O'Neil|cy@example.org",
  ],
  'a postal address in one line': [
    'Ann Lee ann@example.org\nBob Ray, Main Street, New York',
    ANN,
    '?unclear',
  ],
  'a telephone number, and a remark': [
    'Ann Lee +44 20 7946 0000 ann@example.org\nCy Old cy@example.org has left',
    ANN,
    '?unclear',
  ],
  'the address first': ['ann@example.org;Ann Lee\nbob@example.org;Bob Ray', ANN, BOB],
  'numbered cells without titles': [
    '17\tAnn Lee\tann@example.org\t+49 30 123456\r\n18\tBob Ray\tbob@example.org\t',
    ANN,
    BOB,
  ],
  'cells with a town': [
    {
      file: 'Lee\tAnn\tLeeds\tann@example.org\nRay\tBob\tYork\tbob@example.org',
      columns: '1=lastname,2=firstname,3=none,4=email',
    },
    ANN,
    BOB,
  ],
  Markdown: [
    '```\n| Name | Email |\n|:--|---|\n| Ann Lee | ann@example.org |\n| Bob Ray | bob@example.org |\n```',
    ANN,
    BOB,
  ],
  'a stray quote': ['"Ann Lee, ann@example.org\nBob Ray, bob@example.org', ANN, BOB],
};
