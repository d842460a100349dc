import { formWords } from '#kit/forms/messages.ts';
import { call, openCall } from '../../../test/harness/applying-steps.ts';
import { assertStaysAsIssued } from '../../../test/harness/issued.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { callWords, demandNames, versionWords } from './messages.ts';

onEmpty('a published call’s PDF keeps its wording and its letterhead', async (world) => {
  const { manager } = await openCall(world);
  const pageWords = { callWords, demandNames, versionWords, fundingWords, instrumentNames, formWords };
  await assertStaysAsIssued(world, manager, { path: `${call}/reglement.pdf`, pageWords });
});
