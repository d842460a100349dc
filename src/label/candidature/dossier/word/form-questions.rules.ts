// Which lines of a blank form ask something, which are titles, and which name a document to attach. The team corrects the result.
import type { FormLine } from './form-lines.rules.ts';
import { guidance, hasBoxes, leadingNumber, lookOf, withoutAsides, wordCount } from './form-text.rules.ts';
import { nameOf, type Traits, textLengthMax, withTraits } from './form-traits.rules.ts';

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

/** A question or a title, with the lines between it and the next. */
interface Labelled {
  readonly line: Traits;
  readonly under: Traits[];
}

const titleLengthMax = 120;
const cover = /^(?:dossier d|appel [àa]|formulaire|fiche|application form|call for)/i;
const aboutTheForm =
  /^(?:introduction|préambule|rappel|important|avertissement|modalités de (?:dépôt|candidature)|sommaire|annexe \w+$|signature|cachet|fait [àl]|lu et approuvé|je soussign|vous attestez|the undersigned|signed|signée? )/i;
const attachments =
  /(?:pi[èe]ces|documents|annexes|justificatifs).{0,30}(?:joindre|fournir|joint|transmettre)|^(?:attachments|(?:required|supporting) documents|documents to (?:attach|submit))/i;

const signs = /^(?:signature|signed|signée? )/i;
const signatory = /^(?:nom|name|fonction|position|qualité|organisation|date|date et lieu|lieu)$/i;

/** Whether a line is a question or a title, and not an instruction. `above` is the last such line, if no room was left since. */
function isLabel(line: Traits, next: Traits | undefined, above: Traits | undefined): boolean {
  const { role, text, asks, block } = line;
  if (text.length > textLengthMax || wordCount(text) === 0) return false;
  if (role !== 'text') return role === 'label' || role === 'group';
  if (guidance.test(text)) return false;
  if (line.level !== null || (attachments.test(text) && line.isField)) return true;
  const number = leadingNumber(text);
  // French puts a small letter after « Question 1 : ».
  const mayStartSmall = /^q|:\s*$/i.test(number) || (number !== '' && line.standsOut && text.endsWith('?'));
  const isFragment =
    /^\(\p{L}{2}|^\*|[;,]$/u.test(text) || (!mayStartSmall && /^\p{Ll}/u.test(text.slice(number.length)));
  if (isFragment) return false;
  const awaits = next?.role === 'space';
  if (line.standsOut) {
    const isProse = text.endsWith('.') && wordCount(text) >= 20 && !(line.isNumbered && lookOf(block).isBold);
    return asks || awaits || !isProse;
  }
  if (line.isField)
    return !introduces(line, next) && wordCount(withoutAsides(text)) < (line.isItalic ? 18 : 25);
  if (line.isItalic) return false;
  if (!above?.standsOut) {
    const followsItsLike = line.isBullet && Boolean(above?.isBullet && above.asks) && !text.endsWith('.');
    return asks || (awaits && !above) || followsItsLike;
  }
  // Under a title, questions come one after the other. Under a question, they explain it.
  const startsSeries = Boolean(block.hasRoomAfter || awaits) && above.level !== null && Boolean(next?.asks);
  return asks && !above.asks && (line.isBullet || startsSeries);
}

/** Its colon announces an address, a list or more instructions, and awaits no answer. */
function introduces(line: Traits, next: Traits | undefined): boolean {
  if (line.isItalic && !line.isBullet && (line.asks || wordCount(line.text) > 6)) return true;
  if (next?.role !== 'text') return false;
  if (/^https?:/.test(next.text)) return true;
  return next.isBullet && !line.isBullet && !next.isField && !next.asks;
}

function labelsIn(lines: readonly Traits[]): Labelled[] {
  const labels: Labelled[] = [];
  let above: Traits | undefined;
  for (const [at, line] of lines.entries()) {
    const last = labels.at(-1);
    const isAttachment =
      last && attachments.test(last.line.text) && line.rank > last.line.rank && isListed(line);
    if (!isAttachment && isLabel(line, lines[at + 1], above)) {
      labels.push({ line, under: [] });
      above = line;
    } else last?.under.push(line);
    if (line.role === 'space' || (line.block.hasRoomAfter && (above !== line || !line.standsOut)))
      above = undefined;
  }
  return labels;
}

function isListed({ isBullet, isNumbered, block }: Traits): boolean {
  return isBullet || isNumbered || hasBoxes(block.text.slice(0, 1));
}

/** The bold lines of a cover or of an address ask nothing, nor does the title of some questions or of a long text. */
function asksSomething({ line, under }: Labelled, next: Traits | undefined, hasStarted: boolean): boolean {
  if (line.role !== 'text') return line.role === 'label';
  const hasSpace = under.some(({ role }) => role === 'space') || line.text !== line.block.text.trim();
  if (hasSpace || line.asks || under[0]?.text.includes('?') || (under[0]?.isItalic && under[0].asks))
    return true;
  if (line.level === 0 || (next && next.rank > line.rank && line.standsOut)) return false;
  if (under.some(({ asks, isItalic }) => asks || isItalic)) return true;
  const isProse = under.reduce((sum, { text }) => sum + text.length, 0) > 400;
  const hasRoom = Boolean(line.block.hasRoomAfter) || under.length > 0;
  if (line.depth > 0 && !hasRoom && !line.isField && next?.asks) return false;
  return (
    !isProse &&
    (line.isField ||
      line.level !== null ||
      line.isNumbered ||
      (hasStarted && (hasRoom || line.isBullet || next?.rank === line.rank)))
  );
}

function pieceOf({ block, depth }: Traits): FormItem {
  const name = block.text.slice(0, textLengthMax).replace(/^[\s☐☒☑□•-]+|[\s;,.]{1,3}$/g, '');
  return { kind: 'piece', text: name, name, depth, section: null };
}

export function formItems(lines: readonly FormLine[]): FormItem[] {
  const labels = labelsIn(withTraits(lines));
  const items: FormItem[] = [];
  let titles: Traits[] = [];
  let hasStarted = false;
  // The few lines after a form's last signature are read like its cover.
  const signedAt = labels.findLastIndex(({ line }) => /\bsignature\b/i.test(line.text));
  const end = signedAt >= labels.length / 2 ? signedAt : labels.length;
  for (const [at, label] of labels.entries()) {
    const { line, under } = label;
    const name = nameOf(line);
    if (name === '') continue;
    const isSigned =
      signatory.test(name) &&
      labels.slice(Math.max(0, at - 3), at + 4).some((one) => signs.test(one.line.text));
    const isAside: boolean =
      isSigned || aboutTheForm.test(name) || (!hasStarted && line.role === 'text' && cover.test(name));
    const isQuestion: boolean =
      !isAside &&
      !attachments.test(name) &&
      asksSomething(label, labels[at + 1]?.line, hasStarted && at < end);
    titles = titles.filter(({ rank }) => rank < line.rank);
    const [section = null] = titles.slice(-1).map(nameOf);
    items.push({
      kind: isQuestion ? 'question' : 'title',
      text: line.text,
      name,
      depth: line.depth,
      section,
    });
    if (attachments.test(name)) items.push(...under.filter(isListed).map(pieceOf));
    const isTitle = line.standsOut || line.role === 'group';
    if (!isQuestion && isTitle && !isAside && name.length <= titleLengthMax) titles.push(line);
    hasStarted ||= isQuestion;
  }
  return items;
}
