import { DifferenceTable } from '#intake/parts.tsx';
import type { Difference } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { autosaveConflict, autosaveDone, isAutosave } from '#kit/forms/autosave.ts';
import { AutosaveStatus } from '#kit/forms/autosave-status.tsx';
import { unansweredField, wholeTexts } from '#kit/forms/last-save.ts';
import { withStandardDates } from '#kit/forms/typed-answers.ts';
import { TypingField } from '#kit/forms/unsent/typing-field.tsx';
import { redirect } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { personName } from '#people/public.ts';
import { type DraftField, type JsonObject, listUnder, textIn, under } from '../../model/draft-field.rules.ts';
import { criterionFields, isDateField } from '../calls/call-fields.rules.ts';
import { checkCallFile } from '../calls/call-file.queries.ts';
import { callDifferences } from '../calls/difference.rules.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { saveEditionDraft } from './draft.actions.ts';
import { DraftFaults, draftCrumbs, draftName, openDraft, placeOf } from './draft.component.tsx';
import { announcesTooManyRows, type ItemAct, readDraftFields, readItemAct } from './draft-form.rules.ts';
import { actOnPart, isCriterion, isDraftPage, pageFields, partOf, withPart } from './draft-parts.rules.ts';
import { DraftFields } from './fields.component.tsx';
import type { EditionDraft } from './queries.ts';
import { CallSettings } from './settings.component.tsx';

type Props = {
  readonly visit: Visit;
  readonly draft: EditionDraft;
  /** Who saved it last. */
  readonly who: string;
};

/** A colleague saved the same page first: what differs, side by side, above the form that still holds what was typed. */
export function DraftConflict({
  visit,
  draft,
  who,
  differences,
}: Props & { readonly differences: readonly Difference[] }) {
  const w = inLang(draftCallWords, visit.lang);
  return (
    <div class="conflict">
      <h2 id="conflict">{w.conflict}</h2>
      <p role="alert">{w.conflictLead(who, formatInstant(draft.editedAt, visit.lang))}</p>
      <DifferenceTable {...{ visit, title: w.conflict, sides: [w.theirs, w.mine], differences }} />
      <p>{w.keepMineHint}</p>
      <p>
        <a class="button" data-kind="secondary" href={visit.href(visit.path)}>
          {w.keepTheirs}
        </a>
      </p>
    </div>
  );
}

/** GET /appels/brouillons/:slug/:page: one page of a draft, as a form that saves itself. */
export const showDraftPage: Screen = async (visit) => {
  const draft = await openDraft(visit);
  const fields = found(pageFields(draft.file, pageOf(visit)));
  return draw(visit, { draft, fields, part: partOf(draft.file, pageOf(visit)), isStale: false }, 200);
};

/**
 * POST of the same: saves, and adds, moves or takes away what a button names. A colleague's text is never written over: the page comes
 * back with both.
 */
export const postDraftPage: Screen = async (visit) => {
  const draft = await openDraft(visit);
  const at = pageOf(visit);
  // A criterion that a colleague has just taken away is still read: what was typed in it is not lost.
  const fields = found(pageFields(draft.file, at) ?? (isCriterion(at) ? criterionFields : null));
  const posted = await visit.form();
  if (announcesTooManyRows(posted)) throw new Stop('BODY_TOO_LARGE');
  // This form cannot complete a shortened text.
  if (!wholeTexts(posted.values, {})) return autosaveConflict(visit);
  const seen = Number(posted.text('version')) || 0;
  const followsOwnSave =
    posted.text(unansweredField) !== '' &&
    draft.version === seen + 1 &&
    draft.editedBy === visit.viewer.personId;
  const dates = Object.keys(posted.values)
    .filter(isDateField)
    .map((name) => ({ kind: 'date', name, label: name }) as const);
  const typed = readDraftFields(fields, withStandardDates(posted, dates, visit.lang));
  const act = readItemAct(posted.text('act'));
  const part = act ? actOnPart(draft.file, at, typed, act) : typed;
  const done = await saveEditionDraft(visit.ctx, visit.viewer, {
    slug: draft.slug,
    version: followsOwnSave ? draft.version : seen,
    looksAt: (file) => partOf(file, at),
    write: (file) => withPart(file, at, part),
  });
  if (isAutosave(posted))
    return done.ok
      ? autosaveDone(visit, { hidden: { version: String(done.value.version) } })
      : autosaveConflict(visit);
  if (done.ok)
    return redirect(visit, `/appels/brouillons/${draft.slug}/${at}${act ? anchorOf(part, act) : ''}`);
  return draw(visit, { draft: await openDraft(visit), fields, part, isStale: true }, 409);
};

function pageOf(visit: Visit): string {
  return visit.params['page'] ?? '';
}

/** Where the browser goes after a button: the new item, the one that moved, or the list that lost one. */
function anchorOf(part: JsonObject, { verb, path }: ItemAct): string {
  if (verb === 'remove') return `#f-${path.slice(0, -1).join('.')}`;
  if (verb === 'up') return `#f-${[...path.slice(0, -1), Math.max(Number(path.at(-1)) - 1, 0)].join('.')}`;
  const list = path.reduce<ReturnType<typeof under>>((held, name) => under(held, name), part);
  return `#f-${path.join('.')}.${listUnder({ list }, 'list').length - 1}`;
}

interface Shown {
  readonly draft: EditionDraft;
  readonly fields: readonly DraftField[];
  readonly part: JsonObject;
  /** A colleague saved the same page first: `part` is what was typed here, `draft` what they saved. */
  readonly isStale: boolean;
}

async function draw(visit: Visit, shown: Shown, status: number): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(draftCallWords, lang);
  const { draft, fields, part } = shown;
  const { slug, file } = draft;
  const at = pageOf(visit);
  const title = isDraftPage(at)
    ? w[at]
    : `${w.criterion(at)}. ${textIn(under(part, 'name'), lang) || w.unnamed}`;
  const checked = await checkCallFile(ctx, file);
  const faults = checked.ok ? [] : checked.refusals.filter((fault) => placeOf(file, fault).page === at);
  const faulty = faults.map((fault) => placeOf(file, fault).field);
  const who = await nameOf(visit, draft);
  const sides = { was: partOf(file, at), now: part, files: [file, file] as const };
  const differences = shown.isStale ? callDifferences(fields, sides) : [];
  const saveButton = (
    <div class="form-actions">
      <button type="submit" class="button" name="act" value="save">
        {w.save}
      </button>
    </div>
  );
  return page(visit, {
    title,
    status,
    crumbs: draftCrumbs(lang, draft),
    heading: { kicker: draftName(draft, lang) },
    body: (
      <>
        {shown.isStale && <DraftConflict {...{ visit, draft, who, differences }} />}
        {faults.length > 0 && !shown.isStale && (
          <details class="notice" data-kind="info">
            <summary>
              {w.pageFaults}
              {lang === 'fr' ? '\u00a0: ' : ': '}
              {faults.length}
            </summary>
            <DraftFaults {...{ visit, slug, file, faults }} />
          </details>
        )}
        <form
          class="form"
          method="post"
          action={visit.href(`/appels/brouillons/${slug}/${at}`)}
          {...{ [shown.isStale ? 'data-unsaved' : 'data-autosave']: '' }}
        >
          <TypingField visit={visit} />
          <input type="hidden" name="version" value={String(draft.version)} />
          <AutosaveStatus
            lang={lang}
            state={shown.isStale ? 'paused' : 'saved'}
            note={w.savedBy(formatInstant(draft.editedAt, lang), who)}
          />
          {/* First, so that the Enter key saves rather than takes something away. */}
          {saveButton}
          {at === 'cadre' ? (
            <CallSettings drawn={{ visit, file }} value={part} faulty={faulty} />
          ) : (
            <DraftFields drawn={{ visit, file }} fields={fields} value={part} />
          )}
          {saveButton}
        </form>
      </>
    ),
  });
}

async function nameOf({ ctx, lang }: Visit, { editedBy }: EditionDraft): Promise<string> {
  return (await personName(ctx, [editedBy])).get(editedBy) ?? draftCallWords.colleague[lang];
}
