import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FormLook } from '#kit/forms/form-spec.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { type CallKind, type JuryApplication, rankingPath, reviewsPath } from '../model/call.rules.ts';
import { activeJurors, currentAssignments, type Juror, type Jury, jurorName } from '../model/jury.rules.ts';
import { managedJury } from '../panels/access.page.ts';
import { toReassigned } from '../panels/mailed.component.ts';
import { juryWords } from '../panels/messages.ts';
import { ApplicationReviews } from '../ranking/reviews.component.tsx';
import { changePair, type PairChange, pairChanges } from './actions.ts';
import { Conflicts } from './conflicts.component.tsx';
import { managerRefusals, submissionOf } from './forms.page.tsx';
import { setupWords } from './messages.ts';

interface Reviewed {
  readonly jury: Jury;
  readonly application: JuryApplication;
}

interface PairForm extends Reviewed {
  readonly act: string;
  /** For `lift` and `release`, which are buttons. */
  readonly jurorId?: string | undefined;
}

/** Those who can be added, or kept away. */
function candidates({ jury, application, act }: PairForm): Juror[] {
  const taken = [...jury.conflicts, ...(act === 'add' ? currentAssignments(jury) : [])]
    .filter((one) => one.applicationId === application.id)
    .map((one) => one.jurorId);
  return activeJurors(jury).filter((one) => !taken.includes(one.id));
}

function pairFields(thing: PairForm): FormField<PairChange> {
  const { act } = thing;
  const offered = ask.one(
    juryWords.juror,
    candidates(thing),
    (one) => ({ value: one.id, label: jurorName(one) }),
    { kind: 'picker' },
  );
  return ask.group<PairChange>({
    change: ask
      .fixed(act)
      .parse((typed) => pairChanges.find((one) => one === typed), 'NOT_OFFERED')
      .named('act'),
    // The action says why a juror who is not offered cannot be chosen.
    juror: ask
      .text(juryWords.juror)
      .askedAs(offered)
      .askedIf(act === 'add' || act === 'bar'),
    reason: act === 'bar' ? ask.long(setupWords.reason, { lines: 2, max: 1500 }) : ask.fixed(''),
  });
}

function lookOf(lang: Lang, thing: PairForm): FormLook {
  const w = inLang(setupWords, lang);
  if (thing.act === 'add') return { folded: w.addReader, button: w.addReaderNow };
  if (thing.act === 'bar') return { folded: w.bar, intro: w.barMeans, button: w.barNow };
  const named = thing.jury.jurors.find((one) => one.id === thing.jurorId);
  const label =
    thing.act === 'lift' ? w.lift : worded(setupWords.release, { text: named && jurorName(named) }, lang);
  return { button: { label, kind: 'secondary' } };
}

/** `/jurys/:kind/:call/dossiers/:application`: its reviews and its conflicts, for the manager. */
export function applicationScreens(kinds: readonly CallKind[]): Record<'show' | 'post', Screen> {
  const load = async (visit: Visit): Promise<Reviewed> => {
    const jury = await managedJury(kinds, visit);
    return {
      jury,
      application: found(jury.applications.find((one) => one.id === visit.params['application'])),
    };
  };
  const pair = fieldForm<PairForm, string, null, FormField<PairChange>>({
    load: async (visit) => {
      const [file, act] = [await load(visit), await hiddenField(visit, 'act')];
      const isButton = act === 'lift' || act === 'release';
      return { ...file, act, jurorId: isButton ? await hiddenField(visit, 'juror') : undefined };
    },
    fields: (_, thing) => pairFields(thing),
    form: ({ lang }, thing) => ({
      ...lookOf(lang, thing),
      path: reviewsPath(thing.jury.call, thing.application.id),
      hidden: { act: thing.act, ...(thing.jurorId && { juror: thing.jurorId }) },
    }),
    mails: (_, { jury }) => toReassigned(jury),
    act: (visit, { jury, application }, sent) => changePair(submissionOf(visit, jury, sent), application.id),
    refusals: managerRefusals,
    back: (_visit, { jury, application }) => `${reviewsPath(jury.call, application.id)}?fait=1`,
  });
  const draw = (visit: Visit, { jury, application }: Reviewed): Response => {
    const { lang } = visit;
    const w = inLang(setupWords, lang);
    const thing = (act: string, jurorId?: string): PairForm => ({ jury, application, act, jurorId });
    const offered = (application.isOpen ? ['add', 'bar'] : ['bar']).filter(
      (one) => candidates(thing(one)).length > 0,
    );
    const byHand = currentAssignments(jury).filter(
      (one) => one.applicationId === application.id && one.byHand && one.lines.length === 0,
    );
    return page(visit, {
      title: application.title,
      crumbs: [
        { path: jury.call.path, label: jury.call.title[lang] },
        { path: rankingPath(jury.call), label: juryWords.ranking[lang] },
      ],
      heading: { kicker: jury.call.title[lang], lead: application.applicant },
      actions: [{ path: application.path, label: w.openApplication }],
      notice: visit.url.searchParams.has('fait') && { kind: 'success', text: w.done },
      body: (
        <>
          <section class="stack">
            <h2>{w.reviews}</h2>
            <ApplicationReviews visit={visit} jury={jury} applicationId={application.id} />
            {byHand.map((one) => (
              <pair.Form key={one.id} visit={visit} thing={thing('release', one.jurorId)} />
            ))}
            {offered.map((act) => (
              <pair.Form key={act} visit={visit} thing={thing(act)} />
            ))}
          </section>
          <Conflicts
            visit={visit}
            jury={jury}
            applicationId={application.id}
            action={(one, name) =>
              one.origin !== 'computed' && (
                <pair.Form visit={visit} thing={thing('lift', one.jurorId)} about={name} />
              )
            }
          />
        </>
      ),
    });
  };
  return { show: async (visit) => draw(visit, await load(visit)), post: pair.postOn(draw) };
}
