// Which lines of a blank form ask something, which are titles, and which name a document to attach. The team corrects the result.
import type { FormLine } from './form-lines.rules.ts';
import {
  guidance,
  hasBoxes,
  leadingNumber,
  lengthLimit,
  lookOf,
  withoutAsides,
  withoutPlaceholders,
  wordCount,
} from './form-text.rules.ts';

export interface FormItem {
  readonly kind: 'question' | 'title' | 'piece';
  /** As the form writes it, without placeholders. */
  readonly text: string;
  /** As the call would word it. */
  readonly name: string;
  readonly depth: number;
  /** The title under which a question comes. */
  readonly section: string | null;
}

interface Traits extends FormLine {
  readonly text: string;
  /** A title has a lower rank than what comes under it. */
  readonly rank: number;
  readonly level: number | null;
  readonly isNumbered: boolean;
  /** It is a heading, or is bold or numbered. */
  readonly standsOut: boolean;
  readonly isItalic: boolean;
  readonly isBullet: boolean;
  /** It ends with a colon, dots or boxes. */
  readonly isField: boolean;
  /** It is worded as a question or an order. */
  readonly asks: boolean;
}

const textLengthMax = 700;
const titleLengthMax = 120;
const plainRank = 60;
const order =
  /^(?:(?!chez|assez)\p{L}{3,}ez\b|(?:décrire|indiquer|préciser|présenter|expliquer|lister|détailler|fournir|merci d|please|describe|explain|list|provide|give|state|tell|outline|summari[sz]e|specify|indicate|briefly)\b)/iu;
const cover = /^(?:dossier d|appel [àa]|formulaire|fiche|application form|call for)/i;
const aboutTheForm =
  /^(?:introduction|préambule|rappel|important|avertissement|modalités de (?:dépôt|candidature)|sommaire|annexe \w+$|signature|cachet|fait [àl]|lu et approuvé|je soussign|vous attestez)/i;
const attachments =
  /(?:pi[èe]ces|documents|annexes|justificatifs).{0,30}(?:joindre|fournir|joint|transmettre)|^(?:attachments|(?:required|supporting) documents|documents to (?:attach|submit))/i;

function traitsOf(line: FormLine): Traits {
  const { block, role } = line;
  const whole = block.text.slice(0, textLengthMax + 300);
  const text = withoutPlaceholders(hasBoxes(whole) ? whole.replace(/[☐☒☑□].*/s, '') : whole);
  const typed = leadingNumber(text);
  const words = text.slice(typed.length);
  const number = block.number || (/[\p{L}\p{N}]/u.test(typed) ? typed : '');
  const { isBold, isItalic } = lookOf(block);
  const listDepth = Math.max(
    number.match(/[\p{L}\p{N}]+/gu)?.length ?? 0,
    block.listed ? block.listed.depth + Number(block.listed.marker === undefined) : 0,
  );
  // Some forms give their instructions an outline level, which the page does not show.
  const isSentence = words.startsWith('(') || (number === '' && (isItalic || words.endsWith('.')));
  const level = isSentence ? null : block.level;
  const isCapitals = words === words.toUpperCase() && words.length > 5;
  const lettering = /^[A-Z]+\W*$/.test(number) ? -0.5 : Number(/^\(?[a-z]\W*$/.test(number)) / 2;
  const styled = (isBold ? 20 : 40) - (isBold && isCapitals && number === '' ? 10 : 0);
  const look = level ?? (isBold || number ? styled : plainRank);
  return {
    ...line,
    text,
    rank: role === 'label' ? plainRank : look + (listDepth + lettering) / 20,
    level,
    isNumbered: number !== '',
    standsOut: level !== null || (!isItalic && (isBold || number !== '')),
    isItalic,
    isBullet: number === '' && (block.listed !== undefined || typed !== ''),
    isField: text !== whole.trim() || /[:：]\s*(?:[[(][^[(]*[\])])?$/.test(text),
    asks: words.includes('?') || order.test(words) || lengthLimit.test(words),
  };
}

/** Whether a line is a question or a title, and not an instruction. `above` is the last such line, if no room was left since. */
function isLabel(line: Traits, next: Traits | undefined, above: Traits | undefined): boolean {
  const { role, text, standsOut, isField, asks, block } = line;
  if (role !== 'text' || text.length > textLengthMax || wordCount(text) === 0)
    return role === 'label' && text.length <= textLengthMax && wordCount(text) > 0;
  if (guidance.test(text)) return false;
  if (line.level !== null) return true;
  if (/^\(\p{L}{2}|^\*|[;,]$|^https?:/u.test(text) || /^\p{Ll}/u.test(text.slice(leadingNumber(text).length)))
    return false;
  const awaits = next?.role === 'space';
  const opensList = next?.isBullet && !line.isBullet && !next.isField && !next.asks && !awaits;
  if (standsOut)
    return (
      asks ||
      isField ||
      awaits ||
      !text.endsWith('.') ||
      wordCount(text) < 20 ||
      (line.isNumbered && lookOf(block).isBold)
    );
  if (isField)
    return (
      !opensList &&
      !/^https?:/.test(next?.text ?? '') &&
      wordCount(withoutAsides(text)) < (line.isItalic ? 18 : 25)
    );
  if (line.isItalic) return false;
  if (!above?.standsOut)
    return (
      asks ||
      (awaits && !above) ||
      (line.isBullet && Boolean(above?.isBullet && above.asks) && !text.endsWith('.'))
    );
  // Under a title, questions come one after the other. Under a question, they explain it.
  return (
    asks &&
    !above.asks &&
    (line.isBullet || (Boolean(block.hasRoomAfter || awaits) && above.level !== null && Boolean(next?.asks)))
  );
}

/** A label that a paragraph's end cuts in two is found by its second half. */
function joinedLines(lines: readonly Traits[]): (Traits & { readonly before?: string })[] {
  const goesOn = (line: Traits | undefined, next: Traits | undefined): boolean =>
    Boolean(line?.standsOut && next?.isField && !line.block.hasRoomAfter && !line.isField && !line.asks) &&
    line?.rank === next?.rank &&
    /^[\p{Ll}(]/u.test(next?.text ?? '');
  return lines.flatMap((line, at) => {
    if (goesOn(line, lines[at + 1])) return [];
    return goesOn(lines[at - 1], line) ? { ...line, role: 'label', before: `${lines[at - 1]?.text} ` } : line;
  });
}

function nameOf({ text, block, before = '' }: Traits & { readonly before?: string }): string {
  const bold = /^[^*]{0,8}\*\*([^*]{3,}?(?::\s?\*\*|\*\*\s?:))/.exec(block.source)?.[1];
  const lead = bold && text.includes(':') ? text.slice(0, text.indexOf(':')) : text;
  const whole = (before + lead).replace(lengthLimit, '').replace(/ ?\(note [^)]{1,5}\)|\[[^[\]]*\]$/g, '');
  return whole
    .slice(leadingNumber(whole).length)
    .replace(/\s{2,}|\n/g, ' ')
    .replace(/[\s:：*]{1,9}$/, '')
    .trim();
}

export function formItems(all: readonly FormLine[]): FormItem[] {
  const lines = joinedLines(all.map(traitsOf));
  const labels: { line: Traits; under: Traits[] }[] = [];
  let above: Traits | undefined;
  for (const [at, line] of lines.entries()) {
    const last = labels.at(-1);
    const isAttachment =
      last &&
      attachments.test(last.line.text) &&
      line.rank > last.line.rank &&
      (line.isBullet || line.isNumbered);
    if (
      !isAttachment &&
      (isLabel(line, lines[at + 1], above) || (attachments.test(line.text) && line.isField))
    ) {
      labels.push({ line, under: [] });
      above = line;
    } else last?.under.push(line);
    if (line.role === 'space' || (line.block.hasRoomAfter && (above !== line || !line.standsOut)))
      above = undefined;
  }
  const items: FormItem[] = [];
  let titles: Traits[] = [];
  let hasStarted = false;
  for (const [at, { line, under }] of labels.entries()) {
    const name = nameOf(line);
    const next = labels[at + 1]?.line;
    titles = titles.filter(({ rank }) => rank < line.rank);
    const isAside: boolean =
      aboutTheForm.test(name) || (!hasStarted && line.role === 'text' && cover.test(name));
    const isQuestion: boolean =
      !isAside && !attachments.test(name) && asksSomething(line, under, next, hasStarted);
    const section = titles.at(-1);
    const { text, depth } = line;
    if (name === '') continue;
    items.push({
      kind: isQuestion ? 'question' : 'title',
      text,
      name,
      depth,
      section: section ? nameOf(section) : null,
    });
    if (!isQuestion && line.standsOut && !isAside && name.length <= titleLengthMax) titles.push(line);
    hasStarted ||= isQuestion;
    if (attachments.test(name))
      for (const one of under.filter(
        ({ isBullet, isNumbered, block, role }) =>
          isBullet || isNumbered || (role === 'space' && hasBoxes(block.text)),
      )) {
        const piece = one.block.text.slice(0, textLengthMax).replace(/^[\s☐☒☑□•-]+|[\s;,.]{1,3}$/g, '');
        items.push({ kind: 'piece', text: piece, name: piece, depth, section: null });
      }
  }
  return items;
}

/** The bold lines of a cover ask nothing, nor does the title of some questions, of a list or of a long text. */
function asksSomething(
  line: Traits,
  under: readonly Traits[],
  next: Traits | undefined,
  hasStarted: boolean,
): boolean {
  const hasSpace = under.some(({ role }) => role === 'space') || line.text !== line.block.text.trim();
  if (line.role === 'label' || hasSpace || line.asks || under[0]?.text.includes('?')) return true;
  if (line.level === 0 || (next && next.rank > line.rank && line.standsOut)) return false;
  const isExplained = under.some(({ asks, isItalic }) => asks || isItalic);
  if (isExplained) return true;
  const isProse = under.reduce((sum, { text }) => sum + text.length, 0) > 400;
  return !isProse && (hasStarted || line.isField || line.level !== null || line.isNumbered);
}
