import type { ComponentChildren, VNode } from 'preact';
import { eachMandate } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Panel } from '#kit/lists/list.ts';
import { queryParameters, readQuery, withParameters } from '#kit/lists/query.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { completenessNames, completenessWords } from '../completeness/messages.ts';
import type { Completeness } from '../completeness/rules.ts';
import { notesSection } from '../notes/notes.component.tsx';
import { type NotedApplication, pageOf } from '../notes/rules.ts';
import { stepName } from './list.component.ts';
import { deskWords } from './messages.ts';
import { type DeskList, type DeskStep, deskSteps, examinationPath } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly listPath: string;
  readonly rowKey: string;
  readonly completeness: Completeness | null;
  /** On the waiting list. */
  readonly position?: number | undefined;
  /** What the reader may do now. */
  readonly steps: readonly DeskStep[];
  /** The list's filters, to which the forms lead back. */
  readonly filters?: readonly [string, string][];
}

/** Where an application's check stands, with the links to check it and to send a request. */
export function Examination({
  visit,
  listPath,
  rowKey,
  completeness,
  position,
  steps,
  filters = [],
}: Props): VNode {
  const { lang } = visit;
  const address = (act: DeskStep): string =>
    withParameters(examinationPath(listPath), [...filters, ['act', act], ['ligne', rowKey]]);
  return (
    <>
      {completeness && (
        <dl class="facts">
          <Fact term={completenessWords.completeness[lang]}>{completenessNames[completeness][lang]}</Fact>
          {position !== undefined && <Fact term={deskWords.position[lang]}>{position}</Fact>}
        </dl>
      )}
      {steps.length > 0 && (
        <p class="row no-print">
          {steps.map((step) => (
            <a key={step} class="button" data-kind="secondary" href={visit.href(address(step))}>
              {stepName(step, lang)}
            </a>
          ))}
        </p>
      )}
    </>
  );
}

/** The side panel of one row: its check, its notes for those who examine it, then `content`, which is the application. */
export async function deskPanel<Row>(
  visit: Visit,
  list: DeskList<Row>,
  row: Row,
  application: NotedApplication,
  content: ComponentChildren,
): Promise<Panel> {
  const { desk } = list;
  const examines = eachMandate(visit.viewer).some((one) => desk.mayExamine(one, row));
  const filters = queryParameters(readQuery(list, visit.url.searchParams, visit.lang));
  const pages = [...visit.url.searchParams].filter(
    ([name]) => name === 'page' || list.sections?.all.some((one) => one.id === name),
  );
  const back = new URLSearchParams([...filters, ...pages, ['fiche', list.key(row)]]);
  return {
    title: application.title,
    path: pageOf(application),
    body: (
      <div class="desk-panel stack">
        <Examination
          visit={visit}
          listPath={list.path}
          rowKey={list.key(row)}
          completeness={desk.mayRead(row) ? desk.completeness(row) : null}
          position={desk.waiting?.get(list.key(row))}
          steps={deskSteps.filter((step) => examines && desk.takes(step, row))}
          filters={filters}
        />
        {examines && (await notesSection(visit, application, String(back)))}
        {content}
      </div>
    ),
  };
}
