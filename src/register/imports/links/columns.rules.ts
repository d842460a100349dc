// Proposes as links the columns that name laboratories, schools, incubators or clusters, and asks about the names that are not listed.
import { plainWords } from '#kit/base/text.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { questionName } from '#kit/imports/questions.ts';
import { type ChosenRows, withoutPageLinks } from '#kit/imports/rows.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import { isCode } from '#register/actors/actors/not-names.rules.ts';
import { codesOf, type Kind, kinds, type RelationType } from '#register/actors/core/vocabulary.rules.ts';
import { isCompanyKind } from '#register/actors/figures/data/fact.rules.ts';
import {
  fieldOfHeading,
  headingKey,
  linkTypes,
  type MappedColumn,
} from '#register/actors/model/import-fields.rules.ts';
import { namesAcademic } from '../kinds/words.rules.ts';
import { saysMissing, shareOf } from '../proposals/samples.rules.ts';

export const targetKinds: readonly Kind[] = codesOf(kinds).filter((kind) => !isCompanyKind(kind));

const headingKinds: readonly (readonly [RegExp, Kind])[] = [
  [
    /\b(?:incub\w+|accel\w+|pepinieres?|satt|accompagnee?s? par|structures? d accompagnement)\b/,
    'accelerator',
  ],
  [
    /\b(?:labos?|labs?|laborato\w+|umr|(?:unite|equipe|centre|organisme|institut)s? (?:mixtes? )?de recherche|research (?:unit|team|cent|instit|organi)\w*|ecoles?|schools?|universit(?:es?|y|ies)|academiques?|academic)\b/,
    'academic',
  ],
  [/\b(?:clusters?|poles? de competitivite)\b|^poles?$/, 'cluster'],
];

/** These say something about the organisation or about a person, or are not meant to be published. */
const otherSubject =
  /\b(?:id|identifiants?|codes?|numero|rnsr|siren|siret|nombre|nb|number|dates?|annee|year|duree|types?|typologie|categorie|category|nature|statut|status|stade|phase|promo\w*|ville|commune|city|adresse|address|site|url|contact|direct\w+|responsable|referent|charge|fondat(?:eur|rice)s?|founders?|dirigeants?|ceo|porteurs?|diplome|notes?|comment\w*|avis|privee?s?|private|confiden\w+|internes?|internal|prospect\w*|visee?s?|souhait\w*|envisag\w*|pressenti\w*|refus\w*|clients?|customers?|concurrents?)\b/;
const foundersSchool =
  /^(?:ecoles?|universites?|schools?) (?:d origine )?(?:des?|du|de la|of(?: the)?) (?:co ?)?(?:fondat(?:eur|rice)|founder)s?$|^founders? (?:s )?(?:schools?|universit(?:y|ies))$/;
const originLaboratory = /\b(?:labos?|labs?|laborato\w+|recherche) (?:d origine|of origin)\b/;
/** Not a SIREN, which the laboratories of one institution share. */
const identifierWord = /\b(?:ids?|identifiants?|identifiers?|rnsr|uai)\b/;
const acronymHeading = /\b(?:sigles?|acronym\w*|abreviation|abbreviation)\b/;

/** The kind that an organisation's own name tells. */
export function kindOfName(name: string): Kind | undefined {
  const words = plainWords(name);
  if (/\b(?:incubat(?:eu|o)r|accelerat(?:eu|o)r|pepiniere|satt)\b/.test(words) && !words.startsWith('labo'))
    return 'accelerator';
  if (/^(?:cluster|pole de competitivite) /.test(words)) return 'cluster';
  const isResearch =
    /^(?:labo|laboratoire|institut|ecole|centre de recherches?) |\b(?:cnrs|cea|inria|inserm|inrae?|inp|insa)\b/.test(
      words,
    );
  return isResearch || namesAcademic(name) ? 'academic' : undefined;
}

export function sampleCells(rows: ChosenRows, index: number): string[] {
  return rows
    .filled(index)
    .slice(0, 200)
    .map((cell) => cleanCell(withoutPageLinks(cell)).text)
    .filter((cell) => cell !== '' && !saysMissing(cell));
}

/** What a column names, by its heading or else by most of its cells. */
export function kindOfColumn(
  heading: string,
  cells: readonly string[],
  listedKind: (name: string) => Kind | undefined = () => undefined,
): Kind | undefined {
  const byCells = cells.map(
    (cell) => listedKind(cell) ?? (/\p{Lu}/u.test(cell.slice(1)) ? kindOfName(cell) : undefined),
  );
  return (
    headingKinds.find(([pattern]) => pattern.test(plainWords(heading)))?.[1] ??
    headingKinds.map(([, kind]) => kind).find((kind) => shareOf(byCells, (one) => one === kind) > 0.5)
  );
}

/** A link to a laboratory is a partnership, unless the heading itself says that the company came from it. */
function typeOf(heading: string, kind: Kind): RelationType {
  const words = plainWords(heading);
  const named = linkTypes.find(({ field }) => field === fieldOfHeading(heading));
  if (named) return named.type;
  if (/\b(?:issue?s? d[eu]?|essaim\w+|sp[iu]n ?o(?:ff|ut))\b/.test(words)) return 'spun_off_from';
  if (originLaboratory.test(words)) return 'spun_off_from';
  if (kind === 'accelerator')
    return /accel/.test(words) && !/incub/.test(words) ? 'accelerated_by' : 'incubated_by';
  return kind === 'cluster' ? 'member_of' : 'partner_of';
}

function holdsNames(cells: readonly string[], target: ImportTarget): boolean {
  const isOther = (['yes-no', 'number', 'date', 'website', 'email'] as const).some((kind) =>
    mostly(kind, cells),
  );
  const isTerm = (cell: string): boolean =>
    ['domains', 'kind'].some((field) => fieldOf(target, { field })?.vocabulary?.knows(cell));
  const isName = (cell: string): boolean =>
    /\p{L}{2}/u.test(cell) &&
    !/\p{Ll}{3}[.!?](?: |$)/u.test(cell) &&
    !isTerm(cell) &&
    !isCode(cell.split(/[,;|]/)[0] ?? '');
  return !isOther && shareOf(cells, isName) > 0.5;
}

export function linkTypeOf({ field }: Pick<ColumnChoice, 'field'>): RelationType | undefined {
  return linkTypes.find((one) => one.field === field)?.type;
}

interface LinkContext {
  readonly target: ImportTarget;
  readonly follows?: Choices | undefined;
  /** The kind of the listed organisation of this name, unless it is a company. */
  listedKind(name: string): Kind | undefined;
}

/** A column that the territory already has, or that the team chose for an earlier import, stays as it is: it may be private. */
export function withLinkColumns(
  choices: Choices,
  rows: ChosenRows,
  { target, follows, listedKind }: LinkContext,
): Choices {
  const nameAt = choices.columns.findIndex(({ field }) => field === 'name');
  // In a list of schools, such columns describe the school itself.
  if (shareOf(sampleCells(rows, nameAt), kindOfName) > 0.5) return choices;
  const isOpen = ({ field, heading }: ColumnChoice): boolean => {
    const isGuessed =
      /^(?:domains|kind|other_names|contact_name|summary)/.test(field ?? '') &&
      fieldOfHeading(heading) === null &&
      kindOfColumn(heading, []) !== undefined;
    const wasChosen = follows?.columns.some(
      (one) => headingKey(one.heading) === headingKey(heading) && (one.field || one.isDeclined),
    );
    return (
      (isGuessed || /^column:\w+:new$/.test(field ?? '')) &&
      !wasChosen &&
      (foundersSchool.test(plainWords(heading)) || !otherSubject.test(plainWords(heading)))
    );
  };
  const linked = choices.columns.map((column): ColumnChoice => {
    const { index, heading, keep } = column;
    if (!isOpen(column) || acronymHeading.test(plainWords(heading))) return column;
    const cells = sampleCells(rows, index);
    const kind = kindOfColumn(heading, cells, listedKind);
    return kind && holdsNames(cells, target)
      ? { index, heading, keep, field: `link_${typeOf(heading, kind)}` }
      : column;
  });
  const columns = linked.map((column): ColumnChoice => {
    const { index, heading, keep } = column;
    const isAcronym =
      acronymHeading.test(plainWords(heading)) && isOpen(column) && abbreviatedColumn(column, linked);
    return isAcronym ? { index, heading, keep, field: 'link_acronym' } : column;
  });
  return { ...choices, columns };
}

type Column = Pick<ColumnChoice, 'index' | 'heading' | 'field'>;

function nearestLinks({ index }: Column, columns: readonly Column[]): Column[] {
  return columns.filter(linkTypeOf).sort((a, b) => Math.abs(a.index - index) - Math.abs(b.index - index));
}

/** The column of links that a heading such as « Sigle du laboratoire » speaks of. */
function abbreviatedColumn(acronyms: Column, columns: readonly Column[]): Column | undefined {
  const kind = kindOfColumn(acronyms.heading, []);
  return nearestLinks(acronyms, columns).find(
    ({ heading }) =>
      headingKey(acronyms.heading).endsWith(headingKey(heading)) ||
      (kind && kind === kindOfColumn(heading, [])),
  );
}

function subjectOf(heading: string): string {
  return plainWords(heading)
    .split(' ')
    .filter(
      (word) => !identifierWord.test(word) && !/^(?:d[eu]?|des|l[ae]?|of|the|n|numero|code)$/.test(word),
    )
    .join(' ');
}

/** « Id du laboratoire » for « Laboratoire », or a bare « RNSR » just after it. */
function identifiersColumn(links: Column, columns: readonly Column[]): Column | undefined {
  return columns.find(({ heading, index }) => {
    if (index === links.index || !identifierWord.test(plainWords(heading))) return false;
    const subject = subjectOf(heading);
    return subject
      ? subject === subjectOf(links.heading)
      : /rnsr/i.test(heading) && index === links.index + 1;
  });
}

export function targetsQuestion({ heading }: Column): string {
  return questionName('linkTargets', heading);
}

/** Gives a column of links the answer about its unlisted names, and its columns of acronyms and identifiers. */
export function withLinkTargets(column: MappedColumn, { columns, answers }: Choices): MappedColumn {
  const answer = linkTypeOf(column) && answers[targetsQuestion(column)];
  if (!answer) return column;
  const acronyms = columns.find(
    (one) =>
      one.field === 'link_acronym' &&
      (abbreviatedColumn(one, columns) ?? nearestLinks(one, columns)[0])?.index === column.index,
  );
  return {
    ...column,
    linkTargets: {
      kind: targetKinds.find((kind) => kind === answer) ?? null,
      acronymsAt: acronyms?.index,
      identifiersAt: identifiersColumn(column, columns)?.index,
    },
  };
}
