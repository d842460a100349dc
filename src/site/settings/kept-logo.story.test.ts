import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import { formWords } from '#kit/forms/messages.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { settingsWords } from './messages.ts';

// Stories share the file store, so no other may send these bytes.
const logo = {
  name: 'logo.svg',
  bytes: Buffer.from(
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 37 41"><rect width="37" height="41"/></svg>',
  ),
};

onPeople(
  'a refused form keeps its picture for an hour, unpublished and for its sender alone',
  async (world) => {
    const { save } = settingsWords;
    const hash = sha256(logo.bytes);
    const lead = await world.enter('mandate/territory-lead');
    const blank = (await lead.get('/territoire/identite')).form(save);
    const answers = { name: 'Armor', colour: '#ffee00', files: new File([logo.bytes], logo.name) };
    const first = await lead.send(blank, answers);
    const form = (await lead.send(first.form(save), { colour: '#ffccdd' })).form(save);
    assert.ok(form.fields['files-kept'], 'it is still kept after a second refusal');

    const other = await world.enter('mandate/administrator');
    (await other.send(form)).shows(formWords.pictureGone);
    const unticked = await lead.send(form, { colour: 'bleu', 'files-kept': false });
    assert.equal(unticked.form(save).fields['files-kept'], undefined);
    for (const bytes of ['<svg><script>void 0</script></svg>', ' '.repeat(600_000)]) {
      const refused = await lead.send(form, { files: new File([bytes], 'other.svg') });
      assert.equal(refused.status, 422, 'a new file replaces the kept one');
      assert.equal(refused.form(save).fields['files-kept'], undefined, 'a refused file is not kept');
    }
    assert.equal(await world.ctx.files.get(hash), null);

    await lead.send(form);
    assert.equal((await world.visitor().get(`/logos/${hash}`)).body, logo.bytes.toString());
    world.at('2026-11-23T10:00:00Z');
    (await lead.send(form)).shows(formWords.pictureGone);
  },
);
