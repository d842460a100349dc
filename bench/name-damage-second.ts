// Kinds of damage that name-damage.ts lacks. Changing this file changes the held-out set: measure again before and after.
import { around, atLetter, type Damage, type Dice, onWords, replacing } from './name-damage.ts';

const keyboardRows = ['azertyuiop', 'qsdfghjklm', 'wxcvbn'];

function keyBeside(letter: string, random: Dice): string {
  const lower = letter.toLowerCase();
  const row = keyboardRows.find((keys) => lower !== '' && keys.includes(lower)) ?? '';
  const at = row.indexOf(lower);
  return random.pick([row[at - 1] ?? row[at + 1], row[at + 1] ?? row[at - 1]]) ?? letter;
}

/** Edits one of the words that have at least `length` letters. */
function onOneWord(length: number, edit: Damage): Damage {
  return (name, random) => {
    const words = name.split(' ');
    const places = [...words.keys()].filter((at) => (words[at] ?? '').length >= length);
    if (places.length === 0) return name;
    const at = random.pick(places);
    return words.with(at, edit(words[at] ?? '', random)).join(' ');
  };
}

const wrongKey = atLetter(
  (before, after, random) => before + keyBeside(after.slice(0, 1), random) + after.slice(1),
);
const lostLetter = atLetter((before, after) => before + after.slice(1));
const squeezed = (name: string): string => name.toLowerCase().replace(/[^\p{L}\d]/gu, '');

/** Damage to the letters and words of the name. */
export const secondSpellingDamage: Readonly<Record<string, Damage>> = {
  wrongKey,
  twoKeys: atLetter((before, after, random) => before + keyBeside(after.slice(0, 1), random) + after),
  twoTypos: (name, random) => (name.length < 12 ? name : wrongKey(lostLetter(name, random), random)),
  keyboardLayout: replacing('a>q q>a z>w w>z m>,'),
  firstLetterLost: (name) => (name.length < 7 ? name : name.slice(1)),
  lastLetterLost: (name) => (name.length < 7 ? name : name.slice(0, -1)),
  heldKey: atLetter((before, after) => before + after.slice(0, 1).repeat(2) + after),
  plural: onOneWord(5, (word) => (/s$/i.test(word) ? word.slice(0, -1) : `${word}s`)),
  dictated: replacing(
    'en>an an>en ain>in eau>o ai>e th>t tion>sion ique>ic ech>ek ce>se ci>si ge>je oo>ou ee>i',
  ),
  scannedPage: replacing('rn>m in>m li>h h>b n>ri u>ii w>vv g>9 z>2 t>f o>Q a>4 e>3 i>! l>|'),
  fieldWidth: (name, random) => name.slice(0, random.pick([20, 24, 30, 32, 38])),
  lastWordLost: onWords((words) => (words.length < 3 ? words : words.slice(0, -1))),
  firstWordLost: onWords((words) => (words.length < 3 ? words : words.slice(1))),
  wordsSwapped: onWords((words, random) => {
    const at = random.below(words.length - 1);
    return words.toSpliced(at, 2, ...words.slice(at, at + 2).reverse());
  }),
  catalogueOrder: onWords(([first, ...rest], random) => [
    rest.join(' ') + random.pick([` (${first})`, `, ${first}`]),
  ]),
  wordRepeated: (name, random) =>
    name.includes(' ') ? onOneWord(2, (word) => `${word} ${word}`)(name, random) : name,
  vowelsLost: (name, random) =>
    name.includes(' ')
      ? onOneWord(8, (word) => word.slice(0, 1) + word.slice(1).replace(/[aeiou]/gi, ''))(name, random)
      : name,
  clipped: (name, random) =>
    name.includes(' ') ? onOneWord(8, (word) => word.slice(0, 3 + random.below(3)))(name, random) : name,
  spaceMoved: (name) => name.replace(/(\S{3}) (\S)(\S{2})/, '$1$2 $3'),
  camelCase: onWords((words) => [
    words.map((word) => word.slice(0, 1).toUpperCase() + word.slice(1).toLowerCase()).join(''),
  ]),
  lineBreak: onOneWord(
    7,
    (word, random) => `${word.slice(0, 4)}${random.pick(['-\n', '- ', '_x000D_'])}${word.slice(4)}`,
  ),
  otherCodePage: (name, random) => name.replace(/e/i, random.pick(['√©', 'Ž', '‚', 'Ú', 'Ã\u0083Â©'])),
  mailEncoding: (name, random) => name.replace(/e/i, random.pick(['=C3=A9', '\\u00e9', "e'", '\\xe9'])),
  symbols: replacing(' et >+ &>and plus>+ a>@ e>€ s>$ saint>st'),
};

/** Text added around the name. */
export const secondDecoration: Readonly<Record<string, Damage>> = {
  branch: around(
    '$ agence de Lyon¦$ - site de Crolles¦$ antenne Bretagne¦$ Grand Ouest¦$ établissement de Toulouse¦$ Île-de-France',
  ),
  department: around(
    '$ - service comptabilité¦$ R&D¦$ / Direction générale¦$ DRH¦$ pôle innovation¦$ service achats',
  ),
  country: around('$ (France)¦$ FR¦$, France¦$ Europe¦$ - FRA¦$ EMEA'),
  foreignForm: around('$ Ltd¦$ Inc.¦$ GmbH¦$ & Cie¦$ Corp¦$ Holding¦Ets $¦$ & Co'),
  sector: around('$ medtech¦$ (Santé)¦Cleantech - $¦$ logiciel¦$ | Énergie¦$ deeptech¦$ SaaS B2B'),
  sentence: around(
    '$ lève 3 millions d’euros¦Bienvenue chez $¦$ recrute¦Rencontre avec $¦L’équipe $¦$ rejoint le réseau',
  ),
  pageTitle: around(
    '$ | LinkedIn¦Accueil - $¦$ — Wikipédia¦$ - Site officiel¦À propos | $¦$ : chiffre d’affaires, résultat, bilan',
  ),
  bankLine: around('VIR SEPA $¦PRLV $ 0423¦CB $ 12/03¦$ FACT 2024-118¦VIREMENT DE $¦$ REF 88412'),
  recordCode: around('C00412 $¦$ [ID 5521]¦FRN-208_$¦411$¦$ #A17¦$ (réf. X42)'),
  status: around('$ OK¦$ - NE PLUS UTILISER¦zz_$¦$ (doublon)¦$ à relancer¦OLD $¦$ ???¦$ - Copie'),
  date: around('$ 12/03/2024¦$ depuis 2015¦2022 - $¦$ (mars 2021)¦$ promo 2019¦$ T3 2023'),
  amount: around('$ 250 k€¦$ (12 salariés)¦$ - 1,5 M€¦$ 35 %¦$ x2¦$ série A'),
  person: around(
    'Inès Quinsol ($)¦$ - Marc Tarvel, CEO¦Mme Quinsol - $¦CTO @ $¦$ attn. M. Tarvel¦Fondatrice de $',
  ),
  otherCells: around('$;Grenoble;38¦$\tPME\toui¦12;$;actif¦"$","startup"¦$|2019|oui'),
  markup: around('**$**¦[$](https://exemple.fr)¦="$"¦[\'$\']¦{"name": "$"}¦<a href="#">$</a>¦## $'),
  brand: around(
    'Orvanel by $¦$ (marque Orvanel)¦$ devient Orvanel¦$ aka Brévanne¦Orvanel (ex $)¦$ dba Orvanel',
  ),
  host: around(
    '$ (incubé à Brévanne)¦$, spin-off du CNRS¦$ chez Orvanel¦$ via Brévanne¦$, membre de la French Tech¦$ startup issue du CEA',
  ),
  article: around('The $¦Chez $¦Entreprise $¦Cabinet $¦Projet $¦Team $¦Start-up $'),
  slogan: around(
    '$ votre partenaire numérique¦$ innover pour demain¦$ the future of care¦$. Simplifiez votre quotidien !¦$ l’expert de la mesure',
  ),
  link: (name, random) =>
    around('https://www.$.fr/contact¦contact@$.com¦$.io¦linkedin.com/company/$¦#$¦twitter.com/$')(
      squeezed(name),
      random,
    ),
};
