import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('dca61ab00-example');
testBackup('dca61ab00-example', 'embedded');
