import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Fault, Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { territoryPerimeter } from '#register/actors/places/perimeter.queries.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { nafCounterparts, type OnlineRegister } from '#sirene/public.ts';
import { AboutNaf, WiderHint } from './activities.component.tsx';
import {
  activityName,
  readActivity,
  techActivities,
  unansweredCodes,
  unknownCodes,
  widerCodes,
} from './activities.rules.ts';
import { type Criteria, sizes } from './criteria.rules.ts';
import { findingsInInbox } from './finding.rules.ts';
import { importFindings, saveSettings } from './job.actions.ts';
import {
  discoveryWords,
  fileWords,
  missingWords,
  nafWords,
  refusals,
  searchWords,
  sizeWords,
} from './messages.ts';
import { countMissing, readSettings } from './queries.ts';

type CriteriaFault = Fault<keyof typeof refusals>;

/** An unticked box is an answer only if the form showed it. */
function readWider(form: Form, activities: readonly string[], before: Criteria): Record<string, boolean> {
  const asked = new Set(form.text('asked').split(' '));
  const ticked = new Set(form.all('wider'));
  return Object.fromEntries(
    widerCodes(activities).flatMap(({ code }) => {
      const answer = asked.has(code) ? ticked.has(code) : before.wider?.[code];
      return answer === undefined ? [] : [[code, answer]];
    }),
  );
}

function readCriteria(form: Form, before: Criteria): Result<Criteria, CriteriaFault> {
  const typed = [...form.all('activities'), ...form.text('others').split(/[\s,;]+/)]
    .filter(Boolean)
    .map(readActivity);
  const activities = [...new Set(typed.filter((code) => code !== null))];
  const ticked = sizes.filter((size) => form.all('sizes').includes(size));
  const since = form.text('since');
  const faults: CriteriaFault[] = [];
  if (typed.includes(null) || activities.length > 100) faults.push({ field: 'others', code: 'BAD_ACTIVITY' });
  else if (unknownCodes(activities).length > 0) faults.push({ field: 'others', code: 'UNKNOWN_ACTIVITY' });
  if (typed.length === 0) faults.push({ field: 'activities', code: 'NO_ACTIVITY' });
  if (ticked.length === 0) faults.push({ field: 'sizes', code: 'NO_SIZE' });
  if (!/^((19|20)\d\d)?$/.test(since)) faults.push({ field: 'since', code: 'BAD_YEAR' });
  return faults.length > 0
    ? refuse(...faults)
    : ok({
        activities,
        wider: readWider(form, activities, before),
        sizes: ticked,
        since: since ? Number(since) : null,
      });
}

function widerQuestions({ activities }: Criteria, lang: Lang): Question[] {
  const w = inLang(nafWords, lang);
  const choices = widerCodes(activities).map((one) => {
    const name = activityName(one.code)?.[lang];
    const hint = <WiderHint lang={lang} wider={one} />;
    return { value: one.code, label: name ? `${name} (${one.code})` : one.code, hint };
  });
  if (choices.length === 0) return [];
  const source = (
    <p class="field-hint">
      <a href="https://www.insee.fr/fr/information/8181066" rel="noreferrer">
        {w.source}
      </a>
    </p>
  );
  return [
    { kind: 'ticks', name: 'wider', label: w.wider, hint: w.widerHint, choices, optional: true },
    { kind: 'note', name: 'source', label: w.source, content: source },
  ];
}

/** The criteria are folded, apart from a question that waits for its answer. */
function criteriaQuestions(criteria: Criteria, lang: Lang): Question[] {
  const w = inLang(searchWords, lang);
  const activities = Object.entries(techActivities).map(([value, name]) => ({
    value,
    label: nafWords.offered[lang](name[lang], value, (nafCounterparts(value) ?? []).join(', ')),
  }));
  const wider = widerQuestions(criteria, lang);
  const isAnswered = unansweredCodes(criteria).length === 0;
  const about: Question = {
    kind: 'note',
    name: 'about',
    label: w.activities,
    content: <AboutNaf lang={lang} />,
  };
  const questions: Question[] = [
    ...(isAnswered ? [about] : []),
    { kind: 'ticks', name: 'activities', label: w.activities, choices: activities, optional: true },
    { kind: 'text', name: 'others', label: w.otherActivities, hint: w.otherActivitiesHint, optional: true },
    ...(isAnswered ? wider : []),
    {
      kind: 'ticks',
      name: 'sizes',
      label: discoveryWords.size[lang],
      hint: w.sizesHint,
      choices: choicesOf(inLang(sizeWords, lang)),
    },
    { kind: 'text', name: 'since', label: w.since, width: 'short', optional: true },
  ];
  return [
    ...(isAnswered ? [] : [about, ...wider]),
    { kind: 'group', name: 'criteria', label: w.criteria, folded: 'always', questions },
  ];
}

function missingQuestions(missing: number, lang: Lang): Question[] {
  const w = inLang(missingWords, lang);
  return missing === 0
    ? []
    : [{ kind: 'tick', name: 'removeMissing', label: w.remove, hint: w.kept(missing), optional: true }];
}

/** /territoire/propositions/reglages. The criteria also apply to files, so they can be saved on a server that is offline. */
export function settingsForm(online: OnlineRegister | null): ActScreens {
  const hosts = new Set(Object.values(online?.services ?? {}).flatMap((service) => service?.host ?? []));
  return actScreens({
    load: async (visit: Visit) => {
      actingOf(visit);
      const perimeter = await territoryPerimeter(visit.ctx, found(visit.ctx.territory).id);
      return {
        settings: await readSettings(visit.ctx),
        hasPerimeter: perimeter.length > 0,
        missing: await countMissing(visit.ctx),
      };
    },
    page: ({ lang, href }, { settings: { enabled, criteria }, hasPerimeter, missing }) => {
      const w = inLang(searchWords, lang);
      const wider = widerCodes(criteria.activities).map((one) => one.code);
      return {
        title: w.title,
        lead: w.lead,
        crumbs: [{ path: findingsInInbox, label: discoveryWords.title[lang] }],
        before: !hasPerimeter && (
          <Notice
            kind="warning"
            text={<a href={href('/territoire/perimetre/modifier')}>{w.noPerimeter}</a>}
          />
        ),
        questions: [
          {
            kind: 'tick',
            name: 'enabled',
            label: w.enabled,
            hint: online ? w.enabledHint([...hosts].join(', ')) : w.offline,
            optional: true,
          },
          ...missingQuestions(missing, lang),
          ...criteriaQuestions(criteria, lang),
        ],
        hidden: { asked: wider.join(' ') },
        saved: {
          enabled: enabled ? 'yes' : '',
          activities: criteria.activities.filter((code) => code in techActivities),
          others: criteria.activities.filter((code) => !(code in techActivities)).join(', '),
          wider: wider.filter((code) => criteria.wider?.[code] !== false),
          sizes: criteria.sizes,
          since: String(criteria.since ?? ''),
        },
        button: w.save,
      };
    },
    act: async ({ ctx }, { settings }, { form, once }) => {
      const enabled = form.text('enabled') !== '';
      if (enabled && online === null) return refuse({ field: 'enabled', code: 'OFFLINE' as const });
      const criteria = readCriteria(form, settings.criteria);
      const removesMissing = form.text('removeMissing') !== '';
      return criteria.ok
        ? saveSettings(ctx, { enabled, criteria: criteria.value, removesMissing }, once)
        : criteria;
    },
    refusals,
    next: () => `${findingsInInbox}&enregistre`,
  });
}

/** /territoire/propositions/import */
export const fileForm: ActScreens = actScreens({
  load: (visit: Visit) => actingOf(visit),
  page: ({ lang }) => {
    const w = inLang(fileWords, lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [{ path: findingsInInbox, label: discoveryWords.title[lang] }],
      questions: [{ kind: 'files', name: 'files', label: w.file, hint: w.hint, accept: '.csv,.json,.jsonl' }],
      button: w.send,
    };
  },
  files: { maxBytes: 2_000_000_000, maxCount: 1, allowed: [], anyType: true },
  act: async ({ ctx }, _acting, { files: [file], once }) =>
    file
      ? importFindings(ctx, (await file.open()) as AsyncIterable<Uint8Array>, once)
      : refuse('NO_FILE' as const),
  refusals,
  faultFields: { NO_FILE: 'files', FILE_UNKNOWN: 'files', FILE_DAMAGED: 'files' },
  next: ({ records, added, unreadable }) => `${findingsInInbox}&import=${records}-${added}-${unreadable}`,
});
