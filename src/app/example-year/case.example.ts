// The territory's perimeter, and figures that do not add invented companies to real ones. An example that is in use keeps its own.
import { readDossierContent } from '#label/example/dossier.example.ts';
import { removeFinding, saveTitle } from '#register/observatory/findings/actions.ts';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { titleOf } from '#register/observatory/findings/title.rules.ts';
import { setPerimeter } from '#register/observatory/settings/actions.ts';
import { savePage } from '#site/pages/actions.ts';
import { findPage } from '#site/pages/queries.ts';
import { isUnused } from './waiting.example.ts';
import { type AddPart, saved, type Year } from './year.ts';

/** Only the invented companies have headcounts, and the national list is invented, so the titles say so. */
const titles = {
  speciality: {
    fr: 'La vallée des semi-conducteurs (chiffres fictifs)',
    en: 'The valley of semiconductors (fictitious figures)',
  },
  growth: {
    fr: 'Nos entreprises recrutent (chiffres fictifs)',
    en: 'Our companies are hiring (fictitious figures)',
  },
};

/** That of the story's application. */
export async function addPerimeter({ ctx, lead }: Year): Promise<number> {
  if (!(await isUnused(ctx))) return 0;
  await saved(setPerimeter(ctx, lead, (await readDossierContent()).areas.join('\n')));
  return 1;
}

export async function prepareFindings({ ctx, lead }: Year): Promise<AddPart> {
  if (!(await isUnused(ctx))) return async () => 0;
  const proposed = await proposedFindings(ctx);
  return async (joined) => {
    for (const key of ['cooperation-accelerator', 'chain'])
      await saved(removeFinding(joined, key, `example/year/findings/${key}`));
    for (const [kind, title] of Object.entries(titles)) {
      const finding = proposed.find((one) => one.kind === kind);
      if (finding) await saved(saveTitle(joined, finding, titleOf(finding, title), null));
    }
    for (const name of ['home', 'territory'] as const) {
      const page = await findPage(joined, name);
      const sections = page.content.sections.filter(({ kind }) => kind !== 'totals' && kind !== 'chain');
      await saved(savePage(joined, lead, page, { ...page.content, sections }, `example/year/page/${name}`));
    }
    return 1;
  };
}
