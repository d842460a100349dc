// The territory's perimeter, and a third finding for its page. An example that is in use keeps its own.
import { readDossierContent } from '#label/example/dossier.example.ts';
import { moveFinding, saveTitle } from '#register/observatory/findings/actions.ts';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { titleOf } from '#register/observatory/findings/title.rules.ts';
import { setPerimeter } from '#register/observatory/settings/actions.ts';
import { weakestFinding } from '../example-story/rules.ts';
import { isUnused } from './waiting.example.ts';
import { type AddPart, saved, type Year } from './year.ts';

const title = {
  fr: 'Nos entreprises recrutent (chiffres fictifs)',
  en: 'Our companies are hiring (fictitious figures)',
};

/** That of the story's application. */
export async function addPerimeter({ ctx, lead }: Year): Promise<number> {
  if (!(await isUnused(ctx))) return 0;
  await saved(setPerimeter(ctx, lead, (await readDossierContent()).areas.join('\n')));
  return 1;
}

/** Only the invented companies have headcounts, so the title says so. */
export async function prepareGrowthFinding({ ctx }: Year): Promise<AddPart> {
  const growth = (await proposedFindings(ctx)).find(({ key }) => key === 'growth-jobs');
  if (!growth || !(await isUnused(ctx))) return async () => 0;
  return async (joined) => {
    await saved(saveTitle(joined, growth, titleOf(growth, title), null));
    await saved(moveFinding(joined, growth.key, weakestFinding, 'example/year/findings'));
    return 1;
  };
}
