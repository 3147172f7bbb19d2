import { Button } from '../../ui/button';
import { Icon } from '../../ui/icons';

interface AddButtonProps {
  isFull: boolean;
  onPress: () => void;
  children: string;
}

/** Appends to a list of the settings, while the list has room. */
export function AddButton({ isFull, onPress, children }: AddButtonProps) {
  return (
    <Button isDisabled={isFull} onPress={onPress}>
      <Icon name="plus" />
      {children}
    </Button>
  );
}
