package inputfile

import (
	"errors"
	"fmt"
)

// MaxMistakes is the number of mistakes that [Join] lists.
const MaxMistakes = 100

const maxMessage = 2000

// Join is like [errors.Join] for the mistakes in a file. It leaves out all after MaxMistakes, and the end of very long ones.
func Join(mistakes []error) error {
	var shown []error
	for _, err := range mistakes {
		if len(shown) == MaxMistakes {
			shown = append(shown, fmt.Errorf("only %d mistakes are listed: correct them to see the others", MaxMistakes))
			break
		}
		if len(err.Error()) > maxMessage {
			err = fmt.Errorf("%.*w…", maxMessage, err)
		}
		shown = append(shown, err)
	}
	return errors.Join(shown...)
}
