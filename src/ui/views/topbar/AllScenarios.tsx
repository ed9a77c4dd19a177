// All scenarios, by chapter, with a search.
import { PRESETS } from '../../../content/presets/presets.ts';
import { loadPreset } from '../../app/loadPreset.ts';
import { openDialog } from '../../store/view.ts';
import { Dialog } from '../../widgets/Dialog.tsx';
import { SearchList } from '../../widgets/searchList/SearchList.tsx';

const ITEMS = PRESETS.map(({ id, chapter, title, summary }) => ({ id, group: chapter, title, about: summary }));

export default function AllScenarios() {
  const open = (id: string) => {
    openDialog(null);
    void loadPreset(id);
  };
  return (
    <Dialog title="Scenarios" className="search-dialog" onClose={() => openDialog(null)}>
      <SearchList label="Search scenarios" items={ITEMS} nothing="No scenario matches your search." onPick={open} />
    </Dialog>
  );
}
