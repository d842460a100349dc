// Suggests a kind for a label that is not a kind's name. The team sees each suggestion before it counts.
import { plainWords } from '#kit/base/text.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';

/** Each may take the mark of the plural. */
const kindNouns: Readonly<Record<Kind, string>> = {
  startup: 'start ?up|scale ?up|spin ?off|jeunes? pousse|licorne|unicorn',
  sme: 'pme|pmi|tpe|sme|smb|micro entreprise|(?:petite|moyenne)s? entreprise|small (?:business|compan)\\w*',
  large_company:
    'eti|grande?s? (?:groupe|compte|entreprise)|^groupes?$|taille intermediaire|^corporates?$|multinationale?|large (?:compan|enterprise|group)\\w*|mid ?cap',
  academic:
    'unites? (?:mixte|propre|de recherche|d appui)|umr|upr|equipes? (?:d accueil|de recherche)|research unit|ecole|universit\\w+|labo|laborato\\w+|school|college|lycee|academi\\w+|enseignement|grand etablissement|(?:centre|organisme|institut|etablissement)s? de (?:recherche|formation)|research (?:cent|instit|organi|lab)\\w*',
  cluster: 'cluster|poles? de competitivite|grappe',
  accelerator:
    'incubat(?:eu|o)r|accelerat(?:eu|o)r|pepiniere|technopole|start ?up studio|accompagnement|accompagnateur|satt',
  investor:
    'investisseur|investor|financeur|fonds|fund|vc|venture capital|capital risque|business angel|banque|bank',
  place: 'tiers lieux?|co ?working|fab ?lab|workspace',
  public_body:
    'collectivite|mairie|metropole|ministere|consulaire|institution(?:nel)?|(?:organisme|acteur|etablissement|service)s? public|government|local authority|public (?:body|agency)|agences? de developpement|developpement economique',
  association: 'association|associatif|federation|fondation|foundation|syndicat|ong|ngo|non ?profit',
};

const patterns = Object.entries(kindNouns).map(([kind, nouns]) => ({
  kind,
  pattern: new RegExp(`\\b(?:${nouns})s?\\b`),
}));

const companyNouns =
  /^(?:autres? )?(?:entreprise|societe|prestataire|fournisseur|cabinet|agence|editeur|esn|ssii|fabricant|integrateur|bureaux? d etude)s?\b|\b(?:company|companies|firm|provider|supplier|vendor|agency|manufacturer)s?$|^(?:business|enterprise|industriels?|for profit)$/;

/** Empty if the label names no kind. One that names several sizes of company tells none. */
export function suggestedKind(label: string): string {
  const words = plainWords(label);
  const named = patterns.filter(({ pattern }) => pattern.test(words)).map(({ kind }) => kind);
  // « Incubateur de start-up » is no startup.
  const other = named.find((kind) => !companyKinds.some((one) => one === kind));
  if (other !== undefined) return other;
  if (named.length === 1) return named[0] ?? '';
  return named.length > 1 || companyNouns.test(words) ? unknownSizeKind.code : '';
}

const academicName =
  /\b(?:business school|school of|universite|university|umr ?\d*)\b|\becole (?:nationale|normale|superieure|centrale|polytechnique|des mines|d ingenieurs?|de (?:management|commerce))\b|\binstitut (?:national|polytechnique|universitaire)\b|^(?:laboratoire (?:de|des|du|d)|unite mixte|lycee|iut) /;

/** « Laboratoires Untel » is usually a company, and so is a "Driving School". */
export function namesAcademic(name: string): boolean {
  return academicName.test(plainWords(name));
}
