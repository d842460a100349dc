import assert from 'node:assert/strict';
import { onPeople } from '../../../test/harness/world.ts';

onPeople('an open form does not put back the periods that a colleague has changed', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const open = async () => {
    const page = await administrator.get('/donnees-personnelles/conservation');
    return page.form(page.root.querySelector('main form[method=post] button')?.text ?? '');
  };
  const [mine, theirs] = [await open(), await open()];
  await administrator.send(theirs, { mailDays: '400' });
  assert.equal((await administrator.send(mine, { fileDays: '500' })).status, 409);
  assert.equal((await open()).fields['mailDays'], '400');
});
