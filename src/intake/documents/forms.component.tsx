import type { VNode } from 'preact';
import { PieceRow } from '#evidence/parts.tsx';
import type { Piece } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { answerName } from '#kit/questionnaire/answers.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { type DocumentSlot, documentSlots, filesIn } from '#kit/questionnaire/files.ts';
import { evaluateFilling, type Filling } from '#kit/questionnaire/filling.ts';
import { documentRefusals, documentWords } from './messages.ts';
import { documentFiles, filesMax, type Upload } from './rules.ts';

export { documentWords };

/** A record whose questionnaire has file questions. */
export interface Documents {
  readonly questionnaire: Questionnaire;
  /** Those that are not withdrawn. */
  readonly files: readonly Piece[];
  readonly paths: {
    /** The page that shows the forms. They return to it with `fait=ajout` or `fait=retrait`. */
    readonly page: string;
    readonly upload: string;
    /** Its form sends `act=remove-file`, so that it can share an address with other forms that take no file. */
    readonly removal: string;
    file(piece: Piece): string;
  };
}

type Done = Promise<Result<unknown, Objection>>;

interface Owner<Thing> {
  /** Throws `Stop` for whoever may not change the files. */
  load(visit: Visit): Promise<Thing>;
  /** Actions that lock the record, and call `attachDocuments` or `withdrawDocuments`. */
  attach(visit: Visit, thing: Thing, sent: Submitted<Upload>): Done;
  remove(visit: Visit, thing: Thing, sent: Submitted<{ readonly piece: string }>): Done;
  readonly refusals: Readonly<Record<string, Said>>;
}

export interface DocumentForms<Thing> {
  /** The files by question, each with its button, then the upload form. `?question=<key>` chooses the question. */
  View(props: { readonly visit: Visit; readonly thing: Thing; readonly filling: Filling }): VNode;
  postUpload(page: Screen): Screen;
  postRemoval(page: Screen): Screen;
}

/** `attached` are the files that the record has already. */
export function uploadField(questionnaire: Questionnaire, attached: readonly Piece[]): FormField<Upload> {
  const w = documentWords;
  const slots = new Map(documentSlots(questionnaire).map((one) => [one.slot, one.text]));
  return ask.group({
    slot: ask
      .choice(w.document, Object.fromEntries(slots), { among: [...slots.keys()] })
      .codes({ REQUIRED: 'NOT_OFFERED' }),
    files: ask
      .files(w.files, { hint: w.filesHint })
      .codes({ REQUIRED: 'FILE_REQUIRED' })
      .check((files) => attached.length + files.length > filesMax && 'TOO_MANY_FILES'),
  });
}

/** The required file questions in view that have no file. */
export function missingDocuments(filling: Filling): DocumentSlot[] {
  const faulty = new Set(evaluateFilling(filling).faults.map((one) => one.field));
  return documentSlots(filling.questionnaire).filter(
    ({ key }) => key !== null && faulty.has(answerName(key)),
  );
}

export function documentForms<Thing extends Documents>(owner: Owner<Thing>): DocumentForms<Thing> {
  const refusals: Owner<Thing>['refusals'] = { ...documentRefusals, ...owner.refusals };
  const after = ({ paths }: Thing, done: string): string =>
    `${paths.page}${paths.page.includes('?') ? '&' : '?'}fait=${done}`;
  const upload = fieldForm<
    Thing & { readonly suggested?: string | undefined },
    string,
    unknown,
    FormField<Upload>
  >({
    load: owner.load,
    refusals,
    files: documentFiles,
    fields: (_, { questionnaire, files }) => uploadField(questionnaire, files),
    form: ({ lang }, { paths, suggested }) => ({
      path: paths.upload,
      values: { slot: suggested },
      button: { label: documentWords.attach[lang], kind: suggested ? undefined : 'secondary' },
    }),
    act: owner.attach,
    back: (_, thing) => after(thing, 'ajout'),
  });
  const removal = fieldForm({
    load: async (visit) => ({ ...(await owner.load(visit)), piece: await hiddenField(visit, 'piece') }),
    fields: { piece: ask.hidden() },
    refusals,
    form: ({ lang }, { paths, piece }) => ({
      path: paths.removal,
      hidden: { act: 'remove-file', piece },
      button: { label: documentWords.remove[lang], kind: 'quiet' },
    }),
    act: (visit, thing, sent) => owner.remove(visit, thing, sent),
    back: (_, thing) => after(thing, 'retrait'),
  });
  return {
    postUpload: (page) => upload.postOn(page),
    postRemoval: (page) => removal.postOn(page),
    View: ({ visit, thing, filling }) => {
      const slots = documentSlots(thing.questionnaire, thing.files);
      const missing = missingDocuments(filling);
      const inView = evaluateFilling(filling).shown;
      const asked = slots.find(({ key }) => key !== null && key === visit.url.searchParams.get('question'));
      const shown = slots.filter(
        ({ slot }) => filesIn(thing.files, slot).length > 0 || missing.some((one) => one.slot === slot),
      );
      return (
        <>
          {shown.map((one) => (
            <SlotFiles
              key={one.slot}
              visit={visit}
              thing={thing}
              slot={one}
              isHidden={one.key !== null && !inView.has(one.key)}
              button={({ id, filename }) => (
                <removal.Form visit={visit} thing={{ ...thing, piece: id }} about={filename} />
              )}
            />
          ))}
          <section>
            <h2>{documentWords.addDocument[visit.lang]}</h2>
            <upload.Form visit={visit} thing={{ ...thing, suggested: (asked ?? missing[0])?.slot }} />
          </section>
        </>
      );
    },
  };
}

interface SlotProps {
  readonly visit: Visit;
  readonly thing: Documents;
  readonly slot: DocumentSlot;
  /** The other answers hide its question. */
  readonly isHidden: boolean;
  button(piece: Piece): VNode;
}

function SlotFiles({ visit, thing, slot, isHidden, button }: SlotProps): VNode {
  const files = filesIn(thing.files, slot.slot);
  return (
    <section class="stack" data-gap="small">
      <h2>{slot.text[visit.lang]}</h2>
      {isHidden && <p class="field-hint">{documentWords.notFiled[visit.lang]}</p>}
      {files.length === 0 && (
        <p>
          <span class="badge" data-tone="warning">
            {documentWords.toAttach[visit.lang]}
          </span>
        </p>
      )}
      {files.map((piece) => (
        <div key={piece.id}>
          <ul class="pieces">
            <PieceRow visit={visit} piece={piece} path={thing.paths.file(piece)} />
          </ul>
          {button(piece)}
        </div>
      ))}
    </section>
  );
}
