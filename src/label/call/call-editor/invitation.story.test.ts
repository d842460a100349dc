import assert from 'node:assert/strict';
import { callPageWords as words } from '#intake/calls/messages.ts';
import { labelCallPages } from '#label/overview/call-kind.page.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { callWords } from '../calls/messages.ts';

onEmpty('a call by invitation says so before it is published, and then to a visitor', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const kinds = await office.follow(await office.get('/appels'), words.newCall);
  const form = (await office.follow(kinds, labelCallPages.prize)).form(draftCallWords.openEdition);
  const draft = await office.send(form, { nameFr: 'Label Cap' });
  const settings = await office.follow(draft, draftCallWords.changeSignUp);
  assert.ok(settings.root.querySelector('[name="parameters.selfSignUp"]'));
  const { path } = await office.send(draft.form(draftCallWords.publish));
  (await world.visitor().get(path)).shows(callWords.byInvitation);
});
