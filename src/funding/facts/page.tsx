import { MarksKey } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { fundingCrumb } from '../core/layout.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { readLook } from '../ledger/breakdown.rules.ts';
import { LookForm } from '../ledger/position.component.tsx';
import { factsPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { addFact, createFactSheet, editFactSheet, withdrawalField } from './actions.ts';
import { factFormWords, factRefusals, factWords, markNames, sheetKindNames, topicNames } from './messages.ts';
import { listFactSheets } from './queries.ts';
import type { CurrentFactSheet, FactSheet } from './rules.ts';
import { factText, SheetTable } from './sheets.component.tsx';

/** GET /financements/faits */
export const showFacts: Screen = async (visit) => {
  const w = inLang(factWords, visit.lang);
  const look = readLook(visit);
  const mayWrite = mayWithAny(visit.viewer, fundingPermissions, 'facts.write');
  const sheets = (await listFactSheets(visit.ctx)).filter((one) => mayWrite || one.facts.length > 0);
  return page(visit, {
    title: w.title,
    heading: { lead: sheets.length > 0 ? w.lead : w.none },
    crumbs: [fundingCrumb(visit.lang)],
    status: look.status,
    actions: mayWrite
      ? [{ path: `${factsPath}/nouvelle`, label: factFormWords.create[visit.lang], main: true }]
      : [],
    body: sheets.length > 0 && (
      <>
        <LookForm visit={visit} look={look} label={w.whoManaged} />
        <MarksKey visit={visit} />
        {sheets.map((one) => (
          <div key={one.slug} class="stack" data-gap="small">
            <SheetTable visit={visit} sheet={one} day={look.day} />
            {mayWrite && <SheetButtons visit={visit} sheet={one} />}
          </div>
        ))}
        <p>
          <a href={visit.href('/international')}>{w.funnel}</a>
        </p>
      </>
    ),
  });
};

function SheetButtons({ visit: { lang, href }, sheet }: { visit: Visit; sheet: FactSheet }) {
  const forms = { ajout: factFormWords.add, modification: factFormWords.edit };
  return (
    <p class="row no-print">
      {sheet.facts.length === 0 && <strong>{sheet.name[lang]}</strong>}
      {Object.entries(forms).map(([noun, label]) => (
        <a
          key={noun}
          class="button"
          data-kind="secondary"
          href={href(`${factsPath}/${sheet.slug}/${noun}`)}
          aria-label={`${label[lang]}, ${sheet.name[lang]}`}
        >
          {label[lang]}
        </a>
      ))}
    </p>
  );
}

const refusals = { ...fundingRefusals, ...factRefusals };

function crumbsOf(lang: Lang): Crumb[] {
  return [fundingCrumb(lang), { path: factsPath, label: factWords.title[lang] }];
}

async function load({ ctx, params }: Visit): Promise<CurrentFactSheet> {
  return found((await listFactSheets(ctx)).find((one) => one.slug === params['slug']));
}

function factQuestions(lang: Lang): Question[] {
  const w = inLang(factFormWords, lang);
  const date = { kind: 'date', hint: factRefusals.DATE_INVALID[lang], optional: true } as const;
  return [
    {
      kind: 'choice',
      name: 'about',
      label: factWords.about[lang],
      choices: choicesOf(inLang(topicNames, lang)),
    },
    { kind: 'number', name: 'euros', label: w.euros, optional: true },
    { ...date, name: 'day', label: w.day },
    { kind: 'said', name: 'text', label: w.text, hint: w.textHint, optional: true },
    { kind: 'choice', name: 'mark', label: w.mark, choices: choicesOf(inLang(markNames, lang)) },
    {
      kind: 'rows',
      name: 'source',
      label: w.source,
      more: w.moreSources,
      questions: [
        { kind: 'text', name: 'publisher', label: w.publisher },
        { kind: 'said', name: 'title', label: w.sourceTitle },
        { kind: 'text', name: 'url', label: w.url, optional: true },
        { ...date, name: 'published', label: w.published },
      ],
    },
  ];
}

export const newSheetForm = actScreens({
  refusals,
  load: async () => null,
  page: ({ lang }) => {
    const w = inLang(factFormWords, lang);
    return {
      title: w.create,
      lead: w.createLead,
      crumbs: crumbsOf(lang),
      questions: [
        { kind: 'said', name: 'name', label: w.name },
        { kind: 'choice', name: 'kind', label: w.kind, choices: choicesOf(inLang(sheetKindNames, lang)) },
        ...factQuestions(lang),
      ],
    };
  },
  act: (visit, _, sent) => createFactSheet(actionContextOf(visit), sent),
});

export const newFactForm = actScreens({
  refusals,
  load,
  page: ({ lang }, sheet) => ({
    title: factFormWords.add[lang],
    lead: sheet.name[lang],
    crumbs: crumbsOf(lang),
    questions: factQuestions(lang),
  }),
  act: (visit, sheet, sent) => addFact(actionContextOf(visit), sheet, sent),
});

export const editSheetForm = actScreens({
  refusals,
  load,
  reloads: true,
  checksVersion: true,
  page: ({ lang }, sheet) => {
    const w = inLang(factFormWords, lang);
    const { name, facts, version } = sheet;
    const questions = facts.map(
      (fact, index): Question => ({
        kind: 'tick',
        name: withdrawalField(sheet, index),
        label: `${topicNames[fact.about][lang]} — ${factText(fact, lang) || fundingWords.unknown[lang]}`,
      }),
    );
    return {
      title: w.edit,
      lead: name[lang],
      crumbs: crumbsOf(lang),
      hidden: { seen: `${version}` },
      saved: { nameFr: name.fr, nameEn: name.en === name.fr ? '' : name.en },
      questions: [
        { kind: 'said', name: 'name', label: w.name },
        { kind: 'group', name: 'withdraw', label: w.withdraw, hint: w.withdrawHint, questions },
      ],
    };
  },
  act: (visit, sheet, sent) => editFactSheet(actionContextOf(visit), sheet, sent),
});
