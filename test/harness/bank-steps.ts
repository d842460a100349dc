import assert from 'node:assert/strict';
import { type Fields, rehearseCalls, rehearseProject, Stage } from '#funding/example/example.ts';
import { awardTotals } from '#funding/model/application-state.rules.ts';
import { paymentsPath } from '#funding/model/paths.rules.ts';
import { SeenPage, type Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Where the first link that begins with these words leads. */
export function linkTo(page: SeenPage, label: string): string {
  const path = page.root
    .querySelectorAll('a')
    .find((one) => one.text.startsWith(label))
    ?.getAttribute('href');
  assert.ok(path, `no link « ${label} » in: ${page.text}`);
  return path;
}

/** From the payments, follows the link and sends the form of that name. */
export async function press(who: Visitor, label: string, fields: Fields = {}): Promise<SeenPage> {
  return who.submit(await who.get(linkTo(await who.get(paymentsPath), label)), label, fields);
}

export async function upload(
  who: Visitor,
  statement: string | Buffer,
  name = 'releve.xml',
  notify = 'yes',
): Promise<SeenPage> {
  const body = new FormData();
  body.set('notify', notify);
  body.set('files', new File([Buffer.from(statement)], name));
  const answer = await who.raw('/financements/releves/depot', { method: 'POST', body });
  const next = answer.headers.get('location');
  return next ? who.get(next) : new SeenPage(answer.status, '', await answer.text(), answer.headers);
}

/** Loans whose first tranche, of 9,000.50 euros, is payable. */
export async function payableLoans(world: World, borrowers: readonly (1 | 2 | 3 | 4)[]) {
  const stage = new Stage({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
  await rehearseCalls(stage);
  const loan = { call: 'premiers-tickets-repetition', title: 'Cœur d’été & <R_D> 東京', instrument: 'loan' };
  const ids: string[] = [];
  for (const by of borrowers)
    ids.push(
      await rehearseProject(stage, {
        ...loan,
        key: `bank-${by}`,
        by,
        tranches: [9000.5, 6000],
        days: -40,
        until: 'payable',
        papers: true,
      }),
    );
  const [manager, operator] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/operator'),
  ];
  return {
    stage,
    manager,
    operator,
    award: await stage.application(ids[0] ?? ''),
    paid: () => Promise.all(ids.map(async (id) => awardTotals(await stage.application(id)).paid)),
    /** Takes them all into one file. */
    send: async () => {
      for (const _ of ids) {
        await press(manager, 'Préparer l’ordre');
        await press(operator, 'Approuver l’ordre');
      }
      return manager.get(
        linkTo(await press(manager, 'Créer le fichier de virements'), 'Télécharger le fichier'),
      );
    },
  };
}
