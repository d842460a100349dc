// Reads what one paragraph shows: its text, its drawings and the notes that it calls.
import type { Node } from 'prosemirror-model';
import { textNodes } from '../editor/html-text.ts';
import { isLinkAddress } from '../formats/markdown.ts';
import { type Drawing, readDrawing } from './drawings.ts';
import { equationText } from './equations.ts';
import { drawnField, type Field, fieldCodeMax, hidesText, kindOf, linkOf, updateNotice } from './fields.ts';
import { eachContent, fillOf } from './markup.ts';
import { refuseIf } from './model.ts';
import { type Place, type Reading, spend } from './reading.ts';
import { type RunLook, runLook, scriptOf } from './run-look.ts';
import { type Chain, inherited, isOn } from './styles.ts';
import { drawnText, signOf } from './symbols.ts';
import { child, descendants, type Xml } from './xml.ts';

export interface Content {
  readonly inline: Node[];
  /** Each with the number of inline nodes before it. */
  readonly drawings: (Drawing & { readonly at: number })[];
  readonly notes: Node[];
  /** Whether it has the field that numbers a caption. */
  hasSequence: boolean;
}

/** The paragraphs that follow each other in the body, a cell, a text box or a note. */
export interface Flow {
  readonly reading: Reading;
  /** The open fields, which may span paragraphs. */
  readonly fields: Field[];
  /** Reads a note, and gives its number. `mark` is the author's own sign for it. */
  readonly readNote: (reference: Xml, mark: string | undefined) => { number: string; blocks: Node[] };
}

export interface Setting {
  readonly place: Place;
  readonly style: Chain;
  readonly isHeading: boolean;
  /** Whether it would be a line of a table of contents, if it stood in one. */
  readonly isEntry: boolean;
}

const fieldsMax = 50;
const characters: Readonly<Record<string, string>> = {
  'w:tab': '\t',
  'w:ptab': '\t',
  'w:br': '\n',
  'w:cr': '\n',
  'w:noBreakHyphen': '-',
};
const unseen = /^w:(softHyphen|lastRenderedPageBreak|(foot|end)noteRef|annotationRef|delInstrText|delText)$/;
/** Raised letters that read the same on the line. */
const abbreviations =
  /^[\s.,]*([eè]re?s?|i?[eè](me)?s?|nde?s?|st|rd|th|o|os|mes?|lles?|r|tm|[^\p{L}\d]*)[\s.,]*$/iu;

export class RunReader {
  readonly #flow: Flow;
  readonly #setting: Setting;
  readonly #content: Content;
  readonly #fill: string | undefined;
  #link: string | undefined;
  #last: { look: RunLook; sign: string; script: ReturnType<typeof scriptOf> } | undefined;

  constructor(paragraph: Xml, flow: Flow, setting: Setting, content: Content) {
    this.#flow = flow;
    this.#setting = setting;
    this.#content = content;
    this.#fill = fillOf(inherited([paragraph, ...setting.style], 'w:pPr', 'w:shd')) ?? setting.place.fill;
  }

  read(parent: Xml | undefined): void {
    eachContent(parent, this.#flow.reading, [], (element) => this.#element(element));
  }

  lookOf(properties: Xml | undefined): RunLook {
    const { reading } = this.#flow;
    const { style, place, isHeading } = this.#setting;
    const look = runLook(reading.styles.ofRun(properties, [style, place.tableStyle]), this.#fill, reading);
    if (!isHeading) return look;
    // A heading has Totem's own look, whatever its style.
    const isItalic = reading.styles.ofRun(properties, []).isToggled('w:i');
    return { ...look, marks: { ...look.marks, isItalic }, isUnderlined: false };
  }

  #element(element: Xml): boolean {
    const { name, attributes } = element;
    if (name === 'w:r') this.#run(element);
    else if (name === 'w:hyperlink') {
      const outer = this.#link;
      const address = this.#setting.place.part.relationships.get(attributes['r:id'] ?? '')?.target ?? '';
      this.#link = address + (attributes['anchor'] ? `#${attributes['anchor']}` : '');
      this.read(element);
      this.#link = outer;
    } else if (name === 'w:fldSimple') {
      this.#startField(attributes['instr'] ?? '', true, undefined);
      this.read(element);
      this.#endField(this.lookOf(child(element, 'w:r', 'w:rPr')));
    } else if (name === 'm:oMath' || name === 'm:oMathPara') {
      this.#flow.reading.notices.add('equations');
      const text = equationText(element, (run) => this.#isShown(this.lookOf(child(run, 'w:rPr'))));
      if (text !== '') this.#text(text, { ...this.lookOf(undefined), isHidden: false });
    } else if (name === 'w:sdt') return this.#emptyCheckBox(element);
    else return name === 'w:fldData';
    return true;
  }

  #emptyCheckBox(control: Xml): boolean {
    const box = child(control, 'w:sdtPr', 'w14:checkbox');
    if (!box || descendants(control, 'w:r').length > 0) return false;
    this.#text(isOn(child(box, 'w14:checked')) ? '☒' : '☐', this.lookOf(child(control, 'w:sdtPr', 'w:rPr')));
    return true;
  }

  #run(run: Xml): void {
    const { reading } = this.#flow;
    const look = this.lookOf(child(run, 'w:rPr'));
    const reference = run.children.find(({ name }) => /^w:(foot|end)noteReference$/.test(name));
    const hasOwnMark = /^(1|true|on)$/.test(reference?.attributes['customMarkFollows'] ?? '');
    eachContent(run, reading, [], (element) => {
      const { name } = element;
      if (name === 'w:t' || name === 'w:sym') {
        if (!hasOwnMark) this.#letters(element, look);
      } else if (Object.hasOwn(characters, name)) this.#text(characters[name] ?? '', look);
      else if (name === 'w:fldChar' || name === 'w:instrText') this.#fieldPart(element, look);
      else if (/^w:(drawing|pict|object)$/.test(name)) this.#drawing(element, look);
      else if (/^w:(foot|end)noteReference$/.test(name))
        this.#note(element, hasOwnMark ? (child(run, 'w:t')?.text ?? '*') : undefined, look);
      else if (name === 'w:commentReference') reading.notices.add('comments');
      else if (name === 'w:ruby') {
        this.read(child(element, 'w:rubyBase'));
        this.#text(' (', look);
        this.read(child(element, 'w:rt'));
        this.#text(')', look);
      } else return unseen.test(name);
      return true;
    });
  }

  #letters({ name, attributes, text }: Xml, look: RunLook): void {
    const drawn =
      name === 'w:sym'
        ? drawnText(signOf(Number.parseInt(attributes['char'] ?? '', 16)), attributes['font'] ?? look.font)
        : drawnText(text.replace(/[\r\n]+/g, ' '), look.font);
    // Figures that spaces set in columns are kept apart like those that a tab does.
    const isShown = this.#text(drawn.text.replace(/ {3,}/g, '\t'), look);
    if (isShown && !drawn.isKnown) this.#flow.reading.notices.add('symbols');
  }

  #startField(code: string, isInResult: boolean, form: Xml | undefined): void {
    const count = this.#flow.fields.push({
      code: code.slice(0, fieldCodeMax),
      isInResult,
      hasResult: false,
      form,
    });
    refuseIf(count > fieldsMax, 'tooDeep');
  }

  #fieldPart(element: Xml, look: RunLook): void {
    const field = this.#flow.fields.at(-1);
    const type = element.attributes['fldCharType'];
    if (type === 'begin') this.#startField('', false, child(element, 'w:ffData'));
    else if (type === 'end') this.#endField(look);
    else if (field && type === 'separate') field.isInResult = true;
    else if (field && !field.isInResult) field.code = (field.code + element.text).slice(0, fieldCodeMax);
  }

  #endField(look: RunLook): void {
    const { fields, reading } = this.#flow;
    const field = fields.pop();
    if (!field || fields.some(hidesText)) return;
    if (look.isHidden && !field.form) return;
    const kind = kindOf(field);
    this.#content.hasSequence ||= kind === 'SEQ';
    const updated = updateNotice(field);
    if (updated) reading.notices.add(updated);
    if (kind === 'PAGEREF' && !this.#isInContents()) reading.notices.add('pageNumbers');
    if (!this.#isInContents()) this.#text(drawnField(field, reading.notices), look);
  }

  #isInContents(): boolean {
    return this.#setting.isEntry && this.#flow.fields.some((field) => kindOf(field) === 'TOC');
  }

  /** Says why it is not, unless it is blank. */
  #isShown(look: RunLook, isBlank = false): boolean {
    const { fields, reading } = this.#flow;
    if (fields.some(hidesText)) return false;
    if (!isBlank) for (const field of fields) field.hasResult = true;
    const isInContents = this.#isInContents();
    if (isInContents) reading.notices.add('contents');
    else if (look.isHidden && !isBlank) reading.notices.add('hidden');
    if (isInContents || look.isHidden) return false;
    if (!isBlank && this.#last === undefined)
      for (const name of reading.bookmarks.open.values()) reading.bookmarks.met.add(name);
    return true;
  }

  #text(text: string, look: RunLook): boolean {
    const { reading } = this.#flow;
    const isBlank = text.trim() === '';
    if (text === '' || !this.#isShown(look, isBlank)) return false;
    spend(reading, 'characters', text.length);
    if (isBlank || look.isInvisible) {
      if (!isBlank) reading.notices.add('invisible');
      this.#add(isBlank ? text : ' ', look, { href: this.#href(false) });
      if (this.#last) this.#last.sign = ' ';
      return isBlank;
    }
    const before = this.#last?.sign.trim() ? this.#last : undefined;
    const goesOn = look.raisedBy !== 0 && before?.look.raisedBy === look.raisedBy && !look.alignment;
    const script = goesOn ? before?.script : scriptOf(look, before?.look);
    const href = this.#href(true);
    for (const notice of look.notices) reading.notices.add(notice);
    if (look.isUnderlined && !href && this.#link === undefined) reading.notices.add('decoration');
    if (script && !/^[\s\d+,−-]+$/.test(text) && !abbreviations.test(text)) reading.notices.add('scripts');
    // A figure that is struck must not join the one that replaces it.
    if (before && before.look.isStruck !== look.isStruck && /\d/.test(before.sign)) this.#add('\t', look, {});
    this.#add(script ? text.replaceAll('−', '-') : text, look, { href, script });
    this.#last = { look, sign: text.slice(-1), script };
    return true;
  }

  #add(text: string, { marks }: RunLook, more: Parameters<typeof textNodes>[1]): void {
    for (const node of textNodes(text, { ...marks, ...more, keepsBreaks: true }))
      this.#content.inline.push(node);
  }

  #href(isReported: boolean): string | undefined {
    const address = (this.#link ?? this.#flow.fields.map(linkOf).findLast(Boolean))?.trim();
    if (!address || address.startsWith('#')) return undefined;
    if (address.length <= fieldCodeMax && isLinkAddress(address) && !address.startsWith('/')) return address;
    if (isReported) this.#flow.reading.notices.add('links');
    return undefined;
  }

  #drawing(element: Xml, look: RunLook): void {
    if (!this.#isShown(look)) return;
    const drawing = readDrawing(element, this.#setting.place, this.#flow.reading);
    if (drawing.pictures.length > 0 && this.#href(false)) this.#flow.reading.notices.add('pictureLinks');
    if (drawing.signs.length > 0) {
      this.#flow.reading.notices.add('icons');
      this.#add(drawing.signs.join(' '), look, {});
      if (drawing.pictures.length + drawing.boxes.length === 0) return;
    }
    this.#content.drawings.push({ ...drawing, at: this.#content.inline.length });
    // The words on both sides of it do not touch.
    if (!drawing.isFloating) this.#add(' ', look, {});
  }

  #note(reference: Xml, mark: string | undefined, look: RunLook): void {
    if (this.#setting.place.isInNote || !this.#isShown(look)) return;
    if (look.isInvisible) {
      this.#flow.reading.notices.add('invisible');
      return;
    }
    const { number, blocks } = this.#flow.readNote(reference, mark);
    for (const block of blocks) this.#content.notes.push(block);
    this.#add(` (note ${number})`, { ...look, marks: {} }, {});
  }
}
