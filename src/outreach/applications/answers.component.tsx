// An application's answers and files, for the team, its author or a juror.

import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { DifferenceTable } from '#intake/parts.tsx';
import type { NotedApplication } from '#intake/public.ts';
import { formatRegistration } from '#kit/base/registration.ts';
import { formatSiret } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { registrationWords } from '#kit/fields/registration.messages.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { documentSlots, filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { juryAnswers, juryFiles, juryQuestionnaire } from '#kit/questionnaire/reading/for-jury.ts';
import { answerDifferences } from '#kit/questionnaire/reading/shown.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { Application, Filing } from '../calls/application.rules.ts';
import { applicationPath, type CallWithQuestions, type PlaceCall, questionsOf } from '../calls/call.rules.ts';
import { callWords } from '../calls/messages.ts';
import { previousFiling } from '../calls/queries.ts';
import { filedFilesOf } from './files.component.ts';
import { applicationWords } from './messages.ts';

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

function Answers({
  visit,
  questionnaire,
  application: { siret, abroad, answers },
  files,
  pathOf,
}: Props): VNode {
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
      {(siret || abroad || others.length > 0) && (
        <dl class="facts">
          {siret && <Fact term="SIRET">{formatSiret(siret)}</Fact>}
          {abroad && (
            <Fact term={registrationWords.registration[visit.lang]}>
              {formatRegistration(abroad, visit.lang)}
            </Fact>
          )}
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
      files={await filedFilesOf(visit.ctx, call, application)}
      pathOf={(id) => filePath(call, application, id)}
    />
  );
}

export async function jurorFiles(
  ctx: Ctx,
  call: CallWithQuestions,
  application: Application,
): Promise<Piece[]> {
  return juryFiles(call.versions, await filedFilesOf(ctx, call, application));
}

function jurorQuestions(call: CallWithQuestions, application: Application): Questionnaire {
  return juryQuestionnaire(questionsOf(call, application.version), call.versions);
}

export async function jurorAnswers(
  visit: Visit,
  call: CallWithQuestions,
  application: Application,
  pathOf: Props['pathOf'],
): Promise<VNode> {
  const files = await jurorFiles(visit.ctx, call, application);
  const questionnaire = jurorQuestions(call, application);
  const answers = juryAnswers(questionnaire, application.answers);
  return <Answers {...{ visit, questionnaire, files, pathOf }} application={{ ...application, answers }} />;
}

export async function lastCorrection(
  visit: Visit,
  call: CallWithQuestions,
  application: Application,
  reader?: 'juror',
): Promise<VNode | null> {
  const before = await previousFiling(visit.ctx, application.id);
  if (!before) return null;
  const same = (text: string | null) => (text === null ? null : { fr: text, en: text });
  const number = ({ abroad }: Filing) => same(abroad ? formatRegistration(abroad, visit.lang) : null);
  const own = [
    { where: callWords.companyName, was: same(before.name), now: same(application.name) },
    { where: { fr: 'SIRET', en: 'SIRET' }, was: same(before.siret), now: same(application.siret) },
    { where: registrationWords.registration, was: number(before), now: number(application) },
  ].filter(({ was, now }) => was?.fr !== now?.fr);
  const questions = reader ? jurorQuestions(call, application) : questionsOf(call, application.version);
  const read = ({ answers }: Filing): Filing['answers'] =>
    reader ? juryAnswers(questions, answers) : answers;
  const answers = answerDifferences(questions, read(before), read(application));
  const title = applicationWords.lastCorrection[visit.lang];
  return (
    <>
      <h2 id="correction">{title}</h2>
      <DifferenceTable visit={visit} title={title} differences={[...own, ...answers]} />
    </>
  );
}
