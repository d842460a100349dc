import assert from 'node:assert/strict';
import { committeeOf } from '#funding/committee/queries.ts';
import { findEnvelope } from '#funding/ledger/envelopes.queries.ts';
import { present } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { teamOf } from '#people/public.ts';
import { linkTo } from './bank-steps.ts';
import { arrive } from './convocation-steps.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

const pathOf = (slug: string) => `/financements/enveloppes/${slug}/comite`;

export async function press(who: Visitor, path: string, button: string, fields: Record<string, string> = {}) {
  const form = (await who.get(path)).form(button);
  const page = await who.post(form.action, { ...form.fields, ...fields });
  assert.equal(page.status, 200, `« ${button} »: ${page.text.slice(0, 1500)}`);
  return page;
}

/** The operator accepts the four fictitious members that the form of a rehearsal envelope offers. */
export async function constituteCommittee(world: World, envelopeSlug: string): Promise<void> {
  await press(
    await world.enter('mandate/operator'),
    `${pathOf(envelopeSlug)}/constitution`,
    'Constituer le comité',
  );
}

interface Twist {
  convened?(clerk: Visitor, base: string): Promise<unknown>;
  opened?(clerk: Visitor, base: string): Promise<unknown>;
  discussed?(clerk: Visitor, base: string): Promise<unknown>;
  readonly amendment?: string;
  /** By seat, in place of everybody's choice; further seats stay away. */
  readonly ballots?: readonly string[];
  /** Before the close. */
  voting?(clerk: Visitor, base: string, members: readonly Visitor[]): Promise<unknown>;
}

/** Every waiting file goes on a sitting, from its convocation to its settled minutes. The clock moves eight days on. */
export async function committeeVotes(
  world: World,
  envelopeSlug: string,
  choice: 'for' | 'against',
  twist: Twist = {},
) {
  const [path, day] = [pathOf(envelopeSlug), addDays(civilDay(world.ctx.now()), 8)];
  const manager = await world.enter('mandate/fund-manager');
  await press(manager, `${path}/seance`, 'Inscrire à l’ordre du jour', { day, place: 'Salle 1 (fictive)' });
  const convocation = await manager.get(linkTo(await manager.get(path), 'Convoquer le comité'));
  await press(manager, convocation.path, 'Convoquer le comité');
  const base = convocation.path.replace('/convocation', '');
  await twist.convened?.(manager, base);

  world.at(`${day}T13:30:00Z`);
  const { items, members, chair } = await enterRoom(world, envelopeSlug, base);
  const clerk = await world.enter('mandate/fund-manager');
  const desk = await clerk.get(linkTo(await clerk.get(path), 'Tenir la séance'));
  const there = [...members].slice(0, twist.ballots?.length);
  assert.equal(desk.path, `${base}/secretariat`);
  await arrive(
    clerk,
    base,
    there.map((_, index) => index + 1),
  );
  const preside = (button: string) => press(chair, `${base}/bureau`, button);
  await preside('Ouvrir la séance');
  await press(clerk, `${base}/secretaires`, 'Nommer les secrétaires', { seats: '2' });
  await twist.opened?.(clerk, base);
  for (const { rank, keptOut } of items) {
    await preside(`Ouvrir le point ${rank}`);
    await twist.discussed?.(clerk, base);
    const text = twist.amendment;
    if (text) await clerk.post(`${base}/points/${rank}/amendements`, { seat: '2', text });
    const item = [`le point ${rank}`, `du point ${rank}`];
    for (const [it, ofIt] of text ? [['l’amendement 1', 'de l’amendement 1'], item] : [item]) {
      await press(chair, `${base}/bureau`, `Mettre aux voix ${it}`, { mode: 'public' });
      for (const [index, [personId, member]] of there.entries())
        if (!keptOut.includes(personId))
          await press(member, `${base}/ma-place`, 'Voter', { choice: twist.ballots?.[index] ?? choice });
      await twist.voting?.(clerk, base, [...members.values()]);
      await preside(`Clore le scrutin ${ofIt}`);
      await preside(`Proclamer le résultat ${ofIt}`);
    }
    await press(clerk, `${base}/proces-verbal/points/${rank}`, 'Enregistrer', {
      summary: 'Le comité a entendu le gestionnaire.',
      report: 'Note du gestionnaire',
    });
  }
  await preside('Lever la séance');
  await press(clerk, `${base}/proces-verbal`, 'Arrêter le projet');
  return { base, members, clerk };
}

async function enterRoom(world: World, slug: string, base: string) {
  const envelope = present(await findEnvelope(world.ctx, slug), 'the envelope is open');
  const { organisationId, agendas } = present(await committeeOf(world.ctx, envelope), 'it has a committee');
  const [members, chair] = [new Map<string, Visitor>(), world.visitor()];
  for (const { role, personId, mandateId } of await teamOf(world.ctx, organisationId)) {
    if (role === 'council_secretariat') continue;
    const visitor = role === 'council_president' ? chair : world.visitor();
    await visitor.post('/entrer-comme', { mandate: mandateId });
    if (visitor !== chair) members.set(personId, visitor);
  }
  return { members, chair, items: agendas.filter((one) => base.endsWith(`/${one.sitting.slug}`)) };
}
