// An application's answers and files, for the team, its author or a juror.

import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { namesBankDetails } from '#funding/public.ts';
import { DifferenceTable } from '#intake/parts.tsx';
import type { NotedApplication } from '#intake/public.ts';
import { formatSiret } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { documentSlots, filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { answerDifferences } from '#kit/questionnaire/reading/shown.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { Application } from '../calls/application.rules.ts';
import { applicationPath, type CallWithQuestions, type PlaceCall, questionsOf } from '../calls/call.rules.ts';
import { callWords } from '../calls/messages.ts';
import { previousFiling } from '../calls/queries.ts';
import { applicationWords } from './messages.ts';
import { filesOf } from './queries.ts';

export function notedOf(call: PlaceCall, { id, name }: Application): NotedApplication {
  return { id, title: name, path: applicationPath(call, id) };
}

export function filePath(call: PlaceCall, application: Application, id: string): string {
  return `${applicationPath(call, application.id)}?piece=${id}`;
}

interface Props {
  readonly visit: Visit;
  readonly questionnaire: Questionnaire;
  readonly application: Application;
  readonly files: readonly Piece[];
  readonly pathOf: (fileId: string) => string;
}

function Answers({ visit, questionnaire, application: { siret, answers }, files, pathOf }: Props): VNode {
  const links = (slot: string): VNode | null => {
    const own = filesIn(files, slot);
    if (own.length === 0) return null;
    return (
      <ul>
        {own.map(({ id, filename }) => (
          <li key={id}>
            <a href={visit.href(pathOf(id))} data-turbo="false">
              {filename}
            </a>
          </li>
        ))}
      </ul>
    );
  };
  const others = documentSlots(questionnaire, files).filter(({ key, slot }) => key === null && links(slot));
  return (
    <>
      {(siret || others.length > 0) && (
        <dl class="facts">
          {siret && <Fact term="SIRET">{formatSiret(siret)}</Fact>}
          {others.map(({ slot, text }) => (
            <Fact key={slot} term={text[visit.lang]}>
              {links(slot)}
            </Fact>
          ))}
        </dl>
      )}
      <AnswersView
        lang={visit.lang}
        questionnaire={questionnaire}
        answers={answers}
        files={(key) => links(slotOf(key))}
      />
    </>
  );
}

export async function filedAnswers(
  visit: Visit,
  call: CallWithQuestions,
  application: Application,
): Promise<VNode> {
  return (
    <Answers
      visit={visit}
      questionnaire={questionsOf(call, application.version)}
      application={application}
      files={await filesOf(visit.ctx, application)}
      pathOf={(id) => filePath(call, application, id)}
    />
  );
}

/** A juror reads no question and no file that is named as bank details. */
export async function jurorFiles(
  ctx: Ctx,
  call: CallWithQuestions,
  application: Application,
): Promise<Piece[]> {
  const files = (await filesOf(ctx, application)).filter((one) => !namesBankDetails(one.filename));
  const slots = call.versions.flatMap((version) => documentSlots(version));
  const hidden = slots
    .filter(({ text }) => namesBankDetails(text.fr, text.en))
    .flatMap(({ slot }) => filesIn(files, slot));
  return files.filter((one) => !hidden.includes(one));
}

export function jurorQuestions(call: CallWithQuestions, application: Application): Questionnaire {
  const asked = questionsOf(call, application.version);
  const items = asked.items.filter(
    ({ kind, label }) => kind === 'section' || !namesBankDetails(label.fr, label.en),
  );
  return { ...asked, items };
}

export async function jurorAnswers(
  visit: Visit,
  call: CallWithQuestions,
  application: Application,
  pathOf: Props['pathOf'],
): Promise<VNode> {
  const files = await jurorFiles(visit.ctx, call, application);
  return (
    <Answers {...{ visit, application, files, pathOf }} questionnaire={jurorQuestions(call, application)} />
  );
}

export async function lastCorrection(
  visit: Visit,
  call: CallWithQuestions,
  application: Application,
  questions: Questionnaire = questionsOf(call, application.version),
): Promise<VNode | null> {
  const before = await previousFiling(visit.ctx, application.id);
  if (!before) return null;
  const same = (text: string | null) => (text === null ? null : { fr: text, en: text });
  const own = [
    { where: callWords.companyName, was: same(before.name), now: same(application.name) },
    { where: { fr: 'SIRET', en: 'SIRET' }, was: same(before.siret), now: same(application.siret) },
  ].filter(({ was, now }) => was?.fr !== now?.fr);
  const answers = answerDifferences(questions, before.answers, application.answers);
  const title = applicationWords.lastCorrection[visit.lang];
  return (
    <>
      <h2 id="correction">{title}</h2>
      <DifferenceTable visit={visit} title={title} differences={[...own, ...answers]} />
    </>
  );
}
