import { keyWithContent, runAction, runForEach } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { identifierDigits } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import { type Form, formOf } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { recordPermissions } from '../core/permissions.ts';
import { type NumberingRefusal, numberDeliberation } from '../deliberations/complete.actions.ts';
import { objectMax } from '../deliberations/identifiers.rules.ts';
import { enterSiret, type SiretRefusal } from '../deliberations/siret.actions.ts';
import type { RecordRefused } from '../minutes/checks.rules.ts';
import { type Excuses, saveExcuses } from '../minutes/excuses.actions.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { textParts } from '../model/resolution-text.rules.ts';
import { actesWords } from './actes.messages.ts';
import type { ActesContent } from './actes.queries.ts';
import { actField, isUsualAnnex, type Transmission, typedDepartment } from './actes.rules.ts';
import type { ExtractDetails } from './extract.rules.ts';
import { saveText } from './text.actions.ts';

interface Act {
  readonly act: Deliberation;
  readonly details: ExtractDetails;
}

interface SittingActs {
  readonly sitting: {
    readonly slug: string;
    readonly assembly: { readonly id: string; readonly organisationId: string };
  };
  readonly all: readonly Act[];
  readonly outgoing: readonly (Act & { readonly content: ActesContent })[];
  readonly settings: Transmission;
  readonly siret: string | null;
  /** Only those that change. */
  readonly excuses: Excuses;
}

type Refusal = Objection<
  | NumberingRefusal['code']
  | SiretRefusal['code']
  | RecordRefused['code']
  | FieldRefusal
  | 'TEXT_PUBLISHED'
  | 'DEPARTMENT_UNKNOWN'
  | 'OBJECT_TOO_LONG'
>;
type Saved = Result<unknown, Refusal>;
type Change = (ctx: Ctx, once: string) => Promise<Saved>;

const allowed = those(recordPermissions, 'act.transmit');

/**
 * Saves the excuses, texts, matters and @CTES details of a sitting's deliberations, all or none. A field that was not sent, or that
 * did not change, writes nothing.
 */
export async function completeActs(ctx: Ctx, viewer: Viewer, acts: SittingActs, sent: Sent): Promise<Saved> {
  if (!may(viewer, recordPermissions, 'act.transmit', acts.sitting.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const { form } = sent;
  const changes = [
    excusesChange(viewer, acts),
    siretChange(viewer, acts, form),
    settingsChange(acts, form),
    ...acts.all.flatMap((one) => [matterChange(viewer, one, form), textChange(one, form)]),
    ...acts.outgoing.map((one) => messageChange(one, form)),
  ].filter((change) => change !== null);
  const once = keyWithContent(sent);
  const done = await runForEach(ctx, [...changes.entries()], (joined, [index, change]) =>
    change(joined, `${once.slice(-100)}/${index}`),
  );
  return done.ok ? done : refuse(...done.refusals.map(({ refusal }) => refusal));
}

function excusesChange(viewer: Viewer, { sitting, excuses }: SittingActs): Change | null {
  return excuses.size === 0
    ? null
    : (ctx, once) => saveExcuses(ctx, viewer, { slug: sitting.slug, excuses, once });
}

function siretChange(viewer: Viewer, acts: SittingActs, form: Form): Change | null {
  const siret = form.text('siret').slice(0, 40);
  if (siret === '' || identifierDigits(siret) === acts.siret) return null;
  const source = { title: actesWords.siretSource.fr, url: '' };
  return (ctx, once) => enterSiret(ctx, viewer, { siret, source, once });
}

function settingsChange({ sitting, settings }: SittingActs, form: Form): Change | null {
  const typed = 'department' in form.values ? form.text('department') : settings.department;
  const day = 'classification' in form.values ? form.text('classification') : settings.classificationDate;
  const department = typedDepartment(typed);
  if (typed === settings.department && day === settings.classificationDate) return null;
  return async (ctx, once) => {
    const refusals: Refusal[] = [];
    if (typed !== '' && department === null)
      refusals.push({ field: 'department', code: 'DEPARTMENT_UNKNOWN' });
    if (day !== '' && !isPlainDate(day)) refusals.push({ field: 'classification', code: 'DAY_INVALID' });
    if (refusals.length > 0) return refuse(...refusals);
    const values = { department, classification_date: day || null };
    return runAction<null>(ctx, {
      allowed,
      once,
      work: async (tx) => {
        await tx
          .withTables<RecordTables>()
          .insertInto('council.actes_setting')
          .values({ assembly_id: sitting.assembly.id, ...values })
          .onConflict((conflict) => conflict.column('assembly_id').doUpdateSet(values))
          .execute();
        return ok(null);
      },
      events: { event: 'actes_settings.saved', subject: `council/assembly/${sitting.assembly.id}` },
    });
  };
}

function matterChange(viewer: Viewer, { act }: Act, form: Form): Change | null {
  const field = actField('matter', act);
  const matterCode = form.text(field);
  if (matterCode === '' || matterCode === act.matter?.code) return null;
  const { slug, matterRank } = act;
  return async (ctx, once) => {
    const given = { slug, number: '', matterCode, matterRank, source: null, once };
    const done = await numberDeliberation(ctx, viewer, given);
    return done.ok ? done : refuse(...done.refusals.map(({ code }) => ({ field, code })));
  };
}

function textChange({ act, details }: Act, form: Form): Change | null {
  const parts = textParts.map((part) => {
    const [field, saved] = [actField(part, act), details.text?.[part] ?? ''];
    const typed = field in form.values ? form.text(field) : saved;
    return { part, typed, isChanged: typed.trim() !== saved.trim() };
  });
  if (!parts.some((one) => one.isChanged)) return null;
  const text = formOf(new URLSearchParams(parts.map(({ part, typed }) => [part, typed])));
  return async (ctx, once) => {
    const item = { assemblyId: act.assembly.id, itemId: details.itemId };
    const done = await saveText(ctx, item, { form: text, files: [], once });
    if (done.ok) return done;
    return refuse(...done.refusals.map((one) => ({ ...one, field: one.field && actField(one.field, act) })));
  };
}

function messageChange({ act, content }: SittingActs['outgoing'][number], form: Form): Change | null {
  const field = actField('object', act);
  // Unticked boxes send nothing: the subject tells that this part of the form was sent.
  if (!(field in form.values)) return null;
  const object = oneLine(form.text(field)) || oneLine(content.defaultObject);
  const ticked = new Set(form.all(actField('annexes', act)));
  const annexes = content.attachments
    .filter((piece) => isUsualAnnex(piece) && ticked.has(piece.id))
    .map((piece) => piece.id);
  const hasSameAnnexes = annexes.join() === content.annexes.map((piece) => piece.id).join();
  if (hasSameAnnexes && object === oneLine(content.typedObject)) return null;
  const isOwnObject = object === oneLine(content.defaultObject);
  const values = { object: isOwnObject ? null : object, annexes: JSON.stringify(annexes) };
  return async (ctx, once) => {
    if (!isOwnObject && object.length > objectMax) return refuse({ field, code: 'OBJECT_TOO_LONG' });
    return runAction<null>(ctx, {
      allowed,
      once,
      work: async (tx) => {
        await tx
          .withTables<RecordTables>()
          .insertInto('council.actes_message')
          .values({ deliberation_id: act.id, ...values })
          .onConflict((conflict) => conflict.column('deliberation_id').doUpdateSet(values))
          .execute();
        return ok(null);
      },
      events: { event: 'actes_message.saved', subject: `council/assembly/${act.assembly.id}` },
    });
  };
}

function oneLine(text: string): string {
  return text.replace(/[ \p{Cc}]+/gu, ' ').trim();
}
