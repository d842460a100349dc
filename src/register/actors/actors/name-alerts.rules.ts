import { headingKey } from '../model/import-fields.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';

/** Given names common in France, folded: enough to see that a column of companies holds people. */
export const givenNames: ReadonlySet<string> = new Set(
  `adrien agnes alain alexandre alexandra alice aline amandine amelie anais andre andrea anne annie anthony antoine
  arnaud arthur audrey aurelie aurelien baptiste beatrice benedicte benjamin benoit bernadette bernard bertrand brigitte bruno
  camille carine carole caroline catherine cecile cedric celine chantal charlotte christelle christian christiane christine
  christophe claire clara claudine clement clementine corentin corinne cyril damien daniel danielle david delphine denis
  didier dominique dorothee edouard elisabeth elise elodie emilie emmanuel emmanuelle eric estelle etienne eva fabien fabienne
  fabrice fanny fatima felix florence florent florian francis franck francois francoise frederic frederique gabriel gaelle
  genevieve georges gerard gilles ginette gregory guillaume guy helene henri herve hugo isabelle jacqueline jacques jean
  jeanclaude jeanfrancois jeanluc jeanmarc jeanmichel jeanpaul jeanphilippe jeanpierre jeanne jennifer jeremy jerome joel
  johan jonathan joseph josette julie julien juliette karim karine laetitia laura laure laurence laurent lea leo lionel louise
  luc lucas lucie ludovic madeleine manon marc marcel margaux marianne marie marielaure marine marion martine mathieu mathilde
  matthieu maurice maxime melanie melissa michel michele mickael mireille mohamed monique morgane muriel nadia nadine nathalie
  nicolas nicole noemie odile olivier pascal pascale patrice patricia patrick paul pauline philippe pierre quentin raphael
  raymond regis remi renaud rene richard robert roger roland romain sabrina samuel sandra sandrine sarah sebastien serge
  severine simone solene sophie stephane stephanie suzanne sylvain sylvie theo therese thierry thomas valentin valerie veronique
  vincent virginie viviane xavier yann yannick yves yvette yvonne`.split(/\s+/),
);

/**
 * What a column of names may hold that is no name of an organisation: an address, a sentence, a person. None is published
 * before somebody looked: a list must not put a person online. `values` are those of the name's row.
 */
export function nameAlerts(
  name: string,
  standing: 'natural_person' | 'legal_person' | null,
  values: readonly { readonly field: string }[] = [],
): RowRemark[] {
  const said = (code: RowRemark['code']): RowRemark => ({ code, field: 'name', text: name });
  if (standing === 'natural_person') return [said('NATURAL_PERSON')];
  if (isAddress(name, values)) return [said('NAME_IS_URL')];
  if (isSentence(name)) return [said('NAME_IS_SENTENCE')];
  if (standing === null && isPerson(name)) return [said('NAME_IS_PERSON')];
  return [];
}

/** A bare domain is a brand if it has a capital, as « Tarvelo.com » does, or if its row gives a website or a summary besides. */
function isAddress(name: string, values: readonly { readonly field: string }[]): boolean {
  if (/^(?:https?:\/\/|www\.)|@[^\s@]+\.\w|^\S+\.(?:fr|com|org|net|eu|io|tech)\/\S*$/i.test(name))
    return true;
  return (
    /^[^\s\p{Lu}]+\.(?:fr|com|org|net|eu|io|tech)$/u.test(name) &&
    !values.some(({ field }) => field === 'website' || field.startsWith('summary_'))
  );
}

/** Longer than names are, or with the verb and the full stop of somebody who explains. */
export function isSentence(name: string): boolean {
  const words = name.split(/\s+/);
  if (name.length > 160 || name.includes('\n')) return true;
  const isSlogan = words.length <= 6 && /\p{Lu}\p{Ll}+!$/u.test(name);
  if (words.length >= 5 && !isSlogan && /[a-zà-ÿ]{2}[.!?…]$/.test(name)) return true;
  return (
    words.length >= 6 &&
    /\s(?:est|sont|sera|était|a été|ont été|n’est|n'est|en cours|création de|is|are|was|were|has been|will be)\s/i.test(
      ` ${name} `,
    )
  );
}

const civilities =
  /^(?:m|mr|mme|mlle|monsieur|madame|mademoiselle|dr|docteur|pr|professeur|me|maitre|ms|mrs)$/;

/** Words that a person's name does not hold. */
const bodies =
  /^(?:groupe|group|laboratoires?|labo|labs?|institut|ecole|lycee|college|universite|fondation|association|studio|agence|conseil|consulting|cabinet|atelier|maison|cafe|tech|technologies|technology|systems?|solutions?|services?|software|robotics|digital|industries?|energies?|sas|sasu|sarl|eurl|sa|scop|et|de|du|des|la|le|les|fils|freres|associes|co)$/;

/** Words of trade and grammar that are nobody's surname either. */
const tradeWords =
  /^(?:\w{3,}(?:tics|nics|mics|tech|ware|logy|logies?|tique)|ai|data|cloud|intelligence|energy|health|sante|medical|pharma|sciences?|capital|ventures?|partners|invest|finance|media|games|networks?|security|mobility|engineering|ingenierie|innovations?|ecosystems?|international|company|compagnie|cie|inc|ltd|gmbh|holding|hello|my|the|by|for|chez|en|avec|pour)$/;

/** « Paul&Margot » and « M&Vin » name nobody. « Paul & Margot Untel » does. */
function isPerson(name: string): boolean {
  return (
    name.split(/[&+]/).some((part) => isOnePerson(part.trim())) &&
    !/[&+] ?(?:co|cie|fils|fr[èe]res|associ[ée]s)$/i.test(name)
  );
}

/** Two or three words, a given name first or last; or a civility. Cautious: who is held for a person is looked at, no more. */
function isOnePerson(name: string): boolean {
  const words = headingKey(name.replace(/[-’']/g, '')).split(' ');
  const [first = '', ...others] = words;
  // A title stays a person's beside a trade, as in « Mme Untel informatique ». « Me » may be the English word.
  const hasTrade = words.some((word) => tradeWords.test(word));
  const hasTitle = civilities.test(first) && !(first === 'me' && hasTrade);
  if (hasTitle && others.length > 0 && others.length < 4) return true;
  if (hasTrade) return false;
  if (words.length < 2 || words.length > 3 || words.some((word) => bodies.test(word) || /\d/.test(word)))
    return false;
  return givenNames.has(first) || givenNames.has(words.at(-1) ?? '');
}
