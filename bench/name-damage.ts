// What lists do to a name, one function a kind. Changing this file changes the held-out set: measure again before and after.

/** Random choices that are the same at each run for one seed. */
export interface Dice {
  below(limit: number): number;
  pick<T>(values: readonly T[]): T;
}

export function dice(seed: number): Dice {
  let state = seed;
  const below = (limit: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  return { below, pick: <T>(values: readonly T[]) => values[below(values.length)] as T };
}

export type Damage = (name: string, random: Dice) => string;

/** One of these patterns, with `$` standing for the name. */
export function around(patterns: string): Damage {
  return (name, random) => random.pick(patterns.split('¦')).replaceAll('$', () => name);
}

/** Replaces one occurrence of one of the pairs, written `from>to`. */
export function replacing(pairs: string): Damage {
  return (name, random) => {
    const places = pairs.split(' ').flatMap((pair) => {
      const [from = '', to = ''] = pair.split('>');
      return [...name.matchAll(new RegExp(from, 'gi'))].map(({ index }) => ({ index, from, to }));
    });
    if (places.length === 0) return name;
    const { index, from, to } = random.pick(places);
    return name.slice(0, index) + to + name.slice(index + from.length);
  };
}

export function atLetter(edit: (before: string, after: string, random: Dice) => string): Damage {
  return (name, random) => {
    const at = 1 + random.below(Math.max(1, name.length - 2));
    return edit(name.slice(0, at), name.slice(at), random);
  };
}

export function onWords(edit: (words: string[], random: Dice) => string[]): Damage {
  return (name, random) => (name.includes(' ') ? edit(name.split(' '), random).join(' ') : name);
}

const accented = replacing('e>é e>è');

/** Damage to the letters of the name. */
export const spellingDamage: Readonly<Record<string, Damage>> = {
  typo: atLetter((before, after, random) =>
    random.pick([
      before + after.slice(1),
      before + after.slice(0, 1) + after,
      before + after.slice(1, 2) + after.slice(0, 1) + after.slice(2),
      before + random.pick([...'aeiourstnl']) + after.slice(1),
      before + random.pick([...'aeiourstnl']) + after,
    ]),
  ),
  scan: replacing('o>0 l>1 i>1 i>l s>5 m>rn b>8 e>c d>cl'),
  invisible: atLetter(
    (before, after, random) => before + random.pick([...'\u200b\u00ad\u2060\ufeff']) + after,
  ),
  mojibake: (name, random) => Buffer.from(accented(name, random)).toString('latin1'),
  cut: (name, random) =>
    name.length < 14
      ? name
      : name.slice(0, Math.ceil(name.length * 0.6) + random.below(4)) + random.pick(['…', '...', '']),
  order: onWords((words) => [...words.slice(1), ...words.slice(0, 1)]),
  spacing: (name, random) =>
    name.includes(' ')
      ? name.replaceAll(' ', '')
      : atLetter((a, b) => `${a}${random.pick([' ', '-'])}${b}`)(name, random),
  lostAccent: (name, random) => accented(name, random).replace(/[éè]/g, random.pick(['?', '\ufffd', ''])),
  escaped: (name, random) =>
    random.pick([encodeURIComponent(name), `<b>${name}</b>`, `${name.replace(/e/i, '&eacute;')}&nbsp;`]),
  otherAlphabet: replacing('a>а e>е o>о c>с p>р'),
  bySound: replacing('ph>f y>i i>y qu>k c>k ss>s ll>l au>o x>ks s>z'),
  shortened: onWords((words) =>
    words.map((word, at) => (at > 0 && word.length > 8 ? `${word.slice(0, 5)}.` : word)),
  ),
  wordLost: onWords((words, random) =>
    words.length < 3 ? words : words.toSpliced(1 + random.below(words.length - 1), 1),
  ),
  spacedOut: (name) => (name.length > 12 ? name : [...name].join(' ')),
};

/** Text added around the name. */
export const decoration: Readonly<Record<string, Damage>> = {
  mark: around('$ ®¦$™¦$ *¦$ [2021]¦$ (2019)¦$ 2023¦$ (1)¦$ ©'),
  note: around(
    '$ - hall 3¦$ / stand B12¦$ (en liquidation)¦$ – lauréat 2020¦$, adhérent¦$ [à vérifier]¦$ (siège)¦$ nouveau membre',
  ),
  listNumber: around('7) $¦12. $¦• $¦#45 $¦N°3 - $¦104 $¦b) $'),
  quotes: around('« $ »¦"$"¦“$”¦\'$\''),
  legalForm: around(
    '$, s.a.r.l¦$ SASU au capital de 5 000 €¦$, S A S¦Société par actions simplifiée $¦$, société à responsabilité limitée¦$ (association loi 1901)¦$ SCOP à capital variable¦Sté $',
  ),
  town: around(
    '$ Brest 29¦$ (38)¦$ - Vénissieux¦$, 44000 Nantes¦$ Aix-en-Provence¦$ 69¦$ à Niort¦$ (Côtes-d’Armor)¦$ Saint-Malo',
  ),
  commonWord: around('Groupe $¦$ France¦$ Technologies¦$ Solutions¦$ Group¦$ International'),
  label: around('Startup : $¦Nom : $¦La société $¦Exposant - $¦Client $¦TR: $'),
  contact: around(
    '$ contact@exemple.fr¦$ 04 76 00 00 00¦$ - Tél. 06.00.00.00.00¦$ (M. Tarvel)¦$, Inès Quinsol¦$ c/o Brévanne',
  ),
  address: around(
    '$, 12 rue des Essais¦$ 3 av. du Vercors 38000 Grenoble¦$ ZA les Glairons¦$ BP 42¦$ Bât. C',
  ),
  tagline: around(
    '$ : la donnée au service du soin¦$, éditeur de logiciels¦$ | Accueil¦$ - making things simple¦$ spécialiste du recyclage',
  ),
  formerName: around(
    '$ (ex-Orvanel)¦$ anciennement Orvanel¦$ ex Brévanne¦$ (groupe Orvanel)¦$, filiale de Brévanne',
  ),
  registration: around('$ RCS Grenoble¦$ - RCS Lyon B¦$ (SIREN en cours)¦$ APE 6201Z'),
  fileName: (name, random) =>
    around('$.pdf¦logo_$.png¦$_v2¦@$¦$.fr¦www.$.com')(name.replaceAll(' ', random.pick(['_', '-'])), random),
  repeated: around('$ $¦$ ($)¦$ / $'),
  emoji: around('🚀 $¦$ ✅¦$ 🇫🇷'),
};
