// An application's answers and files, for the team, its author or a juror.
import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { namesBankDetails } from '#funding/public.ts';
import type { NotedApplication } from '#intake/public.ts';
import { formatSiret } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { documentSlots, filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import type { Application } from '../calls/application.rules.ts';
import { applicationPath, type CallWithQuestions, type PlaceCall, questionsOf } from '../calls/call.rules.ts';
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

export async function jurorAnswers(
  visit: Visit,
  call: CallWithQuestions,
  application: Application,
  pathOf: Props['pathOf'],
): Promise<VNode> {
  const asked = questionsOf(call, application.version);
  const items = asked.items.filter(
    ({ kind, label }) => kind === 'section' || !namesBankDetails(label.fr, label.en),
  );
  const files = await jurorFiles(visit.ctx, call, application);
  return <Answers {...{ visit, application, files, pathOf }} questionnaire={{ ...asked, items }} />;
}
